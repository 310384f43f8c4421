"""Real nodes with a PACS gateway and an automatic regulator, for the imaging tests."""
import itertools

from federation import ASSISTANT, gateway, wait_until
from federation.desk import Desk
from hospitals import messages
from support.hl7.sender import send_to_any
from support.nodes import Nodes

TIMEOUT = 90
ISSUERS = {"ch-gap": "GAP", "ch-pau": "PAU"}
NAME, BIRTH_DATE = "LEBŒUF^Zoé", "19590403"
#: Much shorter than in service, so that the tests take seconds.
FAST = {"poll": "200 ms", "sweep": "500 ms", "requests_per_second": 100}
#: What `--check` prints about a PACS that returns at most 100 results. Orthanc's QIDO-RS adds one.
CAP_REPORTED = r"no: .*\b10[01]\b"
NUMBERS = itertools.count(1)


def wait(what, check, every=0.2):
    return wait_until(what, check, TIMEOUT, every=every)


def header(control_id, place):
    return {4: place.replace("-", "").upper(), 10: control_id}


def identity(patient):
    return {3: f"{patient}^^^IPP^PI", 5: f"{NAME}^^^^^L", 7: BIRTH_DATE}


def order_message(number, accession, patient, place="ch-gap", status="", uid="", modality="CT",
                  procedure=""):
    """@param status ORC-5; CM reports the exam as done."""
    head = {"CT": "ACQK001^TDM crâne sans injection^CCAM", "MR": "ACQN001^IRM crâne sans injection^CCAM"}
    control, study = "SC" if status else "NW", [f"ZDS|{uid}^RIS^Application^DICOM"] if uid else []
    return messages.order(number, *study, control=control, msh=header(control + number, place),
                          pid=identity(patient), orc={5: status},
                          obr={4: procedure or head[modality], 18: accession, 24: modality}).encode()


class Service(Nodes):
    def __init__(self, *sites):
        super().__init__(*sites)
        base = self.port(sites[0], "client_listen")  # `vigie init` uses four of a centre's ten ports
        self.pacs_port, self.gateway_ports = base + 4, {"pacs": base + 6, "pacs-2": base + 7}

    def begin(self, viewer=""):
        self.start()
        gateway.enable(self, list(ISSUERS), viewer)
        self.run("regulator", [self.program("vigie"), "-C", self.path("client.toml"), "regulate", "--auto",
                               "--person", "201", "--think-seconds", "0", "--patience", str(TIMEOUT)])

    def gateway(self, url, name="pacs", quiet="1 s", **server):
        """Started. @param server Settings of [[pacs]]."""
        hospitals = [{"name": place, "issuers": [one], "quiet": quiet} for place, one in ISSUERS.items()]
        made = gateway.Gateway(self, name, self.gateway_ports[name], {"url": url, **server}, hospitals)
        made.start()
        return made

    def send(self, message, place="ch-gap"):
        ports = [self.port(site, place + "-ris") for site in self.sites if site in self.running]
        return send_to_any(ports, message, TIMEOUT)[0]

    def order(self, accession, patient, place="ch-gap", uid=""):
        return self.send(order_message(f"N{next(NUMBERS)}", accession, patient, place, uid=uid), place)

    def merge(self, former: str, current: str, place: str = "ch-gap") -> None:
        segments = messages.patient(current, identity(current)), f"MRG|{former}^^^IPP^PI"
        self.send(messages.message("ADT^A40", *segments, msh=header(f"M{next(NUMBERS)}", place)), place)

    def phone(self, patient: str, place: str = "ch-gap") -> str:
        """A request that the assistant takes by phone, and that has no accession number."""
        family, given = NAME.split("^")
        assistant = Desk(self, "regulate", "--person", str(ASSISTANT))
        try:
            assistant.hears("attached", TIMEOUT)
            assistant.type(f"appel {place} CT head p2 0465710000 ipp={patient} nom={family} prenom={given} "
                           f"naissance={BIRTH_DATE[6:]}/{BIRTH_DATE[4:6]}/{BIRTH_DATE[:4]} confusion")
            return assistant.hears("submit", TIMEOUT)["exam"]
        finally:
            assistant.end()

    def exam(self, exam):
        return self.ask("exam", exam, patience=TIMEOUT // 2)

    def wait_for(self, exam, what, check):
        """@return The exam's details, once `check` accepts them."""
        def found():
            detail = self.exam(exam)
            return detail if check(detail) else None
        return wait(f"{exam}: {what}", found)

    def wait_ready(self, exam):
        return self.wait_for(exam, "READY", lambda detail: "ExamReady" in events_of(detail))

    def unmatched(self, uid):
        """The regulator's row for a study that is not linked; {} if there is none."""
        rows = self.rows("duty", "--person", "401", "--say", "etudes")
        return next((row for row in rows if row["op"] == "study" and row["study"] == uid), {})

    def reader_of(self, exam):
        """A reader's console with `exam` in hand. Exams that come first are signed."""
        reader = Desk(self, "read", "--person", "104", "--accept-at-once")

        def holds():
            assert reader.process.poll() is None, reader.said
            for row in list(reader.said):
                if row["op"] == "reading" and row["exam"] != exam and not row.get("is_typed"):
                    row["is_typed"] = True
                    reader.type("signer Examen normal.")
            return reader.seen("reading", exam=exam)
        wait(f"the reader to get {exam}", holds, 0.02)
        return reader


def assert_within_rate(times: list[float], per_second: int) -> None:
    """In no interval did the PACS get more than the rate allows, apart from the gateway's burst of four
    requests and the eight that can be under way when the interval begins."""
    excess = 0.0
    for before, at in itertools.pairwise(times):
        excess = max(0, excess + 1 - (at - before) * per_second)
        assert excess < 4 + 8, f"{excess:.0f} requests too many after {at - times[0]:.1f} s"


def events_of(detail):
    return [item["event"] for item in detail["timeline"]]


def tasks_of(detail):
    return [task["task"] for task in detail["tasks"]]


def linked(detail):
    return [study["study"] for study in detail["linked_studies"]]
