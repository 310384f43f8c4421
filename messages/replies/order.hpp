// An order and a report, arranged for display. Clients derive them from a node's reply, with
// messages/workflow. Their texts are French, like the hospital's own.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/replies/reply.hpp"

namespace vigie::replies {

enum class HazardStatus : std::uint8_t { unrecognised, present, absent, unknown };
std::string_view name_of(HazardStatus value);

/// @name Hazard
struct HazardRow {
  std::string kind;  ///< Such as `allergy` or `renal`.
  HazardStatus status = HazardStatus::unrecognised;
  std::string code;   ///< A label of the group `context`.
  std::string label;  ///< The hospital's own, which replaces that of `code`; may be empty.
  std::string text;
  std::vector<std::string> notes;
  std::string dated;  ///< When it was measured or first stated, in words; may be empty.
  Extras extras = {};
};

struct OrderItem {
  std::string code;  ///< A label of the group `context`.
  std::string text;
  Extras extras = {};
};

struct OrderWording {
  std::vector<std::string> question;
  /// What is new, while a change awaits its acknowledgement or review.
  std::vector<std::string> stop;
  std::vector<HazardRow> hazards;    ///< Present ones first.
  std::vector<OrderItem> warnings;   ///< Such as a doubtful identity.
  std::vector<OrderItem> items;      ///< The remaining clinical information.
  std::vector<std::string> changes;  ///< Those not in `stop`, oldest first.
  std::vector<std::string> other;    ///< Fields without a place of their own.
  Extras extras = {};
};

struct OrderView : OrderWording {
  /// The same, with Vigie's own words in English. @board @optional
  std::optional<OrderWording> english;
};

struct ReportPart {
  std::string heading;  ///< As typed; may be empty.
  std::string text;
  bool leads = false;  ///< A conclusion, or an addendum within a correction.
};

struct TextRun {
  std::string text;
  bool changed = false;
  Extras extras = {};
};

/// Sentences that a correction has changed, removed or added.
struct ReportChange {
  std::string heading;  ///< Of their section; may be empty.
  std::vector<TextRun> before;
  std::vector<TextRun> after;
  Extras extras = {};
};

}  // namespace vigie::replies
