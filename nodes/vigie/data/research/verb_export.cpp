// vigie export: pseudonymised exams for research and quality work, and the keys of studies.
#include <CLI/CLI.hpp>
#include <filesystem>
#include <iostream>
#include <nlohmann/json.hpp>

#include "nodes/vigie/admin/patient_listing.hpp"
#include "nodes/vigie/data/research/export_rows.hpp"
#include "nodes/vigie/data/research/study_key_file.hpp"
#include "nodes/vigie/data/research/verbs.hpp"
#include "storage/files/files.hpp"

namespace vigie::cli {
namespace {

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
      if (auto kept = data_.commit(); !kept) return kept;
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
    std::cout << (row > 1 ? ",\n" : "")
              << object.dump(-1, ' ', false, Json::error_handler_t::replace);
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
  if (!reason) {
    complain(reason.error());
    return Exit::usage;
  }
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
  auto* verb = app.add_subcommand(
      "export",
      "export pseudonymised exams for a study\nFor the auditor. One row for each finished exam, "
      "without the patients who object. Each row is recorded in the audit trail. See "
      "ops/docs/data-exports.md.");
  auto flags = std::make_shared<ResearchFlags>();
  auto* key = verb->add_option("--pseudonymise,--pseudonymize", flags->key_file,
                               "export with the study's key in this file")
                  ->type_name("KEY");
  verb->add_option("--to", flags->file,
                   "a .csv or .xlsx file to create, with its data dictionary (default: CSV on "
                   "standard output)")
      ->needs(key);
  verb->add_option("--from", flags->selection.from,
                   "first day of the requests, in UTC: 2027-01-31 or 31/01/2027")
      ->needs(key);
  verb->add_option("--until", flags->selection.until, "last day, included")->needs(key);
  verb->add_option("--hospital", flags->selection.hospitals, "only this hospital; may be repeated")
      ->allow_extra_args(false)
      ->needs(key);
  verb->add_option("--reason", flags->selection.reason,
                   "required: the approval's reference, such as DPO-2027-003, for the audit trail")
      ->needs(key);
  auto* new_key = verb->add_option("--new-key", flags->new_key_file,
                                   "generate a study's key into this file (exit 73 if it exists)")
                      ->excludes(key);
  new_key->needs(
      verb->add_option("--study", flags->study, "the name of that study, such as stroke-2027")
          ->needs(new_key));
  verb->add_flag("--dictionary", flags->wants_dictionary,
                 "print the data dictionary, and export nothing")
      ->excludes(key)
      ->excludes(new_key);
  verb->callback([&globals, &code, flags] { code = run_export(globals, *flags); });
}

}  // namespace vigie::cli
