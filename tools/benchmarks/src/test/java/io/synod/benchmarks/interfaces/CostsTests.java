package io.synod.benchmarks.interfaces;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CostsTests {

    @Test
    void theRatioComparesTheMediansOfTheInterfacesThatHaveServersAndTheJob() {
        Costs costs = new Costs(List.of(Interface.JAVA, Interface.HTTP, Interface.CLI, Interface.EMBEDDED));
        for (double servers : List.of(2.0, 900.0, 1.0)) {
            costs.add("load", Interface.JAVA, new Costs.Cost(servers, 5, 6));
        }
        costs.add("load", Interface.HTTP, new Costs.Cost(30, 50, 60));
        costs.add("load", Interface.EMBEDDED, new Costs.Cost(0.1, 7, 8));

        assertThat(costs.tables().lines().filter(line -> line.startsWith("| load"))).containsExactly(
                "| load | 2.0 | 30 | | 15 |", "| load | 5.0 | 50 | | 7.0 |", "| load | 6.0 | 60 | | 8.0 |");
    }
}
