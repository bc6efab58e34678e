package kv;

import io.synod.testing.CopySimulation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StoreTests {

    @Test
    @Tag("slow")
    void copiesStayEqual() {
        CopySimulation.of(Store.class, StoreInMemory::new)
                .calls((store, random) -> store.put("k" + random.nextInt(5), "v" + random.nextInt(9),
                        random.nextInt(-1, 20)))
                .calls((store, random) -> store.remove("k" + random.nextInt(5), -1))
                .calls((store, random) -> store.get("k" + random.nextInt(5)))
                .calls((store, random) -> store.all())
                .run();
    }
}
