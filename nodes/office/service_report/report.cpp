#include "nodes/office/service_report/report.hpp"

#include <array>
#include <cctype>
#include <cmath>
#include <map>
#include <nlohmann/json.hpp>

#include "messages/workflow/labels.hpp"

namespace vigie::service_report {
namespace {

using Json = nlohmann::ordered_json;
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

/// A row that shows one count of the reply.
struct CountRow {
  const char* key;
  Text label;
};

constexpr CountRow end_rows[] = {{"reported", {"Comptes rendus signés", "Signed reports"}},
                                 {"refused", {"Demandes refusées", "Refused requests"}},
                                 {"cancelled", {"Demandes annulées", "Cancelled requests"}},
                                 {"open", {"Encore en cours", "Still open"}},
                                 {"overdue", {"En cours et hors délai", "Open and overdue"}}};

constexpr CountRow critical_rows[] = {
    {"acknowledged_in_time", {"Accusé de réception dans le délai", "Acknowledged in time"}},
    {"acknowledged_late", {"Accusé de réception hors délai", "Acknowledged late"}},
    {"closed", {"Tâche close sans accusé de réception", "Task closed without acknowledgement"}},
    {"pending", {"En attente d’accusé de réception", "Awaiting acknowledgement"}},
    {"exams", {"Total", "Total"}}};

constexpr CountRow incident_rows[] = {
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

sheets::Value count_cell(const Json& count) {
  return count.is_null() ? sheets::Value{} : sheets::Value{count.get<std::int64_t>()};
}

/// To a tenth of a minute.
sheets::Value minutes_cell(const Json& seconds) {
  return seconds.is_null() ? sheets::Value{}
                           : sheets::Value{std::round(seconds.get<double>() / 6) / 10};
}

std::string file_name_part(std::string text) {
  for (char& c : text) {
    if (std::isalnum(static_cast<unsigned char>(c)) == 0) c = '-';
  }
  return text;
}

/// Throws Json::exception if the reply lacks something.
class Writer {
 public:
  Writer(const Month& month, const Json& statistics, Language language)
      : month_(month),
        reply_(statistics),
        service_(statistics.at("service")),
        language_(language) {}

  Report report() const {
    const std::string hospital = reply_.at("scope").at("label");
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

  static std::string duration(const Json& seconds) {
    const auto count = seconds.get<std::int64_t>();
    return count % 60 == 0 ? std::to_string(count / 60) + " min" : std::to_string(count) + " s";
  }

  std::vector<std::string> warnings() const {
    std::vector<std::string> all;
    if (service_.at("erased") > 0) {
      all.push_back(in({"Rapport incomplet. Examens de ce mois effacés (durée de conservation ou "
                        "demande d’effacement), et donc non comptés : ",
                        "Incomplete report. Exams of this month that were erased (by retention or "
                        "on request), and so are not counted: "}) +
                    service_.at("erased").dump() + '.');
    }
    if (!reply_.at("complete").get<bool>()) {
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

  static Row turnaround_row(std::string label, const Json& counts) {
    return {std::move(label),
            count_cell(counts.at("requests")),
            count_cell(counts.at("reported")),
            minutes_cell(counts.at("median_seconds")),
            minutes_cell(counts.at("p90_seconds")),
            minutes_cell(counts.value("target_seconds", Json())),
            count_cell(counts.at("late")),
            count_cell(counts.at("within_target_percent"))};
  }

  Section turnaround() const {
    sheets::Table table{in({"Délais de compte rendu", "Turnaround"}), {}};
    table.rows.push_back({in({"Urgence", "Urgency"}), in({"Demandes", "Requests"}),
                          in({"Signés", "Signed"}), in({"Médiane (min)", "Median (min)"}),
                          in({"Centile 90 (min)", "Percentile 90 (min)"}),
                          in({"Cible (min)", "Target (min)"}), in({"Hors délai", "Late"}),
                          in({"Dans la cible (%)", "Within target (%)"})});
    for (const Json& counts : reply_.at("urgencies")) {
      const std::string urgency = counts.at("urgency");
      const std::string label =
          presentation::label(presentation::Group::urgency, urgency, language_);
      table.rows.push_back(turnaround_row('P' + urgency.substr(1) + ' ' + label, counts));
    }
    table.rows.push_back(turnaround_row("Total", reply_.at("all")));
    return {"turnaround", std::move(table),
            in({"De la première image à la signature. La cible indiquée est celle par défaut ; "
                "chaque examen est jugé selon sa convention.",
                "From first image to signature. The target shown is the default; each exam is "
                "judged by its own agreement."})};
  }

  template <std::size_t Count>
  void add_counts(sheets::Table& table, const CountRow (&rows)[Count], const Json& counts) const {
    for (const CountRow& row : rows)
      table.rows.push_back({in(row.label), count_cell(counts.at(row.key))});
  }

  Section volume() const {
    sheets::Table table{"Volume", {}};
    table.rows.push_back({in({"Activité", "Activity"}), in({"Examens", "Exams"})});
    table.rows.push_back(
        {in({"Demandes", "Requests"}), count_cell(reply_.at("all").at("requests"))});
    std::map<std::string, std::int64_t> by_label;  // CR and DX share theirs
    for (const Json& row : service_.at("modalities")) {
      const std::string code = row.at("modality");
      by_label[code.empty()
                   ? in({"modalité inconnue", "unknown modality"})
                   : presentation::label(presentation::Group::modality, code, language_)] +=
          row.at("requests").get<std::int64_t>();
    }
    for (const auto& [label, requests] : by_label) {
      table.rows.push_back({in({"dont ", "of which "}) + label, requests});
    }
    add_counts(table, end_rows, reply_.at("all"));
    return {"volume", std::move(table), {}};
  }

  Section critical() const {
    const Json& counts = service_.at("critical");
    sheets::Table table{in({"Résultats critiques", "Critical results"}), {}};
    table.rows.push_back({in({"Suite donnée", "Outcome"}), in({"Examens", "Exams"})});
    add_counts(table, critical_rows, counts);
    return {
        "critical", std::move(table),
        in({"Délai attendu pour l’accusé de réception : ", "Acknowledgement is expected within "}) +
            duration(counts.at("target_seconds")) + '.'};
  }

  Section incidents() const {
    sheets::Table table{"Incidents", {}};
    table.rows.push_back({std::string("Incident"), in({"Examens", "Exams"})});
    add_counts(table, incident_rows, service_.at("incidents"));
    table.rows.push_back({in({"Au moins un incident", "At least one incident"}),
                          count_cell(service_.at("with_incident"))});
    return {"incidents", std::move(table),
            in({"Un examen peut figurer sur plusieurs lignes. Délai de remise après signature : ",
                "An exam can count in several rows. Delivery after the signature is expected "
                "within "}) +
                duration(service_.at("delivery_target_seconds")) + '.'};
  }

  const Month& month_;
  const Json& reply_;
  const Json& service_;
  Language language_;
};

}  // namespace

Result<Report> report_of(const Month& month, const Json& statistics, Language language) {
  try {
    return Writer(month, statistics, language).report();
  } catch (const Json::exception& error) {
    return Error{Errc::malformed, std::string("the node's statistics: ") + error.what()};
  }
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
