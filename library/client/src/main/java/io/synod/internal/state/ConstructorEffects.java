package io.synod.internal.state;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds out from a constructor's instructions what it puts into which field. It accepts only a constructor that does
 * nothing else, apart from checks for null. Trying a constructor out would not do: one that counts its objects or
 * changes some of its arguments would pass, and a copy that loaded a snapshot would then differ from the others.
 */
final class ConstructorEffects {

    /** What a variable or a field holds. */
    sealed interface Value {}

    record Parameter(int index) implements Value {}

    enum Other implements Value {
        THIS,
        /** An empty collection or an atomic value of the JDK, which nobody else holds. */
        FRESH,
        CONSTANT
    }

    private static final Pattern HARMLESS_CLASS =
            Pattern.compile("java/util/(concurrent/)?(\\w*(List|Map|Set|Deque|Queue)|atomic/Atomic\\w+)");

    private static final Pattern EMPTY_COLLECTION =
            Pattern.compile("(java/util|kotlin/collections)/\\w+\\.(of|empty(List|Map|Set)?)\\(\\).*");

    private static final Pattern NULL_CHECK = Pattern.compile("(java/util/Objects\\.requireNonNull"
            + "|kotlin/jvm/internal/Intrinsics\\.checkNotNullParameter"
            + "|com/google/common/base/Preconditions\\.checkNotNull)\\(Ljava/lang/Object;(Ljava/lang/String;)?\\).*");

    private static final Pattern PARAMETER_TYPE = Pattern.compile("\\[*(L[^;]+;|[A-Z])");

    private final Map<Field, Value> fields = new HashMap<>();
    private final BitSet refusingNull = new BitSet();

    private ConstructorEffects() {}

    /** Returns the effects of a constructor; null unless it is certain that the constructor has no others. */
    static @Nullable ConstructorEffects of(Constructor<?> constructor) {
        StringBuilder descriptor = new StringBuilder("(");
        List<Value> arguments = new ArrayList<>();
        for (Class<?> parameter : constructor.getParameterTypes()) {
            descriptor.append(parameter.descriptorString());
            arguments.add(new Parameter(arguments.size()));
        }
        ConstructorEffects effects = new ConstructorEffects();
        try {
            return effects.follow(constructor.getDeclaringClass(), descriptor + ")V", arguments) ? effects : null;
        } catch (IOException | NoSuchFieldException e) {
            return null;
        }
    }

    /** Returns what the constructor leaves in a field; null if it does not set the field. */
    @Nullable
    Value valueOf(Field field) {
        return fields.get(field);
    }

    boolean refusesNull(int parameter) {
        return refusingNull.get(parameter);
    }

    private static List<String> parameterTypes(String descriptor) {
        return PARAMETER_TYPE.matcher(descriptor.substring(1, descriptor.indexOf(')'))).results()
                .map(match -> match.group()).toList();
    }

    /** Goes through a constructor, and returns whether all of its instructions are harmless. */
    private boolean follow(Class<?> type, String descriptor, List<Value> arguments)
            throws IOException, NoSuchFieldException {
        if (type == Object.class) {
            return true;
        }
        ClassFile file = ClassFile.of(type);
        ByteBuffer code = file.constructor(descriptor);
        if (code == null) {
            return false;
        }
        Frame frame = new Frame(type, file, code);
        List<String> types = parameterTypes(descriptor);
        for (int i = 0; i < types.size(); i++) {
            frame.variables.add(arguments.get(i));
            // A long or a double takes two variables.
            if (types.get(i).equals("J") || types.get(i).equals("D")) {
                frame.variables.add(Other.CONSTANT);
            }
        }
        return frame.run();
    }

    /** One call of a constructor. The numbers are the opcodes of the Java Virtual Machine Specification, chapter 6. */
    private final class Frame {

        private static final int RETURN = 0xB1;

        private final Class<?> type;
        private final ClassFile file;
        private final ByteBuffer code;
        private final List<Value> variables = new ArrayList<>(List.of(Other.THIS));
        private final Deque<Value> stack = new ArrayDeque<>();

        Frame(Class<?> type, ClassFile file, ByteBuffer code) {
            this.type = type;
            this.file = file;
            this.code = code;
        }

