#include "messages/hl7/orders/imaging_facts.hpp"

#include <algorithm>

#include "messages/hl7/orders/fields.hpp"
#include "messages/hl7/terms/field_values.hpp"
#include "messages/hl7/terms/free_text.hpp"

namespace vigie::hl7 {
namespace {

constexpr std::size_t fact_lines_max = 16, fact_line_bytes_max = 200;

void add_fact_line(std::string& lines, std::string_view line) {
  std::string added = shortened(line, fact_line_bytes_max);
  std::ranges::replace(added, '\n', ' ');
  const auto known = split(lines, '\n', fact_lines_max);
  if (added.empty() || known.size() == fact_lines_max || std::ranges::contains(known, added))
    return;
  lines += (lines.empty() ? "" : "\n") + added;
}

bool consists_of(std::string_view text, std::string_view characters) {
  return !text.empty() && text.find_first_not_of(characters) == std::string_view::npos;
}

std::string accession_issuers_in(const Group& group) {
  std::string out;
  for (const Segment* ipc : group.all("IPC")) {
    const std::string issuer = group.text(ipc, 1, 3);
    if (consists_of(issuer, "0123456789.")) add_fact_line(out, issuer + ' ' + group.text(ipc, 1));
  }
  return out;
}

std::string regions_in(const Group& group) {
  std::string out;
  for (const Segment* obx : group.observations("REGION_ANATOMIQUE")) {
    const std::string code = group.text(obx, 5);
    const bool is_side = piece(obx->field(4), '.', 2) == "2" || side_of_code(code) != Side::none;
    if (!is_side && consists_of(code, "0123456789") &&
        is_one_of(group.text(obx, 5, 3), "SCT SNT")) {
      add_fact_line(out, code + ' ' + group.text(obx, 5, 2));
    }
  }
  return out;
}

/// Outside the French profile, TQ1-6 is how long a service lasts.
std::string retention_in(const Group& group, Action action) {
  const bool is_of_profile =
      group.text(group.obr, 4) == done_code ||
      (group.feed->profile == FeedProfile::tlr && action == Action::acquisition_complete);
  const Segment* tq1 = group.first("TQ1");
  const std::string amount = group.text(tq1, 6, 1), unit = group.text(tq1, 6, 2);
  if (!is_of_profile || !consists_of(amount, "0123456789")) return {};
  const std::string words = unit.empty() || is_one_of(unit, "d j") ? "jours"
                            : unit == "mo"                         ? "mois"
                            : unit == "a"                          ? "ans"
                                                                   : unit;
  return shortened(amount + ' ' + words, fact_line_bytes_max);
}

/// The French name of a DICOM dose quantity; empty for any other observation.
std::string_view dose_quantity_of(const Group& group, const Segment* obx) {
  constexpr std::pair<std::string_view, std::string_view> quantities[] = {
      {"113813", "PDL total"}, {"113838", "PDL"}, {"113830", "IDSV"},
      {"113722", "PDS total"}, {"122130", "PDS"}, {"111637", "Dose moyenne à la glande"}};
  for (const auto& [code, name] : quantities) {
    if (group.text(obx, 3, 1) == code && group.text(obx, 3, 3) == "DCM") return name;
  }
  return {};
}

/// A local code counts by its unit, and only once the exam is done: in an order, a dose is that of
/// an earlier exam.
std::string doses_in(const Group& group, Action action) {
  std::string out;
  for (const Segment* obx : group.all("OBX")) {
    if (!is_one_of(group.text(obx, 2), "NM ST TX FT") ||
        is_withdrawn_observation(*group.message, obx)) {
      continue;
    }
    const std::string value = group.text(obx, 5, 0), unit = group.text(obx, 6);
    const std::string amount = value + (unit.empty() ? "" : " " + unit);
    const std::string_view quantity = dose_quantity_of(group, obx);
    const bool is_local = action == Action::acquisition_complete && is_imaging_dose(amount) &&
                          amount.size() < fact_line_bytes_max / 2;
    if (value.empty() || (quantity.empty() && !is_local)) continue;
    const std::string name = quantity.empty() ? coded_value(*group.message, obx->field(3)).meaning()
                                              : std::string(quantity);
    add_fact_line(out, shortened(name, fact_line_bytes_max / 3) + " : " + amount);
  }
  return out;
}

void add_fact_lines(std::string& known, std::string_view further) {
  for (const std::string_view line : split(further, '\n', fact_lines_max))
    add_fact_line(known, line);
}

}  // namespace

bool is_imaging_dose(std::string_view text) {
  const std::string words = capitals(text);
  return std::ranges::any_of(
      std::initializer_list<const char*>{"MGY", "GY CM", "GYCM", "GY M2", "GYM2", "MSV"},
      [&](const char* unit) { return words.contains(unit); });
}

ImagingFacts imaging_facts_of(const Group& group, Action action) {
  return {accession_issuers_in(group), regions_in(group), retention_in(group, action),
          doses_in(group, action)};
}

void join_imaging_facts(ImagingFacts& known, const ImagingFacts& further) {
  add_fact_lines(known.accession_issuers, further.accession_issuers);
  add_fact_lines(known.regions, further.regions);
  add_fact_lines(known.dose, further.dose);
  if (known.retention.empty()) known.retention = further.retention;
}

void merge_imaging_facts(ImagingFacts& known, const ImagingFacts& incoming, bool is_late) {
  add_fact_lines(known.accession_issuers, incoming.accession_issuers);
  for (const auto fact : {&ImagingFacts::regions, &ImagingFacts::retention, &ImagingFacts::dose}) {
    if (!(incoming.*fact).empty() && (!is_late || (known.*fact).empty()))
      known.*fact = incoming.*fact;
  }
}

}  // namespace vigie::hl7
