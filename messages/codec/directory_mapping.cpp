// The directory.
#include "messages/codec/directory_codec.hpp"
#include "messages/codec/mapping.hpp"
#include "messages/codec/record.hpp"

namespace vigie::codec {

/// Turns travel as two lists: the minutes after the first turn, and the bands.
static void write_turns(schema::Calendar::Builder to, const Calendar& from) {
  auto turns = to.initTurns(count(from.turns));
  auto bands = to.initBands(count(from.turns));
  const UtcTime first = from.turns.empty() ? UtcTime{} : from.turns.front().at;
  to.setFirstTurn(first.value);
  for (std::uint32_t i = 0; i < turns.size(); ++i) {
    turns.set(i, static_cast<std::uint32_t>((from.turns[i].at - first).value / (1_min).value));
    bands.set(i, static_cast<std::uint8_t>(from.turns[i].band));
  }
}

static void read_turns(schema::Calendar::Reader from, Calendar& to) {
  const auto turns = from.getTurns();
  const auto bands = from.getBands();
  const UtcTime first{from.getFirstTurn()};
  const unsigned size = bounded(turns.size(), limits::calendar_turns_count, {"calendar.", "Turns"});
  if (bands.size() != size) throw Refused{Errc::bad_value, "calendar.bands"};
  if (!is_in_calendars(first)) throw Refused{Errc::bad_value, "calendar.firstTurn"};
  for (unsigned i = 0; i < size; ++i) {
    if (bands[i] >= band_count) throw Refused{Errc::bad_value, "calendar.bands"};
    to.turns.push_back({first + 1_min * turns[i], Band{bands[i]}});
  }
}

// clang-format off
RECORD(Calendar, schema::Calendar,
  PREFIX("calendar.")
  VALUE(id, Id)
  NAME(name, Name)
  NAME(zone, Zone)
  NAMES(holidays, Holidays, limits::holidays_count)
  VALUE(guard_begin, GuardBegin)
  VALUE(guard_end, GuardEnd)
  CUSTOM(turns, write_turns(wire, x), read_turns(wire, x))
  VALUE(until, Until))

RECORD(Post, schema::Post,
  PREFIX("post.")
  NAME(name, Name)
  STRICT_ENUM(kind, Kind))

SHARED_RECORD(Site, schema::Site,
  PREFIX("site.")
  VALUE(id, Id)
  NAME(name, Name)
  NAME(code, Code)
  VALUE(area, Area)
  VALUE(posts, Posts)
  NAME(phone, Phone)
  KEY(node_key, NodeKey)
  VALUE(draining, Draining)
  NAME(address, Address)
  STRICT_ENUM(membership, Membership)
  VALUE(generation, Generation)
  VALUE(priority, Priority)
  LIST(enrolled, Enrolled, posts_count)
  ENUM(works_alone, WorksAlone)
  OMIT_EMPTY(NAME(display_name, DisplayName)))

RECORD(LegalEntity, schema::LegalEntity,
  PREFIX("entity.")
  VALUE(id, Id)
  NAME(name, Name)
  ENUM(kind, Kind))

RECORD(Area, schema::Area,
  PREFIX("area.")
  VALUE(id, Id)
  NAME(name, Name)
  ENUM(kind, Kind)
  VALUE(within, Within))

RECORD(ProviderGroup, schema::ProviderGroup,
  PREFIX("group.")
  VALUE(id, Id)
  NAME(name, Name)
  VALUES(sites, Sites, sites_count)
  VALUES(establishments, Establishments, directory_items_count))

RECORD(Signature, schema::Signature,
  PREFIX("signature.")
  NAME(by, By)
  VALUE(on, On)
  NAME(document, Document))

RECORD(Agreement, schema::Agreement,
  PREFIX("agreement.")
  NAME(name, Name)
  VALUES(establishments, Establishments, directory_items_count)
  VALUE(modalities, Modalities)
  VALUE(group, Group)
  VALUE(overflow, Overflow)
  STRICT_ENUM(regulation, Regulation)
  VALUE(bands, Bands)
  VALUE(from, From)
  VALUE(until, Until)
  STRUCT(requester, Requester)
  STRUCT(provider, Provider)
  VALUES(entities, Entities, directory_items_count)
  VALUES(areas, Areas, areas_count)
  ENUM(kind, Kind)
  NAME(legal_basis, LegalBasis)
  VALUE(pool_min, PoolMin)
  NAMES(after, After, agreements_count)
  VALUE(quota, Quota)
  LIST_OF(targets, Targets, urgency_count,
          list.set(i, x.targets[i].value),
          x.targets[i] = take_value<Millis>(list[i], {prefix, "Targets"}))
  VALUE(readers_min, ReadersMin))

RECORD(Recourse, schema::Recourse,
  PREFIX("recourse.")
  NAME(name, Name)
  NAME(phone, Phone)
  VALUE(minutes, Minutes)
  VALUE(paediatric, Paediatric))

RECORD(Establishment, schema::Establishment,
  PREFIX("establishment.")
  VALUE(id, Id)
  NAME(name, Name)
  VALUE(legal_entity, LegalEntity)
  NAME(finess, Finess)
  VALUE(area, Area)
  VALUES(doors, Doors, sites_count)
  NAME(phone, Phone)
  LIST(recourses, Recourses, recourses_count)
  NAMES(recipients, Recipients, recipients_count)
  VALUE(calendar, Calendar)
  VALUE(authorised, Authorised)
  VALUE(protocol_ack, ProtocolAck)
  TEXT(viewer, Viewer, details_bytes)
  TEXT(wado_root, WadoRoot, details_bytes)
  TEXT(ae_title, AeTitle, details_bytes)
  OMIT_EMPTY(NAME(display_name, DisplayName))
  OMIT_EMPTY(TEXT(address, Address, limits::address_bytes))
  VALUE(images_from_pacs, ImagesFromPacs))

RECORD(Privilege, schema::Privilege,
  PREFIX("privilege.")
  VALUE(modalities, Modalities)
  VALUE(regions, Regions)
  VALUE(ages, Ages)
  STRICT_ENUM(status, Status)
  VALUE(until, Until))

RECORD(Qualification, schema::Qualification,
  PREFIX("qualification.")
  ENUM_UP_TO(role, Role, Role::agency)
  VALUE(from, From)
  VALUE(until, Until)
  NAME(by, By))

RECORD(Person, schema::Person,
  PREFIX("person.")
  VALUE(id, Id)
  NAME(name, Name)
  NAME(rpps, Rpps)
  VALUE(roles, Roles)
  VALUE(site, Site)
  VALUE(establishment, Establishment)
  LIST(privileges, Privileges, privileges_count)
  VALUE(skills, Skills)
  VALUE(institution, Institution)
  LIST(qualifications, Qualifications, privileges_count)
  VALUE(area, Area)
  VALUE(home_hours, HomeHours))

RECORD(Key, schema::Key,
  PREFIX("key.")
  VALUE(id, Id)
  KEY(key, Key)
  VALUE(person, Person)
  VALUE(node, Node)
  VALUE(concentrator, Concentrator)
  VALUE(revoked, Revoked)
  STRICT_ENUM(role, Role)  // `none` would lift the key's limit
  VALUE(from, From)
  VALUE(until, Until))

RECORD(Protocol, schema::Protocol,
  PREFIX("protocol.")
  NAME(code, Code)
  NAME(name, Name)
  ENUM(modality, Modality)
  ENUM(region, Region)
  STRICT_ENUM(skill, Skill)
  VALUE(expected_minutes, ExpectedMinutes)
  VALUE(vital, Vital)
  VALUE(quiet, Quiet)
  VALUE(collegial, Collegial)
  ENUM(injection, Injection)
  OMIT_EMPTY(NAMES(procedure_codes, ProcedureCodes, limits::procedure_codes_count)))

RECORD(Ceiling, schema::Ceiling,
  PREFIX("ceiling.")
  NAME(finding, Finding)
  STRICT_ENUM(urgency, Urgency))

RECORD(Engine, schema::Engine,
  PREFIX("engine.")
  NAME(name, Name)
  VALUE(raises_per_hour, RaisesPerHour)
  LIST(ceilings, Ceilings, limits::ceilings_count))

SHARED_RECORD(Shift, schema::Shift,
  VALUE(person, Person)
  VALUE(site, Site)
  VALUE(from, From)
  VALUE(until, Until))

RECORD(RosterSwap, schema::RosterSwap,
  STRUCT(before, Before)
  STRUCT(after, After))

RECORD(Rules, schema::Rules,
  VALUE(offer_timeout, OfferTimeout)
  VALUE(offer_timeout_p0, OfferTimeoutP0)
  VALUE(claim_lease, ClaimLease)
  VALUE(relax_any, RelaxAny)
  VALUE(relax_overflow, RelaxOverflow)
  VALUE(target_p0, TargetP0)
  VALUE(target_p1, TargetP1)
  VALUE(target_p2, TargetP2)
  VALUE(target_p3, TargetP3)
  VALUE(info_reminder, InfoReminder)
  VALUE(no_images, NoImages)
  VALUE(images_stalled, ImagesStalled)
  VALUE(delivery_owner_timeout, DeliveryOwnerTimeout)
  VALUE(close_after, CloseAfter)
  VALUE(bundle, Bundle)
  VALUE(agreement_grace, AgreementGrace)
  VALUE(protocol_ack, ProtocolAck)
  VALUE(cancel_answer, CancelAnswer)
  VALUE(hold_reminder, HoldReminder)
  VALUE(reserve, Reserve)
  VALUE(preliminary_reminder, PreliminaryReminder)
  VALUE(critical_ack, CriticalAck)
  VALUE(undelivered, Undelivered)
  VALUE(undelivered_call, UndeliveredCall)
  VALUE(task, Task)
  VALUE(duty_succession, DutySuccession)
  VALUE(overflow_open, OverflowOpen)
  VALUE(overflow_close, OverflowClose)
  VALUE(no_show, NoShow)
  VALUE(need_to_know, NeedToKnow)
  VALUE(keep_closed, KeepClosed)
  VALUE(second_factor, SecondFactor))

RECORD(PartyIdentity, schema::PartyIdentity,
  STRICT_ENUM(kind, Kind)
  VALUE(id, Id)
  OMIT_EMPTY(NAME(name, Name))
  OMIT_EMPTY(NAME(number, Number))
  OMIT_EMPTY(NAME(display_name, DisplayName))
  OMIT_EMPTY(NAME(phone, Phone))
  OMIT_EMPTY(TEXT(address, Address, limits::address_bytes))
  OMIT_EMPTY(NAME(zone, Zone))
  OMIT_EMPTY(NAME(feed, Feed)))

SHARED_RECORD(Directory, schema::Directory,
  VALUE(version, Version)
  NAME(federation, Federation)
  LIST(sites, Sites, sites_count)
  LIST(calendars, Calendars, sites_count)
  LIST(entities, Entities, directory_items_count)
  LIST(areas, Areas, areas_count)
  LIST(groups, Groups, agreements_count)
  LIST(agreements, Agreements, agreements_count)
  LIST(establishments, Establishments, directory_items_count)
  LIST(people, People, directory_people_count)
  LIST(keys, Keys, directory_people_count)
  LIST(protocols, Protocols, directory_items_count)
  LIST(engines, Engines, limits::engines_count)
  LIST(roster, Roster, limits::roster_count)
  OMIT_EMPTY(LIST(swaps, Swaps, limits::roster_count))
  IF_PRESENT(Rules, STRUCT(rules, Rules))
  NOT_SENT(index)
  OMIT_EMPTY(LIST(former, Former, directory_people_count)))
// clang-format on

std::string encode_directory(const Directory& directory) {
  return encode<schema::Directory>([&](auto root) { write(root, directory); });
}

Result<Directory> decode_directory(std::string_view frame) {
  constexpr FrameLimits bounds{limits::large_entry_bytes, limits::peer_nesting};
  return decode<schema::Directory, Directory>(frame, bounds, [](auto root, Directory& out) {
    read(root, out);
    out.build_index();
  });
}

}  // namespace vigie::codec
