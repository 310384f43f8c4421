"""`vigie lexicon`, without a node or a client file."""
import json
import subprocess
import unittest

import pytest

from support.programs import ROOT, bin_dir

LEXICON = ROOT / "messages/clinical/lexicon.txt"
SENTENCE = "Pas d'allergie, créatinine à 13 mg/L"


@pytest.mark.short
class Lexicon(unittest.TestCase):
    def read(self, *arguments: str | bytes, code: int = 0) -> str:
        command = [f"{bin_dir()}/vigie", "lexicon", *arguments]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, code, done.stderr)
        return done.stdout + done.stderr

    def test_it_names_the_negation_and_the_threshold(self) -> None:
        text = self.read("--sex", "F", SENTENCE)
        self.assertIn("renal present: créatinine à 13 mg/L", text)
        self.assertRegex(text, r"allergie +allergy hazard +denied")
        self.assertRegex(text, r"limit of creatinine in women +110 µmol/L")
        self.assertIn("renal absent", self.read("--sex", "M", SENTENCE))

    def test_line_numbers_lead_to_the_rows(self) -> None:
        reading = json.loads(self.read("--json", "--age", "4", "IRM genou gauche. " + SENTENCE))
        self.assertEqual((reading["modality"], reading["side"]), ("MR", "left"))
        rules = reading["hazards"][1]["rules"]
        self.assertEqual(rules[0]["threshold"], "55 µmol/L")
        lines = LEXICON.read_text().splitlines()
        for row in reading["rows"] + rules:
            self.assertEqual(lines[row["line"] - 1].split(" |")[0], row["meaning"])

    def test_bad_input_is_refused(self) -> None:
        self.assertIn("--age", self.read("--age", "200", SENTENCE, code=64))
        self.assertIn("not UTF-8", self.read(b"cr\xe9at", code=65))
