// The steps of plan_import(), one for each table. Each applies its rows to `plan.directory`, lists
// the changes, and reports problems through the rows. Only this module includes it.
#pragma once

#include <set>
#include <span>
#include <vector>

#include "messages/support/text.hpp"
#include "nodes/office/tables/cells/table_row.hpp"
#include "nodes/office/tables/columns/cell_texts.hpp"
#include "nodes/office/tables/import.hpp"
#include "nodes/office/tables/review/scope.hpp"

namespace vigie::tables {

void merge_hospitals(const std::vector<TableRow>& rows, const ImportOptions& options,
                     ImportPlan& plan);
void merge_people(const std::vector<TableRow>& rows, const ImportOptions& options,
                  ImportPlan& plan);
/// @param named The centres that the user stated.
void merge_shifts(std::vector<ListedShift>& shifts, const std::set<SiteId>& named,
                  const CentreClocks& clocks, const ImportOptions& options, ImportPlan& plan,
                  Findings& findings);

/// Whether the row says that its person has left by now. @param known Null: not in the directory.
bool has_left(const TableRow& row, const Directory& directory, const Person* known, UtcTime now);
/// Retires the person, as `vigie directory retire` does.
void merge_departure(const TableRow& row, const Person* known, const ImportOptions& options,
                     ImportPlan& plan);

/// For a row whose register number is `known_name`'s, and whose name has nothing in common with it.
inline Message wholly_different_name(const std::string& number, const std::string& known_name,
                                     const std::string& name) {
  return bilingual(
      "the number {} is that of {}, not of \"{}\"; correct it, or allow renaming (--rename)",
      "le numéro {} est celui de {}, pas de « {} » ; corrigez-le, ou autorisez les changements de "
      "nom (--rename)",
      number, known_name, excerpt(name));
}

/// Whether the row has that column, and another text in it than an export of `item` has.
template <class Item>
bool is_edited(const Directory& directory, const Item& item, const TableRow& row, Column column) {
  const auto differs = [&](Language language) {
    return row.text(column) != tidied(cell_text(directory, item, column, language));
  };
  return row.has(column) && differs(Language::french) && differs(Language::english);
}

/// "Centre: lyon → brest; Skills: chest" for the columns that differ. @param before Null: new.
template <class Item>
Message differences(const Directory& directory, const Item* before, const Item& after,
                    std::span<const Column> columns) {
  const auto in = [&](Language language) {
    const bool is_french = language == Language::french;
    const std::string nothing = is_french ? "(vide)" : "(empty)";
    std::vector<std::string> parts;
    for (const Column column : before ? columns : columns.subspan(1)) {
      const std::string was = before ? cell_text(directory, *before, column, language) : "";
      const std::string is = cell_text(directory, after, column, language);
      if (was == is) continue;
      parts.push_back(heading_of(column).in(language) + (is_french ? " : " : ": ") +
                      (before ? (was.empty() ? nothing : was) + " → " : "") +
                      (is.empty() ? nothing : is));
    }
    return support::join_filled(parts, is_french ? " ; " : "; ");
  };
  return {in(Language::english), in(Language::french)};
}

/// The id of a new person or hospital.
std::uint32_t new_id(const Directory& directory, PartyKind kind, UtcTime now);

}  // namespace vigie::tables
