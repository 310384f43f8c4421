// load_directory(): sites first, then what refers to them, by name.
#include <algorithm>
#include <map>
#include <set>

#include "config/settings/centre_zones.hpp"
#include "config/settings/directory_file.hpp"
#include "config/settings/directory_source.hpp"
#include "config/settings/directory_tables.hpp"
#include "config/settings/table_reader.hpp"
#include "messages/calendar/civil.hpp"
#include "messages/calendar/holidays.hpp"
#include "messages/calendar/local_time.hpp"
#include "messages/codec/directory_codec.hpp"
#include "messages/support/text.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/person_label.hpp"

namespace vigie::settings {
namespace {

constexpr std::int64_t id16_max = 0xffff;

// Names of one kind and what they stand for; each name and each id once.
template <class Id>
class Names {
 public:
  explicit Names(std::string kind) : kind_(std::move(kind)) {}

  void add(const TableReader& reader, const std::string& name, Id id) {
    if (!name.empty() && !ids_.try_emplace(name, id).second) {
      reader.problem("name", in_quotes(name) + " again", "each name of a " + kind_ + " once");
    }
    if (id && !used_.insert(id).second) {
      reader.problem("id", std::to_string(id.value) + " again", "each id of a " + kind_ + " once");
    }
  }
  std::optional<Id> find(std::string_view name) const {
    const auto at = ids_.find(name);
    return at == ids_.end() ? std::nullopt : std::optional<Id>(at->second);
  }
  std::string allowed() const { return "the name of a " + kind_; }

  bool reference(TableReader& reader, Key key, Id& out) const {
    return reader.parsed(key, out, allowed(), [&](std::string_view name) { return find(name); });
  }
  bool references(TableReader& reader, Key key, std::vector<Id>& out, std::size_t least) const {
    return reader.list<Id>(key, out, least, limits::establishments_count, allowed(),
                           [&](std::string_view name) { return find(name); });
  }

 private:
  std::string kind_;
  std::map<std::string, Id, std::less<>> ids_;
  std::set<Id> used_;
};

// People by name, and by "NAME (RPPS)", which is the only way for those who share a name.
class PersonNames {
 public:
  void add(const TableReader& reader, const Person& person) {
    ids_.add(reader, "", person.id);
    if (person.name.empty()) return;
    if (!person.rpps.empty()) numbered_.emplace(name_with_rpps(person), person.id);
    const auto [at, is_new] = named_.try_emplace(person.name, Named{person.id, person.rpps});
    if (is_new) return;
    if (at->second.rpps.empty() || person.rpps.empty()) {
      return reader.problem("name", in_quotes(person.name) + " again",
                            "a shared name only for people who each have an rpps");
    }
    at->second.is_shared = true;
  }

  void reference(TableReader& reader, Key key, PersonId& out) const {
    reader.parsed(key, out, "the name of a [[person]]", [&](std::string_view name) {
      if (const auto at = named_.find(name); at != named_.end()) {
        if (at->second.is_shared) {
          reader.problem(key.name, in_quotes(name) + ", the name of several people",
                         "the name and the rpps, such as " +
                             in_quotes(at->first + " (" + at->second.rpps + ')'));
        }
        return std::optional(at->second.id);
      }
      const auto at = numbered_.find(name);
      return at == numbered_.end() ? std::nullopt : std::optional(at->second);
    });
  }

 private:
  struct Named {
    PersonId id;
    std::string rpps;
    bool is_shared = false;
  };
  Names<PersonId> ids_{"[[person]]"};
  std::map<std::string, Named, std::less<>> named_;
  std::map<std::string, PersonId, std::less<>> numbered_;
};

// A text that may stand once in the file: a code, a FINESS number.
class Once {
 public:
  void add(const TableReader& reader, std::string_view key, const std::string& value) {
    if (!value.empty() && !seen_.insert(value).second) {
      reader.problem(key, in_quotes(value) + " again", "each once");
    }
  }

