#include "nodes/office/service_report/report.hpp"

#include <fmt/core.h>

#include <array>
#include <cctype>
#include <cmath>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>

#include "messages/workflow/labels.hpp"

namespace vigie::service_report {
namespace {

using Row = std::vector<sheets::Value>;

struct Text {
  const char* french;
  const char* english;
};

constexpr std::array<Text, 12> month_names = {{{"janvier", "January"},
                                               {"février", "February"},
                                               {"mars", "March"},
                                               {"avril", "April"},
                                               {"mai", "May"},
                                               {"juin", "June"},
                                               {"juillet", "July"},
                                               {"août", "August"},
                                               {"septembre", "September"},
                                               {"octobre", "October"},
                                               {"novembre", "November"},
                                               {"décembre", "December"}}};

/// By their keys in ServiceFigures::incidents.
constexpr std::pair<const char*, Text> incident_rows[] = {
    {"no_reader", {"Attente d’un radiologue disponible", "Waited for an available radiologist"}},
    {"reader_lost",
     {"Radiologue déconnecté pendant la lecture", "Radiologist disconnected while reading"}},
    {"unregulated", {"Envoyé en lecture sans régulation", "Sent to be read without regulation"}},
    {"worked_alone",
     {"Traité par un centre en autonomie", "Handled by a centre that worked alone"}},
    {"late_report",
     {"Compte rendu tardif d’un autre radiologue", "Late report by another radiologist"}},
    {"corrected", {"Compte rendu corrigé", "Report corrected"}},
    {"withdrawn", {"Compte rendu retiré", "Report withdrawn"}},
    {"delivery_failed", {"Message rejeté par l’établissement", "Message rejected by the hospital"}},
    {"delivery_delayed", {"Compte rendu remis en retard", "Report delivered late"}}};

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
    const std::string month = in(month_names.at(static_cast<std::size_t>(month_.number - 1)));
    return {in({"Rapport mensuel d’activité : ", "Monthly service report: "}) + hospital + ", " +
                month + ' ' + std::to_string(month_.year),
            in({"Demandes reçues pendant le mois, à l’heure locale (",
                "Requests received during the month, in local time ("}) +
                month_.zone + ").",
            in({"rapport-", "report-"}) + file_name_part(month_.hospital) + '-' + month_.text(),
            warnings(),
            {turnaround(), volume(), critical(), incidents()}};
  }

 private:
  std::string in(const Text& text) const {
    return language_ == Language::french ? text.french : text.english;
  }

  static std::string duration(std::int64_t seconds) {
    return seconds % 60 == 0 ? fmt::format("{} min", seconds / 60) : fmt::format("{} s", seconds);
  }

  std::vector<std::string> warnings() const {
    std::vector<std::string> all;
    if (service_.erased > 0) {
      all.push_back(in({"Rapport incomplet. Examens de ce mois effacés (durée de conservation ou "
                        "demande d’effacement), et donc non comptés : ",
                        "Incomplete report. Exams of this month that were erased (by retention or "
                        "on request), and so are not counted: "}) +
                    std::to_string(service_.erased) + '.');
    }
    if (!reply_.complete) {
      all.push_back(
          in({"Rapport incomplet : ce centre reconstruit son index des examens clos. "
              "Réessayez dans quelques minutes.",
              "Incomplete report: this centre is rebuilding its index of closed exams. "
              "Try again in a few minutes."}));
    }
    if (!month_.has_ended) {
      all.push_back(in({"Rapport provisoire : le mois n’est pas terminé.",
                        "Provisional report: the month has not ended."}));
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
            count_cell(counts.late),
            count_cell(counts.within_target_percent)};
  }

