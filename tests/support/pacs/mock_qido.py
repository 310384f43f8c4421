"""A QIDO-RS server on loopback that can misbehave as real ones are reported to.

It also imitates three products. None of them was run: see IMITATIONS for the sources.
"""
import base64
import datetime
import json
import ssl
import threading
import time
import urllib.parse
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from support.pacs.rig import BIRTH_DATE, NAME

FILTERS = {"StudyInstanceUID": "uid", "AccessionNumber": "accession", "PatientID": "patient"}
#: Attributes of a lower level, which only some servers add to a row.
EXTRAS = {"studies": {"00080080"}, "series": {"00080008", "00080016", "00100021"}, "instances": set()}
IMITATIONS = {
    # dcm4chee-arc 5, with its default attribute filters and coercion.
    "dcm4chee": {"204", "no_extras", "no_accession_lists", "generates_issuers"},
    # Azure's conformance statement, version 2: exact matching, and a short list of attributes.
    "azure": {"204", "no_extras", "no_accession_lists", "no_uid_lists", "few_attributes"},
    # Google's DICOM adapter notes the lack of UID lists. The rest assumes the worst.
    "google": {"204", "refuses_extras", "refuses_lists", "no_counts"},
}


@dataclass
class Series:
    instances: int
    description: str = ""
    modality: str = "CT"
    storage: str = "2"
    frames: int = 1
    #: So many of its first instances.
    localizers: int = 0
    has_count: bool = True

    def instance(self, number):
        kind = "LOCALIZER" if number < self.localizers else "AXIAL"
        return row(_00080008=["ORIGINAL", "PRIMARY", kind], _00280008=self.frames,
                   _00080016="1.2.840.10008.5.1.4.1.1." + self.storage)


@dataclass
class Study:
    uid: str
    accession: str
    patient: str
    #: Each is a Series or a number of CT instances. A number in first place is a localizer.
    series: list = field(default_factory=lambda: [1, 4])
    issuer: str = "GAP"
    date: str = f"{datetime.date.today():%Y%m%d}"
    #: For so many more searches by its UID, its last series has grown by one.
    growth: int = 0
    institution: str = "CH de Gap"

    def all_series(self):
        return {f"{self.uid}.{n}": one if isinstance(one, Series) else Series(one, localizers=0 if n else one)
                for n, one in enumerate(self.series)}


def row(**values):
    return {tag.lstrip("_"): {"Value": value if isinstance(value, list) else [value]}
            for tag, value in values.items()}


