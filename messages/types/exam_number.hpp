// The speakable exam number: `MRS-7K2Q`. Three letters of the door, then the exam's number at that
// door in base 32 without I, L, O, U (Crockford), at least three signs, then one check sign.
// An exam that was created in a local room has a U after the hyphen: `MRS-UQ7K2Q9C`.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "messages/types/base/ids.hpp"
#include "messages/types/directory.hpp"

namespace vigie {

/// Exam number `sequence` (1, 2, ...) of door `site`.
constexpr ExamId make_exam_id(SiteId site, std::uint64_t sequence) {
  return {(static_cast<std::uint64_t>(site.value) << 44) | sequence};
}
constexpr SiteId door_of(ExamId id) { return {static_cast<std::uint16_t>(id.value >> 44)}; }
constexpr std::uint64_t sequence_of(ExamId id) { return id.value & ((1ull << 44) - 1); }

/// Set in the sequence of an exam that was created in a local room. The shared room's own sequences
/// stay far below it.
inline constexpr std::uint64_t local_sequence_bit = std::uint64_t{1} << 43;
/// The exam keeps its id when it is imported, so this does not say which room holds it now.
constexpr bool is_local_exam(ExamId id) { return (id.value & local_sequence_bit) != 0; }

/// `code` is the door's three letters.
std::string exam_number(std::string_view code, ExamId id);
/// With the door's letters from the directory; `???` when the door is unknown.
std::string exam_number(const Directory& directory, ExamId id);
/// Accepts lower case and the usual confusions (O for 0, I and L for 1), and the id as events carry
/// it, in decimal digits.
/// @errors Errc::bad_value: unknown door, wrong check sign or not a number.
Result<ExamId> parse_exam_number(const Directory& directory, std::string_view text);
/// What people type or paste for a number, as parse_exam_number() reads it: "mrs 7k2q" and
/// "MRS7K2Q" become "MRS-7K2Q". An order's number may look the same: whoever takes both looks for
/// that first, as it was typed.
std::string as_exam_number(std::string_view typed);
/// The exam that a person means by it. @errors as parse_exam_number()
inline Result<ExamId> typed_exam_number(const Directory& directory, std::string_view typed) {
  return parse_exam_number(directory, as_exam_number(typed));
}

}  // namespace vigie
