// I32: a hospital gets only texts that were written or confirmed for the order that their message
// names; a text that a change has superseded is followed up; a harmless change holds nothing back.
//
// The checker uses no Basis and no predicate of the room. It knows each exam's order from the
// hospital's own words (hospital_orders.hpp), what an author was shown from commands and events,
// and what a hospital has from the bytes of its messages.
#pragma once

#include <map>
#include <set>
#include <span>
#include <string>
#include <tuple>
#include <vector>

#include "tests/sim/hospital_orders.hpp"
#include "tests/sim/ledger_rules.hpp"

namespace vigie::sim {

class BasisRules {
 public:
  using Entry = LedgerRules::Entry;

  /// @param counts By SafetyCase.
  BasisRules(Findings& findings, std::span<std::uint64_t> counts)
      : findings_(findings), counts_(counts) {}

  /// Rooms below level 13 break the rule. They are checked only in a run that stays at `level`.
  void check_from(Level level) { first_level_ = std::min(first_level_, level); }

  /// For every entry of a room, from its first. @param parents The exams that it concerns.
  void check(const Entry& entry, SessionId session, const std::set<ExamId>& parents);
  /// A hospital has filed the message. check() must have had its room's entries up to the job's.
  /// @param cleared_at When its sender began to check that it is current.
  void arrived(const DeliveryJob& job, Time cleared_at, Time now);
  /// Some of the room's entries were compacted before check() had them.
  void stop_following(const room::State& state);
  /// No room will learn what this centre's local room has sent.
  void local_data_lost(SiteId site);

 private:
  using Orders = std::set<Ordered>;
  using RoomId = std::uint64_t;  ///< 0: the shared room
  using OrderNumber = std::pair<EstablishmentId, std::string>;

  /// One exam in one room.
  struct Track {
    Ordered now;
    Orders all;
    std::map<std::uint32_t, Ordered> by_revision;
    Ordered offered;                    ///< on the card of its newest offer
    std::map<PersonId, Orders> shown;   ///< what a text without a revision may be written for
    std::map<PersonId, Orders> stated;  ///< all that add_shown() was given, for an import
    bool has_pending_report = false, has_failed_report = false;  ///< after the previous entry
    Modality modality = Modality::unknown;  ///< no message names it, but its change holds a text
    LogIndex changed_at;

    /// A reader without an item may have written for any order.
    void add_shown(PersonId reader, const Orders& orders) {
      if (shown.contains(reader)) shown[reader].insert_range(orders);
      stated[reader].insert_range(orders);
    }
  };
  /// The newest report in one chart of one feed.
  struct Filed {
    Ordered named;
    RoomId room = 0;  ///< that knows of it
    ExamId exam;
    LogIndex index;
    bool is_parked = false;  ///< the shared exam had closed, so only the text was imported
  };
  /// One order of a hospital, in all rooms.
  struct Hospital {
    std::map<std::pair<std::uint8_t, std::uint64_t>, Filed> charts;  ///< by recipient and person
    std::map<std::uint8_t, Time> last_arrival;
    bool has_changed = false;  ///< in a way that is not harmless
    bool was_renamed = false;  ///< by a merge or another code
    bool is_followed = true;
  };

  // shown_orders.cpp: what each text was written for.
  void follow_command(const Entry& entry, const room::Session* sender);
  void follow_text(const Entry& entry, PersonId author, ExamId named, std::uint32_t revision,
                   const std::string& text);
  void follow_confirmation(const Entry& entry, const room::Session& sender,
                           const ConfirmReport& command);
  void follow_imports(const Entry& entry, const ImportExams& command);
  void follow_order(const Entry& entry, const Exam& exam);
  void accept_level_12_texts(const Exam& exam, LogIndex entry);
  static Orders shown_to(const Track& track, PersonId author, std::uint32_t revision);
  Track& track_of(const Entry& entry, ExamId exam) {
    return tracks_[{entry.state.local_room(), exam}];
  }

  // basis_rules.cpp
  void check_lines(const DeliveryJob& job, const Ordered& named,
                   const std::vector<std::string>& lines);
  void check_follow_up(const Entry& entry, const Exam& exam);
  void check_nothing_is_held(const Entry& entry, const Exam& exam);
  void count_change(const Entry& entry, const Exam& exam, const Ordered& before);
  bool is_checked(RoomId room, LogIndex index) const;
  Hospital& hospital_of(const Request& order) {
    return hospitals_[{order.establishment, order.key.number}];
  }
  void count(SafetyCase what, bool happened) {
    counts_[static_cast<std::size_t>(what)] += happened;
  }

  Findings& findings_;
  std::span<std::uint64_t> counts_;
  Level first_level_{13};
  std::map<RoomId, LogIndex> checked_from_;
  std::map<std::pair<RoomId, ExamId>, Track> tracks_;
  std::map<ExamId, RoomId> local_rooms_;
  std::map<std::string, Orders> written_for_;  ///< by line; each order's person is its own
  std::set<std::pair<std::string, Ordered>> confirmed_;
  std::map<OrderNumber, Hospital> hospitals_;
};

}  // namespace vigie::sim
