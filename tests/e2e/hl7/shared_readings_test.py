"""What a second doctor finds reaches a hospital that only has HL7: regions, reviews and critical marks."""
import hl7
import pytest

from federation import wait_until
from federation.board import Refused
from federation.cut import shorten_timers, wait_for_state
from support.hl7.documents import NAMESPACES, document_of, keep, pages_of
from support.hl7.reports import FEED, TIMEOUT, observations, text_of, value
from support.staff import BONE_READER as RESIDENT, CHEST_READER as COLLEAGUE, NEURO_READER as SENIOR
from support.staff import REGULATOR, REQUESTER

HEAD = "Résultats : pas de saignement, pas de pneumothorax.\nConclusion : crâne et thorax sans lésion."
SPLEEN = "Résultats : lacération splénique de 5 cm.\nConclusion : fracture de rate avec fuite active."
NORMAL, BLEED = "Examen normal.", "Hématome sous-dural droit de 9 mm."


@pytest.fixture
def feed_settings():
    return 'cda = true\ncda_format = "pdf"'


@pytest.fixture
def new_federation(new_federation, feed_settings):
    new_federation.set_rules(relax_any="100 ms")
    new_federation.edit("directory.toml", (rf'(?ms)^id = {RESIDENT}$.*?^privilege = \[\s*{{',
                                           r'\g<0> status = "supervised",'))
    for site in new_federation.sites:
        new_federation.edit(f"{site}/site.toml", (r"(?m)^(cda|sections|charset) = .*\n", ""),
                            (f'name = "{FEED}"', rf"\g<0>\n{feed_settings}"))
        shorten_timers(new_federation, site, 2)
    return new_federation


def result(ris, exam, status, text=""):
    """The first message with that OBR-25 and that text."""
    def found():
        return next((one for one in map(hl7.parse, ris.received(exam))
                     if value(one, "OBR", 25) == status and text in text_of(one)), None)
    return wait_until(f"a result {status} with {text!r}", found, TIMEOUT)


def refusal(call, *arguments, **fields):
    with pytest.raises(Refused) as caught:
        call(*arguments, **fields)
    return caught.value.body.get("why")


def downloaded(staff, exam):
    address = f"{staff.board.address}/api/v1/exams/{exam}/report.pdf"
    with staff.api(REQUESTER).opener.open(address, timeout=TIMEOUT) as reply:
        return reply.read()


def being_read(ris, staff, reader, procedure, protocol):
    exam = ris.order(procedure, "Accident de la voie publique")
    staff.regulate(exam, protocol, "p0")
    ris.complete_scan(exam)
    staff.start_reading(reader, exam)
    return exam


def split_polytrauma(ris, staff):
    exam = being_read(ris, staff, SENIOR, "TDM corps entier", "POLYTRAUMA v4")
    part = staff.do(SENIOR, "ask_read", exam, purpose="region", region="abdomen_pelvis", question="Abdomen")
    staff.start_reading(COLLEAGUE, part["exam"])
    return exam, part["exam"]


def take_review(staff, exam):
    """@return The review, and the value of `countersigns`."""
    review = staff.exam(exam)["children"][-1]
    staff.start_reading(SENIOR, review)
    return review, staff.exam(review, SENIOR)["countersign"]["index"]


def residents_report(ris, staff):
    exam = being_read(ris, staff, RESIDENT, "TDM crâne", "AVC-TDM v3")
    assert refusal(staff.sign, RESIDENT, exam, NORMAL) == "kept_preliminary"
    result(ris, exam, "P", NORMAL)
    return exam


def text_to_phone(staff, exam):
    return " ".join(item["text"] for item in staff.tasks(exam, REGULATOR)["critical_result"]["say"])


@pytest.mark.short
def test_each_region_goes_out_at_once_under_its_authors_name(federation, ris, staff):
    people = {one["id"]: one for one in federation.toml("directory.toml")["person"]}
    first, second = (f"LECTURE : {people[n]['name']} (RPPS {people[n]['rpps']})" for n in (SENIOR, COLLEAGUE))
    exam, part = split_polytrauma(ris, staff)
    staff.sign(COLLEAGUE, part, SPLEEN, critical="RATE")
    early = result(ris, exam, "P", SPLEEN)
    assert text_of(early).startswith("COMPTE RENDU INCOMPLET") and "RÉSULTAT CRITIQUE : RATE" in str(early)
    keep("split-preliminary.pdf", pdf := downloaded(staff, exam))
    assert pages_of(pdf)[0].count("COMPTE RENDU INCOMPLET") == 1

    staff.sign(SENIOR, exam, HEAD)
    final = result(ris, exam, "F")
    assert text_of(final) == (f"AUTRES RÉGIONS - {first}\n{HEAD}\n\n"
                              f"RÉGION ABDOMEN ET PELVIS - {second}\n{SPLEEN}")
    assert "RÉSULTAT CRITIQUE : RATE" in str(final) and "CRITIQUE_PRELIMINAIRE" not in str(final)
    cda, pdf = document_of(final, "split-final.xml")
    keep("split-final.pdf", pdf)
    authors = [one.get("extension") for one in cda.findall("author/assignedAuthor/id", NAMESPACES)]
    assert authors == ["8" + people[n]["rpps"] for n in (SENIOR, COLLEAGUE)]
    assert pdf == downloaded(staff, exam)
    assert (f"Conclusion · AUTRES RÉGIONS crâne et thorax sans lésion. RÉGION ABDOMEN ET PELVIS {second}"
            in pages_of(pdf)[0])

    staff.do(SENIOR, "revise_report", exam, kind="addendum", text="Sinusite.")
    staff.do(COLLEAGUE, "revise_report", exam, kind="correction", text=SPLEEN.replace("5 cm", "7 cm"))
    corrected = result(ris, exam, "C", "7 cm")
    assert HEAD in text_of(corrected) and "Sinusite." in text_of(corrected)
    keep("split-corrected.pdf", document_of(corrected, "split-corrected.xml")[1])
    changes = staff.exam(exam, REQUESTER)["reports"][-1]["changes"]
    assert [one["heading"] for one in changes] == ["RÉGION ABDOMEN ET PELVIS · Résultats"]


