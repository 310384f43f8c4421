// How the parts of a node record an access in its audit trail (ops/docs/audit.md). nodes/audit
// implements the interface.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "messages/types/base/result.hpp"
#include "messages/types/person.hpp"
#include "messages/types/protocol/event.hpp"

namespace vigie {

struct Directory;

enum class AuditKind : std::uint8_t {
  read,      ///< patient data was shown or refused; repeats are folded
  command,   ///< a command on an exam, or one that changes rights or erases data
  attach,    ///< a session was opened
  delivery,  ///< a message to a hospital, or its outcome
  login,     ///< reported by a board
  audit,     ///< an auditor's query; repeats are folded
  witness,   ///< a centre's checkpoint
  trail,     ///< about the trail itself
};

/// Who accesses. Unknown members stay empty.
struct Accessor {
  PersonId person;  ///< with a concentrator's key, the person for whom it acts
  KeyId key;
  Role role = Role::none;
  std::string post = {};
  EstablishmentId only_hospital = {};  ///< of an auditor who is confined to it
};

/// An exam that an access concerns. The views need only last for the call to record().
struct AuditedExam {
  ExamId exam;
  EstablishmentId hospital = {};
  std::string_view order = {};  ///< the hospital's order number
  /// The patient payload. It is never written: it tells which words of a reason to mask.
  std::string_view sealed = {};
};
inline AuditedExam audited(const Exam& exam) {
  return {exam.id, exam.request.establishment, exam.request.key.number, exam.request.sealed};
}
inline AuditedExam audited(const ExamCard& card) {
  return {card.exam, card.establishment, card.placer_order, card.sealed};
}

/// One request. It gives one line for each exam, or a single line if it concerns none.
struct Access {
  AuditKind kind = AuditKind::read;
  std::string_view what = {};  ///< the query or command: "exam", "card", "search", "sign"
  std::span<const AuditedExam> exams = {};
  Errc outcome = Errc::ok;
  /// As the user typed it. Words of the exams' patients' names and of `terms` are masked.
  std::string_view reason = {};
  std::string_view terms = {};   ///< the values that a search asked for; never written
  std::string_view detail = {};  ///< written as it is, so never a patient's data or a search term
  LogIndex entry = {};           ///< the log entry that the line is about, if any
  std::string_view outcome_text = {};  ///< replaces `outcome` where no Errc fits
  bool is_worklist = false;  ///< the user did not choose these exams, so repeats fold for longer
};

/// A line of a trail. Its hash stands for all lines up to it.
struct AuditHead {
  std::uint64_t trail = 0;  ///< chosen at random when the trail begins
  std::uint64_t sequence = 0;
  std::array<std::uint8_t, 32> hash{};
  bool operator==(const AuditHead&) const = default;
};

/// Any thread may call any method. Recording never fails: a trail that cannot be written raises an
/// alert.
class AuditRecorder {
 public:
  virtual ~AuditRecorder() = default;
  /// Call it before the reply is queued. It only appends to a buffer.
  virtual void record(const Accessor& who, const Access& access) = 0;
  /// Later lines carry the names of this directory. The node calls it when that has changed.
  virtual void set_directory(const Directory&) {}
  /// Writes the buffer to the file, without a sync. The node calls it before replies leave.
  virtual void flush() = 0;
  /// True while lines cannot be written. Care goes on then, but a research export must not.
  virtual bool is_failing() const { return false; }
  /// The last log entry with a line. A node that replays its log records only later entries.
  virtual LogIndex last_entry() const = 0;
  /// The last checkpoint line that is synced, for the other centres to witness.
  virtual std::optional<AuditHead> synced_head() const = 0;
  /// Records an auditor's query and returns one page in JSON. It reads files, so not on the room's
  /// thread. @errors bad_value, io_error
  virtual Result<std::string> answer(const Accessor& auditor, std::string_view request) = 0;
};

/// Records nothing; for the simulator and for tests.
AuditRecorder& no_audit();

}  // namespace vigie
