package io.synod.cluster;

import static io.synod.cluster.property.PaxosProperties.RETENTION_AGE;
import static io.synod.cluster.property.PaxosProperties.RETENTION_BYTES;
import static io.synod.cluster.property.PaxosProperties.RETENTION_INSTANCES;

import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.PropertyNames;
import io.synod.cluster.property.PropertyValues;
import io.synod.cluster.property.ValueType;
import io.synod.protocol.ChosenLimits;
import io.synod.retention.Retention;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Some of a learner's limits of retention. A limit is null if it is not given, and {@link Long#MAX_VALUE} if it is
 * unlimited. Options, messages and files write the limits alike: {@code age=30d,bytes=unlimited}. Immutable.
 */
public record RetentionLimits(@Nullable Long ageMillis, @Nullable Long bytes, @Nullable Long instances) {

    /** Gives no limit. */
    public static final RetentionLimits NONE = new RetentionLimits(null, null, null);
    /** Keeps the whole log. */
    public static final RetentionLimits UNLIMITED = new RetentionLimits(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);
    /** See {@link ChosenLimits#FORMER_DEFAULTS}. */
    public static final RetentionLimits FORMER_DEFAULTS = of(ChosenLimits.FORMER_DEFAULTS);
    /** The path of a learner's {@linkplain #toNote note} below its data directory, and below its part of a backup. */
    public static final String NOTE = "store/retention";

    /** The names of the properties begin with this. */
    public static final String PREFIX = "paxos.learner.retention.";
    private static final String UNLIMITED_WORD = "unlimited";
    /** A note has what a learner ran with. A simulated learner runs with fewer bytes than the property allows. */
    private static final ValueType<Long> NOTED_BYTES =
            new ValueType.Limit<>(new ValueType.Size(1, Long.MAX_VALUE), Long.MAX_VALUE);
    private static final List<String> NAMES = List.of("age", "bytes", "instances");
    private static final List<String> TIME_UNITS = List.of("ms", "s", "m", "h", "d");
    /** How many of each unit make the next one. */
    private static final List<Integer> TIME_STEPS = List.of(1_000, 60, 60, 24);
    private static final List<Integer> SIZE_STEPS = List.of(1_024, 1_024, 1_024, 1_024);

    /**
     * Returns the limits that the user has set.
     *
     * @throws ConfigurationException if a value is wrong
     */
    public static RetentionLimits of(PropertyValues properties) {
        Duration age = properties.find(RETENTION_AGE);
        if (age != null && (age.compareTo(Duration.ofMillis(Long.MAX_VALUE)) > 0 || age.toMillis() < 1)) {
            throw RETENTION_AGE.refuse(properties.text(RETENTION_AGE.name()),
                    "must be a time from 1ms, such as 30d, or unlimited");
        }
        return new RetentionLimits(age == null ? null : age.toMillis(), properties.find(RETENTION_BYTES),
                properties.find(RETENTION_INSTANCES));
    }

    /**
     * Returns the limits that the variables {@code PAXOS_LEARNER_RETENTION_*} set.
     *
     * @throws ConfigurationException if a value is wrong
     */
    public static RetentionLimits ofEnvironment(Map<String, String> variables) {
        Map<String, String> properties = new HashMap<>();
        for (String name : NAMES) {
            variables.forEach((variable, value) -> {
                if (PropertyNames.letters(variable).equals(PropertyNames.letters(PREFIX + name))) {
                    properties.put(PREFIX + name, value);
                }
            });
        }
        return of(PropertyValues.of(properties));
    }

    /**
     * Reads what {@link #toString} writes. The word {@code unlimited} alone lifts all limits.
     *
     * @param source names the text in an error, such as {@code --retention}
     * @throws ConfigurationException if the text or a value in it is wrong
     */
    public static RetentionLimits parse(String source, String text) {
        if (text.strip().equalsIgnoreCase(UNLIMITED_WORD)) {
            return UNLIMITED;
        }
        return of(PropertyValues.of(propertiesIn(source, text)));
    }

    /**
     * Reads one limit.
     *
     * @param name {@code age}, {@code bytes} or {@code instances}
     * @throws ConfigurationException if the text is wrong
     */
    public static RetentionLimits ofOne(String name, String text) {
        if (text.isBlank()) {
            throw new ConfigurationException(name, text, "must be a limit, or unlimited");
        }
        return of(PropertyValues.of(Map.of(PREFIX + name, text)));
    }

    private static Map<String, String> propertiesIn(String source, String text) {
        Map<String, String> properties = new HashMap<>();
        for (String limit : text.split(",", -1)) {
            String[] parts = limit.strip().split("=", 2);
            if (parts.length < 2 || !NAMES.contains(parts[0]) || parts[1].isBlank()
                    || properties.put(PREFIX + parts[0], parts[1]) != null) {
                throw new ConfigurationException(source, text, "must be unlimited, or name each of age, bytes and"
                        + " instances at most once, as in age=30d,bytes=20GB,instances=unlimited");
            }
        }
        return properties;
    }

