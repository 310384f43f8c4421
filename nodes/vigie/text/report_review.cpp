#include "nodes/vigie/text/report_review.hpp"

#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/reports/read_back.hpp"
#include "messages/hl7/reports/report.hpp"
#include "messages/hl7/text/spelling.hpp"
#include "nodes/vigie/text/french_terms.hpp"

namespace vigie::cli {

KnownOrder order_in(const ExamCard& card) {
  return {card.sealed,
          card.modality,
          card.side,
          card.procedure,
          has(card.flags, ExamFlag::unacked_change),
          has(card.flags, ExamFlag::local),
          has(card.flags, ExamFlag::goes_preliminary),
          card.callback_phone};
}

KnownOrder order_in(const replies::ExamDetail& exam) {
  return {exam.sealed,
          exam.modality,
          exam.side,
          exam.procedure,
          exam.has(ExamFlag::unacked_change),
          exam.has(ExamFlag::local),
          exam.has(ExamFlag::goes_preliminary) || exam.has(ExamFlag::moved),
          exam.callback_phone};
}

bool is_same_procedure(const KnownOrder& a, const KnownOrder& b) {
  return a.modality == b.modality && a.side == b.side && a.procedure == b.procedure;
}

std::string side_banner(Side side) {
  if (side == Side::none) return {};
  return (side == Side::both ? "" : "CÔTÉ ") + in_french(Group::side, name_of(side));
}

std::string change_text(const KnownOrder& order) {
  std::string text = "EXAMEN MODIFIÉ par l'hôpital après le protocole";
  for (const hl7::ContextItem& item : hl7::unsealed(order.sealed).context) {
    if (item.code == "changed") text += "\n  " + item.text;
  }
  text += "\n  demande actuelle : " + in_french(Group::modality, name_of(order.modality));
  if (!order.procedure.empty()) text += ", " + procedure_said(order.procedure);
  return text + ", " + (order.side == Side::none ? "côté non précisé" : side_banner(order.side));
}

std::string current_report(const replies::ExamDetail& exam) {
  std::string text;
  for (const auto& report : exam.reports) {
    const ReportKind kind = report.kind;
    if (kind == ReportKind::final_ || kind == ReportKind::correction) text = report.text;
    if (kind == ReportKind::addendum) text = hl7::with_addendum(report.text, text);
    if (kind == ReportKind::withdrawal) text.clear();
  }
  return text;
}

Review review_of(const KnownOrder& order, const std::string& text) {
  Review review;
  const auto read = hl7::read_back(order.sealed, order.side, text);
  if (!read) {
    review.refusal = text_of(read.error().reason, Language::french);
    return review;
  }
  review.text = read->text;
  review.is_respelled = read->text != hl7::spelled(text, hl7::Repertoire::unicode);
  if (order.side != Side::none)
    review.notes.push_back("examen demandé : " + side_banner(order.side));
  if (read->names_only_opposite_side) {
    review.doubts.push_back({"opposite_side", "l'examen est demandé " + side_banner(order.side) +
                                                  ", et ce texte ne nomme que l'autre côté"});
  }
  if (read->has_empty_conclusion)
    review.doubts.push_back({"empty_conclusion", "la conclusion est vide"});
  if (!read->unfilled_fields.empty())
    review.doubts.push_back({"unfilled_field", "champ non rempli : " + read->unfilled_fields[0]});
  return review;
}

void review_correction(const std::string& current, const std::string& text, Review& review) {
  if (current.empty() || !review.refusal.empty()) return;
  review.notes.emplace_back(text == current ? "c'est le compte rendu actuel ; modifier : l'ouvrir "
                                              "dans votre éditeur ; retaper : en écrire un autre"
                                            : "ce texte REMPLACE tout le compte rendu actuel");
  if (text == current) {
    review.doubts.push_back({"unchanged", "rien n'y est encore changé"});
  } else if (text.size() < current.size() / 2) {
    review.doubts.push_back(
        {"shorter", "ce texte est bien plus court que celui qu'il remplace (completer y ajoute)"});
  }
}

}  // namespace vigie::cli
