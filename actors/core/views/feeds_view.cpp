#include "actors/core/views/feeds_view.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <vector>

#include "messages/types/base/limits.hpp"
#include "messages/types/node/ledger_rows.hpp"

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
  } else if (delivery.is_refused()) {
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
      if (!is_awaited(delivery) || delivery.recipient == unlisted_recipient) continue;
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
    const bool in_service = !std::ranges::contains(v.silent, site);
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

constexpr Millis certificate_warning = 24_h * 14;

/// @param links Every centre's record of one feed.
void add_link_incidents(const View& v, const std::map<SiteId, const LinkRecord*>& links,
                        LinkDirection LinkRecord::* way, Millis notice,
                        std::vector<replies::LinkIncident>& rows) {
  const auto newest = std::ranges::max_element(
      links, {}, [&](const auto& one) { return (one.second->*way).message_at; });
  const LinkDirection& last = newest->second->*way;
  // A hospital's own record, "FEED/HOSPITAL", comes after its shared feed's and replaces that row.
  const std::string feed = newest->second->feed.substr(0, newest->second->feed.find('/'));
  const bool is_inbound = way == &LinkRecord::inbound;
  std::set<EstablishmentId> listed;
  const auto add = [&](SiteId site, std::string_view cause, FedTime since) {
    // A rejected message has its own task, and holds up no other.
    const bool is_urgent = since && cause != name_of(LinkFault::refusing);
    for (const EstablishmentId id : links.at(site)->hospitals) {
      const Establishment* hospital = v.directory.establishment(id);
      if (!hospital || !listed.insert(id).second) continue;
      std::erase_if(rows, [&](const auto& row) {
        return row.establishment == hospital->name && row.feed == feed && row.inbound == is_inbound;
      });
      rows.push_back({hospital->name, feed, hospital->phone, v.site(site), is_inbound,
                      std::string(cause), v.utc(since), v.utc(last.message_at),
                      last.certificate_ends, is_urgent});
    }
  };
  std::set<std::pair<FedTime, SiteId>> down;  // oldest first, so that a row keeps its `since`
  for (const auto& [site, link] : links) {
    // A centre that is gone cannot withdraw what it has recorded.
    const LinkDirection& one = link->*way;
    if (one.is_down && v.state.is_reachable(site)) down.emplace(one.failing_since, site);
  }
  const auto fault_at = [&](SiteId site) { return (links.at(site)->*way).fault; };
  LinkFault latest = LinkFault::silent;  // any other cause explains a silence
  for (const auto& [since, site] : down) {
    if (fault_at(site) != LinkFault::silent) latest = fault_at(site);
  }
  for (const auto& [since, site] : down) {
    if (fault_at(site) == latest) add(site, name_of(latest), since);
  }
  const bool ends_soon = last.certificate_ends && last.certificate_ends < v.utc(v.now) + notice;
  if (ends_soon && listed.empty()) add(newest->first, "certificate_ending", {});
}

}  // namespace

std::vector<replies::LinkIncident> link_incidents(const View& v, Millis ahead) {
  std::map<std::string_view, std::map<SiteId, const LinkRecord*>> feeds;
  const auto take = [&](const room::StoredLink& link) {
    const Site* site = v.directory.site(link.site);
    if (site && site->membership != Membership::removed)
      feeds[link.record.feed][link.site] = &link.record;
  };
  for (const auto& [key, slot] : v.state.links().slots()) take(*v.state.links().find(key));
  std::ranges::for_each(v.own_links, take);
  std::vector<replies::LinkIncident> rows;
  for (const auto& [name, links] : feeds) {
    for (const auto way : {&LinkRecord::inbound, &LinkRecord::outbound})
      add_link_incidents(v, links, way, std::max(ahead, certificate_warning), rows);
  }
  std::ranges::stable_sort(rows, std::greater{},
                           [](const auto& row) { return std::pair(row.urgent, row.since); });
  rows.resize(std::min(rows.size(), limits::hand_over_count));
  return rows;
}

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
