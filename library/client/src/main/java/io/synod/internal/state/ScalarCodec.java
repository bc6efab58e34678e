package io.synod.internal.state;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Currency;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Writes and reads values without parts: numbers, texts, times, and arrays of bytes. */
final class ScalarCodec extends StateCodec {

    private static final Map<Class<?>, ScalarCodec> ALL = new HashMap<>();

    static {
        add(boolean.class, Boolean.class, (out, value) -> out.writeByte(value ? 1 : 0), in -> in.readByte() != 0);
        add(byte.class, Byte.class, (out, value) -> out.writeByte(value), StateReader::readByte);
        add(short.class, Short.class, (out, value) -> out.writeNumber(value), in -> (short) in.readNumber());
        add(char.class, Character.class, (out, value) -> out.writeNumber(value), in -> (char) in.readNumber());
        add(int.class, Integer.class, (out, value) -> out.writeNumber(value), in -> (int) in.readNumber());
        add(long.class, Long.class, StateWriter::writeNumber, StateReader::readNumber);
        add(float.class, Float.class, (out, value) -> out.writeNumber(Float.floatToRawIntBits(value)),
                in -> Float.intBitsToFloat((int) in.readNumber()));
        add(double.class, Double.class, (out, value) -> out.writeLong(Double.doubleToRawLongBits(value)),
                in -> Double.longBitsToDouble(in.readLong()));
        add(null, String.class, StateWriter::writeText, StateReader::readText);
        add(null, byte[].class, StateWriter::writeBytes, StateReader::readBytes);
        add(null, UUID.class, (out, value) -> {
            out.writeLong(value.getMostSignificantBits());
            out.writeLong(value.getLeastSignificantBits());
        }, in -> new UUID(in.readLong(), in.readLong()));
        add(null, BigInteger.class, (out, value) -> out.writeBytes(value.toByteArray()),
                in -> new BigInteger(in.readBytes()));
        add(null, BigDecimal.class, (out, value) -> {
            out.writeNumber(value.scale());
            out.writeBytes(value.unscaledValue().toByteArray());
        }, in -> {
            int scale = (int) in.readNumber();
            return new BigDecimal(new BigInteger(in.readBytes()), scale);
        });
        add(null, Instant.class, (out, value) -> {
            out.writeNumber(value.getEpochSecond());
            out.writeNumber(value.getNano());
        }, in -> Instant.ofEpochSecond(in.readNumber(), in.readNumber()));
        add(null, Duration.class, (out, value) -> {
            out.writeNumber(value.getSeconds());
            out.writeNumber(value.getNano());
        }, in -> Duration.ofSeconds(in.readNumber(), in.readNumber()));
        add(null, LocalDate.class, (out, value) -> out.writeNumber(value.toEpochDay()),
                in -> LocalDate.ofEpochDay(in.readNumber()));
        add(null, LocalTime.class, (out, value) -> out.writeNumber(value.toNanoOfDay()),
                in -> LocalTime.ofNanoOfDay(in.readNumber()));
        add(null, LocalDateTime.class, (out, value) -> {
            out.writeNumber(value.toLocalDate().toEpochDay());
            out.writeNumber(value.toLocalTime().toNanoOfDay());
        }, in -> LocalDateTime.of(LocalDate.ofEpochDay(in.readNumber()), LocalTime.ofNanoOfDay(in.readNumber())));
        add(null, Year.class, (out, value) -> out.writeNumber(value.getValue()), in -> Year.of((int) in.readNumber()));
        add(null, YearMonth.class, (out, value) -> {
            out.writeNumber(value.getYear());
            out.writeNumber(value.getMonthValue());
        }, in -> YearMonth.of((int) in.readNumber(), (int) in.readNumber()));
        addAsText(MonthDay.class, MonthDay::parse);
        addAsText(OffsetTime.class, OffsetTime::parse);
        addAsText(OffsetDateTime.class, OffsetDateTime::parse);
        addAsText(ZonedDateTime.class, ZonedDateTime::parse);
        addAsText(ZoneId.class, ZoneId::of);
        addAsText(ZoneOffset.class, ZoneOffset::of);
        addAsText(Period.class, Period::parse);
        addAsText(URI.class, URI::create);
        addAsText(Currency.class, Currency::getInstance);
    }

    private final Class<?> type;
    private final boolean primitive;
    private final BiConsumer<StateWriter, Object> writer;
    private final Function<StateReader, Object> reader;

    private ScalarCodec(
            Class<?> type, boolean primitive, BiConsumer<StateWriter, Object> writer,
            Function<StateReader, Object> reader) {
        this.type = type;
        this.primitive = primitive;
        this.writer = writer;
        this.reader = reader;
    }

    private static <T> void add(
            @Nullable Class<?> primitive, Class<T> type, BiConsumer<StateWriter, T> writer,
            Function<StateReader, T> reader) {
        BiConsumer<StateWriter, Object> any = (out, value) -> writer.accept(out, type.cast(value));
        ALL.put(type, new ScalarCodec(type, false, any, reader::apply));
        if (primitive != null) {
            ALL.put(primitive, new ScalarCodec(primitive, true, any, reader::apply));
        }
    }

    /** Adds a type whose {@code toString} writes a standard form. */
    private static <T> void addAsText(Class<T> type, Function<String, T> parser) {
        add(null, type, (out, value) -> out.writeText(value.toString()), in -> parser.apply(in.readText()));
    }

    /** Returns the codec of a type; null if the type is no scalar. */
    static @Nullable ScalarCodec of(Class<?> type) {
        return ALL.get(type);
    }

    @Override
    public void write(@Nullable Object value, StateWriter out) {
        if ((primitive || out.writePresence(value)) && value != null) {
            writer.accept(out, value);
        }
    }

    @Override
    public @Nullable Object read(StateReader in, @Nullable Object existing) {
        return primitive || in.readPresence() ? reader.apply(in) : null;
    }

    @Override
    public boolean isImmutable() {
        return type != byte[].class;
    }

    @Override
    public String description() {
        return type.getSimpleName();
    }
}
