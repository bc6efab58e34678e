package io.synod.testing;

import io.synod.Synod;
import io.synod.cluster.property.PaxosProperties;
import io.synod.cluster.property.Property;
import io.synod.cluster.property.PropertyValues;
import io.synod.internal.attach.Attachment;
import io.synod.internal.read.learner.LearnerCalls;
import io.synod.node.ServerNode;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Describes how a client and its member are put together: the class of the object in each final field, each final flag,
 * and the value of each property. The description follows the fields by reflection, so it also covers parts that are
 * added later.
 */
final class Wiring {

    /** The description stops at these types, because they are the transport, which a test's cluster exchanges. */
    private static final Set<String> TRANSPORT = Set.of("UdpTransport", "UdpEndpoint", "InProcessTransport",
            "InProcessHost", "ServiceCalls", "Listener");
    /** These final collections are filled once, while the node is put together. */
    private static final Set<String> PARTS = Set.of("ServerNode.parts", "NodeViews.probes");

    private final Map<String, String> facts = new TreeMap<>();
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

    private Wiring() {}

    /** Returns each fact by its name, such as {@code LearnerOnDisk.fetcher} or {@code paxos.learner.can-trim}. */
    static Map<String, String> of(Synod synod) {
        Wiring wiring = new Wiring();
        Attachment attachment = (Attachment) field(synod, "attachment");
        wiring.facts.put("the client's settings",
                ((Supplier<?>) field(attachment.clients(), "settings")).get().toString());
        wiring.facts.put("the client's learners", attachment.learners().all().toString());
        wiring.follow("the member", replicaOf(synod));
        wiring.facts.put("the member's growth", kindOf(field(replicaOf(synod), "growth")));
        PropertyValues properties = memberOf(synod).core().description().properties();
        for (Property<?> property : PaxosProperties.all()) {
            wiring.facts.put(property.name(), String.valueOf((Object) properties.find(property)));
        }
        return wiring.facts;
    }

    /** Returns the member whose learner a client uses now. */
    static ServerNode memberOf(Synod synod) {
        return (ServerNode) field(replicaOf(synod), "node");
    }

    private static Object replicaOf(Synod synod) {
        LearnerCalls learner = ((Attachment) field(synod, "attachment")).learners().all().getFirst();
        return ((Supplier<?>) field(learner, "replicas")).get();
    }

    private void follow(String name, @Nullable Object value) {
        facts.merge(name, kindOf(value),
                (earlier, later) -> earlier.contains(later) ? earlier : earlier + ", " + later);
        if (value instanceof List<?> parts && PARTS.contains(name)) {
            parts.forEach(part -> follow(name, part));
        }
        if (value == null || !value.getClass().getName().startsWith("io.synod.") || value.getClass().isHidden()
                || value instanceof Enum || TRANSPORT.contains(value.getClass().getSimpleName()) || !seen.add(value)) {
            return;
        }
        for (Field field : value.getClass().getDeclaredFields()) {
            if (Modifier.isFinal(field.getModifiers()) && !Modifier.isStatic(field.getModifiers())) {
                follow(value.getClass().getSimpleName() + "." + field.getName(), read(field, value));
            }
        }
    }

    private static String kindOf(@Nullable Object value) {
        if (value == null || value instanceof Boolean || value instanceof Enum) {
            return String.valueOf(value);
        }
        return value.getClass().getSimpleName().replaceFirst("\\$\\$Lambda.*", "'s lambda");
    }

    private static Object field(Object owner, String name) {
        try {
            return Objects.requireNonNull(read(owner.getClass().getDeclaredField(name), owner), name);
        } catch (NoSuchFieldException e) {
            throw new LinkageError(owner.getClass() + " has no field " + name, e);
        }
    }

    private static @Nullable Object read(Field field, Object owner) {
        field.setAccessible(true);
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new LinkageError(field + " cannot be read", e);
        }
    }
}
