#include "nodes/office/service_report/report.hpp"

#include <fmt/core.h>

#include <array>
#include <cctype>
#include <cmath>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>

#include "config/zones/zones.hpp"
#include "messages/calendar/civil.hpp"
#include "messages/replies/reply.hpp"
#include "messages/support/bilingual.hpp"
#include "messages/workflow/labels.hpp"

namespace vigie::service_report {
namespace {

using Row = std::vector<sheets::Value>;

using Text = support::Bilingual;

std::string month_name(int number, Language language) {
  constexpr std::array english = {"January",   "February", "March",    "April",
                                  "May",       "June",     "July",     "August",
                                  "September", "October",  "November", "December"};
  constexpr std::array french = {"janvier",   "février", "mars",     "avril",
                                 "mai",       "juin",    "juillet",  "août",
                                 "septembre", "octobre", "novembre", "décembre"};
  return (language == Language::french ? french : english).at(static_cast<std::size_t>(number - 1));
}

/// By their keys in ServiceFigures::incidents.
const std::pair<const char*, Text> incident_rows[] = {
    {"no_reader", {"Waited for an available radiologist", "Attente d’un radiologue disponible"}},
    {"reader_lost",
     {"Radiologist disconnected while reading", "Radiologue déconnecté pendant la lecture"}},
    {"unregulated", {"Sent to be read without regulation", "Envoyé en lecture sans régulation"}},
    {"worked_alone",
     {"Handled by a centre that worked alone", "Traité par un centre en autonomie"}},
    {"late_report",
     {"Late report by another radiologist", "Compte rendu tardif d’un autre radiologue"}},
    {"corrected", {"Report corrected", "Compte rendu corrigé"}},
    {"withdrawn", {"Report withdrawn", "Compte rendu retiré"}},
    {"delivery_failed", {"Message rejected by the hospital", "Message rejeté par l’établissement"}},
    {"delivery_delayed", {"Report delivered late", "Compte rendu remis en retard"}}};

sheets::Value count_cell(std::optional<std::int64_t> count) {
  return count ? sheets::Value{*count} : sheets::Value{};
}

/// To a tenth of a minute.
sheets::Value minutes_cell(std::optional<std::int64_t> seconds) {
  if (!seconds) return {};
  return std::round(static_cast<double>(*seconds) / 6) / 10;
}

replies::ServiceReportRow reply_row(const Row& cells) {
  replies::ServiceReportRow row{std::get<std::string>(cells.front()), {}};
  for (std::size_t i = 1; i < cells.size(); ++i) {
    replies::Json& value = row.values.emplace_back();
    if (const auto* count = std::get_if<std::int64_t>(&cells[i])) value = *count;
    if (const auto* minutes = std::get_if<double>(&cells[i])) value = *minutes;
  }
  return row;
}

std::string file_name_part(std::string text) {
  for (char& c : text) {
    if (std::isalnum(static_cast<unsigned char>(c)) == 0) c = '-';
  }
  return text;
}

class Writer {
 public:
  Writer(const Month& month, const replies::Statistics& statistics, Language language)
      : month_(month), reply_(statistics), service_(*statistics.service), language_(language) {}

  Report report() const {
    const std::string hospital = reply_.scope.label;
    const std::string month = month_name(month_.number, language_);
    return {in({"Monthly service report: ", "Rapport mensuel d’activité : "}) + hospital + ", " +
                month + ' ' + std::to_string(month_.year),
            in({"Requests received during the month, in local time (",
                "Demandes reçues pendant le mois, à l’heure locale ("}) +
                month_.zone + ").",
            in({"report-", "rapport-"}) + file_name_part(month_.hospital) + '-' + month_.text(),
            warnings(),
            {turnaround(), volume(), critical(), incidents()}};
  }

 private:
  std::string in(const Text& text) const { return text.in(language_); }

  static std::string duration(std::int64_t seconds) {
    return seconds % 60 == 0 ? fmt::format("{} min", seconds / 60) : fmt::format("{} s", seconds);
  }

  std::vector<std::string> warnings() const {
    std::vector<std::string> all;
    if (service_.erased > 0) {
      all.push_back(in({"Incomplete report. Exams of this month that were erased (by retention or "
                        "on request), and so are not counted: ",
                        "Rapport incomplet. Examens de ce mois effacés (durée de conservation ou "
                        "demande d’effacement), et donc non comptés : "}) +
                    std::to_string(service_.erased) + '.');
    }
    if (!reply_.complete) {
      all.push_back(
          in({"Incomplete report: this centre is rebuilding its index of closed exams. "
              "Try again in a few minutes.",
              "Rapport incomplet : ce centre reconstruit son index des examens clos. "
              "Réessayez dans quelques minutes."}));
    }
    if (!month_.has_ended) {
      all.push_back(in({"Provisional report: the month has not ended.",
                        "Rapport provisoire : le mois n’est pas terminé."}));
    }
    return all;
  }

