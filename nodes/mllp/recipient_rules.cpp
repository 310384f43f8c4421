#include "nodes/mllp/recipient_rules.hpp"

#include <algorithm>
#include <functional>
#include <vector>

#include "messages/types/node/report_timeline.hpp"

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

MllpClient::Permission while_pending(const DeliveryJob& job, ExamLookup& room,
                                     const std::shared_ptr<hospital::Inbox>& inbox) {
  using Found = std::vector<std::vector<Exam>>;
  const auto is_pending = [recipient = job.recipient, as_of = job.index](const Exam& exam) {
    return std::ranges::any_of(exam.deliveries, [&](const Delivery& line) {
      return line.version == preliminary_version && line.recipient == recipient &&
             line.state == DeliveryState::pending && !is_replaced_since(exam, line, as_of);
    });
  };
  return [=, &room, exam = job.exam](const std::function<void(Errc)>& done) {
    const auto decide = [=](const Found& found) {
      done(!found.empty() && std::ranges::any_of(found.front(), is_pending) ? Errc::ok
                                                                            : Errc::stale);
    };
    room.catch_up(hospital::posted<Errc>(inbox, [=, &room](Errc code) {
      if (code != Errc::ok) return done(code);
      room.find({{{exam, {}}, {}}}, hospital::posted<Found>(inbox, decide));
    }));
  };
}

}  // namespace vigie::door
