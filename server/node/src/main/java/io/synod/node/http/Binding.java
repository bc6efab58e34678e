package io.synod.node.http;

/** Gives a handler to a call whose entry has none, because the response needs something that only one server has. */
public record Binding(Call call, Handler handler) {}