  static Row turnaround_row(std::string label, const replies::Turnaround& counts,
                            std::optional<std::int64_t> target_seconds) {
    return {std::move(label),
            count_cell(counts.requests),
            count_cell(counts.reported),
            minutes_cell(counts.median_seconds),
            minutes_cell(counts.p90_seconds),
            minutes_cell(target_seconds),
            counts.reported == 0U ? sheets::Value{} : count_cell(counts.late),
            count_cell(counts.within_target_percent)};
  }

  Section turnaround() const {
    sheets::Table table{in({"Turnaround", "Délais de compte rendu"}), {}};
    table.rows.push_back({in({"Urgency", "Urgence"}), in({"Requests", "Demandes"}),
                          in({"Signed", "Signés"}), in({"Median (min)", "Médiane (min)"}),
                          in({"Percentile 90 (min)", "Centile 90 (min)"}),
                          in({"Target (min)", "Cible (min)"}), in({"Late", "Hors délai"}),
                          in({"Within target (%)", "Dans la cible (%)"})});
    for (const replies::UrgencyTurnaround& counts : reply_.urgencies) {
      const std::string urgency(name_of(counts.urgency));
      const std::string label =
          presentation::label(presentation::Group::urgency, urgency, language_);
      table.rows.push_back(
          turnaround_row('P' + urgency.substr(1) + ' ' + label, counts, counts.target_seconds));
    }
    table.rows.push_back(turnaround_row("Total", reply_.all, std::nullopt));
    return {"turnaround", std::move(table),
            in({"From first image to signature. The target shown is the default; each exam is "
                "judged by its own agreement.",
                "De la première image à la signature. La cible indiquée est celle par défaut ; "
                "chaque examen est jugé selon sa convention."})};
  }

  void add(sheets::Table& table, const Text& label, std::optional<std::int64_t> count) const {
    table.rows.push_back({in(label), count_cell(count)});
  }

  Section volume() const {
    sheets::Table table{"Volume", {}};
    table.rows.push_back({in({"Activity", "Activité"}), in({"Exams", "Examens"})});
    add(table, {"Requests", "Demandes"}, reply_.all.requests);
    std::map<std::string, std::int64_t> by_label;  // CR and DX share theirs
    for (const replies::ModalityVolume& row : service_.modalities) {
      const std::string code = row.extras.name("modality", row.modality);
      by_label[code.empty() ? in({"unknown modality", "modalité inconnue"})
                            : presentation::label(presentation::Group::modality, code,
                                                  language_)] += row.requests;
    }
    for (const auto& [label, requests] : by_label) {
      table.rows.push_back({in({"of which ", "dont "}) + label, requests});
    }
    add(table, {"Signed reports", "Comptes rendus signés"}, reply_.all.reported);
    add(table, {"Refused requests", "Demandes refusées"}, reply_.all.refused);
    add(table, {"Cancelled requests", "Demandes annulées"}, reply_.all.cancelled);
    add(table, {"Still open", "Encore en cours"}, reply_.all.open);
    add(table, {"Open and overdue", "En cours et hors délai"}, reply_.all.overdue);
    return {"volume", std::move(table), {}};
  }

  Section critical() const {
    const replies::CriticalCounts& counts = service_.critical;
    sheets::Table table{in({"Critical results", "Résultats critiques"}), {}};
    table.rows.push_back({in({"Outcome", "Suite donnée"}), in({"Exams", "Examens"})});
    add(table, {"Acknowledged in time", "Accusé de réception dans le délai"},
        counts.acknowledged_in_time);
    add(table, {"Acknowledged late", "Accusé de réception hors délai"}, counts.acknowledged_late);
    add(table, {"Task closed without acknowledgement", "Tâche close sans accusé de réception"},
        counts.closed);
    add(table, {"Awaiting acknowledgement", "En attente d’accusé de réception"}, counts.pending);
    add(table, {"Total", "Total"}, counts.exams);
    return {
        "critical", std::move(table),
        in({"Acknowledgement is expected within ", "Délai attendu pour l’accusé de réception : "}) +
            duration(counts.target_seconds) + '.'};
  }

  Section incidents() const {
    sheets::Table table{"Incidents", {}};
    table.rows.push_back({std::string("Incident"), in({"Exams", "Examens"})});
    for (const auto& [kind, label] : incident_rows) {
      for (const auto& [counted, exams] : service_.incidents) {
        const bool is_absent = exams == 0 && !month_.has_feed && counted.starts_with("delivery_");
        if (counted == kind) add(table, label, is_absent ? std::nullopt : std::optional(exams));
      }
    }
    add(table, {"At least one incident", "Au moins un incident"}, service_.with_incident);
    const Text waits = support::bilingual(
        "An exam can count in several rows. A wait for a radiologist counts after {} without an "
        "offer, or after three refusals; for a P0, as soon as nobody is free or two offers fail. ",
        "Un examen peut figurer sur plusieurs lignes. L’attente d’un radiologue compte après {} "
        "sans proposition, ou après trois refus ; pour un P0, dès que personne n’est libre ou que "
        "deux propositions échouent. ",
        duration(month_.reader_wait.value / 1000));
    const Text delivery = support::bilingual("Delivery after the signature is expected within {}.",
                                             "Délai de remise après signature : {}.",
                                             duration(service_.delivery_target_seconds));
    const Text no_feed = {
        "This hospital has no report feed, so delivery is not measured.",
        "Cet établissement n’a pas de flux de comptes rendus : la remise n’est pas mesurée."};
    return {"incidents", std::move(table), in(waits) + in(month_.has_feed ? delivery : no_feed)};
  }

