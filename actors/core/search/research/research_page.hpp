// One page of a pseudonymised export. The room's thread starts it and adds the room's exams, or the
// query thread adds archive records. The room's thread then decides which rows may leave. The
// threads take turns, so a page needs no lock.
//
// The room comes before the archive, so an exam that closes between two pages is listed twice
// rather than never. The client keeps the later row.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/core/room/state/state.hpp"
#include "actors/core/search/research/columns.hpp"
#include "actors/core/search/research/study_key.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/node/time_scale.hpp"
#include "messages/types/protocol/audit.hpp"

namespace vigie::search {

/// Where a page starts: first the room by exam, with index 0, then the archive.
struct ResearchCursor {
  LogIndex index;
  ExamId exam;
};

/// The argument of QueryKind::research, which returns one page of a pseudonymised export:
///
///   {"study": "stroke-2027", "secret": HEX, "from": "2027-01-01", "until": "2027-06-30",
///    "hospitals": ["ch-gap"], "page": [INDEX, EXAM]}
///
/// `from` and `until` are days in UTC, both included. Only `study` and `secret` are required;
/// `page` is the `next` of the previous reply. The node never stores or logs the secret.
struct ResearchRequest {
  StudyKey key;
  std::optional<UtcTime> from = {}, until = {};  ///< of reception; `until` is excluded
  std::vector<EstablishmentId> hospitals = {};   ///< empty: all
  ResearchCursor page = {};

  bool selects(EstablishmentId hospital, UtcTime received_at) const;
};

/// @errors bad_value: names the member and what is allowed, never the secret.
Result<ResearchRequest> parse_research_request(std::string_view json, const Directory& directory);

struct ResearchReply {
  std::string json;
  std::vector<AuditedExam> shown;  ///< valid as long as the page
};

class ResearchPage {
 public:
  /// Each row costs the room's thread an audit line.
  static constexpr std::size_t rows_max = 256;

  ResearchPage(const room::State& state, const Directory& directory, ResearchRequest request);
  const ResearchRequest& request() const { return request_; }
  bool is_of_room() const { return !request_.page.index; }

  /// Room's thread, if is_of_room().
  void add_room_exams(const room::State& state);
  /// Query thread, for each archive record from request().page on.
  /// @param is_latest Says whether the exam has no later record. It reads the disk, so it is called
  /// only for a selected exam.
  /// @return false: the page is full, and the next one starts with this record.
  /// @errors corrupt: the record is unreadable. Those of `is_latest`.
  Result<bool> add_record(LogIndex index, ExamId exam, std::string_view bytes,
                          const std::function<Result<bool>()>& is_latest);

  /// Room's thread. Leaves out the exams that are erased or whose patient objects by now.
  ResearchReply reply(const room::State& state) const;

 private:
  struct Candidate {
    ExamId exam;
    EstablishmentId hospital;
    std::string order;
    LogIndex archived_at;  ///< 0: it is in the room
    std::vector<PatientKey> objection_keys;
    std::vector<std::string> cells;
  };

  std::optional<Candidate> candidate_of(const Exam& exam, LogIndex archived_at) const;
  std::vector<PatientKey> objection_keys_of(const Exam& exam) const;
  UtcTime utc(FedTime at) const { return dates_.utc(at); }

  ResearchRequest request_;
  KnownCodes codes_;
  TimeScale dates_;
  std::map<EstablishmentId, LegalEntityId> entities_;
  std::vector<Candidate> candidates_;
  std::size_t bytes_read_ = 0;
  std::size_t erased_ = 0;
  std::optional<ResearchCursor> next_;
};

}  // namespace vigie::search
