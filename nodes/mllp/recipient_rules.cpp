#include "nodes/mllp/recipient_rules.hpp"

#include <algorithm>

namespace vigie::door {

hl7::Repertoire repertoire_max_of(const hl7::Feed& feed, const std::set<std::string>& ascii_feeds,
                                  const Directory& directory) {
  hl7::Repertoire out = hl7::Repertoire::unicode;
  for (const hl7::FeedEstablishment& served : feed.establishments) {
    for (const std::string& recipient : directory.establishment(served.id)->recipients) {
      if (ascii_feeds.contains(recipient)) return hl7::Repertoire::ascii;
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

}  // namespace vigie::door
