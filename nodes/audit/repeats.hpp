// Recognises an access that already has a recent line, so that a screen which refreshes does not
// fill the trail. The table has a fixed size: when it overflows, a repeat gets another line.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "messages/types/audit.hpp"

namespace vigie::audit {

class Repeats {
 public:
  static constexpr Millis window = 10_min;

  /// Stands for everything that tells accesses apart, except the person and the exam.
  static std::uint64_t fingerprint(const Accessor& who, const Access& access);
  /// True if the access had a line within the window. Otherwise remembers that it gets one now.
  bool is_repeat(UtcTime now, PersonId person, ExamId exam, std::uint64_t fingerprint);

 private:
  /// Person and exam are compared exactly, so a crafted hash collision cannot hide another exam.
  struct Slot {
    ExamId exam;
    std::uint64_t fingerprint = 0;
    PersonId person;
    std::uint32_t second = 0;
  };
  static constexpr int bucket_bits = 13;
  std::vector<std::array<Slot, 5>> buckets_{std::size_t{1} << bucket_bits};
};

}  // namespace vigie::audit