 private:
  std::set<std::string> seen_;
};

/// What is filled in must be there: the same page for every exam shows somebody else's images.
std::optional<std::string> viewer(std::string_view text) {
  if (!is_web_url(text) || text.size() > limits::url_bytes) return std::nullopt;
  std::string rest(text);
  bool has_any = false;
  for (const std::string_view place : {"{accession}", "{study}", "{studies}", "{priors}"}) {
    for (auto at = rest.find(place); at != std::string::npos; at = rest.find(place)) {
      rest.erase(at, place.size());
      has_any = has_any || place != "{priors}";
    }
  }
  const bool is_whole = rest.find_first_of("{}") == std::string::npos;
  return has_any && is_whole ? std::optional<std::string>(text) : std::nullopt;
}

bool is_site_code(std::string_view text) {
  return text.size() == 3 && std::ranges::all_of(text, support::is_upper);
}

/// DICOM PS3.5, value representation AE.
bool is_ae_title(std::string_view text) {
  return !text.empty() && text.size() <= limits::ae_title_bytes && text.front() != ' ' &&
         text.back() != ' ' &&
         std::ranges::all_of(text, [](char c) { return c >= ' ' && c < '\x7f' && c != '\\'; });
}

class DirectoryReader {
 public:
  DirectoryReader(DirectorySource& source, const Problems& problems)
      : s_(source), d_(source.directory), problems_(problems) {}

  void read(TableReader& root) {
    using Reader = DirectoryReader;
    root.integer<std::uint32_t>(required("version"), d_.version, 1, 0x7fffffff);
    root.name(required("federation"), d_.federation);
    const Kind kinds[] = {
        {"area", 1024, s_.areas, &Reader::read_area},
        {"entity", limits::establishments_count, s_.entities, &Reader::read_entity},
        {required("site"), limits::sites_count, s_.sites, &Reader::read_site},
        {"calendar", 64, s_.calendars, &Reader::read_calendar},
        {"establishment", limits::establishments_count, s_.establishments,
         &Reader::read_establishment},
        {"group", 64, s_.groups, &Reader::read_group},
        {"agreement", agreements_count, s_.agreements, &Reader::read_agreement},
        {"person", limits::people_count, s_.people, &Reader::read_person},
        {"key", limits::keys_count, s_.keys, &Reader::read_key},
        {"protocol", 1024, s_.protocols, &Reader::read_protocol},
        {"engine", limits::engines_count, s_.engines, &Reader::read_engine},
        {"shift", limits::roster_count, s_.shifts, &Reader::read_shift}};
    const auto is_over = [&](const Kind& kind) {
      return root.count(kind.key.name) > kind.count_max;
    };
    // Tables beyond a limit are not read, so every reference to them would be one more problem.
    const bool is_too_large = std::ranges::any_of(kinds, is_over);
    for (const Kind& kind : kinds) {
      if (!is_too_large || is_over(kind)) read_all(root, kind);
    }
    if (is_too_large) return root.skip_rest();
    root.table("rules", [&](TableReader& r) { read_rules(r); });
  }

 private:
  /// All tables of one name, such as [[person]].
  struct Kind {
    Key key;
    std::size_t count_max;
    SourceTables& tables;
    void (DirectoryReader::*read_one)(TableReader&);
  };

  void read_all(TableReader& root, const Kind& kind) {
    const std::size_t before = problems_.count();
    root.tables(kind.key, kind.count_max, [&](TableReader& r) {
      (this->*kind.read_one)(r);
      kind.tables.lines.push_back(r.lines());
    });
    kind.tables.is_sound = problems_.count() == before;
  }

