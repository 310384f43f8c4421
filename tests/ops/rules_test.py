#!/usr/bin/python3
"""Every rule that is cited by its number is stated, and the rules page has none that nobody cites.

Reads comments, Python's docstrings, the texts that begin with a number, and the pages.
"""
import pathlib
import re
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
DOCS = ROOT / 'ops/docs'
FOLDERS = ('actors', 'config', 'messages', 'nodes', 'ops', 'storage', 'tests')
KINDS = {'', '.c', '.capnp', '.cpp', '.csv', '.hpp', '.md', '.py', '.toml', '.txt'}
#: The page itself, and those whose rows these numbers are; HL7's events, whose names look the same.
LEFT_OUT = {DOCS / 'rules.md', DOCS / 'faults.md', DOCS / 'requirements.md', DOCS / 'connect-a-hospital.md',
            ROOT / 'messages/hl7/orders/action.hpp'}
COMMENT = re.compile(r'(?:^|\s)(?://+|#+)(.*)|/\*(.*?)\*/', re.M)
DOCSTRING = re.compile(r'"""(.*?)"""', re.S)
#: "I9 two readers hold one exam" of the room, add("I9", ...) of the simulator.
TEXT = re.compile(r'"([A-Z]\d+b?) [a-z]|\badd\(\s*"([A-Z]\d+b?)"')
NUMBER = r'([ADFHINOQRT])([1-9]\d?)(b?)\b(?!\.\d)'
CITED = re.compile(r'\b(faults? )?(?<![\^.])' + NUMBER + r'(?: to \2(\d+)\b)?')
SUBJECT = re.compile(r'\b(domain|design|interfaces)(?: D\d+)?,? (?:§|section )?(\d(?:\.\d)?)\b')
SECTIONS = {'D': 'Design', 'T': 'Steps of an exam', 'I': 'Invariants'}
#: Above it a bare F is a fault's: the domain has no more.
FLOW_MAX = 16


def prose_of(path: pathlib.Path) -> str:
    """What is said in a file, and not done: in one line, since a citation may go on in the next."""
    text = path.read_text(encoding='utf-8')
    if path.suffix == '.md':
        return ' '.join(text.split())
    parts = [''.join(found) for found in COMMENT.findall(text) + TEXT.findall(text)]
    if path.suffix == '.py':
        parts += DOCSTRING.findall(text)
    if path.parent.name == 'scenarios':  # their exams are called N1, N2...
        parts = [part for part in parts if part.startswith(' domain ')]
    return ' '.join(' '.join(parts).split())


def sources() -> list[pathlib.Path]:
    found = [path for folder in FOLDERS for path in sorted((ROOT / folder).rglob('*'))
             if path.suffix in KINDS and path.is_file() and not {'corpus', 'released'} & set(path.parts)]
    return [path for path in found + sorted(ROOT.glob('*.md')) if path not in LEFT_OUT]


def section_of(word: str, letter: str, number: int) -> str:
    if letter == 'H' or letter == 'F' and (word or number > FLOW_MAX):
        return 'Faults'
    return SECTIONS.get(letter, 'Domain')


def cited() -> dict[tuple[str, str], str]:
    """By section and number: a file that cites it."""
    rules: dict[tuple[str, str], str] = {}
    for path in sources():
        text, name = prose_of(path), str(path.relative_to(ROOT))
        for word, letter, first, late, last in CITED.findall(text):
            is_hl7_event = letter == 'A' and len(first) == 2  # ADT^A44
            if is_hl7_event or letter == 'H' and not word:
                continue
            for number in range(int(first), int(last or first) + 1):
                rules.setdefault((section_of(word, letter, number), f'{letter}{number}{late}'), name)
        for subject, number in SUBJECT.findall(text):
            rules.setdefault(('Subjects', f'{subject} §{number}'), name)
    return rules


def listed() -> list[tuple[str, str]]:
    parts = re.split(r'^## (.+)$', (DOCS / 'rules.md').read_text(encoding='utf-8'), flags=re.M)
    return [(section, row) for section, text in zip(parts[1::2], parts[2::2])
            for row in re.findall(r'^\| `?([A-Z]\d+b?|\w+ §[\d.]+)`? \|', text, flags=re.M)]


def listed_elsewhere() -> list[tuple[str, str]]:
    return [(section, row) for section, page in (('Domain', 'requirements.md'), ('Faults', 'faults.md'))
            for row in re.findall(r'^\| ([A-Z]\d+) \|', (DOCS / page).read_text('utf-8'), flags=re.M)]


class Rules(unittest.TestCase):
    cited = cited()
    listed = listed()

    def test_each_that_is_cited_is_stated(self) -> None:
        stated = self.listed + listed_elsewhere()
        self.assertEqual({rule: by for rule, by in self.cited.items() if rule not in stated}, {})
        self.assertGreater(len(self.cited), 150)

    def test_each_on_the_page_is_cited_and_there_once(self) -> None:
        self.assertEqual([rule for rule in self.listed if rule not in self.cited], [])
        self.assertEqual(len(self.listed), len(set(self.listed)))


if __name__ == '__main__':
    unittest.main()
