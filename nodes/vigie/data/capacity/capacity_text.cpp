#include "nodes/vigie/data/capacity/capacity_text.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <cmath>
#include <optional>

#include "messages/support/bilingual.hpp"
#include "messages/support/text.hpp"
#include "messages/workflow/labels.hpp"
#include "nodes/office/capacity/forecast.hpp"
#include "nodes/office/tables/cells/words.hpp"

namespace vigie::cli {
namespace capacity_text {
namespace {

using replies::CapacityHistory, replies::CapacityPlan, replies::CapacityStudy;
using replies::HistoryQuality, replies::NightVerdict;
using Row = std::vector<sheets::Value>;

std::string hour_text(std::size_t hour) { return fmt::format("{:02}:00", hour); }

bool has_roster(const CapacityPlan& plan) { return plan.staffing == replies::Staffing::roster; }

/// Nothing: `urgency` is empty.
std::optional<std::size_t> exams_of(const CapacityStudy& study, const std::string& urgency) {
  Urgency one{};
  if (!urgency_of(urgency, one)) return std::nullopt;
  return study.history.exams_by_urgency[static_cast<std::size_t>(one)];
}

int readers_of(const replies::CapacityHour& hour, const std::string& urgency) {
  Urgency one{};
  if (!urgency_of(urgency, one)) return hour.readers;
  return hour.by_urgency[static_cast<std::size_t>(one)].value_or(0);
}

struct Document {
  Language language;
  sheets::Table sheet = {in("summary", "synthèse"), {}, 0, true};

  std::string in(std::string_view english, std::string_view french, const auto&... values) const {
    return support::bilingual(english, french, values...).in(language);
  }
  void row(Row cells) { sheet.rows.push_back(std::move(cells)); }
  void line(const auto&... text) { row({in(text...)}); }
  void warn(const auto&... text) { row({in("warning: ", "attention : ") + in(text...)}); }
  void section(const auto&... title) {
    row({});
    line(title...);
  }
  void header(const auto&... text) {
    const std::vector<std::string> headings = support::split(in(text...), "|");
    row(Row(headings.begin(), headings.end()));
  }

  std::string number(auto value, int decimals = 0) const {
    std::string text = fmt::format("{:.{}f}", static_cast<double>(value), decimals);
    if (language == Language::french) std::ranges::replace(text, '.', ',');
    return text;
  }
  std::string range(const replies::CapacityRange& values, int decimals = 0) const {
    const std::string low = number(values.low, decimals), high = number(values.high, decimals);
    return low == high ? low : number(values.mean, decimals) + " (" + low + '-' + high + ')';
  }
  std::string counted(auto count, std::string_view english, std::string_view french) const {
    const std::string noun = in(english, french);
    return tables::counted(static_cast<std::size_t>(std::llround(count)), noun, noun + 's');
  }
  std::string day(const std::string& iso) const {
    return in("{0}-{1}-{2}", "{2}/{1}/{0}", iso.substr(0, 4), iso.substr(5, 2), iso.substr(8));
  }
  std::string count_nights(const CapacityPlan& plan, NightVerdict verdict) const {
    if (!has_roster(plan)) return verdict_text(NightVerdict::no_roster, language);
    return number(std::ranges::count(plan.nights, verdict, &replies::CapacityNight::verdict));
  }

  void add_history(const CapacityHistory& history) {
    const std::string mean = in("; mean turnaround {} min", " ; délai moyen {} min",
                                number(history.turnaround_minutes, 1));
    line("History: {}, {}, {}{}.", "Historique : {}, {}, {}{}.",
         counted(history.days, "day", "jour"), counted(history.exams, "exam", "examen"),
         counted(history.readings, "reading", "lecture"), history.readings > 0 ? mean : "");
    if (history.complete) return;
    warn(
        "the node is building its search index, so exams are missing and the load is "
        "underestimated. Try again later.",
        "le centre construit son index : des examens manquent et la charge est sous-estimée. "
        "Réessayez plus tard.");
  }

  void add_shortage(const CapacityHistory& history) {
    if (history.days >= history.days_wanted && history.readings >= history.readings_wanted) return;
    const std::string wanted = in("{} days and {} readings", "{} jours et {} lectures",
                                  history.days_wanted, history.readings_wanted);
    if (history.quality == HistoryQuality::limited) {
      return warn("the history is short, so these figures are rough. Reliable ones need {}.",
                  "l’historique est court, et ces chiffres approximatifs. Il faudrait {}.", wanted);
    }
    line("There is too little history. An estimate needs {}.",
         "L’historique est trop court. Une estimation demande {}.", wanted);
  }

