#!/usr/bin/python3
"""Every key that --json prints is on its page, and none is there that nobody prints.

Reads what writes them: `{"key", value}` and `row["key"] = value` in the sources, and the page's sections.
"""
import pathlib
import re
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
PAGE = ROOT / 'ops/docs/json-keys.md'
#: Which sections have the keys of a source. Other sources of nodes/vigie are of the consoles.
SECTIONS = {
    'actors/host/queries/directory_query.cpp': ('directory',),
    'actors/host/lookups.cpp': ('directory', 'status'),
    'actors/host/node_status.cpp': ('status',),
    'actors/core/views/exam_view.cpp': ('exams', 'exam'),
    'actors/core/views/area_statistics.cpp': ('figures',),
    'actors/core/views/hospitals_view.cpp': ('status',),
    'actors/core/views/incidents.cpp': ('incidents',),
    'actors/core/views/queries.cpp': ('exams', 'kept', 'incidents'),
    'actors/core/views/roster_view.cpp': ('roster', 'readers'),
    'actors/core/views/studies_view.cpp': ('studies',),
    'actors/core/views/why_view.cpp': ('why',),
    'actors/core/views/withholding.cpp': ('exams', 'exam'),
    'nodes/vigie/common/live_directory.cpp': ('directory',),
    'nodes/vigie/admin/verb_directory.cpp': ('directory',),
    'nodes/vigie/text/study_text.cpp': ('exam',),
    'nodes/site/readiness.cpp': ('/readyz',),
    'nodes/vigie/query/status_source.cpp': ('status',),
    'nodes/vigie/query/incident_text.cpp': ('incidents',),
    'nodes/vigie/query/verb_incidents.cpp': ('incidents',),
}
SECTIONS |= {f'nodes/vigie/{folder}/verb_{verb}.cpp': ('Other subcommands',) for folder, verbs in {
    'admin': ('demo', 'feed', 'finding', 'init', 'key', 'level', 'resend', 'site', 'submit', 'token'),
    'journal': ('backup', 'journal', 'recover', 'replay', 'restore', 'stored_reports', 'verify'),
    'query': ('doctor', 'local', 'search', 'watch')}.items() for verb in verbs}
SECTIONS |= {f'{name}.cpp': ('Other subcommands',) for name in (
    'actors/host/clients/patient_queries', 'nodes/vigie/admin/erasure_status',
    'nodes/vigie/admin/patient_listing', 'nodes/vigie/admin/verb_patient',
    'nodes/vigie/data/research/verb_export', 'nodes/vigie/data/research/verb_service_report',
    'nodes/vigie/data/research/export_rows')}
SECTIONS |= {f'nodes/vigie/data/tables/verb_table_{verb}.cpp': ('Other subcommands',)
             for verb in ('import', 'export')}
#: Words of people, not of programs; names; and figures that have their own page.
LEFT_OUT = {'verb_tables.cpp',
            'capacity_command.cpp', 'capacity_tables.cpp', 'capacity_text.cpp',
            'context_text.cpp', 'demonstration.cpp', 'kpi_table.cpp', 'sayings.cpp', 'keystrokes.cpp',
            'words.cpp', 'completion.cpp', 'french_terms.cpp', 'demo_directory.cpp', 'status_problems.cpp',
            'audit_output.cpp', 'verb_audit.cpp'}
#: No pair of a key and its value: lists of words, and tables of what words mean.
WORDS = r'\s*(?:"[^"]*",|"[^"]*\s[^"]*"\}|[A-Z]\w+::\w+\})'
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
        for row in re.findall(r'(?m)^\| (`[^|]*) \|', PAGE.read_text(encoding='utf-8')):
            self.assertEqual(set(re.findall(r'`([a-z][a-z0-9_]*)`', row)) - written, set())


if __name__ == '__main__':
    unittest.main()
