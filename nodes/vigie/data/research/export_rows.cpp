#include "nodes/vigie/data/research/export_rows.hpp"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>

#include "actors/core/search/research/columns.hpp"
#include "actors/core/search/words.hpp"
#include "messages/replies/statistics.hpp"
#include "messages/support/text.hpp"
#include "messages/types/limits.hpp"
#include "messages/types/utf8.hpp"
#include "nodes/audit/masking.hpp"
#include "nodes/office/tables/typed_values.hpp"

namespace vigie::cli {
namespace {

using ExportRow = std::vector<sheets::Value>;

Result<Json> export_argument(const Directory& directory, const search::StudyKey& key,
                             const ExportSelection& selection) {
  constexpr std::size_t cursor_bytes_max = 64;
  const auto from = tables::typed_iso_day("--from", selection.from);
  const auto until = tables::typed_iso_day("--until", selection.until);
  if (!from || !until) return (from ? until : from).error();
  Json argument = {{"study", key.study()}, {"secret", key.secret_text()}};
  if (!from->empty()) argument["from"] = *from;
  if (!until->empty()) argument["until"] = *until;
  for (const std::string& typed : selection.hospitals) {
    const auto hospital = tables::typed_hospital(directory, "--hospital", typed);
    if (!hospital) return hospital.error();
    argument["hospitals"].push_back(*hospital);
  }
  const std::string text = argument.dump(-1, ' ', false, Json::error_handler_t::replace);
  if (text.size() + cursor_bytes_max > limits::query_object_bytes) {
    return bad_value(
        "too many hospitals, or too long an option; without --hospital all are exported");
  }
  return Json::parse(text);
}

std::vector<std::string> export_column_names() {
  std::vector<std::string> names;
  for (const search::ResearchColumn& column : search::research_columns())
    names.emplace_back(column.name);
  return names;
}

bool is_export_page(const replies::ResearchRows& page) {
  const auto is_row = [&](const auto& row) { return row.size() == page.columns.size(); };
  return !page.extras.lacks("rows") && !page.extras.lacks("next") &&
         page.columns == export_column_names() && std::ranges::all_of(page.rows, is_row);
}

ExportRow typed_export_row(const std::vector<std::string>& cells) {
  const auto columns = search::research_columns();
  ExportRow row(columns.size());
  for (std::size_t i = 0; i < columns.size(); ++i) {
    const std::string& text = cells[i];
    if (std::int64_t number = 0; columns[i].is_number() && search::read_number(text, number)) {
      row[i] = number;
    } else if (!text.empty()) {
      row[i] = text;
    }
  }
  return row;
}

Result<replies::ResearchRows> ask_for_export_page(const Globals& globals, Live& live,
                                                  const Json& argument, const std::string& reason) {
  Query query{0, QueryKind::research, argument.dump(), {}};
  query.reason = reason;
  query.linearizable = true;  // so that every objection and erasure so far counts
  auto page = ask<replies::ResearchRows>(globals, *live.client, query);
  if (is_stopped()) return Error{Errc::stopping, "interrupted"};
  if (!page && page.error().code == Errc::unauthorised) {
    return Error{Errc::unauthorised,
                 "`vigie export --pseudonymise` needs the role `auditor`: pass an auditor's client "
                 "file with -C"};
  }
  if (!page || is_export_page(*page)) return page;
  return Error{Errc::malformed, "the node exports other columns; use the `vigie` of its release"};
}

}  // namespace

Result<std::string> recorded_reason(const std::string& reason) {
  if (reason.size() > limits::name_bytes || !is_utf8(reason)) {
    return bad_value("--reason takes at most 128 bytes of UTF-8");
  }
  std::string recorded = audit::masked_reason({.reason = reason});
  if (recorded.find_first_of("0123456789") != std::string::npos) return recorded;
  return bad_value(
      "--reason must give the approval's reference, such as DPO-2027-003. The audit trail masks "
      "words without a digit and long numbers, which could identify a patient, so it would not "
      "show "
      "why this export was made");
}

Result<ExportedRows> fetch_export_rows(const Globals& globals, Live& live,
                                       const search::StudyKey& key,
                                       const ExportSelection& selection) {
  auto argument = export_argument(live.directory, key, selection);
  if (!argument) return argument.error();
  ExportedRows exported;
  std::map<std::string, ExportRow> by_exam;
  do {
    const auto page = ask_for_export_page(globals, live, *argument, selection.reason);
    if (!page) return page.error();
    for (const std::vector<std::string>& cells : page->rows)
      by_exam[cells[0]] = typed_export_row(cells);
    if (by_exam.size() > export_rows_max) {
      return Error{Errc::limit_reached,
                   "more than " + std::to_string(export_rows_max) +
                       " exams match. Export shorter periods with --from and --until: the same key "
                       "gives the same pseudonyms"};
    }
    exported.objected += page->objected;
    exported.erased += page->erased;
    (*argument)["page"] = page->next;
  } while (!argument->at("page").is_null());
  const std::vector<std::string> names = export_column_names();
  exported.table = {"exams", {ExportRow(names.begin(), names.end())}};
  for (auto& [exam, row] : by_exam) exported.table.rows.push_back(std::move(row));
  return exported;
}

sheets::Table data_dictionary(const Directory& directory) {
  const search::KnownCodes codes(directory);
  sheets::Table table{"dictionary", {ExportRow{"column", "type", "meaning", "values"}}};
  for (const search::ResearchColumn& column : search::research_columns()) {
    std::string values;
    if (column.allowed)
      values = support::join_filled(column.allowed(codes), search::code_separator);
    table.rows.push_back({std::string(column.name), std::string(search::name_of(column.type)),
                          std::string(column.meaning), std::move(values)});
  }
  return table;
}

}  // namespace vigie::cli
