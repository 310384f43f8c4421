// The rows of the action table, after the conditions and the choices that they name. Each row
// corresponds to the function on_COMMAND in actors/core/room/rules.
#include <algorithm>

#include "messages/types/limits.hpp"
#include "messages/types/person_label.hpp"
#include "messages/workflow/actions.hpp"
#include "messages/workflow/alerts.hpp"

namespace vigie::presentation {
namespace {

using replies::Fact;
using replies::FieldKind;
using Names = std::vector<std::string>;

// Conditions.

/// @tparam what A Fact, an ExamFlag, a TaskKind or an ExamState.
template <auto what>
bool with(const Situation& s) {
  return s.has(what);
}
template <auto what>
bool without(const Situation& s) {
  return !s.has(what);
}

bool is_original(const Situation& s) { return s.exam.parent.empty(); }
bool is_assigned(const Situation& s) { return s.exam.reader == s.user; }
/// A reader acts on their own exam only.
bool is_in_charge(const Situation& s) { return s.role != Role::reader || is_assigned(s); }
bool has_written(const Situation& s) {
  return s.has(Fact::wrote_version) || s.has(Fact::wrote_preliminary) || s.has(Fact::wrote_late);
}
bool takes_part(const Situation& s) {
  return is_in_charge(s) || s.has(Fact::last_reader) || s.has(Fact::wrote_version) ||
         s.has(Fact::wrote_preliminary);
}

bool may_cancel(const Situation& s) {
  if (s.has(ExamState::cancelled)) return false;
  return !s.has(Fact::acquisition_begun) || (!is_original(s) && !s.is_hospital());
}
bool may_ask_cancel(const Situation& s) {
  return s.has(Fact::acquisition_begun) && is_original(s) && !s.has(ExamFlag::cancel_asked);
}

bool has_claim(const Situation& s) {
  return s.has(s.role == Role::regulator ? Fact::claimed_as_regulator : Fact::claimed_as_assistant);
}
bool may_claim(const Situation& s) {
  if (s.has(ExamState::in_regulation)) return has_claim(s);
  return s.role != Role::regulator || !s.has(Fact::unqualified);
}
bool may_ask_info(const Situation& s) { return has_claim(s) && !s.has(Fact::answers_full); }
bool has_modality(const Situation& s) { return s.exam.modality != Modality::unknown; }

bool has_unacked_protocol(const Situation& s) {
  return s.details && s.details->protocol_acked < s.details->protocol_version;
}
/// Once the images are complete, a change waits for the reader.
bool has_change_to_ack(const Situation& s) {
  return s.has(ExamFlag::unacked_change) &&
         (s.role == Role::reader || !s.has(Fact::images_complete));
}
bool may_ack_change(const Situation& s) {
  return is_final(s.exam.state) ? s.has(Fact::wrote_version) : is_in_charge(s);
}
/// Below level 10 the room would accept it, but the change is to be acknowledged first.
bool may_start(const Situation& s) {
  return s.has(ExamState::protocolled) && !s.has(ExamFlag::unacked_change);
}
bool awaits_images(const Situation& s) {
  return s.has(ExamState::protocolled) || s.has(ExamState::acquiring);
}
bool has_images(const Situation& s) { return s.details && s.details->images > 0; }
/// The dose can follow the images, because a PACS gateway completes an exam by itself.
bool may_record_dose(const Situation& s) {
  using enum Modality;
  return Set<Modality>::of(ct, cr, dx, xa, mg, pt).contains(s.exam.modality) && is_original(s) &&
         s.has(Fact::images_complete) && !s.has(Fact::below_level_9);
}

bool has_offer(const Situation& s) { return is_assigned(s) && s.has(ExamState::offered); }
bool may_suspend(const Situation& s) {
  return is_assigned(s) && s.exam.urgency > Urgency::p1 && !s.has(Fact::has_set_aside);
}
bool may_resume(const Situation& s) {
  return s.role == Role::reader ? is_assigned(s) && !s.has(Fact::has_exam)
                                : !s.has(ExamFlag::moved);
}
bool may_want_images(const Situation& s) { return is_assigned(s) && is_original(s); }
bool may_add_preliminary(const Situation& s) {
  return is_assigned(s) && !s.has(Fact::reports_full);
}
bool may_be_final(const Situation& s) {
  return !s.has(Fact::needs_other_reading) && (s.role != Role::reader || !s.has(Fact::supervised));
}
/// If another reading must come first, signing an open exam keeps the text as preliminary.
bool may_sign(const Situation& s) {
  if (is_in_hand(s.exam.state)) return is_assigned(s);
  const bool may_return = s.has(Fact::last_reader) && !s.has(ExamState::suspended);
  return (is_assigned(s) || may_return) && may_be_final(s);
}
bool may_adopt_late(const Situation& s) { return is_in_charge(s) && may_be_final(s); }
bool may_keep_late(const Situation& s) {
  return s.has(ExamState::closed) ? s.has(TaskKind::settle_late) : is_in_charge(s);
}
bool may_revise(const Situation& s) {
  return is_original(s) && !s.has(Fact::reports_full) &&
         (s.role == Role::duty_head || s.has(Fact::wrote_version));
}
bool may_ask_read(const Situation& s) {
  if (!is_original(s) || s.has(Fact::children_full)) return false;
  return s.role != Role::reader || (is_final(s.exam.state) ? has_written(s) : is_assigned(s));
}
bool may_tell(const Situation& s) { return takes_part(s) || has_written(s); }
bool may_resend(const Situation& s) {
  return s.has(Fact::deliverable) && (!s.has(ExamState::closed) || s.has(Fact::reopenable));
}
bool may_read_here(const Situation& s) {
  return s.has_local_room && is_original(s) &&
         (!s.has(Fact::in_local_room) || s.has(ExamFlag::moved));
}

bool may_post(const Situation& s) { return takes_part(s) && !s.has(Fact::messages_full); }
bool has_unread(const Situation& s) { return unread_count(s.exam, s.role) > 0; }
/// A message that an earlier reader has marked is unread for the current reader only.
bool may_mark(const Situation& s) {
  return takes_part(s) && (s.role != Role::reader || !s.has(Fact::saw_messages));
}

// Choices.

template <auto... values>
Names one_of(const Situation&) {
  return {std::string(name_of(values))...};
}

/// A hospital can only raise it. Confirming the current one declines a hospital's request for P0.
Names urgency_options(const Situation& s) {
  Names names;
  for (const Urgency urgency : {Urgency::p0, Urgency::p1, Urgency::p2, Urgency::p3}) {
    const bool is_valid = s.is_hospital()
                              ? urgency < s.exam.urgency
                              : urgency != s.exam.urgency || s.has(TaskKind::urgency_asked);
    if (is_valid) names.emplace_back(name_of(urgency));
  }
  return names;
}

Names purpose_options(const Situation& s) {
  return is_final(s.exam.state)
             ? one_of<Purpose::second_opinion>(s)
             : one_of<Purpose::opinion, Purpose::recourse, Purpose::region, Purpose::supervision>(
                   s);
}

/// The room would accept more, but a withdrawn report can only sensibly be replaced.
Names revision_options(const Situation& s) {
  using enum ReportKind;
  if (s.has(Fact::withdrawn)) return s.role == Role::reader ? one_of<correction>(s) : Names{};
  return s.role == Role::reader ? one_of<addendum, correction, withdrawal>(s)
                                : one_of<withdrawal>(s);
}

Names decline_options(const Situation&) { return {"images", "skill", "conflict", "other"}; }

Names task_options(const Situation& s) {
  Names names;
  for (const replies::TaskRow& task : s.exam.tasks) {
    const bool is_known = task.task != TaskKind::none;
    if (is_known && may_close(s.role, task.owner)) names.emplace_back(name_of(task.task));
  }
  return names;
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
    if (late.kind == ReportKind::late && !late.settled)
      ids.push_back(std::to_string(late.report.value));
  }
  return ids;
}

/// A reader who adopts a report answers for it. The duty head does not.
Names adoptable_reports(const Situation& s) {
  Names ids = late_reports(s);
  if (!s.details || s.role == Role::reader) return ids;
  for (const ReportId id : s.details->supervised_reports) std::erase(ids, std::to_string(id.value));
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
  if (has_modality(s)) order["modality"] = name_of(s.exam.modality);
  if (s.exam.side != Side::none) order["side"] = name_of(s.exam.side);
  return order;
}
Json shown_protocol(const Situation& s) { return {{"version", s.details->protocol_version}}; }
Json shown_images(const Situation& s) { return {{"images", s.details->images}}; }

template <class... Enums>
constexpr Set<Role> by(Enums... roles) {
  return Set<Role>::of(roles...);
}
template <class... Enums>
constexpr std::uint32_t in(Enums... states) {
  return States::of(states...).bits;
}

std::vector<ActionDefinition> action_rows() {
  using A = replies::ActionName;
  using C = CommandNumber;
  using enum ExamState;
  constexpr Role requester = Role::requester, technologist = Role::technologist,
                 regulator = Role::regulator, assistant = Role::assistant, reader = Role::reader,
                 head = Role::duty_head;
  constexpr auto correspondents = by(requester, technologist, regulator, assistant, reader, head);

  constexpr auto before_protocol = in(requested, in_regulation, needs_info);
  constexpr auto before_images = before_protocol | in(protocolled, acquiring);
  constexpr auto before_reading = before_images | in(ready, offered, held);
  constexpr auto in_hand = in(reading, preliminary);
  constexpr auto being_read = in_hand | in(suspended);
  constexpr auto open = before_reading | being_read;
  constexpr auto reported = in(validated, delivered);
  constexpr auto after_protocol = (open | reported) & ~before_protocol;
  constexpr auto in_room = open | reported | in(refused, cancelled);
  const std::vector<Permission> answers_cancel = {
      {by(regulator), before_reading}, {by(reader), being_read}, {by(head), open}};

  const auto line = [](std::string_view key) {
    return FieldDefinition{key, FieldKind::text, limits::name_bytes};
  };
  const auto paragraph = [](std::string_view key) {
    return FieldDefinition{.key = key,
                           .kind = FieldKind::long_text,
                           .bytes_max = limits::paragraph_bytes,
                           .is_paragraph = true};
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
    {.name = A::cancel, .command = C::cancel,
     .permissions = {{by(requester), open | in(cancelled)}}, .condition = may_cancel,
     .fields = {reason}, .is_dangerous = true,
     .console = {{"annuler", "N MOTIF", "la demande n'a plus lieu d'être"}}},
    // The room replies `acquisition_begun`, and passes the request on.
    {.name = A::ask_cancel, .command = C::cancel,
     .permissions = {{by(requester, regulator, head), open}}, .condition = may_ask_cancel,
     .fields = {reason}, .is_dangerous = true},
    {.name = A::provide_info, .command = C::provide_info,
     .permissions = {{by(requester, technologist, assistant), open}},
     .occasion = with<Fact::question_open>, .condition = without<Fact::answers_full>,
     .fields = {{"text", FieldKind::text, limits::answer_bytes}},
     .console = {{"repondre", "N TEXTE", "à la question du régulateur"}}},
    {.name = A::ack_critical, .command = C::ack_critical,
     .permissions = {{by(requester, technologist, assistant, regulator), in_room}},
     .occasion = with<ExamFlag::critical>,
     .console = {{"accuser", "N", "le résultat critique est reçu"}}},
    {.name = A::hold, .command = C::hold,
     .permissions = {{by(regulator), before_reading}, {by(head), open}}, .condition = without<held>,
     .fields = {reason},
     .console = {{"attente", "N MOTIF", "mettre en attente"}}},
    {.name = A::resume, .command = C::resume,
     .permissions = {{by(regulator, head), in(held)}, {by(reader), in(suspended)}},
     .condition = may_resume,
     .console = {{"reprendre", "N", "ce qui est en attente, ou mis de côté"}},
     .steps = {{"+ [N]", "une annonce est pour la garde : la première, ou celle-là"}}},
    {.name = A::set_urgency, .command = C::set_urgency,
     .permissions = {{by(requester, technologist, regulator, head), open}},
     .fields = {choice("urgency", urgency_options), reason},
     .console = {{"urgence", "N p0..p3 MOTIF",
                  "la changer (un hôpital : la relever, p1 au plus)"}}},
    {.name = A::revise_protocol, .command = C::revise_protocol,
     .permissions = {{by(regulator), in(protocolled)}},
     .shown = shown_revision, .fields = {protocol, instructions, reason},
     .console = {{"reviser", "N PROTOCOLE : MOTIF [consignes : TEXTE]",
                  "un autre protocole ; ses consignes remplacent les précédentes"}}},
    {.name = A::post_message, .command = C::post_message,
     .permissions = {{correspondents, in_room}}, .condition = may_post,
     .fields = {choice("to", one_of<requester, technologist, regulator, reader, head>),
                {"text", FieldKind::long_text, limits::message_bytes}},
     .console = {{"message", "N A_QUI TEXTE", "écrire sur un examen, pour : demandeur, "
                  "manipulateur, regulateur, lecteur ou chef"}}},
    {.name = A::read_messages, .command = C::read_messages,
     .permissions = {{correspondents, in_room}}, .occasion = has_unread, .condition = may_mark,
     .console = {{"lu", "N", "vous avez lu les messages de cet examen"}}},
    {.name = A::link_study, .command = C::settle_study,
     .permissions = {{by(regulator, head), open | reported}}, .occasion = is_original,
     .fixed = {{"action", "link"}}, .fields = {line("study"), reason},
     .console = {{"rattacher", "N ETUDE MOTIF", "ces images du PACS sont celles de l'examen"}}},
    {.name = A::unlink_study, .command = C::settle_study,
     .permissions = {{by(regulator, head), in_room}},
     .fixed = {{"action", "unlink"}}, .fields = {choice("study", linked_studies), reason},
     .console = {{"detacher", "N ETUDE MOTIF", "ces images ne sont pas celles de l'examen"}},
     .is_in_allows = false},
    {.name = A::acquisition_complete, .command = C::acquisition_complete,
     .permissions = {{by(technologist, regulator), open | reported}}, .condition = awaits_images,
     .fields = {{"images", FieldKind::number}},
     .console = {{"complet", "N IMAGES",
                  "l'hôpital dit au téléphone que toutes les images sont là : aux lecteurs",
                  {}, by(technologist)}},
     .steps = {{"complet N IMAGES [dose : DOSE]",
                "toutes les images sont là : aux lecteurs ; "
                "la dose, avec son unité, va au compte rendu"}}},
    {.name = A::link_order, .command = C::link_order,
     .permissions = {{by(assistant, regulator), open | reported}},
     .occasion = with<ExamFlag::phoned>,
     .console = {{"relier", "N ETABLISSEMENT AUTORITE NUMERO",
                  "l'ordre d'un examen demandé par téléphone"}}},
    // This exam is the command's `same`: it becomes part of the other.
    {.name = A::join_exams, .command = C::link_order,
     .permissions = {{by(assistant, regulator), open}}, .condition = without<Fact::regulated>,
     .shown = [](const Situation& s) { return Json{{"same", s.exam.exam}}; },
     .fields = {line("exam")}, .is_dangerous = true,
     .console = {{"meme-patient", "N L_AUTRE",
                  "deux demandes du même numéro n'en font qu'une : N s'ajoute à l'autre",
                  {}, by(assistant)}},
     .is_in_allows = false},
    {.name = A::other_patient, .command = C::close_task,
     .permissions = {{by(regulator, head), in_room}}, .occasion = with<TaskKind::identity>,
     .fixed = {{"task", "identity"}, {"reason", "un autre patient"}},
     .console = {{"autre-patient", "N", "le même numéro pour deux patients : deux examens"}},
     .is_in_allows = false},
    {.name = A::grant_cancel, .command = C::answer_cancel, .permissions = answers_cancel,
     .occasion = with<ExamFlag::cancel_asked>, .condition = is_in_charge,
     .fixed = {{"granted", true}}, .fields = {reason}, .is_dangerous = true,
     .console = {{"annuler", "N MOTIF", "oui à l'annulation demandée"}}},
    {.name = A::cancel, .command = C::cancel,
     .permissions = {{by(regulator, head), open | in(cancelled)}}, .condition = may_cancel,
     .fields = {reason}, .is_dangerous = true,
     .console = {{"abandonner", "N MOTIF", "un examen qui n'a plus lieu d'être, avant son début"}}},
    {.name = A::refuse_cancel, .command = C::answer_cancel, .permissions = answers_cancel,
     .occasion = with<ExamFlag::cancel_asked>, .condition = is_in_charge,
     .fixed = {{"granted", false}}, .fields = {reason},
     .console = {{"maintenir", "N MOTIF", "non à l'annulation demandée"}}},
    {.name = A::take_over, .command = C::take_over,
     .permissions = {{by(head), in(offered) | being_read}}, .fields = {reason},
     .console = {{"retirer", "N MOTIF", "à son lecteur, pour un autre"}}},
    {.name = A::direct, .command = C::direct,
     .permissions = {{by(head), in(protocolled, acquiring, ready, offered)}},
     .fields = {{"reader", FieldKind::reader, 0, assignable_readers}, reason},
     .console = {{"confier", "N LECTEUR MOTIF", "à ce lecteur-là"}}},
    {.name = A::bypass, .command = C::bypass,
     .permissions = {{by(head), before_images}}, .condition = has_modality, .fields = {reason},
     .console = {{"sans-protocole", "N MOTIF", "aux lecteurs tout de suite, sans protocole"}}},
    {.name = A::reopen, .command = C::reopen,
     .permissions = {{by(head), in(closed)}}, .condition = with<Fact::reopenable>,
     .fields = {reason},
     .console = {{"rouvrir", "N MOTIF", "un examen clos"}}, .is_in_allows = false},
    {.name = A::resend_report, .command = C::resend_report,
     .permissions = {{by(Role::support, head, Role::administrator),
                      reported | in(closed, refused, cancelled)}},
     .occasion = is_original, .condition = may_resend, .fields = {reason},
     .console = {{"renvoyer", "N MOTIF", "envoyer de nouveau le compte rendu à l'hôpital",
                  {}, by(Role::support, Role::administrator)}}},
    {.name = A::pin, .command = C::pin,
     .permissions = {{by(head), open}}, .condition = without<ExamFlag::pinned>,
     .fixed = {{"on", true}}, .fields = {reason},
     .console = {{"epingler", "N MOTIF", "avant tous les p1"}}},
    {.name = A::unpin, .command = C::pin,
     .permissions = {{by(head), open}}, .condition = with<ExamFlag::pinned>,
     .fixed = {{"on", false}}, .fields = {reason},
     .console = {{"desepingler", "N MOTIF", "à sa place"}}},
    {.name = A::keep, .command = C::hand_over,
     .permissions = {{by(regulator, head), open}}, .condition = with<TaskKind::hand_over>,
     .fixed = {{"kept", true}}, .fields = {reason},
     .console = {{"garder", "N MOTIF", "la garde est finie à l'hôpital, elle le lit quand même"}}},
    {.name = A::give, .command = C::hand_over,
     .permissions = {{by(requester, regulator, head), before_reading}},
     .condition = with<TaskKind::hand_over>,
     .fixed = {{"kept", false}}, .fields = {reason}, .is_dangerous = true,
     .console = {{"donner", "N A_QUI", "au service de jour de l'hôpital"}}},
    {.name = A::tell_result, .command = C::tell_result,
     .permissions = {{by(regulator, reader, head), in_room}}, .condition = may_tell,
     .fields = {line("to"), paragraph("text")},
     .console = {{"dire", "N A_QUI TEXTE", "noter à qui le résultat a été dit de vive voix"}}},
    {.name = A::close_task, .command = C::close_task,
     .permissions = {{by(assistant, regulator, Role::support, reader), in_room},
                     {by(head), in_room | in(closed)}},
     .shown = shown_revision, .fields = {choice("task", task_options), reason},
     .console = {{"fait", "N TACHE COMMENT", "une tâche est faite", {}, by(Role::support)}},
     .is_in_allows = false},
    {.name = A::ask_read, .command = C::ask_read,
     .permissions = {{by(regulator, head), in(ready, offered) | in_hand | reported},
                     {by(reader), in_hand | reported}, {by(requester), reported}},
     .condition = may_ask_read,
     .fields = {choice("purpose", purpose_options),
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
     .permissions = {{by(reader, head), reported}}, .condition = may_revise,
     .fields = {choice("kind", revision_options), report},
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

    // The ordinary course of an exam.
    {.name = A::claim, .command = C::claim,
     .permissions = {{by(regulator, assistant), before_protocol}}, .condition = may_claim,
     .steps = {{"prendre N",
                "la demande est à vous ; "
                "l'autre du binôme tape aussi prendre N pour la continuer"}}},
    {.name = A::release_claim, .command = C::release_claim,
     .permissions = {{by(regulator, assistant), in(in_regulation)}}, .condition = has_claim,
     .steps = {{"renoncer", "la demande prise retourne à la file"}}},
    {.name = A::ask_info, .command = C::ask_info,
     .permissions = {{by(regulator, assistant), in(in_regulation)}}, .condition = may_ask_info,
     .fields = {paragraph("question")},
     .steps = {{"question TEXTE", "à l'hôpital, sur la demande prise"}}},
    {.name = A::accept, .command = C::accept,
     .permissions = {{by(regulator), in(in_regulation)}}, .condition = has_claim,
     .shown = shown_revision,
     .fields = {protocol,
                choice("urgency", one_of<Urgency::p0, Urgency::p1, Urgency::p2, Urgency::p3>),
                line("relevance"), instructions},
     .steps = {{"accepter PROTOCOLE [p0..p3] [consignes : TEXTE]",
                "la demande prise, avec ce protocole"}}},
    {.name = A::refuse, .command = C::refuse,
     .permissions = {{by(regulator), in(in_regulation)}}, .condition = has_claim,
     .fixed = {{"called_back", true}}, .fields = {reason}, .is_dangerous = true,
     .steps = {{"refuser MOTIF", "la demande prise, après avoir rappelé l'hôpital"}}},
    {.name = A::ack_protocol, .command = C::ack_protocol,
     .permissions = {{by(technologist, assistant), after_protocol}},
     .condition = has_unacked_protocol, .shown = shown_protocol,
     .steps = {{"vu N [VERSION]",
                "le protocole (sans version : le dernier) et la modification sont vus"}}},
    {.name = A::ack_change, .command = C::ack_change,
     .permissions = {{by(technologist, assistant), before_images | in(held)},
                     {by(reader), being_read | reported}},
     .occasion = has_change_to_ack, .condition = may_ack_change, .shown = shown_order,
     .steps = {{"vu [N]", "vous avez pris connaissance de la modification de la demande"}}},
    {.name = A::acquisition_started, .command = C::acquisition_started,
     .permissions = {{by(technologist, assistant), after_protocol}}, .condition = may_start,
     .steps = {{"debut N", "l'examen commence"}}},
    {.name = A::images_progress, .command = C::images_progress,
     .permissions = {{by(technologist), open | reported}},
     .fields = {{"received", FieldKind::number}},
     .steps = {{"images N RECUES [ATTENDUES]", "des images sont arrivées"}}},
    {.name = A::acquisition_partial, .command = C::acquisition_complete,
     .permissions = {{by(regulator), in(protocolled, acquiring)}}, .condition = has_images,
     .fixed = {{"partial", true}}, .shown = shown_images},
    {.name = A::record_dose, .command = C::acquisition_complete,
     .permissions = {{by(technologist, regulator), open | reported}}, .condition = may_record_dose,
     .fields = {{"dose", FieldKind::text, limits::dose_bytes}}},
    {.name = A::accept_offer, .command = C::accept_offer,
     .permissions = {{by(reader), in(offered) | in_hand}}, .condition = has_offer,
     .steps = {{"accepter [N]", "l'examen proposé"}}},
    {.name = A::decline_offer, .command = C::decline_offer,
     .permissions = {{by(reader), in(offered)}}, .condition = is_assigned,
     .fields = {choice("reason", decline_options)},
     .steps = {{"decliner images|competence|conflit|autre", "l'examen proposé va à un autre"}}},
    {.name = A::want_images, .command = C::want_images,
     .permissions = {{by(reader), in_hand}}, .condition = may_want_images, .fields = {reason},
     .steps = {{"manque MOTIF",
                "des images manquent : l'hôpital les complète, l'examen vous revient"}}},
    {.name = A::release, .command = C::release,
     .permissions = {{by(reader), in_hand}}, .condition = is_assigned, .fields = {reason},
     .steps = {{"renoncer MOTIF", "l'examen retourne à la file, un autre le lit"}}},
    {.name = A::suspend, .command = C::suspend,
     .permissions = {{by(reader), in_hand}}, .condition = may_suspend,
     .steps = {{"aparte", "le mettre de côté : un p0 attend"}}},
    {.name = A::preliminary, .command = C::preliminary,
     .permissions = {{by(reader), in_hand}}, .condition = may_add_preliminary, .fields = {report},
     .steps = {{"preliminaire TEXTE", "un premier compte rendu ; l'examen reste en main"},
               {"preliminaire-critique [CODE] TEXTE",
                "un préliminaire que l'hôpital doit accuser", "critical"}}},
    {.name = A::sign, .command = C::sign,
     .permissions = {{by(reader), in(ready, offered) | being_read}}, .condition = may_sign,
     .fields = {report},
     .steps = {{"signer TEXTE", "le compte rendu final"},
               {"critique [CODE] TEXTE",
                "le compte rendu final, que l'hôpital doit accuser ; "
                "CODE : AVC, EP, HSA, I60.9...", "critical"},
               {"tardif N TEXTE", "d'un examen qui était à vous et ne l'est plus", "late"}}},
    {.name = A::adopt_late, .command = C::settle_late,
     .permissions = {{by(reader, head), in_hand}}, .condition = may_adopt_late,
     .fixed = {{"adopt", true}}, .fields = {choice("report", adoptable_reports)},
     .is_in_allows = false,
     .steps = {{"adopter N", "le compte rendu tardif d'un autre devient le bon", "reader"},
               {"adopter N", "le compte rendu tardif devient le bon"}}},
    {.name = A::keep_late, .command = C::settle_late,
     .permissions = {{by(reader), in_room}, {by(head), in_room | in(closed)}},
     .condition = may_keep_late,
     .fixed = {{"adopt", false}}, .fields = {choice("report", late_reports)},
     .is_in_allows = false,
     .steps = {{"ecarter N", "le compte rendu tardif d'un autre est gardé à côté", "reader"},
               {"ecarter N", "le compte rendu tardif est gardé à côté"}}},
    {.name = A::read_here, .command = C::read_here,
     .permissions = {{correspondents, open}}, .condition = may_read_here, .fields = {reason},
     .is_in_allows = false},
  };
  // clang-format on
}

}  // namespace

std::span<const ActionDefinition> action_table() {
  static const std::vector<ActionDefinition> rows = action_rows();
  return rows;
}

}  // namespace vigie::presentation
