// The form and the console commands of each action. The room's checks decide when it is offered.
#include "messages/types/base/limits.hpp"
#include "messages/types/person_label.hpp"
#include "messages/workflow/actions.hpp"

namespace vigie::presentation {
namespace {

using replies::FieldKind;
using Names = std::vector<std::string>;

// Choices. The node narrows those of an action's first field.

template <auto... values>
Names one_of(const Situation&) {
  return {std::string(name_of(values))...};
}

constexpr auto urgencies = one_of<Urgency::p0, Urgency::p1, Urgency::p2, Urgency::p3>;
constexpr auto purposes = one_of<Purpose::opinion, Purpose::recourse, Purpose::region,
                                 Purpose::supervision, Purpose::second_opinion>;
constexpr auto revisions =
    one_of<ReportKind::addendum, ReportKind::correction, ReportKind::withdrawal>;

Names decline_options(const Situation&) { return {"images", "skill", "conflict", "other"}; }

Names task_options(const Situation& s) {
  Names names;
  for (const replies::TaskRow& task : s.exam.tasks) {
    const bool is_known = task.task != TaskKind::none;
    if (is_known && may_close(s.role, task.owner)) names.emplace_back(name_of(task.task));
  }
  return names;
}

Names wait_options(const Situation&) { return {}; }  // the node lists them

Names deferral_minutes(const Situation& s) {
  Names choices;
  for (const std::uint32_t minutes : {10u, 20u, 30u, 60u, 120u, 240u, 720u, 1440u}) {
    if (s.exam.checked && minutes <= s.exam.checked->deferral_minutes_max)
      choices.push_back(std::to_string(minutes));
  }
  return choices;
}

Names linked_studies(const Situation& s) {
  Names uids;
  if (!s.details) return uids;
  for (const replies::LinkedStudy& study : s.details->linked_studies) uids.push_back(study.study);
  return uids;
}

Names late_reports(const Situation& s) {
  Names ids;
  if (!s.details) return ids;
  for (const replies::ReportRow& late : s.details->reports) {
    if (late.kind == ReportKind::late && !late.settled && !late.held)
      ids.push_back(std::to_string(late.report.value));
  }
  return ids;
}

Names readers_except(const Directory& directory, std::string_view excluded) {
  Names names;
  for (const Person& person : directory.people) {
    if (person.roles.contains(Role::reader)) names.push_back(person_label(directory, person));
  }
  std::erase(names, excluded);
  return names;
}

Names other_readers(const Situation& s) { return readers_except(s.directory, s.exam.reader); }

Names assignable_readers(const Situation& s) {
  const auto& known = s.details->assignable_readers;
  return known ? *known : readers_except(s.directory, {});
}

// What the user was shown.

Json shown_revision(const Situation& s) { return {{"revision", s.exam.revision}}; }
Json shown_order(const Situation& s) {
  Json order = {{"procedure", s.exam.procedure}, {"revision", s.exam.revision}};
  if (s.exam.modality != Modality::unknown) order["modality"] = name_of(s.exam.modality);
  if (s.exam.side != Side::none) order["side"] = name_of(s.exam.side);
  return order;
}
Json shown_instructions(const Situation& s) {
  const auto& shown = s.exam.to_hospital;
  return {{"through", shown.empty() ? before_first_instruction : shown.back().number}};
}
Json shown_result(const Situation& s) {
  return s.exam.result_index ? Json{{"seen", s.exam.result_index.value}} : Json::object();
}
Json shown_for_tasks(const Situation& s) {
  Json shown = shown_revision(s);
  for (const TaskKind task : {TaskKind::unread_answer, TaskKind::critical_result,
                              TaskKind::call_hospital, TaskKind::phone_preliminary}) {
    if (s.exam.has(task)) shown.update(shown_result(s));
  }
  for (const replies::TaskRow& task : s.exam.tasks) {
    if (task.newest_item.value > shown.value("seen", std::uint64_t{0}))
      shown["seen"] = task.newest_item.value;
  }
  return shown;
}
Json shown_protocol(const Situation& s) { return {{"version", s.details->protocol_version}}; }
Json shown_images(const Situation& s) { return {{"images", s.details->images}}; }

std::vector<ActionDefinition> action_rows() {
  using A = replies::ActionName;
  using C = CommandNumber;
  constexpr Role requester = Role::requester, technologist = Role::technologist,
                 regulator = Role::regulator, assistant = Role::assistant, reader = Role::reader,
                 head = Role::duty_head;

  const auto line = [](std::string_view key) {
    return FieldDefinition{key, FieldKind::text, limits::name_bytes};
  };
  const auto paragraph = [](std::string_view key) {
    return FieldDefinition{key, FieldKind::long_text, limits::paragraph_bytes};
  };
  const auto choice = [](std::string_view key, Names (*options)(const Situation&),
                         std::string_view only_for = {}) {
    return FieldDefinition{
        .key = key, .kind = FieldKind::choice, .options = options, .only_for = only_for};
  };
  const FieldDefinition reason = line("reason"), protocol{"protocol", FieldKind::protocol};
  const FieldDefinition report{"text", FieldKind::long_text, limits::report_bytes};
  const FieldDefinition instructions{.key = "instructions",
                                     .kind = FieldKind::long_text,
                                     .bytes_max = limits::message_bytes,
                                     .is_optional = true};

  // clang-format off
  return {
    {.name = A::cancel, .command = C::cancel, .fields = {reason}, .is_dangerous = true,
     .console = {{"annuler", "N MOTIF", "la demande n'a plus lieu d'être",
                  {}, by(regulator, head)}}},
    // The room replies `acquisition_begun`, and passes the request on.
    {.name = A::ask_cancel, .command = C::cancel, .fields = {reason}, .is_dangerous = true},
    {.name = A::provide_info, .command = C::provide_info,
     .fields = {{"text", FieldKind::text, limits::answer_bytes}},
     .console = {{"repondre", "N TEXTE", "à la question du régulateur"}}},
    {.name = A::ack_critical, .command = C::ack_critical, .shown = shown_result,
     .console = {{"accuser", "N", "le résultat critique est reçu"}}},
    {.name = A::hold, .command = C::hold, .fields = {reason},
     .console = {{"attente", "N MOTIF", "mettre en attente"}}},
    {.name = A::resume, .command = C::resume,
     .console = {{"reprendre", "N", "ce qui est en attente, ou mis de côté"}},
     .steps = {{"+ [N]", "une annonce est pour la garde : la première, ou celle-là"}}},
    {.name = A::set_urgency, .command = C::set_urgency,
     .fields = {choice("urgency", urgencies), reason},
     .console = {{"urgence", "N p0..p3 MOTIF",
                  "la changer (un hôpital : la relever, p1 au plus)"}}},
    {.name = A::revise_protocol, .command = C::revise_protocol,
     .shown = shown_revision, .fields = {protocol, instructions, reason},
     .console = {{"reviser", "N PROTOCOLE : MOTIF [consignes : TEXTE]",
                  "un autre protocole ; ses consignes remplacent les précédentes"}}},
    {.name = A::post_message, .command = C::post_message,
     .fields = {choice("to", one_of<requester, technologist, regulator, reader, head>),
                {"text", FieldKind::long_text, limits::message_bytes}},
     .console = {{"message", "N A_QUI TEXTE", "écrire sur un examen, pour : demandeur, "
                  "manipulateur, regulateur, lecteur ou chef"}}},
    {.name = A::read_messages, .command = C::read_messages,
     .console = {{"lu", "N", "vous avez lu les messages de cet examen"}}},
    {.name = A::link_study, .command = C::settle_study,
     .fixed = {{"action", "link"}}, .fields = {line("study"), reason},
     .console = {{"rattacher", "N ETUDE MOTIF", "ces images du PACS sont celles de l'examen"}}},
    {.name = A::unlink_study, .command = C::settle_study,
     .fixed = {{"action", "unlink"}}, .fields = {choice("study", linked_studies), reason},
     .console = {{"detacher", "N ETUDE MOTIF", "ces images ne sont pas celles de l'examen"}}},
    {.name = A::acquisition_complete, .command = C::acquisition_complete,
     .fields = {{"images", FieldKind::number}},
     .console = {{"complet", "N IMAGES",
                  "l'hôpital dit au téléphone que toutes les images sont là : aux lecteurs",
                  {}, by(technologist)}},
     .steps = {{"complet N IMAGES [dose : DOSE]",
                "toutes les images sont là : aux lecteurs ; "
                "la dose, avec son unité, va au compte rendu"}}},
    {.name = A::link_order, .command = C::link_order,
     .console = {{"relier", "N ETABLISSEMENT AUTORITE NUMERO",
                  "l'ordre d'un examen demandé par téléphone"}}},
    // This exam is the command's `same`: it becomes part of the other.
    {.name = A::join_exams, .command = C::link_order,
     .shown = [](const Situation& s) { return Json{{"same", s.exam.exam}}; },
     .fields = {line("exam")}, .is_dangerous = true,
     .console = {{"meme-patient", "N L_AUTRE",
                  "deux demandes du même numéro n'en font qu'une : N s'ajoute à l'autre",
                  {}, by(assistant)}}},
    {.name = A::same_patient, .command = C::close_task,
     .fixed = {{"task", "identity"}, {"same_patient", true}},
     .shown = shown_revision, .fields = {reason}, .is_dangerous = true,
     .console = {{"identifier", "N MOTIF",
                  "même patient : l'examen prend l'identité que donne l'hôpital (voir N)"}}},
    {.name = A::other_patient, .command = C::close_task,
     .fixed = {{"task", "identity"}, {"reason", "un autre patient"}},
     .console = {{"autre-patient", "N", "le même numéro pour deux patients : deux examens"}}},
    {.name = A::grant_cancel, .command = C::answer_cancel,
     .fixed = {{"granted", true}}, .fields = {reason}, .is_dangerous = true,
     .console = {{"annuler", "N MOTIF", "oui à l'annulation demandée"}}},
    {.name = A::cancel, .command = C::cancel, .fields = {reason}, .is_dangerous = true,
     .console = {{"abandonner", "N MOTIF", "un examen qui n'a plus lieu d'être, avant son début",
                  {}, by(requester)}}},
    {.name = A::refuse_cancel, .command = C::answer_cancel,
     .fixed = {{"granted", false}}, .fields = {reason},
     .console = {{"maintenir", "N MOTIF", "non à l'annulation demandée"}}},
    {.name = A::take_over, .command = C::take_over, .fields = {reason},
     .console = {{"retirer", "N MOTIF", "à son lecteur, pour un autre"}}},
    {.name = A::direct, .command = C::direct,
     .fields = {{"reader", FieldKind::reader, 0, assignable_readers}, reason},
     .console = {{"confier", "N LECTEUR MOTIF", "à ce lecteur-là"}}},
    {.name = A::bypass, .command = C::bypass, .fields = {reason},
     .console = {{"sans-protocole", "N MOTIF", "aux lecteurs tout de suite, sans protocole"}}},
    {.name = A::reopen, .command = C::reopen, .fields = {reason},
     .console = {{"rouvrir", "N MOTIF", "un examen clos"}}},
    {.name = A::resend_report, .command = C::resend_report, .fields = {reason},
     .console = {{"renvoyer", "N MOTIF", "envoyer de nouveau le compte rendu à l'hôpital",
                  {}, by(Role::support, Role::administrator)}}},
    {.name = A::pin, .command = C::pin, .fixed = {{"on", true}}, .fields = {reason},
     .console = {{"epingler", "N MOTIF", "avant tous les p1"}}},
    {.name = A::unpin, .command = C::pin, .fixed = {{"on", false}}, .fields = {reason},
     .console = {{"desepingler", "N MOTIF", "à sa place"}}},
    {.name = A::keep, .command = C::hand_over, .fixed = {{"kept", true}}, .fields = {reason},
     .console = {{"garder", "N MOTIF", "la garde est finie à l'hôpital, elle le lit quand même"}}},
    {.name = A::give, .command = C::hand_over,
     .fixed = {{"kept", false}}, .fields = {reason}, .is_dangerous = true,
     .console = {{"donner", "N A_QUI", "au service de jour de l'hôpital"}}},
    {.name = A::tell_result, .command = C::tell_result,
     .shown = shown_result, .fields = {line("to"), paragraph("text")},
     .console = {{"dire", "N A_QUI TEXTE", "noter à qui le résultat a été dit de vive voix"}}},
    {.name = A::record_call, .command = C::record_call,
     .shown = shown_instructions, .fields = {line("to")},
     .console = {{"transmis", "N A_QUI",
                  "noter à qui les consignes affichées ont été dites au téléphone"}}},
    {.name = A::ack_instructions, .command = C::ack_instructions, .shown = shown_instructions,
     .steps = {{"vu N", "confirmer les consignes affichées"}}},
    {.name = A::defer_wait, .command = C::defer_wait,
     .fields = {choice("wait", wait_options), choice("minutes", deferral_minutes), reason},
     .console = {{"differer", "N ATTENTE MINUTES MOTIF",
                  "reporter l'alerte d'un retard dont la cause est connue ; "
                  "voir N nomme les attentes"}}},
    {.name = A::close_task, .command = C::close_task,
     .shown = shown_for_tasks, .fields = {choice("task", task_options), reason},
     .console = {{"fait", "N TACHE COMMENT", "une tâche est faite", {}, by(Role::support)}}},
    {.name = A::ask_read, .command = C::ask_read,
     .fields = {choice("purpose", purposes),
                {"reader", FieldKind::reader, 0, other_readers, true},
                choice("skill", one_of<Skill::neuro, Skill::chest, Skill::body, Skill::msk,
                                       Skill::paediatric, Skill::general>, "recourse"),
                choice("region", one_of<Region::head, Region::neck, Region::chest,
                                        Region::abdomen_pelvis, Region::spine, Region::limb,
                                        Region::whole_body>, "region"),
                paragraph("question")},
     .console = {{"avis", "N [@LECTEUR] QUESTION", "d'un confrère, ou de celui-là",
                  "opinion", by(requester)},
                 {"recours", "N [@LECTEUR] COMPETENCE QUESTION", "d'un surspécialiste",
                  "recourse", by(requester)},
                 {"partager", "N [@LECTEUR] REGION QUESTION", "une région à un autre lecteur",
                  "region", by(requester)},
                 {"second", "N [@LECTEUR] QUESTION", "une seconde lecture d'un examen rendu",
                  "second_opinion"}}},
    {.name = A::revise_report, .command = C::revise_report,
     .shown = shown_revision, .fields = {choice("kind", revisions), report},
     .console = {{"completer", "N TEXTE", "un addendum à votre compte rendu signé",
                  "addendum", by(head)},
                 {"rectifier", "N TEXTE", "remplacer votre compte rendu signé",
                  "correction", by(head)},
                 {"retracter", "N TEXTE", "retirer un compte rendu signé", "withdrawal"}},
     .steps = {{"completer-critique N [CODE] TEXTE",
                "un addendum que l'hôpital doit accuser", "addendum"},
               {"rectifier-critique N [CODE] TEXTE",
                "une rectification que l'hôpital doit accuser", "correction"},
               {"rectifier-non-critique N TEXTE",
                "une rectification qui retire la mention critique", "unmarked"}}},
    {.name = A::confirm_report, .command = C::confirm_report,
     .shown = shown_revision, .is_dangerous = true,
     .console = {{"valider", "N",
                  "le compte rendu suspendu vaut pour la demande modifiée, et part à l'hôpital"}}},

    // The ordinary course of an exam.
    {.name = A::claim, .command = C::claim,
     .steps = {{"prendre N",
                "la demande est à vous ; "
                "l'autre du binôme tape aussi prendre N pour la continuer"}}},
    {.name = A::release_claim, .command = C::release_claim,
     .steps = {{"renoncer", "la demande prise retourne à la file"}}},
    {.name = A::ask_info, .command = C::ask_info, .fields = {paragraph("question")},
     .steps = {{"question TEXTE", "à l'hôpital, sur la demande prise"}}},
    {.name = A::accept, .command = C::accept, .shown = shown_revision,
     .fields = {protocol,
                choice("urgency", urgencies),
                line("relevance"), instructions},
     .steps = {{"accepter PROTOCOLE [p0..p3] [consignes : TEXTE]",
                "la demande prise, avec ce protocole ; pour corriger un risque, ajouter "
                "allergie=, reins=, implant= ou grossesse= oui, non, inconnu"}}},
    {.name = A::refuse, .command = C::refuse,
     .fixed = {{"called_back", true}}, .fields = {reason}, .is_dangerous = true,
     .steps = {{"refuser MOTIF", "la demande prise, après avoir rappelé l'hôpital"}}},
    {.name = A::ack_protocol, .command = C::ack_protocol, .shown = shown_protocol,
     .steps = {{"vu N [VERSION]",
                "le protocole et la modification sont vus ; "
                "sans version : le dernier, et les consignes affichées"}}},
    {.name = A::ack_change, .command = C::ack_change, .shown = shown_order,
     .steps = {{"vu [N]", "vous avez pris connaissance de la modification de la demande"}}},
    {.name = A::acquisition_started, .command = C::acquisition_started,
     .steps = {{"debut N", "l'examen commence"}}},
    {.name = A::images_progress, .command = C::images_progress,
     .fields = {{"received", FieldKind::number}},
     .steps = {{"images N RECUES [ATTENDUES]", "des images sont arrivées"}}},
    {.name = A::acquisition_partial, .command = C::acquisition_complete,
     .fixed = {{"partial", true}}, .shown = shown_images},
    {.name = A::record_dose, .command = C::record_dose,
     .fields = {{"dose", FieldKind::text, limits::dose_bytes}}},
    {.name = A::accept_offer, .command = C::accept_offer,
     .steps = {{"accepter [N]", "l'examen proposé"}}},
    {.name = A::decline_offer, .command = C::decline_offer,
     .fields = {choice("reason", decline_options)},
     .steps = {{"decliner images|competence|conflit|autre", "l'examen proposé va à un autre"}}},
    {.name = A::want_images, .command = C::want_images, .fields = {reason},
     .steps = {{"manque MOTIF",
                "des images manquent : l'hôpital les complète, l'examen vous revient"}}},
    {.name = A::release, .command = C::release, .fields = {reason},
     .steps = {{"renoncer MOTIF", "l'examen retourne à la file, un autre le lit"}}},
    {.name = A::suspend, .command = C::suspend,
     .steps = {{"aparte", "le mettre de côté : un p0 attend"}}},
    {.name = A::preliminary, .command = C::preliminary, .shown = shown_revision, .fields = {report},
     .steps = {{"preliminaire TEXTE", "un premier compte rendu ; l'examen reste en main"},
               {"preliminaire-critique [CODE] TEXTE",
                "un préliminaire que l'hôpital doit accuser", "critical"}}},
    {.name = A::sign, .command = C::sign, .shown = shown_revision, .fields = {report},
     .steps = {{"signer TEXTE", "le compte rendu final ; signer --examen N TEXTE nomme son examen"},
               {"critique [CODE] TEXTE",
                "le compte rendu final, que l'hôpital doit accuser ; "
                "CODE : AVC, EP, HSA, I60.9...", "critical"},
               {"contresigner [TEXTE]",
                "en supervision : le texte relu, tel quel ou modifié, part sous votre signature",
                "countersign"},
               {"contresigner-critique [CODE] [TEXTE]",
                "contresigner, avec un résultat que l'hôpital doit accuser",
                "countersign_critical"},
               {"contresigner-non-critique [TEXTE]",
                "contresigner, en retirant la mention critique", "countersign_unmarked"},
               {"confirmer-cote N",
                "pour un programme : envoyer le texte retenu, qui ne cite que le côté opposé",
                "side"},
               {"tardif N TEXTE", "d'un examen qui était à vous et ne l'est plus", "late"}}},
    {.name = A::adopt_late, .command = C::settle_late,
     .fixed = {{"adopt", true}}, .fields = {choice("report", late_reports)},
     .steps = {{"adopter N", "le compte rendu tardif d'un autre devient le bon", "reader"},
               {"adopter N", "le compte rendu tardif devient le bon"}}},
    {.name = A::keep_late, .command = C::settle_late,
     .fixed = {{"adopt", false}}, .fields = {choice("report", late_reports)},
     .steps = {{"ecarter N", "le compte rendu tardif d'un autre est gardé à côté", "reader"},
               {"ecarter N", "le compte rendu tardif est gardé à côté"}}},
    {.name = A::read_here, .command = C::read_here, .fields = {reason}},
  };
  // clang-format on
}

}  // namespace

std::span<const ActionDefinition> action_table() {
  static const std::vector<ActionDefinition> rows = action_rows();
  return rows;
}

}  // namespace vigie::presentation
