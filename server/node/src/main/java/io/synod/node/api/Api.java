package io.synod.node.api;

import io.synod.node.http.CallTable;
import java.util.List;
import java.util.stream.Stream;

/**
 * The table of all HTTP calls. To add a call, write its entry with its handler in the class of its subject, list it in
 * that class's {@code ALL}, and regenerate {@code openapi.json} as CONTRIBUTING.md says.
 */
public final class Api {

    public static final CallTable TABLE = new CallTable(
            Stream.of(SubmitApi.ALL, ReadApi.ALL, ConsumerApi.ALL, ErasureApi.ALL, RetentionApi.ALL, CheckpointApi.ALL,
                    OperatorApi.ALL, RepairApi.ALL, NodeApi.ALL, PeerApi.ALL, ConnectionApi.ALL)
                    .flatMap(List::stream).toList());

    private Api() {}
}
