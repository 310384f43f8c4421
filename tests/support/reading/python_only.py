"""What only the Python package has: URLs, tokens, TLS and Ctrl-C."""
import http.server
import json
import re
import signal
import subprocess
import threading
from pathlib import Path

from federation import ASSISTANT

from .rig import User, expect, until
from .workstation import TEXT


class OtherServer(http.server.BaseHTTPRequestHandler):
    """/old is a board of release 0.2.0; /moved redirects every request, and /socket only the WebSocket."""
    paths: list[str] = []

    def do_GET(self) -> None:
        self.paths.append(self.path)
        status, body = 200, {"roles": ["reader"]}
        if self.path == "/old/api/v1/reader":
            status, body = 404, {"code": "not_found"}
        elif self.path.startswith("/moved") or "events" in self.path:
            status, body = 302, {}
        self.send_response(status)
        scheme = "ws" if "events" in self.path else "http"
        self.send_header("Location", f"{scheme}://127.0.0.1:{self.server.server_port}/followed")
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())

    def log_message(self, *arguments: object) -> None:
        pass


def fails(user: User, message: str, **environment: str) -> None:
    example = user.launch(**environment)
    example.prints(message)
    example.exits(1)
    expect.assertNotRegex(example.log.read_text("utf-8"), "Traceback|vigie_[0-9a-f]{64}")


def wrong_settings_are_explained(user: User) -> None:
    server = user.cleanup.enter_context(http.server.ThreadingHTTPServer(("127.0.0.1", 0), OtherServer))
    threading.Thread(target=server.serve_forever, daemon=True).start()
    user.cleanup.callback(server.shutdown)
    address = f"127.0.0.1:{server.server_port}"
    fails(user, "unknown, expired or revoked", VIGIE_TOKEN="vigie_" + "0" * 64)
    fails(user, "empty or malformed", VIGIE_TOKEN="")
    fails(user, "not a reader's", VIGIE_TOKEN=user.guard.tokens[ASSISTANT]["token"])
    fails(user, "not a board's URL", VIGIE_BOARDS=address)
    fails(user, "not a board's URL", VIGIE_BOARDS="http://127.0.0.1:port")
    fails(user, "no board has this URL", VIGIE_BOARDS=f"http://127.0.0.1:{user.relay.port}/wrong")
    fails(user, "a release before 0.4.0", VIGIE_BOARDS=f"http://{address}/old")
    fails(user, "redirects are not followed", VIGIE_BOARDS=f"http://{address}/moved")
    fails(user, address, VIGIE_BOARDS=f"http://{address}/socket")
    expect.assertNotIn("/followed", OtherServer.paths)
    fails(user, "no folder for signed texts", XDG_STATE_HOME=str(user.folder / "own.key"))


def https_is_verified(user: User) -> None:
    guard, certificate, key = user.guard, user.folder / "board.pem", user.folder / "board.key"
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
                    "-nodes", "-subj", "/CN=board", "-addext", "subjectAltName=IP:127.0.0.1",
                    "-keyout", key, "-out", certificate], check=True, capture_output=True)
    port = guard.board_ports[guard.home] + 1
    plain = Path(guard.path(guard.home, "board.toml")).read_text("utf-8")
    Path(guard.path(guard.home, "tls.toml")).write_text(
        f'listen = "127.0.0.1:{port}"\ndata = "tls"\ncertificate = "{certificate}"\nprivate_key = "{key}"\n'
        + re.sub(r"(?m)^(listen|data|key_file) = .*", "", plain), "utf-8")
    guard.start_board(guard.home, settings="tls.toml")
    fails(user, "set ca_file", VIGIE_BOARDS=f"https://127.0.0.1:{port}")
    trusting = {"is_probe": True, "CA_FILE": str(certificate)}
    user.launch(VIGIE_BOARDS=f"https://localhost:{port}", **trusting).prints("Hostname mismatch")
    probe = user.start(VIGIE_BOARDS=f"https://127.0.0.1:{port}", **trusting)
    probe.answers("next 3000", "timeout")
    order = user.offered(probe)
    probe.answers("accept")
    probe.answers("sign " + TEXT)
    user.has_one_report(order, TEXT)


def forgotten_mode_is_restored(user: User) -> None:
    """The room forgets it after an hour. A request with the same token has that effect at once."""
    example, order = user.holding()
    user.guard.api(user.person).do("set_reader", mode="off")
    example.signs(TEXT)
    user.goes_on(example, order, TEXT)


def ctrl_c_ends_blocked_calls(user: User) -> None:
    example, order = user.holding()
    with user.relay.gap("late"):
        example.submits(TEXT)
        until("the text on disk", user.saved_texts)
        example.process.send_signal(signal.SIGINT)
        example.exits(0)
    example = user.launch()
    user.goes_on(example, order, TEXT)
    example.process.send_signal(signal.SIGINT)
    example.exits(0)
    user.becomes(mode="off")
