// The core of vigie-pacs for one PACS: worklists and search replies go in, searches and NoteStudy
// commands come out. It stores nothing, so after a restart it compares room and PACS again.
//
// Searches by accession number and by date only discover UIDs. What is reported always comes from
// a search by UID, which is the only one that shows every patient a study is filed under.
// tracker.cpp follows the studies, and schedule.cpp chooses the next search.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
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
  SearchKind kind = SearchKind::studies;
  std::string target;  ///< see Search::target()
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
  void on_failure(std::uint64_t number);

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
    void add(const Demand& other);
  };
  struct Lookup {
    std::optional<BootTime> asked_at;  ///< nothing: due at once
    bool is_running = false;
  };
  struct Followed : Lookup {
    StudyWatch watch;
    std::string accession, date;  ///< of the newest row, from any search
    Demand demand;
    Record record;
    LogIndex record_as_of;
    std::string noted_identity;  ///< as this process last reported it
    bool is_noting = false;
    BootTime refused_until;
  };
  struct Accession : Lookup {
    bool is_hurried = false;
  };
  struct PriorSearch : Lookup {
    std::string study;  ///< the linked study whose patient is searched for
    bool is_done = false;
  };
  /// Whether the PACS takes lists of accession numbers, if the settings do not say.
  struct ListProbe {
    std::string accession;  ///< of a study that the PACS has
    std::optional<BootTime> asked_at;
    std::uint64_t search = 0;
    bool has_passed = false;
  };
  struct Running {
    Search search;
    LogIndex seen;
    std::vector<StudyKey> studies = {};
    ExamId exam = {};  ///< whose priors are sought
    Queue queue = Queue::arriving;
    bool is_sent = false;
  };

  // tracker.cpp
  void index_demands();
  void refresh_studies(LogIndex as_of);
  Demand demand_for(const StudyKey& key, const std::string& accession) const;
  bool is_reportable(std::size_t hospital, const StudyRow& row) const;
  Millis quiet_time(const StudyKey& key, const Followed& study) const;
  void complete(const Running& running, BootTime now);
  void discover(const std::vector<StudyRow>& rows);
  void observe(const StudyKey& key, const Running& running, BootTime now);
  std::optional<StudyNote> news_of(const StudyKey& key, const Followed& study) const;
  void release(const Running& running);
  const StudyRow* linked_row(std::size_t hospital, const WantedExam& exam) const;
  void note_priors(const Running& running);

  // schedule.cpp
  std::optional<BootTime> due_at(const StudyKey& key, const Followed& study) const;
  Queue queue_of(const StudyKey& key, const Followed& study) const;
  std::uint64_t search_in(Queue queue, BootTime now);
  std::uint64_t next_page(bool is_background) const;
  std::uint64_t next_search(BootTime now);
  std::uint64_t search_studies(Queue queue, BootTime now);
  std::uint64_t search_accessions(BootTime now);
  std::uint64_t search_background(BootTime now);
  std::uint64_t search_priors(BootTime now);
  std::uint64_t probe_lists(BootTime now);
  std::uint64_t start(SearchKind kind, std::vector<std::string> values, BootTime now);
  std::uint64_t start_for(SearchKind kind, std::vector<StudyKey> studies, BootTime now);

  Policy policy_;
  std::vector<Worklist> worklists_;
  Days days_;
  LogIndex seen_;
  std::map<StudyKey, Demand> by_uid_, by_accession_;
  std::map<StudyKey, Followed> studies_;
  std::map<std::string, Accession> accessions_;
  std::map<ExamId, PriorSearch> priors_;
  Lookup sweep_;
  ListProbe probe_;
  std::map<Sender, std::uint32_t> unknown_senders_;
  std::map<std::uint64_t, Running> running_;
  std::uint64_t searches_ = 0, turn_ = 0;
  BootTime paid_until_;  ///< the rate limit: when the requests so far would have ended at that rate
  std::vector<StudyNote> notes_;
};

}  // namespace vigie::imaging
