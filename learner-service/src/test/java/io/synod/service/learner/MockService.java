package io.synod.service.learner;

import io.synod.boot.http.CallFilter;
import io.synod.boot.http.ExposedEndpoints;
import io.synod.node.api.Api;
import io.synod.node.http.Binding;
import io.synod.node.http.CallServer;
import io.synod.node.http.Guard;
import java.util.List;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;

/** Serves a few calls of the table as a service does, but without a server or a node. */
final class MockService {

    private MockService() {}

    static MockMvc of(Binding... bindings) {
        return of(Guard.ofService(null, null, List.of(), List.of()), bindings);
    }

    static MockMvc of(Guard guard, Binding... bindings) {
        CallServer server = new CallServer(Api.TABLE, guard, List.of(bindings));
        return MockMvcBuilders.standaloneSetup(new Object())
                .addFilters(new CallFilter(server, List.of(), ExposedEndpoints.NONE)).build();
    }
}