  void add_definitions() {
    line("A range (low-high) holds 8 outcomes in 10.",
         "Une fourchette (bas-haut) couvre 8 cas sur 10.");
    line(
        "Late for lack of a reader: signed after its target, having waited over 1 min for a "
        "reader.",
        "Retard faute d’effectif : signé après sa cible, avec plus de 1 min d’attente d’un "
        "radiologue.");
  }

  void add_reading_times(const CapacityHistory& history) {
    section("Reading times, in minutes", "Durées de lecture, en minutes");
    header("Modality|Readings|Mean|Median|Range", "Modalité|Lectures|Moyenne|Médiane|Fourchette");
    for (const auto& one : history.modalities) {
      const std::string code(name_of(one.modality));
      const bool shares_label = one.modality == Modality::cr || one.modality == Modality::dx;
      row({presentation::label(presentation::Group::modality, code, language) +
               (shares_label ? ' ' + code : "") + (one.too_few ? " *" : ""),
           number(one.readings), one.mean_minutes, one.median_minutes,
           number(one.p10_minutes, 1) + '-' + number(one.p90_minutes, 1)});
    }
    if (std::ranges::none_of(history.modalities, &replies::ReadingTimes::too_few)) return;
    line("* Too few readings: the times of all modalities are used.",
         "* Trop peu de lectures : les durées de toutes les modalités sont utilisées.");
  }

  void add_week(const CapacityPlan& plan, const std::string& urgency) {
    header("Hour|Mon|Tue|Wed|Thu|Fri|Sat|Sun", "Heure|lun.|mar.|mer.|jeu.|ven.|sam.|dim.");
    Row totals(8, std::int64_t{0});
    totals[0] = "total";
    for (std::size_t hour = 0; hour < 24; ++hour) {
      row({hour_text(hour)});
      for (std::size_t weekday = 0; weekday < 7; ++weekday) {
        const replies::CapacityHour& one = plan.hours[24 * weekday + hour];
        const int readers = readers_of(one, urgency);
        std::get<std::int64_t>(totals[weekday + 1]) += readers;
        sheet.rows.back().emplace_back(urgency.empty()
                                           ? range({1.0 * one.low, 1.0 * readers, 1.0 * one.high})
                                           : number(readers));
      }
    }
    row(totals);
  }

  void add_needed(const CapacityStudy& study, const std::string& urgency) {
    constexpr std::size_t urgency_exams_good = 30;
    const CapacityPlan& plan = *study.plan;
    section("Readers needed ({})", "Radiologues nécessaires ({})", study.zone);
    line(
        "Over the whole week, not in each hour, at most {} % of {} exams are then late for lack of "
        "a reader.",
        "Sur la semaine, et non à chaque heure, au plus {} % des examens {} sont alors en retard "
        "faute d’effectif.",
        study.tolerance_percent,
        urgency.empty() ? in("each urgency's", "de chaque urgence") : urgency);
    if (const auto exams = exams_of(study, urgency); exams && *exams < urgency_exams_good) {
      warn("the history has only {} of this urgency, so this table is rough.",
           "avec {} de cette urgence dans l’historique, ce tableau est approximatif.",
           counted(*exams, "exam", "examen"));
    }
    add_week(plan, urgency);
    line("For all urgencies: {} reader-hours a week, for {} a day.",
         "Toutes urgences : {} heures de radiologue par semaine, pour {} par jour.",
         plan.reader_hours_per_week, counted(plan.exams_per_day, "exam", "examen"));
    if (!plan.targets_met) {
      warn("even these numbers missed the tolerance in the simulation.",
           "même ces effectifs dépassent la tolérance dans la simulation.");
    }
    if (plan.readers_peak <= plan.posts) return;
    warn("the peak needs {}; the centres have {}.", "la pointe demande {} ; les centres ont {}.",
         counted(plan.readers_peak, "reader", "radiologue"), counted(plan.posts, "post", "poste"));
  }

  void add_missed_hours(const CapacityStudy& study) {
    section("Hours that miss the tolerance of {} %", "Heures qui dépassent la tolérance de {} %",
            study.tolerance_percent);
    line("With the readers needed for all urgencies, over all days of the week.",
         "Avec l’effectif nécessaire pour toutes les urgences, tous jours confondus.");
    if (study.plan->missed_hours.empty()) {
      return line("The simulation found none.", "La simulation n’en a trouvé aucune.");
    }
    header("Hour|Urgency|Late for lack of a reader %", "Heure|Urgence|Retard faute d’effectif %");
    for (const replies::CapacityMiss& miss : study.plan->missed_hours) {
      row({fmt::format("{0:02}:00-{0:02}:59", miss.hour), urgency_code(miss.urgency),
           number(miss.delayed_percent)});
    }
  }

