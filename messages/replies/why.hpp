// The reply to QueryKind::why: why an exam was routed as it was, or what it waits for.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "messages/replies/exam_list.hpp"
#include "messages/replies/reply.hpp"
#include "messages/types/exam.hpp"

namespace vigie::replies {

/// Readers' names, by the first filter that excludes them. @name ReadersByFilter
using ReadersByFilter = Pairs<std::string, std::vector<std::string>>;

/// An eligible reader's score and its terms. The lowest total wins.
struct RoutingCandidate {
  DirectoryName reader;
  DirectoryName site;
  std::int32_t total = 0;
  std::int32_t idle = 0;
  std::int32_t skill = 0;
  std::int32_t territory = 0;
  std::int32_t continuity = 0;
  std::int32_t fairness = 0;
  std::int32_t fatigue = 0;
  std::int32_t balance = 0;
  Extras extras = {};
};

struct RoutingDecision {
  LogIndex index;
  DirectoryName reader;
  std::uint32_t directory_version = 0;
  int relax_step = 0;                         ///< 0 to 2: how far eligibility was widened.
  std::string trigger;                        ///< In English.
  bool by_reader = false;                     ///< A reader who became free triggered it.
  std::uint32_t waiting = 0;                  ///< The number of exams that were waiting.
  Pairs<std::string, std::uint32_t> removed;  ///< Readers excluded by each filter.
  ReadersByFilter readers;
  std::vector<RoutingCandidate> candidates;
  Extras extras = {};
};

/// @inline
struct RoutingWait {
  UtcTime since;
  int relax_step = 0;
  DirectoryName reserved_for;
  ReadersByFilter readers;
  Extras extras = {};
};

/// @inline
struct RoutingDirection {
  DirectoryName by;
  std::string reason;
  Extras extras = {};
};

/// @name Why
struct Explanation {
  ExamNumber exam;
  ExamState state = ExamState::none;
  Urgency urgency = Urgency::p2;
  DirectoryName origin_site;
  DirectoryName reading_site;
  DirectoryName reader;
  std::string agreement;
  std::uint32_t directory_version = 0;
  std::optional<RoutingWait> waits;  ///< Only while it waits for a reader.
  /// If it neither has nor awaits a reader: when it entered its state.
  std::optional<UtcTime> since;
  std::optional<std::string> reason;
  std::optional<RoutingDirection> directed;  ///< Only if the duty head assigned it.
  std::string text;                          ///< The explanation as an English sentence.
  std::vector<RoutingDecision> decisions;
  std::optional<Withheld> withheld;
  std::optional<bool> archived;
  std::optional<UtcTime> now;  ///< @board
  Extras extras;
};

}  // namespace vigie::replies
