#!/usr/bin/python3
"""The lists that ops/reference.py generates from the sources are current, and leave nothing out."""
import pathlib
import re
import sys
import unittest

sys.dont_write_bytecode = True
sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / 'ops'))
from reference import (BOUND_COLUMNS, BOUNDS_PAGE, INLINE, LIMITS, PAGE, ROOT, WAITS_PAGE,  # noqa: E402
                       constants_in, emitted_keys, macro_rows, regenerated, sources, written_keys)

#: Files with words for people, or with keys that have a page of their own.
LEFT_OUT = {'capacity_command', 'capacity_text', 'demonstration', 'kpi_table', 'sayings', 'keystrokes',
            'words', 'completion', 'demo_directory', 'status_problems', 'audit_output', 'audit_command'}
#: These build the argument of a query, or a pair of strings.
NOT_PRINTED = {('search_command', 'search_query'), ('local_command', 'add_local'), ('hl7_file', 'explain'),
               ('patient_listing', 'patient_argument'), ('patient_listing', 'visit_patient_exams'),
               ('export_command', 'export_argument'), ('export_command', 'fetch_export_rows'),
               ('export_command', 'data_dictionary'), ('table_export_command', 'add_table_export'),
               ('request', 'request_of'), ('text_entry', 'review'), ('program', 'is_synonym')}
#: The sources in config/settings that read each sample.
READERS = {'site.toml': ('site_reader', 'feed_reader'), 'client.toml': ('client_file', 'centres'),
           'board.toml': ('board_file', 'centres'), 'pacs.toml': ('pacs/pacs_file',)}
SETTING = re.compile(r'(?m)^#* ?(?:\[+([a-z.]+)\]+$|([a-z][a-z0-9_]*) = \S)')


class Reference(unittest.TestCase):
    page = PAGE.read_text('utf-8')
    consoles = page.partition('\n## Consoles\n')[2]

    def test_the_generated_lists_are_current(self) -> None:
        self.assertEqual(self.page.splitlines(), regenerated(self.page).splitlines(), 'run ops/reference.py')

    def test_the_waits_are_current_and_each_schedule_has_its_times(self) -> None:
        page = WAITS_PAGE.read_text('utf-8')
        self.assertEqual(page.splitlines(), regenerated(page).splitlines(), 'run ops/reference.py')
        times = page.partition('\n## Default times\n')[2].partition('\n## ')[0]
        self.assertEqual(set(re.findall(r'(?m)^\| `(\w+)`', times)),
                         {row[2] for row in macro_rows('actors/core/views/waits.inc', 'WAIT')})

    def test_each_limit_has_one_row_on_the_page_of_bounds(self) -> None:
        page = BOUNDS_PAGE.read_text('utf-8')
        self.assertEqual(page.splitlines(), regenerated(page).splitlines(), 'run ops/reference.py')
        listed = [name for macro in BOUND_COLUMNS for row in macro_rows('actors/core/views/bounds.inc', macro)
                  for name in row[0].split() if ':' not in name]
        self.assertCountEqual(listed, constants_in(LIMITS))
        self.assertEqual(len(listed), LIMITS.read_text('utf-8').count('constexpr'))

    def test_a_stale_list_is_rewritten_and_its_notes_are_kept(self) -> None:
        self.assertEqual(regenerated('| <!--op:side-->`gone`, `exam`. `note` |'),
                         '| <!--op:side-->`exam`, `side`. `note` |')
        with self.assertRaises(KeyError):
            regenerated('| <!--code:verb_key:renamed-->`file` |')

    def test_each_key_that_is_printed_is_on_the_page(self) -> None:
        markers = [name.split(':') for kind, name in INLINE.findall(self.page) if kind == 'code']
        marked = {(file, name) for file, names in markers for name in names.split(',')}
        of_consoles = {path.stem for path in sources() if path.parent.name in ('console', 'text')}
        for (file, name), keys in written_keys().items():
            if file not in LEFT_OUT and (file, name) not in marked | NOT_PRINTED:
                with self.subTest(f'add <!--code:{file}:{name}-->'):
                    self.assertIn(file, of_consoles)
                    self.assertEqual([key for key in keys if f'`{key}`' not in self.consoles], [])
        self.assertGreater(sum(map(len, written_keys().values())), 250)

    def test_the_consoles_print_exactly_the_listed_operations(self) -> None:
        listed = re.findall(r'\w+', ' '.join(re.findall(r'(?m)^- ((?:`\w+`(?:, )?)+)', self.consoles)))
        self.assertEqual(set(listed), set(emitted_keys()))

    def test_each_setting_that_is_read_is_in_its_sample(self) -> None:
        for sample, readers in READERS.items():
            code = ''.join((ROOT / f'config/settings/{name}.cpp').read_text('utf-8') for name in readers)
            read = set(re.findall(r'(?:\breader\.\w+(?:<.*>)?|\brequired)\(\s*"(\w+)"', code))
            text = (ROOT / 'config/samples' / sample).read_text('utf-8')
            listed = {name for table, key in SETTING.findall(text) for name in (*table.split('.'), key)}
            self.assertEqual(read - listed, set(), sample)
            self.assertGreater(len(read), 5, sample)


if __name__ == '__main__':
    unittest.main()
