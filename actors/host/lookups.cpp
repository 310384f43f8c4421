#include "actors/host/lookups.hpp"

#include <algorithm>
#include <string>

#include "actors/core/views/hospitals_view.hpp"
#include "actors/core/views/queries.hpp"
#include "actors/host/node_status.hpp"

namespace vigie::actors {
namespace {

using views::Json;

constexpr std::size_t piece_bytes = 48 * 1024;

std::vector<QueryReply> pieces(std::uint64_t query, LogIndex as_of, const std::string& text) {
  std::vector<QueryReply> replies;
  std::size_t at = 0;
  do {
    const std::size_t size = std::min(piece_bytes, text.size() - at);
    replies.push_back({query, Errc::ok, as_of, at + size == text.size(), text.substr(at, size)});
    at += size;
  } while (at < text.size());
  return replies;
}

}  // namespace

std::vector<QueryReply> answer_query(const Host& host, const Query& query, Now now,
                                     const PublicKey& by) {
  views::View view{host.room().state(), host.directory(), host.fed_now(now)};
  if (query.kind == QueryKind::incidents || query.kind == QueryKind::kept) {
    view.kept = host.kept_reports();
    for (const Site& site : host.directory().sites) {
      const bool is_member = site.id == host.settings().self || host.peers().contains(site.id);
      if (is_member && !host.is_in_service(site.id)) view.silent.push_back(site.id);
    }
  }
  Result<Json> told = views::look(view, query, by);
  if (told && query.kind == QueryKind::status) {
    told = node_status(host, now);
    (*told)["hospitals_trying"] = views::hospitals_trying(view, host.hospitals_trying(), by);
  }
  if (told && query.kind == QueryKind::directory) {
    told = host.directory_query().reply(host.room().directory(), query.argument);
  }
  if (!told) return {{query.query, told.error().code, view.as_of(), true, {}}};
  return pieces(query.query, view.as_of(),
                told->dump(-1, ' ', false, Json::error_handler_t::replace));
}

}  // namespace vigie::actors