  void read_area(TableReader& r) {
    Area& area = d_.areas.emplace_back();
    r.id(required("id"), area.id, id16_max);
    r.text(required("name"), area.name, 1, limits::name_bytes);
    r.choice(
        required("kind"), area.kind,
        {{"ght", AreaKind::ght}, {"territory", AreaKind::territory}, {"region", AreaKind::region}});
    if (areas_.reference(r, "within", area.within)) {
      const auto larger = std::ranges::find(d_.areas, area.within, &Area::id);
      if (larger->kind <= area.kind) {
        r.problem("within", r.shown("within") + ", a " + std::string(name_of(larger->kind)),
                  "an area of a larger kind than a " + std::string(name_of(area.kind)));
      }
    }
    areas_.add(r, area.name, area.id);
  }

  void read_entity(TableReader& r) {
    LegalEntity& entity = d_.entities.emplace_back();
    r.id(required("id"), entity.id);
    r.text(required("name"), entity.name, 1, limits::name_bytes);
    r.choice("kind", entity.kind,
             {{"public", EntityKind::public_},
              {"private", EntityKind::private_},
              {"mutualist", EntityKind::mutualist}});
    entities_.add(r, entity.name, entity.id);
  }

  void read_site(TableReader& r) {
    Site& site = d_.sites.emplace_back();
    r.id(required("id"), site.id, 64);
    r.name(required("name"), site.name);
    r.parsed(required("code"), site.code, "three capital letters", text_if(is_site_code));
    areas_.reference(r, "area", site.area);
    r.integer<std::uint16_t>("posts", site.posts, 0, 1000);
    r.tables("post", 1000, [&](TableReader& t) { read_post(t, site); });
    if (!site.enrolled.empty() && site.enrolled.size() != site.posts) {
      r.problem("posts", std::to_string(site.posts),
                "the number of entries in `post`: " + std::to_string(site.enrolled.size()));
    }
    r.text("display_name", site.display_name, 0, limits::name_bytes);
    r.text("phone", site.phone, 0, limits::name_bytes);
    r.public_key("node_key", site.node_key);
    r.boolean("draining", site.draining);
    r.choice("works_alone", site.works_alone,
             {{"confirm", WorksAlone::confirm}, {"automatic", WorksAlone::automatic}});
    sites_.add(r, site.name, site.id);
    once_.add(r, "code", site.code);
  }

  void read_calendar(TableReader& r) {
    Calendar& calendar = d_.calendars.emplace_back();
    r.id(required("id"), calendar.id, id16_max);
    r.text(required("name"), calendar.name, 1, limits::name_bytes);
    r.text(required("zone"), calendar.zone, 1, limits::name_bytes);
    calendar.holidays = {"france"};
    r.list<std::string>("holidays", calendar.holidays, 0, limits::holidays_count,
                        "\"france\", MM-DD, good-friday, easter+N or the like",
                        [](std::string_view text) -> std::optional<std::string> {
                          const auto known = calendar::parse_holidays({std::string(text)});
                          return known ? std::optional<std::string>(text) : std::nullopt;
                        });
    r.duration("guard_begin", calendar.guard_begin, 12_h, 24_h - 1_min);
    r.duration("guard_end", calendar.guard_end, 0_ms, 12_h - 1_min);
    for (const auto& [key, time] : {std::pair{"guard_begin", calendar.guard_begin},
                                    std::pair{"guard_end", calendar.guard_end}}) {
      if (time.value % (1_min).value != 0) r.problem(key, r.shown(key), "whole minutes");
    }
    calendars_.add(r, calendar.name, calendar.id);
  }

  void read_group(TableReader& r) {
    ProviderGroup& group = d_.groups.emplace_back();
    r.id(required("id"), group.id, id16_max);
    r.text(required("name"), group.name, 1, limits::name_bytes);
    sites_.references(r, "sites", group.sites, 1);
    establishments_.references(r, "establishments", group.establishments, 1);
    if (!r.has("sites") && !r.has("establishments")) {
      r.problem("sites", "nothing",
                "the sites, establishments or both whose readers form the group");
    }
    groups_.add(r, group.name, group.id);
  }