class MockQido:
    """`faults` may hold 204, repeats, short_pages, ignores_filters, ignores_offset, fails_series,
    warns_of_more, refuses_dates, and those of IMITATIONS. A row has only the attributes that `includefield`
    names."""

    def __init__(self, certificate=None, client_ca=None):
        self.studies, self.faults, self.authorization = [], set(), None
        self.requests, self.tokens = 0, 0
        #: When each search arrived.
        self.times = []
        #: The most rows in one reply, and in all the pages of one search. No header announces either.
        self.page_max, self.results_max = None, None
        #: The OAuth client's id, secret and scope, and whether the first two belong in the form.
        self.client, self.wants_form = None, False
        #: If set, every search is throttled, and its time recorded.
        self.retry_after, self.throttled = None, []
        self.lock, self.is_running = threading.Lock(), threading.Event()
        self.is_running.set()  # while it is clear, every request stalls
        mock = self

        class Handler(BaseHTTPRequestHandler):
            protocol_version, disable_nagle_algorithm = "HTTP/1.1", True

            def do_GET(self):
                mock.is_running.wait()
                self.send(*mock.reply(self.path, self.headers["Authorization"]))

            def do_POST(self):
                form = self.rfile.read(int(self.headers["Content-Length"])).decode()
                self.send(*mock.token(dict(urllib.parse.parse_qsl(form)), self.headers["Authorization"]))

            def send(self, status, body):
                self.send_response(status)
                if status == 429:
                    self.send_header("Retry-After", mock.retry_after)
                if "warns_of_more" in mock.faults:
                    self.send_header("Warning", "299 mock: The fuzzymatching parameter is not supported.")
                    self.send_header("Warning", "299 mock: There are 2 additional results")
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
            if client_ca:
                context.verify_mode = ssl.CERT_REQUIRED
                context.load_verify_locations(client_ca)
            self.server.socket = context.wrap_socket(self.server.socket, server_side=True)
        self.url = f"http{'s' if certificate else ''}://127.0.0.1:{self.server.server_port}/qido"
        threading.Thread(target=self.server.serve_forever, args=(0.02,), daemon=True).start()

    def end(self):
        self.is_running.set()
        self.server.shutdown()
        self.server.server_close()

    def token(self, form, authorization):
        """Each token replaces the previous one."""
        basic = base64.b64decode((authorization or "").removeprefix("Basic ")).decode().split(":")
        given = ((form.get("client_id"), form.get("client_secret")) if self.wants_form
                 else map(urllib.parse.unquote_plus, basic))
        if (*given, form.get("scope")) != self.client or form["grant_type"] != "client_credentials":
            return 401, b'{"error": "invalid_client"}'
        self.tokens += 1
        self.authorization = f"Bearer issued-{self.tokens}"
        return 200, json.dumps({"access_token": f"issued-{self.tokens}", "expires_in": 1}).encode()

    def refusal(self, level, asked, fields):
        if self.retry_after:
            self.throttled.append(time.monotonic())
            return 429
        is_list = any("," in asked.get(key, "") for key in FILTERS)
        if ("refuses_lists" in self.faults and is_list or not 1 <= int(asked["limit"]) <= 200
                or "refuses_dates" in self.faults and level == "studies" and not FILTERS.keys() & asked
                or "refuses_extras" in self.faults and fields & EXTRAS[level]):
            return 400
        return 500 if "fails_" + level in self.faults else None

    def reply(self, target, authorization):
        self.times.append(time.monotonic())
        if authorization != self.authorization:
            return 401, b""
        path, _, query = target.partition("?")
        asked = dict(urllib.parse.parse_qsl(query))
        parts, fields = path.split("/"), set(asked["includefield"].split(","))
        level = parts[-1]
        if status := self.refusal(level, asked, fields):
            return status, b""
        with self.lock:
            self.requests += 1
            rows = (self.study_rows(asked) if level == "studies" else
                    self.series_rows(parts[3]) if level == "series" else self.instance_rows(parts[5]))
        for fault, tags in (("no_extras", EXTRAS[level]), ("no_counts", {"00201208", "00201209"}),
                            ("few_attributes", {"00080008", "00080080", "00100021"})):
            fields -= tags if fault in self.faults else set()
        rows = [{tag: one[tag] for tag in fields & one.keys()} for one in rows]
        if "repeats" in self.faults:
            rows = [one for one in rows for _ in range(2)]
        offset = 0 if "ignores_offset" in self.faults else int(asked["offset"])
        rows = rows[:self.results_max][offset:][:self.page_max]
        rows = rows[:1 if "short_pages" in self.faults else int(asked["limit"])]
        return (204, b"") if not rows and "204" in self.faults else (200, json.dumps(rows).encode())

    def study_rows(self, asked):
        def values(key):
            fault = "no_uid_lists" if key == "StudyInstanceUID" else "no_accession_lists"
            return [asked[key]] if fault in self.faults else asked[key].split(",")

        def issuer(study):
            return f"DCM4CHEE.{study.patient}.5E6F" if "generates_issuers" in self.faults else study.issuer

        def matches(study):
            first, _, last = asked.get("StudyDate", "0-9").partition("-")
            return first <= study.date <= last and all(
                getattr(study, FILTERS[key]) in values(key) for key in FILTERS if key in asked)
        for study in self.studies:
            if study.growth and asked["offset"] == "0" and study.uid in asked.get("StudyInstanceUID", ""):
                study.growth -= 1
                study.series[-1] += 1
        return [row(_0020000D=one.uid, _00080050=one.accession, _00100020=one.patient, _00100021=issuer(one),
                    _00100010={"Alphabetic": NAME}, _00100030=BIRTH_DATE, _00080020=one.date,
                    _00080080=one.institution,
                    _00201208=sum(series.instances for series in one.all_series().values()))
                for one in self.studies if "ignores_filters" in self.faults or matches(one)]

    def series_rows(self, study):
        return [row(_0020000D=one.uid, _0020000E=uid, _00080060=series.modality, _0008103E=series.description,
                    _00080080=one.institution, _00201209=series.instances if series.has_count else [])
                | series.instance(0)
                for one in self.studies if one.uid == study or "ignores_filters" in self.faults
                for uid, series in one.all_series().items()]

    def instance_rows(self, asked):
        return [row(_0020000E=uid, _00080018=f"{uid}.{number}") | series.instance(number)
                for one in self.studies for uid, series in one.all_series().items() if uid == asked
                for number in range(series.instances)]
