#!/usr/bin/python3
"""Every key that --json prints is on its page, and none is there that nobody prints.

The tables of the queries are generated from messages/replies. For the other sections, this compares the
page with `{"key", value}` and `row["key"] = value` in the sources.
"""
import pathlib
import re
import sys
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.dont_write_bytecode = True
sys.path.append(str(ROOT / 'messages/replies/generator'))
from reply_headers import Replies  # noqa: E402
from reply_tables import PAGE, TABLE, with_current_tables  # noqa: E402

#: The replies whose keys are in a section without a generated table.
REPLIES = {'DirectoryPart': 'directory', 'StudyList': 'studies'}
REPLIES |= dict.fromkeys(('ErasedExam', 'PatientExams', 'PatientIdentity', 'PatientLateReport'),
                         'Other subcommands')
#: Which sections have the keys of a source. Other sources of nodes/vigie are of the consoles.
SECTIONS = {
    'nodes/vigie/common/live_directory.cpp': ('directory',),
    'nodes/vigie/admin/verb_directory.cpp': ('directory',),
    'nodes/vigie/text/study_text.cpp': ('exam',),
    'nodes/site/readiness.cpp': ('/readyz',),
    'nodes/vigie/query/status_source.cpp': ('status',),
    'nodes/vigie/query/incident_text.cpp': ('incidents',),
    'nodes/vigie/query/verb_incidents.cpp': ('incidents',),
}
SECTIONS |= {f'nodes/vigie/{folder}/verb_{verb}.cpp': ('Other subcommands',) for folder, verbs in {
    'admin': ('demo', 'feed', 'finding', 'init', 'invite', 'key', 'level', 'resend', 'site', 'submit',
              'token'),
    'journal': ('backup', 'journal', 'recover', 'replay', 'restore', 'stored_reports', 'verify'),
    'query': ('doctor', 'local', 'search', 'watch')}.items() for verb in verbs}
SECTIONS |= {f'{name}.cpp': ('Other subcommands',) for name in (
    'nodes/vigie/admin/patient_listing', 'nodes/vigie/admin/verb_patient',
    'nodes/vigie/data/research/verb_export', 'nodes/vigie/data/research/verb_service_report')}
SECTIONS |= {f'nodes/vigie/data/tables/verb_table_{verb}.cpp': ('Other subcommands',)
             for verb in ('import', 'export')}
#: Words of people, not of programs; names; and figures that have their own page.
LEFT_OUT = {'capacity_command.cpp', 'capacity_text.cpp',
            'demonstration.cpp', 'kpi_table.cpp', 'sayings.cpp', 'keystrokes.cpp',
            'words.cpp', 'completion.cpp', 'demo_directory.cpp', 'status_problems.cpp',
            'audit_output.cpp', 'verb_audit.cpp'}
#: No pair of a key and its value: lists of words, and tables of what words mean.
WORDS = r'\s*(?:"[^"]*",|"[^"]*\s[^"]*"\}|[A-Z]\w+::\w+\}|\w+_help,|"en"\})'
PAIR = re.compile(r'\{"([a-z][a-z0-9_]*)",(?!' + WORDS + ')')
SET = re.compile(r'\["([a-z][a-z0-9_]*)"\] = ')
OPS = re.compile(r'\b(?:say|emit)\("([a-z_]+)"')


def sections() -> dict[str, set[str]]:
    parts = re.split(r'^## `?([^`\n]+)`?$', PAGE.read_text(encoding='utf-8'), flags=re.M)
    return {name: set(re.findall(r'`([a-z][a-z0-9_]*)`', text))
            for name, text in zip(parts[1::2], parts[2::2])}


def sources() -> dict[str, str]:
    paths = [ROOT / name for name in SECTIONS] + sorted((ROOT / 'nodes/vigie').rglob('*.?pp'))
    return {str(path.relative_to(ROOT)): path.read_text(encoding='utf-8')
            for path in paths if path.name not in LEFT_OUT}


class JsonKeys(unittest.TestCase):
    page = sections()
    sources = sources()

    def test_the_generated_tables_are_current(self) -> None:
        text = PAGE.read_text(encoding='utf-8')
        self.assertEqual(text.splitlines(), with_current_tables(text).splitlines(),
                         'run messages/replies/generator/reply_tables.py')

    def test_the_other_replies_are_on_the_page(self) -> None:
        structs = Replies().structs
        for name, section in REPLIES.items():
            keys = {member.key for member in structs[name].members if 'board' not in member.marks}
            self.assertEqual(keys - self.page[section] - {'as_of'}, set(), name)

    def test_each_that_is_printed_is_on_the_page(self) -> None:
        seen = 0
        for source, text in self.sources.items():
            where = SECTIONS.get(source, ('Consoles',))
            known = set().union(*(self.page[section] for section in where))
            keys = set(PAIR.findall(text)) | set(SET.findall(text)) | set(OPS.findall(text))
            seen += len(keys)
            with self.subTest(source, page=where):
                self.assertEqual(keys - known, set())
        self.assertGreater(seen, 250)

    def test_each_on_the_page_is_printed(self) -> None:
        written = set(re.findall(r'"(\w+)"', '\n'.join(self.sources.values()))) | {'audit'}  # a query
        for row in re.findall(r'(?m)^\| (`[^|]*) \|', TABLE.sub('', PAGE.read_text(encoding='utf-8'))):
            self.assertEqual(set(re.findall(r'`([a-z][a-z0-9_]*)`', row)) - written, set())


if __name__ == '__main__':
    unittest.main()
