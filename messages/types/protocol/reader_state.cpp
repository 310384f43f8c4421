#include "messages/types/protocol/reader_state.hpp"

#include <algorithm>
#include <tuple>

#include "messages/types/directory.hpp"
#include "messages/types/roster.hpp"

namespace vigie {

bool ReaderState::operator==(const ReaderState& other) const {
  const auto values = [](const ReaderState& x) {
    return std::tie(x.session, x.person, x.site, x.mode, x.accept, x.off_duty, x.is_in_contact,
                    x.awaits_review, x.set_aside, x.lease, x.is_submitted);
  };
  return values(*this) == values(other) &&
         (card == other.card || (card && other.card && *card == *other.card));
}

std::vector<Event> as_events(const ReaderState& state) {
  if (!state.card) return {};
  Event event;
  event.kind = state.is_offered() ? EventKind::read_offered : EventKind::read_accepted;
  event.urgency = state.card->urgency;
  event.state = state.card->state;
  event.index = state.as_of;
  event.at = state.at;
  event.exam = state.card->exam;
  event.session = state.session;
  event.by = state.person;
  event.site = state.site;
  event.epoch = state.card->epoch;
  event.card = state.card;
  event.hospital = state.card->establishment;
  return {event};
}

SiteId centre_of_reader(const Directory& directory, PersonId person, std::string_view post,
                        UtcTime now) {
  std::vector<const Site*> centres;  // by preference: two centres may use one name for a post
  if (const Shift* shift = on_roster(directory.roster, person, now).own) {
    centres.push_back(directory.site(shift->site));
  }
  if (const Person* own = directory.person(person)) centres.push_back(directory.site(own->site));
  for (const Site& site : directory.sites) centres.push_back(&site);
  std::erase_if(centres, [](const Site* site) {
    return !site || site->posts == 0 || site->membership == Membership::removed;
  });
  for (const Site* site : centres) {
    if (std::ranges::contains(site->enrolled, post, &Post::name)) return site->id;
  }
  return centres.empty() ? SiteId{} : centres.front()->id;
}

}  // namespace vigie
