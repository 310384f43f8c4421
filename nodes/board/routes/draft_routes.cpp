// The routes under drafts/, and phrases. Reads go through the disk thread too, so that they see every write
// that was requested before them.
#include <cstdint>
#include <functional>
#include <limits>
#include <memory>
#include <optional>
#include <utility>

#include "messages/support/timestamps.hpp"
#include "nodes/board/json/request_parameters.hpp"
#include "nodes/board/json/timestamps.hpp"
#include "nodes/board/routes/route.hpp"
#include "nodes/board/store/drafts.hpp"
#include "nodes/board/store/phrases.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::board {
namespace {

// GET and PUT phrases: the person's own phrases and report templates.

Json phrases_json(const Draft& stored) {
  Json json = {
      {"revision", stored.revision}, {"phrases", Json::array()}, {"templates", Json::array()}};
  if (stored.content.is_object()) json.update(stored.content);
  return json;
}

/// @param store Used on the disk thread only.
void get_phrases(const std::shared_ptr<Drafts>& store, const Call& call) {
  const auto get = [store, author = call.user.keys] {
    return good(phrases_json(store->get(author, phrases_key)));
  };
  call.board.disk.ask<WebAnswer>(get, call.reply);
}

void put_phrases(const std::shared_ptr<Drafts>& store, const Call& call) {
  const bool knows_roles = call.directory().version != 0;
  if (knows_roles && !call.roles().contains(Role::reader)) {
    return call.reply(refusal(call.request, 403, "unauthorised", "only readers have phrases",
                              "seuls les radiologues ont des phrases types"));
  }
  constexpr std::size_t unreadable = std::numeric_limits<std::size_t>::max();
  const std::uint64_t revision = number_in(call.request.value("revision"), unreadable);
  if (revision == unreadable) {
    return call.refuse(bad_value("revision: the number that GET phrases returned"));
  }
  if (const auto fault = fault_in_phrases(call.body)) {
    return call.reply(
        refusal(call.request, 400, "bad_value", fault->english.c_str(), fault->french.c_str()));
  }
  const Json content = {{"phrases", call.body.at("phrases")},
                        {"templates", call.body.at("templates")}};
  const auto put = [store, author = call.user.keys, content, revision, request = call.kept] {
    const auto stored = store->put(author, phrases_key, content, revision, utc_now());
    if (stored) return good(phrases_json(*stored));
    if (stored.error().code != Errc::stale) return refusal(*request, stored.error());
    return refusal(*request, 409, "stale", "your phrases were changed in another window",
                   "vos phrases ont été modifiées dans une autre fenêtre");
  };
  call.board.disk.ask<WebAnswer>(put, call.reply);
}

void add_phrase_routes(Routes& routes, Services& board) {
  const auto store = std::make_shared<Drafts>(board.settings.data / "phrases");
  routes.add("GET", "phrases", [store](const Call& call) { get_phrases(store, call); });
  routes.add("PUT", "phrases", [store](const Call& call) { put_phrases(store, call); });
}

/// The roles whose screens have a text field that is saved.
constexpr auto drafting_roles =
    Set<Role>::of(Role::requester, Role::technologist, Role::regulator, Role::assistant,
                  Role::reader, Role::duty_head, Role::support);
constexpr Millis draft_expiry_interval{3'600'000};

struct DraftRequest {
  DraftKey key;
  std::optional<std::uint64_t> revision;
};

std::string draft_kind_in(const WebRequest& request) {
  const std::string kind = request.value("kind");
  return kind.empty() ? std::string(report_draft) : kind;
}

Result<DraftRequest> draft_request(const WebRequest& request, const std::string& subject) {
  DraftRequest wanted{{subject, draft_kind_in(request)}, std::nullopt};
  if (const auto checked = check(wanted.key); !checked) return checked.error();
  if (!request.query.contains("revision")) return wanted;
  constexpr std::size_t unreadable = std::numeric_limits<std::size_t>::max();
  wanted.revision = number_in(request.value("revision"), unreadable);
  if (*wanted.revision == unreadable) return bad_value("revision: a number, 0 for a new draft");
  return wanted;
}

Json draft_json(const Draft& draft) {
  return {{"exam", draft.key.subject},
          {"kind", draft.key.kind},
          {"revision", draft.revision},
          {"content", draft.content},
          {"kept_at", draft.kept_at.value != 0 ? Json(support::iso_utc(draft.kept_at)) : Json()}};
}

/// A conflict carries the stored draft, so that the page can show both texts.
WebAnswer draft_refusal(const WebRequest& request, const Error& error, const Draft& stored) {
  if (error.code != Errc::stale) return refusal(request, error);
  WebAnswer answer = refusal(request, 409, "stale", "this draft was changed in another window",
                             "ce brouillon a été modifié dans une autre fenêtre");
  Json body = Json::parse(answer.body);
  body["draft"] = draft_json(stored);
  answer.body = dumped(body);
  return answer;
}

class DraftRoutes {
 public:
  explicit DraftRoutes(Services& board) : board_(board), drafts_(board.settings.data / "drafts") {}
  void list_drafts(const Call& call);
  void get_draft(const Call& call);
  void put_draft(const Call& call);
  void delete_draft(const Call& call);
  void expire_drafts();

