package io.synod.health;

import io.synod.acceptor.view.AcceptorView;
import io.synod.client.view.ClientView;
import io.synod.learner.view.LearnerView;
import io.synod.proposer.ProposerView;
import io.synod.response.NodeDescriptor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Holds the JSON pointers by which a report reads a view against the records from which nodes write their views. */
final class Pointers {

    private static final Map<String, Class<?>> ROLES = Map.of("acceptor", AcceptorView.class, "proposer",
            ProposerView.class, "learner", LearnerView.class, "client", ClientView.class);

    private Pointers() {}

    /** Returns the pointer, and throws an {@link AssertionError} if no record has such a component. */
    static String checked(String pointer) {
        List<String> steps = List.of(pointer.substring(1).split("/", -1));
        boolean isOfRole = steps.getFirst().equals("roles");
        Type type = isOfRole ? Objects.requireNonNull(ROLES.get(steps.get(1))) : NodeDescriptor.class;
        for (String step : steps.subList(isOfRole ? 2 : 0, steps.size())) {
            type = type instanceof ParameterizedType list ? list.getActualTypeArguments()[0]
                    : Stream.of(((Class<?>) type).getRecordComponents()).filter(one -> one.getName().equals(step))
                            .findAny().orElseThrow(() -> new AssertionError("no node writes " + pointer))
                            .getGenericType();
        }
        return pointer;
    }
}
