#!/usr/bin/python3
"""The generator refuses what it would translate wrongly. tests/actors/core/views runs the generated code."""
import sys
import tempfile
import unittest
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parents[3] / 'messages/replies/generator'))
from reply_headers import HeaderError, Replies  # noqa: E402
from reply_schemas import ReplySchemas  # noqa: E402
from reply_sources import source_lines  # noqa: E402


def read(members: str, before: str = '') -> Replies:
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, 'sample.hpp').write_text(f'{before}\nstruct Sample {{\n{members}\n}};\n')
        return Replies(Path(folder))


class Generator(unittest.TestCase):
    def test_a_member_that_it_cannot_translate_is_refused(self) -> None:
        for members, problem in {
                'int a = 0, b = 0;': 'expected one member',
                'std::string a; std::string b;': 'expected one member',
                'int a = 0; int b = 0;': 'expected one member',
                'std::string a = std::string(1, 32);': 'expected one member',
                '/* (a) */ std::string a;': 'expected one member',
                'float a = 0;': 'unknown type float',
                'ExamState state;': 'needs an initialiser',
                'std::string a;  ///< @traked': 'unknown mark',
                'std::string a;\nstd::string a_;': 'key of another',
                'UtcTime now;  ///< @board': 'set by the board',
                'std::vector<std::optional<int>> a;': 'use Nullable',
                'Inner inner;\nExtras extras;': 'would lose unknown keys',
                'std::vector<Inner> inner;  ///< @tracked': 'that have @tracked members'}.items():
            with self.subTest(members), self.assertRaisesRegex(HeaderError, problem):
                read(members, 'struct Inner {\nstd::string text;\n};')

    def test_an_enum_needs_a_value_for_unknown_names(self) -> None:
        with self.assertRaisesRegex(HeaderError, 'starts with `unrecognised`'):
            read('', 'enum class Outcome : std::uint8_t { accepted, refused };')

    def test_comments_are_not_enumerators(self) -> None:
        replies = read('', 'enum class Kind : std::uint8_t {\nunrecognised,\n// A group.\nsigned_,\n'
                       'later  ///< Not yet. @key to come\n};')
        self.assertEqual(replies.enums['Kind'].names, {'signed_': 'signed', 'later': 'to come'})

    def test_a_mark_applies_to_its_own_member_only(self) -> None:
        replies = read('/// @tracked\nstd::string a;\nstd::string b;\nstd::string c;  ///< Long.\n'
                       '  ///< @tracked\n// not @tracked\nstd::string d;\nbool e() const { return true; }')
        copied = [line.strip() for line in source_lines(replies, 'sample') if 'shown.' in line]
        self.assertEqual(copied, ['shown.a = reply.a;', 'shown.c = reply.c;'])

    def test_the_schema_distinguishes_absent_from_null(self) -> None:
        replies = read('Nullable<int> signed_;  ///< A count.\nstd::optional<UtcTime> at;')
        self.assertEqual(ReplySchemas(replies).named()['Sample'], {
            'type': 'object', 'required': ['signed'],
            'properties': {'signed': {'type': 'integer', 'nullable': True, 'description': 'A count.'},
                           'at': {'$ref': 'Timestamp'}}})


if __name__ == '__main__':
    unittest.main()
