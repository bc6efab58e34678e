"""The client's errors, and the problems of the API that they stand for."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any, Literal

from ._position import Position, position_at


class SynodError(Exception):
    """The base of all errors of the client."""

    problem: str | None = None
    """The type of the server's problem, such as `too-large`, if a server has reported one."""


@dataclass(frozen=True, slots=True)
class Conflict:
    """A condition that has failed. `None` stands for a consumer that does not exist."""

    kind: Literal["stream", "consumer"]
    name: str
    expected: Position | None
    actual: Position | None
    """The first value that breaks the condition on a stream, or the present position of a consumer."""


class ConflictError(SynodError):
    """A condition has failed, and nothing of the append is written."""

    conflicts: tuple[Conflict, ...] = ()


class FencedError(ConflictError):
    """A renewal, a read or a move does not have the consumer's epoch."""


class LogGoneError(SynodError):
    """Values that the call needs are gone: dropped by retention, erased, or lost at every learner."""


def erased_error(streams: tuple[str, ...], remedy: str) -> LogGoneError:
    """Returns the refusal of a decision that has not said what an erased value means."""
    return LogGoneError(
        f"a value of {' or '.join(map(repr, streams))} is erased, perhaps with another stream that had it,"
        f" so a decision on the rest may be wrong; {remedy}"
    )


class OtherLogError(SynodError):
    """A position belongs to another log, or to a part of a former log that a restore has not kept."""


class NotSubmittedError(SynodError):
    """The append is certainly not written, and never will be."""


class UnknownOutcomeError(SynodError):
    """The append may be in the log, or may still get there. Repeating it is safe only under a key of your own."""


class RepeatedCommandError(SynodError):
    """An earlier call with this key has written its events. This call has written nothing, and has no result."""

    position: Position | None = None
    """The position of the earlier append, or `None` if its events are erased or lie before what the call has read."""


class UnavailableError(SynodError):
    """No host has served a read in time."""

    is_lasting = False
    """Whether waiting is useless, because every host is of the wrong kind or has a wrong certificate."""


class AuthError(SynodError):
    """The token is missing or wrong, its role or its prefixes do not allow the call, or its supplier fails."""

    _wants_new_token = False


def token_error(message: str) -> AuthError:
    """Returns an error after which it may help to ask the supplier of tokens again."""
    error = AuthError(message)
    error._wants_new_token = True
    return error


def wants_new_token(error: SynodError) -> bool:
    return isinstance(error, AuthError) and error._wants_new_token


class InvalidRequestError(SynodError):
    """The call is wrong or exceeds a limit, so repeating it does not help. Nothing is written."""


class DecodeError(SynodError):
    """The codec cannot read a value. The codec's own exception is the cause."""

    position: Position
    streams: tuple[str, ...] = ()


class HostError(Exception):
    """A host has not served a call. Another host or a later attempt may do so. Users never see this error."""

    is_absent = False
    """Whether the host has no such call."""

    def __init__(self, reason: str, *, is_lasting: bool = False, is_refusal: bool = False) -> None:
        super().__init__(reason)
        self.is_lasting = is_lasting
        """Whether it is useless to ask this host again."""
        self.is_refusal = is_refusal or is_lasting
        """Whether the call has certainly had no effect."""


UNANSWERED = (UnknownOutcomeError, NotSubmittedError)
"""After these errors no call decides again, because its append may be written, or its time is up."""
FORBIDDEN = "role-too-small"
_PASSING_REFUSALS = {"overloaded", "not-submitted", "no-quorum", "stopped", "doubted", "unavailable"}
_ERRORS: dict[str, Callable[[str], SynodError]] = {
    "conflict": ConflictError,
    "fenced": FencedError,
    "owned": SynodError,
    "gone": LogGoneError,
    "other-log": OtherLogError,
    **dict.fromkeys(["no-token", "wrong-token", "too-many-tries"], token_error),
    **dict.fromkeys([FORBIDDEN, "foreign-host"], AuthError),
    **dict.fromkeys(["bad-request", "bad-idempotency-key", "too-large", "key-of-another-value"], InvalidRequestError),
    **dict.fromkeys(["too-many-consumers", "not-upgraded"], InvalidRequestError),
}


def error_of(problem: str, members: Mapping[str, Any]) -> SynodError | HostError:
    """Returns the error for a problem's type, given the members of a problem document or of an outcome."""
    message = f"{members['detail']} ({problem})" if "detail" in members else problem
    if problem == "damaged" and members.get("lost"):
        lost = LogGoneError(message)
        lost.problem = problem
        return lost
    if problem not in _ERRORS or members.get("elsewhere"):
        return HostError(message, is_lasting=problem == "no-store", is_refusal=problem in _PASSING_REFUSALS)
    error = _ERRORS["fenced" if members.get("fenced") else problem](message)
    error.problem = problem
    if isinstance(error, ConflictError):
        error.conflicts = tuple(_conflict(members["logId"], one) for one in members.get("conflicts", ()))
    return error


def placed(place: Mapping[str, Any], offset: int = 0) -> tuple[str, int, int]:
    """Returns the log, instance and index of an outcome. Raises `HostError` if only a repeat can tell them all."""
    if "logId" not in place or place["index"] is None:
        raise HostError("no learner has told the position")
    return place["logId"], place["instance"], place["index"] + offset


def _conflict(log: str, members: Mapping[str, Any]) -> Conflict:
    def position(name: str) -> Position | None:
        return None if members.get(name) is None else position_at(log, members[name])

    if "consumer" in members:
        return Conflict("consumer", members["consumer"], position("from"), position("actual"))
    return Conflict("stream", members["stream"], position("unchangedSince"), position("actual"))
