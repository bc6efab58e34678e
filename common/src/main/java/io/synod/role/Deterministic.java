package io.synod.role;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a state machine outside the Paxos roles that the simulation can run. Such a class gets the time and random
 * numbers as arguments, and returns what must be done as data. An architecture test keeps threads, clocks, I/O and
 * unordered collections out of the class and its nested classes.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface Deterministic {}
