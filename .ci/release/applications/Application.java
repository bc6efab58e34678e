import io.synod.Append;
import io.synod.Codec;
import io.synod.Log;
import io.synod.testing.TestCluster;
import java.util.List;

/** Writes and reads a stream at an embedded member. */
public final class Application {
    public static void main(String[] arguments) {
        try (TestCluster cluster = TestCluster.start(1)) {
            Log<String> log = cluster.synod().log(Codec.TEXT);
            log.aggregate(false, (taken, event) -> true).update("seat-7", taken -> Append.of("booked"));
            List<String> values = log.stream("seat-7").read().values();
            if (!values.equals(List.of("booked"))) {
                throw new AssertionError("The stream has " + values);
            }
        }
    }
}
