package io.synod.torture.workload;

import io.synod.torture.application.Application;
import io.synod.torture.application.RemoteApplication;
import io.synod.torture.cluster.Endpoints;
import io.synod.torture.workload.user.LogHost;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Finds the application that a workload calls. The application of a member changes when the member is replaced. */
@FunctionalInterface
interface ApplicationHost extends LogHost {

    @Override
    Application application() throws IOException;

    /** Returns the host in an embedded member, by its index among the present members. */
    static ApplicationHost inMember(Endpoints endpoints, int index) {
        return () -> {
            List<Path> sockets = endpoints.applications();
            if (index >= sockets.size()) {
                throw new IOException("there are only " + sockets.size() + " members");
            }
            return RemoteApplication.at(sockets.get(index));
        };
    }
}
