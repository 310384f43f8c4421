// The checks of a centre that works alone (I7, I15). They compare what hospitals and readers were
// answered by a local room with the shared room's state and with what hospitals received.
//
//   I7    every acknowledged order, change and signed report reaches the shared room
//   I11   an imported exam has one current final report, which its hospital gets as final, and
//         its order has one exam
//   I15   a local report may be final only if the order enters the shared room by its own import;
//         a hospital gets differing final reports only after a task; both readers of an exam that
//         was read twice are notified, also if it had closed; a claimed exam is given to nobody;
//         local exam ids are never reused; a call during a cut and its order do not both get a
//         final report without a task; a quarantined node offers no local room
#pragma once

#include <array>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "actors/core/room/room.hpp"
#include "messages/types/node/applied.hpp"
#include "tests/sim/findings.hpp"
#include "tests/sim/records.hpp"

namespace vigie::sim {

// clang-format off
#define VIGIE_SIM_LOCAL_CASES(X)                                                                  \
  X(opened_automatically) X(opened_on_confirmation) X(resumed_after_restart) X(cut_during_return) \
  X(returned) X(disk_lost)                                                                        \
  X(order_arrived) X(images_arrived) X(change_arrived) X(cancellation_arrived) X(report_arrived)  \
  X(addendum_arrived) X(message_replayed) X(copied_from_shared_room) X(moved_exam_taken_back)     \
  X(imported_waiting) X(imported_finished) X(imported_onto_known_order) X(imported_again)         \
  X(sent_as_final) X(sent_as_preliminary) X(final_after_preliminary) X(read_twice)              \
  X(claimed) X(reopened_for_late_report) X(phoned_and_read_twice)
// clang-format on

/// What the coverage floors count.
enum class LocalCase : std::uint8_t {
#define VIGIE_SIM_LOCAL_ENUM(name) name,
  VIGIE_SIM_LOCAL_CASES(VIGIE_SIM_LOCAL_ENUM)
#undef VIGIE_SIM_LOCAL_ENUM
};
inline constexpr std::array local_case_names = {
#define VIGIE_SIM_LOCAL_NAME(name) std::string_view{#name},
    VIGIE_SIM_LOCAL_CASES(VIGIE_SIM_LOCAL_NAME)
#undef VIGIE_SIM_LOCAL_NAME
};

class LocalRules {
 public:
  using Counts = std::array<std::uint64_t, local_case_names.size()>;

  LocalRules(Findings& findings, Records& records) : findings_(findings), records_(records) {}

  // From the centres.
  void status(SiteId site, const LocalStatus& status);
  void ended(SiteId site) { centres_[site].state = LocalState::closed; }
  void data_lost(SiteId site);
  void observe_node(SiteId site, bool is_quarantined);
  void observe_local(SiteId site, const room::Room& room);
  /// @param events Those that no node has applied before; `shared` is the state after them.
  void observe_shared(const room::State& shared, const std::vector<const Event*>& events);
  void delivered(const DeliveryJob& job);

  // From the users.
  /// The local room answered a hospital's command with ok.
  void acknowledged(SiteId site, const OrderKey& key, const Command& command);
  void report_sent(SiteId site, ReportId report, ExamId exam, ReportKind kind);
  void report_acknowledged(ReportId report) { reports_.at(report).is_acknowledged = true; }
  void count(LocalCase what) { ++counts_[static_cast<std::size_t>(what)]; }

  /// @param still_alone Centres that have a local room still; it may hold what they acknowledged.
  void check_end(const std::set<SiteId>& still_alone);
  std::uint64_t count_of(LocalCase what) const { return counts_[static_cast<std::size_t>(what)]; }
  const Counts& counts() const { return counts_; }

 private:
  struct CentreState {
    LocalState state = LocalState::closed;
    std::uint64_t room = 0;  ///< the last one that it announced
    LogIndex seen;           ///< of that room
  };
  struct Message {
    SiteId site;
    Bits128 order;
    std::string number;  ///< of the order
    Command command;
  };
  struct LocalReport {
    SiteId site;
    ExamId exam;
    ReportKind kind = ReportKind::final_;
    bool is_acknowledged = false;
  };
  struct Order {
    ExamId first_shared;    ///< its first exam in the shared room
    ExamId may_be_final;    ///< a local exam whose report would go out as final
    ExamId sent_locally;    ///< one whose report did, also after a change of its patient
    bool is_lost = false;   ///< with the disk of that local room
    bool has_task = false;  ///< to settle a late report or a conflict, or to link
    std::set<ReportId> finals, preliminaries;  ///< that its hospital received
  };

  /// A written order, and the call that repeats it under another number.
  struct Examination {
    struct Part {
      ExamId shared;              ///< 0: the shared room does not have it yet
      bool is_delivered = false;  ///< as final
    };
    Part call, order;
    bool is_of_cut = false, has_task = false, is_judged = false;
    Part& part(const Exam& exam) { return exam.request.key.authority == "phone" ? call : order; }
  };

  void follow_examination(const room::State& shared, const Exam& exam);
  void check_examination(Examination& both);
  Order& order_of(const Exam& exam);
  void take(const room::State& shared, const Event& event);
  void follow_joined_texts(const Exam& exam);
  void check_final(const Order& order);
  void check_import(const room::State& shared, const Exam& exam);
  void check_second_reading(const room::State& shared, const Exam& exam);
  void check_claim(const room::State& shared, const Event& event);
  void observe_parked(const room::State& shared);
  bool has_arrived(const room::State& shared, const Message& message);
  bool has_arrived(const room::State& shared, ReportId id, const LocalReport& report);

  Findings& findings_;
  Records& records_;
  std::map<SiteId, CentreState> centres_;
  std::vector<Message> messages_;  ///< that have not arrived
  std::map<ReportId, LocalReport> reports_;
  std::set<ReportId> reports_under_way_;
  /// By key and patient, because hospitals use numbers again.
  std::map<std::pair<OrderKey, PatientKey>, Order> orders_;
  std::map<std::string, Examination> examinations_;  ///< by patient payload
  std::map<ExamId, std::uint64_t> room_of_;
  std::set<Bits128> shared_orders_;
  std::set<ExamId> imported_;
  /// Of all orders, because an exam's key and patient can change after its delivery.
  std::set<ReportId> delivered_finals_;
  std::set<ReportId> second_readings_;  ///< late reports that were checked
  std::set<std::pair<ExamId, PersonId>> notified_;
  std::map<ExamId, FedTime> claimed_;  ///< until when, at least
  /// Since when the closed exam has had a local report, of which its reader is not notified yet.
  std::map<ExamId, FedTime> parked_since_;
  FedTime shared_at_;
  Counts counts_{};
};

}  // namespace vigie::sim
