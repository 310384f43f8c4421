#include "actors/core/room/rules/links.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/rules/lost_centres.hpp"
#include "actors/core/room/rules/notices.hpp"

namespace vigie::room {
namespace {

auto shown_part(const LinkDirection& way) {
  return std::pair(way.is_down ? way.fault : LinkFault::none, way.certificate_ends);
}

}  // namespace

void State::put_link(StoredLink link) {
  const Bits128 key = link_key(link.record.feed, link.site);
  if (!tables_.links.contains(key)) {
    if (!link.record.hospitals.empty()) tables_.links.insert(key, std::move(link));
  } else if (link.record.hospitals.empty()) {
    tables_.links.erase(key);
  } else {
    tables_.links.edit(key) = std::move(link);
  }
}

std::vector<const StoredLink*> links_of(const State& state, std::string_view feed) {
  std::vector<const StoredLink*> links;
  for (const Site& site : state.directory().sites) {
    if (const StoredLink* link = state.links().find(link_key(feed, site.id))) links.push_back(link);
  }
  return links;
}

bool takes_protocols(const State& state, const Establishment& hospital, std::string_view feed) {
  return std::ranges::any_of(links_of(state, feed), [&](const StoredLink* link) {
    return link->record.takes_protocols &&
           (hospital.doors.empty() || std::ranges::contains(hospital.doors, link->site));
  });
}

Answer on_note_links(Context& ctx, const NoteLinks& command) {
  const SiteId site = ctx.proposal.door;
  if (!ctx.directory().site(site)) return refuse(Errc::bad_value, Why::centre_unknown);
  if (command.is_stopping) plan_stop(ctx, site);
  std::set<EstablishmentId> newly_taking;
  bool is_news = false;
  for (const LinkRecord& link : command.links) {
    const StoredLink* known = ctx.state.links().find(link_key(link.feed, site));
    if (!known && ctx.state.links().size() >= limits::feeds_count * limits::sites_count) continue;
    if (std::max(link.inbound.fault, link.outbound.fault) > last_of(LinkFault{})) continue;
    const LinkRecord before = known ? known->record : LinkRecord{};
    is_news |= shown_part(before.inbound) != shown_part(link.inbound) ||
               shown_part(before.outbound) != shown_part(link.outbound);
    if (link.takes_protocols && (!before.takes_protocols || before.hospitals != link.hospitals))
      newly_taking.insert(link.hospitals.begin(), link.hospitals.end());
    ctx.state.put_link({site, link});
  }
  for (const EstablishmentId hospital : newly_taking) queue_missing_protocols(ctx, hospital);
  if (is_news) announce(ctx, EventKind::refusals_changed, "HL7");
  return {};
}

}  // namespace vigie::room
