package io.synod.cluster.property;

import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Given a mistyped name, finds the name that the user probably meant. */
public final class NearestName {

    private static final int CHANGES_MAX = 2;

    private NearestName() {}

    /**
     * Returns the name with the smallest edit distance from the typed text, or null if even that name is too different.
     * The largest allowed distance is a quarter of the typed text's length, but never less than 2.
     */
    public static @Nullable String among(Collection<String> names, String typed) {
        String best = null;
        int bestDistance = Math.max(CHANGES_MAX, typed.length() / 4) + 1;
        for (String name : names) {
            int distance = distance(typed, name);
            if (distance < bestDistance) {
                best = name;
                bestDistance = distance;
            }
        }
        return best;
    }

    /**
     * Returns the edit distance, which counts insertions, deletions, substitutions and swaps of adjacent letters
     * (Damerau, 1964).
     */
    public static int distance(String a, String b) {
        int[][] changes = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                if (i == 0 || j == 0) {
                    changes[i][j] = i + j;
                    continue;
                }
                int other = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
                changes[i][j] = Math.min(changes[i - 1][j - 1] + other,
                        Math.min(changes[i - 1][j], changes[i][j - 1]) + 1);
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1)) {
                    changes[i][j] = Math.min(changes[i][j], changes[i - 2][j - 2] + 1);
                }
            }
        }
        return changes[a.length()][b.length()];
    }
}