@pytest.mark.parametrize("feed_settings", ['sections = true\ncharset = "ASCII"'], ids=["ascii"])
def test_a_normal_conclusion_never_stands_alone_in_sections_or_on_screen(ris, staff):
    def conclusion(status):
        return " ".join(str(one[5]) for one in observations(result(ris, exam, status), "FT", "TX")
                        if str(one[3]).startswith("19005-8"))

    def leading_parts():
        return [one["text"] for one in staff.exam(exam, REQUESTER)["reports"][-1]["parts"] if one["leads"]]
    exam, part = split_polytrauma(ris, staff)
    assert refusal(staff.sign, SENIOR, exam, HEAD) == "kept_preliminary"
    assert conclusion("P").startswith("COMPTE RENDU INCOMPLET. Lecture en cours : REGION ABDOMEN")
    assert leading_parts()[0].startswith("COMPTE RENDU INCOMPLET")
    staff.sign(COLLEAGUE, part, "Fracture de rate.")
    assert conclusion("F").startswith("AUTRES REGIONS") and conclusion("F").endswith("Fracture de rate.")
    assert leading_parts() == ["crâne et thorax sans lésion.", "Fracture de rate."]


def test_the_seniors_text_is_the_report_and_a_held_critical_addendum_is_phoned(ris, staff):
    exam = residents_report(ris, staff)
    review, shown = take_review(staff, exam)
    staff.sign(SENIOR, review, BLEED, critical="HSD", countersigns=shown)
    final = result(ris, exam, "F")
    assert text_of(final) == BLEED and "RÉSULTAT CRITIQUE : HSD" in str(final)
    staff.do(SENIOR, "tell_result", exam, to="urgentiste", text="Avis neurochirurgical")
    assert not staff.tasks(exam)

    addendum = {"text": "Fracture de C2 instable.", "critical": "C2"}
    assert refusal(staff.do, RESIDENT, "revise_report", exam, kind="addendum", **addendum) == "awaits_review"
    assert addendum["text"] in text_to_phone(staff, exam)
    assert downloaded(staff, exam) == document_of(final, "countersigned.xml")[1], "version 1 is unchanged"
    review, shown = take_review(staff, exam)
    staff.sign(SENIOR, review, countersigns=shown, **addendum)
    assert "CRITIQUE_PRELIMINAIRE" not in str(result(ris, exam, "C", addendum["text"]))
    assert "unsent_revision" not in staff.tasks(exam)


def test_a_bleed_in_a_plain_review_is_phoned_and_the_normal_report_stays_preliminary(ris, staff):
    exam = residents_report(ris, staff)
    staff.sign(SENIOR, take_review(staff, exam)[0], BLEED, critical="HSD")
    assert BLEED in text_to_phone(staff, exam)
    assert refusal(staff.sign, RESIDENT, exam, NORMAL) == "kept_preliminary"
    assert [one["kind"] for one in staff.exam(exam)["reports"]] == ["preliminary"]


def cut_off_lyon(federation):
    federation.catch_up()
    for site in federation.sites[1:]:
        federation.stop(site)
    wait_for_state(federation, "lyon", "awaiting", "open")


@pytest.mark.federation("lyon", "bordeaux", "marseille")
def test_regions_signed_at_a_cut_off_centre_go_out_during_the_cut(federation, ris, staff):
    exam, part = split_polytrauma(ris, staff)
    cut_off_lyon(federation)
    staff.sign(COLLEAGUE, part, SPLEEN, critical="RATE")
    assert "COMPTE RENDU INCOMPLET" in text_of(result(ris, exam, "P", SPLEEN))
    staff.sign(SENIOR, exam, HEAD)
    both = result(ris, exam, "P", HEAD)
    assert SPLEEN in text_of(both) and "INCOMPLET" not in text_of(both) and "CRITIQUE : RATE" in str(both)
    federation.start("bordeaux")
    assert HEAD in text_of(result(ris, exam, "F", SPLEEN))


@pytest.mark.federation("lyon", "bordeaux", "marseille")
def test_a_countersignature_at_a_cut_off_centre_goes_out_during_the_cut(federation, ris, staff):
    exam = residents_report(ris, staff)
    review, shown = take_review(staff, exam)
    cut_off_lyon(federation)
    staff.sign(SENIOR, review, BLEED, critical="HSD", countersigns=shown)
    assert "CRITIQUE : HSD" in str(result(ris, exam, "P", BLEED))
    federation.start("bordeaux")
    assert text_of(result(ris, exam, "F")) == BLEED