  void read_establishment(TableReader& r) {
    Establishment& place = d_.establishments.emplace_back();
    r.id(required("id"), place.id);
    r.name(required("name"), place.name);
    entities_.reference(r, required("legal_entity"), place.legal_entity);
    r.parsed("finess", place.finess, "9 digits (the second may be A or B)", text_if(is_finess));
    areas_.reference(r, "area", place.area);
    calendars_.reference(r, "calendar", place.calendar);
    sites_.references(r, required("doors"), place.doors, 1);
    r.text("display_name", place.display_name, 0, limits::name_bytes);
    r.text("address", place.address, 0, limits::address_bytes);
    r.text("phone", place.phone, 0, limits::name_bytes);
    r.boolean("protocol_ack", place.protocol_ack);
    r.boolean("images_from_pacs", place.images_from_pacs);
    r.parsed("viewer", place.viewer,
             "an http or https URL with {accession}, {study} or {studies} in it, and no other "
             "{...} but {priors}",
             viewer);
    r.parsed("wado_root", place.wado_root, "the http or https URL of a DICOMweb server",
             [](std::string_view text) -> std::optional<std::string> {
               const bool is_fine = is_web_url(text) && text.size() <= limits::url_bytes &&
                                    text.find_first_of("{}") == std::string_view::npos;
               return is_fine ? std::optional<std::string>(text) : std::nullopt;
             });
    r.parsed("ae_title", place.ae_title,
             "1 to 16 ASCII characters, without \\ and without leading or trailing spaces",
             text_if(is_ae_title));
    read_modalities(r, "authorised", place.authorised);
    r.tables("recourse", 16, [&](TableReader& t) {
      Recourse& recourse = place.recourses.emplace_back();
      t.text(required("name"), recourse.name, 1, limits::name_bytes);
      t.text("phone", recourse.phone, 0, limits::name_bytes);
      t.integer<std::uint16_t>(required("minutes"), recourse.minutes, 1, recourse_minutes_max,
                               "minutes");
      t.boolean("paediatric", recourse.paediatric);
    });
    r.list("recipients", place.recipients, 0, 8,
           "the name of a feed (1 to 32 characters of a-z, 0-9 and -)", text_if(is_name));
    establishments_.add(r, place.name, place.id);
    once_.add(r, "finess", place.finess);
  }

  void read_agreement(TableReader& r) {
    Agreement& agreement = d_.agreements.emplace_back();
    r.text(required("name"), agreement.name, 1, limits::name_bytes);
    r.choice("kind", agreement.kind,
             {{"host", AgreementKind::host},
              {"provider", AgreementKind::provider},
              {"pool", AgreementKind::pool}});
    r.text("legal_basis", agreement.legal_basis, 0, limits::name_bytes);
    establishments_.references(r, "establishments", agreement.establishments, 0);
    entities_.references(r, "entities", agreement.entities, 0);
    areas_.references(r, "areas", agreement.areas, 0);
    read_modalities(r, required("modalities"), agreement.modalities);
    groups_.reference(r, required("group"), agreement.group);
    groups_.reference(r, "overflow", agreement.overflow);
    r.choice("regulation", agreement.regulation,
             {{"required", Regulation::required},
              {"after", Regulation::after},
              {"none", Regulation::none}});
    r.integer<std::uint16_t>("pool_min", agreement.pool_min, 1, 4096);
    r.list("after", agreement.after, 0, agreements_count, "the name of an [[agreement]] above",
           text_if([&](std::string_view text) { return agreements_.contains(text); }));
    agreements_.insert(agreement.name);
    r.integer<std::uint16_t>("quota", agreement.quota, 1, 0xffff, "exams per guard shift");
    r.integer<std::uint16_t>("readers_min", agreement.readers_min, 1, 1000, "readers");
    for (std::size_t u = 0; u < agreement.targets.size(); ++u) {
      r.duration(target_keys[u], agreement.targets[u], 1_min, 24_h);
    }
    read_bands(r, agreement.bands);
    r.date("from", agreement.from);
    r.date("until", agreement.until);
    read_signature(r, "requester", agreement.requester);
    read_signature(r, "provider", agreement.provider);
  }

