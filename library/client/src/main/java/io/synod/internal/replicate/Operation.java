package io.synod.internal.replicate;

import io.synod.internal.state.StateCodec;
import io.synod.internal.state.StateCodecs;
import io.synod.internal.state.StateReader;
import io.synod.internal.state.StateWriter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** A command or a query of a replicated interface. Thread-safe. */
public final class Operation {

    private final Method method;
    private final boolean command;
    private final String name;
    private final List<StateCodec> parameters = new ArrayList<>();
    private final @Nullable StateCodec result;
    private final int signature;
    private final int formerSignature;

    private Operation(Method method, boolean command, String name, StateCodecs codecs) {
        this.method = method;
        this.command = command;
        this.name = name;
        String where = method.getDeclaringClass().getSimpleName() + "." + method.getName();
        Type[] types = method.getGenericParameterTypes();
        for (int i = 0; i < types.length; i++) {
            parameters.add(codecs.of(types[i], where + ", parameter " + (i + 1)));
        }
        result = method.getReturnType() == void.class ? null
                : codecs.of(method.getGenericReturnType(), where + ", result");
        signature = checksum(signatureText());
        StateCodecs former = codecs.inFormat1();
        formerSignature = checksum(name + Arrays.stream(types).map(type -> former.of(type, where)).toList());
        method.setAccessible(true);
    }

    private static int checksum(String text) {
        CRC32C crc = new CRC32C();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return (int) crc.getValue();
    }

    /**
     * Makes a command, which has this name in the log.
     *
     * @throws IllegalArgumentException if the method has a type that cannot be stored
     */
    public static Operation command(Method method, String name, StateCodecs codecs) {
        return new Operation(method, true, name, codecs);
    }

    /**
     * Makes a query.
     *
     * @throws IllegalArgumentException if the method has a type that cannot be stored
     */
    public static Operation query(Method method, StateCodecs codecs) {
        // Overloaded queries need names of their own, and none may have the name of a command.
        return new Operation(method, false, "?" + method.toGenericString(), codecs);
    }

    Method method() {
        return method;
    }

    boolean isCommand() {
        return command;
    }

    String name() {
        return name;
    }

    /** Returns a checksum that changes with the types of the parameters, and with the parts of the application's own types. */
    int signature() {
        return signature;
    }

    /** Returns whether a signature in the log is that of this operation, in any format. */
    boolean has(int stored) {
        return stored == signature || stored == formerSignature;
    }

    String signatureText() {
        return name + parameters;
    }

    void writeArguments(@Nullable Object[] arguments, StateWriter out) {
        for (int i = 0; i < parameters.size(); i++) {
            parameters.get(i).write(arguments[i], out);
        }
        out.end();
    }

    @Nullable
    Object[] readArguments(StateReader in) {
        @Nullable Object[] arguments = new Object[parameters.size()];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = parameters.get(i).read(in, null);
        }
        in.end();
        return arguments;
    }

    /** Returns the call as one would write it. */
    String describe(@Nullable Object[] arguments) {
        String text = Arrays.deepToString(arguments);
        return method.getName() + "(" + text.substring(1, text.length() - 1) + ")";
    }

    /** Returns bytes that are equal for equal results. They hold the value, or the exception's class and message. */
    byte[] canonical(CallResult outcome) {
        StateWriter out = StateWriter.canonical();
        Exception failure = outcome.failure();
        if (failure != null) {
            out.writeText(failure.toString());
        } else if (result != null) {
            result.write(outcome.value(), out);
        }
        return out.toByteArray();
    }

    /** Runs the method. The caller gets a copy of the returned value, unless that value is immutable. An exception of the method is its result. */
    CallResult run(Object object, @Nullable Object[] arguments) {
        try {
            Object value = method.invoke(object, arguments);
            return new CallResult(result == null ? null : result.copy(value), null);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Exception failure) {
                return new CallResult(null, failure);
            }
            throw new IllegalStateException(name + " failed: " + e.getCause(), e.getCause());
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
