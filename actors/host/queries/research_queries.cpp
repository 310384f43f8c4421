#include "actors/host/queries/research_queries.hpp"

#include <memory>
#include <utility>

#include "actors/core/search/research/research_page.hpp"
#include "actors/core/views/queries.hpp"
#include "storage/journal/journal.hpp"

namespace vigie::actors {
namespace {

constexpr std::string_view research_access = "research_export";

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

}  // namespace

void ResearchQueries::answer(Now now, AskedQuery asked) {
  if (asked.query.refused != Errc::ok) return refuse(now, asked, {asked.query.refused, {}});
  if (room_.state().local_room() != 0) {  // it knows neither the archive nor the objections
    return refuse(now, asked,
                  {Errc::no_leader, "this centre works alone; export after its return"});
  }
  auto request = search::parse_research_request(asked.query.argument, directory());
  if (!request) return refuse(now, asked, request.error());
  if (!archives_.is_complete()) {
    return refuse(now, asked, {Errc::busy, "this centre is still fetching closed exams"});
  }
  auto page =
      std::make_shared<search::ResearchPage>(room_.state(), directory(), std::move(*request));
  if (page->is_of_room()) {
    page->add_room_exams(room_.state());
    return send(now, asked, *page);
  }
  background_.run(std::move(asked), [this, page](QuerySources& sources) {
    return [this, page, filled = fill_research_page(sources.archive, *page)](
               Now at, const AskedQuery& query) {
      filled ? send(at, query, *page) : refuse(at, query, filled.error());
    };
  });
}

void ResearchQueries::send(Now now, const AskedQuery& asked, const search::ResearchPage& page) {
  const auto viewer =
      views::viewer_of({room_.state(), directory(), shell_.now(now)}, asked.query, asked.key);
  if (!viewer) return refuse(now, asked, viewer.error());
  if (!viewer->may_ask(QueryKind::research)) return refuse(now, asked, {Errc::unauthorised, {}});
  const search::ResearchReply reply = page.reply(room_.state());
  const search::StudyKey& key = page.request().key;
  const std::string detail = "study=" + key.study() + " key=" + key.fingerprint();
  shell_.audit.record(accessor_of(*viewer), {.what = research_access,
                                             .exams = reply.shown,
                                             .reason = asked.query.reason,
                                             .detail = detail});
  shell_.audit.flush();
  if (shell_.audit.is_failing()) {
    return background_.refuse(asked, Errc::io_error,
                              "this centre cannot write its audit trail, so it exports nothing");
  }
  background_.reply(asked, reply.json);
}

void ResearchQueries::refuse(Now now, const AskedQuery& asked, const Error& error) {
  const views::View view{room_.state(), directory(), shell_.now(now)};
  if (const auto viewer = views::viewer_of(view, asked.query, asked.key)) {
    shell_.audit.record(
        accessor_of(*viewer),
        {.what = research_access, .outcome = error.code, .reason = asked.query.reason});
  }
  background_.refuse(asked, error.code, error.what);
}

}  // namespace vigie::actors
