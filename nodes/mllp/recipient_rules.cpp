#include "nodes/mllp/recipient_rules.hpp"

#include <algorithm>
#include <functional>
#include <vector>

#include "actors/core/delivery/jobs.hpp"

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

MllpClient::Permission while_current(const DeliveryJob& given, FeedAddendum addendum,
                                     ExamLookup& room,
                                     const std::shared_ptr<hospital::Inbox>& inbox) {
  using Found = std::vector<std::vector<Exam>>;
  using Clearance = MllpClient::Clearance;
  const auto job = std::make_shared<const DeliveryJob>(given);
  const auto clearance = [=](const Found& found) {
    if (found.empty()) return Clearance::wait;
    if (found.front().empty() || !delivery::is_current(*job, found.front().front()))
      return Clearance::outdated;
    const Exam& exam = found.front().front();
    const Delivery* row = find_row(exam, job->version, job->recipient);
    const bool is_contained =
        addendum == FeedAddendum::whole && row && has_later_version(exam, *row);
    return is_contained ? Clearance::unwanted : Clearance::send;
  };
  return [=, &room](const std::function<void(Clearance)>& done) {
    const auto look_up = [=, &room](Errc code) {
      if (code != Errc::ok) return done(Clearance::wait);
      room.find({{{job->exam, {}}, {}}}, hospital::posted<Found>(inbox, [=](const Found& found) {
                  done(clearance(found));
                }));
    };
    job->is_sole_sender ? look_up(Errc::ok) : room.catch_up(hospital::posted<Errc>(inbox, look_up));
  };
}

}  // namespace vigie::door