    /**
     * Reads what {@link #toNote} wrote.
     *
     * @throws IllegalArgumentException if the note is damaged
     */
    public static RetentionLimits ofNote(String note) {
        String limits = note.lines().findFirst().orElse("");
        if (!note.equals(limits + "\n" + checksum(limits) + "\n")) {
            throw new IllegalArgumentException("it differs from its checksum");
        }
        try {
            Map<String, String> properties =
                    limits.isEmpty() ? new HashMap<>() : propertiesIn("its first line", limits);
            String bytes = properties.remove(RETENTION_BYTES.name());
            return new RetentionLimits(null, bytes == null ? null : NOTED_BYTES.parse(RETENTION_BYTES.name(), bytes),
                    null).or(of(PropertyValues.of(properties)));
        } catch (ConfigurationException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Returns the lines that a learner stores. Without the checksum, a damaged digit could drop most of the log. */
    public List<String> toNote() {
        return List.of(toString(), checksum(toString()));
    }

    private static String checksum(String line) {
        CRC32C sum = new CRC32C();
        sum.update(line.getBytes(StandardCharsets.UTF_8));
        return "crc32c=" + Long.toHexString(sum.getValue());
    }

    /** Returns whether all three limits are given. */
    public boolean isComplete() {
        return ageMillis != null && bytes != null && instances != null;
    }

    /** Returns these limits, and the other's where these give none. */
    public RetentionLimits or(RetentionLimits other) {
        return with(other, (own, others) -> own != null ? own : others);
    }

    /** Returns those of these limits that the other does not give. */
    public RetentionLimits without(RetentionLimits other) {
        return with(other, (own, others) -> others == null ? own : null);
    }

    /** Returns those of these limits that differ from the other's. */
    public RetentionLimits differingFrom(RetentionLimits other) {
        return with(other, (own, others) -> Objects.equals(own, others) ? null : own);
    }

    /** Returns those of these limits that keep more than the other's, or that the other does not give. */
    public RetentionLimits above(RetentionLimits other) {
        return with(other, (own, others) -> own == null || others == null || own > others ? own : null);
    }

    private RetentionLimits with(RetentionLimits other, BinaryOperator<@Nullable Long> choice) {
        return new RetentionLimits(choice.apply(ageMillis, other.ageMillis), choice.apply(bytes, other.bytes),
                choice.apply(instances, other.instances));
    }

    /** Returns the limits that are chosen. */
    public static RetentionLimits of(ChosenLimits limits) {
        return new RetentionLimits(given(limits.ageMillis()), given(limits.bytes()), given(limits.instances()));
    }

    private static @Nullable Long given(long limit) {
        return limit == ChosenLimits.OPEN ? null : limit;
    }

    /** Returns the same limits in the form that the log has. */
    public ChosenLimits toChosen() {
        return new ChosenLimits(Objects.requireNonNullElse(ageMillis, ChosenLimits.OPEN),
                Objects.requireNonNullElse(bytes, ChosenLimits.OPEN),
                Objects.requireNonNullElse(instances, ChosenLimits.OPEN));
    }

    /** Returns the retention that has these limits, and is unlimited where these give none. */
    public Retention toRetention() {
        RetentionLimits all = or(UNLIMITED);
        return new Retention(Objects.requireNonNull(all.instances), Objects.requireNonNull(all.bytes),
                Objects.requireNonNull(all.ageMillis));
    }

    /** Returns the properties that set these limits, by their names. */
    public Map<String, String> toProperties() {
        Map<String, String> properties = new LinkedHashMap<>();
        if (ageMillis != null) {
            properties.put(RETENTION_AGE.name(), text(ageMillis, TIME_UNITS, TIME_STEPS));
        }
        if (bytes != null) {
            properties.put(RETENTION_BYTES.name(), text(bytes, ValueType.Size.UNITS, SIZE_STEPS));
        }
        if (instances != null) {
            properties.put(RETENTION_INSTANCES.name(), text(instances, List.of(""), List.of()));
        }
        return properties;
    }

    /** Returns one limit, such as {@code age}, as a property has it; null if it is not given. */
    public @Nullable String textOf(String name) {
        return toProperties().get(PREFIX + name);
    }

    /** Writes a limit in the largest unit that keeps it exact. */
    private static String text(long limit, List<String> units, List<Integer> steps) {
        if (limit == Long.MAX_VALUE) {
            return UNLIMITED_WORD;
        }
        long count = limit;
        int unit = 0;
        while (unit < steps.size() && count % steps.get(unit) == 0) {
            count /= steps.get(unit++);
        }
        return count + units.get(unit);
    }

    @Override
    public String toString() {
        List<String> limits = new ArrayList<>();
        toProperties().forEach((name, value) -> limits.add(name.substring(PREFIX.length()) + "=" + value));
        return String.join(",", limits);
    }
}
