"""The scenarios of pacs_busy_test.py, written like those of scenarios.py. All patients are fictitious.

`sender` is the issuer or institution of a series, whichever tells the hospitals apart. None leaves it out.
"""
import datetime
from collections.abc import Callable, Generator
from typing import Any

from pydicom import uid

from support.pacs.scenarios import LAST_YEAR, REPORT, SETTLED, ready, waits

Steps = Generator[Any, Any, None]
#: Which hospital a study belongs to; how it is found; what only the long form runs.
OF_SENDERS: list[Callable[[Any], Steps]] = []
OF_SEARCHES: list[Callable[[Any], Steps]] = []
LONG: list[Callable[[Any], Steps]] = []
NEIGHBOUR = "AVIGNON"
DOSE = {**REPORT, "SOPClassUID": uid.XRayRadiationDoseSRStorage, "series": 501, "sender": None}
HEAT_MAP = {"SOPClassUID": uid.SecondaryCaptureImageStorage, "Modality": "OT", "ImageType": None,
            "series": 900, "sender": "Triage SA"}


def is_offered_with_warning(exam: str, study: str) -> Steps:
    detail = yield exam, waits("study_offered", linked=[], offered=[study])
    assert detail["candidate_studies"][0]["misfit"] == "unknown_hospital", detail


def gets_later_slices(case: Any, exam: str, own: str) -> Steps:
    """The study's first series names no hospital."""
    if case.test.reports_only_first_sender():
        yield from is_offered_with_warning(exam, own)
        case.regulate(f"rattacher {exam} {own} vu avec le manipulateur")
    yield exam, ready(3, linked=[own])


@OF_SENDERS.append
def slices_between_series_of_no_hospital(case: Any) -> Steps:
    """Orthanc 1.10 describes a study by its first instance over C-FIND, and by its last over QIDO-RS."""
    exam = case.order()
    case.send(1, **HEAT_MAP)
    own = case.send(3)
    case.send(1, **DOSE)
    yield from gets_later_slices(case, exam, own)


@LONG.append
def the_same_in_reverse_and_before_the_order(case: Any) -> Steps:
    case.send(1, **DOSE)
    own = case.send(3)
    case.send(1, **HEAT_MAP)
    yield SETTLED
    yield from gets_later_slices(case, case.order(), own)


@LONG.append
def dose_report_long_before_the_slices(case: Any) -> Steps:
    exam = case.order()
    case.send(1, **DOSE)
    yield SETTLED
    yield from gets_later_slices(case, exam, case.send(3))


def stays_ready(case: Any, **added: Any) -> Steps:
    exam, own = case.order(), case.send()
    yield exam, ready(2)
    case.send(1, **added)
    yield SETTLED
    yield exam, ready(2, state="READY", linked=[own], was_gone=False)


@OF_SENDERS.append
def capture_of_an_engine_after_ready(case: Any) -> Steps:
    yield from stays_ready(case, **HEAT_MAP)


@LONG.append
def capture_without_sender_or_accession_number_after_ready(case: Any) -> Steps:
    yield from stays_ready(case, **{**HEAT_MAP, "sender": None}, accession="")


@OF_SENDERS.append
def study_of_no_hospital_is_offered_and_then_followed(case: Any) -> Steps:
    exam, own = case.order(), case.send(sender=None)
    yield exam, waits("study_offered", linked=[], offered=[own])
    case.regulate(f"rattacher {exam} {own} vu avec le manipulateur")
    yield exam, ready(2, linked=[own])
    case.send(series=3, sender=None)
    yield exam, ready(4, linked=[own], was_gone=False)


@OF_SENDERS.append
def neighbour_with_the_same_numbers(case: Any) -> Steps:
    exam = case.order()
    case.send(1, **HEAT_MAP)
    study = case.send(sender=NEIGHBOUR)
    case.send(1, **DOSE)
    yield SETTLED
    if case.test.reports_only_first_sender():
        yield from is_offered_with_warning(exam, study)
    else:
        yield exam, waits(linked=[], offered=[])


@OF_SENDERS.append
def neighbour_whose_slices_come_first(case: Any) -> Steps:
    exam = case.order()
    case.send(sender=NEIGHBOUR)
    case.send(1, **HEAT_MAP)
    yield SETTLED
    yield exam, waits(linked=[], offered=[])


@LONG.append
def stranger_of_no_hospital_with_the_same_accession_number(case: Any) -> Steps:
    exam = case.order()
    case.send(sender="DAX", patient_number="DAX1", name="TIERS^Marc", birth_date="19710809")
    yield SETTLED
    yield exam, waits(linked=[], offered=[])


@LONG.append
def series_of_two_hospitals(case: Any) -> Steps:
    own = case.send()
    case.send(series=3, sender=NEIGHBOUR)
    case.store()
    if case.test.reports_only_first_sender():
        yield case.order(), ready(4, linked=[own])
    else:
        yield case.order(), {"is_ready": False, "linked": [], "offered": [own]}


@LONG.append
def deletion_is_still_noticed(case: Any) -> Steps:
    exam, own = case.order(), case.send()
    case.send(1, **DOSE)
    yield exam, ready(2)
    case.delete(own)
    yield exam, {"tasks": ["study_gone"]}


def phoned_request(case: Any) -> Steps:
    exam, own = case.phone(), case.send(accession="")
    yield exam, waits("study_offered", linked=[], offered=[own])
    case.regulate(f"rattacher {exam} {own} demande par téléphone")
    yield exam, {"is_ready": True, "images": 2, "linked": [own]}


OF_SENDERS.append(phoned_request)


@LONG.append
def phoned_after_a_scan_of_no_hospital(case: Any) -> Steps:
    own = case.send(accession="", sender=None)
    yield SETTLED
    yield case.phone(), waits("study_offered", linked=[], offered=[own])


@OF_SEARCHES.append
def no_accession_number_and_a_merged_patient_number(case: Any) -> Steps:
    exam = case.order()
    case.merge()
    yield exam, waits("study_offered", linked=[], offered=[case.send(accession="")])


@OF_SEARCHES.append
def priors_under_a_merged_number_and_of_no_hospital(case: Any) -> Steps:
    exam, current = case.order(), case.merge()

    def old(study: int, **more: Any) -> str:
        return case.send(1, study, accession=f"OLD{study}", at=LAST_YEAR - datetime.timedelta(study), **more)
    priors, unsure = [old(2, patient_number=current), old(3)], old(4, patient_number=current, sender=None)
    old(5, patient_number=current, sender=NEIGHBOUR)
    old(6, patient_number=current, sender=None, name="TIERS^Marc", birth_date="19710809")
    yield exam, ready(2, linked=[case.send(patient_number=current)], priors=priors, possible_priors=[unsure])


@LONG.append
def old_study_is_not_offered(case: Any) -> Steps:
    exam = case.order()
    case.send(accession="", at=LAST_YEAR)
    yield SETTLED
    yield exam, waits(linked=[], offered=[])


@LONG.append
def patient_with_more_studies_than_the_cap(case: Any) -> Steps:
    for study in range(2, 122):
        case.send(1, study, accession=f"OLD{study}", at=LAST_YEAR - datetime.timedelta(study))
    yield case.phone(), waits("study_offered", offered=[case.send(accession="")])


@OF_SEARCHES.append
def series_of_300_slices(case: Any) -> Steps:
    yield case.order(), ready(300, linked=[case.send(300)])
