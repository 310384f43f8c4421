#include "nodes/vigie/common/cli.hpp"

#include <fmt/core.h>
#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <csignal>
#include <iostream>
#include <map>
#include <mutex>
#include <nlohmann/json.hpp>
#include <utility>

#include "config/settings/directory_file.hpp"
#include "messages/encoding/encoding.hpp"
#include "messages/replies/roster.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/person_label.hpp"
#include "messages/types/protocol/access.hpp"
#include "nodes/link/curve.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/live_directory.hpp"
#include "nodes/vigie/common/text_input.hpp"

namespace vigie::cli {
namespace fs = std::filesystem;
namespace {

std::atomic<bool> stopped{false};

/// The folder of a federation's clients: where client.toml and people/ are.
fs::path folder_of(const fs::path& client_file) {
  const fs::path folder = client_file.parent_path();
  return folder.filename() == "people" ? folder.parent_path() : folder;
}

Place place_at(const fs::path& file, settings::ClientSettings client,
               std::optional<Directory> directory) {
  Place place{file, std::move(client), std::move(directory), "vigie"};
  if (place.client.person) place.name = place.person(place.client.person);
  return place;
}

Result<Place> read_place(const fs::path& file) {
  auto read = settings::load_client(file);
  if (!read) return read.error();
  const fs::path directory = folder_of(file) / "directory.toml";
  std::error_code none;  // `directory show >directory.toml`: the shell has emptied it
  if (!fs::exists(directory) || fs::file_size(directory, none) == 0) {
    return place_at(file, std::move(*read), std::nullopt);
  }
  auto found = settings::load_directory(directory);
  if (!found) return found.error();
  return place_at(file, std::move(*read), std::move(*found));
}

/// people/*.toml by id.
std::map<std::uint32_t, fs::path> people_of(const fs::path& client_file) {
  std::map<std::uint32_t, fs::path> people;
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator(folder_of(client_file) / "people", ignored)) {
    if (entry.path().extension() != ".toml") continue;
    const std::string stem = entry.path().stem().string();
    const auto digits = std::min(stem.find('-'), stem.size());
    if (digits == 0 || stem.find_first_not_of("0123456789") < digits || digits > 9) continue;
    people.emplace(static_cast<std::uint32_t>(std::stoul(stem.substr(0, digits))), entry.path());
  }
  return people;
}

Error missing_role(QueryKind kind) {
  std::string roles;
  for (std::size_t i = 0; i < role_count; ++i) {
    const auto role = static_cast<Role>(i);
    const bool is_program = role == Role::node || role == Role::gateway || role == Role::board;
    if (is_program || !viewer_of({}, Person{}, Set<Role>::of(role), {}).may_ask(kind)) continue;
    roles.append(roles.empty() ? "" : ", ").append(name_of(role));
  }
  return {Errc::unauthorised, std::string(errc_info(Errc::unauthorised).text) +
                                  (roles.empty() ? "" : "; the roles for it are: " + roles)};
}

}  // namespace

int exit_code(Errc code) {
  switch (code) {
    case Errc::ok:
      return Exit::ok;
    case Errc::not_found:
      return no_input;
    case Errc::locked:
      return cannot_create;
    case Errc::io_error:
    case Errc::disk_full:
      return io_error;
    case Errc::program_fault:
      return software;
    case Errc::bad_configuration:
    case Errc::foreign_folder:
      return configuration;
    case Errc::unauthorised:
    case Errc::reason_required:
    case Errc::unknown_key:
      return no_permission;
    case Errc::unreachable:
      return unavailable;
    default:
      return client::is_temporary(code) ? try_again : refused;
  }
}

int complain(const Error& error) {
  const ErrcInfo info = errc_info(error.code);
  std::cerr << "vigie: " << (error.what.empty() ? std::string(info.text) : error.what) << '\n';
  // What names the place mostly names the remedy too.
  if (error.what.empty() && !info.advice.empty()) {
    std::cerr << "  what to do: " << info.advice << '\n';
  }
  return exit_code(error.code);
}

fs::path Place::folder() const { return folder_of(file); }

std::string Place::exam(ExamId id) const {
  return directory ? exam_number(*directory, id) : std::to_string(id.value);
}

std::string Place::person(PersonId id) const {
  const Person* found = directory ? directory->person(id) : nullptr;
  return found ? person_label(*directory, *found) : (id ? std::to_string(id.value) : std::string());
}

std::string Place::site(SiteId id) const {
  const Site* found = directory ? directory->site(id) : nullptr;
  return found ? found->name : (id ? std::to_string(id.value) : std::string());
}

SiteId Place::site_id(std::string_view site_name) const {
  const Site* found = directory ? directory->site_named(site_name) : nullptr;
  return found ? found->id : SiteId{};
}

