"""What one centre learns before an order holds at the others after kill -9, for every way of ordering,
until the auditor erases it. The patients are fictitious."""
from pathlib import Path

import pytest

from federation import AUDITOR, kill, wait_until
from hospitals import messages, mllp
from support.case import EndToEnd
from support.stored_bytes import files_with

ALLERGY = "AL1|1|DA|^Iode|SV"


def patient(number: str, name: str = "LE GALL") -> str:
    return f"PID|1||{number}^^^CHGAP^PI||{name}^Lea^^^^^L||19800229|F"


def order(control: str, number: str) -> str:
    return f"ORC|{control}|{number}\rOBR|1|{number}||T1^TDM abdomen^L" + "|" * 20 + "CT"


class Memory(EndToEnd):
    def send(self, site: str, time: str, kind: str, *segments: str) -> None:
        message = messages.message(kind, *segments, msh={7: f"20260314{time}00", 18: ""})
        self.assertIn(b"MSA|", mllp.send_to(self.nodes.port(site, "ch-gap-ris"), message))

    @pytest.mark.short
    def test_facts_merges_and_cancellations_survive_kill_9_and_are_erased(self) -> None:
        sites = ("lyon", "bordeaux", "marseille")
        nodes = self.nodes = self.federation(*sites)
        nodes.start()
        self.send("marseille", "2000", "ADT^A04", patient("900"), ALLERGY)
        self.send("marseille", "2001", "ADT^A40", patient("1001"), "MRG|900^^^CHGAP^PI")
        self.send("marseille", "2002", "ADT^A04", patient("2002", "QZEFFACE"), ALLERGY)
        self.send("marseille", "2010", "ORM^O01", patient("1001"), order("CA", "GONE"))
        self.export_and_erase("2002", "QZEFFACE")  # each centre also writes a snapshot
        self.send("marseille", "2011", "ADT^A08", patient("1001"), "OBX|1|NM|CREA^Creatinine^L||310|umol/L")
        kill(*(nodes.running.pop(site) for site in sites))
        nodes.start("lyon", "bordeaux")

        typed = ("submit", "-e", "ch-gap", "-o", "TYPED", "--patient", "900", "--door", "bordeaux")
        self.assertEqual([nodes.rows(*typed)[0]["duplicate"] for _ in range(2)], [False, True])
        self.send("lyon", "2005", "ORM^O01", patient("1001"), order("NW", "GONE"))
        self.send("lyon", "2020", "ORM^O01", patient("900"), order("NW", "WRITTEN"))
        console = self.desk(nodes, "regulate", "--person", "201")
        console.hears("attached")
        console.type('appel ch-gap scanner thorax p1 0492000000 ipp=1001 nom="Le Gall" prénom=Léa '
                     "naissance=29/02/1980 douleur")
        wait_until("the phoned exam", lambda: len(nodes.ask("exams")["exams"]) == 4, every=0.2)
        nodes.catch_up()
        exams = [nodes.ask("exam", row["exam"]) for row in nodes.ask("exams")["exams"]]
        self.assertEqual(sorted(exam["state"] for exam in exams), ["CANCELLED"] + 3 * ["REQUESTED"])
        for exam in exams:
            self.assertIn("id.ipp=1001", exam["sealed"])
            self.assertIn("LE GALL", exam["sealed"].upper())
            self.assertEqual([(one["kind"], one["status"]) for one in exam["order"]["hazards"]],
                             [("allergy", "present"), ("renal", "present")])
            self.assertIn("le 14/03/2026 à 20:11", exam["sealed"])

    def export_and_erase(self, number: str, name: str) -> None:
        nodes = self.nodes
        selection, auditor = ("ch-gap", number, "--reason", "DPO-1"), nodes.person(AUDITOR)
        nodes.vigie("patient", "export", *selection, "--text", "--to", nodes.path("export"), config=auditor)
        self.assertRegex(Path(nodes.path("export")).read_text("utf-8"), f"(?s){name}.*Allergie : Iode")
        nodes.vigie("patient", "forget", *selection, "--yes", config=auditor)
        self.assertEqual([file for site in nodes.sites for file in files_with(nodes.path(site), name)], [])