  void read_person(TableReader& r) {
    Person& person = d_.people.emplace_back();
    r.id(required("id"), person.id);
    r.text(required("name"), person.name, 1, limits::name_bytes);
    r.parsed("rpps", person.rpps, "11 digits, or 12 that begin with 8", parse_rpps);
    read_set(r, required("roles"), person.roles, role_count - 1, roles_allowed, personal_role);
    sites_.reference(r, "site", person.site);
    establishments_.reference(r, "establishment", person.establishment);
    establishments_.reference(r, "institution", person.institution);
    areas_.reference(r, "area", person.area);
    r.integer<std::uint16_t>("home_hours", person.home_hours, 1, 168, "hours a week");
    r.tables("privilege", 16, [&](TableReader& t) { read_privilege(t, person); });
    r.tables("qualification", 16, [&](TableReader& t) { read_qualification(t, person); });
    read_set(r, "skills", person.skills, 16, skills_allowed, known_skill);
    people_.add(r, person);
    once_.add(r, "rpps", person.rpps);
    if (person.roles.contains(Role::reader)) readers_.insert(person.id);
    check_reader(r, person);
  }

  static void check_reader(const TableReader& r, const Person& person) {
    if (person.roles == Set<Role>{}) return;  // already refused
    if (person.roles.contains(Role::agency) != r.has("area")) {
      r.problem("area", r.shown("area"), "the name of an [[area]], for the role agency only");
    }
    const bool reads = person.roles.contains(Role::reader);
    if (person.roles.contains(Role::regulator) && !r.has("qualification")) {
      r.problem("qualification", "nothing", "a regulator qualification, with its dates");
    }
    if (!reads &&
        (r.has("privilege") || r.has("skills") || r.has("institution") || r.has("home_hours"))) {
      r.problem(
          "roles", r.shown("roles"),
          "\"reader\" among them: only readers have privilege, skills, institution and home_hours");
    }
    if (!reads) return;
    for (const char* key : {"rpps", "site", "privilege"}) {
      if (!r.has(key)) r.problem(key, "nothing", "a value: a reader needs it");
    }
  }

  void read_key(TableReader& r) {
    vigie::Key& key = d_.keys.emplace_back();
    r.id(required("id"), key.id);
    r.public_key(required("key"), key.key);
    people_.reference(r, "person", key.person);
    sites_.reference(r, "node", key.node);
    r.boolean("concentrator", key.concentrator);
    r.boolean("revoked", key.revoked);
    r.parsed("role", key.role, roles_allowed, personal_role);
    if (r.has("role") && (r.has("node") || key.concentrator)) {
      r.problem("role", r.shown("role"), "no role on the key of a node or a concentrator");
    }
    r.day_or_moment("from", key.from);
    r.day_or_moment("until", key.until);
    if (key.until && key.until <= key.from) {
      r.problem("until", day_or_moment_text(key.until),
                "later than from, " + day_or_moment_text(key.from));
    }
    if (r.has("node") && (r.has("from") || r.has("until"))) {
      r.problem(r.has("from") ? "from" : "until", "a date on a node's key",
                "dates on people's keys only: a node could not run with an expired key");
    }
    if (r.has("person") == r.has("node")) {
      r.problem("person", r.has("person") ? "a person and a node" : "nothing",
                "either person or node");
    }
    keys_.add(r, "", key.id);
    if (key.key != PublicKey{}) once_.add(r, "key", text_of(key.key));
  }

