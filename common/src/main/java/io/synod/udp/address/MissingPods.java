package io.synod.udp.address;

import java.util.Collection;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Tells an operator on Kubernetes how to bring back members whose pods were taken away. Thread-safe. */
public final class MissingPods {

    /** The chart gives a StatefulSet and its service the same name. */
    private static final Pattern POD = Pattern.compile("([a-z0-9-]+)-(\\d{1,4})\\.\\1(\\..*)?");

    private MissingPods() {}

    /**
     * Returns advice, without a full stop, for a member that cannot be reached; null unless it has a pod's name.
     *
     * @param members the addresses of all members
     */
    public static @Nullable String advice(PeerAddress missing, Collection<PeerAddress> members) {
        Matcher pod = POD.matcher(missing.host());
        if (!pod.matches() || !members.contains(missing)) {
            return null;
        }
        String set = pod.group(1);
        int pods = 1 + members.stream().map(member -> POD.matcher(member.host()))
                .filter(other -> other.matches() && other.group(1).equals(set))
                .mapToInt(other -> Integer.parseInt(other.group(2))).max().orElseThrow();
        return "If the StatefulSet " + set + " has fewer than " + pods + " pods now, their data is not lost: undo a"
                + " rollback by another 'helm rollback', and a scaling by 'kubectl scale statefulset/" + set
                + " --replicas=" + pods + "'";
    }
}
