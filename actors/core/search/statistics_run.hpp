// One statistics query, from its start to its reply. The room's thread copies the open exams in
// slices. The query thread counts them, and then the closed exams of the index, also in slices. The
// threads take turns, so a run needs no lock.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/core/kpi/statistics.hpp"
#include "actors/core/search/index.hpp"
#include "actors/core/views/view.hpp"
#include "messages/replies/statistics.hpp"
#include "messages/types/protocol/access.hpp"

namespace vigie::search {

/// The argument of QueryKind::statistics, and whose exams its sender may count.
///
///   {"from": "2026-03-01", "to": "2026-03-31", "hospital": "ch-gap",
///    "offsets": [{"from": 0, "minutes": 60}, {"from": 1774746000000, "minutes": 120}]}
///
/// `from` and `to` are local days, both included. `offsets` describes the time zone, because a core
/// has no zone database: from each UTC millisecond on, local time is that many minutes ahead.
/// Without it the days are UTC. `hospital` is optional. With it, `"service": true` adds the
/// figures of the monthly service report.
struct StatisticsRequest {
  std::string from, to;  ///< as given
  kpi::Period period;
  std::string hospital;  ///< its name in the directory; empty: all that the sender may count
  bool wants_service = false;
};

/// @errors bad_value: names the member and what is allowed.
Result<StatisticsRequest> parse_statistics_request(std::string_view json);

struct StatisticsScope {
  EstablishmentId hospital;  ///< 0: not limited to one
  AreaId area;               ///< 0: not limited to one
  bool masks_small_counts = false;
  bool operator==(const StatisticsScope&) const = default;
};

/// A viewer who may not list exams (an agency) gets their area, with small counts masked. A viewer
/// who sees one hospital gets that hospital. Any other can track every exam, and so gets them all.
/// @errors unauthorised: the viewer may not choose that hospital. bad_value: there is no such one.
Result<StatisticsScope> statistics_scope(const Directory& directory, const Viewer& viewer,
                                         const std::string& hospital);

class StatisticsRun {
 public:
  StatisticsRun(const views::View& view, StatisticsRequest request, StatisticsScope scope);

  /// Room's thread. Cost: at most `count_max` exams are read.
  void copy_open_exams(const room::State& state, std::size_t count_max);
  /// Query thread, after each copy_open_exams(). Once all open exams are counted, reads up to
  /// `closed_max` closed ones. If the index fails, the reply says that it is incomplete.
  void count(Index& index, std::size_t closed_max);
  bool is_done() const { return result_.has_value(); }

  /// Room's thread, once is_done().
  replies::Statistics reply(const views::View& view) const;
  const StatisticsRequest& request() const { return request_; }
  const StatisticsScope& scope() const { return scope_; }

 private:
  void add(const kpi::Outcome& outcome);
  void count_erased(Index& index);

  StatisticsRequest request_;
  StatisticsScope scope_;
  std::vector<EstablishmentId> area_hospitals_;  ///< ascending
  kpi::StatisticsCounter counter_;
  Rules rules_;
  FedTime now_;
  kpi::ServiceCounts service_;  ///< this and the next only if the request wants them
  std::uint32_t erased_ = 0;
  std::optional<ExamId> next_open_ = ExamId{};
  std::vector<kpi::Outcome> copied_;
  std::vector<ExamId>
      open_;  ///< ascending; the index may have an outdated record of a reopened one
  FedTime from_, until_;
  Position below_;  ///< the index has been read down to here
  bool is_complete_ = true;
  std::optional<kpi::Statistics> result_;
};

}  // namespace vigie::search
