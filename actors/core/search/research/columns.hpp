// The allow-list of the pseudonymised export. One table gives each column's name, its entry in the
// data dictionary and its value, so a field that is not in the table cannot be exported.
#pragma once

#include <cstdint>
#include <functional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "actors/core/kpi/outcome.hpp"
#include "actors/core/search/research/study_key.hpp"
#include "messages/types/directory.hpp"

namespace vigie::search {

/// The directory's codes. A hospital, an engine or a user can write anything into an exam's code
/// fields, so only these are exported.
struct KnownCodes {
  explicit KnownCodes(const Directory& directory);
  std::set<std::string, std::less<>> protocols, findings;
};

/// What a row is computed from.
struct ResearchSource {
  const Exam& exam;
  const kpi::Outcome& outcome;
  UtcTime received_at;
  const StudyKey& key;
  const KnownCodes& codes;
};

struct ResearchColumn {
  enum class Type : std::uint8_t { pseudonym, code, codes, week, seconds, count };

  std::string_view name;
  Type type = Type::code;
  std::string_view meaning;
  /// Empty: unknown, or not applicable. A number is in decimal digits.
  std::string (*value)(const ResearchSource&) = nullptr;
  /// Every code that `value` can give; null for the types that are not codes.
  std::vector<std::string> (*allowed)(const KnownCodes&) = nullptr;

  bool is_number() const { return type == Type::seconds || type == Type::count; }
};
std::string_view name_of(ResearchColumn::Type type);

/// The first column is the exam's pseudonym.
std::span<const ResearchColumn> research_columns();

/// Separates the codes of one cell.
inline constexpr std::string_view code_separator = " | ";

}  // namespace vigie::search
