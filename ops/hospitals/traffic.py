"""The HL7 messages that a story causes when nothing clinical changes."""
import random
import zlib
from collections import Counter
from dataclasses import dataclass, replace

from .hazards import Hazard
from .segments import ADMISSION_MINUTE, EMERGENCY, IMAGING, WARD, Writer
from .stories import Story
from .styles import ENCODINGS, System

#: The stages of an exam, with their minutes since the order.
STAGES = {"admitted": ADMISSION_MINUTE, "ordered": 0, "protocolled": 5, "started": 15, "done": 22,
          "reading": 30, "signed": 70}


@dataclass(frozen=True)
class Message:
    hospital: str
    centre: str
    control_id: str
    orders: tuple[str, ...]  # the numbers of the orders that it places
    what: str
    payload: bytes
    at: float = 0.0  # when to send it, in seconds from the first message


def assemble(writer: Writer, message_type: str, what: str, lines: list[str]) -> Message:
    story, style = writer.story, writer.style
    control_id = f"{story.order}{zlib.crc32(repr((writer.now, message_type, lines)).encode()):08X}"
    text = writer.header(message_type, control_id) + style.newline
    counts: Counter[str] = Counter()
    for line in lines:
        counts[line[:3]] += 1
        text += line.replace("|#|", f"|{counts[line[:3]]}|") + style.newline
    return Message(story.hospital.name, story.hospital.centre, control_id, (), what,
                   text.encode(ENCODINGS[style.charset]))


def patient_message(story: Story, event: str, minute: int, place: str = EMERGENCY,
                    hazard: Hazard | None = None, former: Story | None = None) -> Message:
    """@param former The story under the identity that this message replaces."""
    writer = Writer(story, "GAM", minute)
    lines = [f"EVN||{writer.now}|||adm31^PONS^Lise|{writer.now}", writer.pid()]
    clinical = writer.known_hazards() + ([writer.dated(hazard.segment, minute)] if hazard else [])
    if former:
        lines.append(f"MRG|{writer.identifier(former.patient.number, 'PI')}||"
                     + writer.identifier(former.visit, "AN"))
    elif event in ("A31", "A60"):
        lines += clinical if writer.style.omits_optional_segments else ["PV1|1|N", *clinical]
    else:
        lines += writer.stay(place, event == "A03", "UPDATE" if event == "Z99" else "INSERT")
        lines += clinical + writer.insurance()
    return assemble(writer, f"ADT^{event}", f"GAM {event}", lines)


def order_message(story: Story, system: System, minute: int, control: str, status: str = "",
                  hazard: Hazard | None = None, result: str = "") -> Message:
    """@param control ORC-1. @param status ORC-5. @param result OBR-25."""
    writer = Writer(story, system, minute)
    message_type = "OMI^O23^OMI_O23" if control == "SR" else writer.style.message
    clinical = [] if control in ("SR", "CA") else writer.questionnaire(hazard.kind if hazard else "")
    if hazard:
        clinical.append(writer.dated(hazard.segment, minute))
    return assemble(writer, message_type, f"{system} {control} {status}".strip(), [
        writer.pid(), *(writer.stay() + writer.insurance() if system == "DPI" else [writer.pv1()]),
        *(line for line in clinical if not line.startswith("OBX")), *writer.order(control, status, result),
        *writer.act(control == "SR"), *(line for line in clinical if line.startswith("OBX")),
        *writer.study(message_type)])


def order(story: Story) -> Message:
    message = order_message(story, story.hospital.style.placer, 0, "NW")
    return replace(message, orders=(story.order,), what=story.procedure)


def done(story: Story, minute: int = STAGES["done"], hazard: Hazard | None = None) -> Message:
    style = story.hospital.style
    control, status = ("SR", "") if style.is_national else (style.ris_control, "CM")
    return order_message(story, "RIS", minute, control, status, hazard)


def cancellation(story: Story, minute: int) -> Message:
    return order_message(story, story.hospital.style.placer, minute, "CA")


def course(story: Story) -> dict[str, list[Message]]:
    """The messages of each stage, as the systems emit them."""
    rng, style = random.Random(story.order), story.hospital.style
    stages: dict[str, list[Message]] = {stage: [] for stage in STAGES}
    stages["admitted"].append(patient_message(story, "A04", ADMISSION_MINUTE))
    stages["ordered"].append(order(story))
    if not style.is_national:
        for stage, status in (("protocolled", "SC"), ("started", "IP")):
            stages[stage].append(order_message(story, "RIS", STAGES[stage], style.ris_control, status))
    stages["done"].append(done(story))
    moved = replace(story, patient=replace(story.patient, street="3 impasse des Sorbiers"))
    for share, stage, version, event, place in (
            (0.15, "protocolled", moved, rng.choice(("A08", "A31", "Z99")), EMERGENCY),
            (0.15, "started", story, "A02", IMAGING), (0.25, "reading", story, "A06", WARD),
            (float(story.goes_home), "signed", story, "A03", EMERGENCY)):
        if rng.random() < share:
            stages[stage].append(patient_message(version, event, STAGES[stage], place))
    if rng.random() < 0.15 and not style.is_national:
        billing = replace(story.hospital, style=replace(style, ris_catalogue=2, ris_has_own_codes=False))
        stages["signed"].append(order_message(replace(story, hospital=billing), "RIS", 70, "XO", "CM"))
    return stages


def disturbed(story: Story) -> dict[str, list[Message]]:
    """The course as it arrives: some messages twice, some late, some before the order.

    The order and "done" still arrive in their own stages, since the exam cannot go on without them.
    """
    rng, names = random.Random(story.accession), list(STAGES)
    stages: dict[str, list[Message]] = {stage: [] for stage in STAGES}
    for index, (stage, messages) in enumerate(course(story).items()):
        for message in messages:
            arrival = stage
            if stage not in ("ordered", "done") and rng.random() < 0.12:
                arrival = rng.choice(names[index - (stage == "protocolled"):index + 3])
            stages[arrival].append(message)
            if rng.random() < 0.06:
                stages[rng.choice(names[index:])].append(message)
    for messages in stages.values():
        rng.shuffle(messages)
    return stages
