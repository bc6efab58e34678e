package io.synod.system.library;

import io.synod.Synod;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.http.Guarded;
import org.junit.jupiter.api.parallel.Isolated;

/** The same for an application that is connected by URL. */
@Isolated("it shares the static fields of its superclass")
class ObjectsByUrlIT extends ObjectsIT {

    @Override
    Synod connectTo(ProcessCluster running, Guarded tokens) {
        return Synod.connect("synod://" + tokens.token("submitter") + "@127.0.0.1:" + running.httpPort("replica-0"));
    }
}
