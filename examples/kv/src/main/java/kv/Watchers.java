package kv;

import io.synod.Event;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import kv.Store.Item;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/** Clients that are told of every change, whichever copy was asked to make it. */
class Watchers implements AutoCloseable {

    private final CopyOnWriteArrayList<SseEmitter> all = new CopyOnWriteArrayList<>();

    SseEmitter add() {
        SseEmitter watcher = new SseEmitter(0L);
        watcher.onCompletion(() -> all.remove(watcher));
        watcher.onError(failure -> all.remove(watcher));
        all.add(watcher);
        return watcher;
    }

    void changed(Event<Store.Change> event) {
        all.forEach(watcher -> send(watcher, event.value().key(), event.value().item()));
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

        all.forEach(SseEmitter::complete);
    }
}
