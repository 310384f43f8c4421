#include "tests/nodes/hospital/identities/service.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

#include "messages/hl7/engines/engine_result.hpp"
#include "messages/hl7/orders/form_order.hpp"
#include "messages/hl7/payload/context_merge.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "nodes/hospital/intake/received.hpp"

namespace vigie::identities {
namespace {

using room::test::edouard;
using room::test::timone;

std::string facility_of(const Mention& patient) {
  return patient.is_elsewhere ? "EDOUARD" : "TIMONE";
}

/// The second hospital uses the same numbers as the first.
std::string number_of(const Message& message, Reference kind) {
  constexpr const char* prefixes[] = {"", "ACC", "2.25.7", "ORD", "FIL"};
  const bool is_repeated = message.patient.is_elsewhere && kind != Reference::uid;
  return prefixes[static_cast<std::size_t>(kind)] +
         std::to_string(is_repeated ? own_order : message.order);
}

std::string patient_segments(const Message& message) {
  const Mention& who = message.patient;
  const std::string local = "^^^" + facility_of(who) + "^PI";
  std::string text = "PID|1||" + (who.number.empty() ? "" : who.number + local);
  if (!who.number.empty() && !who.ins.empty()) text += '~';
  if (!who.ins.empty()) text += who.ins + "^^^ASIP-SANTE-INS-NIR&1.2.250.1.213.1.4.8&ISO^INS";
  if (!who.family.empty())
    text += "||" + who.family + '^' + who.given + "^^^^^L||" + who.born + '|' + who.sex;
  if (!who.account.empty()) text += std::string(who.family.empty() ? 15 : 10, '|') + who.account;
  if (!message.merged.empty()) text += "\rMRG|" + message.merged + local;
  if (!who.stay.empty() || message.has_bare_visit)
    text += "\rPV1|1|E" + std::string(17, '|') + who.stay;
  return text + '\r';
}

std::string creatinine_segments(const std::string& value) {
  return "OBR|1|L1|L1|BIO^Biochimie\rOBX|1|NM|14682-9^Créatinine^LN||" + value +
         "|umol/L|||||F|||202311142030\r";
}

Outcome outcome_of_text(const Exam& exam, std::string_view code, std::string_view text) {
  if (!orders::shows(exam, {}, text)) return Outcome::absent;
  const bool has_caveat =
      orders::has_task(exam, TaskKind::identity) ||
      (orders::shows(exam, {}, " au nom de ") && orders::has_task(exam, TaskKind::review_change)) ||
      std::ranges::any_of(hl7::unsealed(exam.request.sealed).context, hl7::is_hazard_caveat);
  if (has_caveat) return Outcome::asked;
  return orders::shows(exam, code, text) ? Outcome::applied : Outcome::absent;
}

Outcome outcome_if(bool is_applied, bool is_asked) {
  if (is_applied) return Outcome::applied;
  return is_asked ? Outcome::asked : Outcome::absent;
}

}  // namespace

Service::Service() {
  night().is_checked = false;
  Directory directory = night().room.directory();
  ++directory.version;
  directory.engines = {{"triage", 100, {{"haemorrhage", Urgency::p1}}}};
  directory.rules.close_after = 1_h;
  EXPECT_EQ(night().node(room::test::lyon, ApplyDirectory{directory}).code, Errc::ok);
  directory_ = std::make_shared<Directory>(std::move(directory));
  line_.feed.establishments.push_back({edouard, LegalEntityId{edouard.value}, {}, {"EDOUARD"}});
  engine_feed_ = line_.feed;
  engine_feed_.engine = {"triage", "1", {}, {{"BLEED", "haemorrhage", {"YES"}, {}, {"NO"}}}};
}

/// With the patient's segments. The date is that of room::test::begin.
std::string Service::header(const Message& message, const std::string& sender,
                            const std::string& type) {
  const std::string time = "20231114" + std::to_string(2100 + message.minute) + "00";
  return "MSH|^~\\&|" + sender + '|' + facility_of(message.patient) + "|VIGIE|GARDE|" + time +
         "||" + type + "|M" + std::to_string(++sent_) + "|P|2.5.1\r" +
         (message.has_event && type.starts_with("ADT") ? "EVN||" + time + '\r' : "") +
         patient_segments(message);
}

void Service::deliver(const Message& message) {
  const auto send = [&](const char* sender, const char* type, const std::string& segments) {
    line_.take(header(message, sender, type) + segments);
  };
  switch (message.route) {
    case Route::hl7_order:
    case Route::allergy_by_order:
      return send_order(message);
    case Route::client_order:
    case Route::call:
    case Route::allergy_by_client:
    case Route::allergy_by_call:
      return submit_form(message);
    case Route::admission:
      return send("GAM", "ADT^A04", "");
    case Route::correction:
      return send("GAM", "ADT^A08", "");
    case Route::merge:
      return send("GAM", "ADT^A40", "");
    case Route::allergy_by_adt:
      return send("DPI", "ADT^A60", "IAM|1|DA|^Iode|SV||A\r");
    case Route::high_creatinine:
      return send("LAB", "ORU^R01", creatinine_segments("387"));
    case Route::normal_creatinine:
      return send("LAB", "ORU^R01", creatinine_segments("63"));
    case Route::positive_result:
    case Route::negative_result:
      return send_result(message);
    case Route::study:
    case Route::prior:
      return note_study(message);
  }
}

void Service::send_order(const Message& message) {
  using enum Reference;
  const std::string number = number_of(message, placer);
  line_.take(header(message, "RIS", "ORM^O01") +
             (is_fact(message.route) ? "AL1|1|DA|^Iode|SV\r" : "") +
             orders::orc("NW", number, number_of(message, filler), "TDM^TDM^L",
                         number_of(message, accession)) +
             "ZDS|" + number_of(message, uid) + "^^Application^DICOM\r");
  const EstablishmentId place = message.patient.is_elsewhere ? edouard : timone;
  for (const auto& [id, slot] : night().room.state().exams().slots()) {
    const Exam& one = slot.record;
    if (one.request.key.number == number && one.request.establishment == place)
      exams_[message.order] = one.id;
  }
}

void Service::submit_form(const Message& message) {
  const Mention& who = message.patient;
  const bool is_call = message.route == Route::call || message.route == Route::allergy_by_call;
  hl7::OrderForm form;
  form.number = (is_call ? "CALL" : "") + number_of(message, Reference::placer);
  form.patient_number = who.number;
  form.name = who.family;
  form.given = who.given;
  form.birth_date = who.born;
  if (!is_call) form.sex = who.sex;
  if (is_fact(message.route)) form.allergy = "Iode";
  Request request = hl7::order_of(form, {2023, 11, 14})->request;
  request.establishment = who.is_elsewhere ? edouard : timone;
  request.key.legal_entity = {request.establishment.value};
  request.modality = Modality::ct;
  if (is_call) {
    request.flags = request.flags | ExamFlag::phoned;
    request.key.authority = "phone";
    request.callback_phone = "0400000000";
  } else {
    request.accessions = {number_of(message, Reference::accession)};
    request.studies = {number_of(message, Reference::uid)};
  }
  exams_[message.order] = line_.from_client(Submit{{request}, form.number}).exam;
}

void Service::send_result(const Message& message) {
  using enum Reference;
  const Reference used = message.reference == none ? accession : message.reference;
  const auto field = [&](Reference kind) { return kind == used ? number_of(message, kind) : ""; };
  const std::string text = header(message, "AI", "ORU^R01") + "OBR|1|" + field(placer) + '|' +
                           field(filler) + std::string(15, '|') + field(accession) +
                           "\rOBX|1|ST|BLEED||" + (is_reassuring(message.route) ? "NO" : "YES") +
                           "||||||F\r" + (used == uid ? "ZDS|" + field(uid) + '\r' : "");
  const auto parsed = hl7::Message::parse(text, {});
  auto results = hl7::map_engine_result(*parsed, engine_feed_);
  ASSERT_TRUE(results) << results.refusal().text;
  hospital::Received received;
  received.context.directory = directory_;
  received.context.federation = directory_->federation;
  received.results = std::move(results).value();
  static const auto inbox = std::make_shared<hospital::Inbox>(::eventfd(0, EFD_NONBLOCK));
  bool is_answered = false;
  hospital::run_in({line_, line_, inbox, &line_}, std::move(received),
                   [&](const hospital::Verdict&) { is_answered = true; });
  while (!is_answered) {
    for (const auto& work : inbox->take()) work();
  }
}

void Service::note_study(const Message& message) {
  const Mention& who = message.patient;
  hl7::Sealed payload;
  payload.identity.ipp = who.number;
  payload.identity.birth_name = who.family;
  payload.identity.given = who.given;
  payload.identity.birth_date = who.born;
  payload.identity.sex = who.sex;
  NoteStudy note{timone, number_of(message, Reference::uid)};
  note.sealed = *hl7::seal(payload);
  note.patient = hospital::patient_key(directory_->federation, {timone.value}, who.number);
  note.modality = Modality::ct;
  note.images = 120;
  note.seen = night().room.applied();
  auto& gateway = night().actor(room::test::p_gateway, Role::gateway, room::test::marseille);
  if (message.route == Route::study) {
    if (message.reference != Reference::uid) note.study += ".1";
    if (message.reference == Reference::accession)
      note.accession = number_of(message, Reference::accession);
    note.state = StudyState::quiet;
    note.date = "20231114230000";
    EXPECT_EQ(gateway.say(note).code, Errc::ok);
    return;
  }
  note.study += ".2";
  note.state = StudyState::prior;
  note.date = "20210605";
  for (const auto& [order, id] : exams_) {
    note.exam = id;
    if (message.reference == Reference::none || order == message.order) gateway.say(note);
  }
}

void Service::advance(int order, Progress progress) {
  const ExamId id = exams_.at(order);
  if (progress >= Progress::protocolled && night().state(id) == ExamState::requested) {
    night().regulator().claim(id);
    night().regulator().accept(id);
  }
  if (progress < Progress::reported) return;
  if (night().state(id) < ExamState::ready) night().technologist().complete(id);
  room::test::Actor& reader = night().read(room::test::p_anne);
  reader.free();
  reader.accept_offer(id);
  reader.sign(id, id.value);
  night().acknowledge(id);
}

const Exam* Service::exam(int order) const {
  return exams_.contains(order) ? line_.night.room.state().exams().find(exams_.at(order)) : nullptr;
}

bool Service::has_alerted() const {
  return line_.night.count(EventKind::images_unrequested) > 0 ||
         !line_.night.room.state().memos_of(MemoKind::refused_order).empty();
}

Outcome Service::outcome(Route fact, int order) const {
  const Exam* found = exam(order);
  if (!found) return Outcome::absent;
  const auto asks = [&](TaskKind kind) { return orders::has_task(*found, kind); };
  switch (fact) {
    case Route::high_creatinine:
      return outcome_of_text(*found, "creatinine", "387 ");
    case Route::normal_creatinine:
      return outcome_if(orders::shows(*found, "creatinine", "63 "), false);
    case Route::positive_result:
    case Route::negative_result:
      return outcome_if(!found->findings.empty(),
                        !found->possible_findings.empty() && asks(TaskKind::ai_result));
    case Route::study:
      return outcome_if(!found->imaging.studies.empty(),
                        asks(TaskKind::study_offered) || asks(TaskKind::study_identity));
    case Route::prior:
      return outcome_if(!prior_uids(*found).empty(), !found->imaging.priors.empty());
    default:
      return outcome_of_text(*found, "allergy", "Iode");
  }
}

}  // namespace vigie::identities
