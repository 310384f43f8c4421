// vigie export: pseudonymised exams for research and quality work, and the keys of studies.
#include <sodium/randombytes.h>

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "actors/core/search/research/columns.hpp"
#include "actors/core/search/research/study_key.hpp"
#include "actors/core/search/words.hpp"
#include "messages/replies/statistics.hpp"
#include "messages/support/text.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/base/utf8.hpp"
#include "nodes/audit/masking.hpp"
#include "nodes/office/sheets/table.hpp"
#include "nodes/office/tables/typed_values.hpp"
#include "nodes/vigie/admin/patient_listing.hpp"
#include "nodes/vigie/common/live_directory.hpp"
#include "nodes/vigie/common/options.hpp"
#include "nodes/vigie/data/subcommands.hpp"
#include "storage/files/files.hpp"

namespace vigie::cli {
namespace {

// The file that holds a study's key:
//
//   study stroke-2027
//   secret 64-HEXADECIMAL-DIGITS

constexpr std::uintmax_t study_key_bytes_max = 1024;

Error unusable_study_key(Errc code, const std::string& cause) {
  return {code, cause + "\nGenerate a key with: vigie export --new-key FILE --study NAME"};
}

/// Generates a secret and writes it with mode 0600.
/// @errors bad_value: the study's name. As files::NewFile: an existing file is never replaced.
Result<search::StudyKey> create_study_key(const std::filesystem::path& file,
                                          const std::string& study) {
  search::StudyKey::Secret secret{};
  randombytes_buf(secret.data(), secret.size());
  auto key = search::StudyKey::of(study, secret);
  if (!key) return key;
  files::NewFile written;
  if (const auto begun = written.begin(file); !begun) return begun.error();
  written.out() << "study " << key->study() << "\nsecret " << key->secret_text() << '\n';
  if (const auto committed = written.commit(); !committed) return committed.error();
  return key;
}

/// @errors not_found. bad_value: the file is malformed, other users can read it, or its secret is
/// weak.
Result<search::StudyKey> read_study_key(const std::filesystem::path& file) {
  namespace fs = std::filesystem;
  std::error_code ignored;
  const fs::file_status status = fs::status(file, ignored);
  std::ifstream in;
  if (fs::is_regular_file(status)) in.open(file);
  if (!in.is_open()) {  // the argument is not repeated, since it may be a secret
    return unusable_study_key(
        Errc::not_found, "KEY is not a readable file; it names a study's key file, not a password");
  }
  std::string study_label, study, secret_label, secret, rest;
  if (fs::file_size(file, ignored) <= study_key_bytes_max) {
    in >> study_label >> study >> secret_label >> secret >> rest;
  }
  if (study_label != "study" || secret_label != "secret" || !rest.empty()) {
    return unusable_study_key(Errc::bad_value, file.string() + ": not a study's key file");
  }
  auto key = search::StudyKey::of(study, secret);
  if (!key) return unusable_study_key(Errc::bad_value, file.string() + ": " + key.error().what);
  if ((status.permissions() & (fs::perms::group_all | fs::perms::others_all)) != fs::perms::none) {
    return bad_value(file.string() + ": other users have access to this key; run chmod 600 on it");
  }
  return key;
}

struct ExportSelection {
  std::string from, until;  ///< days in UTC, both included; empty: no limit
  std::vector<std::string> hospitals;
  std::string reason;
};

struct ExportedRows {
  /// Sorted by pseudonym, because the archive's order would tell when each exam ended.
  sheets::Table table;
  std::size_t objected = 0, erased = 0;  ///< exams that were left out

  std::size_t count() const { return table.rows.size() - 1; }
};

/// The rows are held in memory, at about 1.3 kB each.
constexpr std::size_t export_rows_max = 400'000;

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
  const std::string text = replies::json_text(argument);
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
                 "`vigie export --pseudonymise` needs the role `auditor`, for each hospital: pass "
                 "an auditor's client file with -C"};
  }
  if (!page || is_export_page(*page)) return page;
  return Error{Errc::malformed, "the node exports other columns; use the `vigie` of its release"};
}

