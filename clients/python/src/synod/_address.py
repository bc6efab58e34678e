"""Connection strings."""

import re
from dataclasses import dataclass, field
from urllib.parse import unquote

from ._errors import InvalidRequestError
from ._trust import Trust

_REPLICA_PORT = 8500
_PREFIX = re.compile(r"(/(?!\.\.?(/|$))([\w.~-]|%[0-9a-fA-F]{2})+)*", re.ASCII)
_HOST = re.compile(r"([\w.-]+|\[[0-9a-fA-F:.]+\])(?::(\d{1,5}))?", re.ASCII)


@dataclass(frozen=True)
class Address:
    """What a connection string says. Each host has the form `name:port`."""

    hosts: tuple[str, ...]
    token: str | None = field(repr=False)
    tls: Trust | None
    prefix: str
    """What comes before the paths of the API at every host, such as `/synod`. It may be empty."""

    @staticmethod
    def parse(text: str) -> "Address":
        scheme, _, rest = text.strip().partition("://")
        if scheme not in ("synod", "synods"):
            raise _wrong("must begin with synod:// or synods://")
        authority, _, query = rest.partition("?")
        token, at, hosts = authority.rpartition("@")
        token = unquote(token)
        if at and not re.fullmatch(r"[!-~]+", token):
            raise _wrong("has a token that is empty, or is not printable ASCII without spaces")
        if query and not re.fullmatch(r"ca=[^&]+", query):
            raise _wrong("may have no other parameter than ca=FILE")
        if query and scheme == "synod":
            raise _wrong("names an authority, so it must begin with synods://")
        hosts, slash, path = hosts.partition("/")
        prefix = (slash + path).removesuffix("/")
        if not _PREFIX.fullmatch(prefix):
            raise _wrong("has a path that is not a prefix such as /synod, after the last host")
        named = [_host(host, number) for number, host in enumerate(hosts.split(","), 1)]
        tls = _tls(unquote(query.removeprefix("ca="))) if scheme == "synods" else None
        return Address(tuple(dict.fromkeys(named)), token or None, tls, prefix)


def _host(text: str, number: int) -> str:
    match = _HOST.fullmatch(text)
    port = int(match[2] or _REPLICA_PORT) if match else 0
    if match is None or not 0 < port < 65_536:
        raise _wrong(f"has a host, number {number}, that is not NAME or NAME:PORT")
    return f"{match[1]}:{port}"


def _tls(authority_file: str) -> Trust:
    try:
        return Trust(authority_file)
    except OSError as error:
        raise _wrong(f"names a file as ca from which no certificate can be read ({error.strerror})") from None


def _wrong(what: str) -> InvalidRequestError:
    # No part of the string is quoted, because in a malformed string any part may be the token.
    return InvalidRequestError(
        f"the connection string {what}; its form is synod://[TOKEN@]host[:port],host[:port][/prefix]"
    )
