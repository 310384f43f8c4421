// The core of vigie-pacs for one PACS: worklists and search replies go in, searches and NoteStudy
// commands come out. It stores nothing, so after a restart it compares room and PACS again.
//
// Searches by patient, accession number and date only discover UIDs and priors. A study is reported
// from a search by UID, which is the only one that shows every patient it is filed under.
// tracker.cpp compares the studies with the room, schedule.cpp chooses the next search, and
// replies.cpp takes its result.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "messages/types/base/result.hpp"
#include "messages/types/node/pacs_policy.hpp"
#include "nodes/pacs/tracker/notes.hpp"
#include "nodes/pacs/tracker/search.hpp"
#include "nodes/pacs/tracker/study_watch.hpp"

namespace vigie::imaging {

struct PageRequest {
  std::uint64_t number = 0;
  PageQuery query;
  bool is_probe = false;  ///< it tries a capability, so its failure is no fault
};

/// YYYYMMDD. Studies of these days are reported even if no exam asks for them.
struct Days {
  std::string first, last;
  std::string hours_ago = {};  ///< YYYYMMDDHHMM
};

class Tracker {
 public:
  explicit Tracker(Policy policy) : policy_(std::move(policy)) {}

  /// @param worklists In the order of Policy::hospitals. @param as_of The room's index for them.
  void set_worklists(std::vector<Worklist> worklists, LogIndex as_of, Days days);

  /// Nothing: no search is due, or the rate limit is reached. Each request must be followed by
  /// on_page() or on_failure().
  std::optional<PageRequest> next_request(BootTime now);
  /// @errors Errc::too_large: the search has too many pages, and has failed.
  Result<void> on_page(std::uint64_t number, Page page, BootTime now);
  /// After Errc::busy the same request comes again, so the caller must pause first.
  void on_failure(std::uint64_t number, Errc code, BootTime now);
  /// Counts requests against the rate limit, besides those of next_request().
  void charge(std::int64_t requests) { paid_until_ = paid_until_ + spacing() * requests; }
  /// The longest time for which one needed search of this kind has kept failing, even if others
  /// succeed. Studies that no open exam wants are left out.
  Millis failing_for(SearchKind kind, BootTime now) const;

  /// Each must be followed by on_answer().
  std::vector<StudyNote> take_notes() { return std::exchange(notes_, {}); }
  void on_answer(const StudyNote& note, Errc code, LogIndex index, BootTime now);

  /// How many studies of the last sweep fit no hospital, by sender.
  const std::map<Sender, std::uint32_t>& unknown_senders() const { return unknown_senders_; }
  std::size_t result_cap() const { return cap_.rows(); }
  /// Studies without a request are being missed.
  bool is_sweep_cut() const { return is_sweep_cut_; }

 private:
  using StudyKey = std::pair<std::size_t, std::string>;  // a hospital, and a UID or number

  /// arriving: an open exam's study that is new or not quiet yet. open: the other studies of open
  /// exams. patients: of waiting exams. background: priors, the sweep and all other studies.
  enum class Queue : std::uint8_t { arriving, open, accessions, patients, background };
  /// Of a study, seen from one hospital. unknown: it names no hospital, or this and another one.
  enum class Origin : std::uint8_t { own, unknown, foreign };
  struct Demand {
    bool is_wanted = false, is_open = false, is_hurried = false;
    Modality modality{};
    std::set<ExamId> unlinked = {};  ///< the open exams among them that have no study yet
    bool skips_older = false;        ///< studies with another accession number
    void add(const Demand& other);
  };
  struct Failures {
    SearchKind kind;
    BootTime first, last;
    int count = 0;
  };
  struct Lookup {
    std::optional<BootTime> asked_at;  ///< nothing: due at once
    LogIndex seen;                     ///< the room's index at that time
    bool is_running = false;
    bool is_alone = false;             ///< it may be what makes a list fail
    std::optional<Failures> failures;  ///< since it last got its answer
  };
  struct Followed : Lookup {
    StudyWatch watch;
    StudyContents contents;
    bool is_listing = false;  ///< the count has its series, and awaits instances
    bool was_missed_in_list = false;
    BootTime listed_at;  ///< of the last current count
    StudyRow row;        ///< the newest, from any search
    std::optional<std::vector<SeriesRow>> series;
    bool is_ignored = false;  ///< its series were listed, and it is not to be reported
    bool is_prior = false;    ///< it is followed only to learn its hospital
    bool is_unnamed = false;  ///< by what was known when a search last discovered it
    int sweeps_missed = 0;
    Demand demand;
    Record record;
    LogIndex record_as_of;
    std::string noted_identity;                 ///< as this process last reported it
    StudyState noted_state = StudyState::none;  ///< likewise
    bool is_noting = false;
    BootTime noted_at, refused_until;
  };
  /// An accession number or a patient number.
  struct Number : Lookup {
    bool is_open = false, is_hurried = false, is_awaited = false;
    /// A patient's list that may be cut is asked for again: 1, from last year on; 2, recent days.
    std::size_t period = 0;
    std::array<std::vector<StudyRow>, 3> rows;  ///< by period
  };
  /// Whether the PACS takes lists of UIDs, or of accession numbers.
  struct ListSupport {
    std::optional<bool> works;
    std::string known;  ///< such a value of a study that the PACS has
    BootTime probe_at;
  };
  struct Running {
    Search search;
    std::vector<StudyKey> studies = {};
    Queue queue = Queue::arriving;
    bool is_sent = false, is_probe = false;
    std::optional<BootTime> throttled_at = {};
  };

