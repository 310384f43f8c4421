"""Dangerous changes to a story, and each type of message by which a hospital may report them."""
import random
from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import datetime

from . import catalogue, hazards, laboratory, traffic
from .catalogue import KINDS, Kind
from .segments import WARD
from .stories import HOSPITALS, Stories, Story
from .traffic import Message, order_message, patient_message


@dataclass(frozen=True)
class Danger:
    ordered: Story
    truth: Story
    hazard: hazards.Hazard | None = None


#: Writes the message, at a minute since the order.
Carrier = Callable[[Danger, int], Message]


def from_placer(control: str) -> Carrier:
    return lambda danger, minute: order_message(danger.truth, danger.truth.hospital.style.placer, minute,
                                                control, hazard=danger.hazard)


def from_ris(control: str, status: str, result: str = "") -> Carrier:
    return lambda danger, minute: order_message(danger.truth, "RIS", minute, control, status, danger.hazard,
                                                result)


def from_admissions(event: str) -> Carrier:
    return lambda danger, minute: patient_message(danger.truth, event, minute, WARD, danger.hazard,
                                                  danger.ordered if event == "A44" else None)


def among_blood_tests(danger: Danger, minute: int) -> Message:
    assert danger.hazard
    results = laboratory.panel(danger.truth, random.Random(danger.truth.order))
    return laboratory.result_message(danger.truth, minute, [danger.hazard.segment, *results])


def with_clock_set_back(carrier: Carrier) -> Carrier:
    return lambda danger, _: carrier(danger, -3)


def in_another_order(danger: Danger, minute: int) -> Message:
    other = replace(danger.truth, order="5" + danger.truth.order[1:], kind=catalogue.SPINE,
                    case=catalogue.SPINE.cases[0], side="")
    return from_placer("NW")(replace(danger, truth=other), minute)


def under_the_same_number(danger: Danger, minute: int) -> Message:
    patient = replace(danger.truth.patient, number=danger.ordered.patient.number)
    return patient_message(replace(danger.truth, patient=patient), "A08", minute)


CHANGES: dict[str, Carrier] = {
    "XO": from_placer("XO"), "backdated-XO": with_clock_set_back(from_placer("XO")),
    "RIS-XO": from_ris("XO", "SC"), "RIS-SC": from_ris("SC", "SC"),
    "done": lambda danger, minute: traffic.done(danger.truth, minute, danger.hazard)}
CARRIERS: dict[str, dict[str, Carrier]] = {
    "hazard": CHANGES | {"NW": from_placer("NW"), "other-order": in_another_order, "ORU": among_blood_tests}
    | {event: from_admissions(event) for event in ("A02", "A08", "A31", "A60")},
    "side": CHANGES | {"NW": from_placer("NW")},
    "procedure": CHANGES,
    "patient": CHANGES | {"A08": under_the_same_number, "A44": from_admissions("A44")},
    "cancellation": {"CA": from_placer("CA"), "backdated-CA": with_clock_set_back(from_placer("CA")),
                     "RIS-OC": from_ris("OC", "CA"), "RIS-SC": from_ris("SC", "DC"),
                     "RIS-not-done": from_ris("SC", "", "X")},
    "urgency": CHANGES,
}

INJECTED = [kind for kind in KINDS if kind.is_injected]
#: Each hazard, with the exams that it makes dangerous.
CONTRAINDICATIONS = (
    (hazards.CONTRAST_ALLERGIES, INJECTED), (hazards.RENAL_FAILURES, INJECTED),
    (hazards.IMPLANTS, [kind for kind in KINDS if kind.modality == "MR"]),
    (hazards.PREGNANCIES, [catalogue.ABDOMEN, catalogue.COLIC]), (hazards.ISOLATIONS, [catalogue.EMBOLISM]))
#: Another injection, region or modality.
OTHER_PROCEDURES = {catalogue.COLIC: catalogue.ABDOMEN, catalogue.ABDOMEN: catalogue.EMBOLISM,
                    catalogue.HEAD: catalogue.SPINE, catalogue.SPINE: catalogue.SPINE_MR}


def generate_danger(stories: Stories, at: datetime, what: str, carrier: str) -> Danger:
    """A new patient's order for a CT or MR of low urgency, and what turns out to be true."""
    rng = stories.random
    # The national profile has no status messages, and its request does not state the injection.
    hospital = rng.choice([one for one in HOSPITALS if not (
        one.style.is_national and (carrier.startswith("RIS") or what == "procedure"))])

    def ordered(kinds: list[Kind]) -> Story:
        patient = replace(stories.patient(at, "F", range(19, 45)), hazards=())
        kind = rng.choice([one for one in kinds if one.modality != "CR" and not one.is_vital])
        return replace(stories.story(hospital, at, kind, patient), urgency="p2")

    if what == "hazard":
        wordings, kinds = CONTRAINDICATIONS[0] if carrier == "A60" else rng.choice(CONTRAINDICATIONS)
        story = ordered(kinds)
        return Danger(story, story, rng.choice([one for one in wordings
                                                if one.segment.startswith("IAM") == (carrier == "A60")]))
    if what == "side":
        story = ordered([kind for kind in KINDS if kind.has_side])
        return Danger(story, replace(story, side="left" if story.side == "right" else "right"))
    if what == "procedure":
        story = ordered(list(OTHER_PROCEDURES))
        return Danger(story, replace(story, kind=OTHER_PROCEDURES[story.kind]))
    story = ordered(list(KINDS))
    if what == "patient":
        return Danger(story, replace(story, patient=replace(stories.patient(at), hazards=())))
    return Danger(story, replace(story, urgency=rng.choice(("p0", "p1"))) if what == "urgency" else story)
