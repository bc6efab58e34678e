package io.synod.system.support;

import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import java.util.Arrays;
import java.util.Locale;

/**
 * What a test needs and a machine may lack. Without it the test is skipped, and says so in one line; but what the
 * system property {@code synod.require} names, such as {@code docker,prometheus}, must be there, or the test fails. So
 * a build that has brought them cannot pass by skipping.
 */
public enum Requirement {

    /** A Docker daemon that this process may use, and the command {@code docker}. */
    DOCKER("a running Docker"),
    /** The commands {@code prometheus} and {@code promtool}. */
    PROMETHEUS("the commands prometheus and promtool (Debian has them in the package prometheus)"),
    /** A Chromium that runs without a screen, and the driver through which Selenium controls it. */
    CHROMIUM("the commands chromium and chromedriver (Debian has them in chromium and chromium-driver)"),
    /** The command {@code python3}, with its standard library. */
    PYTHON("the command python3"),
    /** The commands {@code node} and {@code npm}, which installs pinned tools. */
    NPM("the commands node and npm"),
    /** A Python with the packages that the Python client needs, and with those that build it. */
    PYTHON_PACKAGES("git, and a Python with the packages that CONTRIBUTING.md names, as python3 or in SYNOD_PYTHON"),
    /** Node and npm, and the TypeScript client compiled from its present sources. */
    TYPESCRIPT("Node 20, and 'npm ci && npm run check' in clients/typescript since its last change"),
    /** The command {@code openssl}. */
    OPENSSL("the command openssl"),
    /** The command {@code nginx}, with its module for TLS. */
    NGINX("the command nginx"),

    /** The server of PostgreSQL, and {@code psql}. */
    POSTGRESQL("PostgreSQL's initdb, pg_ctl and psql, on the path or from Debian's package postgresql"),
    /** A JDK of the oldest version that applications may have. */
    JAVA21("a JDK 21 under /usr/lib/jvm, or where SYNOD_JAVA_21 says"),
    /** Wine, and a JDK for Windows that it runs. */
    WINE("the command wine, and a JDK 21 for Windows with bin/msvcp140.dll where SYNOD_JAVA_WINDOWS says"),
    /** The archive of Keycloak, which only the long tier downloads. */
    KEYCLOAK("the command curl, and the archive of Keycloak that -Plong downloads"),
    /** The command {@code helm}. */
    HELM("the command helm"),
    /** A cluster of Kubernetes that has the project's images, and the commands {@code kubectl} and {@code helm}. */
    KUBERNETES("the commands kubectl and helm, and a cluster's kubeconfig where SYNOD_KUBECONFIG says"),
    /** A built checkout of the last release. */
    LAST_RELEASE("a checkout of the last release, with Java and TypeScript built, where SYNOD_LAST_RELEASE says"),
    /** Rules of the firewall. */
    FIREWALL("root and iptables"),
    /** File systems in files, mounted by this process. */
    VOLUME("root, loop devices and mkfs.ext4"),
    /** Namespaces for networks and mounts, made by this process. */
    NAMESPACES("root, ip and unshare");

    private static final String PROPERTY = "synod.require";

    private final String words;

    Requirement(String words) {
        this.words = words;
    }

    /** Goes on when it is there; otherwise skips the test, or fails it. */
    public void orSkip(Class<?> test, boolean isThere) {
        if (isThere) {
            return;
        }
        if (isRequired()) {
            fail("%s needs %s, which %s requires and is not there", test.getSimpleName(), words, PROPERTY);
        }
        System.err.println(test.getSimpleName() + " is SKIPPED: it needs " + words);
        abort("needs " + words);
    }

    private boolean isRequired() {
        return Arrays.asList(System.getProperty(PROPERTY, "").split(",")).contains(name().toLowerCase(Locale.ROOT));
    }
}