/// What the audit trail will keep of `reason`. @errors bad_value: no reference would be left.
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

/// @errors The node's refusal. limit_reached: more than export_rows_max. malformed: the node has
/// other columns than this program.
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

/// One row for each column of the export. Its lists of codes are those of `directory`.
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

struct ResearchFlags {
  std::string key_file, new_key_file, study, file;
  bool wants_dictionary = false;
  ExportSelection selection;
};

/// The files of one export. They are begun first, so that a wrong path exports and records nothing.
class ResearchFiles {
 public:
  Result<void> begin(const std::string& name) {
    const auto format = sheets::format_of(name);
    if (!format) return bad_value("--to: the file's name must end with .csv or .xlsx");
    if (auto begun = data_.begin(name); !begun || *format == sheets::Format::xlsx) return begun;
    dictionary_name_ = std::filesystem::path(name).replace_extension(".dictionary.csv").string();
    return dictionary_.begin(dictionary_name_);
  }

  Result<void> write(sheets::Table rows, sheets::Table dictionary) {
    if (!dictionary_name_.empty()) {
      data_.out() << sheets::write_csv(rows, sheets::CsvStyle::plain);
      dictionary_.out() << sheets::write_csv(dictionary, sheets::CsvStyle::plain);
      if (auto committed = data_.commit(); !committed) return committed;
      return dictionary_.commit();
    }
    std::vector<sheets::Table> tables;
    tables.push_back(std::move(rows));
    tables.push_back(std::move(dictionary));
    const auto workbook = sheets::write_xlsx(tables);
    if (!workbook) return workbook.error();
    data_.out() << *workbook;
    return data_.commit();
  }

  /// Empty: the dictionary is a worksheet.
  const std::string& dictionary_name() const { return dictionary_name_; }

 private:
  files::NewFile data_, dictionary_;
  std::string dictionary_name_;
};

/// As CSV, or with --json as a list of objects.
void print_research_table(const Globals& globals, const sheets::Table& table) {
  if (!globals.json) {
    std::cout << sheets::write_csv(table, sheets::CsvStyle::plain) << std::flush;
    return;
  }
  std::cout << '[';
  for (std::size_t row = 1; row < table.rows.size(); ++row) {
    Json object = Json::object();
    for (std::size_t i = 0; i < table.rows[row].size(); ++i) {
      Json& value = object[std::get<std::string>(table.rows[0][i])];
      if (const auto* text = std::get_if<std::string>(&table.rows[row][i])) value = *text;
      if (const auto* number = std::get_if<std::int64_t>(&table.rows[row][i])) value = *number;
    }
    std::cout << (row > 1 ? ",\n" : "") << replies::json_text(object);
  }
  std::cout << "]\n" << std::flush;
}

int generate_study_key(const Globals& globals, const ResearchFlags& flags) {
  const auto key = create_study_key(flags.new_key_file, flags.study);
  if (!key) return complain(key.error());
  tell(globals,
       {{"file", flags.new_key_file}, {"study", key->study()}, {"key", key->fingerprint()}},
       flags.new_key_file + ": key " + key->fingerprint() + " of the study " + key->study() +
           ". Use it for this study only, and never give it to those who receive the data.");
  return Exit::ok;
}

int print_data_dictionary(const Globals& globals) {
  const auto live = ask_for_directory(globals, false);
  if (!live) return complain(live.error());
  print_research_table(globals, data_dictionary(live->directory));
  return Exit::ok;
}

std::string research_summary(const ExportedRows& rows, const search::StudyKey& key) {
  return "exams exported for the study " + key.study() + ": " + std::to_string(rows.count()) +
         ". Left out: " + std::to_string(rows.objected) + " of patients who object, " +
         std::to_string(rows.erased) + " erased.\nPseudonymised data is still personal data.";
}

