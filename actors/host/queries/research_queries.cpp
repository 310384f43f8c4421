// QueryKind::research: one page of a pseudonymised export for each query.
#include <fmt/core.h>

#include <memory>
#include <utility>

#include "actors/core/room/visibility.hpp"
#include "actors/core/search/research/research_page.hpp"
#include "actors/host/queries/node_view.hpp"
#include "actors/host/queries/query_call.hpp"
#include "storage/journal/journal.hpp"

namespace vigie::actors {
namespace {

/// It reads the archive instead of the search index, which may be incomplete.
Result<void> fill_research_page(const storage::Journal& archive, search::ResearchPage& page) {
  Result<bool> goes_on = true;
  const auto visit = [&](const storage::ArchiveRecord& record) {
    goes_on = page.add_record(record.index, record.exam, record.bytes, [&]() -> Result<bool> {
      const auto latest = archive.archived(record.exam);
      if (!latest) return latest.error();
      return !*latest || (*latest)->index <= record.index;
    });
    return goes_on && *goes_on;
  };
  const search::ResearchCursor& from = page.request().page;
  if (auto scanned = archive.scan_archive_from(from.index, from.exam, visit); !scanned)
    return scanned;
  return goes_on ? Result<void>{} : goes_on.error();
}

QueryAnswer research_reply(const QueryCall& call, const search::ResearchPage& page) {
  const search::ResearchReply reply = page.reply(call.view.state);
  const search::StudyKey& key = page.request().key;
  const std::string detail = fmt::format("study={} key={}", key.study(), key.fingerprint());
  return call.reply(reply.json, {.exams = reply.shown, .detail = detail});
}

}  // namespace

QueryOutcome answer_research(const QueryCall& call) {
  const views::View& view = call.view;
  if (view.state.local_room() != 0) {  // it knows neither the archive nor the objections
    return call.refuse({Errc::no_leader, "this centre works alone; export after its return"});
  }
  auto request = search::parse_research_request(call.query.argument, view.directory);
  if (!request) return call.refuse(request.error());
  if (!room::states_reference(call.query.reason)) return call.refuse({Errc::reason_required, {}});
  if (const EstablishmentId own = call.viewer.hospital) {
    for (const EstablishmentId asked : request->hospitals) {
      if (asked != own) return call.refuse_hospital(asked);
    }
    request->hospitals = {own};
  }
  if (!call.node->archives.is_complete()) {
    return call.refuse({Errc::busy, "this centre is still fetching closed exams"});
  }
  auto page =
      std::make_shared<search::ResearchPage>(view.state, view.directory, std::move(*request));
  if (page->is_of_room()) {
    page->add_room_exams(view.state);
    return research_reply(call, *page);
  }
  return QueryWork{[page](QuerySources& sources) -> QueryStep {
    return [page, filled = fill_research_page(sources.archive, *page)](const QueryCall& later) {
      return filled ? research_reply(later, *page) : later.refuse(filled.error());
    };
  }};
}

}  // namespace vigie::actors
