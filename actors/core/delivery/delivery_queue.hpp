// The send queue of one hospital: decides which report goes next and what each acknowledgement
// means. It is the pure core of the MLLP client, without socket or clock.
//
//   add, opened, answered, lost, passed -> DeliveryQueue -> {Connect, Transmit, HangUp, Settle,
//   ...}
//
// Normally one report at a time waits for its acknowledgement. If that is slow, further reports
// follow on the same connection, and each acknowledgement is matched by its message id. If the
// hospital does not echo the id, each report gets its own connection. A rejected report is retried
// without limit, and delays no other exam. The room passes on one message of an
// exam at a time; otherwise a later one waits here until the earlier has failed repeatedly.
//
// An idle connection is ended. Some listeners serve one connection at a time: another centre's
// messages would wait in their backlog, time out, and be read after their own corrections.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "messages/hl7/syntax/ack.hpp"
#include "messages/types/base/ids.hpp"
#include "messages/types/base/time.hpp"
#include "messages/types/node/report_sender.hpp"

namespace vigie::delivery {

struct DeliveryTimeouts {
  Millis answer_max;       ///< for a connection, and for the answer to a report
  Millis application_max;  ///< after a commit answer, for the application's
  Millis slow_after;       ///< without any answer; then the next report follows
  Millis backoff_min;
  Millis backoff_first_max;  ///< in the first while of trouble; to connect, always
  Millis backoff_max;        ///< later, of a report that is not taken
  Millis trouble_first;      ///< how long that while is
  Millis idle_max;           ///< an idle connection stays open so long, for a late rejection
};

/// Failed tries before the sender reports a fault, so that a briefly locked record opens no task.
inline constexpr int tries_before_fault = 3;

/// Reports on their way at once, unanswered or committed.
inline constexpr std::ptrdiff_t on_its_way_max = 32;

struct Connect {};
struct HangUp {
  bool is_idle = false;  ///< nothing has failed, and a late rejection is still worth reading
};
/// Only on an open connection.
struct Transmit {
  std::string id;
};
/// It is done with.
struct Settle {
  std::string id;
  SendOutcome outcome;
  std::string answer;  ///< MSA-1 and the error's number: fit for a log
  std::string detail;  ///< with the hospital's text, which may name a patient
};
/// To be told, no more: it will be tried again.
struct SetAside {
  std::string id;
  std::string why;
  bool is_fault = false;       ///< it has timed out, or has had tries_before_fault
  std::string rejection = {};  ///< the last one, as Settle::detail; empty: there was none
};
/// To be told, once until it is reached again.
struct Unreachable {
  std::string why;
};
using Step = std::variant<Connect, HangUp, Transmit, Settle, SetAside, Unreachable>;
using Steps = std::vector<Step>;

class DeliveryQueue {
 public:
  explicit DeliveryQueue(const DeliveryTimeouts& timeouts) : timeouts_(timeouts) {}

  /// @param id MSH-10. One that is there already is sent once.
  void add(std::string id, ExamId exam, BootTime now, Steps& out);
  /// @return false: it is unknown, or on its way. It is then not tried again.
  bool withdraw(std::string_view id);

  /// The connection is there, with its certificates shown.
  void opened(BootTime now, Steps& out);
  /// @param ack Read without an expected id.
  void answered(const hl7::AckReading& ack, BootTime now, Steps& out);
  /// A Transmit was not carried out: the report is tried again later.
  void not_sent(std::string_view id, BootTime now, Steps& out);
  /// The connection is gone, or could not be made.
  void lost(std::string why, BootTime now, Steps& out);
  /// To be called at next_due().
  void passed(BootTime now, Steps& out);
  std::optional<BootTime> next_due() const;

 private:
  /// How long to wait between two tries: longer each time.
  struct Trouble {
    int times = 0;
    BootTime since;
    BootTime again_at(BootTime now, const DeliveryTimeouts& timeouts, Millis later_max);
  };
  /// Where a report is.
  enum class Stage : std::uint8_t { waiting, sent, committed };
  struct Report {
    std::string id;
    ExamId exam;
    BootTime due;  ///< when it may be sent, or must have been answered
    Stage stage = Stage::waiting;
    BootTime sent_at;
    bool is_withdrawn = false;  ///< while it was on its way
    bool gives_way = false;     ///< the next of its exam does not wait for it
    std::string rejection;      ///< the hospital's last one; empty: there was none
    Trouble trouble;
  };
  using Place = std::deque<Report>::iterator;
  enum class Line : std::uint8_t { closed, opening, open };

  void drop_withdrawn(Steps& out);
  void go_on(BootTime now, Steps& out);
  std::vector<const Report*> sendable() const;
  BootTime room_from() const;
  BootTime idle_due() const;
  void take_answer(Place report, const hl7::AckReading& ack, BootTime now, Steps& out);
  void take_rejection(Place report, const hl7::AckReading& ack, BootTime now, Steps& out);
  void drop_before(const std::string& id, Steps& out);
  void misnamed(BootTime now, Steps& out);
  void give_up_waiting(BootTime now, Steps& out);
  void settle(Place report, SendOutcome outcome, std::string answer, std::string detail,
              Steps& out);
  /// Why a report has no acknowledgement.
  struct Failure {
    std::string detail;
    bool is_silence = false;
  };
  void set_aside(Report& report, const Failure& why, BootTime now, Steps& out);
  void hang_up(const Failure& why, BootTime now, Steps& out);
  void end_line(const Failure& why, BootTime now, Steps& out);
  Place find(std::string_view id);

  DeliveryTimeouts timeouts_;
  std::deque<Report> reports_;  ///< as they came
  Line line_ = Line::closed;
  BootTime opening_due_;
  BootTime last_answer_at_;  ///< the last answer on this connection, or its beginning
  BootTime sent_at_;         ///< the last report on it
  BootTime used_at_;         ///< when it opened, or a report last stopped waiting for its answer
  std::deque<std::string> settled_;  ///< on this connection: each may be answered again
  bool one_each_ = false;  ///< its answers do not name their message: a connection for each report
  Trouble unreachable_;
  BootTime reachable_from_;
};

}  // namespace vigie::delivery
