"""Over real MLLP: after a merge or a move, also of a closed exam, only the right chart holds the report,
and each CDA replaces or deletes the document that its chart has. The patients are fictitious."""
import base64
import re
from pathlib import Path
from xml.etree import ElementTree

import hl7
import pytest

from federation import wait_until
from federation.gateway import PERSON
from hospitals import messages
from support.case import EndToEnd
from support.hl7.filing import Filing
from support.hl7.reports import TIMEOUT, observations, order, value
from support.pacs.mock_qido import MockQido, Study
from support.pacs.rig import FAST, Service

ACCOUNT = "|" * 10 + "S1"
ORDER = order("1").replace(b"19710305|F", b"19710305|F" + ACCOUNT.encode())
INS = b"271030512345678^^^INS&1.2.250.1.213.1.4.8&ISO^INS"
VALIDATED = b"S1" + b"|" * 14 + b"VALI"
INS_ORDER = ORDER.replace(b"P1^^^CHGAP^PI", INS).replace(b"S1", VALIDATED)


def adt(event: str, old: str, new: str, name: str = "ROUX^Anaïs", account: str = "S1") -> bytes:
    merge = [f"MRG|{old}^^^CHGAP^PI||{account}"] if old else []
    return messages.message(f"ADT^{event}", messages.patient(new, {5: f"{name}^^^^^L", 18: account}), *merge,
                            msh={3: "GAM", 10: f"{event}-{new}"}).encode()


class Document:
    def __init__(self, message: hl7.Message) -> None:
        (segment,) = observations(message, "ED")
        self.cda = ElementTree.fromstring(base64.b64decode(str(segment[5]).rpartition("^")[2]))
        self.filing = f"{value(message, 'PID', 3).partition('^')[0]} {segment[11]}"
        self.id, self.parent = self.get("id"), self.get("relatedDocument/parentDocument/id")

    def get(self, path: str, attribute: str = "root") -> str | None:
        element = self.cda.find(path, {"": "urn:hl7-org:v3"})
        return None if element is None else element.get(attribute)


