import java.nio.file.Files;
import java.util.List;
import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.EveryServiceApi;
import org.openapitools.client.api.LearnerApi;
import org.openapitools.client.api.ProposerApi;
import org.openapitools.client.model.Append;
import org.openapitools.client.model.Condition;
import org.openapitools.client.model.Conflict;
import org.openapitools.client.model.Move;
import org.openapitools.client.model.NewValue;
import org.openapitools.client.model.Page;
import org.openapitools.client.model.Place;
import org.openapitools.client.model.Problem;
import org.openapitools.client.model.ProblemType;
import org.openapitools.client.model.Value;

/** Uses the client that openapi-generator has generated. GeneratedClientsIT compares what it prints. */
public final class Main {

    private static final String STREAM = "java seat";
    private static final long BEYOND_32_BITS = 5_000_000_000L;
    private static final ApiClient CLIENT = new ApiClient();

    private interface Refused {
        void call() throws ApiException;
    }

    public static void main(String[] args) throws Exception {
        CLIENT.updateBaseUri(args[0]);
        LearnerApi synod = new LearnerApi(CLIENT);

        Place place = synod.submitValue("Zoë", "java-1", List.of(STREAM), List.of("type:Booked"));
        long instance = place.getInstance();
        print("position", synod.readPosition(null).getInstance() >= instance);
        Page page = synod.readValues(null, List.of(STREAM), null, null, null, null, null, null, null, null, null,
                null, null);
        for (Value value : page.getValues()) {
            print("read", value.getValue().equals("Zoë"), value.getHeaders().get("type"),
                    value.getInstance() == instance, value.getTime() != null);
        }

        Append append = new Append().addValuesItem(new NewValue().value("cancelled").addStreamsItem(STREAM))
                .addIfItem(new Condition().stream(STREAM).unchangedSince(page.getNext()));
        print("appended", synod.append(append, null, null).getInstance() > instance);
        Problem problem = problemOf(() -> synod.append(append, null, null));
        print("conflict", problem.getType() == ProblemType.CONFLICT, problem.getConflicts().getFirst().getStream());

        Append move = new Append().addMovesItem(new Move().consumer("billing").from(null).to(page.getNext()));
        synod.append(move, null, null);
        Conflict moved = problemOf(() -> synod.append(move, null, null)).getConflicts().getFirst();
        print("conflict", moved.getConsumer(), moved.getActual().equals(page.getNext()));
        print("consumer", synod.listConsumers(null).getConsumers().getFirst().getName());

        synod.storeCheckpoint(instance, "a state", "java", null, null, null, null);
        print("checkpoint", Files.readString(synod.fetchLatestCheckpoint("java", null, null, null).toPath()));
        problem = problemOf(() -> synod.fetchCheckpoint(BEYOND_32_BITS, "java", null, null, null));
        print("beyond", problem.getType(), problem.getDetail().contains(String.valueOf(BEYOND_32_BITS)));
        String far = "{\"instance\":" + BEYOND_32_BITS + ",\"index\":0}";
        print("far", CLIENT.getObjectMapper().readValue(far, Place.class).getInstance());

        EveryServiceApi service = new EveryServiceApi(CLIENT);
        print("members", new ProposerApi(CLIENT).listMembers().getLearners().getFirst().getNode());
        print("cluster", !synod.readCluster().getVerdict().getTitle().isEmpty());
        print("roles", service.describeNode().getRoles().containsKey("learner"));
        print("metrics", service.scrapeMetrics().contains("paxos_"));
    }

    private static Problem problemOf(Refused refused) throws Exception {
        try {
            refused.call();
        } catch (ApiException e) {
            return CLIENT.getObjectMapper().readValue(e.getResponseBody(), Problem.class);
        }
        throw new IllegalStateException("the call was not refused");
    }

    private static void print(Object... words) {
        System.out.println(String.join(" ", List.of(words).stream().map(String::valueOf).toList()));
    }
}
