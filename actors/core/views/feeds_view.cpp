#include "actors/core/views/feeds_view.hpp"

#include <algorithm>
#include <map>
#include <vector>

#include "messages/types/limits.hpp"

namespace vigie::views {
namespace {

using replies::FeedState;

struct FeedTraffic {
  std::uint32_t acked = 0, pending = 0, failed = 0;
  FedTime pending_since, last_delivered;
};
struct HospitalTraffic {
  FedTime last_order;
  std::vector<FeedTraffic> feeds;  ///< by recipient
};

void count_delivery(FeedTraffic& feed, const Exam& exam, const Delivery& delivery) {
  if (delivery.state == DeliveryState::acked) {
    ++feed.acked;
    feed.last_delivered = std::max(feed.last_delivered, exam.delivered_at);
  } else if (delivery.state == DeliveryState::failed) {
    ++feed.failed;
  } else {
    const FedTime since = room::owed_since(exam, delivery);
    if (feed.pending++ == 0 || since < feed.pending_since) feed.pending_since = since;
  }
}

std::map<EstablishmentId, HospitalTraffic> hospital_traffic(const View& v) {
  std::map<EstablishmentId, HospitalTraffic> all;
  v.state.briefs().each([&](const room::ExamBrief& brief) {
    HospitalTraffic& hospital = all[brief.hospital];
    if (!brief.has_parent) hospital.last_order = std::max(hospital.last_order, brief.received_at);
    if (!brief.has_delivery) return;
    const Exam& exam = *v.state.exams().find(brief.id);
    for (const Delivery& delivery : exam.deliveries) {
      if (delivery.recipient >= hospital.feeds.size())
        hospital.feeds.resize(delivery.recipient + 1u);
      count_delivery(hospital.feeds[delivery.recipient], exam, delivery);
    }
  });
  return all;
}

replies::FeedRow feed_row(const View& v, const Establishment& hospital, const std::string& name,
                          const FeedTraffic& feed, FedTime last_order) {
  std::vector<replies::FeedCentre> centres;
  bool has_centre = false;
  for (const SiteId site : hospital.doors) {
    const bool in_service = std::ranges::find(v.silent, site) == v.silent.end();
    has_centre = has_centre || in_service;
    centres.push_back({v.site(site), in_service});
  }
  const bool is_late =
      feed.pending > 0 && feed.pending_since + v.directory.rules.undelivered < v.now;
  const FeedState state = feed.failed > 0                          ? FeedState::failed
                          : !has_centre && !hospital.doors.empty() ? FeedState::no_centre
                          : is_late                                ? FeedState::late
                          : feed.pending > 0                       ? FeedState::sending
                          : feed.acked > 0                         ? FeedState::delivered
                                                                   : FeedState::idle;
  return {.feed = name,
          .establishment = hospital.name,
          .phone = hospital.phone,
          .state = state,
          .centres = std::move(centres),
          .acked = feed.acked,
          .pending = feed.pending,
          .failed = feed.failed,
          .pending_since = v.utc(feed.pending_since),
          .last_delivered_at = v.utc(feed.last_delivered),
          .last_order_at = v.utc(last_order)};
}

}  // namespace

std::vector<replies::FeedRow> feed_rows(const View& v) {
  auto traffic = hospital_traffic(v);
  std::vector<replies::FeedRow> rows, others;
  for (const Establishment& hospital : v.directory.establishments) {
    HospitalTraffic& own = traffic[hospital.id];
    own.feeds.resize(hospital.recipients.size());
    for (std::size_t i = 0; i < own.feeds.size(); ++i) {
      auto row = feed_row(v, hospital, hospital.recipients[i], own.feeds[i], own.last_order);
      auto& group =
          row.state == FeedState::delivered || row.state == FeedState::idle ? others : rows;
      if (group.size() < limits::hand_over_count) group.push_back(std::move(row));
    }
  }
  for (auto& row : others) {
    if (rows.size() < limits::hand_over_count) rows.push_back(std::move(row));
  }
  return rows;
}

}  // namespace vigie::views
