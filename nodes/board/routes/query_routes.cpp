// The user, the directory, the labels, and the node's queries that the board only passes on.
#include <fmt/core.h>

#include <algorithm>
#include <memory>

#include "actors/core/views/feeds_view.hpp"
#include "messages/replies/incidents.hpp"
#include "messages/support/timestamps.hpp"
#include "messages/types/protocol/access.hpp"
#include "messages/workflow/labels.hpp"
#include "nodes/board/exams/annotations.hpp"
#include "nodes/board/http/gzip.hpp"
#include "nodes/board/json/directory_json.hpp"
#include "nodes/board/json/patient_json.hpp"
#include "nodes/board/json/timestamps.hpp"
#include "nodes/board/routes/route.hpp"
#include "nodes/board/store/vault.hpp"

namespace vigie::board {
namespace {

void add_login_state(Json& me, const Call& call) {
  const Login* login = call.board.logins.requests.login(call.request);
  const KnownAccount* known = login ? call.board.logins.account_of(*login) : nullptr;
  const SyncState& state = call.board.logins.sync().state();
  const bool is_french = language_of(call.request) == Language::french;
  me["has_account"] = known != nullptr;
  me["second_factor"] = {{"required", call.board.logins.second_factor.is_required()},
                         {"totp", known && !known->account.totp.empty()},
                         {"oidc", known && known->account.uses_provider}};
  me["recovery"] = {{"codes_left", known ? known->account.recovery.unused.size() : 0},
                    {"was_used", login && login->used_recovery_code}};
  me["accounts"] = {{"state", state.name}, {"text", is_french ? state.french : state.english}};
  if (!login || !login->has_ticket()) return;
  call.board.logins.records.add_ticket(me, *login);
  me["lock_after_ms"] = login->lock_after.value;
  me["boards"] = Json::array();
  for (const auto& [site, url] : call.board.settings.other_boards) {
    me["boards"].push_back({{"site", site}, {"url", url}});
  }
}

void get_me(const Call& call) {
  const Directory& directory = call.directory();
  if (!directory.version) {
    const auto retry = [](const Call& resumed) {
      resumed.directory().version ? get_me(resumed) : resumed.refuse({Errc::no_leader, ""});
    };
    return call.board.names.fetch(*call.user.connection, call.if_logged_in(retry));
  }
  const Person* person = directory.person(call.user.person);
  const Establishment* hospital = person ? directory.establishment(person->establishment) : nullptr;
  Json me = {{"name", call.user_name()},
             {"person", std::to_string(call.user.person.value)},
             {"roles", role_names(call.roles())},
             {"establishment", hospital ? hospital->name : std::string()},
             {"site", call.board.settings.site},
             {"federation", call.board.settings.federation},
             {"lock_after_ms", call.board.settings.lock_after.value},
             {"draft_key", browser_key(call.user.keys.secret_key)},
             {"now", support::iso_utc(utc_now())}};
  add_login_state(me, call);
  call.answer(me);
}

void get_directory(DirectoryJson& texts, const Call& call) {
  const Directory& directory = call.directory();
  const Person* person = directory.person(call.user.person);
  const Viewer viewer = person ? viewer_of(directory, *person, call.roles(), utc_now()) : Viewer{};
  if (directory.version && !viewer.may_ask(QueryKind::directory)) {
    return call.refuse({Errc::unauthorised, {}});  // as the node would
  }
  const std::string of = call.request.value("of");
  if (!of.empty() && of != "screens")
    return call.refuse(bad_value("of: " + of + ": must be screens, or omitted"));
  constexpr auto managers =
      Set<Role>::of(Role::administrator, Role::duty_head, Role::site_lead, Role::support);
  const bool manages = (viewer.roles.bits & managers.bits) != 0 ||
                       (viewer.roles.contains(Role::auditor) && !viewer.hospital);
  const auto full = manages ? DirectoryForm::whole : DirectoryForm::without_credentials;
  DirectoryJson::Text& text =
      texts.text(call.board.names.directory(), of.empty() ? full : DirectoryForm::screens);
  call.reply(json_answer(call.request, text.plain, text.gzip));
}

void get_seen(const Call& call) {
  Json marks = Json::array();
  for (const Mark mark : call.board.logins.sync().marks().seen(call.user.keys.public_key)) {
    marks.push_back(fmt::format("{:016x}", mark));
  }
  call.answer({{"marks", marks}});
}

void add_seen(const Call& call) {
  const auto texts = call.body.at("marks").get<std::vector<std::string>>();
  const auto is_mark = [](const std::string& text) { return parse_mark(text).has_value(); };
  if (texts.size() > 500 || !std::ranges::all_of(texts, is_mark)) {
    return call.refuse(bad_value("marks: at most 500, each of 16 hexadecimal digits"));
  }
  AccountSync& sync = call.board.logins.sync();
  const PublicKey& user = call.user.keys.public_key;
  for (const std::string& text : texts) {
    const Mark mark = *parse_mark(text);
    if (!sync.marks().find(user, MarkKind::seen, mark))
      sync.marks().add(user, MarkKind::seen, mark, utc_now());
  }
  sync.save_marks();
  call.board.logins.records.once_stored(call.reply)(ok_answer());
}

void get_labels(const Call& call) {
  static const std::string plain = dumped(presentation::labels_json());
  static std::string gzip;
  call.reply(json_answer(call.request, plain, gzip));
}

void get_status(const Call& call) {
  call.ask({0, QueryKind::status, {}, {}}, [](const Call& resumed, Json& status) {
    status["now"] = support::iso_utc(utc_now());
    resumed.answer(status);
  });
}

void get_feeds(const Call& call) {
  const Query query{0, QueryKind::incidents, std::string(views::feeds_argument), {}};
  call.ask(query, [](const Call& resumed, Json& reply) {
    const auto incidents = replies::read<replies::Incidents>(reply);
    resumed.answer(
        replies::to_json(replies::FeedList{utc_now(), incidents.feeds, incidents.deliveries}));
  });
}

void get_studies(const Call& call) {
  const std::string hospital = call.request.value("establishment");
  const std::string argument = hospital.empty() ? "" : dumped({{"establishment", hospital}});
  call.ask({0, QueryKind::studies, argument, {}}, [](const Call& resumed, Json& studies) {
    studies["now"] = support::iso_utc(utc_now());
    open_payloads(studies);
    resumed.answer(studies);
  });
}

void get_reader(const Call& call) {
  call.ask_raw({0, QueryKind::reader, {}, {}}, [](const Call& resumed, const QueryReply& reply) {
    if (!reply.reader) return resumed.refuse(reply.error());
    ReaderState state = *reply.reader;
    state.at = std::max(state.at, FedTime{utc_now().value});
    resumed.answer(reader_json(resumed.board.schema, state));
  });
}

}  // namespace

void add_query_routes(Routes& routes, Services& board) {
  const auto texts = std::make_shared<DirectoryJson>(board.schema);
  routes.add("GET", "me", get_me);
  routes.add("GET", "directory", [texts](const Call& call) {
    const auto reply = [texts](const Call& current) { get_directory(*texts, current); };
    // An administrator must see their own change at once.
    if (!call.roles().contains(Role::administrator) || !call.user.connection->is_up())
      return reply(call);
    call.board.names.fetch(*call.user.connection, call.if_logged_in(reply));
  });
  routes.add("GET", "labels", get_labels);
  routes.add("GET", "reader", get_reader);
  routes.add("GET", "seen", get_seen);
  routes.add("POST", "seen", add_seen);
  routes.add("GET", "status", get_status);
  routes.add("GET", "why/{name}", [](const Call& call) { call.relay(QueryKind::why, call.rest); });
  const auto add_relay = [&](std::string_view path, QueryKind kind) {
    routes.add("GET", path,
               [kind](const Call& call) { call.relay(kind, call.request.value("of")); });
  };
  add_relay("readers", QueryKind::readers);
  add_relay("roster", QueryKind::roster);
  add_relay("figures", QueryKind::aggregates);
  routes.add("GET", "incidents", [](const Call& call) { call.relay(QueryKind::incidents, {}); });
  routes.add("GET", "kept", [](const Call& call) { call.relay(QueryKind::kept, {}); });
  routes.add("GET", "feeds", get_feeds);
  routes.add("GET", "studies", get_studies);
  // The node decides who can confirm that the centre works alone, and records it.
  routes.add("GET", "local", [](const Call& call) { call.relay(QueryKind::local, "{}"); });
  routes.add("POST", "local/confirm",
             [](const Call& call) { call.relay(QueryKind::local, R"({"confirm":true})"); });
  routes.add("POST", "local/return",
             [](const Call& call) { call.relay(QueryKind::local, R"({"return":true})"); });
}

}  // namespace vigie::board
