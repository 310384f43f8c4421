// The tables of `vigie capacity --out`, whose cells are numbers that a spreadsheet can sort.
#include <fmt/core.h>

#include "messages/calendar/civil.hpp"
#include "messages/support/bilingual.hpp"
#include "messages/support/text.hpp"
#include "nodes/vigie/data/capacity/capacity_text.hpp"

namespace vigie::cli {
namespace {

sheets::Date night_date(const replies::CapacityNight& night) {
  const auto day = calendar::parse_iso_day(night.date);
  const calendar::CivilTime date = calendar::civil_time(UtcTime{} + 24_h * day.value_or(0));
  return {date.year, date.month, date.day};
}

/// Each cell is added with its heading. An absent figure is an empty cell.
struct PlanTable {
  Language language;
  sheets::Table table = {"", {{}}};

  void add(const support::Bilingual& heading, sheets::Value value, bool is_present = true) {
    if (table.rows.size() == 2) table.rows.front().emplace_back(heading.in(language));
    table.rows.back().push_back(is_present ? std::move(value) : sheets::Value{});
  }

  void add_range(const support::Bilingual& heading, const replies::CapacityRange& range,
                 bool is_present = true) {
    add(heading, range.mean, is_present);
    add({heading.english + ", low", heading.french + ", bas"}, range.low, is_present);
    add({heading.english + ", high", heading.french + ", haut"}, range.high, is_present);
  }

  void add_row(const replies::CapacityHour& hour) {
    const support::Bilingual days = {"Monday Tuesday Wednesday Thursday Friday Saturday Sunday",
                                     "lundi mardi mercredi jeudi vendredi samedi dimanche"};
    add({"Day", "Jour"}, support::split(days.in(language), " ").at(hour.weekday - 1));
    add({"Hour", "Heure"}, static_cast<std::int64_t>(hour.hour));
    add({"Exams expected", "Examens attendus"}, hour.arrivals);
    add_range({"Readers needed", "Effectif requis"},
              {1.0 * hour.low, 1.0 * hour.readers, 1.0 * hour.high});
    for (int urgency = 0; const auto& readers : hour.by_urgency) {
      add(support::bilingual("Needed for P{} alone", "Requis pour les seuls P{}", urgency++),
          std::int64_t{readers.value_or(0)}, readers.has_value());
    }
    add({"Readers planned", "Effectif prévu"}, hour.staffed.value_or(0), hour.staffed.has_value());
  }

  void add_row(const replies::CapacityNight& night) {
    const bool has_worst = night.worst_urgency.has_value();
    add({"Night of", "Nuit du"}, night_date(night));
    add({"Verdict", "Verdict"}, verdict_text(night.verdict, language));
    add({"Fewest readers", "Effectif minimal"}, std::int64_t{night.readers_min});
    add({"Most readers", "Effectif maximal"}, std::int64_t{night.readers_max});
    add({"Reader-hours short", "Heures manquantes"}, night.missing_reader_hours);
    add({"Worst hour", "Pire heure"}, fmt::format("{:02}h00", night.shortest_hour.value_or(0)),
        night.shortest_hour.has_value());
    add({"Exams", "Examens"}, night.service.exams.mean);
    add_range({"Mean turnaround (min)", "Délai moyen (min)"}, night.service.turnaround_minutes,
              night.service.exams.high > 0);
    add({"Worst urgency", "Urgence la plus touchée"},
        urgency_code(night.worst_urgency.value_or(Urgency::p0)), has_worst);
    add_range({"Late for lack of a reader (%)", "Retard faute d’effectif (%)"},
              night.worst_delayed_percent, has_worst);
  }

  void add_row(const replies::CapacityUrgency& row) {
    const replies::CapacityService& service = row.service;
    const bool has_exams = service.exams.high > 0;
    add({"Urgency", "Urgence"}, urgency_code(row.urgency));
    add({"Target (min)", "Cible (min)"}, row.target_minutes);
    add({"Exams", "Examens"}, service.exams.mean);
    add({"Never read", "Jamais lus"}, service.unread.mean, has_exams);
    add_range({"Mean wait (min)", "Attente moyenne (min)"}, service.wait_minutes, has_exams);
    add_range({"Mean turnaround (min)", "Délai moyen (min)"}, service.turnaround_minutes,
              has_exams);
    add_range({"On time (%)", "À temps (%)"}, service.on_time_percent, has_exams);
    add_range({"Late for lack of a reader (%)", "Retard faute d’effectif (%)"},
              service.delayed_percent, has_exams);
    add({"On time at best (%)", "À temps au mieux (%)"}, service.reachable_percent, has_exams);
  }

  sheets::Table of(const support::Bilingual& name, const auto& rows) {
    table.name = name.in(language);
    for (const auto& row : rows) {
      table.rows.emplace_back();
      add_row(row);
    }
    return table;
  }
};

}  // namespace

std::string urgency_code(Urgency urgency) { return fmt::format("P{}", static_cast<int>(urgency)); }

std::string verdict_text(replies::NightVerdict verdict, Language language) {
  constexpr std::array english = {"", "sufficient", "borderline", "understaffed", "no roster"};
  constexpr std::array french = {"", "suffisant", "limite", "sous-effectif", "sans tableau"};
  return (language == Language::french ? french : english).at(static_cast<std::size_t>(verdict));
}

sheets::Table plan_table(const replies::CapacityPlan& plan, const std::string& name,
                         Language language) {
  if (name == "hours") return PlanTable{language}.of({name, "heures"}, plan.hours);
  if (name == "nights") return PlanTable{language}.of({name, "nuits"}, plan.nights);
  return PlanTable{language}.of({name, "urgences"}, plan.urgencies);
}

}  // namespace vigie::cli
