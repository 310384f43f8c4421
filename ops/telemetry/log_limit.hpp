// Keeps what strangers bring about from filling a disk with log lines.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <unordered_set>
#include <utility>

#include "messages/types/base/time.hpp"

namespace vigie::telemetry {

/// One line a minute about each subject, and few about all of them. One thread at a time.
class LogLimit {
 public:
  /// May a line be written? @return How many were not since the last one; nothing: no.
  std::optional<std::uint64_t> pass(const std::string& subject, BootTime now) {
    if (!begun_ || now - begun_ >= 1_min) {
      begun_ = now;
      seen_.clear();
    }
    if (seen_.size() < lines_a_minute && seen_.insert(subject).second) {
      return std::exchange(left_out_, 0);
    }
    ++left_out_;
    return std::nullopt;
  }

 private:
  static constexpr std::size_t lines_a_minute = 20;
  BootTime begun_;
  std::unordered_set<std::string> seen_;
  std::uint64_t left_out_ = 0;
};

}  // namespace vigie::telemetry
