// The small words and tables inside the tables of a directory file: what more than one of them has,
// or what stands between the brackets of one. Private to this module.
#pragma once

#include <optional>
#include <string_view>

#include "config/settings/table_reader.hpp"
#include "messages/types/directory.hpp"

namespace vigie::settings {

inline constexpr std::string_view modalities_allowed =
    "CT, MR, CR, DX, XA, NM, PT, MG, OT (not US)";
inline constexpr std::string_view skills_allowed = "general, neuro, chest, body, msk, paediatric";
inline constexpr std::string_view regions_allowed =
    "head, neck, chest, abdomen_pelvis, spine, limb, whole_body";
inline constexpr std::string_view roles_allowed =
    "requester, technologist, regulator, assistant, reader, duty_head, site_lead, support, "
    "observer, gateway, administrator, agency, auditor, board";
inline constexpr const char* target_keys[] = {"target_p0", "target_p1", "target_p2", "target_p3"};

/// A duration of [rules], with its bounds.
struct RuleTime {
  const char* key;
  Millis Rules::* member;
  Millis min, max;
};
inline constexpr RuleTime rule_times[] = {
    {"offer_timeout", &Rules::offer_timeout, 100_ms, 10_min},
    {"offer_timeout_p0", &Rules::offer_timeout_p0, 100_ms, 10_min},
    {"claim_lease", &Rules::claim_lease, 1_s, 1_h},
    {"relax_any", &Rules::relax_any, 0_ms, 24_h},
    {"relax_overflow", &Rules::relax_overflow, 0_ms, 24_h},
    {"target_p0", &Rules::target_p0, 1_min, 24_h},
    {"target_p1", &Rules::target_p1, 1_min, 24_h},
    {"target_p2", &Rules::target_p2, 1_min, 24_h},
    {"target_p3", &Rules::target_p3, 1_min, 24_h},
    {"info_reminder", &Rules::info_reminder, 1_s, 24_h},
    {"no_images", &Rules::no_images, 1_s, 24_h},
    {"images_stalled", &Rules::images_stalled, 1_s, 24_h},
    {"delivery_owner_timeout", &Rules::delivery_owner_timeout, 1_s, 1_h},
    {"close_after", &Rules::close_after, 1_s, 720_h},
    {"bundle", &Rules::bundle, 0_ms, 24_h},
    {"agreement_grace", &Rules::agreement_grace, 0_ms, 24_h},
    {"protocol_ack", &Rules::protocol_ack, 1_s, 24_h},
    {"cancel_answer", &Rules::cancel_answer, 1_s, 1_h},
    {"hold_reminder", &Rules::hold_reminder, 1_s, 24_h},
    {"reserve", &Rules::reserve, 0_ms, 24_h},
    {"preliminary_reminder", &Rules::preliminary_reminder, 1_s, 24_h},
    {"critical_ack", &Rules::critical_ack, 1_s, 24_h},
    {"undelivered", &Rules::undelivered, 1_s, 24_h},
    {"undelivered_call", &Rules::undelivered_call, 1_s, 24_h},
    {"task", &Rules::task, 1_s, 24_h},
    {"duty_succession", &Rules::duty_succession, 1_s, 24_h},
    {"no_show", &Rules::no_show, 0_ms, 12_h},
    {"overflow_open", &Rules::overflow_open, 0_ms, 24_h},
    {"overflow_close", &Rules::overflow_close, 0_ms, 24_h}};

/// A parser that keeps the text as it is, if `is_allowed` accepts it.
auto text_if(auto is_allowed) {
  return [=](std::string_view text) {
    return is_allowed(text) ? std::optional<std::string>(text) : std::nullopt;
  };
}

/// One word each; nothing when it is not allowed.
std::optional<Modality> remote_modality(std::string_view text);
std::optional<Skill> known_skill(std::string_view text);
std::optional<Region> known_region(std::string_view text);
std::optional<AgeClass> known_age(std::string_view text);
std::optional<Role> personal_role(std::string_view text);
// Each adds what the table says to its last argument, and problems for what is not allowed.

template <class Enum>
void read_set(TableReader& r, Key key, Set<Enum>& out, std::size_t size_max,
              std::string_view allowed, std::optional<Enum> (*parse)(std::string_view)) {
  std::vector<Enum> found;
  r.list(key, found, 1, size_max, allowed, parse);
  for (const Enum value : found) out.add(value);
}
void read_modalities(TableReader& r, Key key, Set<Modality>& out);
/// A [[site.post]].
void read_post(TableReader& r, Site& site);
/// `side`: requester or provider; one that is missing is a problem.
void read_signature(TableReader& r, const char* side, Signature& out);
/// "guard" stands for all of its bands.
void read_bands(TableReader& r, Set<vigie::Band>& out);
/// A [[person.privilege]], a [[person.qualification]].
void read_privilege(TableReader& r, Person& person);
void read_qualification(TableReader& r, Person& person);

}  // namespace vigie::settings
