// The routes under drafts/. Reads go through the disk thread too, so that they see
// every write that was requested before them.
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
#include "ops/telemetry/log.hpp"

namespace vigie::board {
namespace {

/// Used on the disk thread only.
using DraftStore = std::shared_ptr<Drafts>;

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
  return {
      {"exam", draft.key.subject},
      {"kind", draft.key.kind},
      {"revision", draft.revision},
      {"content", draft.content},
      {"kept_at", draft.stored_at.value != 0 ? Json(support::iso_utc(draft.stored_at)) : Json()}};
}

/// A conflict carries the stored draft, so that the page can show both texts.
WebAnswer draft_refusal(const WebRequest& request, const Error& error, const Draft& stored) {
  if (error.code != Errc::stale) return refusal(request, error);
  return refusal(request, 409, "stale", "this draft was changed in another window",
                 "ce brouillon a été modifié dans une autre fenêtre",
                 {{"draft", draft_json(stored)}});
}

void list_drafts(const DraftStore& store, const Call& call) {
  const auto list = [store, author = call.user.keys, kind = draft_kind_in(call.request)] {
    Json rows = Json::array();
    for (const Draft& draft : store->list(author, kind)) rows.push_back(draft_json(draft));
    return good({{"drafts", std::move(rows)}});
  };
  call.board.disk.ask<WebAnswer>(list, call.reply);
}

void get_draft(const DraftStore& store, const Call& call) {
  const auto wanted = draft_request(call.request, call.rest);
  if (!wanted) return call.refuse(wanted.error());
  const auto get = [store, author = call.user.keys, key = wanted->key] {
    return good(draft_json(store->get(author, key)));
  };
  call.board.disk.ask<WebAnswer>(get, call.reply);
}

/// Only storing depends on the role: a person who has lost theirs can still read and delete.
void put_draft(const DraftStore& store, const Call& call) {
  const bool knows_roles = call.directory().version != 0;
  if (knows_roles && (call.roles().bits & drafting_roles.bits) == 0) {
    return call.refuse(403, "unauthorised", "your roles have no drafts",
                       "vos rôles n'ont pas de brouillons");
  }
  const auto wanted = draft_request(call.request, call.rest);
  if (!wanted) return call.refuse(wanted.error());
  const auto put = [store, author = call.user.keys, draft = *wanted, content = call.body,
                    request = call.kept] {
    const auto stored = store->put(author, draft.key, content, draft.revision, utc_now());
    if (!stored) return draft_refusal(*request, stored.error(), store->get(author, draft.key));
    return good(
        {{"code", "ok"},
         {"revision", stored->revision},
         {"kept_at", support::iso_utc(stored->stored_at.value ? stored->stored_at : utc_now())}});
  };
  call.board.disk.ask<WebAnswer>(put, call.reply);
}

void delete_draft(const DraftStore& store, const Call& call) {
  const auto wanted = draft_request(call.request, call.rest);
  if (!wanted) return call.refuse(wanted.error());
  const auto remove = [store, author = call.user.keys, draft = *wanted, request = call.kept] {
    const auto removed = store->remove(author, draft.key, draft.revision);
    if (!removed) return draft_refusal(*request, removed.error(), store->get(author, draft.key));
    return good({{"code", "ok"}, {"revision", 0}});
  };
  call.board.disk.ask<WebAnswer>(remove, call.reply);
}

void expire_drafts(const DraftStore& store, Services& board, BootTime& last_run) {
  // An upgrade deletes nothing until an administrator sets a retention period.
  if (board.names.directory()->rules.keep_closed == 0) return;
  const BootTime now = client::boot_now();
  if (last_run && now - last_run < draft_expiry_interval) return;
  last_run = now;
  board.disk.ask<Result<std::size_t>>(
      [store] { return store->expire(utc_now()); },
      [](const Result<std::size_t>& count) {
        if (!count)
          return telemetry::log_error("drafts_not_expired", {{"why", count.error().what}});
        if (*count > 0) telemetry::log_info("drafts_expired", {{"count", *count}});
      });
}

}  // namespace

void add_draft_routes(Routes& routes, Services& board) {
  const auto drafts = std::make_shared<Drafts>(board.settings.data / "drafts");
  routes.add("GET", "drafts", std::bind_front(list_drafts, drafts));
  routes.add("GET", "drafts/{name}", std::bind_front(get_draft, drafts));
  routes.add("PUT", "drafts/{name}", std::bind_front(put_draft, drafts));
  routes.add("DELETE", "drafts/{name}", std::bind_front(delete_draft, drafts));
  routes.every_second.emplace_back([drafts, &board, last_run = BootTime{}]() mutable {
    expire_drafts(drafts, board, last_run);
  });
}

}  // namespace vigie::board
