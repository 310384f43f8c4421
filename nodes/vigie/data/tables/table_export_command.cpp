
#include "config/settings/directory_file.hpp"
#include "nodes/office/tables/columns/reader_index.hpp"
#include "nodes/office/tables/export.hpp"
#include "nodes/office/tables/typed_values.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/live_directory.hpp"
#include "nodes/vigie/common/options.hpp"
#include "nodes/vigie/data/subcommands.hpp"
#include "storage/files/files.hpp"

namespace vigie::cli {
namespace {

struct TableExportFlags {
  tables::Subject subject = tables::Subject::directory;
  std::string file, directory_file;
  std::string table, centre, first_day, last_day, reader;
  Language language = Language::french;

  bool is_calendar() const { return subject == tables::Subject::roster && file.ends_with(".ics"); }
};

/// Empty: the flags fit together.
std::string export_misuse(const TableExportFlags& flags) {
  const bool is_roster = flags.subject == tables::Subject::roster;
  const auto format = sheets::format_of(flags.file);
  if (flags.is_calendar()) {
    const bool is_filtered = !(flags.centre + flags.first_day + flags.last_day).empty();
    return is_filtered ? "a calendar has all shifts of one reader: pass only --reader" : "";
  }
  if (!format)
    return is_roster ? "FILE must end in .xlsx, .csv or .ics" : "FILE must end in .xlsx or .csv";
  if (!flags.reader.empty()) {
    return "--reader is for an .ics file: importing one reader's rows would remove the others' "
           "shifts";
  }
  if (!is_roster && format == sheets::Format::csv && flags.table.empty()) {
    return "a CSV file holds one table: add --table people or --table hospitals";
  }
  return {};
}

Result<std::optional<calendar::LocalTime>> export_day(const char* option,
                                                      const std::string& typed) {
  if (typed.empty()) return std::optional<calendar::LocalTime>();
  const auto day = tables::typed_day(option, typed);
  if (!day) return day.error();
  return std::optional(*day);
}

Result<std::string> spreadsheet_bytes(const Directory& directory, const TableExportFlags& flags) {
  using tables::TableKind;
  tables::ExportOptions options{{}, *sheets::format_of(flags.file), flags.language};
  for (const TableKind kind : {TableKind::people, TableKind::hospitals}) {
    if (flags.table.empty() || flags.table == tables::name_of(kind)) options.tables.push_back(kind);
  }
  if (flags.subject == tables::Subject::roster) options.tables = {TableKind::shifts};
  const auto first_day = export_day("--from", flags.first_day),
             last_day = export_day("--to", flags.last_day);
  if (!first_day || !last_day) return (first_day ? last_day : first_day).error();
  options.first_day = *first_day;
  options.last_day = *last_day;
  const auto centre = tables::typed_centre(directory, "--site", flags.centre);
  if (!centre) return centre.error();
  if (!centre->empty()) options.centre = directory.site_named(*centre)->id;
  return tables::export_tables(directory, options);
}

/// @param own The client file's person, whose calendar it is without --reader.
Result<std::string> calendar_bytes(const Directory& directory, const TableExportFlags& flags,
                                   PersonId own) {
  const Person* owner = directory.person(own);
  const bool is_own = flags.reader.empty() && owner && owner->roles.contains(Role::reader);
  if (flags.reader.empty() && !is_own)
    return bad_value("pass --reader, with a name or RPPS number");
  const auto found =
      is_own ? std::vector{owner} : tables::ReaderIndex(directory).matches(flags.reader);
  if (found.empty())
    return bad_value("no reader has the name or RPPS number \"" + flags.reader + '"');
  if (found.size() > 1) {
    return bad_value("several readers are named \"" + flags.reader +
                     "\": pass the RPPS number, such as " + found[0]->rpps + " or " +
                     found[1]->rpps);
  }
  return tables::export_calendar(directory, found.front()->id, utc_now(), flags.language);
}

Result<std::string> exported_bytes(const Globals& globals, const TableExportFlags& flags) {
  const auto bytes_of = [&](const Directory& directory, PersonId own) {
    return flags.is_calendar() ? calendar_bytes(directory, flags, own)
                               : spreadsheet_bytes(directory, flags);
  };
  if (!flags.directory_file.empty()) {
    const auto directory = settings::load_directory(flags.directory_file);
    return directory ? bytes_of(*directory, {}) : directory.error();
  }
  const auto live = ask_for_directory(globals, false);
  if (!live) return live.error();
  if (flags.subject == tables::Subject::directory && flags.table != "hospitals") {
    Query download{0, QueryKind::directory, {}, {}};
    download.is_download = true;
    const auto reply = await_reply(*live->client, download, globals.patience_s);
    if (!reply) return reply.error();
    if (reply->code != Errc::ok) {
      return Error{reply->code, "exporting people needs an administrator's client file (-C)"};
    }
  }
  return bytes_of(live->directory, live->place.client.person);
}

int export_table_file(const Globals& globals, const TableExportFlags& flags) {
  if (const std::string misuse = export_misuse(flags); !misuse.empty()) {
    complain(bad_value(misuse));
    return Exit::usage;
  }
  const auto bytes = exported_bytes(globals, flags);
  if (!bytes) return complain(bytes.error());
  files::NewFile file;
  if (const auto begun = file.begin(flags.file); !begun) return complain(begun.error());
  file.out() << *bytes;
  if (const auto committed = file.commit(); !committed) return complain(committed.error());
  tell(globals, {{"file", flags.file}, {"bytes", bytes->size()}}, "wrote " + flags.file);
  return Exit::ok;
}

}  // namespace

void add_table_export(CLI::App& parent, tables::Subject subject, Globals& globals, int& code) {
  const bool is_roster = subject == tables::Subject::roster;
  CLI::App& subcommand = *parent.add_subcommand(
      "export", std::string(is_roster ? "export shifts as a spreadsheet or a calendar"
                                      : "export people and hospitals as a spreadsheet") +
                    "\nImporting the spreadsheet changes nothing. An existing file is never "
                    "overwritten. See ops/docs/spreadsheets.md.");
  const auto flags = std::make_shared<TableExportFlags>();
  flags->subject = subject;
  add_required(subcommand, "FILE", flags->file,
               is_roster ? "a new .xlsx or .csv file, or .ics for one reader's calendar"
                         : "a new .xlsx or .csv file");
  subcommand.add_option("--directory", flags->directory_file,
                        "read this directory.toml instead of the live federation");
  add_language_option(subcommand, flags->language, "language of the headings and values");
  if (is_roster) {
    subcommand.add_option("--from", flags->first_day,
                          "only shifts that begin on or after this day");
    subcommand.add_option("--to", flags->last_day, "only shifts that begin on or before this day");
    subcommand.add_option("--site", flags->centre, "only the shifts of this centre");
    subcommand.add_option(
        "--reader", flags->reader,
        "whose calendar: a name or RPPS number (default: the client file's owner)");
  } else {
    subcommand.add_option("--table", flags->table, "only this table; needed for a CSV file")
        ->check(CLI::IsMember({"people", "hospitals"}));
  }
  subcommand.callback([&globals, &code, flags] { code = export_table_file(globals, *flags); });
}

}  // namespace vigie::cli
