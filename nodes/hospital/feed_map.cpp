#include "nodes/hospital/feed_map.hpp"

#include <sodium.h>

#include <algorithm>
#include <array>
#include <string>

#include "messages/calendar/civil.hpp"

namespace vigie::hospital {
namespace {

hl7::FeedEstablishment map_establishment(const Establishment& known,
                                         const settings::FeedSettings& feed) {
  hl7::FeedEstablishment out{known.id, known.legal_entity, {}, {known.name}};
  if (!known.finess.empty()) out.finess.push_back(known.finess);
  for (const settings::FeedIdentifiers& ids : feed.identifiers) {
    if (ids.establishment != known.name) continue;
    if (out.feed_finess.empty() && !ids.finess.empty()) out.feed_finess = ids.finess.front();
    out.finess.insert(out.finess.end(), ids.finess.begin(), ids.finess.end());
    out.aliases.insert(out.aliases.end(), ids.aliases.begin(), ids.aliases.end());
  }
  return out;
}

std::vector<std::string> doors_of(const settings::FeedSettings& feed, const Directory& directory) {
  if (!feed.doors.empty()) return feed.doors;
  std::vector<std::string> out;
  for (const std::string& name : feed.establishments) {
    const Establishment* known = directory.establishment_named(name);
    if (known == nullptr) continue;
    for (const SiteId id : known->doors) {
      const Site* site = directory.site(id);
      if (site != nullptr && !std::ranges::contains(out, site->name)) {
        out.push_back(site->name);
      }
    }
  }
  return out;
}

}  // namespace

bool may_listen(const settings::FeedSettings& feed, std::string_view site) {
  return feed.doors.empty() || std::ranges::contains(feed.doors, site);
}

bool is_door(const settings::FeedSettings& feed, const Directory& directory,
             std::string_view site) {
  const auto doors = doors_of(feed, directory);
  return std::ranges::contains(doors, site);
}

hl7::Feed map_feed(const settings::FeedSettings& feed, const Directory& directory,
                   FederationMode mode) {
  hl7::Feed out;
  out.name = feed.name;
  for (const std::string& name : feed.establishments) {
    const Establishment* known = directory.establishment_named(name);
    if (known != nullptr) out.establishments.push_back(map_establishment(*known, feed));
  }
  out.takes_any_name = feed.establishments.size() == 1;
  out.authority = feed.authority.empty() ? feed.name : feed.authority;
  out.profile = feed.profile;
  out.accession_in_obr3 = feed.accession_in_obr3;
  out.administrative_codes = feed.administrative_codes;
  out.analyte_codes = feed.analyte_codes;
  out.charset = hl7::charset_of(feed.charset);
  out.version = feed.version;
  out.text = feed.text;
  out.addendum = feed.addendum;
  out.refusal = feed.refusal;
  out.key = feed.key;
  out.ack = feed.ack;
  out.federation = mode;
  out.preliminary = feed.preliminary;
  out.sections = feed.sections;
  out.cda = feed.cda;
  out.cda_pdf = feed.cda && feed.cda_format == settings::FeedCdaFormat::pdf;
  out.engine = feed.engine;
  out.callback_phone = feed.callback_phone;
  out.platform = feed.platform;
  for (const settings::FeedProcedure& p : feed.procedures) {
    out.procedures.push_back({p.code, p.modality, p.region, p.side, p.pathway});
  }
  out.doors = doors_of(feed, directory);
  return out;
}

PatientKey patient_key(std::string_view federation, LegalEntityId legal_entity,
                       std::string_view patient_number) {
  if (patient_number.empty()) return {};
  const auto bytes = [](std::string_view text) {
    return reinterpret_cast<const unsigned char*>(text.data());
  };
  const std::string scope =
      "vigie patient\n" + std::string(federation) + "\n" + std::to_string(legal_entity.value);
  std::array<unsigned char, crypto_generichash_KEYBYTES> key{};
  crypto_generichash(key.data(), key.size(), bytes(scope), scope.size(), nullptr, 0);
  std::array<unsigned char, crypto_generichash_BYTES_MIN> hash{};
  crypto_generichash(hash.data(), hash.size(), bytes(patient_number), patient_number.size(),
                     key.data(), key.size());
  const auto word = [&hash](std::size_t from) {
    std::uint64_t out = 0;
    for (std::size_t i = from; i < from + 8; ++i) out = (out << 8) | hash[i];
    return out;
  };
  return {word(0), word(8)};
}

void complete(hl7::Order& order, std::string_view federation) {
  Request& request = order.request;
  request.patient_key = patient_key(federation, request.key.legal_entity, order.patient_number);
  request.protocol = order.pathway;
  if (order.keyed_by_filler) request.key = hl7::key_of_filler(request.key);
}

hl7::Day french_day(UtcTime now) {
  const auto shown = calendar::civil_time(now, calendar::legal_time_ahead(now));
  return {shown.year, shown.month, shown.day};
}

}  // namespace vigie::hospital
