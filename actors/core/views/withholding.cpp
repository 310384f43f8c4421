#include "actors/core/views/withholding.hpp"

#include <algorithm>
#include <span>
#include <string_view>

namespace vigie::views {
namespace {

// clang-format off
constexpr std::string_view tracked_of_exam[] = {
    "exam", "id", "establishment", "placer_order", "accession", "accessions",
    "modality", "urgency", "asked_urgency", "state", "origin_site", "reading_site", "reader", "epoch",
    "received_at", "ready_at", "deadline_at", "wait_ms", "parent", "purpose", "tasks", "flags",
    "agreement", "generation", "message_id", "images", "protocol_version", "protocol_acked",
    "reserved_for", "children", "signed_at", "delivered_at", "reports", "deliveries", "timeline",
    "unread_messages", "first_image_at", "acquisition_reported_at", "local_exam", "shared_exam",
    "claimed_until", "outdated_report"};
constexpr std::string_view tracked_of_report[] = {
    "report", "version", "kind", "author", "author_id", "site", "at", "index", "settled", "is_utf8",
    "sent_as", "replaced", "misses_change"};
// clang-format on

void keep_only(Json& object, std::span<const std::string_view> allowed, bool keeps_keys) {
  for (auto at = object.begin(); at != object.end();) {
    const bool is_allowed = std::ranges::find(allowed, at.key()) != allowed.end();
    if (!is_allowed) at->clear();  // to the empty value of its type
    at = is_allowed || keeps_keys ? std::next(at) : object.erase(at);
  }
}

}  // namespace

void mark_withheld(Json& reply, const Viewer& viewer) {
  reply["withheld"] = viewer.has_caseload ? "reason_required" : "role";
}

void withhold(Json& exam, const Viewer& viewer, const Directory& directory) {
  const bool keeps_keys = directory.rules.need_to_know;
  keep_only(exam, tracked_of_exam, keeps_keys);
  exam["order_authority"] = "";  // it can hold a hash of the patient's identity
  if (const auto reports = exam.find("reports"); reports != exam.end()) {
    for (Json& report : *reports) keep_only(report, tracked_of_report, keeps_keys);
  }
  if (const auto deliveries = exam.find("deliveries"); deliveries != exam.end()) {
    for (Json& delivery : *deliveries) withhold_answer(delivery);
  }
  mark_withheld(exam, viewer);
}

void withhold_answer(Json& delivery) {
  const std::string detail = delivery.value("detail", "");
  delivery["detail"] = delivery_code(detail);
}

}  // namespace vigie::views
