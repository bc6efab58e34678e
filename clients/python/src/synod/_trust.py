"""The certificate authorities that a client trusts."""

import logging
import ssl
from pathlib import Path


class Trust:
    """Follows a file of authorities, so that a renewed file needs no restart. Without a file it has the system's."""

    def __init__(self, file: str) -> None:
        # The process may change its directory later.
        self._file = Path(file).absolute() if file else None
        self._pem = self._read()
        self._context = ssl.create_default_context(cafile=self._file)
        self._has_warned = False

    def _read(self) -> bytes:
        # A pipe can be read only once, which is left to OpenSSL.
        return b"" if self._file is None or self._file.is_fifo() else self._file.read_bytes()

    def context(self) -> ssl.SSLContext:
        """Returns the context for a new connection. While the file is unusable, the former authorities stay."""
        try:
            if (pem := self._read()) != self._pem:
                self._context = ssl.create_default_context(cafile=self._file)
                self._pem = pem
            self._has_warned = False
        except OSError as error:
            if not self._has_warned:
                logging.getLogger("synod").warning("The former authorities of %s stay trusted: %s", self._file, error)
            self._has_warned = True
        return self._context
