"""The client of Synod, a replicated log. `connect` gives the plain API, and `synod.aio.connect` the one for asyncio."""

from . import aio
from ._append import Append, Value
from ._codec import BYTES, JSON, TEXT, Codec
from ._erasure import Erasure
from ._errors import (
    AuthError,
    Conflict,
    ConflictError,
    DecodeError,
    InvalidRequestError,
    LogGoneError,
    NotSubmittedError,
    OtherLogError,
    RepeatedCommandError,
    SynodError,
    UnavailableError,
    UnknownOutcomeError,
)
from ._fold import AggregateEvent
from ._history import Entry, History, StreamPage, StreamSummary
from ._plain import Aggregate, Consumer, Follower, Log, Receipt, Stream, connect
from ._position import Position

__all__ = [
    "BYTES",
    "JSON",
    "TEXT",
    "Aggregate",
    "AggregateEvent",
    "Append",
    "AuthError",
    "Codec",
    "Conflict",
    "ConflictError",
    "Consumer",
    "DecodeError",
    "Entry",
    "Erasure",
    "Follower",
    "History",
    "InvalidRequestError",
    "Log",
    "LogGoneError",
    "NotSubmittedError",
    "OtherLogError",
    "Position",
    "Receipt",
    "RepeatedCommandError",
    "Stream",
    "StreamPage",
    "StreamSummary",
    "SynodError",
    "UnavailableError",
    "UnknownOutcomeError",
    "Value",
    "aio",
    "connect",
]
