// One page of a search, from its start to its reply. The room's thread starts it and copies the
// open exams that may be on the page, in slices; the query thread matches them, then reads the
// index; the room's thread replies. The threads take turns, so a run needs no lock.
//
// A criterion that names a patient matches only exams whose patient the asker may see. The reply is
// therefore the same whether or not other patients have that name. The same holds for sorting by a
// patient's data.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "actors/core/room/visibility.hpp"
#include "actors/core/search/index.hpp"
#include "actors/core/search/request.hpp"
#include "actors/core/views/view.hpp"
#include "messages/identity/identity.hpp"
#include "messages/replies/search.hpp"

namespace vigie::search {

struct SearchReply {
  replies::SearchResults results;
  std::vector<AuditedExam> shown;  ///< the rows with patient data; valid as long as the run
  std::string patient_values;      ///< of the criteria and of those rows
};

class SearchRun {
 public:
  /// @errors bad_value, as selection_of(); unauthorised: the criteria name a patient and the viewer
  /// sees none; unknown_exam, reason_required: `priors_of` is no open exam that the viewer may
  /// read.
  static Result<SearchRun> start(const views::View& view, SearchRequest request,
                                 const Viewer& viewer, std::string reason);

  /// Room's thread. Cost: at most `count_max` exams are copied.
  void copy_open_exams(const room::State& state, std::size_t count_max);
  bool has_copied_all() const { return to_copy_.empty(); }

  /// Query thread, after each copy_open_exams().
  void match_open_exams();
  /// Query thread, after the last match_open_exams(). If the index fails, the reply says that it
  /// is incomplete.
  void match_closed_exams(Index& index);

  /// Room's thread. Decides again on each row, since access may have changed or an exam been
  /// erased.
  SearchReply reply(const views::View& view, const Viewer& viewer) const;

  const SearchRequest& request() const { return request_; }

 private:
  Ranking new_ranking(const Directory& directory) const;
  Result<void> add_priors_clause(const views::View& view, const Viewer& viewer);
  void choose_open_exams(const views::View& view);
  void read_page(Index& index);
  bool is_listed(const Entry& entry, Disclosure disclosure) const;

  SearchRequest request_;
  Selection selection_;
  std::string reason_;
  identity::Patient patient_;                  ///< with `priors_of`
  std::optional<std::vector<ExamId>> priors_;  ///< with `priors_of`: those in the room, ascending
  std::vector<ExamId>
      in_room_;  ///< ascending; the index may have an outdated row of a reopened one
  std::vector<ExamId> to_copy_;
  std::vector<Exam> copied_;
  Ranking ranking_;
  std::size_t total_ = 0;
  std::vector<Entry> page_;
  std::optional<Position> last_before_more_;  ///< the page's last row, if rows follow it
  Progress progress_;
  bool has_index_failed_ = false;
};

}  // namespace vigie::search
