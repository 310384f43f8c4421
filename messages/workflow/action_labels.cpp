// How the browser words each action. SCREEN is regulator, duty, hospital or reader.
//
//   Group::action  SCREEN_ACTION, or else ACTION      the button
//   Group::effect  SCREEN_ACTION[_OPTION]             what will happen
//   Group::field   SCREEN_ACTION_KEY, or else KEY     a field of the dialog
//
// In an effect, {0} is the patient, {1} the reader and {2} the urgency that the hospital requested.
// An action with neither a field nor an effect is sent without a dialog.
#include "messages/workflow/labels.hpp"

namespace vigie::presentation {
namespace {

constexpr Label action_label_rows[] = {
    {Group::field, "reason", "Motif", "Reason"},
    {Group::field, "text", "Texte", "Text"},
    {Group::field, "to", "À qui (fonction)", "To whom (job title)"},
    {Group::field, "question", "Question, sans donnée du patient",
     "Question, without patient data"},
    {Group::field, "purpose", "Pour", "Type of reading"},
    {Group::field, "skill", "Compétence", "Subspecialty"},
    {Group::field, "reader", "Lecteur", "Reader"},
    {Group::field, "images", "Nombre d'images", "Number of images"},
    {Group::field, "instructions", "Consignes pour le manipulateur",
     "Instructions for the technologist"},
    {Group::field, "wait", "Attente", "Wait"},
    {Group::field, "minutes", "Durée, en minutes", "Duration, in minutes"},
    {Group::field, "urgency", "Urgence", "Urgency"},
    {Group::field, "region", "Région", "Region"},
    {Group::field, "protocol", "Protocole", "Protocol"},

    {Group::action, "claim", "Prendre", "Take"},
    {Group::action, "provide_info", "Noter la réponse", "Record the answer"},
    {Group::effect, "regulator_provide_info", "La réponse du demandeur, comme il l'a dite.",
     "The requester's answer, in their words."},
    {Group::action, "ack_critical", "L'hôpital sait (résultat critique)",
     "Critical result received by the hospital"},
    {Group::action, "resume", "Reprendre", "Resume"},
    {Group::action, "grant_cancel", "Oui, annuler l'examen", "Yes, cancel the exam"},
    {Group::effect, "regulator_grant_cancel", "L'examen est annulé et ne sera pas lu.",
     "The exam is cancelled and will not be read."},
    {Group::action, "refuse_cancel", "Non, l'examen continue", "No, continue the exam"},
    {Group::effect, "regulator_refuse_cancel", "L'examen continue et sera lu.",
     "The exam continues and will be read."},
    {Group::action, "set_urgency", "Changer l'urgence", "Change the urgency"},
    {Group::action, "revise_protocol", "Changer le protocole", "Change the protocol"},
    {Group::effect, "regulator_revise_protocol",
     "Si l'hôpital ne reçoit pas le nouveau protocole, une tâche demande de l'appeler. Une "
     "injection retirée se téléphone tout de suite.",
     "If the hospital does not receive the new protocol, a task asks for a call. A withdrawn "
     "injection is phoned at once."},
    {Group::action, "ack_change", "Modification vue (dit au téléphone)",
     "Change acknowledged by phone"},
    {Group::effect, "regulator_ack_change",
     "Le manipulateur vous a répété l'examen et le côté ci-dessus.",
     "The technologist has read back to you the exam and the side above."},
    {Group::action, "ack_protocol", "Protocole vu (dit au téléphone)",
     "Protocol acknowledged by phone"},
    {Group::action, "acquisition_started", "Examen commencé (dit au téléphone)",
     "Exam started (confirmed by phone)"},
    {Group::action, "acquisition_complete", "Images complètes (dit au téléphone)",
     "Images complete (confirmed by phone)"},
    {Group::effect, "regulator_acquisition_complete", "L'examen va aux lecteurs tout de suite.",
     "The exam goes to the readers immediately."},
    {Group::action, "acquisition_partial", "Lire avec ces images-là", "Read with these images"},
    {Group::effect, "regulator_acquisition_partial",
     "L'examen va aux lecteurs tout de suite, marqué INCOMPLET.",
     "The exam goes to the readers immediately, marked INCOMPLETE."},
    {Group::action, "same_patient", "Même patient", "Same patient"},
    {Group::effect, "regulator_same_patient",
     "L'examen de {0} prend l'identité que donne l'hôpital, avec ses allergies. Le compte rendu "
     "ira dans ce dossier.",
     "The exam of {0} takes the identity that the hospital gives, with its allergies. The report "
     "goes to that chart."},
    {Group::field, "regulator_same_patient_reason", "Vérifié comment", "How you checked"},
    {Group::action, "confirm_report", "Confirmer le compte rendu", "Confirm the report"},
    {Group::effect, "regulator_confirm_report",
     "Le compte rendu a été rédigé sous une autre identité. Il part tel quel dans le dossier de "
     "{0} : vérifiez d'abord que les images sont bien les siennes.",
     "The report was written under another identity. It goes unchanged to the chart of {0}: first "
     "check that the images are that patient's."},
    {Group::action, "record_call", "Noter l'appel", "Record the call"},
    {Group::action, "ack_instructions", "Confirmer la consigne", "Confirm the instruction"},
    {Group::action, "defer_wait", "Reporter l'alerte", "Defer the alert"},
    {Group::action, "hold", "Mettre en attente", "Put on hold"},
    {Group::action, "tell_result", "Résultat dit au téléphone", "Result given by phone"},
    {Group::action, "ask_read", "Demander une autre lecture", "Request another reading"},
    {Group::action, "keep", "Garder à la garde", "Keep for the on-call service"},
    {Group::effect, "regulator_keep",
     "La garde de l'hôpital est finie, l'examen est lu ici quand même.",
     "The hospital's on-call period has ended, but the exam is still read here."},
    {Group::action, "give", "Donner au service de jour", "Give to the day service"},
    {Group::effect, "regulator_give",
     "L'hôpital le lit lui-même : ici il est terminé. Appelez-le d'abord.",
     "The hospital reads the exam itself, and it ends here. Call the hospital first."},
    {Group::action, "cancel", "Abandonner l'examen", "Cancel the exam"},
    {Group::effect, "regulator_cancel",
     "L'examen n'aura pas lieu, et l'hôpital en est informé. S'il a commencé, c'est une demande à "
     "son lecteur.",
     "The exam will not be performed, and the hospital is notified. If it has started, its reader "
     "is asked to confirm."},
    {Group::action, "ask_cancel", "Abandonner l'examen", "Cancel the exam"},
    {Group::effect, "regulator_ask_cancel",
     "L'examen n'aura pas lieu, et l'hôpital en est informé. S'il a commencé, c'est une demande à "
     "son lecteur.",
     "The exam will not be performed, and the hospital is notified. If it has started, its reader "
     "is asked to confirm."},
    {Group::field, "regulator_give_reason", "À qui", "To whom"},

    {Group::action, "direct", "Confier à un lecteur", "Assign to a reader"},
    {Group::effect, "duty_resume", "L'examen retourne là où il en était.",
     "The exam continues from where it stopped."},
    {Group::action, "take_over", "Retirer au lecteur", "Unassign from its reader"},
    {Group::effect, "duty_take_over",
     "L'examen quitte l'écran de {1} et va à un autre. Ce qui est écrit reste dans ses brouillons "
     "et peut encore être signé.",
     "The exam leaves the screen of {1} and goes to another reader. The draft is kept, and can "
     "still be signed."},
    {Group::action, "duty_grant_cancel", "Accepter l'annulation", "Accept the cancellation"},
    {Group::effect, "duty_grant_cancel",
     "L'examen est annulé, même s'il est en lecture. Rien ne le fait revenir.",
     "The exam is cancelled, even if it is being read. This cannot be undone."},
    {Group::action, "duty_refuse_cancel", "Refuser l'annulation", "Refuse the cancellation"},
    {Group::effect, "duty_refuse_cancel", "L'examen continue, et l'hôpital l'apprend.",
     "The exam continues, and the hospital is notified."},
    {Group::action, "bypass", "Lire sans protocole", "Read without a protocol"},
    {Group::effect, "duty_bypass",
     "Il va tout de suite aux lecteurs avec les images déjà reçues, même incomplètes, et sans "
     "régulateur. Son lecteur le voit.",
     "It goes to the readers immediately with the images received so far, even if some are "
     "missing, and without a regulator. Its reader is warned."},
    {Group::effect, "duty_set_urgency",
     "La file change tout de suite. L'hôpital avait demandé {2}.",
     "The queue changes immediately. The hospital requested {2}."},
    {Group::action, "pin", "Épingler", "Pin"},
    {Group::effect, "duty_pin", "Il passe avant tous les examens, sauf les P0.",
     "It goes ahead of all exams except P0s."},
    {Group::action, "unpin", "Désépingler", "Unpin"},
    {Group::effect, "duty_unpin", "Il retourne à sa place dans la file.",
     "It returns to its place in the queue."},
    {Group::effect, "duty_hold",
     "Personne ne le reçoit jusqu'à ce que vous le repreniez. Une alerte vient si cela dure.",
     "The exam is offered to no reader until you resume it. An alert comes if that takes long."},
    {Group::action, "duty_keep", "Garder : la garde le lit", "Keep for the on-call service"},
    {Group::effect, "duty_keep", "La garde de son hôpital est finie ; il est lu ici quand même.",
     "The hospital's on-call period has ended, but the exam is still read here."},
    {Group::effect, "duty_give",
     "Il finit ici, annulé, et le service de jour de l'hôpital le lit. Prévenez-le : rien ne "
     "revient.",
     "The exam is cancelled here, and the hospital's day service reads it. Call the hospital: this "
     "cannot be undone."},
    {Group::effect, "duty_tell_result", "C'est noté avec l'examen. Sans nom de patient.",
     "This is recorded with the exam. Do not include the patient's name."},
    {Group::action, "duty_ask_read", "Faire lire par un autre aussi", "Request another reading"},
    {Group::effect, "duty_ask_read",
     "Un autre lecteur reçoit l'examen avec votre question. Son texte s'ajoute, rien n'est effacé.",
     "Another reader gets the exam with your question. Their text is added; nothing is deleted."},
    {Group::action, "resend_report", "Renvoyer à l'hôpital", "Send to the hospital again"},
    {Group::effect, "duty_resend_report",
     "Ce que l'hôpital n'a pas reçu lui est renvoyé ; s'il a tout reçu, la dernière version.",
     "What the hospital has not received is sent again; if it has everything, the newest version."},
    {Group::effect, "duty_confirm_report",
     "Le compte rendu a été rédigé pour une autre demande. Il part tel quel pour {0}, avec "
     "l'examen "
     "et le côté actuels.",
     "The report was written for another order. It is sent unchanged for {0}, with the current "
     "procedure and side."},
    {Group::action, "reopen", "Rouvrir", "Reopen"},
    {Group::effect, "duty_reopen",
     "L'examen clos redevient signé : son auteur peut compléter ou rectifier le compte rendu.",
     "The closed exam returns to signed: its author can add an addendum or correct the report."},
    {Group::action, "duty_cancel", "Abandonner la demande", "Cancel the request"},
    {Group::effect, "duty_cancel",
     "La demande est annulée et l'hôpital l'apprend. Rien ne la fait revenir : il devra en faire "
     "une autre.",
     "The request is cancelled and the hospital is notified. This cannot be undone: the hospital "
     "would have to send a new request."},
    {Group::field, "duty_give_reason", "À qui, et pourquoi", "To whom, and why"},
    {Group::field, "duty_tell_result_text", "Résultat, en bref", "Summary"},
    {Group::field, "duty_ask_read_purpose", "Type de lecture", "Type of reading"},

    {Group::action, "hospital_set_urgency", "Plus urgent", "Raise the urgency"},
    {Group::effect, "hospital_set_urgency", "Une urgence se relève, elle ne redescend pas d'ici.",
     "You can raise the urgency here, but not lower it."},
    {Group::action, "record_dose", "Saisir la dose", "Enter the dose"},
    {Group::action, "hospital_ask_read", "Seconde lecture", "Second reading"},
    {Group::effect, "hospital_ask_read",
     "Un autre radiologue relit les images. Le premier compte rendu reste.",
     "Another radiologist reads the images. The first report stays."},
    {Group::action, "hospital_give", "Au service de jour", "Give to the day service"},
    {Group::effect, "hospital_give",
     "Votre service de jour le lit à la place de la garde, qui ne le lira pas.",
     "Your day service reads the exam. The on-call service will not."},
    {Group::action, "hospital_cancel", "Plus besoin de l'examen", "Exam no longer needed"},
    {Group::effect, "hospital_cancel",
     "{0} : la demande est annulée tout de suite, l'examen n'est pas fait.",
     "{0}: the request is cancelled immediately, and the exam is not performed."},
    {Group::action, "hospital_ask_cancel", "Plus besoin de l'examen", "Exam no longer needed"},
    {Group::effect, "hospital_ask_cancel",
     "{0} : l'examen a commencé. L'annulation est demandée à la garde, qui répond. Sans réponse, "
     "il est lu.",
     "{0}: the exam has started. The on-call service is asked to cancel it. Without an answer, the "
     "exam is read."},
    {Group::field, "hospital_set_urgency_reason", "Ce qui a changé", "What has changed"},
    {Group::field, "hospital_give_reason", "Qui le lit (nom ou service)",
     "Reader (name or department)"},
    {Group::effect, "hospital_set_urgency_p2", "P2 urgent : appliqué tout de suite",
     "P2 urgent: applies immediately"},
    {Group::effect, "hospital_set_urgency_p1", "P1 très urgent : appliqué tout de suite",
     "P1 very urgent: applies immediately"},
    {Group::effect, "hospital_set_urgency_p0", "P0 vital : le régulateur décide, P1 en attendant",
     "P0 life-threatening: the regulator decides; P1 meanwhile"},

    {Group::action, "reader_ask_read", "Demander un avis", "Ask for an opinion"},
    {Group::effect, "reader_ask_read",
     "Un collègue lit l'examen aussi ; vous voyez sa réponse ici. Une région partagée rejoint le "
     "compte rendu sous son nom.",
     "A colleague also reads the exam. The answer appears here. A shared region joins the report "
     "under their name."},
    {Group::action, "want_images", "Images à compléter", "Request more images"},
    {Group::effect, "reader_want_images",
     "Si l'hôpital n'ouvre pas votre demande, la régulation l'appelle. L'examen complété vous "
     "revient.",
     "If the hospital does not open your request, the regulators phone it. The completed exam "
     "comes back to you."},
    {Group::action, "release", "Remettre dans la file", "Return to the queue"},
    {Group::effect, "reader_release",
     "L'examen retourne à la file, un autre le lit. Votre texte reste dans vos brouillons.",
     "The exam returns to the queue for another reader. Your text stays in your drafts."},
    {Group::effect, "reader_confirm_report",
     "Le compte rendu part tel quel pour {0}, avec l'examen et le côté actuels. S'il ne leur "
     "correspond pas, rectifiez-le ou retirez-le.",
     "The report is sent unchanged for {0}, with the current procedure and side. If it does not "
     "fit "
     "them, correct it or withdraw it."},
    {Group::action, "suspend", "Mettre de côté", "Set aside"},
    {Group::action, "reader_grant_cancel", "Accepter l'annulation", "Accept the cancellation"},
    {Group::action, "reader_refuse_cancel", "Refuser l'annulation", "Refuse the cancellation"},
    {Group::field, "reader_tell_result_text", "À qui, et quoi en bref", "To whom, and a summary"},
};

}  // namespace

std::span<const Label> action_labels() { return action_label_rows; }

}  // namespace vigie::presentation
