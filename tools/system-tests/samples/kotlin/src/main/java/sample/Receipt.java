package sample;

import com.google.common.collect.ImmutableList;
import java.util.List;
import lombok.NonNull;
import lombok.Value;

/** Has the constructor that Lombok writes, with a check for null. */
@Value
public class Receipt {

    @NonNull
    String shop;

    long cents;
    List<String> lines;

    /** Kotlin's compiler does not see what Lombok writes. */
    public static Receipt of(long cents) {
        return new Receipt("bakery", cents, ImmutableList.of("bread"));
    }
}
