// What the verbs of `vigie` share: global flags, exit codes of sysexits.h, the configuration, one
// line per thing that happened, stopping at a signal.
#pragma once

#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "config/settings/client_file.hpp"
#include "messages/replies/reply.hpp"
#include "messages/types/base/result.hpp"
#include "messages/types/directory.hpp"
#include "nodes/client/client.hpp"

namespace CLI {
class App;
}

namespace vigie::cli {

using replies::Json;

/// sysexits.h, by what the caller can do.
enum Exit : int {
  ok = 0,
  usage = 64,        ///< wrong flags
  refused = 65,      ///< the federation said no; or damaged data
  no_input = 66,     ///< no such file
  unavailable = 69,  ///< no centre answers, or no service
  software = 70,
  cannot_create = 73,
  io_error = 74,
  try_again = 75,  ///< degraded, or not now
  no_permission = 77,
  configuration = 78,
};
int exit_code(Errc code);
/// Prints `vigie: what` and what to do on standard error. @return the exit code
int complain(const Error& error);

struct Globals {
  std::string config;   ///< client.toml
  bool json = false;    ///< machine-readable output
  std::string history;  ///< file, or folder for verbs with several clients; empty: none
  int patience_s = 10;  ///< for a connection and an answer
};

/// Where a client acts from: its file, and the directory beside it, if there is one, for names.
struct Place {
  std::filesystem::path file;
  settings::ClientSettings client;
  std::optional<Directory> directory;
  std::string name = "vigie";  ///< of the person, for histories and lines

