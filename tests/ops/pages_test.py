#!/usr/bin/python3
"""Every page that a source, a message or another page names exists, and the index has a line for each."""
import pathlib
import re
import unittest

from headings import anchors

ROOT = pathlib.Path(__file__).resolve().parents[2]
DOCS = ROOT / 'ops/docs'
FOLDERS = ('.ci', 'actors', 'config', 'messages', 'nodes', 'ops', 'storage', 'tests')
NAMED = re.compile(rb'\b(ops/docs/[\w/-]+\.\w+)')
#: Pages name their neighbours, and those at the top, without a folder: `testing.md`.
NEIGHBOUR = re.compile(r'`([\w-]+\.md)`')
LINK = re.compile(r'\]\((?!\w+:)([^)\s#]*)(?:#([^)\s]*))?\)')


def files() -> list[pathlib.Path]:
    found = [path for folder in FOLDERS for path in sorted((ROOT / folder).rglob('*'))]
    return [path for path in found + sorted(ROOT.glob('*.*')) if path.is_file() and path.suffix != '.pyc']


class Pages(unittest.TestCase):
    files = files()
    pages = [path for path in files if path.suffix == '.md']

    def test_each_that_is_named_exists(self) -> None:
        named = {(str(path.relative_to(ROOT)), page.decode())
                 for path in self.files for page in NAMED.findall(path.read_bytes())}
        self.assertEqual({(by, page) for by, page in named if not (ROOT / page).is_file()}, set())
        self.assertGreater(len(named), 40)

    def test_each_link_leads_somewhere(self) -> None:
        for page in self.pages:
            text = page.read_text(encoding='utf-8')
            for path, anchor in LINK.findall(text):
                target = (page.parent / path).resolve() if path else page
                with self.subTest(page.relative_to(ROOT), link=path, anchor=anchor):
                    self.assertTrue(target.exists())
                    self.assertTrue(not anchor or anchor in anchors(target))
            if DOCS in page.parents:
                self.assertEqual([name for name in NEIGHBOUR.findall(text)
                                  if not ((DOCS / name).is_file() or (ROOT / name).is_file())], [], page.name)

    def test_the_index_has_a_line_for_each(self) -> None:
        index = (DOCS / 'README.md').read_text(encoding='utf-8')
        rows = re.findall(r'^(?:-|\d+\.) \[[^]]+\]\((?!\.\./)([^)]+)\)', index, flags=re.M)
        there = [str(page.relative_to(DOCS)) for page in DOCS.rglob('*.md')]
        self.assertEqual(sorted(rows), sorted(set(there) - {'README.md'}))

    def test_the_upgrade_has_a_line_for_each_level_of_the_rules(self) -> None:
        wire = (ROOT / 'messages/types/protocol/wire.hpp').read_text('utf-8')
        newest, = re.findall(r'level_max\{(\d+)\}', wire)
        rows = re.findall(r'^\| (\d+) \|', (DOCS / 'runbook-upgrade.md').read_text('utf-8'), flags=re.M)
        self.assertEqual([int(row) for row in rows], list(range(1, int(newest) + 1)))


if __name__ == '__main__':
    unittest.main()
