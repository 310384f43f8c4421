#include "actors/host/queries/exam_lists.hpp"

#include <utility>

#include "actors/core/views/exam_list.hpp"
#include "actors/core/views/queries.hpp"

namespace vigie::actors {
namespace {

/// A shorter list takes a few milliseconds at most, and should not wait behind a search.
constexpr std::size_t rows_on_room_thread_max = 100;

std::string list_text(const views::View& view, const views::ExamList& list, const Viewer& viewer) {
  return views::exam_list_json(view, list, viewer)
      .dump(-1, ' ', false, views::Json::error_handler_t::replace);
}

}  // namespace

bool ExamLists::answer(Now now, const AskedQuery& asked) {
  if (asked.query.refused != Errc::ok || !background_.can_run(asked.connection)) return false;
  const views::View view{room_.state(), directory(), shell_.now(now)};
  const auto viewer = views::viewer_of(view, asked.query, asked.key);
  if (!viewer || !viewer->may_ask(QueryKind::exams)) return false;
  auto list = views::select_exams(view, asked.query.argument, *viewer);
  if (!list) return false;

  std::vector<AuditedExam> shown;
  for (const views::ListedExam& row : list->rows) {
    if (row.shows_patient()) shown.push_back(audited(row.exam));
  }
  if (!shown.empty()) {
    shell_.audit.record(accessor_of(*viewer),
                        {.what = "exams", .exams = shown, .reason = asked.query.reason});
  }
  if (list->rows.size() <= rows_on_room_thread_max) {
    background_.reply(asked, list_text(view, *list, *viewer));
    return true;
  }
  background_.run(asked, [this, list = std::make_shared<views::ExamList>(std::move(*list)),
                          viewer = *viewer, directory = shared_directory(),
                          scalars = view.state.scalars(), at = view.now](QuerySources&) {
    room::State state;
    state.edit_scalars() = scalars;
    auto text = list_text({state, *directory, at}, *list, viewer);
    return [this, text = std::make_shared<std::string>(std::move(text)), as_of = scalars.index](
               Now, const AskedQuery& query) { background_.reply(query, *text, as_of); };
  });
  return true;
}

std::shared_ptr<const Directory> ExamLists::shared_directory() {
  if (!directory_ || directory_->version != directory().version) {
    directory_ = std::make_shared<const Directory>(directory());
  }
  return directory_;
}

}  // namespace vigie::actors