Result<Place> open_place(const Globals& globals) {
  std::string file = globals.config;
  if (const char* named = std::getenv("VIGIE_CONFIG"); file.empty() && named) file = named;
  if (file.empty()) {
    return Error{Errc::bad_configuration, "no client file: pass -C FILE or set VIGIE_CONFIG"};
  }
  return read_place(file);
}

Result<Place> place_of(const Globals& globals, const std::string& who) {
  auto here = open_place(globals);
  if (!here) return here.error();
  const std::string wanted = slug(who);
  std::vector<fs::path> exact;
  std::vector<fs::path> partly;
  std::string all;
  for (const auto& [id, file] : people_of(here->file)) {
    const std::string stem = file.stem().string();
    all += "\n  " + stem;
    if (std::to_string(id) == who || stem == who || stem.ends_with("-" + wanted)) {
      exact.push_back(file);
    } else if (stem.find(wanted) != std::string::npos) {
      partly.push_back(file);
    }
  }
  if (exact.size() == 1) return read_place(exact.front());
  if (exact.empty() && partly.size() == 1) return read_place(partly.front());
  const bool several = exact.size() + partly.size() > 1;
  const std::string problem = several ? "matches several people" : "matches nobody";
  return Error{Errc::not_found,
               '"' + who + "\" " + problem + ". There are client files for:" + all};
}

bool is_personal(const Place& place) {
  const bool is_console =
      place.client.role == Role::administrator && place.file.parent_path().filename() != "people";
  return place.client.person && !is_console;
}

Result<std::optional<Place>> who_acts(const Globals& globals, const std::string& named, Role role) {
  auto here = open_place_with_directory(globals);
  if (!here) return here.error();
  const bool is_own = is_personal(*here);
  if (!named.empty()) {
    auto place = place_of(globals, named);
    if (!place) return place.error();
    if (is_own && place->client.person != here->client.person) {
      return Error{Errc::bad_configuration, here->file.string() + " belongs to " + here->name +
                                                ", but --person names " + place->name +
                                                ". Pass only one of them"};
    }
    return std::optional<Place>(std::move(*place));
  }
  if (!is_own) return std::optional<Place>();
  const Person* person = here->directory ? here->directory->person(here->client.person) : nullptr;
  if (person && person->roles.contains(role)) here->client.role = role;
  return std::optional<Place>(std::move(*here));
}

Result<std::vector<Place>> places_with(const Globals& globals, Role role) {
  auto here = open_place(globals);
  if (!here) return here.error();
  std::vector<Place> places;
  for (const auto& [id, file] : people_of(here->file)) {
    auto theirs = settings::load_client(file);  // the directory beside it is read already
    if (!theirs) return theirs.error();
    const Person* person = here->directory ? here->directory->person(theirs->person) : nullptr;
    const bool holds = person && person->roles.contains(role);
    if (theirs->role != role && !holds) continue;
    // A hospital's gateway is no concentrator, and acts only when it is named.
    if (role == Role::gateway && person && person->establishment) continue;
    theirs->role = role;
    places.push_back(place_at(file, std::move(*theirs), here->directory));
  }
  if (!places.empty()) return places;
  if (here->client.role == role) return std::vector<Place>{std::move(*here)};
  return Error{Errc::not_found, "no client file with the role " + std::string(name_of(role)) +
                                    " beside " + here->file.string() + "; pass one with -C"};
}

Result<std::vector<Place>> concentrators(const Globals& globals) {
  return places_with(globals, Role::gateway);
}

Result<std::unique_ptr<client::Client>> make_client(const Globals& globals, const Place& place) {
  auto options = client::options_from(place.client);
  if (!options) return options.error();
  options->name = slug(place.name);
  options->history = globals.history;
  if (!globals.history.empty() && fs::is_directory(globals.history)) {
    options->history = (fs::path(globals.history) / (options->name + ".jsonl")).string();
  }
  return client::Client::make(std::move(*options));
}

void tell_of_keys(const client::Client& client, const Place& place) {
  for (const client::Endpoint& centre : client.changed_keys()) {
    std::cerr << "vigie: " << centre.site << " has a new key. Update " << place.file.string()
              << ", [[centre]] " << centre.site << ":\n  key = \"" << link::to_z85(centre.key)
              << "\"\n";
  }
}

Result<std::unique_ptr<client::Client>> connect(const Globals& globals, const Place& place) {
  auto made = make_client(globals, place);
  if (!made) return made.error();
  client::Client& client = **made;
  const Millis patience = Millis{1000} * globals.patience_s;
  if (client.poll_until([&] { return client.is_connected() || is_stopped(); }, patience) &&
      client.is_connected()) {
    tell_of_keys(client, place);
    return made;
  }
  return Error{Errc::unreachable, "no centre answers:\n" + client.trouble()};
}

