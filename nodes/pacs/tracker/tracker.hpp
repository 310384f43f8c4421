// The core of vigie-pacs for one PACS: worklists and search replies go in, searches and NoteStudy
// commands come out. It stores nothing, so after a restart it compares room and PACS again.
//
// Searches by accession number and by date only discover UIDs. What is reported always comes from
// a search by UID, which is the only one that shows every patient a study is filed under.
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

#include "messages/types/node/pacs_policy.hpp"
#include "messages/types/result.hpp"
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
};

/// IssuerOfPatientID and InstitutionName.
using Sender = std::pair<std::string, std::string>;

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
  /// The longest time for which one needed search of this kind has kept failing, even if others
  /// succeed. Studies that no open exam wants are left out.
  Millis failing_for(SearchKind kind, BootTime now) const;

  /// Each must be followed by on_answer().
  std::vector<StudyNote> take_notes() { return std::exchange(notes_, {}); }
  void on_answer(const StudyNote& note, Errc code, LogIndex index, BootTime now);

  /// How many studies of the last sweep fit no hospital, by sender.
  const std::map<Sender, std::uint32_t>& unknown_senders() const { return unknown_senders_; }

 private:
  using StudyKey =
      std::pair<std::size_t, std::string>;  // a hospital, and a UID or accession number

  /// arriving: an open exam's study that is new or not quiet yet. open: the other studies of open
  /// exams. background: priors, the sweep by date and all other studies.
  enum class Queue : std::uint8_t { arriving, open, accessions, background };
  struct Demand {
    bool is_wanted = false, is_open = false, is_hurried = false;
    Modality modality{};
    std::set<ExamId> unlinked = {};  ///< the open exams among them that have no study yet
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
    BootTime listed_at;                ///< of the last current count
    std::uint32_t images_by_rows = 0;  ///< of the last count
    std::string accession, date;       ///< of the newest row, from any search
    Demand demand;
    Record record;
    LogIndex record_as_of;
    std::string noted_identity;  ///< as this process last reported it
    Record noted;                ///< likewise
    bool is_noting = false;
    BootTime refused_until;
  };
  struct Accession : Lookup {
    bool is_hurried = false, is_awaited = false;
  };
  struct PriorSearch : Lookup {
    std::string study;            ///< the linked study whose patient is searched for
    std::set<std::string> noted;  ///< under way, or accepted
    std::map<std::string, BootTime> refused_until = {};
  };
  /// InstitutionName belongs to a series, so most servers leave it out of a study's row.
  struct InstitutionSearch : Lookup {
    StudyRow row;
    std::optional<std::string> name;
    BootTime used_at;
    bool is_due = true, is_urgent = false;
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
    ExamId exam = {};  ///< whose priors are sought
    Queue queue = Queue::arriving;
    bool is_sent = false, is_probe = false;
    std::optional<BootTime> throttled_at = {};
  };

  // tracker.cpp
  void index_demands();
  void refresh_studies(LogIndex as_of);
  Demand demand_for(const StudyKey& key, const std::string& accession) const;
  bool is_reportable(std::size_t hospital, const StudyRow& row) const;
  Millis quiet_time(const StudyKey& key, const Followed& study) const;
  Millis time_to_quiet(const StudyKey& key, const Followed& study) const;
  static std::uint32_t images_of(const Followed& study);
  void discover(const std::vector<StudyRow>& rows);
  std::optional<StudyNote> news_of(const StudyKey& key, const Followed& study) const;
  static bool is_news(const NoteStudy& command, const Followed& study);
  void report(const StudyKey& key, BootTime now);
  const StudyRow* linked_row(std::size_t hospital, const WantedExam& exam) const;
  void note_priors(ExamId id, const std::vector<StudyRow>& rows, BootTime now);

  // replies.cpp
  std::vector<Lookup*> lookups_of(const Running& running);
  void fail_count(const StudyKey& key, bool is_optional, BootTime now);
  void complete(const Running& running, BootTime now);
  void take_studies(const Running& running, BootTime now);
  std::set<std::string> add_institutions(std::vector<StudyRow>& rows, bool is_urgent, BootTime now);
  void take_institution(const Search& search);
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
  std::uint64_t search_accessions(BootTime now);
  std::uint64_t search_background(BootTime now);
  std::uint64_t search_priors(BootTime now);
  std::uint64_t search_institution(bool is_urgent, BootTime now);
  std::uint64_t probe_lists(SearchKind kind, BootTime now);
  std::uint64_t start(PageQuery query, BootTime now, std::vector<StudyKey> studies = {},
                      ExamId exam = {});
  std::uint64_t start_for(std::vector<StudyKey> studies, BootTime now);

  Policy policy_;
  std::vector<Worklist> worklists_;
  Days days_;
  LogIndex seen_;
  std::map<StudyKey, Demand> by_uid_, by_accession_;
  std::map<StudyKey, Followed> studies_;
  std::map<std::string, Accession> accessions_;
  std::map<ExamId, PriorSearch> priors_;
  Lookup sweep_;
  std::map<std::string, InstitutionSearch> institutions_;  ///< by study UID
  std::array<ListSupport, 2> lists_;
  BootTime answered_at_;
  std::map<Sender, std::uint32_t> unknown_senders_;
  std::map<std::uint64_t, Running> running_;
  std::uint64_t searches_ = 0, turn_ = 0, background_turn_ = 0;
  BootTime paid_until_;  ///< the rate limit: when the requests so far would have ended at that rate
  std::vector<StudyNote> notes_;
};

}  // namespace vigie::imaging
