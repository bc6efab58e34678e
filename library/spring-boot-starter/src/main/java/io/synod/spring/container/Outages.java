package io.synod.spring.container;

import io.synod.RefusedException;
import io.synod.UnknownOutcomeException;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransientConnectionException;
import java.util.List;

/** Tells the failures of a database or of the cluster from those that a value may have caused. */
final class Outages {

    /**
     * The SQL states of a lost connection, a read-only standby, a refused login, a deadlock, a lack of resources, a
     * lock timeout (in PostgreSQL and in H2), a cancelled statement (in the standard, in MySQL and in ODBC), a
     * shutdown, and a failing disk.
     */
    private static final List<String> STATES =
            List.of("08", "25006", "28", "40", "53", "55P03", "HYT00", "57014", "70100", "HY008", "57P", "58");
    private static final int CAUSES_MAX = 32;

    private Outages() {}

    static boolean isOutage(Throwable failure) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < CAUSES_MAX; depth++, cause = cause.getCause()) {
            if (cause instanceof SQLException sql && isOfDatabase(sql) || cause instanceof UnknownOutcomeException
                    || cause instanceof RefusedException refused
                            && refused.reason() == RefusedException.Reason.UNAVAILABLE) {
                return true;
            }
        }
        return false;
    }

    private static boolean isOfDatabase(SQLException failure) {
        String state = failure.getSQLState();
        return failure instanceof SQLRecoverableException || failure instanceof SQLTransientConnectionException
                || failure instanceof SQLNonTransientConnectionException || failure instanceof SQLTimeoutException
                || state != null && STATES.stream().anyMatch(state::startsWith);
    }
}
