package io.synod.cli.cluster;

import java.util.ArrayList;
import java.util.List;

/** Says by which command line a process of a local cluster is run. */
@FunctionalInterface
public interface Launch {

    /** The argument that names a service begins with this text. */
    String SERVICE = "-Dsynod.service=";

    /**
     * Returns the command line of a process. Its program must keep its process id for as long as it runs.
     *
     * @param token must stand in the command line, because it tells the process from a later one with the same id
     */
    List<String> command(ServiceName service, String token);

    /** Returns the beginning of a command line: Java, the token, and the options that all services have. */
    static List<String> java(ServiceName service, String token) {
        List<String> command = new ArrayList<>(
                List.of(Installation.java().toString(), SERVICE + service, "-Dsynod.token=" + token));
        command.addAll(JvmFlags.service(System.getenv(JvmFlags.ENVIRONMENT)));
        return command;
    }
}