Result<Connection> open_connection(const Globals& globals, const std::string& who) {
  auto place = who.empty() ? open_place(globals) : place_of(globals, who);
  auto client = place ? connect(globals, *place) : place.error();
  if (!client) return client.error();
  const Welcome& welcome = (*client)->welcome();
  if (!place->client.person && !welcome.concentrator) place->client.person = welcome.person;
  return Connection{std::move(*place), std::move(*client)};
}

Result<QueryReply> await_reply(client::Client& client, Query query, int timeout_s,
                               bool ends_on_signal) {
  const auto got = std::make_shared<std::optional<QueryReply>>();  // the reply may come too late
  client.send_query(std::move(query), [got](const QueryReply& reply) { *got = reply; });
  const auto is_interrupted = [&] { return ends_on_signal && is_stopped(); };
  client.poll_until([&] { return got->has_value() || is_interrupted(); }, 1_s * timeout_s);
  if (is_interrupted()) return Error{Errc::stopping, "interrupted"};
  if (*got) return std::move(**got);
  return Error{Errc::timeout, fmt::format("no reply in {} s", timeout_s)};
}

std::string refusal_reason(const QueryReply& reply) {
  Json json = Json::parse(reply.json, nullptr, false);
  return json.is_object() && json["error"].is_string() ? printable(json["error"]) : "";
}

Result<Json> ask(const Globals& globals, client::Client& client, QueryKind kind,
                 const std::string& argument, bool linearizable) {
  return ask(globals, client, Query{0, kind, argument, {}, linearizable});
}

Result<Json> ask(const Globals& globals, client::Client& client, const Query& query) {
  const std::string& argument = query.argument;
  const auto got = await_reply(client, query, globals.patience_s);
  if (!got) return got.error();
  if (got->code == Errc::unauthorised && (got->json.empty() || !has_object_argument(query.kind))) {
    return missing_role(query.kind);
  }
  if (got->code != Errc::ok && has_object_argument(query.kind)) {
    // The argument is not repeated, since it may name a patient.
    return Error{got->code,
                 got->json.empty() ? std::string(errc_info(got->code).text) : printable(got->json)};
  }
  if (got->code != Errc::ok) {
    return Error{got->code, argument.empty()
                                ? std::string()
                                : '"' + argument + "\": " + std::string(errc_info(got->code).text)};
  }
  static std::string reported;  // a subcommand may send many queries
  if (!client.news().has_leader && reported != client.welcome().site_name) {
    reported = client.welcome().site_name;
    const char* const what = client.works_alone()
                                 ? " works alone; lists of exams are its local waiting room's, and "
                                   "the shared room's data is as of "
                                 : " is cut off; this is its state as of ";
    std::cerr << "vigie: " << reported << what << clock_text(client.news().since) << '\n';
  }
  Json json = Json::parse(got->json, nullptr, false);
  if (!json.is_object()) return Error{Errc::malformed, "the reply is not valid JSON"};
  return json;
}

Result<client::Session*> attach(const Globals& globals, client::Client& client,
                                client::SessionWish wish, client::SessionHandler handler) {
  using State = client::Session::State;
  const auto why = std::make_shared<Answer>();  // the handler outlives this call
  const auto told = handler.lost;
  handler.lost = [why, told](client::Session& session, const Answer& answer) {
    *why = answer;
    if (told) told(session, answer);
  };
  client::Session& session = client.open(std::move(wish), std::move(handler));
  const auto settled = [&] {
    return session.state() == State::live || session.state() == State::lost || is_stopped();
  };
  client.poll_until(settled, Millis{1000} * globals.patience_s);
  if (session.state() == State::live) return &session;
  const bool lost = session.state() == State::lost;
  client.forget(session);
  if (!lost)
    return Error{Errc::timeout,
                 "the federation did not answer and may have no leader. Nothing was accepted: send "
                 "it again, "
                 "or phone"};
  return Error{why->code, std::string(errc_info(why->code).text) + (why->text.empty() ? "" : ": ") +
                              why->text};
}

Result<void> check_no_desk(const Globals& globals, client::Client& client, const Place& place,
                           Role role) {
  const std::string person = std::to_string(place.client.person.value);
  const auto rows = ask<replies::ReaderList>(globals, client, QueryKind::readers, person);
  if (!rows) return {};  // a session will say what is wrong
  for (const replies::ReaderRow& row : rows->readers) {
    if (row.role != role) continue;
    return Error{Errc::busy, place.name + " has a console or screen open at " + row.door +
                                 ". Run the command there, or add --take to close it"};
  }
  return {};
}