  Section turnaround() const {
    sheets::Table table{in({"Délais de compte rendu", "Turnaround"}), {}};
    table.rows.push_back({in({"Urgence", "Urgency"}), in({"Demandes", "Requests"}),
                          in({"Signés", "Signed"}), in({"Médiane (min)", "Median (min)"}),
                          in({"Centile 90 (min)", "Percentile 90 (min)"}),
                          in({"Cible (min)", "Target (min)"}), in({"Hors délai", "Late"}),
                          in({"Dans la cible (%)", "Within target (%)"})});
    for (const replies::UrgencyTurnaround& counts : reply_.urgencies) {
      const std::string urgency(name_of(counts.urgency));
      const std::string label =
          presentation::label(presentation::Group::urgency, urgency, language_);
      table.rows.push_back(
          turnaround_row('P' + urgency.substr(1) + ' ' + label, counts, counts.target_seconds));
    }
    table.rows.push_back(turnaround_row("Total", reply_.all, std::nullopt));
    return {"turnaround", std::move(table),
            in({"De la première image à la signature. La cible indiquée est celle par défaut ; "
                "chaque examen est jugé selon sa convention.",
                "From first image to signature. The target shown is the default; each exam is "
                "judged by its own agreement."})};
  }

  void add(sheets::Table& table, const Text& label, std::optional<std::int64_t> count) const {
    table.rows.push_back({in(label), count_cell(count)});
  }

  Section volume() const {
    sheets::Table table{"Volume", {}};
    table.rows.push_back({in({"Activité", "Activity"}), in({"Examens", "Exams"})});
    add(table, {"Demandes", "Requests"}, reply_.all.requests);
    std::map<std::string, std::int64_t> by_label;  // CR and DX share theirs
    for (const replies::ModalityVolume& row : service_.modalities) {
      const std::string code = row.extras.name("modality", row.modality);
      by_label[code.empty() ? in({"modalité inconnue", "unknown modality"})
                            : presentation::label(presentation::Group::modality, code,
                                                  language_)] += row.requests;
    }
    for (const auto& [label, requests] : by_label) {
      table.rows.push_back({in({"dont ", "of which "}) + label, requests});
    }
    add(table, {"Comptes rendus signés", "Signed reports"}, reply_.all.reported);
    add(table, {"Demandes refusées", "Refused requests"}, reply_.all.refused);
    add(table, {"Demandes annulées", "Cancelled requests"}, reply_.all.cancelled);
    add(table, {"Encore en cours", "Still open"}, reply_.all.open);
    add(table, {"En cours et hors délai", "Open and overdue"}, reply_.all.overdue);
    return {"volume", std::move(table), {}};
  }

  Section critical() const {
    const replies::CriticalCounts& counts = service_.critical;
    sheets::Table table{in({"Résultats critiques", "Critical results"}), {}};
    table.rows.push_back({in({"Suite donnée", "Outcome"}), in({"Examens", "Exams"})});
    add(table, {"Accusé de réception dans le délai", "Acknowledged in time"},
        counts.acknowledged_in_time);
    add(table, {"Accusé de réception hors délai", "Acknowledged late"}, counts.acknowledged_late);
    add(table, {"Tâche close sans accusé de réception", "Task closed without acknowledgement"},
        counts.closed);
    add(table, {"En attente d’accusé de réception", "Awaiting acknowledgement"}, counts.pending);
    add(table, {"Total", "Total"}, counts.exams);
    return {
        "critical", std::move(table),
        in({"Délai attendu pour l’accusé de réception : ", "Acknowledgement is expected within "}) +
            duration(counts.target_seconds) + '.'};
  }

  Section incidents() const {
    sheets::Table table{"Incidents", {}};
    table.rows.push_back({std::string("Incident"), in({"Examens", "Exams"})});
    for (const auto& [kind, label] : incident_rows) {
      for (const auto& [counted, exams] : service_.incidents) {
        if (counted == kind) add(table, label, exams);
      }
    }
    add(table, {"Au moins un incident", "At least one incident"}, service_.with_incident);
    return {"incidents", std::move(table),
            in({"Un examen peut figurer sur plusieurs lignes. Délai de remise après signature : ",
                "An exam can count in several rows. Delivery after the signature is expected "
                "within "}) +
                duration(service_.delivery_target_seconds) + '.'};
  }

  const Month& month_;
  const replies::Statistics& reply_;
  const replies::ServiceFigures& service_;
  Language language_;
};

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
  for (const std::string& warning : report.warnings) sheet.rows.push_back({warning});
  for (const Section& section : report.sections) {
    sheet.rows.emplace_back();
    sheet.rows.push_back({section.table.name});
    sheet.rows.insert(sheet.rows.end(), section.table.rows.begin(), section.table.rows.end());
    if (!section.note.empty()) sheet.rows.push_back({section.note});
  }
  return sheet;
}

}  // namespace vigie::service_report
