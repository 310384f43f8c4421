#include "actors/host/lookups.hpp"

#include <algorithm>
#include <string>

#include "actors/core/views/hospitals_view.hpp"
#include "actors/core/views/queries.hpp"
#include "actors/host/queries/federation_status.hpp"
#include "actors/host/queries/node_status.hpp"
#include "messages/types/exam_number.hpp"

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

/// Adds the exam that a refused query named, although the reply does not admit that it exists.
void add_refused_exam(const views::View& view, const Query& query, Errc outcome,
                      views::Concerned& concerned) {
  if (query.kind != QueryKind::exam && query.kind != QueryKind::why) return;
  if (const Exam* open = views::find_named(view, query.argument, {})) {
    concerned.exams.push_back(audited(*open));
  } else if (outcome == Errc::unauthorised) {  // after unknown_exam, clients ask the archive
    const auto id = typed_exam_number(view.directory, query.argument);
    if (id) concerned.exams.push_back({*id});
  }
}

/// views::look(), with a record of the exams that it shows, or of the refusal.
Result<Json> audited_look(const Host& host, const views::View& view, const Query& query,
                          const PublicKey& by) {
  views::Concerned concerned;
  Result<Json> reply = views::look(view, query, by, &concerned);
  const Errc outcome = reply ? Errc::ok : reply.error().code;
  if (!reply && concerned.exams.empty()) add_refused_exam(view, query, outcome, concerned);
  if (concerned.exams.empty() && outcome != Errc::unauthorised) return reply;
  auto viewer = views::viewer_of(view, query, by);
  // A concentrator that named a person of another centre is recorded as itself.
  if (!viewer) viewer = views::viewer_of(view, Query{}, by);
  host.audit().record(viewer ? accessor_of(*viewer) : Accessor{},
                      {.what = name_of(query.kind),
                       .exams = concerned.exams,
                       .outcome = outcome,
                       .reason = query.reason,
                       .detail = concerned.is_withheld ? "without patient data" : ""});
  return reply;
}

}  // namespace

Errc admit_query(const Host& host, const Query& query, Now now, const PublicKey& by) {
  const views::View view{host.room().state(), host.directory(), host.fed_now(now)};
  const Result<Json> allowed = audited_look(host, view, query, by);
  return allowed ? Errc::ok : allowed.error().code;
}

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
  Result<Json> told = audited_look(host, view, query, by);
  if (told && query.kind == QueryKind::status) {
    told = node_status(host, now);
    (*told)["hospitals_trying"] = views::hospitals_trying(view, host.hospitals_trying(), by);
  }
  if (told && query.kind == QueryKind::federation) told = federation_status(host, now);
  if (told && query.kind == QueryKind::directory) {
    told = host.directory_query().reply(host.room().directory(), query.argument);
  }
  if (!told) return {{query.query, told.error().code, view.as_of(), true, {}}};
  return pieces(query.query, view.as_of(),
                told->dump(-1, ' ', false, Json::error_handler_t::replace));
}

}  // namespace vigie::actors
