// Recognises a read that already has a line, so that the trail grows with the work and not with the
// hours that a screen is open.
//
// A read continues for as long as it is repeated. It gets a new line after a pause, after the
// person's next login, and on each UTC day, so that a day's file names everybody who saw an exam.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "messages/types/protocol/audit.hpp"

namespace vigie::audit {

/// Has a fixed size of 3 MiB. An overflow causes extra lines, and never hides a read.
class Repeats {
 public:
  /// After it, opening an exam or searching again is a second look.
  static constexpr Millis pause = 10_min;
  /// Screens reload their lists at each event, and events can be hours apart.
  static constexpr Millis worklist_pause = 4_h;

  struct Read {
    PersonId person;
    std::uint64_t fingerprint = 0;  ///< all that tells reads apart, except the person and the exam
    Millis pause;
  };
  Read read_of(const Accessor& who, const Access& access) const;
  /// Remembers the read. @return False if it needs a line.
  bool is_repeat(UtcTime now, const Read& read, const AuditedExam& exam);
  /// The person's next reads are not repeats.
  void note_login(PersonId person) { ++logins_[person.value % logins_.size()]; }

 private:
  /// Person and exam are compared exactly, so a crafted hash collision cannot hide another exam.
  struct Slot {
    ExamId exam;
    std::uint64_t fingerprint = 0;
    PersonId person;
    std::uint32_t second = 0;  ///< of the last repeat
  };
  /// Buckets are wide, because one that overflows writes lines at every refresh.
  static constexpr int bucket_bits = 12;
  std::vector<std::array<Slot, 32>> buckets_{std::size_t{1} << bucket_bits};
  std::array<std::uint32_t, 4096> logins_{};
};

}  // namespace vigie::audit