 private:
  Services& board_;
  Drafts drafts_;  ///< used on the disk thread only
  BootTime drafts_expired_;
};

void DraftRoutes::list_drafts(const Call& call) {
  const auto list = [this, author = call.user.keys, kind = draft_kind_in(call.request)] {
    Json rows = Json::array();
    for (const Draft& draft : drafts_.list(author, kind)) rows.push_back(draft_json(draft));
    return good({{"drafts", std::move(rows)}});
  };
  board_.disk.ask<WebAnswer>(list, call.reply);
}

void DraftRoutes::get_draft(const Call& call) {
  const auto wanted = draft_request(call.request, call.rest);
  if (!wanted) return call.refuse(wanted.error());
  const auto get = [this, author = call.user.keys, key = wanted->key] {
    return good(draft_json(drafts_.get(author, key)));
  };
  board_.disk.ask<WebAnswer>(get, call.reply);
}

/// Only storing depends on the role: a person who has lost theirs can still read and delete.
void DraftRoutes::put_draft(const Call& call) {
  const bool knows_roles = board_.names.directory()->version != 0;
  if (knows_roles && (call.roles().bits & drafting_roles.bits) == 0) {
    return call.reply(refusal(call.request, 403, "unauthorised", "your roles have no drafts",
                              "vos rôles n'ont pas de brouillons"));
  }
  const auto wanted = draft_request(call.request, call.rest);
  if (!wanted) return call.refuse(wanted.error());
  const auto put = [this, author = call.user.keys, draft = *wanted, content = call.body,
                    request = call.kept] {
    const auto stored = drafts_.put(author, draft.key, content, draft.revision, utc_now());
    if (!stored) return draft_refusal(*request, stored.error(), drafts_.get(author, draft.key));
    return good(
        {{"code", "ok"},
         {"revision", stored->revision},
         {"kept_at", support::iso_utc(stored->kept_at.value ? stored->kept_at : utc_now())}});
  };
  board_.disk.ask<WebAnswer>(put, call.reply);
}

void DraftRoutes::delete_draft(const Call& call) {
  const auto wanted = draft_request(call.request, call.rest);
  if (!wanted) return call.refuse(wanted.error());
  const auto remove = [this, author = call.user.keys, draft = *wanted, request = call.kept] {
    const auto removed = drafts_.remove(author, draft.key, draft.revision);
    if (!removed) return draft_refusal(*request, removed.error(), drafts_.get(author, draft.key));
    return good({{"code", "ok"}, {"revision", 0}});
  };
  board_.disk.ask<WebAnswer>(remove, call.reply);
}

void DraftRoutes::expire_drafts() {
  // An upgrade deletes nothing until an administrator sets a retention period.
  if (board_.names.directory()->rules.keep_closed == 0) return;
  const BootTime now = client::boot_now();
  if (drafts_expired_ && now - drafts_expired_ < draft_expiry_interval) return;
  drafts_expired_ = now;
  board_.disk.ask<Result<std::size_t>>(
      [this] { return drafts_.expire(utc_now()); },
      [](const Result<std::size_t>& count) {
        if (!count)
          return telemetry::log_error("drafts_not_expired", {{"why", count.error().what}});
        if (*count > 0) telemetry::log_info("drafts_expired", {{"count", *count}});
      });
}

}  // namespace

void add_draft_routes(Routes& routes, Services& board) {
  const auto drafts = std::make_shared<DraftRoutes>(board);
  routes.add("GET", "drafts", std::bind_front(&DraftRoutes::list_drafts, drafts));
  routes.add("GET", "drafts/{name}", std::bind_front(&DraftRoutes::get_draft, drafts));
  routes.add("PUT", "drafts/{name}", std::bind_front(&DraftRoutes::put_draft, drafts));
  routes.add("DELETE", "drafts/{name}", std::bind_front(&DraftRoutes::delete_draft, drafts));
  routes.every_second.emplace_back([drafts] { drafts->expire_drafts(); });
  add_phrase_routes(routes, board);
}

}  // namespace vigie::board
