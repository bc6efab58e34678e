package io.synod.udp;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * The functions of Linux's C library that NIO lacks, called through the foreign function API. Pointer arguments are
 * addresses of direct buffers. Loading this class takes a tenth of a second or more. Only one thread at a time may use
 * an instance of this class.
 */
final class SocketCalls {

    private static final MethodHandle SENDMSG =
            link("sendmsg", long.class, int.class, long.class, int.class);
    private static final MethodHandle RECVMSG =
            link("recvmsg", long.class, int.class, long.class, int.class);
    private static final MethodHandle GETSOCKNAME = link("getsockname", int.class, int.class,
            long.class, long.class);
    private static final MethodHandle SETSOCKOPT = link("setsockopt", int.class, int.class,
            int.class, int.class, long.class, int.class);

    /** Receives the state that the JVM captures after each native call. On Linux that state is only {@code errno}. */
    private final ByteBuffer errno = allocate(Integer.BYTES);

    private final Object state = ForeignFunctions.segmentOf(errno);

    private static MethodHandle link(String name, Class<?> result, Class<?>... arguments) {
        return ForeignFunctions.link(name, MethodType.methodType(result, arguments));
    }

    /** Returns memory outside the heap, aligned for any struct and in the processor's byte order. */
    static ByteBuffer allocate(int bytes) {
        return ByteBuffer.allocateDirect(bytes + 2 * Long.BYTES).alignedSlice(Long.BYTES)
                .order(ByteOrder.nativeOrder());
    }

    /** The {@code errno} of the last call that failed. */
    int errno() {
        return errno.getInt(0);
    }

    long sendmsg(int descriptor, long header) {
        try {
            return (long) SENDMSG.invokeExact(state, descriptor, header, 0);
        } catch (Throwable e) {
            throw new IllegalStateException("sendmsg cannot be called", e);
        }
    }

    long recvmsg(int descriptor, long header) {
        try {
            return (long) RECVMSG.invokeExact(state, descriptor, header, 0);
        } catch (Throwable e) {
            throw new IllegalStateException("recvmsg cannot be called", e);
        }
    }

    int getsockname(int descriptor, long address, long length) {
        try {
            return (int) GETSOCKNAME.invokeExact(state, descriptor, address, length);
        } catch (Throwable e) {
            throw new IllegalStateException("getsockname cannot be called", e);
        }
    }

    int setsockopt(int descriptor, int level, int option, long value) {
        try {
            return (int) SETSOCKOPT.invokeExact(state, descriptor, level, option, value, Integer.BYTES);
        } catch (Throwable e) {
            throw new IllegalStateException("setsockopt cannot be called", e);
        }
    }
}