  Row service_row(const std::string& name, const sheets::Value& target,
                  const replies::CapacityService& service) const {
    if (service.exams.high == 0) return {name, target, "0", {}, {}, {}, {}, {}};
    return {name,
            target,
            number(service.exams.mean),
            range(service.wait_minutes, 1),
            range(service.turnaround_minutes, 1),
            range(service.on_time_percent),
            number(service.reachable_percent),
            range(service.delayed_percent)};
  }

  void add_service(const CapacityPlan& plan) {
    section("Expected from {} to {}, with {}", "Prévision du {} au {}, avec {}", day(plan.from),
            day(plan.to),
            has_roster(plan) ? in("the published roster", "le tableau de garde publié")
                             : in("the usual readers", "l’effectif habituel"));
    header("Urgency|Target|Exams|Wait|Turnaround|On time %|At best %|Late for lack of a reader %",
           "Urgence|Cible|Examens|Attente|Délai|À temps %|Au mieux %|Retard faute d’effectif %");
    for (const auto& one : plan.urgencies) {
      row(service_row(urgency_code(one.urgency), number(one.target_minutes), one.service));
    }
    row(service_row(in("all", "toutes"), {}, plan.service));
    line(
        "Times are means, in minutes. Wait: for a reader. Turnaround: from first image to "
        "signature.",
        "Durées moyennes, en minutes. Attente : d’un radiologue. Délai : de la première image à la "
        "signature.");
    line("On time: signed within the target. At best: on time if no exam waited for a reader.",
         "À temps : signés dans la cible. Au mieux : à temps si aucun examen n’attendait de "
         "radiologue.");
    if (plan.service.unread.mean < 1) return;
    warn("exams that are never read, for lack of readers who may read them: {}.",
         "examens jamais lus, faute de radiologue habilité : {}.", range(plan.service.unread));
  }

  Row night_row(const replies::CapacityNight& night) const {
    std::string readers = number(night.readers_min);
    sheets::Value hour, turnaround, worst;
    if (night.readers_max != night.readers_min) readers += '-' + number(night.readers_max);
    if (night.shortest_hour) hour = hour_text(*night.shortest_hour);
    if (night.service.exams.high > 0) turnaround = range(night.service.turnaround_minutes);
    if (night.worst_urgency) {
      worst = in("{}: {}", "{} : {}", urgency_code(*night.worst_urgency),
                 range(night.worst_delayed_percent));
    }
    return {day(night.date),
            verdict_text(night.verdict, language),
            readers,
            number(night.missing_reader_hours),
            hour,
            turnaround,
            worst};
  }

  void add_nights(const CapacityPlan& plan) {
    using enum NightVerdict;
    const std::string nights = counted(plan.nights.size(), "night", "nuit");
    if (!has_roster(plan)) {
      return warn("NO SHIFT IS PUBLISHED for {} from {}, so no night is judged.",
                  "AUCUNE GARDE N’EST PUBLIÉE pour {} à partir du {} : aucune nuit n’est évaluée.",
                  nights, day(plan.from));
    }
    section("{}: {} understaffed, {} borderline, {} sufficient",
            "{} : {} en sous-effectif, {} à la limite, {} à effectif suffisant", nights,
            count_nights(plan, understaffed), count_nights(plan, borderline),
            count_nights(plan, sufficient));
    const auto is_sufficient = [](const auto& night) {
      return night.verdict == NightVerdict::sufficient;
    };
    if (std::ranges::all_of(plan.nights, is_sufficient)) return;
    header("Night|Verdict|Readers|Hours short|Worst hour|Turnaround|Late for lack of a reader %",
           "Nuit|Verdict|Effectif|Heures manquantes|Pire heure|Délai|Retard faute d’effectif %");
    for (const replies::CapacityNight& night : plan.nights) {
      if (!is_sufficient(night)) row(night_row(night));
    }
    line(
        "Hours short: reader-hours needed but not on the roster. Worst hour: when most are "
        "missing.",
        "Heures manquantes : nécessaires, mais absentes du tableau. Pire heure : celle où il en "
        "manque le plus.");
    line("The last column is for the urgency that is late most often.",
         "La dernière colonne porte sur l’urgence la plus souvent en retard.");
  }

  std::string scenario_text(const replies::CapacityScenario& scenario) const {
    const auto& [growth, exams, like, close] = scenario;
    const std::vector<std::string> parts = {
        like.empty() ? "" : in("a hospital like {} joins", "un hôpital comme {} s’ajoute", like),
        exams == 0 ? ""
                   : in("a hospital with {} a day joins", "un hôpital à {} par jour s’ajoute",
                        counted(exams, "exam", "examen")),
        close.empty() ? "" : in("{} closes", "{} ferme", close),
        growth == 0 ? "" : in("the volume changes by {} %", "le volume varie de {} %", growth)};
    return support::join_filled(parts, in(", and ", ", et si "));
  }

