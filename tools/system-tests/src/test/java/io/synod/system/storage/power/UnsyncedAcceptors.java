package io.synod.system.storage.power;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.storage.BlockFile;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * A mutant: acceptors commit without a sync. The product has no switch for that, so this class rewrites the product's
 * {@link BlockFile}, and a child process finds the rewritten class first on its class path.
 */
public final class UnsyncedAcceptors {

    /** The rewritten class calls these methods here, and not in the product's file layer. */
    private static final List<String> REPLACED = List.of("openDirect", "syncData");

    private UnsyncedAcceptors() {}

    /** Opens a file whose writes stay in the system's cache. */
    public static FileChannel openDirect(Path file) throws IOException {
        return FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    /** Syncs nothing. */
    public static void syncData(FileChannel file) {}

    /** Writes the rewritten class below a directory, and returns that directory. */
    static Path writeTo(Path directory) throws IOException {
        String name = BlockFile.class.getName().replace('.', '/') + ".class";
        byte[] original;
        try (InputStream in = Objects.requireNonNull(BlockFile.class.getClassLoader().getResourceAsStream(name))) {
            original = in.readAllBytes();
        }
        List<String> replaced = new ArrayList<>();
        byte[] mutant = ClassFile.of().transformClass(ClassFile.of().parse(original),
                ClassTransform.transformingMethodBodies((code, element) -> {
                    if (element instanceof InvokeInstruction call && REPLACED.contains(call.name().stringValue())) {
                        replaced.add(call.name().stringValue());
                        code.invokestatic(ClassDesc.of(UnsyncedAcceptors.class.getName()), call.name().stringValue(),
                                call.typeSymbol());
                    } else {
                        code.with(element);
                    }
                }));
        assertThat(replaced).as("the calls by which BlockFile makes writes durable").hasSameElementsAs(REPLACED);
        Files.createDirectories(Objects.requireNonNull(directory.resolve(name).getParent()));
        Files.write(directory.resolve(name), mutant);
        return directory;
    }
}
