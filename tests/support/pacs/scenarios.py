"""The scenarios that pacs_test.py runs over QIDO-RS and over C-FIND. All patients are fictitious.

Each is a generator, so that all run at once. It orders exams and sends series, and then yields what it waits
for: an exam with the facts that it must come to have, or SETTLED before it checks that nothing has happened.
"""
import datetime

from pydicom import uid

SCENARIOS = []
SETTLED = "the gateway has seen everything sent so far, for longer than the quiet time"
LOCALIZER = ["ORIGINAL", "PRIMARY", "LOCALIZER"]
REPORT = {"Modality": "SR", "SOPClassUID": uid.BasicTextSRStorage, "ImageType": None}
VOLUME = {"Modality": "MR", "SOPClassUID": uid.EnhancedMRImageStorage, "NumberOfFrames": 39}
LAST_YEAR = datetime.datetime.now() - datetime.timedelta(days=365)
scenario = SCENARIOS.append


def ready(images, **more):
    return {"is_ready": True, "images": images, "tasks": [], **more}


def waits(*tasks, **more):
    return {"is_ready": False, "tasks": list(tasks), **more}


@scenario
def plain_ct_with_a_latin1_name_and_a_prior(case):
    exam = case.order()
    prior = case.send(study=2, accession="OLD", at=LAST_YEAR)
    own = case.send(4, name="LEFÈVRE^Zoé", SpecificCharacterSet="ISO_IR 100")
    detail = yield exam, ready(4, linked=[own], priors=[prior])
    assert "LEFÈVRE" in detail["linked_studies"][0]["patients"][0]["sealed"]


@scenario
def prior_after_the_current_study(case):
    exam = case.order()
    case.send()
    yield exam, ready(2)
    yield exam, ready(2, priors=[case.send(study=2, accession="OLD", at=LAST_YEAR)])


@scenario
def study_of_2019(case):
    exam = case.order()
    case.send(at=datetime.datetime(2019, 3, 1))
    yield exam, waits("study_offered", linked=[])


@scenario
def radiograph_for_a_ct_order(case):
    exam = case.order()
    case.send(1, Modality="CR", SOPClassUID=uid.ComputedRadiographyImageStorage)
    yield exam, waits("study_offered", linked=[])


@scenario
def another_patient(case):
    exam = case.order()
    case.send(patient_number="OTHER", name="AUTRE-CŒUR^Paul")
    detail = yield exam, waits("study_identity", linked=[])
    assert "AUTRE-CŒUR" in detail["candidate_studies"][0]["patients"][0]["sealed"]


@scenario
def one_uid_with_two_patients(case):
    case.send()
    case.send(patient_number="SECOND", accession="ELSE")
    yield SETTLED
    yield case.order(), waits("study_identity", linked=[])


@scenario
def empty_accession_number(case):
    exam = case.order()
    case.send(accession="")
    yield exam, waits("study_offered", linked=[])


@scenario
def wildcards_in_numbers_are_only_text(case):
    exams = {number: case.order(number) for number in ("", "W*", "W1,W2", "W?")}
    case.send(accession="W1")
    own = case.send(study=2, accession="W?")
    yield SETTLED
    for number, exam in exams.items():
        yield exam, {"linked": [own] if number == "W?" else []}


@scenario
def enhanced_mr(case):
    exam = case.order(modality="MR")
    case.send(1, **VOLUME)
    yield exam, ready(39)


@scenario
def enhanced_mr_without_image_type(case):
    exam = case.order(modality="MR")
    for series in (1, 2, 3):
        case.send(1, series=series, ImageType=None, **VOLUME)
    yield exam, ready(117)


@scenario
def classic_ct_without_image_type(case):
    exam = case.order()
    case.send(1, series=1, ImageType=None)
    case.send(4, ImageType=None)
    yield exam, ready(4)


@scenario
def localizer_inside_a_series(case):
    exam = case.order()
    case.send(1, ImageType=["DERIVED", "SECONDARY", "LOCALIZER"])
    case.send(4, first=2)
    yield exam, ready(4)


def only_the_scan_completes(case, *others):
    exam = case.order()
    for series, (count, tags) in enumerate(others, 10):
        own = case.send(count, series=series, **tags)
    yield SETTLED
    yield exam, waits("images_stalled", linked=[own], images=0)
    case.send(3)
    yield exam, ready(3)


@scenario
def localizer_and_bolus_tracking(case):
    yield from only_the_scan_completes(case, (2, {"ImageType": LOCALIZER}),
                                       (1, {"SeriesDescription": "PreMonitoring"}),
                                       (4, {"SeriesDescription": "Monitoring"}))


@scenario
def dose_objects_and_a_structured_report(case):
    page = {"SOPClassUID": uid.SecondaryCaptureImageStorage, "ImageType": ["DERIVED", "SECONDARY"]}
    yield from only_the_scan_completes(case, (2, page), (1, REPORT),
                                       (1, {**REPORT, "SOPClassUID": uid.XRayRadiationDoseSRStorage}))


@scenario
def one_study_for_two_orders(case):
    head, chest = case.order(), case.order("CHEST", procedure="ZBQK001^TDM thorax sans injection^CCAM")
    own = case.send()
    yield head, ready(2)
    yield chest, waits("study_offered")
    case.regulate(f"rattacher {chest} {own} une seule hélice")
    yield chest, ready(2, linked=[own])
    yield head, ready(2, linked=[own])


@scenario
def two_studies_for_one_order(case):
    yield case.order(), ready(4, linked=[case.send(), case.send(study=2)])


@scenario
def images_before_their_order(case):
    own = case.send()
    yield SETTLED
    yield case.order(), ready(2, linked=[own])


@scenario
def done_in_hl7_before_the_images(case):
    exam = case.order()
    yield exam, {"state": "PROTOCOLLED"}  # an earlier "done" would be a scan without a protocol
    case.order(status="CM")
    yield SETTLED
    assert (yield exam, waits("images_stalled"))["acquisition_reported_at"]
    case.send()
    yield exam, ready(2)


@scenario
def late_series(case):
    exam = case.order()
    case.send()
    yield exam, ready(2)
    case.send(series=3)
    yield exam, ready(4)


@scenario
def deletion(case):
    exam, own = case.order(), case.send()
    yield exam, ready(2)
    case.delete(own)
    yield exam, {"tasks": ["study_gone"]}
    case.regulate(f"detacher {exam} {own} envoi erroné")
    yield exam, {"tasks": [], "linked": [], "studies": []}


@scenario
def ai_result_before_its_exam(case):
    case.engine_finds_a_bleed(case.send())
    yield case.order(), ready(2, urgency="p1")


@scenario
def ai_result_after_its_exam(case):
    exam, own = case.order(), case.send()
    yield exam, ready(2, urgency="p2")
    case.engine_finds_a_bleed(own)
    yield exam, ready(2, urgency="p1")
