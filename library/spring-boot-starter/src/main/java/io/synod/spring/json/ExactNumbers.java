package io.synod.spring.json;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.deser.Deserializers;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.jackson.JsonNodeDeserializer;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.ArrayType;

/**
 * Makes a mapper refuse a stored number that its field cannot hold. Jackson's own switch would also refuse 2.0 for an
 * int, which Python may write, and does not notice a rounded double.
 */
@SuppressWarnings("serial") // the mapper is never serialized
final class ExactNumbers extends SimpleModule {

    /** Jackson reads a number in a field of the type Object with the deserializer of Number. */
    private static final List<Class<?>> CHECKED = List.of(Byte.class, Short.class, Integer.class, Long.class,
            AtomicInteger.class, AtomicLong.class, BigInteger.class, Float.class, Double.class, Number.class);
    /** A double holds every decimal number with so many digits. */
    private static final int DOUBLE_DIGITS = 15;

    ExactNumbers() {
        super(ExactNumbers.class.getName());
    }

    @Override
    public void setupModule(SetupContext context) {
        context.addDeserializerModifier(new ValueDeserializerModifier() {
            @Override
            public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription.Supplier bean,
                    ValueDeserializer<?> given) {
                return checked(given, bean.getBeanClass());
            }

            @Override
            public ValueDeserializer<?> modifyArrayDeserializer(DeserializationConfig config, ArrayType type,
                    BeanDescription.Supplier bean, ValueDeserializer<?> given) {
                Class<?> element = type.getContentType().getRawClass();
                // Jackson reads an array of primitives without the deserializer of its elements.
                return element.isPrimitive() && element != byte.class ? checked(given, element) : given;
            }
        });
        context.addDeserializers(new Deserializers.Base() {
            @Override
            public ValueDeserializer<?> findTreeNodeDeserializer(JavaType type, DeserializationConfig config,
                    BeanDescription.Supplier bean) {
                return new Checking(JsonNodeDeserializer.getDeserializer(type.getRawClass()), JsonNode.class);
            }

            @Override
            public boolean hasDeserializerFor(DeserializationConfig config, Class<?> type) {
                return false;
            }
        });
    }

    /** An application with a deserializer of its own has said what a number means. */
    private static ValueDeserializer<?> checked(ValueDeserializer<?> given, Class<?> type) {
        ValueDeserializer<?> inner = given instanceof DelegatingDeserializer outer ? outer.getDelegatee() : given;
        return CHECKED.contains(ClassUtils.resolvePrimitiveIfNecessary(type))
                && inner.getClass().getName().startsWith("tools.jackson.") ? new Checking(given, type) : given;
    }

    private static boolean fitsDouble(String text) {
        if (text.length() <= DOUBLE_DIGITS && text.indexOf('e') < 0 && text.indexOf('E') < 0) {
            return true;
        }
        double read = Double.parseDouble(text);
        return isWrittenAs(text, read, Double.toString(read));
    }

    private static boolean fitsFloat(String text) {
        float read = Float.parseFloat(text);
        return isWrittenAs(text, read, Float.toString(read));
    }

    /** Programs write the same double as 0.1 or as 0.10000000000000001, and neither is its exact value. */
    private static boolean isWrittenAs(String text, double read, String shortest) {
        if (text.equals(shortest) || !Double.isFinite(read)) {
            return text.equals(shortest);
        }
        BigDecimal stored = new BigDecimal(text).stripTrailingZeros();
        return stored.compareTo(new BigDecimal(shortest)) == 0 || stored.compareTo(
                new BigDecimal(read).round(new MathContext(stored.precision(), RoundingMode.HALF_EVEN))) == 0;
    }

    private static final class Checking extends DelegatingDeserializer {

        private final Class<?> type;
        private final Class<?> boxed;

        Checking(ValueDeserializer<?> given, Class<?> type) {
            super(given);
            this.type = type;
            this.boxed = ClassUtils.resolvePrimitiveIfNecessary(type);
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> given) {
            return new Checking(given, type);
        }

        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) {
            return super.deserialize(checking(parser, context), context);
        }

        @Override
        public Object deserializeWithType(JsonParser parser, DeserializationContext context, TypeDeserializer types) {
            // A name may choose a subtype of Number that holds more than a double does.
            return super.deserializeWithType(type == Number.class ? parser : checking(parser, context), context, types);
        }

        private JsonParser checking(JsonParser parser, DeserializationContext context) {
            check(parser, context);
            return parser.currentToken() != null && parser.currentToken().isScalarValue() ? parser
                    : new JsonParserDelegate(parser) {
                        @Override
                        public @Nullable JsonToken nextToken() {
                            JsonToken token = super.nextToken();
                            check(parser, context);
                            return token;
                        }
                    };
        }

        private void check(JsonParser parser, DeserializationContext context) {
            boolean fits;
            try {
                fits = fits(parser, context);
            } catch (NumberFormatException e) {
                // Jackson judges a string that is no number. For a number, the exponent is beyond all bounds.
                fits = parser.hasToken(JsonToken.VALUE_STRING);
            }
            if (!fits) {
                String field = parser.currentName();
                throw MismatchedInputException.from(parser, type, "reading a stored number"
                        + (field == null ? "" : " of the field " + CodecWarnings.shown(field)) + " as "
                        + type.getSimpleName() + " would change it. "
                        + (boxed == Number.class || boxed == JsonNode.class
                                ? "Enable Jackson's USE_BIG_DECIMAL_FOR_FLOATS"
                                : "Use a type that holds it, such as BigDecimal")
                        + ", or convert it in an upcaster or a deserializer");
            }
        }

        private boolean fits(JsonParser parser, DeserializationContext context) {
            boolean isWhole = parser.hasToken(JsonToken.VALUE_NUMBER_INT);
            boolean isDecimal = parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT);
            if (boxed == Double.class || boxed == Float.class) {
                return !(isWhole || isDecimal || parser.hasToken(JsonToken.VALUE_STRING))
                        || (boxed == Double.class ? fitsDouble(parser.getString()) : fitsFloat(parser.getString()));
            }
            if (boxed == Number.class || boxed == JsonNode.class) {
                return !isDecimal || context.isEnabled(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                        || (boxed == JsonNode.class && context.isEnabled(JsonNodeFeature.USE_BIG_DECIMAL_FOR_FLOATS))
                        || fitsDouble(parser.getString());
            }
            // Jackson checks the range of a whole number, but reads 200 as the byte -56.
            if (boxed == Byte.class && (isWhole || isDecimal)
                    && Double.parseDouble(parser.getString()) > Byte.MAX_VALUE) {
                return false;
            }
            return !isDecimal || isWholeAsDecimal(new BigDecimal(parser.getString()));
        }

        /** Jackson converts a number with a decimal point by way of a double, except to a BigInteger. */
        private boolean isWholeAsDecimal(BigDecimal stored) {
            return stored.stripTrailingZeros().scale() <= 0
                    && (boxed == BigInteger.class || stored.compareTo(new BigDecimal(stored.doubleValue())) == 0);
        }
    }
}
