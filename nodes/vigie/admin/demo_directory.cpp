#include "nodes/vigie/admin/demo_directory.hpp"

#include <algorithm>
#include <cctype>
#include <map>
#include <utility>
#include <vector>

#include "messages/support/text.hpp"

namespace vigie::cli {
namespace {

// Ids of what is added. The sample's own are lower.
constexpr std::uint32_t added_hospital = 100;       // + site
constexpr std::uint32_t concentrator_person = 600;  // + site
constexpr std::uint32_t board_person = 650;         // + site
constexpr std::uint32_t added_reader = 700;         // + 10 x site + number
constexpr std::uint32_t added_technologist = 900;   // + site
constexpr std::uint32_t gateway_person = 2000;      // + hospital

constexpr Millis one_day = 24_h;
constexpr Millis one_year = one_day * 365;
constexpr std::size_t roster_nights = 7;

std::string free_code(const Directory& directory, const std::string& name) {
  static const std::map<std::string, std::string> known = {
      {"lyon", "LYS"},   {"bordeaux", "BDX"}, {"marseille", "MRS"}, {"toulouse", "TLS"},
      {"nantes", "NTE"}, {"lille", "LIL"},    {"paris", "PAR"},     {"reunion", "RUN"}};
  std::string code = name + "XXX";
  if (const auto at = known.find(name); at != known.end()) code = at->second;
  code.resize(3);
  for (char& c : code) {
    const auto byte = static_cast<unsigned char>(c);
    c = std::isalpha(byte) ? static_cast<char>(std::toupper(byte)) : 'X';
  }
  while (std::ranges::contains(directory.sites, code, &Site::code)) {
    code[2] = code[2] == 'Z' ? 'A' : static_cast<char>(code[2] + 1);
  }
  return code;
}

std::string invented_rpps(PersonId person) {
  return settings::with_check_digit(std::to_string(9'991'000'000ull + person.value));
}

class DirectoryAdapter {
 public:
  DirectoryAdapter(Directory& directory, const DemoWish& wish)
      : d_(directory), sample_(directory), wish_(wish) {}

  void adapt() {
    std::erase_if(d_.people, [](const Person& one) { return one.roles.contains(Role::board); });
    replace_sites();
    replace_groups();
    for (Establishment& place : d_.establishments) {
      place.doors = entry_nodes_from(moved_.at(place.doors.front()));
    }
    for (Person& person : d_.people) {
      if (person.site) person.site = moved_.at(person.site);
    }
    for (std::size_t i = 0; i < d_.sites.size(); ++i) {
      Site& site = d_.sites[i];
      const bool is_empty = i >= sample_.sites.size() && moved_.at(models_[i]) != site.id;
      if (is_empty) {
        add_hospital(site, models_[i]);
        add_readers(site, models_[i]);
      }
      if (wish_.sites[i].is_overseas) move_overseas(site);
      add_program({concentrator_person + site.id.value}, "concentrateur " + site.name,
                  Role::gateway, site.id);
      add_program({board_person + site.id.value}, "board " + site.name, Role::board, site.id);
      add_load_readers(site);
    }
    for (const Establishment& place : d_.establishments) add_gateway(place);
  }

 private:
  void replace_sites() {
    d_.sites.clear();
    for (std::size_t i = 0; i < wish_.sites.size(); ++i) {
      const Site* same = sample_.site_named(wish_.sites[i].name);
      Site site = same ? *same : sample_.sites[i % sample_.sites.size()];
      models_.push_back(site.id);
      site.id = SiteId{static_cast<std::uint16_t>(i + 1)};
      site.name = wish_.sites[i].name;
      site.code = free_code(d_, site.name);
      moved_.try_emplace(models_.back(), site.id);
      d_.sites.push_back(std::move(site));
    }
    for (std::size_t i = 0; i < sample_.sites.size(); ++i) {
      moved_.try_emplace(sample_.sites[i].id, d_.sites[i % d_.sites.size()].id);
    }
  }

  void replace_groups() {
    for (ProviderGroup& group : d_.groups) {
      std::vector<SiteId> sites;
      for (std::size_t i = 0; i < models_.size(); ++i) {
        if (std::ranges::contains(group.sites, models_[i])) sites.push_back(d_.sites[i].id);
      }
      if (sites.empty()) sites.push_back(d_.sites.front().id);
      group.sites = std::move(sites);
    }
  }

  std::vector<SiteId> entry_nodes_from(SiteId home) const {
    std::vector<SiteId> entry_nodes{home};
    for (const Site& site : d_.sites) {
      if (site.id != home) entry_nodes.push_back(site.id);
    }
    return entry_nodes;
  }

  void add_hospital(const Site& site, SiteId model) {
    Establishment place = *std::ranges::find_if(
        sample_.establishments, [&](const Establishment& e) { return e.doors.front() == model; });
    place.id = {added_hospital + site.id.value};
    place.name = "hopital-" + support::lower_case(site.code);
    place.legal_entity = {place.id.value};
    place.finess = settings::with_check_digit("99009" + std::to_string(place.id.value));
    place.doors = entry_nodes_from(site.id);
    place.recipients = {place.name + "-ris"};
    d_.entities.push_back({place.legal_entity, place.name, EntityKind::public_});
    Person& technologist = d_.people.emplace_back();
    technologist.id = {added_technologist + site.id.value};
    technologist.name = "manipulateur " + place.name;
    technologist.roles.add(Role::technologist);
    technologist.site = site.id;
    technologist.establishment = place.id;
    d_.establishments.push_back(std::move(place));
  }

  /// The sample's readers are named "lecteur SKILL Centre".
  void add_readers(const Site& site, SiteId model) {
    PersonId id{added_reader + 10u * site.id.value};
    for (Person reader : sample_.people) {
      if (reader.site != model || !reader.roles.contains(Role::reader)) continue;
      reader.id = id = next(id);
      reader.name = reader.name.substr(0, reader.name.rfind(' ') + 1) + site.name;
      reader.rpps = invented_rpps(id);
      reader.site = site.id;
      d_.people.push_back(std::move(reader));
    }
  }

  void move_overseas(const Site& site) {
    Calendar reunion = sample_.calendars.front();
    reunion.id = next(sample_.calendars.back().id);
    reunion.name = "reunion";
    reunion.zone = "Indian/Reunion";
    reunion.holidays.push_back("12-20");
    if (!d_.calendar(reunion.id)) d_.calendars.push_back(reunion);
    for (Establishment& place : d_.establishments) {
      if (place.doors.front() == site.id) place.calendar = reunion.id;
    }
  }

  Person& add_program(PersonId id, std::string name, Role role, SiteId site) {
    Person& program = d_.people.emplace_back();
    program.id = id;
    program.name = std::move(name);
    program.roles.add(role);
    program.site = site;
    return program;
  }

  /// `vigie submit` must read an exam to merge a change into it, which a centre's gateway may not.
  void add_gateway(const Establishment& place) {
    const auto is_requester = [&](const Person& person) {
      return person.establishment == place.id && person.roles.contains(Role::requester);
    };
    if (std::ranges::any_of(d_.people, is_requester)) return;
    Person& gateway = add_program({gateway_person + place.id.value}, "passerelle " + place.name,
                                  Role::gateway, place.doors.front());
    gateway.establishment = place.id;
  }

  void add_load_readers(Site& site) {
    for (int n = 1; n <= wish_.extra_readers; ++n) {
      Person& reader = d_.people.emplace_back();
      reader.id =
          PersonId{first_load_reader + 1000u * site.id.value + static_cast<std::uint32_t>(n)};
      reader.name = "lecteur charge " + site.name + " " + std::to_string(n);
      reader.rpps = invented_rpps(reader.id);
      reader.roles.add(Role::reader);
      reader.site = site.id;
      reader.privileges.push_back(
          {Set<Modality>::of(Modality::ct, Modality::mr, Modality::cr, Modality::dx)});
    }
    site.posts = static_cast<std::uint16_t>(site.posts + wish_.extra_readers);
  }

  Directory& d_;
  const Directory sample_;
  const DemoWish& wish_;
  std::vector<SiteId> models_;      ///< for each new site, the sample's site that it copies
  std::map<SiteId, SiteId> moved_;  ///< where the people and hospitals of a sample site go
};

}  // namespace

void adapt_directory(Directory& directory, const DemoWish& wish) {
  DirectoryAdapter(directory, wish).adapt();
}

void renew_qualifications(Directory& directory, UtcTime now) {
  const UtcTime today = now - Millis{now.value % one_day.value};
  for (Person& person : directory.people) {
    for (Qualification& qualification : person.qualifications) {
      qualification.from = today - one_year;
      qualification.until = today + one_year * 3;
    }
    for (Privilege& privilege : person.privileges) {
      if (privilege.until) privilege.until = today + one_year * 3;
    }
  }
}

std::string sample_roster(const Directory& directory, UtcTime now) {
  // Excel needs the byte order mark to read UTF-8.
  std::string text = "\uFEFFDate;Début;Fin;Nom;RPPS;Centre\n";
  for (const Site& site : directory.sites) {
    std::vector<const Person*> readers;
    for (const Person& person : directory.people) {
      const bool reads_here = person.site == site.id && person.roles.contains(Role::reader);
      if (reads_here && person.id.value < first_load_reader) readers.push_back(&person);
    }
    if (readers.empty()) continue;
    UtcTime date = now;
    for (std::size_t night = 0; night < roster_nights; ++night) {
      const Person& reader = *readers[night % readers.size()];
      date = date + one_day;
      text += settings::date_text(date) + ";18:00;08:00;" + reader.name + ';' + reader.rpps + ';' +
              site.name + '\n';
    }
  }
  return text;
}

}  // namespace vigie::cli