  void add_comparison(const CapacityStudy& study) {
    const CapacityPlan &today = *study.baseline, &then = *study.plan;
    section("If {} (the tables below include this)",
            "Si {} (les tableaux suivants en tiennent compte)", scenario_text(study.scenario));
    header(" |Today|Then", " |Aujourd’hui|Après");
    const auto compare = [&](const char* english, const char* french, auto member) {
      row({in(english, french), number(today.*member), number(then.*member)});
    };
    compare("exams a day", "examens par jour", &CapacityPlan::exams_per_day);
    compare("reader-hours needed a week", "heures requises par semaine",
            &CapacityPlan::reader_hours_per_week);
    compare("readers needed at the peak", "effectif requis à la pointe",
            &CapacityPlan::readers_peak);
    compare("posts", "postes", &CapacityPlan::posts);
    row({in("mean turnaround, minutes", "délai moyen, minutes"),
         range(today.service.turnaround_minutes, 1), range(then.service.turnaround_minutes, 1)});
    row({in("late for lack of a reader, %", "retard faute d’effectif, %"),
         range(today.service.delayed_percent), range(then.service.delayed_percent)});
    row({in("understaffed nights", "nuits en sous-effectif"),
         count_nights(today, NightVerdict::understaffed),
         count_nights(then, NightVerdict::understaffed)});
  }

  void add_study(const CapacityStudy& study, const std::string& urgency) {
    line("Staffing study", "Étude des effectifs");
    add_history(study.history);
    add_shortage(study.history);
    if (!study.plan) return;
    if (lacks_urgency(study, urgency)) {
      return line("The history has no {} exam. Try more --weeks, or leave out --urgency.",
                  "L’historique n’a aucun examen {}. Augmentez --weeks, ou retirez --urgency.",
                  urgency);
    }
    add_definitions();
    add_reading_times(study.history);
    if (study.baseline) add_comparison(study);
    add_needed(study, urgency);
    add_missed_hours(study);
    add_service(*study.plan);
    add_nights(*study.plan);
    if (const auto& last = study.plan->roster_continues_to) {
      line("The roster continues to {}: use --from or --days for its later nights.",
           "Le tableau continue jusqu’au {} : voyez la suite avec --from ou --days.", day(*last));
    }
  }

  void add_forecast(const replies::CapacityForecast& forecast) {
    add_history(forecast.history);
    if (!forecast.next_hour) {
      return line("There is too little history. A forecast needs {} readings.",
                  "L’historique est trop court. Une prévision demande {} lectures.",
                  capacity::Forecast::readings_min);
    }
    if (forecast.history.quality == HistoryQuality::insufficient) {
      warn("the history is short, so this forecast is rough.",
           "l’historique est court, et cette prévision approximative.");
    }
    add_definitions();
    const auto& [arrivals, staffed, extra] = *forecast.next_hour;
    section(
        "Now: {} waiting, {} reading or free. Exams expected within the hour: {}.",
        "Examens en attente : {}. Radiologues présents : {}. Examens attendus dans l’heure : {}.",
        forecast.waiting, forecast.readers, range(arrivals));
    header("In one hour|As staffed|One more reader in {} min",
           "Dans une heure|Effectif prévu|Un radiologue de plus dans {} min",
           forecast.call_in_minutes);
    row({in("exams waiting", "examens en attente"), range(staffed.waiting), range(extra.waiting)});
    row({in("late for lack of a reader", "en retard faute d’effectif"), range(staffed.delayed),
         range(extra.delayed)});
    row({in("longest wait, minutes", "plus longue attente, minutes"),
         range(staffed.longest_wait_minutes), range(extra.longest_wait_minutes)});
    if (forecast.omitted == 0) return;
    warn("exams at the end of the queue that count only as waiting: {}.",
         "examens en fin de file, comptés seulement comme en attente : {}.", forecast.omitted);
  }
};

}  // namespace
}  // namespace capacity_text

bool lacks_urgency(const replies::CapacityStudy& study, const std::string& urgency) {
  return capacity_text::exams_of(study, urgency) == std::size_t{0};
}

sheets::Table study_document(const replies::CapacityStudy& study, const std::string& urgency,
                             Language language) {
  capacity_text::Document document{language};
  document.add_study(study, urgency);
  return document.sheet;
}

sheets::Table forecast_document(const replies::CapacityForecast& forecast, Language language) {
  capacity_text::Document document{language};
  document.add_forecast(forecast);
  return document.sheet;
}

}  // namespace vigie::cli