  void read_protocol(TableReader& r) {
    Protocol& protocol = d_.protocols.emplace_back();
    r.text(required("code"), protocol.code, 1, limits::name_bytes);
    r.text(required("name"), protocol.name, 1, limits::name_bytes);
    r.parsed(required("modality"), protocol.modality, modalities_allowed, remote_modality);
    r.parsed("region", protocol.region, regions_allowed, known_region);
    r.parsed("skill", protocol.skill, skills_allowed, known_skill);
    r.integer<std::uint16_t>("expected_minutes", protocol.expected_minutes, 1, 240, "minutes");
    r.boolean("vital", protocol.vital);
    r.duration("quiet", protocol.quiet, 0_ms, 1_h);
    r.boolean("collegial", protocol.collegial);
    if (bool injects = false; r.boolean("injection", injects)) {
      protocol.injection = injects ? Injection::yes : Injection::no;
    }
    const auto is_code = [](std::string_view code) {
      return !code.empty() && code.size() <= 32 &&
             code.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-") == code.npos;
    };
    r.list("procedure_codes", protocol.procedure_codes, 0, limits::procedure_codes_count,
           "a CCAM or LOINC code, such as ECQH010", text_if(is_code));
    once_.add(r, "code", protocol.code);
  }

  void read_engine(TableReader& r) {
    Engine& engine = d_.engines.emplace_back();
    r.text(required("name"), engine.name, 1, limits::name_bytes);
    r.integer<std::uint16_t>(required("raises_per_hour"), engine.raises_per_hour, 0, 1000);
    r.tables("finding", limits::ceilings_count, [&](TableReader& t) {
      Ceiling& ceiling = engine.ceilings.emplace_back();
      t.text(required("code"), ceiling.finding, 1, limits::name_bytes);
      t.choice(required("ceiling"), ceiling.urgency, {{"p1", Urgency::p1}, {"p2", Urgency::p2}});
    });
    once_.add(r, "engine", engine.name);
  }

  /// Local time is for mainland France only: the SDK links this module, and has no time zone data.
  bool read_shift_time(TableReader& r, const char* key, SiteId site, UtcTime& out) {
    std::optional<Millis> ahead;
    if (!r.clock_time(required(key), out, ahead)) return false;
    if (ahead) return s_.shift_offsets.push_back({d_.roster.size() - 1, key, out, *ahead}), true;
    if (zones_.empty()) zones_ = centre_zones(d_);
    if (site && zones_[site] != mainland_zone) {
      r.problem(key, r.shown(key), "a time with its UTC offset, for a centre in " + zones_[site]);
      return false;
    }
    const auto instants = calendar::instants_of({out.value}, calendar::legal_time_ahead);
    if (instants.size() == 1) return out = instants.front(), true;
    r.problem(key,
              r.shown(key) + ", which the clocks " + (instants.empty() ? "skip" : "show twice"),
              "a time with its UTC offset: +02:00 in summer, +01:00 in winter");
    return false;
  }

  void read_shift(TableReader& r) {
    Shift& shift = d_.roster.emplace_back();
    people_.reference(r, required("person"), shift.person);
    sites_.reference(r, required("site"), shift.site);
    const bool begins = read_shift_time(r, "from", shift.site, shift.from);
    if (!read_shift_time(r, "until", shift.site, shift.until) || !begins) return;
    if (shift.until <= shift.from || shift.until - shift.from > shift_max) {
      r.problem("until", moment_text(shift.until),
                "after from, " + moment_text(shift.from) + ", and at most a day after it");
    }
    std::vector<Shift>& earlier = shifts_[shift.person];
    const auto other = std::ranges::find_if(
        earlier, [&](const Shift& s) { return s.from < shift.until && shift.from < s.until; });
    if (other != earlier.end()) {
      r.problem("from", moment_text(shift.from),
                "no overlap with this person's shift from " + moment_text(other->from));
    }
    earlier.push_back(shift);
    if (shift.person && !readers_.contains(shift.person)) {
      r.problem("person", r.shown("person"), "a reader");
    }
  }

