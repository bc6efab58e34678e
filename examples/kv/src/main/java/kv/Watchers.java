package kv;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import kv.Store.Item;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/** Clients that are told of every change, whichever copy was asked to make it. */
class Watchers implements AutoCloseable {

    private final CopyOnWriteArrayList<SseEmitter> all = new CopyOnWriteArrayList<>();
    private final ExecutorService sender = Executors.newSingleThreadExecutor();

    SseEmitter add() {
        SseEmitter watcher = new SseEmitter(0L);
        watcher.onCompletion(() -> all.remove(watcher));
        watcher.onError(failure -> all.remove(watcher));
        all.add(watcher);
        return watcher;
    }

    void changed(String key, Item item) {
        if (!all.isEmpty()) {
            sender.execute(() -> all.forEach(watcher -> send(watcher, key, item)));
        }
    }

    private void send(SseEmitter watcher, String key, Item item) {
        try {
            watcher.send(SseEmitter.event().name(item == null ? "removed" : "put")
                    .data(item == null ? Map.of("key", key)
                            : Map.of("key", key, "value", item.value(), "version", item.version())));
        } catch (IOException | IllegalStateException ignored) {
            all.remove(watcher);
        }
    }

    @Override
    public void close() {
        sender.shutdown();
        all.forEach(SseEmitter::complete);
    }
}