        boolean run() throws IOException, NoSuchFieldException {
            for (int opcode = code.get() & 0xFF; opcode != RETURN; opcode = code.get() & 0xFF) {
                if (!step(opcode)) {
                    return false;
                }
            }
            return true;
        }

        private boolean step(int opcode) throws IOException, NoSuchFieldException {
            return switch (opcode) {
                case 0x10, 0x12 -> push(Other.CONSTANT, 1); // bipush, ldc
                case 0x11, 0x13, 0x14, 0xB2 -> push(Other.CONSTANT, 2); // sipush, ldc_w, ldc2_w, getstatic
                case 0x15, 0x16, 0x17, 0x18, 0x19 -> push(variables.get(code.get() & 0xFF), 0); // iload to aload
                case 0x57 -> stack.poll() != null; // pop
                case 0x59 -> push(stack.getFirst(), 0); // dup
                case 0xB5 -> putField(file.member(code.getChar()));
                case 0xB7 -> invokeSpecial(file.member(code.getChar()));
                case 0xB8 -> invokeStatic(file.member(code.getChar()));
                case 0xBB -> HARMLESS_CLASS.matcher(file.className(code.getChar())).matches()
                        && push(Other.FRESH, 0); // new
                case 0xC0 -> push(stack.pop(), 2); // checkcast
                case 0xC7 -> jumpIfNotNull();
                // These are aconst_null to dconst_1, and iload_0 to aload_3.
                default -> opcode <= 0x0F ? opcode > 0 && push(Other.CONSTANT, 0)
                        : opcode >= 0x1A && opcode <= 0x2D && push(variables.get((opcode - 0x1A) % 4), 0);
            };
        }

        private boolean push(Value value, int operandBytes) {
            stack.push(value);
            code.position(code.position() + operandBytes);
            return true;
        }

        private List<Value> popArguments(ClassFile.Member method) {
            List<Value> arguments = new ArrayList<>();
            for (int left = parameterTypes(method.descriptor()).size(); left > 0; left--) {
                arguments.addFirst(stack.pop());
            }
            return arguments;
        }

        private boolean putField(ClassFile.Member field) throws NoSuchFieldException {
            Value value = stack.pop();
            if (stack.pop() != Other.THIS || !field.owner().equals(ClassFile.nameOf(type))) {
                return false;
            }
            fields.put(type.getDeclaredField(field.name()), value);
            return true;
        }

        private boolean invokeSpecial(ClassFile.Member method) throws IOException, NoSuchFieldException {
            List<Value> arguments = popArguments(method);
            Value target = stack.pop();
            if (!method.name().equals(ClassFile.CONSTRUCTOR)) {
                return false;
            }
            if (target == Other.FRESH) {
                // The argument of a collection may be a comparator or an order of access, which it would keep.
                return arguments.stream().allMatch(argument -> argument == Other.CONSTANT)
                        && method.descriptor().matches(method.owner().contains("Atomic") ? "\\([IJZ]?\\)V" : "\\(\\)V");
            }
            // The other constructor might put one collection into two fields.
            arguments.replaceAll(argument -> argument == Other.FRESH ? Other.CONSTANT : argument);
            return follow(
                    method.owner().equals(ClassFile.nameOf(type)) ? type : Objects.requireNonNull(type.getSuperclass()),
                    method.descriptor(), arguments);
        }

        private boolean invokeStatic(ClassFile.Member method) {
            String call = method.owner() + "." + method.name() + method.descriptor();
            if (EMPTY_COLLECTION.matcher(call).matches()) {
                return push(Other.CONSTANT, 0);
            }
            if (!NULL_CHECK.matcher(call).matches()) {
                return false;
            }
            Value checked = popArguments(method).getFirst();
            return requireNonNull(checked) && (call.endsWith(")V") || push(checked, 0));
        }

        /** Lombok checks for null in this way. What is jumped over never runs, because null is never passed. */
        private boolean jumpIfNotNull() {
            int target = code.position() - 1 + code.getShort();
            boolean isForward = target > code.position();
            code.position(target);
            return isForward && requireNonNull(stack.pop());
        }

        private boolean requireNonNull(Value value) {
            if (value instanceof Parameter parameter) {
                refusingNull.set(parameter.index());
                return true;
            }
            return false;
        }
    }
}
