// A node's replies to QueryKind::workload, as values (ops/docs/capacity.md).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/types/base/result.hpp"
#include "messages/types/base/set.hpp"
#include "messages/types/exam.hpp"

namespace vigie::capacity {

inline constexpr int history_weeks_default = 4, history_weeks_max = 13;

/// The arguments of the two queries.
std::string history_argument(int weeks);
std::string present_argument();

struct MeasuredExam {
  UtcTime ready_at;
  EstablishmentId hospital;
  Modality modality = Modality::ct;
  Urgency urgency = Urgency::p2;
  Millis transfer;  ///< from its first image until it was ready
  /// How long it occupied readers, and from first image to signature. Nothing until it is signed.
  std::optional<Millis> reading = {}, turnaround = {};
};

struct History {
  struct Kind {
    Modality modality = Modality::ct;
    Region region = Region::unknown;
    AgeClass age = AgeClass::unknown;
    std::uint32_t count = 0;
  };
  struct Readers {
    UtcTime hour;
    SiteId site;
    std::uint32_t count = 0;
  };

  UtcTime from, now;
  bool is_complete = true;
  std::vector<MeasuredExam> exams;  ///< by `ready_at`
  std::vector<Kind> mix;
  std::vector<Readers> readers;
};

struct Present {
  struct Reader {
    SiteId site;
    EstablishmentId institution;
    Set<Modality> modalities;
    Set<Skill> skills;
    UtcTime shift_until;  ///< 0: the roster does not say
    /// How long they have held their exam, and its kind. Nothing: they are free.
    std::optional<Millis> busy_for = {};
    Modality modality = Modality::ct;
    Urgency urgency = Urgency::p2;
  };

  UtcTime now;
  std::size_t waiting_count = 0;      ///< may exceed the rows
  std::vector<MeasuredExam> waiting;  ///< the most urgent ones
  std::vector<Reader> readers;
};

/// Both leave out exams that cannot be read remotely, such as those of an unknown modality.
/// @errors Errc::malformed.
Result<History> parse_history(std::string_view json);
Result<Present> parse_present(std::string_view json);

}  // namespace vigie::capacity
