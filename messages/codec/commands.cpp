// Commands, each way; those whose members are the schema's fields need nothing here (plain.hpp).
// And the hash that tells a repeated request from a number used twice.
#include <xxhash.h>

#include "messages/codec/fields.hpp"
#include "messages/codec/mapping.hpp"
#include "messages/codec/plain.hpp"

namespace vigie::codec {
namespace {

namespace s = schema;
using CommandSlot = schema::Command::Builder;

void put(const Attach& from, CommandSlot to) {
  auto out = to.initAttach();
  out.setSession(from.session.value);
  out.setIncarnation(from.incarnation.value);
  out.setPerson(from.person.value);
  out.setRole(number<schema::Role>(from.role));
  out.setSite(from.site.value);
  out.setPost(text(from.post));
  out.setAccept(number<schema::AcceptMode>(from.accept));
}

void take(s::Attach::Reader from, Attach& to) {
  to.session = {from.getSession()};
  to.incarnation = {from.getIncarnation()};
  to.person = {from.getPerson()};
  to.role = take_enum(from.getRole(), Role::board, Role::none);
  to.site = {from.getSite()};
  to.post = take_name(from.getPost(), "post");
  to.accept = need_enum(from.getAccept(), AcceptMode::automatic, "accept");
}

void put(const Detach&, CommandSlot to) { to.initDetach(); }

void take(s::Detach::Reader, Detach&) {}

void put(const Submit& from, CommandSlot to) {
  auto out = to.initSubmit();
  write_list(from.requests, out.initRequests(count(from.requests)),
             [](const Request& request, auto slot) { write(request, slot); });
  out.setMessageId(text(from.message_id));
  if (!from.seen.empty()) write_ids(from.seen, out.initSeen(count(from.seen)));
}

void take(s::Submit::Reader from, Submit& to) {
  read_list(from.getRequests(), limits::orders_per_message, "requests", to.requests,
            [](s::ExamRequest::Reader item, Request& request) { read(item, request); });
  to.message_id = take_name(from.getMessageId(), "messageId");
  read_ids(from.getSeen(), limits::orders_per_message, "seen", to.seen);
}

void put(const Amend& from, CommandSlot to) {
  auto out = to.initAmend();
  write(from.request, out.initRequest());
  out.setMessageId(text(from.message_id));
  out.setIdentity(from.identity);
  out.setSeen(from.seen);
}

void take(s::Amend::Reader from, Amend& to) {
  read(from.getRequest(), to.request);
  to.message_id = take_name(from.getMessageId(), "messageId");
  to.identity = from.getIdentity();
  to.seen = from.getSeen();
}

void put(const Accept& from, CommandSlot to) {
  auto out = to.initAccept();
  out.setExam(from.exam.value);
  out.setRelevance(text(from.relevance));
  out.setProtocol(text(from.protocol));
  out.setUrgency(number<schema::Urgency>(from.urgency));
  out.setModality(number<schema::Modality>(from.modality));
  out.setRegion(number<schema::Region>(from.region));
  if (!from.instructions.empty()) out.setInstructions(text(from.instructions));
}

void take(s::Accept::Reader from, Accept& to) {
  to.exam = {from.getExam()};
  to.relevance = take_name(from.getRelevance(), "relevance");
  to.protocol = take_name(from.getProtocol(), "protocol");
  to.urgency = need_enum(from.getUrgency(), Urgency::p3, "urgency");
  to.modality = take_enum(from.getModality(), Modality::other, Modality::unknown);
  to.region = take_enum(from.getRegion(), Region::whole_body, Region::unknown);
  to.instructions = take_text(from.getInstructions(), limits::message_bytes, "instructions");
}

void put(const ReviseProtocol& from, CommandSlot to) {
  auto out = to.initReviseProtocol();
  out.setExam(from.exam.value);
  out.setProtocol(text(from.protocol));
  out.setReason(text(from.reason));
  if (!from.instructions.empty()) out.setInstructions(text(from.instructions));
}

void take(s::ReviseProtocol::Reader from, ReviseProtocol& to) {
  to.exam = {from.getExam()};
  to.protocol = take_name(from.getProtocol(), "protocol");
  to.reason = take_name(from.getReason(), "reason");
  to.instructions = take_text(from.getInstructions(), limits::message_bytes, "instructions");
}

void put(const AcquisitionComplete& from, CommandSlot to) {
  auto out = to.initAcquisitionComplete();
  write(from.exam, out.initExam());
  write_texts(from.accessions, out.initAccessions(count(from.accessions)));
  write_texts(from.studies, out.initStudies(count(from.studies)));
  out.setImages(from.images);
  out.setPartial(from.partial);
  if (!from.dose.empty()) out.setDose(text(from.dose));
}

void take(s::AcquisitionComplete::Reader from, AcquisitionComplete& to) {
  read(from.getExam(), to.exam);
  read_texts(from.getAccessions(), limits::accessions_count, "accessions", to.accessions);
  read_texts(from.getStudies(), limits::studies_count, "studies", to.studies);
  to.images = from.getImages();
  to.partial = from.getPartial();
  to.dose = take_text(from.getDose(), limits::dose_bytes, "dose");
}

void put(const SetReader& from, CommandSlot to) {
  auto out = to.initSetReader();
  out.setMode(number<schema::ReaderMode>(from.mode));
  out.setAccept(number<schema::AcceptMode>(from.accept));
}

void take(s::SetReader::Reader from, SetReader& to) {
  to.mode = need_enum(from.getMode(), ReaderMode::rest, "mode");
  to.accept = need_enum(from.getAccept(), AcceptMode::automatic, "accept");
}

void put(const AcceptOffer& from, CommandSlot to) {
  auto out = to.initAcceptOffer();
  out.setExam(from.exam.value);
  write_epoch(from.epoch, out.getEpoch());
}

void take(s::AcceptOffer::Reader from, AcceptOffer& to) {
  to.exam = {from.getExam()};
  to.epoch = take_epoch(from.getEpoch());
}

template <class Text>
void put_report(const Text& from, schema::ReportText::Builder out) {
  out.setExam(from.exam.value);
  write_epoch(from.epoch, out.getEpoch());
  out.setReport(from.report.value);
  out.setText(data(from.text));
  if (!from.critical.empty()) out.setCritical(text(from.critical));
}

void put(const Preliminary& from, CommandSlot to) { put_report(from, to.initPreliminary()); }

void put(const Sign& from, CommandSlot to) { put_report(from, to.initSign()); }

template <class Text>  // Preliminary, Sign
void take(s::ReportText::Reader from, Text& to) {
  to.exam = {from.getExam()};
  to.epoch = take_epoch(from.getEpoch());
  to.report = {from.getReport()};
  to.text = take_data(from.getText(), limits::report_bytes, "text");
  to.critical = take_name(from.getCritical(), "critical");
}

void put(const DeliveryResult& from, CommandSlot to) {
  auto out = to.initDeliveryResult();
  out.setExam(from.exam.value);
  out.setVersion(from.version.value);
  out.setRecipient(from.recipient);
  out.setOutcome(number<schema::DeliveryOutcome>(from.outcome));
  out.setDetail(text(from.detail));
}

void take(s::DeliveryResult::Reader from, DeliveryResult& to) {
  to.exam = {from.getExam()};
  to.version = {from.getVersion()};
  to.recipient = from.getRecipient();
  to.outcome = take_enum(from.getOutcome(), DeliveryOutcome::failed, DeliveryOutcome::none);
  to.detail = take_text(from.getDetail(), details_bytes, "detail");
}

void put(const Tick& from, CommandSlot to) { to.initTick().setNewLeader(from.new_leader); }

void take(s::Tick::Reader from, Tick& to) { to.new_leader = from.getNewLeader(); }

void put(const Checkpoint& from, CommandSlot to) {
  auto out = to.initCheckpoint();
  out.setIndex(from.index.value);
  write_bits(from.digest, out.initDigest());
}

void take(s::Checkpoint::Reader from, Checkpoint& to) {
  to.index = {from.getIndex()};
  to.digest = take_bits(from.getDigest());
}

void put(const ApplyDirectory& from, CommandSlot to) {
  auto out = to.initApplyDirectory();
  write(from.directory, out);
  out.setSetsPrivacy(!from.is_from_older_client);
  if (from.patient_secret) write_bits(from.patient_secret, out.initPatientSecret());
}

void take(s::Directory::Reader from, ApplyDirectory& to) {
  read(from, to.directory);
  to.is_from_older_client = !from.getSetsPrivacy();
  to.patient_secret = take_bits(from.getPatientSecret());
}

void put(const ChangeSite& from, CommandSlot to) {
  auto out = to.initChangeSite();
  out.setWhat(number<schema::SiteChange>(from.what));
  write_site(from.site, out.initSite());
}

void take(s::ChangeSite::Reader from, ChangeSite& to) {
  to.what = need_enum(from.getWhat(), SiteChange::remove, "changeSite.what");
  read_site(from.getSite(), to.site);
}

void put(const RotateKey& from, CommandSlot to) {
  auto out = to.initRotateKey();
  out.setKey(from.key.value);
  if (from.next != PublicKey{}) out.setNext(data(from.next));
  out.setUntil(from.until.value);
}

void take(s::RotateKey::Reader from, RotateKey& to) {
  to.key = {from.getKey()};
  if (from.hasNext()) to.next = take_key(from.getNext(), "next");
  to.until = {from.getUntil()};
}

void put(const ChangeKey& from, CommandSlot to) {
  auto out = to.initChangeKey();
  out.setKey(data(from.key));
  out.setPerson(from.person.value);
  out.setSetsFrom(from.from.has_value());
  out.setFrom(from.from.value_or(UtcTime{}).value);
  out.setUntil(from.until.value);
  out.setConcentrator(from.concentrator);
  out.setRevoke(from.revoke);
  out.setRole(number<schema::Role>(from.role));
}

void take(s::ChangeKey::Reader from, ChangeKey& to) {
  to.key = take_key(from.getKey(), "key");
  to.person = {from.getPerson()};
  if (from.getSetsFrom()) to.from = UtcTime{from.getFrom()};
  to.until = {from.getUntil()};
  to.concentrator = from.getConcentrator();
  to.revoke = from.getRevoke();
  to.role = need_enum(from.getRole(), Role::board, "role");
}

void put(const WitnessAudit& from, CommandSlot to) {
  auto out = to.initWitnessAudit();
  out.setSite(from.site.value);
  out.setSequence(from.sequence);
  out.setHash(data(from.hash));
  out.setTrail(from.trail);
}

void take(s::WitnessAudit::Reader from, WitnessAudit& to) {
  to = {{from.getSite()}, from.getSequence(), take_key(from.getHash(), "hash"), from.getTrail()};
}

void put(const Forget& from, CommandSlot to) {
  auto out = to.initForget();
  out.setThrough(from.through.value);
  out.setKeepDays(from.keep_days);
  write_ids(from.exams, out.initExams(count(from.exams)));
  out.setHospital(from.hospital.value);
  out.setAsOf(from.as_of.value);
  out.setReason(text(from.reason));
  if (from.unmatched.empty()) return;
  write_list(from.unmatched, out.initUnmatched(count(from.unmatched)),
             [](const Bits128& key, auto slot) { write_bits(key, slot); });
}

void take(s::Forget::Reader from, Forget& to) {
  to.through = {from.getThrough()};
  to.keep_days = from.getKeepDays();
  read_ids(from.getExams(), limits::forget_exams_count, "exams", to.exams);
  to.hospital = {from.getHospital()};
  to.as_of = {from.getAsOf()};
  read_list(from.getUnmatched(), limits::forget_exams_count, "unmatched", to.unmatched,
            [](s::Bits128::Reader item, Bits128& key) { key = take_bits(item); });
  to.reason = take_name(from.getReason(), "reason");
}

void put(const StoreAccount& from, CommandSlot to) {
  auto out = to.initStoreAccount();
  out.setKey(data(from.key));
  out.setRevision(from.revision.value);
  out.setBlob(data(from.blob));
}

void take(s::StoreAccount::Reader from, StoreAccount& to) {
  to.key = take_key(from.getKey(), "key");
  to.revision = {from.getRevision()};
  to.blob = take_data(from.getBlob(), limits::account_bytes, "blob");
}

void put(const Resume& from, CommandSlot to) { to.setResume(from.exam.value); }

void take(std::uint64_t from, Resume& to) { to.exam = {from}; }

void put(const ReviseReport& from, CommandSlot to) {
  auto out = to.initReviseReport();
  out.setExam(from.exam.value);
  out.setReport(from.report.value);
  out.setKind(number<schema::ReportKind>(from.kind));
  out.setText(data(from.text));
  if (!from.critical.empty()) out.setCritical(text(from.critical));
}

void take(s::ReviseReport::Reader from, ReviseReport& to) {
  to.exam = {from.getExam()};
  to.report = {from.getReport()};
  to.kind = take_enum(from.getKind(), ReportKind::withdrawal, ReportKind::none);
  to.text = take_data(from.getText(), limits::report_bytes, "text");
  to.critical = take_name(from.getCritical(), "critical");
}

void put(const ResendReport& from, CommandSlot to) {
  auto out = to.initResendReport();
  out.setExam(from.exam.value);
  out.setVersion(from.version.value);
  out.setReason(text(from.reason));
  out.setRecord(data(from.record));
}

void take(s::ResendReport::Reader from, ResendReport& to) {
  to.exam = {from.getExam()};
  to.version = {from.getVersion()};
  to.reason = take_name(from.getReason(), "reason");
  to.record = take_data(from.getRecord(), limits::reopened_bytes, "record");
}

void put(const AckChange& from, CommandSlot to) {
  auto out = to.initAckChange();
  write(from.exam, out.initExam());
  out.setModality(number<schema::Modality>(from.modality));
  out.setSide(number<schema::Side>(from.side));
  out.setProcedure(text(from.procedure));
}

void take(s::AckChange::Reader from, AckChange& to) {
  read(from.getExam(), to.exam);
  to.modality = take_enum(from.getModality(), Modality::other, Modality::unknown);
  to.side = take_enum(from.getSide(), Side::both, Side::none);
  to.procedure = take_text(from.getProcedure(), details_bytes, "procedure");
}

void put(const AckCritical& from, CommandSlot to) { write(from.exam, to.initAckCritical()); }

void take(s::ExamRef::Reader from, AckCritical& to) { read(from, to.exam); }

void put(const LinkOrder& from, CommandSlot to) {
  auto out = to.initLinkOrder();
  out.setExam(from.exam.value);
  write(from.key, out.initKey());
  out.setSame(from.same.value);
  out.setSealed(data(from.sealed));
}

void take(s::LinkOrder::Reader from, LinkOrder& to) {
  to.exam = {from.getExam()};
  read(from.getKey(), to.key);
  to.same = {from.getSame()};
  to.sealed = take_data(from.getSealed(), limits::sealed_bytes, "sealed");
}

void put(const AskRead& from, CommandSlot to) {
  auto out = to.initAskRead();
  out.setExam(from.exam.value);
  out.setPurpose(number<schema::Purpose>(from.purpose));
  out.setSkill(number<schema::Skill>(from.skill));
  out.setRegion(number<schema::Region>(from.region));
  out.setReader(from.reader.value);
  out.setMandatory(from.is_mandatory);
  out.setQuestion(text(from.question));
}

void take(s::AskRead::Reader from, AskRead& to) {
  to.exam = {from.getExam()};
  to.purpose = take_enum(from.getPurpose(), Purpose::region, Purpose::none);
  to.skill = take_enum(from.getSkill(), Skill::paediatric, Skill::general);
  to.region = take_enum(from.getRegion(), Region::whole_body, Region::unknown);
  to.reader = {from.getReader()};
  to.is_mandatory = from.getMandatory();
  to.question = take_name(from.getQuestion(), "question");
}

void put(const TakeDuty& from, CommandSlot to) {
  auto out = to.initTakeDuty();
  out.setNumber(from.number);
  out.setDeputy(from.deputy.value);
  write_ids(from.seen, out.initSeen(count(from.seen)));
}

void take(s::TakeDuty::Reader from, TakeDuty& to) {
  to.number = from.getNumber();
  to.deputy = {from.getDeputy()};
  read_ids(from.getSeen(), limits::hand_over_count, "seen", to.seen);
}

void put(const SetShift& from, CommandSlot to) {
  auto out = to.initSetShift();
  if (from.before.person) write_shift(from.before, out.initBefore());
  if (from.after.person) write_shift(from.after, out.initAfter());
  out.setReason(text(from.reason));
}

void take(s::SetShift::Reader from, SetShift& to) {
  if (from.hasBefore()) read_shift(from.getBefore(), to.before);
  if (from.hasAfter()) read_shift(from.getAfter(), to.after);
  to.reason = take_name(from.getReason(), "reason");
}

void put(const Reopen& from, CommandSlot to) {
  auto out = to.initReopen();
  out.setExam(from.exam.value);
  out.setReason(text(from.reason));
  out.setRecord(data(from.record));
}

void take(s::Reopen::Reader from, Reopen& to) {
  to.exam = {from.getExam()};
  to.reason = take_name(from.getReason(), "reason");
  to.record = take_data(from.getRecord(), limits::reopened_bytes, "record");
}

void put(const FileReport& from, CommandSlot to) {
  auto out = to.initFileReport();
  out.setAuthor(from.author.value);
  out.setWritten(from.written.value);
  std::visit([slot = out.initReport()](const auto& report) { put(report, slot); }, from.report);
}

void take(s::FileReport::Reader from, FileReport& to) {
  using W = schema::Command::Which;
  to.author = {from.getAuthor()};
  to.written = {from.getWritten()};
  const auto report = from.getReport();
  if (report.which() == W::SIGN) return take(report.getSign(), to.report.emplace<Sign>());
  if (report.which() == W::PRELIMINARY) {
    return take(report.getPreliminary(), to.report.emplace<Preliminary>());
  }
  if (report.which() != W::REVISE_REPORT) throw Refused{Errc::bad_value, "report"};
  take(report.getReviseReport(), to.report.emplace<ReviseReport>());
}

void put(const PostMessage& from, CommandSlot to) {
  auto out = to.initPostMessage();
  out.setExam(from.exam.value);
  out.setMessage(from.message.value);
  out.setTo(number<schema::Role>(from.to));
  out.setText(text(from.text));
}

void take(s::PostMessage::Reader from, PostMessage& to) {
  to.exam = {from.getExam()};
  to.message = {from.getMessage()};
  to.to = take_enum(from.getTo(), Role::board, Role::none);
  to.text = take_text(from.getText(), limits::message_bytes, "text");
}

void put(const NoteStudy& from, CommandSlot to) { write(from, to.initNoteStudy()); }

void take(s::NoteStudy::Reader from, NoteStudy& to) { read(from, to); }

void put(const NoteFinding& from, CommandSlot to) { write(from, to.initNoteFinding()); }

void take(s::NoteFinding::Reader from, NoteFinding& to) { read(from, to); }

void put(const FoundLocalRoom& from, CommandSlot to) {
  auto out = to.initFoundLocalRoom();
  out.setRoom(from.room);
  write(from.directory, out.initDirectory());
  write_bits(from.patient_secret, out.initPatientSecret());
  out.setUtcOffsetMs(from.utc_offset.value);
  out.setLastSequence(from.last_sequence);
}

void take(s::FoundLocalRoom::Reader from, FoundLocalRoom& to) {
  to.room = from.getRoom();
  read(from.getDirectory(), to.directory);
  to.patient_secret = take_bits(from.getPatientSecret());
  to.utc_offset = {from.getUtcOffsetMs()};
  to.last_sequence = from.getLastSequence();
}

void put(const ReadHere& from, CommandSlot to) {
  auto out = to.initReadHere();
  out.setExam(from.exam.value);
  out.setReason(text(from.reason));
  out.setRecord(data(from.record));
}

void take(s::ReadHere::Reader from, ReadHere& to) {
  to.exam = {from.getExam()};
  to.reason = take_name(from.getReason(), "reason");
  to.record = take_data(from.getRecord(), limits::entry_bytes, "record");
}

void put(const MoveExams& from, CommandSlot to) {
  write_ids(from.exams, to.initMoveExams().initExams(count(from.exams)));
}

void take(s::MoveExams::Reader from, MoveExams& to) {
  read_ids(from.getExams(), limits::returned_exams_count, "exams", to.exams);
}

void put(const ImportExams& from, CommandSlot to) {
  auto records = to.initImportExams().initRecords(count(from.records));
  for (unsigned i = 0; i < records.size(); ++i) records.set(i, data(from.records[i]));
}

void take(s::ImportExams::Reader from, ImportExams& to) {
  read_list(from.getRecords(), limits::returned_exams_count, "records", to.records,
            [](capnp::Data::Reader item, std::string& record) {
              record = take_data(item, limits::large_entry_bytes, "records");
            });
}

void put(const RemoveExams& from, CommandSlot to) {
  auto out = to.initRemoveExams();
  write_list(from.exams, out.initExams(count(from.exams)), [](const RemovedExam& one, auto slot) {
    slot.setExam(one.exam.value);
    write_bits(one.hash, slot.initHash());
  });
  write_ids(from.reports, out.initReports(count(from.reports)));
}

void take(s::RemoveExams::Reader from, RemoveExams& to) {
  read_list(from.getExams(), limits::returned_exams_count, "exams", to.exams,
            [](s::RemovedExam::Reader item, RemovedExam& one) {
              one = {{item.getExam()}, take_bits(item.getHash())};
            });
  read_ids(from.getReports(), limits::returned_exams_count, "reports", to.reports);
}

void put(const NoteRefusedMessage& from, CommandSlot to) {
  auto out = to.initNoteRefusedMessage();
  out.setExam(from.exam.value);
  out.setText(text(from.text));
}

void take(s::NoteRefusedMessage::Reader from, NoteRefusedMessage& to) {
  to.exam = {from.getExam()};
  to.text = take_text(from.getText(), limits::message_bytes, "text");
}

void put(const PublishRoster& from, CommandSlot to) {
  auto out = to.initPublishRoster();
  out.setVersion(from.version);
  auto removed = out.initRemoved(count(from.removed));
  for (unsigned i = 0; i < removed.size(); ++i) removed.set(i, from.removed[i]);
  write_list(from.added, out.initAdded(count(from.added)), write_shift);
}

void take(s::PublishRoster::Reader from, PublishRoster& to) {
  to.version = from.getVersion();
  read_ids(from.getRemoved(), limits::roster_count, "removed", to.removed);
  read_list(from.getAdded(), limits::published_shifts_count, "added", to.added, read_shift);
}

void put(const SetObjection& from, CommandSlot to) {
  auto out = to.initSetObjection();
  write_bits(from.patient, out.initPatient());
  out.setObjects(from.objects);
  out.setReason(text(from.reason));
}

void take(s::SetObjection::Reader from, SetObjection& to) {
  to = {take_bits(from.getPatient()), from.getObjects(), take_name(from.getReason(), "reason")};
}

void put(const Batch& from, CommandSlot to) { write(from, to.initBatch()); }

void take(s::Batch::Reader from, Batch& to) { read(from, to); }

template <class C, class Slot>
void put_any(const C& from, CommandSlot to, Slot slot) {
  if constexpr (requires { put(from, to); }) {
    put(from, to);
  } else {
    put_plain(from, capnp::toDynamic(slot(to)));
  }
}
template <class Reader, class C>
void take_any(Reader from, C& to) {
  if constexpr (requires { take(from, to); }) {
    take(from, to);
  } else {
    take_plain(capnp::toDynamic(from), to);
  }
}

}  // namespace

void write(const Command& from, schema::Command::Builder to) {
  switch (static_cast<CommandNumber>(from.index())) {
    case CommandNumber::none:
      return to.setNone(std::get<UnknownCommand>(from).number);
#define COMMAND(Type, name, ...) \
  case CommandNumber::name:      \
    return put_any(std::get<Type>(from), to, [](auto slot) { return slot.init##Type(); });
#include "messages/types/commands.inc"
#undef COMMAND
  }
}

void read(schema::Command::Reader from, Command& to) {
  const auto number = static_cast<std::uint16_t>(from.which());
  switch (static_cast<CommandNumber>(number)) {
    case CommandNumber::none:
      to = UnknownCommand{from.getNone()};
      return;
#define COMMAND(Type, name, ...) \
  case CommandNumber::name:      \
    return take_any(from.get##Type(), to.emplace<Type>());
#include "messages/types/commands.inc"
#undef COMMAND
  }
  to = UnknownCommand{number};
}

std::uint64_t content_hash(schema::Command::Reader command) {
  const auto words = capnp::canonicalize(command);
  return XXH3_64bits(words.begin(), words.size() * sizeof(capnp::word));
}

}  // namespace vigie::codec
