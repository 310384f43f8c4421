#include "tests/sim/night/federation.hpp"

namespace vigie::night {
namespace {

constexpr std::uint32_t hospitals_begin = 100;
constexpr GroupId all_centres{1};

Set<Modality> modalities() {
  Set<Modality> set;
  for (const Kind& kind : kinds) set.add(kind.modality);
  return set;
}

void add_centre(Directory& d, const Centre& centre) {
  Site site;
  site.id = site_of(static_cast<std::uint16_t>(d.sites.size()));
  site.name = centre.name;
  site.code = {'A', 'A', static_cast<char>('A' + d.sites.size() % 26)};
  site.posts = static_cast<std::uint16_t>(centre.posts);
  d.groups[0].sites.push_back(site.id);
  d.sites.push_back(std::move(site));
}

}  // namespace

EstablishmentId hospital_of(std::uint16_t hospital) { return {hospitals_begin + hospital}; }

std::string protocol_for(std::size_t kind, bool vital) {
  return (vital ? "vital " : "") + std::string(kinds[kind].name);
}

Directory make_federation(const std::vector<Centre>& centres, const Rules& rules) {
  Directory d;
  d.version = 1;
  d.federation = "night";
  d.rules = rules;
  d.rules.undelivered_call = rules.close_after;  // no hospital opens its reports
  d.groups.push_back({all_centres, "all", {}, {}});
  for (const Centre& centre : centres) add_centre(d, centre);
  for (std::uint32_t i = 0; i < hospitals_count; ++i) {
    Establishment e;
    e.id = {hospitals_begin + i};
    e.name = "hospital " + std::to_string(i);
    e.legal_entity = {e.id.value};
    e.doors = {site_of(0)};
    d.entities.push_back({e.legal_entity, e.name, {}});
    d.establishments.push_back(std::move(e));
  }
  Agreement agreement;
  agreement.name = "all";
  agreement.modalities = modalities();
  agreement.group = all_centres;
  agreement.regulation = Regulation::none;
  agreement.requester = agreement.provider = {"signed", {}, {}};
  d.agreements.push_back(std::move(agreement));
  for (std::size_t kind = 0; kind < kinds.size(); ++kind) {
    for (const bool vital : {false, true}) {
      Protocol protocol;
      protocol.code = protocol_for(kind, vital);
      protocol.modality = kinds[kind].modality;
      protocol.region = kinds[kind].region;
      protocol.expected_minutes = static_cast<std::uint16_t>(kinds[kind].minutes + 0.5);
      protocol.vital = vital;
      d.protocols.push_back(std::move(protocol));
    }
  }
  return d;
}

Rules rules_for(Discipline discipline) {
  Rules rules;
  if (discipline == Discipline::strict) {
    rules.target_p2 = 1_ms;
    rules.target_p3 = 24_h * 30;  // after every P2 that waits
  }
  return rules;
}

Millis target_of(const Rules& rules, Urgency urgency) {
  switch (urgency) {
    case Urgency::p0:
      return rules.target_p0;
    case Urgency::p1:
      return rules.target_p1;
    case Urgency::p2:
      return rules.target_p2;
    case Urgency::p3:
      break;
  }
  return rules.target_p3;
}

}  // namespace vigie::night
