"""ops/run --images: the Marseille patient gets a second CT, whose images really travel.

storescu sends a generated study to Orthanc, vigie-pacs reports it, and the exam becomes READY.
"""
import datetime
from dataclasses import replace

import generator
import hl7_text
import hospital
from clients import Client
from demonstration import TIMEOUT, Demonstration
from federation import ASSISTANT, Trouble, gateway, phantom
from federation.orthanc import Orthanc
from hospitals.catalogue import HEAD
from hospitals.styles import ENCODINGS
from hospitals.traffic import Message
from report import Teller

ISSUER, QUIET = "CH-GAP", "3 s"
SLICES = 24


def study_of(star: Message) -> phantom.Study:
    """A new study of the patient of `star`."""
    charset = ENCODINGS.get(hl7_text.field(star.payload, "MSH", 18), "latin-1")

    def pid(number: int) -> list[str]:
        text = hl7_text.field(star.payload, "PID", number).encode("latin-1").decode(charset, "replace")
        return text.split("~")[0].split("^")
    return phantom.Study("CTRL0001", pid(3)[0], "^".join(pid(5)[:2]), pid(7)[0][:8], ISSUER, pid(8)[0])


def order_of(study: phantom.Study) -> bytes:
    """It names no study UID, so the gateway has to find the study by its accession number."""
    obr = [""] * 25
    obr[:5] = ["OBR", "1", "CTRL0001^RIS", "", f"{HEAD.ccam}^{HEAD.label}^CCAM"]
    obr[13], obr[18], obr[24] = "Aggravation neurologique après thrombolyse", study.accession, "CT"
    return "\r".join((
        "MSH|^~\\&|RIS|CHGAP|VIGIE|GARDE|||ORM^O01|CTRL0001|P|2.5.1|||||FRA|UNICODE UTF-8",
        f"PID|||{study.patient_number}^^^CHGAP^PI||{study.name}^^^^^D||{study.birth_date}|{study.sex}",
        "PV1||E|URG",
        "ORC|NW|CTRL0001^RIS|||||1^^^^^S|||||99900001234^RÉMY^Claire^^^DR||0400000101",
        "|".join(obr), "")).encode()


def start_pacs(federation: Demonstration, teller: Teller) -> Orthanc:
    port = federation.port("marseille", "client_listen") + 4  # `vigie init` leaves these three free
    orthanc = Orthanc(federation, port + 1)
    orthanc.start()
    teller.line("pacs", f"Orthanc runs in a network namespace of its own, and is relayed to {orthanc.url}")
    gateway.enable(federation, [generator.STAR], orthanc.viewer)
    gateway.Gateway(federation, "pacs", port, {"url": orthanc.dicomweb},
                    [{"name": generator.STAR, "issuers": [ISSUER], "quiet": QUIET}]).start()
    teller.line("pacs", f"vigie-pacs polls it by QIDO-RS; the exams of {generator.STAR} now wait for images")
    return orthanc


def accept(federation: Demonstration, exam: str) -> None:
    protocol = next(one["code"] for one in federation.toml("directory.toml")["protocol"]
                    if (one["modality"], one["region"]) == ("CT", "head") and not one.get("vital"))
    regulator = Client(federation, "images-regulator", ["regulate", "--person", "203"], has_history=False)
    try:
        regulator.decide(exam, f"accepter {protocol} p1", "accepted")
    finally:
        regulator.end(TIMEOUT)


def play(federation: Demonstration, teller: Teller, star: Message) -> str:
    """@return The exam, READY and without a reader."""
    teller.act("Images: the Marseille patient gets worse, and has a second CT")
    orthanc, study = start_pacs(federation, teller), study_of(star)
    folder = federation.path("scanner")
    earlier = replace(study, accession="CTRL0000", uid=study.uid + ".1",
                      at=study.at - datetime.timedelta(days=400))
    orthanc.store(phantom.write_series(folder + "/earlier", earlier, has_bleed=False))
    sent = hospital.send(order_of(study), federation.doors(generator.STAR, "marseille"), TIMEOUT)
    if not sent.ack.exams():
        raise Trouble(f"the order was not accepted: {sent.ack.error}", federation.log_file(sent.door))
    exam = str(sent.ack.exams()[0])
    accept(federation, exam)
    teller.line(sent.door, f"{generator.STAR} orders {HEAD.label}, and it is accepted: exam {exam}")
    orthanc.store(phantom.write_series(folder + "/now", study, 1, 1, kind="LOCALIZER"),
                  phantom.write_series(folder + "/now/axial", study, slices=SLICES, size=512))
    teller.line("scanner", f"storescu sends a localizer and {SLICES} generated slices, with a bleed")

    def is_ready() -> bool:
        detail = federation.ask("exam", exam, config=federation.person(ASSISTANT))
        return bool(detail["state"] == "READY" and detail["images"] == SLICES and detail["priors"])
    federation.wait(f"the gateway to report the images of {exam}", is_ready, federation.log_file("pacs"), 0.3)
    teller.line("room", f"{exam} is READY: {SLICES} images, no more for {QUIET}, and one prior study")
    teller.line("viewer", orthanc.viewer.format(study=study.uid))
    return exam
