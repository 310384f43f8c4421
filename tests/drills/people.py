"""Hospitals, keys, readers, regulators."""
import itertools
import os
import re
import subprocess
import time
from pathlib import Path

from drill import At, Drill, Types
from federation import Trouble
from hospitals import messages, mllp
from scene import BOTH_PHONES, Scene, accept, exam, hospital_listens, ready, work
from stage import OFFICE, Stage

# --- hospitals, keys, certificates ----------------------------------------------------------------


def generate_certificate(stage: Stage, days: int) -> None:
    """A certificate that signs itself, for hospital and node alike."""
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
                    "-noenc", "-days", str(days), "-subj", "/CN=essai",
                    "-addext", "subjectAltName=IP:127.0.0.1",
                    "-keyout", stage.path("lyon", "tls.key"), "-out", stage.path("lyon", "tls.pem")],
                   check=True, capture_output=True)


TLS = """
[[feed]]
name = "tls-ris"
establishments = ["structure-y"]
listen = "127.0.0.1:6661"
transport = "tls"
allow_from = ["127.0.0.1/32"]
client_ca = "tls.pem"
server_cert = "tls.pem"
server_key = "tls.key"
"""


def hospitals_connect(stage: Stage) -> None:
    """One over TLS; one that should be heard every minute."""
    generate_certificate(stage, 10)
    stage.edit(stage.settings("lyon"), ('(name = "mesa-xyz-ris")', r'\1\nsilent_after = "always: 1 min"'))
    with open(stage.settings("lyon"), "a", encoding="utf-8") as file:
        file.write(TLS)


def hospital_takes_no_reports(stage: Stage) -> None:
    """A hospital's system does not answer, and a report for it is signed."""
    exam(stage, "U1", "-e", "ch-gap")
    work(stage, 1)


def urgent_report_is_signed(stage: Stage) -> None:
    """A hospital's system does not answer, and a p0 report for it is signed."""
    ready(stage, "U2", "p0")
    stage.vigie("read", "--auto", "--count", "1", "--read-seconds", "0")


URGENT = Scene("urgent", ("lyon", "bordeaux", "marseille"), ((
    Drill("VigieUrgentReportUndelivered", urgent_report_is_signed, (
        At(OFFICE, "vigie incidents"), hospital_listens),
        {"establishment": "ch-gap"}, lasts=300, within=120, calls=BOTH_PHONES),),))


def hospital_is_silent(_stage: Stage) -> None:
    """A feed that normally sends every minute goes silent."""


def is_order_taken(stage: Stage, control_id: str) -> bool:
    order = messages.order("S1", msh={4: "XYZ_RADIOLOGY", 10: control_id}, pid={3: "123^^^X^PI"})
    with stage.net.connect("lyon", stage.port("lyon", "mesa-xyz-ris"), 10) as connection:
        return b"MSA|AA" in mllp.exchange(connection, order)


def order_is_refused(stage: Stage) -> None:
    """A hospital sends an order without a message id."""
    if is_order_taken(stage, ""):
        raise Trouble("the hospital's order was taken")


def hospital_speaks(stage: Stage) -> None:
    """The hospital's IT has found why, and it sends."""
    if not is_order_taken(stage, "S1"):
        raise Trouble("the hospital's order was not taken")


def frames_do_not_end(stage: Stage) -> None:
    """A hospital sends its messages without their end bytes."""
    for _ in range(3):
        with stage.net.connect("lyon", stage.port("lyon", "mesa-xyz-ris"), 10) as connection:
            connection.sendall(b"\x0bMSH|\r")


def key_is_not_let_in(stage: Stage) -> dict[str, str]:
    """A client keeps connecting with an unknown key."""
    stage.vigie("key", "new", stage.path("new.key"), config=None)
    public = stage.rows("key", "show", stage.path("new.key"), config=None)[0]["public"]
    text = re.sub('key_file = .*', 'key_file = "new.key"', Path(stage.path("client.toml")).read_text("utf-8"))
    Path(stage.path("new.toml")).write_text(text, "utf-8")
    for _ in range(8):
        stage.vigie("exams", config="new.toml", patience=1, code=None)
    return {'public = "..."': f'public = "{public}"', "PERSON": "101"}


def they_come_in(stage: Stage) -> None:
    """They try once more, and are let in."""
    stage.vigie("exams", config="new.toml")


def key_ends_soon(stage: Stage) -> dict[str, str]:
    """A reader's key expires in ten days."""
    file = stage.path("keys", "109-lecteur-thorax-marseille.key")
    public = stage.rows("key", "show", file, config=None)[0]["public"]
    end = time.strftime("%Y-%m-%d", time.gmtime(time.time() + 10 * 86400))
    stage.vigie("key", "confirm", "109", public, "--until", end)
    return {'public = "..."': f'public = "{public}"', "PERSON": "109"}


def backup_key_is_missing(stage: Stage) -> None:
    """A centre has no backup key, so it makes no backup."""
    os.mkdir(stage.path("lyon", "backups"))


