"""The authenticated connection between the workstation and a centre that joins.

The workstation connects, because it must reach the centres anyway and may be behind NAT. It is nevertheless
the TLS server, with a certificate that lasts one run. As in kubeadm, a token has two halves: that
certificate's fingerprint, and a secret that the centre reveals only to the certificate's owner. A stolen
token therefore gives no control over a centre, and is useless away from the centre's address.
"""
import contextlib
import hashlib
import hmac
import json
import os
import re
import secrets
import socket
import ssl
import tempfile
import time
from pathlib import Path
from typing import IO, Any

from .system import Failure, Table, run, echo

PORT = 7405
HANDSHAKE_SECONDS = 10
#: A running `vigie install` connects within seconds, so a centre that waits this long has an expired token.
LISTEN_SECONDS = 120
MESSAGE_BYTES_MAX = 16 << 20
NEW_CERTIFICATE = ("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
                   "-nodes")


def fingerprint(certificate: bytes) -> str:
    return hashlib.sha256(certificate).hexdigest()[:32]


class Channel:
    """Carries one JSON object per line."""

    def __init__(self, lines: IO[bytes], stream: IO[bytes], peer: str) -> None:
        self.lines, self.stream, self.peer = lines, stream, peer

    def send(self, **message: object) -> None:
        try:
            self.stream.write(json.dumps(message).encode() + b"\n")
            self.stream.flush()
        except OSError as error:
            raise self.lost() from error

    def receive(self) -> Table:
        try:
            message: Table = json.loads(self.lines.readline(MESSAGE_BYTES_MAX))
        except (OSError, ValueError) as error:
            raise self.lost() from error
        if "error" in message:
            raise Failure(f"{self.peer}: {message['error']}", message["code"])
        return message

    def call(self, method: str, *arguments: object) -> Any:
        self.send(call=method, arguments=arguments)
        return self.receive()["result"]

    def __del__(self) -> None:
        with contextlib.suppress(OSError):
            self.lines.close()
            self.stream.close()

    def lost(self) -> Failure:
        return Failure(f"{self.peer} has stopped or is unreachable. See its output, then run `vigie install` "
                       "again on the workstation", os.EX_TEMPFAIL)


def over_tls(stream: ssl.SSLSocket, peer: str) -> Channel:
    """Either side may wait long for the other. Keepalives detect a lost machine."""
    stream.settimeout(None)
    stream.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    for option in (socket.TCP_KEEPIDLE, socket.TCP_KEEPINTVL):
        stream.setsockopt(socket.IPPROTO_TCP, option, 10)
    with stream:  # it stays open until both files are closed
        return Channel(stream.makefile("rb"), stream.makefile("wb"), peer)


class Tokens:
    """The workstation's side. Tokens exist only in memory, and each admits one connection."""

    def __init__(self) -> None:
        self.secrets: dict[str, str] = {}
        self.context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.context.minimum_version = ssl.TLSVersion.TLSv1_3
        with tempfile.TemporaryDirectory() as folder:
            key, certificate = Path(folder, "key"), Path(folder, "certificate")
            run(*NEW_CERTIFICATE, "-subj", "/CN=vigie install", "-keyout", key, "-out", certificate)
            self.context.load_cert_chain(certificate, key)
            self.fingerprint = fingerprint(ssl.PEM_cert_to_DER_cert(certificate.read_text("ascii")))

    def issue(self, centre: str) -> str:
        self.secrets[centre] = secrets.token_hex(16)
        return f"{self.fingerprint}.{self.secrets[centre]}"

    def connect(self, centre: str, address: str, port: int = PORT) -> Channel | None:
        """None if nothing listens there yet, or if it lacks the centre's token."""
        try:
            connection = socket.create_connection((address, port), timeout=2)
            connection.settimeout(HANDSHAKE_SECONDS)
            stream = self.context.wrap_socket(connection, server_side=True)
            secret = stream.recv(64)
        except OSError:
            return None
        channel = over_tls(stream, centre)
        if centre in self.secrets and hmac.compare_digest(secret, self.secrets[centre].encode()):
            del self.secrets[centre]
            return channel
        if secret:
            channel.send(error=f"this is not the token of {centre}", code=os.EX_NOPERM)
        return None


def listen(address: str, port: int = PORT) -> socket.socket:
    try:
        family = socket.AF_INET6 if ":" in address else socket.AF_INET
        return socket.create_server((address, port), family=family)
    except OSError as error:
        cause = error.strerror.partition(" (")[0]
        raise Failure(f"cannot listen on port {port} of {address}: {cause}. Check that the command is meant "
                      "for this machine, and is not running already") from error


def accept(listener: socket.socket, token: str, seconds: float = LISTEN_SECONDS) -> Channel:
    """The centre's side. Other connections, such as a port scan's, are dropped."""
    if not re.fullmatch(r"[0-9a-f]{32}\.[0-9a-f]{32}", token):
        raise Failure("the token is incomplete: copy the whole line from `vigie install`", os.EX_USAGE)
    expected, secret = token.split(".")
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE  # the fingerprint is checked instead
    echo("Waiting for the workstation.")
    deadline = time.monotonic() + seconds
    while (left := deadline - time.monotonic()) > 0:
        try:
            listener.settimeout(left)
            connection, origin = listener.accept()
            connection.settimeout(HANDSHAKE_SECONDS)
            stream = context.wrap_socket(connection)
        except OSError:
            continue
        if fingerprint(stream.getpeercert(binary_form=True) or b"") != expected:
            stream.close()
            raise Failure(f"the token is not from the `vigie install` that runs at {origin[0]}: use the line "
                          "that it printed last", os.EX_NOPERM)
        stream.sendall(secret.encode())
        return over_tls(stream, "the workstation")
    raise Failure(f"the workstation did not connect. Either a firewall blocks port {PORT}, or the token was "
                  "used or has expired: run `vigie install` again", os.EX_TEMPFAIL)
