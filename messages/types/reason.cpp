#include "messages/types/reason.hpp"

#include <array>
#include <utility>

namespace vigie {
namespace {

struct ReasonRow {
  Why why;
  std::string_view name;
  std::string_view english;  ///< %1 and %2: what it is about
  std::string_view french;
};

constexpr std::array reasons = {
    ReasonRow{Why::state, "state", "%1", "l'examen est %1"},
    ReasonRow{Why::command, "command", "%1", ""},
    ReasonRow{Why::order, "order", "%1", "demande %1"},
    ReasonRow{Why::off_duty, "off_duty", "%1: you do not hold the duty",
              "la garde n'est pas à vous : prendre"},
    ReasonRow{Why::another_centre, "another_centre", "this concerns another centre",
              "c'est un autre centre"},
    ReasonRow{Why::reason_size, "reason_size", "the reason must be 1 to 128 bytes long",
              "motif : 1 à 128 octets"},
    ReasonRow{Why::key_of_node, "key_of_node", "a node's key cannot open a session",
              "la clé d'un nœud n'ouvre pas de session"},
    ReasonRow{Why::key_of_another, "key_of_another", "the key belongs to another person",
              "cette clé est celle d'une autre personne"},
    ReasonRow{Why::role_not_held, "role_not_held", "the person does not have this role",
              "ce n'est pas votre rôle"},
    ReasonRow{Why::session_numbers, "session_numbers", "session and incarnation start at 1",
              "session et incarnation comptent à partir de 1"},
    ReasonRow{Why::sessions_full, "sessions_full", "there are too many sessions",
              "trop de sessions"},
    ReasonRow{Why::not_a_post, "not_a_post", "%1 has no post of that name",
              "ce poste n'est pas de %1"},
    ReasonRow{Why::post_taken, "post_taken", "the post is in use", "ce poste est pris"},
    ReasonRow{Why::clock_step, "clock_step", "a clock correction is at most one second",
              "une seconde au plus à la fois"},
    ReasonRow{Why::directory_version, "directory_version", "the directory's version must be %1",
              "sa version doit être %1"},
    ReasonRow{Why::calendar_short, "calendar_short",
              "a calendar was not expanded, so it covers no future date",
              "un calendrier ne sait rien de ce qui vient"},
    ReasonRow{Why::command_number, "command_number", "%1", "commande %1"},
    ReasonRow{Why::field_long, "field_long", "%1: too long", "%1 : trop long"},
    ReasonRow{Why::field_bad, "field_bad", "%1: invalid value", "%1 : pas permis"},
    ReasonRow{Why::orders_count, "orders_count", "a message must contain 1 to 16 orders",
              "un message porte 1 à 16 demandes"},
    ReasonRow{Why::message_id, "message_id", "the message id is too long", "numéro du message"},
    ReasonRow{Why::no_qualification, "no_qualification", "the regulator has no valid qualification",
              "pas de qualification de régulateur en cours"},
    ReasonRow{Why::question_size, "question_size", "the question must be 1 to 128 bytes long",
              "question : 1 à 128 octets"},
    ReasonRow{Why::answers_full, "answers_full",
              "no more questions can be asked: phone the hospital", "il a assez répondu : appelez"},
    ReasonRow{Why::answer_empty, "answer_empty", "the answer is empty", "la réponse est vide"},
    ReasonRow{Why::answer_size, "answer_size", "the answer exceeds 1 KiB",
              "réponse : 1 Kio au plus"},
    ReasonRow{Why::protocol, "protocol", "%1", "%1"},
    ReasonRow{Why::relevance_missing, "relevance_missing", "the relevance code is missing",
              "il manque la pertinence"},
    ReasonRow{Why::modality_missing, "modality_missing", "the modality must be set",
              "il manque la modalité"},
    ReasonRow{Why::modality_unknown, "modality_unknown",
              "without a modality, no reader can be chosen",
              "sans modalité, personne ne sait qui peut le lire"},
    ReasonRow{Why::protocol_version, "protocol_version", "there is no such protocol version",
              "version du protocole"},
    ReasonRow{Why::call_back_first, "call_back_first",
              "phone the requester first, and set called_back", "rappelez d'abord l'hôpital"},
    ReasonRow{Why::decline_reason, "decline_reason",
              "the reason must be images, skill, conflict or other",
              "raison : images, competence, conflit ou autre"},
    ReasonRow{Why::off_roster, "off_roster", "the reader is not on the roster",
              "hors du tableau de garde"},
    ReasonRow{Why::only_p2_p3, "only_p2_p3", "only a p2 or p3 exam can be set aside",
              "p2 ou p3 seulement"},
    ReasonRow{Why::one_at_a_time, "one_at_a_time", "only one exam can be set aside at a time",
              "un seul à la fois"},
    ReasonRow{Why::ask_parent, "ask_parent", "ask this on the original exam",
              "à demander sur l'examen d'origine"},
    ReasonRow{Why::report_id, "report_id", "the report id is missing",
              "il manque le numéro du compte rendu"},
    ReasonRow{Why::critical_size, "critical_size", "the critical result's code exceeds 128 bytes",
              "code du résultat critique : 128 octets au plus"},
    ReasonRow{Why::report_kept, "report_kept", "your report is stored as a late report",
              "le vôtre est gardé à côté"},
    ReasonRow{Why::report_parked, "report_parked",
              "your report is stored, although the exam is no longer open",
              "le vôtre est gardé à côté"},
    ReasonRow{Why::kept_preliminary, "kept_preliminary",
              "a mandatory reading is still open, so the report is stored as preliminary",
              "une lecture demandée n'est pas rendue : gardé comme préliminaire"},
    ReasonRow{Why::reading_open, "reading_open", "a mandatory reading is still open",
              "une lecture demandée n'est pas rendue"},
    ReasonRow{Why::filed_late, "filed_late",
              "stored as a late report, because a mandatory reading was still open",
              "gardé à côté : une lecture demandée n'était pas rendue"},
    ReasonRow{Why::no_late_report, "no_late_report", "no such late report is waiting",
              "ce compte rendu tardif n'attend pas"},
    ReasonRow{Why::report_parts, "report_parts", "the report id, kind or text is missing",
              "il manque le numéro, la sorte ou le texte"},
    ReasonRow{Why::report_author, "report_author", "the report id or author is missing",
              "il manque le numéro ou l'auteur"},
    ReasonRow{Why::told_size, "told_size", "the recipient must be 1 to 128 bytes long",
              "à qui : 1 à 128 octets"},
    ReasonRow{Why::no_critical, "no_critical", "the exam has no critical result",
              "il n'a pas de résultat critique"},
    ReasonRow{Why::no_task, "no_task", "no such task is open", "cette tâche n'est pas ouverte"},
    ReasonRow{Why::never_read, "never_read", "the exam was never read", "il n'a jamais été lu"},
    ReasonRow{Why::record_elsewhere, "record_elsewhere",
              "this centre lacks the exam's archived record: ask at another centre",
              "son dossier : demandez-le à un autre centre"},
    ReasonRow{Why::record_damaged, "record_damaged", "the exam's archived record is damaged",
              "son dossier est abîmé"},
    ReasonRow{Why::no_delivery, "no_delivery", "no such delivery", "pas de tel envoi"},
    ReasonRow{Why::purpose, "purpose", "the purpose of the reading is missing or not allowed",
              "quelle lecture ?"},
    ReasonRow{Why::region_missing, "region_missing", "the region is missing",
              "il manque la région"},
    ReasonRow{Why::reads_it, "reads_it", "that reader already has the exam", "il l'a déjà"},
    ReasonRow{Why::cannot_set_aside, "cannot_set_aside",
              "that reader cannot set their current exam aside",
              "il ne peut pas mettre son examen de côté"},
    ReasonRow{Why::only_rises, "only_rises", "a hospital can only raise the urgency",
              "un hôpital ne peut que relever l'urgence"},
    ReasonRow{Why::not_at_post, "not_at_post", "the reader is not logged in",
              "il n'est pas à son poste"},
    ReasonRow{Why::filter, "filter", "%1", "%1"},
    ReasonRow{Why::he_reads, "he_reads", "the reader is reading an exam", "il lit"},
    ReasonRow{Why::centre_unknown, "centre_unknown", "unknown centre", "centre inconnu"},
    ReasonRow{Why::posts_fewer, "posts_fewer", "the centre has only %1 posts",
              "ce centre a %1 postes"},
    ReasonRow{Why::guard_keeps, "guard_keeps", "only the on-call service can keep an exam",
              "c'est la garde qui dit ce qu'elle garde"},
    ReasonRow{Why::engine_unknown, "engine_unknown", "the engine is not in the directory",
              "moteur inconnu de l'annuaire"},
    ReasonRow{Why::finding_size, "finding_size",
              "the version must be 1 to 128 bytes long, and the finding at most 128",
              "version : 1 à 128 octets ; résultat : 128 au plus"},
    ReasonRow{Why::same_entity, "same_entity",
              "the other exam must belong to the same legal entity",
              "le même : un examen de la même entité juridique"},
    ReasonRow{Why::order_entity, "order_entity",
              "the order number must belong to the same legal entity",
              "demande : un numéro de la même entité juridique"},
    ReasonRow{Why::has_its_order, "has_its_order", "the exam already has an order",
              "il a déjà sa demande"},
    ReasonRow{Why::order_is_exam, "order_is_exam", "that order is already an exam",
              "cette demande est déjà un examen"},
    ReasonRow{Why::duty_is, "duty_is", "the duty has changed; its number is now %1",
              "la garde a changé, regardez : garde"},
    ReasonRow{Why::duty_is_of, "duty_is_of", "%2 now holds the duty (number %1)",
              "la garde est maintenant à %2"},
    ReasonRow{Why::duty_of, "duty_of", "%1 holds the duty", "la garde est à %1"},
    ReasonRow{Why::exams_unseen, "exams_unseen", "%1 open exam(s) were not reviewed, including %2",
              "examens ouverts pas vus : %1, dont %2 ; recommencez"},
    ReasonRow{Why::seen_size, "seen_size", "too many exams are listed", "trop d'examens à la fois"},
    ReasonRow{Why::deputy_self, "deputy_self", "the deputy must be another person",
              "adjoint : une autre personne"},
    ReasonRow{Why::deputy_no_head, "deputy_no_head", "the deputy must be a duty head",
              "adjoint : pas un chef de garde"},
    ReasonRow{Why::heir_self, "heir_self", "the duty must be offered to another person",
              "à une autre personne"},
    ReasonRow{Why::heir_no_head, "heir_no_head", "the duty must be offered to a duty head",
              "pas un chef de garde"},
    ReasonRow{Why::not_a_reader, "not_a_reader", "shift of %1: not a reader",
              "garde de %1 : pas un lecteur"},
    ReasonRow{Why::shift_site, "shift_site", "shift of %1: unknown site",
              "garde de %1 : centre inconnu"},
    ReasonRow{Why::shift_date, "shift_date", "shift of %1: a date is out of range",
              "garde de %1 : date impossible"},
    ReasonRow{Why::shift_order, "shift_order", "shift of %1: ends before it begins",
              "garde de %1 : finit avant de commencer"},
    ReasonRow{Why::shift_long, "shift_long", "shift of %1: longer than a day",
              "garde de %1 : plus d'un jour"},
    ReasonRow{Why::shift_twice, "shift_twice", "shift of %1: overlaps another of their shifts",
              "garde de %1 : il en a une autre à cette heure"},
    ReasonRow{Why::roster_full, "roster_full",
              "the roster is limited to %1 shifts: remove past ones",
              "tableau : plus de %1 gardes ; celles qui sont finies peuvent partir"},
    ReasonRow{Why::shift_same, "shift_same", "the shift is unchanged", "rien n'est changé"},
    ReasonRow{Why::shift_gone, "shift_gone", "no such shift on the roster",
              "le tableau a changé : regardez-le"},
    ReasonRow{Why::cancel_asked, "cancel_asked",
              "the cancellation was passed to the reader or a regulator to decide",
              "la demande d'annulation est transmise à qui le lit ou le régule"},
    ReasonRow{Why::not_utf8, "not_utf8", "the text is not UTF-8; it was stored unchanged",
              "le texte n'est pas en UTF-8 : il est gardé tel quel, relisez-le"},
    ReasonRow{Why::highest_of_hospital, "highest_of_hospital",
              "a hospital cannot set a higher urgency: phone the regulator",
              "un hôpital ne peut pas demander plus : c'est vital ? Téléphonez à la régulation"},
    ReasonRow{Why::guard_not_over, "guard_not_over", "the hospital's on-call period has not ended",
              "la garde n'est pas finie à l'hôpital"},
    ReasonRow{Why::key_early, "key_early", "this key is not valid yet",
              "cette clé n'est pas encore valable"},
    ReasonRow{Why::key_ended, "key_ended",
              "this key has expired: ask an administrator to confirm it again",
              "cette clé n'est plus valable : un administrateur la confirme de nouveau"},
    ReasonRow{Why::no_answer, "no_answer",
              "no answer; is the node up, and this key in the directory?",
              "pas de réponse ; le nœud tourne-t-il, cette clé est-elle dans l'annuaire ?"},
    ReasonRow{Why::node_silent, "node_silent", "the node stopped replying",
              "le nœud ne dit plus rien"},
    ReasonRow{Why::nobody_listens, "nobody_listens",
              "no node listens there, or its key differs from the client file's",
              "personne n'y écoute, ou pas le nœud de cette clé"},
    ReasonRow{Why::key_revoked, "key_revoked",
              "this key was revoked or has expired: ask an administrator to confirm a new one",
              "cette clé a été révoquée, ou n'est plus valable : un administrateur en confirme une "
              "autre"},
    ReasonRow{Why::connection_lost, "connection_lost", "connection lost", "liaison perdue"},
    ReasonRow{Why::node_garbled, "node_garbled", "the node's message cannot be decoded: %1",
              "ce que le nœud envoie ne se lit pas : %1"},
    ReasonRow{Why::node_quarantined, "node_quarantined", "the node is quarantined",
              "le nœud est mis à l'écart"},
    ReasonRow{Why::node_stopping, "node_stopping", "the node is stopping", "le nœud s'arrête"},
    ReasonRow{Why::node_stuck, "node_stuck", "the node's requests do not commit",
              "le nœud n'aboutit à rien"},
    ReasonRow{Why::node_halted, "node_halted", "the node has halted and applies no more entries",
              "le nœud n'applique plus rien"},
    ReasonRow{Why::node_leaderless, "node_leaderless", "the node has no leader",
              "le nœud n'a pas de majorité"},
    ReasonRow{Why::changed_again, "changed_again", "the order has changed again: read it once more",
              "la demande a encore changé : relisez-la"},
    ReasonRow{Why::no_recipient, "no_recipient", "the hospital has no recipient in the directory",
              "l'hôpital n'a aucun destinataire dans l'annuaire"},
    ReasonRow{Why::no_such_version, "no_such_version", "the report has no version %1",
              "le compte rendu n'a pas de version %1"},
    ReasonRow{Why::rich_text, "rich_text", "the text is RTF: paste or save it as plain text",
              "ce texte est au format RTF : collez-le ou enregistrez-le en texte brut"},
    ReasonRow{Why::needs_level_9, "needs_level_9",
              "%1 needs level 9, and the level is %2: upgrade every node, then check `vigie level`",
              "%1 demande le niveau 9, et le niveau est %2 : mettez tous les nœuds à jour"},
    ReasonRow{Why::role_not_carried, "role_not_carried",
              "a concentrator's key cannot act as %1: use that person's own key",
              "la clé d'un concentrateur ne peut pas agir comme %1 : utilisez la clé personnelle"},
    ReasonRow{Why::key_limited, "key_limited", "this key is limited to the role %1",
              "cette clé est limitée au rôle %1"},
    ReasonRow{Why::retention_changed, "retention_changed",
              "the directory's keep_closed is not %1 days",
              "la durée de conservation de l'annuaire n'est pas de %1 jours"},
    ReasonRow{Why::forget_scope, "forget_scope",
              "an auditor erases exams or a hospital, and a node erases up to an earlier index",
              "indiquez des examens ou un établissement à effacer"},
    ReasonRow{Why::exam_not_closed, "exam_not_closed",
              "exam %1 is not closed yet: try again once it is",
              "l'examen %1 n'est pas encore clos : recommencez après sa clôture"},
    ReasonRow{Why::late_report_open, "late_report_open",
              "exam %1 has a late report that the duty head must settle first",
              "l'examen %1 a un compte rendu tardif, à régler d'abord par le chef de garde"},
    ReasonRow{Why::closed_again, "closed_again",
              "exam %1 has changed since the list was made: review it again",
              "l'examen %1 a changé depuis l'établissement de la liste : vérifiez-le à nouveau"},
    ReasonRow{
        Why::forgotten_full, "forgotten_full",
        "too many erasures are listed: set or shorten keep_closed in the directory",
        "trop d'effacements sont enregistrés : fixez ou réduisez keep_closed dans l'annuaire"},
    ReasonRow{Why::account_key, "account_key",
              "an account needs a person's key that is not revoked",
              "un compte demande une clé personnelle non révoquée"},
    ReasonRow{Why::account_changed, "account_changed", "the account has changed: read it again",
              "le compte a changé entre-temps : recommencez"},
    ReasonRow{Why::not_tried, "not_tried", "not tried yet", "pas encore essayé"},
};

const ReasonRow* reason_row(Why why) {
  for (const ReasonRow& row : reasons) {
    if (row.why == why) return &row;
  }
  return nullptr;
}

/// The room writes a reason's text into the answers that it remembers. They are in snapshots, and
/// at level 1 in digests, so it keeps the wording of the first release.
constexpr std::pair<Why, std::string_view> stored_texts[] = {
#include "messages/types/stored_reasons.inc"
};

std::string filled(std::string_view words, const std::vector<std::string>& about) {
  std::string text;
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (words[i] != '%' || i + 1 == words.size()) {
      text += words[i];
      continue;
    }
    const auto which = static_cast<std::size_t>(words[++i] - '1');
    if (which < about.size()) text += about[which];
  }
  return text;
}

}  // namespace

std::string_view name_of(Why why) {
  const ReasonRow* row = reason_row(why);
  return row ? row->name : std::string_view();
}

std::string stored_text_of(const Reason& reason) {
  for (const auto& [why, text] : stored_texts) {
    if (why == reason.why) return filled(text, reason.about);
  }
  return text_of(reason, Language::english);
}

std::string text_of(const Reason& reason, Language language) {
  const ReasonRow* row = reason_row(reason.why);
  if (!row) return {};
  return filled(language == Language::french ? row->french : row->english, reason.about);
}

}  // namespace vigie