def backups_have_a_key(stage: Stage) -> None:
    """Its key is put there."""
    public = stage.rows("key", "new", stage.path("backup.key"), config=None)[0]["public"]
    Path(stage.path("lyon", "backup.pub")).write_text(f'public = "{public}"\n', "utf-8")


def certificate_ends_soon(_stage: Stage) -> None:
    """A feed's certificate expires in ten days."""


def certificate_is_renewed(stage: Stage) -> None:
    """New files are put in the place of the old ones."""
    generate_certificate(stage, 90)


def duty_head_is_gone(stage: Stage) -> None:
    """The duty head's console exits, and there is no deputy."""
    stage.desk("401", "duty")
    stage.desks.pop(("401", "duty")).end()


LISTENERS = Scene("doors", ("lyon",), ((
    Drill("VigieReportUndelivered", hospital_takes_no_reports, (
        At(OFFICE, "vigie incidents"), At("lyon", "vigie feed test ch-gap-ris --site /etc/vigie/site.toml"),
        hospital_listens), grows=600, lasts=300),
    Drill("VigieFeedSilent", hospital_is_silent, (
        At("lyon", "journalctl -u vigied | grep feed="), hospital_speaks), grows=60),
    Drill("VigieKeysRefused", key_is_not_let_in, (
        At(OFFICE, """vigie key confirm PERSON 'public = "..."'"""), they_come_in), lasts=300),
    Drill("VigieCertificateEnds", certificate_ends_soon, (
        At("lyon", "vigied --check /etc/vigie/site.toml"), certificate_is_renewed,
        At("lyon", "journalctl -u vigied | grep certificates_")), {"site": "lyon"}),
    Drill("VigieKeyEnds", key_ends_soon, (At(OFFICE, """vigie key confirm PERSON 'public = "..."'"""),)),
    Drill("VigieBackupOld", backup_key_is_missing, (
        At("lyon", "ls /etc/vigie/backup.pub"), backups_have_a_key,
        At("lyon", "systemctl start vigie-backup")),
        {"site": "lyon"}, shorter={"26 * 3600": "60", "10m": "1m"}),
    Drill("VigieDutyLost", duty_head_is_gone, (Types("405", "vigie duty", "prendre"),), grows=420)), (
    Drill("VigieOrderRefused", order_is_refused, (At(OFFICE, "vigie incidents"), hospital_speaks)),), (
    Drill("VigieLinkFails", frames_do_not_end, (At(OFFICE, "vigie incidents"), hospital_speaks), grows=10),)),
    hospitals_connect)


# --- exams that wait ------------------------------------------------------------------------------


def urgent_request_waits(stage: Stage) -> dict[str, str]:
    """No regulator takes an urgent request."""
    return {"N": exam(stage, "R1", "-e", "ch-gap", "--urgency", "p1")}


def request_waits(stage: Stage) -> dict[str, str]:
    """No regulator takes a request."""
    return {"N": exam(stage, "R2", "-e", "ch-gap")}


REQUESTS = Scene("requests", ("lyon",), ((
    Drill("VigieRequestWaits", urgent_request_waits, (
        At(OFFICE, "vigie exams REQUESTED"), Types("201", "vigie regulate", "prendre N")),
        {"severity": "detail"}, grows=600),
    Drill("VigieRequestWaits", request_waits, (
        At(OFFICE, "vigie exams REQUESTED"), Types("401", "vigie duty", "sans-protocole N MOTIF")),
        {"severity": "ticket"}, grows=120, shorter={"> 1800": "> 120"})),))


def vital_exam_waits(stage: Stage) -> dict[str, str]:
    """No reader accepts a p0 exam."""
    return ready(stage, "W1", "p0")


def exam_waits(stage: Stage) -> dict[str, str]:
    """An exam waits, and no reader is logged in."""
    return ready(stage, "W2", "p2")


def reader_comes(stage: Stage) -> None:
    """A reader who was called sits down."""
    stage.desk("103", "read")


def neuro_accepts(stage: Stage) -> None:
    """The reader accepts it."""
    accept(stage.desk("101", "read"), stage.waiting["p0"])


def thorax_accepts(stage: Stage) -> None:
    """The reader accepts it."""
    accept(stage.desk("102", "read"), stage.waiting["p2"])


def neuro_sits(stage: Stage) -> None:
    """One more reader is called, and sits down."""
    stage.desk("101", "read")


def thorax_sits(stage: Stage) -> None:
    """A reader who may read it is there."""
    stage.desk("102", "read")