  const Month& month_;
  const replies::Statistics& reply_;
  const replies::ServiceFigures& service_;
  Language language_;
};

/// Months since the year 0.
int month_count(const calendar::CivilTime& time) { return 12 * time.year + time.month - 1; }

calendar::CivilTime civil_day(std::int64_t day) {
  return calendar::civil_time(UtcTime{} + 24_h * day);
}

Result<int> month_count_of(const std::string& typed, int current) {
  if (typed.empty()) return current - 1;
  const auto first = calendar::parse_iso_day(typed + "-01");
  if (!first || *first < 0) return bad_value("month: must be a year and a month, such as 2027-01");
  const int count = month_count(civil_day(*first));
  if (count > current) return bad_value("month: " + typed + " has not begun");
  return count;
}

Result<std::string> statistics_query(const Month& month) {
  const std::int64_t first = calendar::day_number(month.year, month.number, 1).value_or(0);
  int days = 31;
  while (!calendar::day_number(month.year, month.number, days)) --days;
  const auto offsets = zones::offsets_of(month.zone, UtcTime{} + 24_h * (first - 1),
                                         UtcTime{} + 24_h * (first + days + 1));
  if (!offsets) return offsets.error();
  replies::Json query = {{"from", month.text() + "-01"},
                         {"to", month.text() + '-' + std::to_string(days)},
                         {"hospital", month.hospital},
                         {"service", true}};
  for (const calendar::Offset& offset : *offsets) {
    query["offsets"].push_back(
        {{"from", offset.from.value}, {"minutes", offset.ahead.value / (1_min).value}});
  }
  return replies::json_text(query);
}

}  // namespace

Result<Report> report_of(const Month& month, const replies::Statistics& statistics,
                         Language language) {
  if (!statistics.service) {
    return Error{Errc::malformed, "the node's statistics lack the figures of a service report"};
  }
  return Writer(month, statistics, language).report();
}

replies::ServiceReport reply_of(const Month& month, const Report& report) {
  replies::ServiceReport reply{month.hospital, month.text(), report.title, report.period,
                               report.warnings};
  for (const auto& [name, table, note] : report.sections) {
    replies::ServiceReportSection section{name, table.name, note};
    for (const sheets::Value& heading : table.rows.front()) {
      section.columns.push_back(std::get<std::string>(heading));
    }
    for (std::size_t i = 1; i < table.rows.size(); ++i)
      section.rows.push_back(reply_row(table.rows[i]));
    reply.sections.push_back(std::move(section));
  }
  return reply;
}

sheets::Table as_one_table(const Report& report) {
  sheets::Table sheet{"Vigie", {Row{report.title}, Row{report.period}}};
  sheet.is_document = true;
  for (const std::string& warning : report.warnings) sheet.rows.push_back({warning});
  for (const Section& section : report.sections) {
    sheet.rows.emplace_back();
    sheet.rows.push_back({section.table.name});
    sheet.rows.insert(sheet.rows.end(), section.table.rows.begin(), section.table.rows.end());
    if (!section.note.empty()) sheet.rows.push_back({section.note});
  }
  return sheet;
}

std::string Month::text() const { return fmt::format("{:04}-{:02}", year, number); }

Result<Month> month_of(const Directory& directory, const std::string& hospital,
                       const std::string& typed, UtcTime now) {
  const Establishment* named = directory.establishment_named(hospital);
  if (!named) return bad_value("hospital: the directory has no hospital with this name");
  const Calendar* its_calendar = directory.calendar(named->calendar);
  Month month;
  month.hospital = named->name;
  month.has_feed = !named->recipients.empty();
  month.reader_wait = directory.rules.relax_overflow * 2;
  month.zone = its_calendar ? its_calendar->zone : "Europe/Paris";
  const auto present = zones::offsets_of(month.zone, now, now);
  if (!present) return present.error();
  const int current = month_count(calendar::civil_time(now, present->front().ahead));
  const auto count = month_count_of(typed, current);
  if (!count) return count.error();
  month.year = *count / 12;
  month.number = *count % 12 + 1;
  month.has_ended = *count < current;
  auto query = statistics_query(month);
  if (!query) return query.error();
  month.query = std::move(*query);
  return month;
}

}  // namespace vigie::service_report
