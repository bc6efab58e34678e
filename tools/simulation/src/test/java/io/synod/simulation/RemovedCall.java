package io.synod.simulation;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.UnmodifiableClassException;
import java.util.List;
import java.util.Objects;
import net.bytebuddy.agent.ByteBuddyAgent;

/**
 * Takes a call out of a class of the product, in this JVM and until it is closed. Such a mutant needs no hook in the
 * product. A removed call returns its only argument if that has the type of the result, and otherwise 0, false or null.
 */
public final class RemovedCall implements AutoCloseable {

    private final Class<?> caller;
    private final byte[] original;
    private int removed;

    /**
     * @param caller the full name of the class, which need not be public
     * @param method the method that the class no longer calls, as in {@code LogTable.purge}
     * @throws IllegalArgumentException if the class has no such call
     */
    public RemovedCall(String caller, String method) throws IOException, ClassNotFoundException {
        this.caller = Class.forName(caller);
        this.original = codeOf(this.caller);
        ClassFile files = ClassFile.of(ClassFile.ClassHierarchyResolverOption
                .of(ClassHierarchyResolver.ofClassLoading(this.caller.getClassLoader())));
        byte[] mutant = files.transformClass(files.parse(original),
                ClassTransform.transformingMethodBodies((code, element) -> {
                    if (element instanceof InvokeInstruction call && method.equals(nameOf(call))) {
                        removed++;
                        replace(call, code);
                    } else {
                        code.with(element);
                    }
                }));
        if (removed == 0) {
            throw new IllegalArgumentException(caller + " does not call " + method);
        }
        define(this.caller, mutant);
    }

    private static String nameOf(InvokeInstruction call) {
        return call.owner().asSymbol().displayName() + "." + call.name().stringValue();
    }

    private static void replace(InvokeInstruction call, CodeBuilder code) {
        MethodTypeDesc type = call.typeSymbol();
        boolean hasReceiver = call.opcode() != Opcode.INVOKESTATIC;
        if (hasReceiver && type.parameterList().equals(List.of(type.returnType()))
                && !type.returnType().isPrimitive()) {
            code.swap().pop();
            return;
        }
        for (ClassDesc parameter : type.parameterList().reversed()) {
            var _ = TypeKind.from(parameter).slotSize() == 2 ? code.pop2() : code.pop();
        }
        if (hasReceiver) {
            code.pop();
        }
        var _ = switch (TypeKind.from(type.returnType())) {
            case VOID -> code;
            case REFERENCE -> code.aconst_null();
            case LONG -> code.lconst_0();
            case FLOAT -> code.fconst_0();
            case DOUBLE -> code.dconst_0();
            case BOOLEAN, BYTE, CHAR, SHORT, INT -> code.iconst_0();
        };
    }

    static byte[] codeOf(Class<?> type) throws IOException {
        String file = "/" + type.getName().replace('.', '/') + ".class";
        try (InputStream in = Objects.requireNonNull(type.getResourceAsStream(file), file)) {
            return in.readAllBytes();
        }
    }

    static void define(Class<?> type, byte[] code) {
        try {
            ByteBuddyAgent.install().redefineClasses(new ClassDefinition(type, code));
        } catch (ClassNotFoundException | UnmodifiableClassException e) {
            throw new IllegalStateException(type + " cannot be redefined", e);
        }
    }

    @Override
    public void close() {
        define(caller, original);
    }
}