class Charts(Filing):
    def report(self, close_after: str = "12 h", cda_format: str = "text", ordered: bytes = ORDER) -> None:
        keys = rf'\g<0>\ncda = true\ncda_format = "{cda_format}"'
        self.nodes.write("lyon", re.sub(r"(?m)^results = .*", keys,
                                        re.sub(r"(?m)^cda = .*", "", self.nodes.text("lyon"))))
        self.nodes.set_rules(close_after=close_after)
        self.nodes.start()
        self.exam = self.send(ordered)
        self.reader = self.reading(self.exam)
        self.reader.type("signer Normal")
        self.hospital.about("1")

    def closes(self) -> None:
        self.reaches(self.exam, "closed", lambda row: row["state"] == "CLOSED")

    def documents(self, *filings: str) -> list[Document]:
        """@param filings The patient and OBX-11 of every message that the hospital is to have."""
        documents = [Document(one) for one in self.hospital.about("1", len(filings))]
        self.assertEqual(tuple(one.filing for one in documents), filings)
        return documents

    def review(self, has_moved: bool = True) -> None:
        self.has_tasks(self.exam, "identity", "review_change", "ack_change")
        regulator = self.desk(self.nodes, "regulate")
        regulator.type(f"fait {self.exam} identite confirmée")
        regulator.type(f"fait {self.exam} modification confirmé")
        self.reader.type(f"vu {self.exam}")
        if not has_moved:
            return
        self.reader.type(f"voir {self.exam}")
        self.reader.hears("seen", TIMEOUT, outdated_report=True)
        self.reader.type(f"valider {self.exam}")

    @pytest.mark.short
    def test_a_closed_exam_follows_a_merge_once_and_is_a_prior(self) -> None:
        self.report("1 s")
        self.closes()
        self.crash()
        self.nodes.start()
        merge = adt("A40", "P1", "P2") + b"AL1|1|DA|^Iode\r"
        self.assertEqual(self.send(merge), self.exam)
        self.closes()
        closed = self.nodes.ask("exam", self.exam)["timeline"]
        for message in (merge, merge.replace(b"A40-P2", b"again"), adt("A08", "", "P2", "ROUX^Anne"),
                        adt("A44", "P2", "P9", account="S9")):
            self.assertEqual(self.exchange(message), "AA")
        self.assertEqual(self.nodes.ask("exam", self.exam)["timeline"], closed)
        self.send(adt("A47", "P2", "P3"))
        first, second, third = self.documents("P1 F", "P2 C", "P3 C")
        self.assertEqual((second.parent, third.parent), (first.id, second.id))
        self.closes()
        self.assertEqual(self.nodes.ask("incidents")["refused"], [])
        self.assertIn(self.exam, self.nodes.vigie("search", "--priors-of", self.send(order("3")),
                                                  config=self.nodes.person("201")))

    def test_a_closed_exam_moves_to_a_namesake_as_a_new_document(self) -> None:
        self.report("1 s", "pdf")
        self.closes()
        self.send(adt("A44", "P1", "P2"))
        self.review()
        self.closes()
        first, deleted, moved = self.documents("P1 F", "P1 D", "P2 F")
        self.assertEqual((deleted.id, moved.parent), (first.id, None))
        self.assertEqual(deleted.get("component/nonXMLBody/text", "mediaType"), "application/pdf")
        for path in ("id", "setId"):
            self.assertNotEqual(moved.get(path), first.get(path))

    def test_a_closed_exam_with_only_an_ins_moves_with_its_stay(self) -> None:
        self.report("1 s", ordered=INS_ORDER)
        self.closes()
        closed = self.nodes.ask("exam", self.exam)["timeline"]
        for message in (adt("A40", "P7", "P8", account="S7"), adt("A44", "P1", "P9", account="S9")):
            self.assertEqual(self.exchange(message), "AA")
        self.assertEqual(self.nodes.ask("exam", self.exam)["timeline"], closed)
        self.send(adt("A44", "P1", "P2", "BLANC^Odile").replace(b"19710305", b"19800101"))
        self.review()
        self.documents("271030512345678 F", "271030512345678 D", "P2 F")

    def test_a_closed_exam_with_only_an_ins_follows_a_merge(self) -> None:
        self.report("1 s", ordered=INS_ORDER)
        self.closes()
        self.assertEqual(self.nodes.ask("exam", self.exam)["deliveries"][-1]["patient_id"], "271030512345678")
        self.send(adt("A40", "P1", "P2").replace(b"^PI", b"^PI~" + INS, 1).replace(b"S1", VALIDATED, 1))
        self.assertIn("P2^", str(self.hospital.about("1", 2)[-1].segment("PID")))
        self.closes()

    def test_a_closed_exam_follows_a_merge_and_a_move_that_have_only_an_ins(self) -> None:
        def by_ins(event: str, old: str, new: str) -> bytes:
            return re.sub(rb"\|(\d)\^{3}CHGAP\^PI", rb"|\g<1>" + INS[1:],
                          adt(event, old, new)).replace(b"S1", VALIDATED, 1)

        self.report("1 s", ordered=INS_ORDER)
        self.closes()
        self.send(by_ins("A40", "2", "3"))
        self.closes()
        self.send(by_ins("A44", "3", "4"))
        self.review()
        self.closes()
        charts = dict(Document(one).filing.split() for one in self.hospital.about("1", 5))
        self.assertEqual({ins[0]: status for ins, status in charts.items()}, {"2": "D", "3": "D", "4": "F"})

    def test_a_merge_or_move_to_a_patient_without_an_identifier_is_refused_and_listed(self) -> None:
        self.nodes.start()
        for event, old, new, answer in (("A50", "N1", "N1", "AA"), ("A44", "P1", "N2", "AE"),
                                        ("A40", "P1", "N3", "AE")):
            self.assertEqual(self.exchange(adt(event, old, new).replace(b"^PI", b"^SS")), answer)
        wait_until("the entries", lambda: str(self.nodes.ask("incidents")["refused"]).count(
            "Changement de patient refusé") == 2, TIMEOUT)

    def test_a_move_that_names_no_stay_asks_a_person(self) -> None:
        self.report("1 s")
        self.closes()
        self.send(adt("A44", "P1", "P2", account=""))
        self.review(has_moved=False)
        self.closes()
        self.documents("P1 F")

    def test_a_withdrawal_after_a_move_deletes_the_first_patients_document(self) -> None:
        self.report()
        self.settles(self.exam)
        self.send(adt("A44", "P1", "P2", "BLANC^Odile"))
        self.reader.type(f"retracter {self.exam} erreur de patient")
        self.hospital.about("1", 2)
        self.settles(self.exam)
        first, deleted = self.documents("P1 F", "P1 D")
        self.assertEqual(deleted.id, first.id)

    def test_a_correction_replaces_the_last_document_that_was_accepted(self) -> None:
        self.report()
        self.settles(self.exam)
        self.hospital.rejections["1"] = [("AE", "207")] * 99
        self.reader.type(f"rectifier {self.exam} Kyste")
        self.has_tasks(self.exam, "undelivered")
        self.reader.type(f"rectifier {self.exam} Abcès")
        wait_until("the correction", lambda: "Abcès" in str(self.hospital.received[-1]), TIMEOUT)
        first, refused, *_, last = map(Document, self.hospital.about("1"))
        self.assertEqual((last.parent, len({first.id, refused.id, last.id})), (first.id, 3))
        self.assertIn(", retrying", self.refused_delivery())
        self.nodes.vigie("resend", self.exam, "--stop", "faxé")
        self.assertNotIn(", retrying", self.refused_delivery())

    def refused_delivery(self) -> str:
        self.reaches(self.exam, "refused", lambda row: row["deliveries"][-1]["state"] == "failed")
        return self.nodes.vigie("exam", self.exam)


class PacsPriors(EndToEnd):
    def test_a_hospitals_own_gateway_also_searches_under_a_merged_number(self) -> None:
        service, pacs = Service("lyon"), MockQido(None)
        self.addCleanup(service.end)
        self.addCleanup(pacs.end)
        service.begin()
        name, directory = f'name = "{PERSON}"\n', Path(service.path("own.toml"))
        shown = service.vigie("directory", "show")
        directory.write_text(shown.replace(name, name + 'establishment = "ch-gap"\n'), "utf-8")
        service.vigie("directory", "apply", str(directory))
        exam = service.order("A3", "P1")
        service.merge("P1", "P2")
        pacs.studies = [Study(f"2.25.{n}", f"A{n}", f"P{n}", date=f"202{n}0101") for n in range(3)]
        pacs.studies.append(Study("2.25.3", "A3", "P2"))
        service.gateway(pacs.url, **FAST)
        service.wait_for(exam, "two priors", lambda row: row["priors"] == ["2.25.2", "2.25.1"])
