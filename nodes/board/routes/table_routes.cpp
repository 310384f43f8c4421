// POST imports/preview, POST imports/apply and GET exports/FILE. Spreadsheets are read and written
// on a thread of their own, and never stored: applying sends the files again, with the version of
// the directory that the preview was made from.
#include <sodium.h>

#include <algorithm>
#include <optional>
#include <utility>
#include <variant>

#include "messages/support/text.hpp"
#include "nodes/board/exams/form.hpp"
#include "nodes/board/json/request_parameters.hpp"
#include "nodes/board/json/timestamps.hpp"
#include "nodes/board/routes/route.hpp"
#include "nodes/board/routes/whole_directory.hpp"
#include "nodes/office/tables/export.hpp"
#include "nodes/office/tables/import.hpp"
#include "nodes/office/tables/typed_values.hpp"

namespace vigie::board {
namespace {

constexpr std::size_t table_jobs_waiting_max = 8;

using SharedDirectory = std::shared_ptr<const Directory>;

struct TableService {
  explicit TableService(Loop& loop) : worker(loop) {}
  WholeDirectory directory;
  Worker worker;

  /// Runs `work` on the worker, and then `done` if the login is still valid.
  template <class T>
  void run(const Call& call, std::function<T()> work, std::function<void(const Call&, T)> done) {
    if (worker.waiting() >= table_jobs_waiting_max) return call.refuse_queue_full();
    worker.ask<T>(std::move(work), call.if_logged_in(std::move(done)));
  }
};

struct ImportRequest {
  std::vector<tables::ImportFile> files;
  tables::ImportOptions options;
  std::optional<std::uint32_t> version;  ///< to apply it to; nothing: a preview
  bool allows_removals = false;
};

std::optional<tables::ImportFile> uploaded_file(const Json& file) {
  if (!file.is_object() || !file.value("name", Json()).is_string()) return std::nullopt;
  const auto content = file.find("content");
  if (content == file.end() || !content->is_string()) return std::nullopt;
  auto bytes = support::from_base64(content->get_ref<const std::string&>());
  if (!bytes) return std::nullopt;
  return tables::ImportFile{file.value("name", ""), std::move(*bytes)};
}

Result<ImportRequest> import_request_in(const Json& body, bool applies) {
  ImportRequest request;
  const Json into = body.value("into", Json());
  if (into != "directory" && into != "roster") {
    return field_error("into", "must be \"directory\" or \"roster\"");
  }
  request.options.subject = into == "roster" ? tables::Subject::roster : tables::Subject::directory;
  request.options.only_adds = body.value("only_add", false);
  request.options.discards_swaps = body.value("discard_swaps", false);
  request.options.replaces_all_centres = body.value("all_centres", false);
  request.options.allows_renames = body.value("rename", false);
  request.options.centres = body.value("sites", std::vector<std::string>());
  request.options.blocks = body.value("blocks", std::vector<std::string>());
  request.allows_removals = body.value("allow_removals", false);
  if (body.contains("from") || body.contains("to")) {
    const auto period =
        tables::typed_days("from", body.value("from", ""), "to", body.value("to", ""));
    if (!period) return period.error();
    request.options.period = *period;
  }
  if (applies) request.version = id_in(body.value("version", Json()));
  if (request.version == 0U) return field_error("version", "must be the version of the preview");
  const auto files = body.find("files");
  const bool is_list = files != body.end() && files->is_array() && !files->empty();
  if (!is_list) return field_error("files", "must be a list of files");
  for (const Json& file : *files) {
    auto read = uploaded_file(file);
    if (!read) return field_error("files", "must each have a name, and a content in base64");
    request.files.push_back(std::move(*read));
  }
  return request;
}

/// Role::none: the user may not import that.
Role import_role(Set<Role> roles, tables::Subject subject) {
  if (roles.contains(Role::administrator)) return Role::administrator;
  if (subject == tables::Subject::directory) return Role::none;
  if (roles.contains(Role::duty_head)) return Role::duty_head;
  return roles.contains(Role::site_lead) ? Role::site_lead : Role::none;
}

using CommandOrRefusal = std::variant<Command, sheets::Message>;

CommandOrRefusal requested_command(const Directory& directory, const ImportRequest& request) {
  const auto plan = tables::plan_import(directory, request.files, request.options);
  if (!plan.has_effect()) {
    return sheets::Message{"The files have errors or change nothing: see the preview.",
                           "Les fichiers ont des erreurs ou ne changent rien : voyez l'aperçu."};
  }
  if (plan.removals_to_confirm > 0 && !request.allows_removals) {
    return sheets::Message{
        "Nothing was imported: the preview's removals need consent (allow_removals).",
        "Rien n'a été importé : les retraits de l'aperçu doivent être confirmés (allow_removals)."};
  }
  return tables::import_command(directory, plan, request.options.role);
}

void send_import(const Call& call, Role role, CommandOrRefusal command) {
  if (const auto* refusal = std::get_if<sheets::Message>(&command)) {
    return call.refuse(400, "bad_value", refusal->english.c_str(), refusal->french.c_str());
  }
  reply_when_answered(call, [&](const client::Done& done, const std::function<void()>&) {
    UserConnection& connection = *call.user.connection;
    // Only the connection calls this function. The board's names would otherwise lag by a minute.
    const auto refresh = [&names = call.board.names, &connection, done](const Answer& answer) {
      done(answer);
      if (answer.code == Errc::ok) names.fetch(connection, [] {});
    };
    connection.send(role, std::get<Command>(std::move(command)), refresh);
  });
}

void plan_import_on(TableService& service, const Call& call, const SharedDirectory& directory,
                    const std::shared_ptr<ImportRequest>& request) {
  tables::ImportOptions& options = request->options;
  const Person* person = directory->person(call.user.person);
  options.now = utc_now();
  options.own_centre = person ? person->site : SiteId{};
  if (!request->version) {
    return service.run<std::string>(
        call,
        [request, directory, language = language_of(call.request)] {
          const auto plan = tables::plan_import(*directory, request->files, request->options);
          return json_text(tables::preview_of(plan, directory->version, language));
        },
        [](const Call& resumed, std::string json) { resumed.answer_text(std::move(json)); });
  }
  if (request->version != directory->version) {
    return call.refuse(
        409, "stale",
        "The directory or the roster has changed since the preview. Nothing was imported.",
        "L'annuaire ou le tableau de garde a changé depuis l'aperçu. Rien n'a été importé.");
  }
  service.run<CommandOrRefusal>(
      call, [request, directory] { return requested_command(*directory, *request); },
      [role = options.role](const Call& resumed, CommandOrRefusal command) {
        send_import(resumed, role, std::move(command));
      });
}

void import_files(TableService& service, const Call& call, bool applies) {
  auto read = import_request_in(call.body, applies);
  if (!read) return call.reply(field_refusal(call.request, read.error()));
  const auto request = std::make_shared<ImportRequest>(std::move(read).value());
  request->options.role = import_role(call.roles(), request->options.subject);
  if (request->options.role == Role::none) {
    return call.refuse(
        403, "unauthorised",
        "An administrator imports the directory; a duty head or site lead may import a roster.",
        "L'annuaire s'importe par un administrateur ; le tableau de garde, aussi par un chef de "
        "garde ou de site.");
  }
  const Call without_files{call.board, call.kept, call.request, call.reply, call.user, {}, {}};
  service.directory.fetch(
      without_files, [&service, request](const Call& resumed, const SharedDirectory& directory) {
        plan_import_on(service, resumed, directory, request);
      });
}

/// Empty: no spreadsheet has that name.
std::vector<tables::TableKind> exported_tables(const std::string& name) {
  using tables::TableKind;
  if (name == "directory.xlsx") return {TableKind::people, TableKind::hospitals};
  if (name == "people.csv") return {TableKind::people};
  if (name == "hospitals.csv") return {TableKind::hospitals};
  if (name == "roster.xlsx" || name == "roster.csv") return {TableKind::shifts};
  return {};
}

void send_download(const Call& call, Result<std::string> bytes) {
  call.answer_file(call.rest, std::move(bytes));
}

void export_file(TableService& service, const Call& call) {
  tables::ExportOptions options{exported_tables(call.rest)};
  if (options.tables.empty() && call.rest != "my-shifts.ics") {
    return call.refuse(404, "not_found", "There is no such export.", "Cet export n'existe pas.");
  }
  const std::string language = call.request.value("language");
  options.format = sheets::format_of(call.rest).value_or(sheets::Format::csv);
  options.language = language.empty()   ? language_of(call.request)
                     : language == "en" ? Language::english
                                        : Language::french;
  service.directory.fetch(call, [&service, options](const Call& resumed,
                                                    const SharedDirectory& directory) {
    const auto write = [directory, options, reader = resumed.user.person]() -> Result<std::string> {
      if (!options.tables.empty()) return tables::export_tables(*directory, options);
      return tables::export_calendar(*directory, reader, utc_now(), options.language);
    };
    service.run<Result<std::string>>(resumed, write, send_download);
  });
}

/// The node decides who may download the list of people, and records it.
void export_if_allowed(TableService& service, const Call& call) {
  if (!std::ranges::contains(exported_tables(call.rest), tables::TableKind::people)) {
    return export_file(service, call);
  }
  Query download{0, QueryKind::directory, {}, {}};
  download.is_download = true;
  call.ask(download, [&service](const Call& resumed, Json&) { export_file(service, resumed); });
}

}  // namespace

void add_table_routes(Routes& routes, Services& board) {
  const auto service = std::make_shared<TableService>(board.loop);
  routes.add("POST", "imports/preview",
             [service](const Call& call) { import_files(*service, call, false); });
  routes.add("POST", "imports/apply",
             [service](const Call& call) { import_files(*service, call, true); });
  routes.add("GET", "exports/{name}",
             [service](const Call& call) { export_if_allowed(*service, call); });
}

}  // namespace vigie::board