  // tracker.cpp
  void index_demands();
  void refresh_studies(LogIndex as_of);
  Demand demand_for(const StudyKey& key, const StudyRow& row) const;
  Origin origin_of(const StudyKey& key, const Followed& study) const;
  bool is_reportable(std::size_t hospital, const StudyRow& row, bool is_own) const;
  bool is_reportable(const StudyKey& key, const Followed& study) const;
  Millis quiet_time(const StudyKey& key, const Followed& study) const;
  Millis time_to_quiet(const StudyKey& key, const Followed& study) const;
  void discover(const StudyRow& row, bool checks_again);
  std::optional<StudyNote> news_of(const StudyKey& key, const Followed& study) const;
  static bool is_news(const NoteStudy& command, const Followed& study);
  void report(const StudyKey& key, BootTime now);
  void note_priors(std::size_t hospital, const WantedExam& exam);

  // replies.cpp
  std::vector<Lookup*> lookups_of(const Running& running);
  void fail_count(const StudyKey& key, bool is_optional, BootTime now);
  void complete(const Running& running, BootTime now);
  void take_studies(const Running& running, BootTime now);
  void take_sweep(const Search& search);
  void take_patient(const Search& search, bool may_be_cut);
  void observe(const StudyKey& key, std::vector<StudyRow> rows, bool is_list, BootTime now);
  void take_contents(const StudyKey& key, const Search& search, BootTime now);
  void end_count_if_listed(Followed& study, BootTime now);

  // schedule.cpp
  std::optional<BootTime> due_at(const StudyKey& key, const Followed& study, BootTime now) const;
  bool is_relisting_due(const StudyKey& key, const Followed& study, BootTime now) const;
  Millis spacing() const;
  ListSupport& lists(SearchKind kind) { return lists_.at(static_cast<std::size_t>(kind)); }
  Queue queue_of(const StudyKey& key, const Followed& study) const;
  std::uint64_t search_in(Queue queue, BootTime now);
  std::uint64_t next_page(bool is_background) const;
  std::uint64_t next_search(BootTime now);
  std::uint64_t search_studies(Queue queue, BootTime now);
  std::uint64_t search_numbers(Queue queue, BootTime now);
  std::uint64_t search_background(BootTime now);
  std::uint64_t probe_lists(SearchKind kind, BootTime now);
  std::uint64_t start(PageQuery query, BootTime now, std::vector<StudyKey> studies = {});
  std::uint64_t start_for(std::vector<StudyKey> studies, BootTime now);

  Policy policy_;
  std::vector<Worklist> worklists_;
  Days days_;
  LogIndex seen_;
  std::map<StudyKey, Demand> by_uid_, by_accession_;
  std::map<StudyKey, Followed> studies_;
  std::multimap<StudyKey, Demand> by_patient_;
  std::map<std::string, Number> accessions_, patients_;
  /// The priors that were sent, by UID, and when to send a refused one again.
  std::map<ExamId, std::map<std::string, std::optional<BootTime>>> priors_;
  Lookup sweep_;
  bool is_sweep_cut_ = false, is_sweep_whole_ = true;
  ResultCap cap_;
  std::array<ListSupport, 2> lists_;
  BootTime answered_at_;
  std::map<Sender, std::uint32_t> unknown_senders_;
  std::map<std::uint64_t, Running> running_;
  std::uint64_t searches_ = 0, turn_ = 0, background_turn_ = 0;
  BootTime paid_until_;  ///< the rate limit: when the requests so far would have ended at that rate
  std::vector<StudyNote> notes_;
};

}  // namespace vigie::imaging
