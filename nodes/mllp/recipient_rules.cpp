#include "nodes/mllp/recipient_rules.hpp"

#include <algorithm>
#include <string>

#include "ops/telemetry/log.hpp"

namespace vigie::door {

hl7::Repertoire repertoire_max_of(const hl7::Feed& feed,
                                  const std::vector<settings::FeedSettings>& feeds,
                                  const Directory& directory) {
  hl7::Repertoire out = hl7::Repertoire::unicode;
  for (const hl7::FeedEstablishment& served : feed.establishments) {
    for (const std::string& recipient : directory.establishment(served.id)->recipients) {
      const auto at = std::ranges::find(feeds, recipient, &settings::FeedSettings::name);
      if (at != feeds.end() && hl7::charset_of(at->charset) == hl7::Charset::ascii) {
        return hl7::Repertoire::ascii;
      }
      if (recipient != feed.name) out = hl7::Repertoire::common_latin;
    }
  }
  return out;
}

bool is_ending_in_ledger(const Exam& exam, std::string_view feed, const Directory& directory) {
  const Establishment* hospital = directory.establishment(exam.request.establishment);
  return hospital && std::ranges::any_of(exam.deliveries, [&](const Delivery& delivery) {
           return !delivery.version && delivery.recipient < hospital->recipients.size() &&
                  hospital->recipients[delivery.recipient] == feed;
         });
}

void log_recipient_faults(const std::vector<settings::RecipientFault>& faults) {
  for (const auto& [feed, establishment, text, is_error] : faults) {
    const auto level = is_error ? telemetry::log_error : telemetry::log_warning;
    level("reports_not_routed",
          {{"feed", feed}, {"establishment", establishment}, {"advice", text}});
  }
}

}  // namespace vigie::door