int export_pseudonymised(const Globals& globals, const ResearchFlags& flags) {
  const auto reason = recorded_reason(flags.selection.reason);
  if (!reason) return complain(reason.error()), Exit::usage;
  const auto key = read_study_key(flags.key_file);
  if (!key) return complain(key.error());
  catch_signals();
  ResearchFiles files;
  if (!flags.file.empty()) {
    if (const auto begun = files.begin(flags.file); !begun) return complain(begun.error());
  }
  auto live = connect_as_auditor(globals);
  if (!live) return complain(live.error());
  auto rows = fetch_export_rows(globals, *live, *key, flags.selection);
  if (!rows) return complain(rows.error());
  const std::string summary = research_summary(*rows, *key);
  if (*reason != flags.selection.reason) {
    std::cerr << "vigie: the audit trail records the reason as \"" << on_one_line(*reason)
              << "\"\n";
  }
  if (flags.file.empty()) {
    print_research_table(globals, rows->table);
    if (!std::cout) return complain({Errc::io_error, "cannot write to standard output"});
    std::cerr << "vigie: " << summary << '\n';
    return Exit::ok;
  }
  const std::string& dictionary = files.dictionary_name();
  const Json result = {
      {"file", flags.file},     {"dictionary", dictionary.empty() ? flags.file : dictionary},
      {"study", key->study()},  {"key", key->fingerprint()},
      {"exams", rows->count()}, {"objected", rows->objected},
      {"erased", rows->erased}};
  const auto written = files.write(std::move(rows->table), data_dictionary(live->directory));
  if (!written) return complain(written.error());
  tell(globals, result,
       flags.file + (dictionary.empty() ? "" : " and " + dictionary) + ": " + summary);
  return Exit::ok;
}

int run_export(const Globals& globals, const ResearchFlags& flags) {
  if (!flags.new_key_file.empty()) return generate_study_key(globals, flags);
  if (flags.wants_dictionary) return print_data_dictionary(globals);
  if (!flags.key_file.empty()) return export_pseudonymised(globals, flags);
  complain(bad_value(
      "give --pseudonymise KEY, --new-key FILE or --dictionary; see vigie export --help"));
  return Exit::usage;
}

}  // namespace

void add_export(CLI::App& app, Globals& globals, int& code) {
  auto* subcommand = app.add_subcommand(
      "export",
      "export pseudonymised exams for a study\nFor the auditor. One row for each finished exam, "
      "without the patients who object. Each row is recorded in the audit trail. See "
      "ops/docs/data-exports.md.");
  auto* flags = set_handler(*subcommand, globals, code, run_export);
  auto* key = subcommand
                  ->add_option("--pseudonymise,--pseudonymize", flags->key_file,
                               "export with the study's key in this file")
                  ->type_name("KEY");
  subcommand
      ->add_option("--to", flags->file,
                   "a .csv or .xlsx file to create, with its data dictionary (default: CSV on "
                   "standard output)")
      ->needs(key);
  subcommand
      ->add_option("--from", flags->selection.from,
                   "first day of the requests, in UTC: 2027-01-31 or 31/01/2027")
      ->needs(key);
  subcommand->add_option("--until", flags->selection.until, "last day, included")->needs(key);
  subcommand
      ->add_option("--hospital", flags->selection.hospitals, "only this hospital; may be repeated")
      ->allow_extra_args(false)
      ->needs(key);
  subcommand
      ->add_option("--reason", flags->selection.reason,
                   "required: the approval's reference, such as DPO-2027-003, for the audit trail")
      ->needs(key);
  auto* new_key = subcommand
                      ->add_option("--new-key", flags->new_key_file,
                                   "generate a study's key into this file (exit 73 if it exists)")
                      ->excludes(key);
  new_key->needs(
      subcommand->add_option("--study", flags->study, "the name of that study, such as stroke-2027")
          ->needs(new_key));
  subcommand
      ->add_flag("--dictionary", flags->wants_dictionary,
                 "print the data dictionary, and export nothing")
      ->excludes(key)
      ->excludes(new_key);
}

}  // namespace vigie::cli
