"""What a reader asks a host for: names, and prefixes with a `*` at their end. An empty selection is the whole log."""

from ._append import check_name
from ._errors import InvalidRequestError


def of_patterns(patterns: tuple[str, ...]) -> tuple[str, ...]:
    for pattern in patterns:
        check_name("stream", pattern)
    return tuple(dict.fromkeys(patterns))


def of_names(names: tuple[str, ...]) -> tuple[str, ...]:
    for name in (selection := of_patterns(names)):
        if name.endswith("*"):
            raise InvalidRequestError(
                f"stream takes exact names, and none ends in '*'; for a prefix, use streams_with_prefix({name[:-1]!r})"
            )
    return selection


def of_prefixes(prefixes: tuple[str, ...]) -> tuple[str, ...]:
    if not prefixes:
        raise InvalidRequestError("streams_with_prefix needs a prefix; stream() selects the whole log")
    for prefix in prefixes:
        if not isinstance(prefix, str) or prefix.endswith("*"):
            raise InvalidRequestError(f"a prefix is a text without a '*' at its end, and {prefix!r:.60} is not")
    return of_patterns(tuple(f"{prefix}*" for prefix in prefixes))


def union(one: tuple[str, ...], other: tuple[str, ...]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(one + other)) if one and other else ()
