#include "nodes/board/routes/phrase_routes.hpp"

#include <cstdint>
#include <limits>
#include <memory>

#include "nodes/board/json/request_parameters.hpp"
#include "nodes/board/json/timestamps.hpp"
#include "nodes/board/store/phrases.hpp"

namespace vigie::board {
namespace {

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

}  // namespace

void add_phrase_routes(Routes& routes, Services& board) {
  const auto store = std::make_shared<Drafts>(board.settings.data / "phrases");
  routes.add("GET", "phrases", [store](const Call& call) { get_phrases(store, call); });
  routes.add("PUT", "phrases", [store](const Call& call) { put_phrases(store, call); });
}

}  // namespace vigie::board
