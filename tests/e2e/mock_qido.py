"""A QIDO-RS server on loopback that can misbehave as real ones are reported to."""
import datetime
import json
import ssl
import threading
import urllib.parse
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from pacs_rig import BIRTH_DATE, NAME

FILTERS = {"StudyInstanceUID": "uid", "AccessionNumber": "accession", "PatientID": "patient"}


@dataclass
class Study:
    uid: str
    accession: str
    patient: str
    #: Instances of each series. The first is a localizer.
    series: list = field(default_factory=lambda: [1, 4])
    issuer: str = "GAP"
    date: str = f"{datetime.date.today():%Y%m%d}"
    #: For so many more searches by its UID, its last series has grown by one.
    growth: int = 0


def row(**values):
    return {tag.lstrip("_"): {"Value": value if isinstance(value, list) else [value]}
            for tag, value in values.items()}


class MockQido:
    """`faults` may hold 204, repeats, short_pages, ignores_filters and ignores_offset."""

    def __init__(self, certificate=None):
        self.studies, self.faults, self.authorization = [], set(), None
        self.requests = 0
        self.lock, self.is_running = threading.Lock(), threading.Event()
        self.is_running.set()  # while it is clear, every request stalls
        mock = self

        class Handler(BaseHTTPRequestHandler):
            protocol_version, disable_nagle_algorithm = "HTTP/1.1", True

            def do_GET(self):
                mock.is_running.wait()
                status, body = mock.reply(self.path, self.headers["Authorization"])
                self.send_response(status)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, *_):
                pass
        self.server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.server.handle_error = lambda *_: None  # the gateway hangs up on a stalled request
        if certificate:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(*certificate)
            self.server.socket = context.wrap_socket(self.server.socket, server_side=True)
        self.url = f"http{'s' if certificate else ''}://127.0.0.1:{self.server.server_port}/qido"
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def end(self):
        self.is_running.set()
        self.server.shutdown()
        self.server.server_close()

    def reply(self, target, authorization):
        if authorization != self.authorization:
            return 401, b""
        path, _, query = target.partition("?")
        asked = dict(urllib.parse.parse_qsl(query))
        with self.lock:
            self.requests += 1
            is_series = path.endswith("/series")
            rows = self.series_rows(path.split("/")[3]) if is_series else self.study_rows(asked)
        if "repeats" in self.faults:
            rows = [one for one in rows for _ in range(2)]
        offset = 0 if "ignores_offset" in self.faults else int(asked["offset"])
        rows = rows[offset:][:1 if "short_pages" in self.faults else int(asked["limit"])]
        return (204, b"") if not rows and "204" in self.faults else (200, json.dumps(rows).encode())

    def study_rows(self, asked):
        def matches(study):
            first, _, last = asked.get("StudyDate", "0-9").partition("-")
            return first <= study.date <= last and all(
                getattr(study, FILTERS[key]) in asked[key].split(",") for key in FILTERS if key in asked)
        for study in self.studies:
            if study.growth and asked["offset"] == "0" and study.uid in asked.get("StudyInstanceUID", ""):
                study.growth -= 1
                study.series[-1] += 1
        return [row(_0020000D=one.uid, _00080050=one.accession, _00100020=one.patient, _00100021=one.issuer,
                    _00100010={"Alphabetic": NAME}, _00100030=BIRTH_DATE, _00080020=one.date,
                    _00201208=sum(one.series))
                for one in self.studies if "ignores_filters" in self.faults or matches(one)]

    def series_rows(self, uid):
        return [row(_0020000D=one.uid, _0020000E=f"{one.uid}.{number}", _00080060="CT", _00201209=count,
                    _00080008=["ORIGINAL", "PRIMARY", "AXIAL" if number else "LOCALIZER"])
                for one in self.studies if one.uid == uid or "ignores_filters" in self.faults
                for number, count in enumerate(one.series)]