  /// Where client.toml, people/ and, in a demonstration, the sites' folders are.
  std::filesystem::path folder() const;
  std::string exam(ExamId id) const;
  std::string person(PersonId id) const;
  std::string site(SiteId id) const;
  SiteId site_id(std::string_view site_name) const;
};

/// Reads -C or VIGIE_CONFIG. @errors bad_configuration: none named; not_found and so on.
Result<Place> open_place(const Globals& globals);
/// The place of a person: `people/ID-name.toml` beside the client file. @param who id, name, or a
/// part of the name that only one has. @errors not_found: lists who there is.
Result<Place> place_of(const Globals& globals, const std::string& who);
/// Does its client file act for one person and nobody else? An administrator's beside people/ is a
/// console: whoever is in there can be named from it.
bool is_personal(const Place& place);
/// Who acts in `role`: whom the command line names, else whom a personal client file is of;
/// nothing: the verb may choose among people/.
/// @param named Of --person; empty: nobody.
/// @errors bad_configuration: the client file is of somebody else; as place_of().
Result<std::optional<Place>> who_acts(const Globals& globals, const std::string& named, Role role);
/// All people with one of `role`, by id.
Result<std::vector<Place>> places_with(const Globals& globals, Role role);
/// The concentrators of all centres.
Result<std::vector<Place>> concentrators(const Globals& globals);

/// A client of `place`, connected. @errors unreachable: why each centre was not.
Result<std::unique_ptr<client::Client>> connect(const Globals& globals, const Place& place);
struct Connection {
  Place place;
  std::unique_ptr<client::Client> client;
};
/// Connects as `who` (see place_of()) or, if that is empty, as the client file's owner.
Result<Connection> open_connection(const Globals& globals, const std::string& who = {});
/// Says on standard error which centres have other keys by now than `place` names.
void tell_of_keys(const client::Client& client, const Place& place);
/// As connect(), but without waiting: the client goes on trying.
Result<std::unique_ptr<client::Client>> make_client(const Globals& globals, const Place& place);
/// Sends a query and waits. A refusal is a reply too. @errors timeout; stopping.
Result<QueryReply> await_reply(client::Client& client, Query query, int timeout_s,
                               bool ends_on_signal = false);
/// The reason that an audit or patient query gives with a refusal; empty if there is none.
std::string refusal_reason(const QueryReply& reply);
/// Asks and waits. @errors the reply's code; timeout.
Result<Json> ask(const Globals& globals, client::Client& client, QueryKind kind,
                 const std::string& argument, bool linearizable = false);
/// The same for a query with a reason.
Result<Json> ask(const Globals& globals, client::Client& client, const Query& query);
/// The same, for a struct of messages/replies. Its texts are not printable() yet.
template <class Reply>
Result<Reply> ask(const Globals& globals, client::Client& client, const Query& query) {
  const auto json = ask(globals, client, query);
  if (!json) return json.error();
  return replies::read<Reply>(*json);
}
template <class Reply>
Result<Reply> ask(const Globals& globals, client::Client& client, QueryKind kind,
                  const std::string& argument = {}, bool linearizable = false) {
  return ask<Reply>(globals, client, Query{0, kind, argument, {}, linearizable});
}
/// Opens a session and waits until it is attached. @errors the answer's code.
Result<client::Session*> attach(const Globals& globals, client::Client& client,
                                client::SessionWish wish, client::SessionHandler handler = {});
/// A session from here would close the desk at which `place`'s person sits in that role.
/// @errors busy: he does.
Result<void> check_no_desk(const Globals& globals, client::Client& client, const Place& place,
                           Role role);
/// Sends and waits. @errors timeout.
Result<Answer> send(const Globals& globals, client::Client& client, client::Session& session,
                    Command command);

/// Sends one command in a session of its own, and detaches, because an open session would count as
/// a console. @errors as attach() and send().
Result<Answer> send_once(const Globals& globals, client::Client& client, client::SessionWish wish,
                         Command command);
/// Turns a refusal into an error.
Result<Answer> accepted(Result<Answer> answer);

/// `text` without what would steer a terminal (C0 and C1 controls) but for line ends, tabs and the
/// bell: hospitals and reports write what they like.
std::string printable(std::string text);
/// printable(), without these either.
std::string on_one_line(std::string text);
/// One line on standard output for each thing that happened; any thread. `json` when asked for,
/// else `text`, printable() and with_local_times().
void tell(const Globals& globals, const Json& json, const std::string& text);
/// Prints the whole output of a query with `--json`, indented.
void print_json(const Json& json);
/// Prints printable() text and a line end.
void print_line(const std::string& text);
/// What is told goes to `screen` instead, on which somebody types; empty: to standard output again.
void show_through(std::function<void(const std::string& text)> screen);

/// True after SIGINT or SIGTERM, once catch_signals() was called.
bool is_stopped();
void catch_signals();

/// A table: columns as wide as needed, the first row is the header. Cells are made printable().
void write_table(std::ostream& out, const std::vector<std::vector<std::string>>& rows);
/// On standard output.
void print_table(const std::vector<std::vector<std::string>>& rows);

/// A line typed by the user, if there is one already; `ended` at the end of input, after the last
/// one, whether that has an end or not.
std::optional<std::string> typed_line(bool& ended);

// The verbs: each adds its subcommand; `code` is the exit code when it has run.
void add_demo(CLI::App& app, Globals& globals, int& code);
void add_init(CLI::App& app, Globals& globals, int& code);
void add_key(CLI::App& app, Globals& globals, int& code);
void add_look(CLI::App& app, Globals& globals, int& code);
void add_clock(CLI::App& app, Globals& globals, int& code);
void add_lexicon(CLI::App& app, Globals& globals, int& code);
void add_doctor(CLI::App& app, Globals& globals, int& code);
void add_submit(CLI::App& app, Globals& globals, int& code);
void add_hospital(CLI::App& app, Globals& globals, int& code);
void add_regulate(CLI::App& app, Globals& globals, int& code);
void add_acquire(CLI::App& app, Globals& globals, int& code);
void add_read(CLI::App& app, Globals& globals, int& code);
void add_duty(CLI::App& app, Globals& globals, int& code);
void add_lead(CLI::App& app, Globals& globals, int& code);
void add_handover(CLI::App& app, Globals& globals, int& code);
void add_roster(CLI::App& app, Globals& globals, int& code);
void add_incidents(CLI::App& app, Globals& globals, int& code);
void add_resend(CLI::App& app, Globals& globals, int& code);
void add_figures(CLI::App& app, Globals& globals, int& code);
void add_finding(CLI::App& app, Globals& globals, int& code);
void add_watch(CLI::App& app, Globals& globals, int& code);
void add_token(CLI::App& app, Globals& globals, int& code);
void add_patient(CLI::App& app, Globals& globals, int& code);
void add_audit(CLI::App& app, Globals& globals, int& code);
void add_search(CLI::App& app, Globals& globals, int& code);
void add_journal(CLI::App& app, Globals& globals, int& code);
void add_site(CLI::App& app, Globals& globals, int& code);
void add_level(CLI::App& app, Globals& globals, int& code);
void add_directory(CLI::App& app, Globals& globals, int& code);
void add_feed(CLI::App& app, Globals& globals, int& code);
void add_backup(CLI::App& app, Globals& globals, int& code);
void add_recover(CLI::App& app, Globals& globals, int& code);
void add_restore(CLI::App& app, Globals& globals, int& code);

}  // namespace vigie::cli