  void read_rules(TableReader& r) {
    Rules& rules = d_.rules;
    for (const auto& [key, member, min, max] : rule_times) r.duration(key, rules.*member, min, max);
    r.boolean("need_to_know", rules.need_to_know);
    r.integer<std::uint32_t>("keep_closed", rules.keep_closed, 1, limits::keep_closed_days, "days");
    r.boolean("second_factor", rules.second_factor);
    if (rules.overflow_close > rules.overflow_open) {
      r.problem("overflow_close", in_quotes(duration_text(rules.overflow_close)),
                "at most overflow_open, " + in_quotes(duration_text(rules.overflow_open)));
    }
    if (rules.relax_overflow < rules.relax_any) {
      r.problem("relax_overflow", in_quotes(duration_text(rules.relax_overflow)),
                "at least relax_any, " + in_quotes(duration_text(rules.relax_any)));
    }
  }

  DirectorySource& s_;
  Directory& d_;
  const Problems& problems_;
  Names<AreaId> areas_{"[[area]] above"};
  Names<LegalEntityId> entities_{"[[entity]]"};
  Names<SiteId> sites_{"[[site]]"};
  Names<CalendarId> calendars_{"[[calendar]]"};
  Names<GroupId> groups_{"[[group]]"};
  Names<EstablishmentId> establishments_{"[[establishment]]"};
  PersonNames people_;
  Names<KeyId> keys_{"[[key]]"};
  Once once_;
  std::set<std::string, std::less<>> agreements_;
  std::set<PersonId> readers_;
  std::map<SiteId, std::string> zones_;  ///< filled at the first local time
  std::map<PersonId, std::vector<Shift>> shifts_;
};

// The agreement with which the waiting queues become too many (design D5).
void check_queues(const DirectorySource& source, Problems& problems) {
  if (source.directory.queue_keys() <= limits::queue_keys_count) return;
  const auto& agreements = source.directory.agreements;
  Directory so_far;
  so_far.rules = source.directory.rules;
  for (std::size_t i = 0; i < agreements.size(); ++i) {
    so_far.agreements.push_back(agreements[i]);
    if (so_far.queue_keys() <= limits::queue_keys_count) continue;
    return problems.add(source.agreements.line(i, "name"),
                        "agreement[" + std::to_string(i + 1) + ']',
                        std::to_string(so_far.queue_keys()) + " waiting queues with it",
                        "modalities x pairs of group and overflow x 8 up to " +
                            std::to_string(limits::queue_keys_count));
  }
}

/// Encodes and decodes the directory as a node does, so that no size limit is found only there.
void check_size(const Directory& directory, Problems& problems) {
  const std::string bytes = codec::encode_directory(directory);
  if (bytes.size() > limits::directory_bytes) {
    return problems.add(1, "directory",
                        std::to_string((bytes.size() + 1023) / 1024) + " KiB when encoded",
                        "up to " + std::to_string(limits::directory_bytes / 1024) +
                            " KiB: remove former staff, expired keys and past shifts");
  }
  if (const auto decoded = codec::decode_directory(bytes); !decoded) {
    problems.add(1, "directory", "a value that is too long in " + decoded.error().what,
                 "the limits that messages/schema/vigie.capnp states");
  }
}

}  // namespace

Result<void> read_source(Problems& problems, DirectorySource& source) {
  return read_toml(problems, [&](TableReader& reader) {
    DirectoryReader(source, problems).read(reader);
    if (source.agreements.is_sound) check_queues(source, problems);
    if (problems.any()) return;
    Directory whole = source.directory;
    if (const auto consistent = whole.normalise(); !consistent) {
      return problems.add(1, "directory", consistent.error().what, "a consistent directory");
    }
    check_size(whole, problems);
  });
}

Result<Directory> load_directory(const std::filesystem::path& path) {
  DirectorySource source;
  Problems problems(path.string());
  if (const auto read = read_source(problems, source); !read) return read.error();
  if (const auto sorted = source.directory.normalise(); !sorted) return sorted.error();
  return std::move(source.directory);
}

}  // namespace vigie::settings
