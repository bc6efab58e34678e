package io.synod.torture.operator;

/** Says that a procedure of the manual did not come to its end. */
public final class Stall extends RuntimeException {

    private static final long serialVersionUID = 1;

    Stall(String what) {
        super(what);
    }
}
