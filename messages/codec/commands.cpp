// The commands, in the order of their numbers, and the hash that distinguishes a repeated request
// from a request number that is used twice.
#include <xxhash.h>

#include <type_traits>
#include <utility>
#include <variant>

#include "messages/codec/mapping.hpp"
#include "messages/codec/record.hpp"
#include "messages/types/protocol/batch.hpp"

namespace vigie::codec {

static BatchStep::Command read_step_command(schema::BatchStep::Reader wire) {
  if (wire.getCommand().isBatch()) throw Refused{Errc::bad_value, "steps"};
  Command command;
  read(wire.getCommand(), command);
  auto step = batch_step(command);
  if (!step) throw Refused{Errc::bad_value, "steps"};
  return std::move(step->command);
}

// clang-format off
RECORD(Attach, schema::Attach,
  VALUE(session, Session)
  VALUE(incarnation, Incarnation)
  VALUE(person, Person)
  ENUM(role, Role)
  VALUE(site, Site)
  NAME(post, Post)
  STRICT_ENUM(accept, Accept))

RECORD(Detach, schema::Detach, )

RECORD(Assessment, schema::Assessment,
  ENUM(impact, Impact)
  VALUE(concerns, Concerns)
  VALUE(changes_filing, ChangesFiling)
  VALUE(has_new_text, HasNewText)
  VALUE(new_hazards, NewHazards)
  VALUE(lifted_hazards, LiftedHazards)
  VALUE(sets_vital_cue, SetsVitalCue)
  ENUM(vital_cue, VitalCue)
  ENUM(question_side, QuestionSide))

RECORD(Checklist, schema::Checklist,
  ENUM(allergy, Allergy)
  ENUM(renal, Renal)
  ENUM(implant, Implant)
  ENUM(pregnancy, Pregnancy))

RECORD(Twin, schema::Twin,
  VALUE(position, Position)
  VALUE(exam, Exam)
  ENUM(likeness, Likeness))

RECORD(Submit, schema::Submit,
  LIST(requests, Requests, limits::orders_per_message)
  NAME(message_id, MessageId)
  OMIT_EMPTY(VALUES(seen, Seen, limits::orders_per_message))
  OMIT_EMPTY(LIST(assessments, Assessments, limits::orders_per_message))
  OMIT_EMPTY(LIST(as_sent, AsSent, limits::orders_per_message))
  OMIT_EMPTY(LIST(twins, Twins, limits::twins_count)))

RECORD(Amend, schema::Amend,
  STRUCT(request, Request)
  NAME(message_id, MessageId)
  VALUE(identity, Identity)
  VALUE(seen, Seen)
  OMIT_IF(x.assessment == Assessment{}, STRUCT(assessment, Assessment)))

RECORD(Cancel, schema::Cancel,
  STRUCT(exam, Exam)
  NAME(reason, Reason))

RECORD(Claim, schema::Claim,
  VALUE(exam, Exam))

RECORD(ReleaseClaim, schema::ReleaseClaim,
  VALUE(exam, Exam))

RECORD(AskInfo, schema::AskInfo,
  VALUE(exam, Exam)
  DATA(question, Question, limits::sealed_bytes))

RECORD(ProvideInfo, schema::ProvideInfo,
  STRUCT(exam, Exam)
  DATA(text, Text, limits::sealed_bytes))

RECORD(Accept, schema::Accept,
  VALUE(exam, Exam)
  NAME(relevance, Relevance)
  NAME(protocol, Protocol)
  STRICT_ENUM(urgency, Urgency)
  ENUM(modality, Modality)
  ENUM(region, Region)
  OMIT_EMPTY(TEXT(instructions, Instructions, limits::message_bytes))
  VALUE(revision, Revision)
  OMIT_IF(x.checklist == Checklist{}, STRUCT(checklist, Checklist)))

RECORD(Refuse, schema::Refuse,
  VALUE(exam, Exam)
  NAME(reason, Reason)
  VALUE(called_back, CalledBack))

RECORD(AcquisitionStarted, schema::AcquisitionStarted,
  STRUCT(exam, Exam))

RECORD(ImagesProgress, schema::ImagesProgress,
  STRUCT(exam, Exam)
  VALUE(received, Received)
  VALUE(expected, Expected))

RECORD(AcquisitionComplete, schema::AcquisitionComplete,
  STRUCT(exam, Exam)
  NAMES(accessions, Accessions, limits::accessions_count)
  NAMES(studies, Studies, limits::studies_count)
  VALUE(images, Images)
  VALUE(partial, Partial)
  OMIT_EMPTY(TEXT(dose, Dose, limits::dose_bytes)))

RECORD(RecordDose, schema::RecordDose,
  STRUCT(exam, Exam)
  TEXT(dose, Dose, limits::dose_bytes))

RECORD(SetReader, schema::SetReader,
  STRICT_ENUM(mode, Mode)
  STRICT_ENUM(accept, Accept))

RECORD(AcceptOffer, schema::AcceptOffer,
  VALUE(exam, Exam)
  GROUP(epoch, Epoch))

RECORD(DeclineOffer, schema::DeclineOffer,
  VALUE(exam, Exam)
  GROUP(epoch, Epoch)
  ENUM(reason, Reason))

RECORD(Release, schema::Release,
  VALUE(exam, Exam)
  GROUP(epoch, Epoch)
  NAME(reason, Reason))

GENERIC_RECORD(SideCheck,
  VALUE(confirmed, Confirmed)
  VALUE(is_queued, Queued)
  VALUE(is_open, SideOpen))

RECORD(Preliminary, schema::ReportText,
  VALUE(exam, Exam)
  GROUP(epoch, Epoch)
  VALUE(report, Report)
  DATA(text, Text, limits::report_bytes)
  OMIT_EMPTY(NAME(critical, Critical))
  VALUE(revision, Revision)
  FLAT(side_check))

RECORD(Sign, schema::ReportText,
  VALUE(exam, Exam)
  GROUP(epoch, Epoch)
  VALUE(report, Report)
  DATA(text, Text, limits::report_bytes)
  OMIT_EMPTY(NAME(critical, Critical))
  VALUE(revision, Revision)
  VALUE(seen, Seen)
  VALUE(countersigns, Countersigns)
  FLAT(side_check))

RECORD(SettleLate, schema::SettleLate,
  VALUE(exam, Exam)
  VALUE(report, Report)
  VALUE(adopt, Adopt))

RECORD(DeliveryResult, schema::DeliveryResult,
  VALUE(exam, Exam)
  VALUE(version, Version)
  VALUE(recipient, Recipient)
  ENUM(outcome, Outcome)
  TEXT(detail, Detail, details_bytes)
  VALUE(as_of, AsOf))

RECORD(NotifySender, schema::NotifySender,
  VALUE(exam, Exam)
  NAME(feed, Feed))

RECORD(LinkDirection, schema::LinkDirection,
  VALUE(message_at, MessageAt)
  VALUE(certificate_ends, CertificateEnds)
  VALUE(fault, Fault)
  REQUIRE(x.fault <= LinkFault::silent, bad_value, Fault)
  VALUE(failing_since, FailingSince)
  VALUE(is_down, IsDown))

RECORD(LinkRecord, schema::LinkRecord,
  NAME(feed, Feed)
  VALUES(hospitals, Hospitals, limits::establishments_count)
  VALUE(takes_protocols, TakesProtocols)
  STRUCT(inbound, Inbound)
  STRUCT(outbound, Outbound))

RECORD(NoteLinks, schema::NoteLinks,
  LIST(links, Links, noted_links_max)
  VALUE(is_stopping, IsStopping))

RECORD(AmendClosed, schema::AmendClosed,
  VALUE(exam, Exam)
  STRUCT(change, Change)
  DATA(record, Record, limits::reopened_bytes)
  VALUE(archived_at, ArchivedAt))

RECORD(ExpireSession, schema::ExpireSession,
  VALUE(session, Session)
  VALUE(incarnation, Incarnation))

RECORD(SiteContact, schema::SiteContact,
  VALUE(site, Site)
  VALUE(boot, Boot)
  VALUE(reachable, Reachable))

RECORD(Tick, schema::Tick,
  VALUE(new_leader, NewLeader))

RECORD(Checkpoint, schema::Checkpoint,
  VALUE(index, Index)
  STRUCT(digest, Digest))

RECORD(ClockCorrection, schema::ClockCorrection,
  VALUE(offset_change, OffsetChangeMs)
  VALUE(since, Since)
  VALUE(offset_before, OffsetBeforeMs))

RECORD(SetLevel, schema::SetLevel,
  VALUE(level, Level))

RECORD(ApplyDirectory, schema::Directory,
  FLAT(directory)
  CUSTOM(is_from_older_client, wire.setSetsPrivacy(!x.is_from_older_client),
                               x.is_from_older_client = !wire.getSetsPrivacy())
  OMIT_IF(!x.patient_secret, STRUCT(patient_secret, PatientSecret))
  CUSTOM(omits_injection, wire.setSetsInjection(!x.omits_injection),
                          x.omits_injection = !wire.getSetsInjection())
  CUSTOM(omits_procedure_codes, wire.setSetsProcedureCodes(!x.omits_procedure_codes),
                                x.omits_procedure_codes = !wire.getSetsProcedureCodes()))

RECORD(ChangeSite, schema::ChangeSite,
  PREFIX("changeSite.")
  STRICT_ENUM(what, What)
  STRUCT(site, Site))

RECORD(ReviseProtocol, schema::ReviseProtocol,
  VALUE(exam, Exam)
  NAME(protocol, Protocol)
  NAME(reason, Reason)
  OMIT_EMPTY(TEXT(instructions, Instructions, limits::message_bytes))
  VALUE(revision, Revision)
  OMIT_IF(x.checklist == Checklist{}, STRUCT(checklist, Checklist)))

RECORD(AckReport, schema::AckReport,
  STRUCT(exam, Exam)
  VALUE(version, Version))

RECORD(AckInstructions, schema::AckInstructions,
  STRUCT(exam, Exam)
  VALUE(through, Through)
  VALUE(only_opened, OnlyOpened))

RECORD(RecordCall, schema::RecordCall,
  VALUE(exam, Exam)
  NAME(to, To)
  VALUE(through, Through))

RECORD(DeferWait, schema::DeferWait,
  VALUE(exam, Exam)
  NAME(wait, Wait)
  VALUE(minutes, Minutes)
  NAME(reason, Reason))

RECORD(AckProtocol, schema::AckProtocol,
  STRUCT(exam, Exam)
  VALUE(version, Version))

RECORD(SetUrgency, schema::SetUrgency,
  STRUCT(exam, Exam)
  STRICT_ENUM(urgency, Urgency)
  NAME(reason, Reason))

RECORD(Hold, schema::ExamReason,
  VALUE(exam, Exam)
  NAME(reason, Reason))

RECORD(Resume, schema::Command,
  VALUE(exam, Resume))

RECORD(Suspend, schema::Suspend,
  VALUE(exam, Exam)
  GROUP(epoch, Epoch))

RECORD(WantImages, schema::WantImages,
  VALUE(exam, Exam)
  GROUP(epoch, Epoch)
  NAME(reason, Reason))

RECORD(TakeOver, schema::ExamReason,
  VALUE(exam, Exam)
  NAME(reason, Reason))

RECORD(Direct, schema::Direct,
  VALUE(exam, Exam)
  VALUE(reader, Reader)
  NAME(reason, Reason))

RECORD(Pin, schema::Pin,
  VALUE(exam, Exam)
  VALUE(on, On)
  NAME(reason, Reason))

RECORD(AnswerCancel, schema::AnswerCancel,
  VALUE(exam, Exam)
  VALUE(granted, Granted)
  NAME(reason, Reason))

RECORD(TellResult, schema::TellResult,
  VALUE(exam, Exam)
  NAME(to, To)
  TEXT(text, Text, limits::paragraph_bytes)
  VALUE(seen, Seen))

RECORD(ReviseReport, schema::ReviseReport,
  VALUE(exam, Exam)
  VALUE(report, Report)
  ENUM(kind, Kind)
  DATA(text, Text, limits::report_bytes)
  OMIT_EMPTY(NAME(critical, Critical))
  VALUE(drops_critical, DropsCritical)
  VALUE(seen, Seen)
  VALUE(revision, Revision)
  FLAT(side_check))

RECORD(ConfirmReport, schema::ConfirmReport,
  VALUE(exam, Exam)
  VALUE(revision, Revision))

RECORD(ExamRef, schema::AckCritical::Exam,
  VALUE(id, Id)
  OMIT_IF(x.key == OrderKey{}, IF_PRESENT(Key, STRUCT(key, Key)))
  GROUP(patient, Patient))

RECORD(AckCritical, schema::AckCritical,
  GROUP(exam, Exam)
  VALUE(seen, Seen))

RECORD(CloseTask, schema::CloseTask,
  VALUE(exam, Exam)
  ENUM(task, Task)
  NAME(reason, Reason)
  VALUE(revision, Revision)
  VALUE(same_patient, SamePatient)
  VALUE(seen, Seen))

RECORD(LinkOrder, schema::LinkOrder,
  VALUE(exam, Exam)
  STRUCT(key, Key)
  VALUE(same, Same)
  DATA(sealed, Sealed, limits::sealed_bytes)
  OMIT_IF(x.assessment == Assessment{}, STRUCT(assessment, Assessment))
  OMIT_EMPTY(DATA(record, Record, limits::reopened_bytes)))

RECORD(AskRead, schema::AskRead,
  VALUE(exam, Exam)
  ENUM_UP_TO(purpose, Purpose, Purpose::region)
  ENUM(skill, Skill)
  ENUM(region, Region)
  VALUE(reader, Reader)
  VALUE(is_mandatory, Mandatory)
  TEXT(question, Question, limits::paragraph_bytes))

RECORD(TakeDuty, schema::TakeDuty,
  VALUE(number, Number)
  VALUE(deputy, Deputy)
  VALUES(seen, Seen, limits::hand_over_count))

RECORD(OfferDuty, schema::OfferDuty,
  VALUE(number, Number)
  VALUE(to, To))

RECORD(HandOver, schema::HandOver,
  STRUCT(exam, Exam)
  VALUE(kept, Kept)
  NAME(reason, Reason))

RECORD(AddFinding, schema::AddFinding,
  STRUCT(exam, Exam)
  NAME(engine, Engine)
  NAME(version, Version)
  NAME(finding, Finding)
  OMIT_EMPTY(DATA(record, Record, limits::reopened_bytes)))

RECORD(SetSite, schema::SetSite,
  VALUE(site, Site)
  VALUE(closed_posts, ClosedPosts)
  VALUE(degraded, Degraded)
  NAME(reason, Reason))

RECORD(SetAway, schema::SetAway,
  VALUE(reader, Reader)
  NAME(reason, Reason))

RECORD(SetShift, schema::SetShift,
  OMIT_IF(!x.before.person, STRUCT(before, Before))
  OMIT_IF(!x.after.person, STRUCT(after, After))
  NAME(reason, Reason))

RECORD(Bypass, schema::ExamReason,
  VALUE(exam, Exam)
  NAME(reason, Reason))

RECORD(Reopen, schema::Reopen,
  VALUE(exam, Exam)
  NAME(reason, Reason)
  DATA(record, Record, limits::reopened_bytes))

UNION(decltype(FileReport::report), schema::Command,
  CASE(Sign, Sign)
  CASE(Preliminary, Preliminary)
  CASE(ReviseReport, ReviseReport))

RECORD(FileReport, schema::FileReport,
  VALUE(author, Author)
  VALUE(written, Written)
  CUSTOM(report, write(wire.initReport(), x.report), )
  REQUIRE(read(wire.getReport(), x.report), bad_value, Report)
  VALUE(revision, Revision)
  VALUE(images, Images))

RECORD(ReaderContact, schema::ReaderContact,
  VALUE(session, Session)
  VALUE(incarnation, Incarnation)
  VALUE(reachable, Reachable))

RECORD(RotateKey, schema::RotateKey,
  VALUE(key, Key)
  OMIT_IF(x.next == PublicKey{}, IF_PRESENT(Next, KEY(next, Next)))
  VALUE(until, Until))

RECORD(AckChange, schema::AckChange,
  STRUCT(exam, Exam)
  ENUM(modality, Modality)
  ENUM(side, Side)
  TEXT(procedure, Procedure, details_bytes)
  VALUE(revision, Revision))

RECORD(ResendReport, schema::ResendReport,
  VALUE(exam, Exam)
  VALUE(version, Version)
  NAME(reason, Reason)
  DATA(record, Record, limits::reopened_bytes))

RECORD(SkipExamNumbers, schema::SkipExamNumbers,
  VALUE(through, Through))

RECORD(ChangeKey, schema::ChangeKey,
  KEY(key, Key)
  VALUE(person, Person)
  CUSTOM(from, wire.setSetsFrom(x.from.has_value()); wire.setFrom(x.from.value_or(UtcTime{}).value),
               if (wire.getSetsFrom()) x.from = take_value<UtcTime>(wire.getFrom(), {prefix, "From"}))
  VALUE(until, Until)
  VALUE(concentrator, Concentrator)
  VALUE(revoke, Revoke)
  STRICT_ENUM(role, Role))

RECORD(AcceptInvitation, schema::AcceptInvitation,
  KEY(invitation, Invitation)
  KEY(key, Key))

RECORD(ConfirmResend, schema::ConfirmResend,
  VALUE(hospital, Hospital)
  VALUE(through, Through))

RECORD(RetirePerson, schema::RetirePerson,
  VALUE(person, Person))

RECORD(MoveSite, schema::MoveSite,
  NAME(site, Site)
  NAME(address, Address))

RECORD(WitnessAudit, schema::WitnessAudit,
  VALUE(site, Site)
  VALUE(sequence, Sequence)
  KEY(hash, Hash)
  VALUE(trail, Trail))

RECORD(MemoKey, schema::MemoKey,
  VALUE(hospital, Hospital)
  ENUM(kind, Kind)
  STRUCT(subject, Subject))

RECORD(Forget, schema::Forget,
  VALUE(through, Through)
  VALUE(keep_days, KeepDays)
  VALUES(exams, Exams, limits::forget_exams_count)
  VALUE(hospital, Hospital)
  VALUE(as_of, AsOf)
  CUSTOM(reason, wire.setReason(text(x.reason)), )  // written before the list, but checked after it
  OMIT_EMPTY(LIST(unmatched, Unmatched, limits::forget_exams_count))
  ON_READ(x.reason = take_text(wire.getReason(), limits::name_bytes, {prefix, "Reason"}))
  OMIT_EMPTY(LIST(memos, Memos, limits::forget_exams_count))
  VALUE(listed_under, ListedUnder))

RECORD(StoreAccount, schema::StoreAccount,
  KEY(key, Key)
  VALUE(revision, Revision)
  DATA(blob, Blob, limits::account_bytes))

RECORD(PostMessage, schema::PostMessage,
  VALUE(exam, Exam)
  VALUE(message, Message)
  ENUM(to, To)
  TEXT(text, Text, limits::message_bytes))

RECORD(ReadMessages, schema::ReadMessages,
  VALUE(exam, Exam)
  VALUE(through, Through))

RECORD(NoteStudy, schema::NoteStudy,
  VALUE(establishment, Establishment)
  NAME(study, Study)
  NAME(accession, Accession)
  DATA(sealed, Sealed, limits::identity_bytes)
  DATA(second, Second, limits::identity_bytes)
  GROUP(patient, Patient)
  ENUM(state, State)
  VALUE(images, Images)
  ENUM(modality, Modality)
  NAME(date, Date)
  NAME(description, Description)
  VALUE(seen, Seen)
  VALUE(exam, Exam))

RECORD(SettleStudy, schema::SettleStudy,
  VALUE(exam, Exam)
  VALUE(establishment, Establishment)
  NAME(study, Study)
  ENUM(action, Action)
  NAME(reason, Reason))

RECORD(NoteFinding, schema::NoteFinding,
  VALUE(establishment, Establishment)
  NAME(accession, Accession)
  NAME(study, Study)
  DATA(sealed, Sealed, limits::identity_bytes)
  NAME(engine, Engine)
  NAME(version, Version)
  NAME(finding, Finding)
  ENUM(verdict, Verdict)
  NAME(value, Value)
  OMIT_EMPTY(DATA(record, Record, limits::reopened_bytes)))

RECORD(FoundLocalRoom, schema::FoundLocalRoom,
  VALUE(room, Room)
  STRUCT(directory, Directory)
  STRUCT(patient_secret, PatientSecret)
  VALUE(utc_offset, UtcOffsetMs)
  VALUE(last_sequence, LastSequence)
  VALUE(level, Level))

RECORD(ReadHere, schema::ReadHere,
  VALUE(exam, Exam)
  NAME(reason, Reason)
  DATA(record, Record, limits::entry_bytes))

RECORD(MoveExams, schema::MoveExams,
  VALUES(exams, Exams, limits::returned_exams_count))

RECORD(ImportExams, schema::ImportExams,
  DATA_LIST(records, Records, limits::returned_exams_count, limits::large_entry_bytes, Records)
  OMIT_EMPTY(LIST(twins, Twins, limits::twins_count)))

RECORD(RemovedExam, schema::RemovedExam,
  VALUE(exam, Exam)
  STRUCT(hash, Hash))

RECORD(RemoveExams, schema::RemoveExams,
  LIST(exams, Exams, limits::returned_exams_count)
  VALUES(reports, Reports, limits::returned_exams_count))

RECORD(NoteRefusedMessage, schema::NoteRefusedMessage,
  VALUE(exam, Exam)
  TEXT(text, Text, limits::message_bytes))

RECORD(PublishRoster, schema::PublishRoster,
  VALUE(version, Version)
  VALUES(removed, Removed, limits::roster_count)
  LIST(added, Added, limits::published_shifts_count))

RECORD(SetObjection, schema::SetObjection,
  STRUCT(patient, Patient)
  VALUE(objects, Objects)
  NAME(reason, Reason)
  VALUE(listed_under, ListedUnder))

RECORD(BatchStep, schema::BatchStep,
  CUSTOM(command, write(wire.initCommand(), command_of(x)), x.command = read_step_command(wire))
  VALUE(is_optional, Optional)
  VALUE(allows_progress, AllowsProgress))

RECORD(ExamQuery, schema::BatchLookup,
  STRUCT(ref, Exam)
  OMIT_IF(!x.patient, STRUCT(patient, Patient))
  VALUE(everybodys, AllPatients)
  OMIT_EMPTY(DATA(sealed_has, PayloadHas, limits::sealed_bytes)))

RECORD(SeenMemo, schema::SeenMemo,
  STRUCT(key, Key)
  VALUE(revision, Revision))

SHARED_RECORD(Batch, schema::Batch,
  LIST(steps, Steps, limits::batch_steps_count)
  LIST(lookups, Lookups, limits::batch_lookups_count)
  STRUCT(found, Found)
  OMIT_EMPTY(LIST(memos, Memos, limits::batch_lookups_count)))

RECORD(Remember, schema::Remember,
  STRUCT(key, Key)
  DATA_LIST(payloads, Payloads, limits::memo_payloads_count, limits::sealed_bytes, Payloads)
  TEXT(text, Text, limits::message_bytes))

RECORD(NoteRefusedOrder, schema::NoteRefusedOrder,
  VALUE(hospital, Hospital)
  VALUE(subject, Subject)
  VALUE(content, Content)
  NAME(feed, Feed)
  NAME(control, Control)
  NAME(order, Order)
  TEXT(reason, Reason, details_bytes))

RECORD(ClearRefusedOrders, schema::ClearRefusedOrders,
  VALUE(hospital, Hospital)
  VALUE(subject, Subject)
  VALUE(through, Through))
// clang-format on

// Resume is a number in the union itself, and has no struct. These two functions are templates so
// that `if constexpr` discards the accessors that it lacks.

static void write_command(auto wire, const Command& x) {
  switch (static_cast<CommandNumber>(x.index())) {
    case CommandNumber::none:
      return wire.setNone(std::get<UnknownCommand>(x).number);
#define COMMAND(Type, name, ...)                          \
  case CommandNumber::name:                               \
    if constexpr (std::is_same_v<Type, Resume>) {         \
      return write(wire, std::get<Type>(x));              \
    } else {                                              \
      return write(wire.init##Type(), std::get<Type>(x)); \
    }
#include "messages/types/protocol/commands.inc"
#undef COMMAND
  }
}

static void read_command(auto wire, Command& x) {
  const auto number = static_cast<std::uint16_t>(wire.which());
  switch (static_cast<CommandNumber>(number)) {
    case CommandNumber::none:
      x = UnknownCommand{wire.getNone()};
      return;
#define COMMAND(Type, name, ...)                        \
  case CommandNumber::name:                             \
    if constexpr (std::is_same_v<Type, Resume>) {       \
      return read(wire, x.emplace<Type>());             \
    } else {                                            \
      return read(wire.get##Type(), x.emplace<Type>()); \
    }
#include "messages/types/protocol/commands.inc"
#undef COMMAND
  }
  x = UnknownCommand{number};
}

void write(schema::Command::Builder wire, const Command& x) { write_command(wire, x); }
void read(schema::Command::Reader wire, Command& x) { read_command(wire, x); }

std::uint64_t content_hash(schema::Command::Reader command) {
  const auto words = capnp::canonicalize(command);
  return XXH3_64bits(words.begin(), words.size() * sizeof(capnp::word));
}

}  // namespace vigie::codec
