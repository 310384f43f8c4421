// Hospitals and regulators write free text, which this file does not try to understand. A text on a
// safety subject is a risk unless it has one of a few forms that are known to be harmless. A
// needless warning costs one keystroke; but if every order had one, none would be read.
#include "messages/workflow/risks.hpp"

#include <algorithm>
#include <initializer_list>

#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/hl7/text/charset.hpp"
#include "messages/support/text.hpp"
#include "messages/workflow/labels.hpp"

namespace vigie::presentation {
namespace {

/// In capitals without accents. A space at either end matches the edge of a word.
using Phrases = std::initializer_list<std::string_view>;

bool has_phrase(std::string_view text, Phrases phrases) {
  return std::ranges::any_of(
      phrases, [&](std::string_view one) { return text.find(one) != std::string_view::npos; });
}

/// Ignores accents and punctuation.
bool mentions(std::string_view text, Phrases phrases) {
  return has_phrase(' ' + hl7::capitals(text) + ' ', phrases);
}

bool is_among(std::string_view text, Phrases phrases) {
  return std::ranges::count(phrases, text) > 0;
}

/// The whole text has to be the denial: "compatible IRM : non" and "non ?" are not.
bool is_plain_no(std::string_view text) {
  const std::string whole = support::upper_case(hl7::encode(text, hl7::Charset::ascii));
  return is_among(support::trim(whole, " \t\r\n."),
                  {"N", "NO", "NON", "NONE", "NEANT", "AUCUN", "AUCUNE", "AUCUNE ALLERGIE",
                   "AUCUNE ALLERGIE CONNUE", "PAS D'ALLERGIE", "PAS D'ALLERGIE CONNUE"});
}

bool is_safety_word(const std::string& word) {
  return !has_phrase(word, {"PANCREAT", "PERIODE"}) &&
         has_phrase(word, {"ALLERG", "IODE", "CREAT", "GROSSESSE", "ENCEINTE", "PREGNAN",
                           "PACEMAKER", "IMPLANT"});
}

/// "No" is harmless only if the question names hazards and nothing else. Any other word may
/// reverse it: "Grossesse exclue ?", "Pas d'allergie ?", "Pacemaker compatible ?".
bool asks_only_for_hazard(std::string_view question) {
  static const std::vector<std::string> known = support::split(
      "ALLERGIE ALLERGIES ALLERGIQUE ALLERGY ALLERGIC GROSSESSE ENCEINTE PREGNANCY PREGNANT "
      "PACEMAKER IMPLANT IMPLANTS POSSIBLE POSSIBLY CONNU CONNUE CONNUES KNOWN ANTECEDENT RISQUE "
      "EN COURS PORTEUR PORTEUSE PATIENT PATIENTE IODE IODINE GADOLINIUM PRODUIT PRODUITS "
      "CONTRASTE CONTRAST A AU AUX D DE L LA LE UN UNE OU EST IL ELLE T Y ANY IS THE TO OR",
      " ");
  const auto is_known = [](const std::string& word) { return std::ranges::count(known, word) > 0; };
  // "Iode possible ?" and "Iode possible, allergie ?" ask whether it is safe.
  const bool asks_permission = mentions(question, {" POSSIBL"}) &&
                               mentions(question, {" IOD", "CONTRAST", "GADOLINIUM", "PRODUIT"});
  return !asks_permission &&
         std::ranges::all_of(support::split(hl7::capitals(question), " "), is_known);
}

void add_answer(std::vector<replies::Risk>& risks, const std::string& question,
                const std::string& answer) {
  // "Pas d'allergie" does not answer "Allergie ou grossesse ?".
  const bool is_partial =
      mentions(answer, {"ALLERG"}) &&
      mentions(question, {"GROSSESSE", "ENCEINTE", "PREGNAN", "PACEMAKER", "IMPLANT"});
  const bool denies_all = is_plain_no(answer) && !is_partial;
  if (answer.empty() || (denies_all && asks_only_for_hazard(question))) return;
  const std::string text = support::join_filled({question, answer}, " ");
  if (std::ranges::any_of(support::split(hl7::capitals(text), " "), is_safety_word)) {
    risks.push_back({"answer", text});
  }
}

std::vector<replies::Exchange> questions_of(const replies::ExamDetail& exam) {
  std::vector<replies::Exchange> questions;
  for (const replies::NoteRow& note : exam.notes) {
    if (note.event == EventKind::info_requested) questions.push_back({note.at, note.text, {}});
  }
  return questions;
}

}  // namespace

std::optional<std::string> open_question(const replies::ExamDetail& exam) {
  const std::vector<replies::Exchange> asked = questions_of(exam);
  if (exam.state == ExamState::needs_info) {
    if (!asked.empty()) return asked.back().question;
    return exam.reason.empty() ? "?" : exam.reason;
  }
  const bool is_over = is_final(exam.state) || is_ended_unread(exam.state);
  if (is_over || asked.size() <= exam.answers.size()) return std::nullopt;
  return asked.back().question;
}

std::vector<replies::Exchange> exchanges_of(const replies::ExamDetail& exam) {
  std::vector<replies::Exchange> exchanges = questions_of(exam);
  std::vector<UtcTime> answered_at;
  for (const replies::TimelineRow& item : exam.timeline) {
    if (item.event == EventKind::info_provided) answered_at.push_back(item.at);
  }
  answered_at.resize(exam.answers.size());  // a long timeline loses items
  for (std::size_t i = 0; i < exam.answers.size(); ++i) {
    const UtcTime at = answered_at[i];
    const auto asked =
        std::find_if(exchanges.rbegin(), exchanges.rend(),
                     [&](const replies::Exchange& one) { return !at || one.at <= at; });
    if (asked == exchanges.rend()) {
      exchanges.insert(exchanges.begin(), {at, {}, exam.answers[i]});
    } else {
      asked->answer = support::join_filled({asked->answer, exam.answers[i]}, "\n");
    }
  }
  return exchanges;
}

bool may_use_contrast(const Protocol& protocol) {
  const std::string& name = protocol.name;
  if (mentions(name, {"ANGIO", "PERFUSION", " AVEC ", " PUIS ", " WITH ", " THEN "})) return true;
  // Punctuation matters here: "sans + injection" uses contrast.
  const bool is_ruled_out =
      has_phrase(support::upper_case(name) + ' ', {"SANS INJECTION", "SANS CONTRASTE", "SANS IV ",
                                                   "NON INJECT", "WITHOUT CONTRAST", "UNENHANCED"});
  const bool is_usual = protocol.modality == Modality::ct || protocol.modality == Modality::mr;
  return !is_ruled_out && (is_usual || mentions(name, {"INJECT", "CONTRAST"}));
}

std::vector<replies::Risk> cautions_of(std::string_view payload) {
  const std::vector<hl7::ContextItem> context = hl7::unsealed(payload).context;
  std::vector<replies::Risk> cautions;
  for (const Label& subject : catalogue()) {
    if (subject.emphasis != Emphasis::safety) continue;
    for (const hl7::ContextItem& item : context) {
      if (item.code != subject.name || hl7::is_emptied(item) || is_plain_no(item.text)) continue;
      cautions.push_back({item.code, item.text});
    }
  }
  return cautions;
}

std::vector<replies::Risk> risks_of(const replies::ExamDetail& exam) {
  std::vector<replies::Risk> risks = cautions_of(exam.sealed);
  for (const replies::Exchange& one : exchanges_of(exam))
    add_answer(risks, one.question, one.answer);
  return risks;
}

std::vector<replies::Risk> risks_of(const ExamCard& request) {
  std::vector<replies::Risk> risks = cautions_of(request.sealed);
  for (const std::string& answer : request.answers) add_answer(risks, {}, answer);
  return risks;
}

std::vector<replies::Risk> risks_for(const Protocol& protocol, std::vector<replies::Risk> risks) {
  if (risks.empty() || may_use_contrast(protocol)) return risks;
  std::erase_if(risks, [&](const replies::Risk& risk) {
    if (risk.code == "implant" || risk.code == "precaution")
      return protocol.modality != Modality::mr;
    return risk.code != "pregnancy" && risk.code != "answer";
  });
  return risks;
}

}  // namespace vigie::presentation
