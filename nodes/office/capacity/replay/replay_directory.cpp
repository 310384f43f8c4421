#include "nodes/office/capacity/replay/replay_directory.hpp"

#include <algorithm>
#include <utility>

#include "messages/types/limits.hpp"

namespace vigie::capacity {
namespace {

void add_sites(Directory& directory, const Directory& live) {
  Site added;
  added.id = added_site(live);
  added.name = "replay";
  added.code = "SIM";
  directory.sites = live.sites;
  directory.sites.push_back(added);
  for (Site& site : directory.sites) {
    site.posts = limits::sessions_count;
    site.enrolled.clear();
    site.node_key = {};
  }
  directory.groups = live.groups;
  for (ProviderGroup& group : directory.groups) group.sites.push_back(added.id);
  directory.keys.push_back({.id = replay_node_key, .person = {}, .node = added.id});
}

void add_hospitals(Directory& directory, const Directory& live) {
  directory.establishments = live.establishments;
  for (Establishment& hospital : directory.establishments) {
    hospital.recipients.clear();
    hospital.protocol_ack = hospital.images_from_pacs = false;
  }
  directory.agreements = live.agreements;
  for (Agreement& agreement : directory.agreements) agreement.regulation = Regulation::none;
}

void add_people(Directory& directory, const Staff& staff) {
  Staff all{staff.readers, {}, {}};
  Person& regulator = add_generalist(all);
  regulator.roles = Set<Role>::of(Role::regulator);
  regulator.qualifications = {{Role::regulator}};
  directory.people = std::move(all.readers);
  for (std::size_t i = 0; i < directory.people.size(); ++i) {
    Person& person = directory.people[i];
    for (Privilege& privilege : person.privileges) {
      if (privilege.status == PrivilegeStatus::supervised) {
        privilege.status = PrivilegeStatus::autonomous;
      }
    }
    directory.keys.push_back({.id = replay_key(i), .person = person.id, .node = {}});
  }
  directory.roster = staff.roster;
}

/// With the skill and expected time of the federation's first such protocol, if it has one.
Protocol protocol_like(const Directory& live, Modality modality, Region region, Urgency urgency) {
  Protocol protocol;
  protocol.code = replay_protocol(modality, region, urgency);
  protocol.modality = modality;
  protocol.region = region;
  protocol.vital = urgency == Urgency::p0;
  const Protocol* model = nullptr;
  for (const Protocol& other : live.protocols) {
    if (other.modality != modality || other.region != region) continue;
    if (other.vital && !protocol.vital) continue;
    if (!model || (other.vital && !model->vital)) model = &other;
  }
  if (model) {
    protocol.skill = model->skill;
    protocol.expected_minutes = model->expected_minutes;
  }
  return protocol;
}

void add_protocols(Directory& directory, const Directory& live) {
  for (int modality = 1; modality <= static_cast<int>(Modality::other); ++modality) {
    for (int region = 0; region <= static_cast<int>(Region::whole_body); ++region) {
      for (const Urgency urgency : {Urgency::p0, Urgency::p2}) {
        directory.protocols.push_back(protocol_like(live, static_cast<Modality>(modality),
                                                    static_cast<Region>(region), urgency));
      }
    }
  }
}

}  // namespace

SiteId added_site(const Directory& live) {
  SiteId id{1};
  while (std::ranges::find(live.sites, id, &Site::id) != live.sites.end()) ++id.value;
  return id;
}

std::string replay_protocol(Modality modality, Region region, Urgency urgency) {
  return {static_cast<char>('a' + static_cast<int>(modality)),
          static_cast<char>('a' + static_cast<int>(region)), urgency == Urgency::p0 ? '0' : '1'};
}

Directory replay_directory(const Directory& live, const Staff& staff) {
  Directory directory;
  directory.version = 1;
  directory.federation = live.federation;
  directory.calendars = live.calendars;
  directory.entities = live.entities;
  directory.areas = live.areas;
  directory.rules = live.rules;
  directory.rules.close_after = 0_ms;  // keeps the room small
  add_sites(directory, live);
  add_hospitals(directory, live);
  add_people(directory, staff);
  add_protocols(directory, live);
  return directory;
}

}  // namespace vigie::capacity