Result<Answer> send(const Globals& globals, client::Client& client, client::Session& session,
                    Command command) {
  const auto got = std::make_shared<std::optional<Answer>>();  // the answer may come too late
  session.send(std::move(command), [got](const Answer& answer) { *got = answer; });
  if (client.poll_until([&] { return got->has_value(); }, 1_s * globals.patience_s)) return **got;
  return Error{Errc::timeout,
               "no reply in " + std::to_string(globals.patience_s) +
                   " s. The command may have been applied; repeating an order or a report is safe"};
}

Result<Answer> send_once(const Globals& globals, client::Client& client, client::SessionWish wish,
                         Command command) {
  const auto session = attach(globals, client, std::move(wish));
  if (!session) return session.error();
  auto answer = send(globals, client, **session, std::move(command));
  (void)send(globals, client, **session, Detach{});  // if this fails, the lease ends the session
  return answer;
}

Result<Answer> accepted(Result<Answer> answer) {
  if (answer && answer->code != Errc::ok) return Error{answer->code, answer->text};
  return answer;
}

namespace {

/// Replaces the control characters of which `is_meant` is true, each by a space.
template <class Is>
std::string without_controls(std::string text, const Is& is_meant) {
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto c = static_cast<unsigned char>(text[i]);
    if (c == 0x7f || (c < 0x20 && is_meant(text[i]))) text[i] = ' ';
    const bool is_c1 = c == 0xc2 && i + 1 < text.size() &&
                       static_cast<unsigned char>(text[i + 1]) < 0xa0;  // U+0080 to U+009F
    if (is_c1) text[i] = text[i + 1] = ' ';
  }
  return text;
}

}  // namespace

std::string on_one_line(std::string text) {
  return without_controls(std::move(text), [](char) { return true; });
}

std::string printable(std::string text) {
  return without_controls(std::move(text),
                          [](char c) { return c != '\n' && c != '\t' && c != '\a'; });
}

namespace {

std::mutex telling;
std::function<void(const std::string&)> shown_through;

}  // namespace

void show_through(std::function<void(const std::string&)> screen) {
  std::lock_guard lock(telling);
  shown_through = std::move(screen);
}

void tell(const Globals& globals, const Json& json, const std::string& text) {
  const std::string line =
      globals.json ? replies::json_text(json) : with_local_times(printable(text));
  std::lock_guard lock(telling);
  if (shown_through) return shown_through(line);
  std::cout << line << '\n' << std::flush;
}

void print_json(const Json& json) {
  std::cout << json.dump(2, ' ', false, Json::error_handler_t::replace) << '\n';
}

void print_line(const std::string& text) { std::cout << printable(text) << '\n'; }

bool is_stopped() { return stopped; }

void catch_signals() {
  std::signal(SIGINT, [](int) { stopped = true; });
  std::signal(SIGTERM, [](int) { stopped = true; });
  std::signal(SIGPIPE, SIG_IGN);
}

void print_table(const std::vector<std::vector<std::string>>& rows) {
  write_table(std::cout, rows);
}

void write_table(std::ostream& out, const std::vector<std::vector<std::string>>& rows) {
  const auto shown = encoding::character_count;
  std::vector<std::size_t> widths;
  for (const auto& row : rows) {
    widths.resize(std::max(widths.size(), row.size()));
    for (std::size_t i = 0; i < row.size(); ++i)
      widths[i] = std::max(widths[i], shown(printable(row[i])));
  }
  for (const auto& row : rows) {
    std::string line;
    for (std::size_t i = 0; i < row.size(); ++i) {
      const std::string cell = printable(row[i]);
      line += cell + std::string(widths[i] - shown(cell) + 2, ' ');
    }
    out << line.substr(0, line.find_last_not_of(' ') + 1) << '\n';
  }
}

std::optional<std::string> typed_line(bool& ended) {
  static std::string typed;
  for (auto end = typed.find('\n'); true; end = typed.find('\n')) {
    if (end != std::string::npos) {
      std::string line = typed.substr(0, end);
      typed.erase(0, end + 1);
      return line;
    }
    pollfd in{STDIN_FILENO, POLLIN, 0};
    if (::poll(&in, 1, 0) <= 0) return std::nullopt;
    char bytes[1024];
    const ssize_t n = ::read(STDIN_FILENO, bytes, sizeof bytes);
    if (n <= 0) {
      ended = typed.empty();
      return ended ? std::nullopt : std::optional(std::exchange(typed, {}));
    }
    typed.append(bytes, static_cast<std::size_t>(n));
  }
}

}  // namespace vigie::cli
