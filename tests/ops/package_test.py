#!/usr/bin/python3
"""The units are what systemd takes without a word, and lock up what they start (ops/packaging)."""
import pathlib
import re
import runpy
import subprocess
import sys
import tempfile
import tomllib
import unittest

PACKAGING = pathlib.Path(__file__).resolve().parents[2] / 'ops/packaging'


def analyse(*words: str | pathlib.Path) -> tuple[int, str]:
    ran = subprocess.run(['systemd-analyze', '--no-pager', *words], stdout=subprocess.PIPE,
                         stderr=subprocess.STDOUT, text=True, check=False)
    return ran.returncode, ran.stdout


def settings_of(unit: str) -> dict[str, str]:
    return dict(re.findall(r'(?m)^(\w+)=(.*)$', (PACKAGING / unit).read_text(encoding='utf-8')))


class Units(unittest.TestCase):
    units = sorted(PACKAGING.glob('*.service'))

    def test_there_is_one_for_each_daemon_and_for_backups(self) -> None:
        self.assertEqual([unit.name for unit in self.units],
                         ['vigie-backup.service', 'vigie-board.service', 'vigie-pacs.service',
                          'vigied.service'])

    def test_each_is_understood(self) -> None:
        for unit in self.units:
            with self.subTest(unit.name), tempfile.TemporaryDirectory() as folder:
                # The program is not installed here; everything else is looked at.
                text, count = re.subn('^ExecStart=/usr/bin/vigie\\S*', 'ExecStart=/bin/true',
                                      unit.read_text(encoding='utf-8'), flags=re.M)
                self.assertEqual(count, 1)
                copy = pathlib.Path(folder, unit.name)
                copy.write_text(text, encoding='utf-8')
                self.assertEqual(analyse('verify', '--man=no', copy), (0, ''))

    def test_the_daemons_are_restarted_until_their_address_exists(self) -> None:
        for name in ('vigied.service', 'vigie-board.service', 'vigie-pacs.service'):
            with self.subTest(name):
                unit = settings_of(name)
                self.assertEqual((unit['Restart'], unit['StartLimitIntervalSec']), ('always', '0'))
                self.assertNotIn('75', unit['RestartPreventExitStatus'].split())

    def test_the_node_may_have_a_thousand_feeds(self) -> None:
        unit = settings_of('vigied.service')
        self.assertGreaterEqual(int(unit['LimitNOFILE']), 16 * 1024)
        self.assertGreater(int(unit['TasksMax']), 1024 + 256)

    def test_each_is_locked_up(self) -> None:
        for unit in self.units:
            with self.subTest(unit.name):
                code, output = analyse('security', '--offline=true', '--threshold=15', unit)
                self.assertEqual(code, 0, output)


class PythonPackage(unittest.TestCase):
    root = PACKAGING.parents[1]

    def test_it_has_the_version_of_the_project(self) -> None:
        project = tomllib.loads((self.root / 'nodes/client/python/pyproject.toml').read_text('utf-8'))
        versions = re.findall(r'project\(vigie VERSION (\S+)', (self.root / 'CMakeLists.txt').read_text())
        self.assertEqual([project['project']['version']], versions)

    def test_the_guide_shows_the_packaged_example(self) -> None:
        guide = (self.root / 'ops/docs/reading-clients.md').read_text('utf-8')
        shown = re.findall(r'(?s)```python\n(.*?)```', guide)[0]
        after_docstring = (PACKAGING / 'example/reader.py').read_text('utf-8').split('"""\n', 1)[1]
        self.assertEqual(shown, after_docstring)


class InstallCheck(unittest.TestCase):
    """ops/check install needs root and minutes. That it still matches the manual is checked here."""
    jobs = PACKAGING.parents[1] / 'tests/system/installation'
    #: ops/check drills follows the alerts' sections; the demonstration needs the source tree.
    elsewhere = {'runbook-alerts.md', 'runbook-demo.md'}

    def test_it_follows_every_chapter_that_has_commands(self) -> None:
        sys.path.insert(0, str(self.jobs.parent))
        self.addCleanup(sys.path.remove, str(self.jobs.parent))
        sys.dont_write_bytecode = True
        check = runpy.run_module('installation.manual')
        source = ''.join(path.read_text('utf-8') for path in self.jobs.glob('*.py'))
        followed = set(re.findall(r'\("([\w-]+\.md)",\s+"([^"]+)"', source))
        for page, heading in followed:
            self.assertTrue(check['blocks_of'](page, heading))
        manuals = (check['PAGES'] / name for name in ('install.md', 'audit.md', 'login.md'))
        for page in (*check['PAGES'].glob('runbook-*.md'), *manuals):
            text = re.sub(r'(?s)```(\w*)\n.*?```', r'<\1>', page.read_text(encoding='utf-8'))
            parts = re.split(r'(?m)^#+ (.+)$', text)
            wanted = {(page.name, heading) for heading, body in zip(parts[1::2], parts[2::2])
                      if '<sh>' in body and page.name not in self.elsewhere}
            self.assertEqual(wanted - followed, set())


if __name__ == '__main__':
    unittest.main()