WAITS = Scene("waits", ("lyon",), (
    (Drill("VigieNobodyReads", exam_waits, (At(OFFICE, "vigie roster"), reader_comes), grows=60),
     Drill("VigieExamWaits", exam_waits, (
         At(OFFICE, "vigie exams open"), At(OFFICE, "vigie why LYS-001Q"), thorax_sits,
         Types("401", "vigie duty", "confier LYS-001Q LECTEUR MOTIF"), thorax_accepts),
         {"severity": "ticket"}, grows=120, shorter={"> 2700": "> 120"})),
    (Drill("VigieExamWaits", vital_exam_waits, (
        At(OFFICE, "vigie exams open"), At(OFFICE, "vigie why LYS-001Q"), neuro_sits, neuro_accepts),
        {"severity": "detail"}, grows=300),)),
    lambda stage: stage.edit("directory.toml", ('target_p2 = .*', 'target_p2 = "2 min"')))


# --- figures of the guard -------------------------------------------------------------------------


def exam_is_read_late(stage: Stage) -> None:
    """An urgent exam misses its target (set to one minute)."""
    exam(stage, "L1", "-e", "ch-gap", "--urgency", "p1")
    work(stage, 1, read=False)
    time.sleep(65)
    stage.vigie("read", "--auto", "--count", "1", "--read-seconds", "0")


def more_readers_come(stage: Stage) -> None:
    """More readers come: the next exams are read at once."""
    for number in range(10):
        exam(stage, f"Q{number}", "-e", "ch-gap")
    work(stage, 10)


def report_comes_late(stage: Stage) -> dict[str, str]:
    """The duty head reassigns an exam, and its first reader signs anyway."""
    found = ready(stage, "T1", "p2")["LYS-001Q"]
    first, second, duty = stage.desk("101", "read"), stage.desk("102", "read"), stage.desk("401", "duty")
    duty.type(f"confier {found} 101 présent")
    for reader in (first, second):
        accept(reader, found)
        if reader is first:
            duty.type(f"retirer {found} injoignable")
            first.hears("taken_away", exam=found, event="ReadTakenOver")
            duty.type(f"confier {found} 102 présent")
    first.type(f"tardif {found} crâne normal")
    return {"N": found}


METRICS = Scene("figures", ("lyon",), (
    (Drill("VigieExamsLate", exam_is_read_late, (At(OFFICE, "vigie exams late"),),
           shorter={"[1h]": "[3m]"}, lasts=180),
     Drill("VigieGuardSlow", exam_is_read_late, (more_readers_come,), shorter={"> 960": "> 30", "1h": "1m"})),
    (Drill("VigieLateReport", report_comes_late, (
        At(OFFICE, "vigie exam N"), Types("401", "vigie duty", "ecarter N")),
        shorter={"[1h]": "[3m]"}, lasts=180),)),
    lambda stage: stage.edit("directory.toml", ('target_p1 = .*', 'target_p1 = "1 min"')), hospital_listens)


def readers_do_not_answer(stage: Stage) -> None:
    """Readers are logged in but answer no offer."""
    for person in range(101, 110):
        stage.desk(str(person), "read")
    for number in range(12):
        exam(stage, f"O{number}", "-e", "ch-gap")
    work(stage, 12, read=False)
    time.sleep(15)
    for person in range(101, 110):  # who does not answer is taken to be away
        stage.desk(str(person), "read").type("libre")
    time.sleep(15)


def they_are_called(stage: Stage) -> None:
    """The readers are called, and read."""
    for person in range(101, 110):
        stage.desks.pop((str(person), "read")).end()
    stage.vigie("read", "--auto", "--count", "12", "--read-seconds", "0")


OFFERS = Scene("offers", ("lyon",), (
    (Drill("VigieOffersExpire", readers_do_not_answer, (At(OFFICE, "vigie exams open"), they_are_called),
           shorter={"[1h]": "[3m]", "15m": "1m"}, lasts=180),),),
    lambda stage: stage.edit("directory.toml", ('offer_timeout = .*', 'offer_timeout = "2 s"')))


def exams_of(stage: Stage, place: str, count: int, seconds: int = 0) -> None:
    """All their way; from the request on they wait that long."""
    for _ in range(count):
        exam(stage, f"{place}{next(NUMBERS)}", "-e", place)
    time.sleep(seconds)
    work(stage, count)


NUMBERS = itertools.count()


def hospital_waits_longer(stage: Stage) -> dict[str, str]:
    """Sixty exams of other hospitals are read at once, twenty of one wait a minute."""
    for place in ("ch-pau", "ch-vienne", "ch-orange", "ch-dax"):
        exams_of(stage, place, 15)  # too few to be judged themselves
    exams_of(stage, "ch-gap", 20, 60)
    return {"DIR": "/srv/vigie/lyon"}


def agreement_is_mended(stage: Stage) -> None:
    """More readers may read for it: its next hundred exams are read at once."""
    for _ in range(5):
        exams_of(stage, "ch-gap", 20)


HOSPITALS = Scene("hospitals", ("lyon",), (
    (Drill("VigieHospitalWaits", hospital_waits_longer, (
        At("lyon", "vigie journal replay DIR --kpi"), agreement_is_mended), shorter={"1h": "1m"}),),),
    works=hospital_listens)
