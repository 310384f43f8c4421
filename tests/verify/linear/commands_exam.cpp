// The commands of regulation, acquisition, reading and delivery.
#include <algorithm>

#include "tests/verify/linear/commands.hpp"

namespace vigie::linear {
namespace {

using S = ExamState;
using E = Errc;

/// The shortest time without an image after which an exam may count as complete (T10).
constexpr Millis quiet_least = 30_s;
constexpr States before_protocol = bits(S::requested, S::in_regulation, S::needs_info);

}  // namespace

// Regulation.

void Commands::operator()(const Claim& c) {
  Exam* exam = named(c.exam);
  if (!exam) return;
  state(*exam, bits(S::requested, S::in_regulation, S::needs_info),
        {E::wrong_state, E::not_holder});
  may((exam->may & bit(S::needs_info)) != 0, {E::wrong_state, E::not_holder});
  must(!exam->is(S::in_regulation) || m.is_one_unit(exam->claimer, p.session),
       {E::not_holder, E::wrong_state}, "two_holders", "another regulator has it");
  const Model::Session& s = m.sessions_[p.session];
  const Person* person = m.directory_.person(s.person);
  const auto now = m.utc(m.at_);
  const bool is_qualified = person && now && person->is_qualified(Role::regulator, *now);
  const bool unqualified = s.role == Role::regulator && !is_qualified;
  const bool known = now && m.directory_followed_ && m.directory_.version != 0;
  const bool may_renew = (exam->may & bit(S::in_regulation)) != 0;  // without being asked for it
  must(!unqualified || !known || may_renew, {E::unauthorised}, "wrong_answer", "not qualified");
  may(unqualified, {E::unauthorised});
  if (!done()) return;
  const bool is_theirs = exam->is(S::in_regulation) && exam->claimer;
  if (!is_theirs) exam->claimer = p.session;
  exam->claimed_until = m.at_ + m.directory_.rules.claim_lease;
  m.due_.emplace(exam->claimed_until, c.exam);
  m.sessions_[exam->claimer].hand.insert(c.exam);
  set(c.exam, *exam, bit(S::in_regulation));
}

void Commands::operator()(const ReleaseClaim& c) {
  Exam* exam = named(c.exam);
  if (!exam) return;
  claimed(*exam);
  if (!done()) return;
  out_of_regulation(c.exam, *exam);
  set(c.exam, *exam, bit(S::requested));
}

void Commands::operator()(const AskInfo& c) {
  Exam* exam = named(c.exam);
  if (!exam) return;
  claimed(*exam);
  paragraph(c.question);
  may(true, {E::limit_reached});  // answers are not counted here
  if (done()) set(c.exam, *exam, bit(S::needs_info));
}

void Commands::operator()(const ProvideInfo& c) {
  Exam* exam = named(c.exam);
  if (!exam) return;
  // Also to a question that was asked before a regulator took the exam up again.
  const bool may_be_late = m.level_ >= Level{5};
  const States late = may_be_late ? static_cast<States>(everything & ~over) : States{0};
  state(*exam, static_cast<States>(bit(S::needs_info) | late), {E::wrong_state});
  may(may_be_late && !exam->is(S::needs_info), {E::wrong_state});
  if (!done()) return;
  exam->stopped_maybe |= m.level_ >= Level{11};                 // T56
  if (may_be_late && (exam->from & bit(S::needs_info)) != 0) {  // answered while it is on hold
    exam->from = static_cast<States>((exam->from & ~bit(S::needs_info)) | bit(S::requested));
  }
  if ((exam->may & bit(S::needs_info)) == 0) return;
  const States others = exam->may & ~bit(S::needs_info);
  set(id_, *exam, static_cast<States>(others | bits(S::in_regulation, S::requested)));
}

void Commands::operator()(const Accept& c) {
  Exam* exam = named(c.exam);
  if (!exam) return;
  claimed(*exam);
  shown(*exam, c.revision);
  const Protocol* protocol = m.directory_.protocol(c.protocol);
  must(protocol || m.directory_.version == 0, {E::unknown_protocol});
  const Modality modality = exam->request.modality;
  may(modality == Modality::unknown || modality == Modality::us ||
          (protocol && protocol->modality != modality),
      {E::bad_value, E::modality_excluded});
  may(c.modality == Modality::us, {E::bad_value, E::modality_excluded});
  if (!done()) return;
  if (protocol) exam->protocol = *protocol;
  ++exam->protocols;
  exam->urgency = protocol && protocol->vital ? Urgency::p0 : c.urgency;
  exam->urgency_known = true;
  if (c.modality != Modality::unknown) exam->request.modality = c.modality;
  std::vector<const Agreement*> agreements;
  for (const FedTime at : {exam->received, m.at_}) {
    const auto utc = m.utc(at);
    if (utc && agreements.empty()) agreements = agreements_for(exam->request, *utc);
  }
  if (!exam->group && agreements.size() == 1) {
    exam->group = agreements.front()->group;
    exam->overflow = agreements.front()->overflow;
  }
  out_of_regulation(c.exam, *exam);
  States to = bit(S::protocolled);
  if (exam->images_maybe || exam->first_image) to |= bit(S::acquiring);
  if (exam->images_maybe) to |= m.ready_states();
  set(c.exam, *exam, to);
}

void Commands::operator()(const Refuse& c) {
  Exam* exam = named(c.exam);
  if (!exam) return;
  claimed(*exam);
  may(!c.called_back || c.reason.empty(), {E::bad_value});
  if (!done()) return;
  m.sessions_[p.session].hand.erase(c.exam);
  set(c.exam, *exam, bit(S::refused));
}

// Acquisition. After READY the same words say that images were added (T30).

void Commands::operator()(const AcquisitionStarted& c) {
  Exam* exam = named(c.exam);
  if (!exam) return;
  if (m.level_ >= Level{12} && role() == Role::node && !exam->is(S::protocolled)) {
    // T67: the RIS's first "started" is noted at any stage, and moves only a protocolled exam.
    state(*exam, static_cast<States>(~ended), {E::wrong_state});
    may(true, {E::wrong_state});
    if (!done() || (exam->may & bit(S::protocolled)) == 0) return;
    if (!exam->first_image) exam->first_image = m.at_;
    return set(id_, *exam, (exam->may & ~bits(S::protocolled)) | bit(S::acquiring));
  }
  const bool early = (exam->may & bits(S::requested, S::in_regulation, S::needs_info)) != 0;
  state(*exam, static_cast<States>(~before_images & ~ended) | bit(S::protocolled),
        {E::wrong_state});
  const bool paused_early = exam->is(S::held) && (exam->from & bits(S::acquiring, S::ready)) == 0;
  must(!paused_early, {E::wrong_state});
  if (m.level_ >= Level{10} && (role() == Role::technologist || role() == Role::assistant)) {
    must(!exam->stopped || !exam->is(S::protocolled), {E::wrong_state}, "wrong_answer",
         "a hazard is not acknowledged");
    must(!exam->has_late_text || !exam->is(S::protocolled), {E::wrong_state}, "wrong_answer",
         "new text is not acknowledged");
    may(exam->stopped_maybe, {E::wrong_state});
  }
  may((exam->may & ~bits(S::protocolled)) != 0 && !early, {E::wrong_state});
  if (!done()) return;
  if (!exam->first_image) exam->first_image = m.at_;
  if ((exam->may & before_images) == 0) return;
  set(id_, *exam, (exam->may & ~before_images) | bit(S::acquiring));  // it may have come further
}

void Commands::operator()(const ImagesProgress& c) {
  Exam* exam = named(c.exam);
  if (!exam) return;
  may(!exam->is(S::acquiring), {E::wrong_state, E::unknown_exam});
  may(is_checked_person() && exam->stopped_maybe, {E::wrong_state});  // T47
  may((exam->may & ended) != 0, {E::unknown_key_order});              // named by its order
  if (!done()) return;
  if (!exam->first_image) exam->first_image = m.at_;
  if (!exam->imaged) exam->imaged = m.at_;
  exam->images = std::max(exam->images, c.received);
  resend_for_images(id_, *exam);
  if (c.expected > 0) exam->expected = c.expected;
  // Whoever counts them all has them all (T10).
  const bool all = exam->expected > 0 && exam->images >= exam->expected;
  const bool paused = (exam->may & bit(S::held)) != 0;
  if (all && (paused || (exam->may & before_images) != 0)) exam->images_maybe = true;
  if ((exam->may & bits(S::protocolled, S::acquiring)) == 0) return;
  const States to = static_cast<States>(exam->may | bit(S::acquiring));
  m.go(id_, *exam, all ? static_cast<States>(to | m.ready_states()) : to);
  exam->quiet_since = m.at_;
  m.due_.emplace(m.at_ + quiet_least, id_);
}

void Commands::takes_dose(const Exam& exam) {
  must(!exam.parent, {E::wrong_state}, "wrong_answer", "the dose is its parent's");
  must(exam.request.modality != Modality::mr, {E::bad_value}, "wrong_answer", "an MRI has no dose");
}

void Commands::operator()(const RecordDose& c) {
  must(m.level_ >= Level{11}, {E::unknown_command});
  Exam* exam = named(c.exam);
  if (!exam) return;
  of_his_house(*exam);
  must(!c.dose.empty(), {E::bad_value});
  state(*exam, everything & ~ended, {E::wrong_state});
  // T64: a dose reports the scan, which ends a stop that was reviewed.
  if (m.level_ >= Level{12} && exam->stopped_maybe) exam->stopped = exam->has_late_text = false;
  if (!is_checked_person()) return;
  must((exam->stages() & ~before_protocol) != 0, {E::wrong_state}, "wrong_answer",
       "it has no protocol");
  may((exam->stages() & before_protocol) != 0, {E::wrong_state});
  takes_dose(*exam);
}

void Commands::operator()(const AcquisitionComplete& c) {
  Exam* exam = named(c.exam);
  if (!exam) return;
  may(!exam->is(S::acquiring), {E::wrong_state, E::unknown_exam, E::unauthorised});
  may((exam->may & ended) != 0, {E::unknown_key_order});
  must(!c.partial || role() == Role::regulator, {E::unauthorised});
  const bool may_lack_images =
      is_checked_person() && c.images == 0 && c.studies.empty() && c.accessions.empty();
  if (is_checked_person()) {
    const bool is_paused = exam->is(S::held) && (exam->from & bit(S::ready)) == 0;
    must((exam->may & ~before_protocol) != 0 && !is_paused, {E::wrong_state}, "wrong_answer",
         "it has no protocol, or is on hold");
    may(role() == Role::technologist && exam->stopped_maybe, {E::wrong_state});
    may(c.partial && may_lack_images, {E::wrong_state});
    if (!c.dose.empty()) takes_dose(*exam);
  }
  if (!done()) return;
  if (may_lack_images && !c.dose.empty()) return m.blur(id_, *exam);  // a dose completes nothing
  if (!exam->first_image) exam->first_image = m.at_;
  if (!exam->imaged) exam->imaged = m.at_;
  exam->images = std::max(exam->images, c.images);
  resend_for_images(id_, *exam);
  file_under(id_, *exam, c.accessions, false);
  m.add_numbers(id_, *exam, c.accessions);
  m.add_numbers(id_, *exam, c.studies);
  const Establishment* hospital = m.directory_.establishment(exam->request.establishment);
  if (!p.session && hospital && hospital->images_from_pacs) return m.blur(id_, *exam);
  if ((exam->may & bits(S::acquiring, S::protocolled)) != 0) {
    const States early = bits(S::requested, S::in_regulation, S::needs_info);
    exam->trail =
        static_cast<States>(exam->trail | bit(S::acquiring));  // what nobody began, begins
    set(id_, *exam, m.ready_states() | (exam->agreement_maybe ? exam->may & early : 0u));
  }
  if ((exam->stages() & (before_images | bit(S::acquiring))) != 0) {
    exam->images_maybe = true;
  }
}

// Reading.

void Commands::operator()(const SetReader& c) {
  Model::Session& s = m.sessions_[p.session];
  may(!s.hand.empty() || !m.sharp_, {E::busy_reader});
  if (seen ? seen->code != E::ok : !out.must.empty()) return;
  s.mode = c.mode;
  s.mode_known = !undecided();
  set_accept(s, c.accept);
  if (c.mode == ReaderMode::free) return;
  for (const ExamId id : s.hand) {  // it may be withdrawn from who goes away
    Exam& exam = m.exams_[id];
    const bool is_aside = (exam.may & bit(S::suspended)) != 0 && m.level_ >= Level{5};
    if (exam.is(S::offered) || is_aside) {
      m.go(id, exam, static_cast<States>(exam.may | m.ready_states()));
    }
  }
}

void Commands::operator()(const AcceptOffer& c) {
  Exam* exam = named(c.exam);
  if (!exam) return;
  mine(*exam, c.epoch, static_cast<States>(held | bit(S::offered)));
  may(!exam->is(S::offered), {E::wrong_state, E::stale});
  // Accepting a submitted exam again changes nothing, so its author stays free.
  if (!done() || m.submitted_.contains(c.exam)) return;
  m.put_in_hand(c.exam, *exam, p.session);
  const bool wrote = (exam->may & bit(S::preliminary)) != 0;
  set(c.exam, *exam, wrote ? held : bit(S::reading));
}

void Commands::operator()(const DeclineOffer& c) {
  Exam* exam = named(c.exam);
  if (!exam) return;
  mine(*exam, c.epoch, bit(S::offered));
  if (!done()) return;
  m.sessions_[p.session].mode_known = false;
  m.back_to_queue(c.exam, *exam);
  const bool sent_back = c.reason == DeclineReason::images;
  if (sent_back)
    m.go(c.exam, *exam, static_cast<States>(exam->may | before_images | bit(S::acquiring)));
}

void Commands::operator()(const Release& c) {
  Exam* exam = named(c.exam);
  if (!exam) return;
  mine(*exam, c.epoch, static_cast<States>(held | bit(S::offered)));
  may((exam->may & bit(S::offered)) != 0, {E::wrong_state});
  if (done()) m.back_to_queue(c.exam, *exam);
}

/// The model does not know which changes bear on a report, nor what becomes of a held text.
bool Commands::is_held(Exam& exam, std::uint32_t revision, const SideCheck& side) {
  if (!out.must.empty()) return false;
  const bool is_compared = m.level_ >= (revision == 0 ? Level{13} : Level{11});
  const bool may_be_outdated = is_compared && (revision > 1 || exam.stopped_maybe);
  const bool is_unconfirmed = m.level_ >= Level{13} && side.is_open && !side.is_queued;
  must(!is_unconfirmed, {E::wrong_state, E::stale}, "wrong_answer", "its side is not confirmed");
  if (!is_unconfirmed && (!may_be_outdated || (seen && seen->code != E::stale))) return false;
  may(true, {E::stale});
  m.blur(id_, exam);
  return true;
}

void Commands::resend_for_images(ExamId id, Exam& exam) {
  if (m.level_ >= Level{13}) resend(id, exam, false);
}

bool Commands::is_refused_as_copy(const Exam& exam) {
  const Exam* parent = m.find(exam.parent);
  const bool is_split = exam.is_split || (parent && parent->is_split);
  may(is_split, {E::bad_value});
  return is_split && seen && seen->code == E::bad_value;
}

void Commands::operator()(const Preliminary& c) {
  Exam* exam = named(c.exam);
  if (!exam || is_refused_as_copy(*exam)) return;
  mine(*exam, c.epoch, held);
  may(exam->reports.contains(c.report), {E::already_final, E::wrong_state});
  may(true, {E::limit_reached});
  if (is_held(*exam, c.revision, c.side_check)) return;
  exam->authors[c.report] = who();
  exam->critical_maybe |= !c.critical.empty();
  if (done()) set(c.exam, *exam, bit(S::preliminary));
}

void Commands::finish(ExamId id, Exam& exam, ReportId report) {
  if (const auto s = m.sessions_.find(exam.holder); s != m.sessions_.end()) {
    s->second.hand.erase(id);
  }
  ++exam.finals;
  exam.last_final = m.index_;
  exam.reports[report] = true;
  exam.signers.insert(exam.authors[report]);
  exam.critical |= exam.criticals.contains(report);
  exam.wish = {};
  exam.wish_maybe = false;
  m.doubt_child_urgencies(exam);
  if (exam.parent) {  // its report goes to its parent
    exam.trail |= bit(S::validated);
    set(id, exam, bit(S::delivered));
    exam.delivered = m.at_;
    m.due_.emplace(m.at_ + m.directory_.rules.close_after, id);
    return;
  }
  const Establishment* e = m.directory_.establishment(exam.request.establishment);
  const bool nobody = !e || e->recipients.empty();
  set(id, exam, nobody ? bits(S::validated, S::delivered) : bit(S::validated));
  exam.delivered = m.at_;
  if (nobody) m.due_.emplace(m.at_ + m.directory_.rules.close_after, id);
}

/// T16, T16b. A report is kept whatever its epoch; only one becomes the exam's.
void Commands::operator()(const Sign& c) {
  may(m.maybe_erased_.contains(c.exam), {E::erased});
  Exam* exam = named(c.exam);
  if (!exam || (!c.countersigns && is_refused_as_copy(*exam))) return;
  const PersonId who = this->who();
  const auto before = exam->reports.find(c.report);
  if (before != exam->reports.end()) {  // one report, however often it is signed
    may(!before->second, {E::stale, E::already_final, E::wrong_state});
    may(true, {E::already_final, E::stale, E::unknown_exam, E::wrong_state});
    return;
  }
  // The room recognises the repeated text of a split report, under any id.
  const bool may_repeat = exam->is_split && (exam->may & ~over) == 0 && exam->has_text_of(who);
  if (may_repeat && !seen) return m.blur(c.exam, *exam);
  if (may_repeat && seen->code == E::ok && seen->duplicate) return;
  // Another text by the exam's own reader can be a correction (T59).
  if (may_repeat && seen->code == E::ok && exam->signers.contains(who))
    return m.blur(c.exam, *exam);
  may(m.submitted_.contains(c.exam), {E::not_holder});  // its author has another exam
  const States open = waits | his_to_read;
  exam->authors[c.report] = who;
  if (!c.critical.empty()) exam->criticals.insert(c.report);
  exam->critical_maybe |= !c.critical.empty() && awaits_others(*exam, false);
  must((exam->may & open) != 0,
       {E::already_final, E::stale, E::wrong_state, E::unknown_exam, E::not_holder},
       (exam->may & signed_off) != 0 ? "double_effect" : "wrong_answer", "the exam's state");
  may((exam->may & ~open) != 0, {E::already_final, E::stale, E::wrong_state, E::unknown_exam});
  const bool blind = !m.sharp_ && !exam->holder;
  const bool is_unnamed = c.epoch == Epoch{} && m.level_ >= Level{5};
  const bool his = exam->holder == p.session && (exam->epoch == c.epoch || is_unnamed) &&
                   (exam->may & his_to_read) != 0;
  const bool offered = exam->holder == p.session && exam->is(S::offered);
  const bool was_his = exam->held_by.contains(who) || blind;
  if (!his) {
    const bool read = (exam->may & ~his_to_read) == 0;
    must(!read || blind, {E::stale, E::not_holder, E::already_final}, "two_holders",
         "another is reading it");
    must(was_his || offered, {E::stale, E::not_holder}, "two_holders", "he never held it");
    const bool last = exam->last_reader == who && exam->last_reader_known && m.sharp_ &&
                      (exam->may & his_to_read) == 0;
    may(!last || offered, {E::stale, E::not_holder, E::wrong_state});
  }
  if (is_held(*exam, c.revision, c.side_check)) return;
  // T16: what must be read first is read first. The text is kept meanwhile.
  must(!awaits_others(*exam, true), {E::wrong_state, E::stale}, "wrong_answer",
       "a mandatory reading is open");
  may(awaits_others(*exam, false), {E::wrong_state, E::stale});
  may(true, {E::limit_reached});
  const bool sets_aside = !seen || seen->code == E::wrong_state;
  if (done()) {
    finish(c.exam, *exam, c.report);
  } else if (sets_aside && awaits_others(*exam, false) && (exam->may & held) != 0) {
    m.go(c.exam, *exam, seen ? bit(S::preliminary) : exam->may | bit(S::preliminary));
    m.submit_report(c.exam, *exam);
  } else if (!seen || seen->code == E::stale || seen->code == E::already_final) {
    exam->reports[c.report] = false;
  }
}

void Commands::operator()(const SettleLate& c) {
  out.predicted = false;
  Exam* exam = named(c.exam);
  if (!exam || (seen && seen->code != E::ok)) return;
  if (!c.adopt) return void(exam->reports[c.report] = true);
  const auto late = exam->reports.find(c.report);
  const bool first = late != exam->reports.end() && !late->second && (exam->may & ~held) == 0;
  // Adopted, it is the exam's report. One that was settled before stays as it was.
  if (!seen || !first || !exam->holder) return m.blur(c.exam, *exam);
  if (awaits_others(*exam, true)) {
    m.fault("wrong_answer", "a late report was adopted while a mandatory reading is open", c.exam);
  }
  finish(c.exam, *exam, c.report);
}

void Commands::resend(ExamId id, Exam& exam, bool surely) {
  if (m.level_ < Level{10} || (exam.may & signed_off) == 0) return;
  const Establishment* e = m.directory_.establishment(exam.request.establishment);
  if (exam.parent || !e || e->recipients.empty()) return;
  surely = surely && !exam.patient_changed && (exam.may & ~signed_off) == 0;
  exam.rejected.clear();
  exam.resent_maybe = !surely || exam.finals > 1;  // earlier versions may go with the newest
  if (!surely) return set(id, exam, exam.may | bit(S::validated));
  std::erase_if(exam.acked, [&](const auto& line) { return line.first.value == exam.finals; });
  exam.resent = m.index_;
  set(id, exam, bit(S::validated));
}

/// No acknowledgement undoes a late rejection: the report must be sent again.
void Commands::reject(Exam& exam, const DeliveryResult& c) {
  const Establishment* e = m.directory_.establishment(exam.request.establishment);
  if (!e || c.recipient >= e->recipients.size() || c.version.value > exam.finals) return;
  if (c.as_of && exam.resent_maybe) return set(c.exam, exam, exam.may | bit(S::validated));
  // A version that the hospital never accepted may have been superseded, and then has no row.
  if (m.level_ >= Level{11} && c.version.value < exam.finals &&
      !exam.acked.contains({c.version, c.recipient}))
    return resend(c.exam, exam, false);
  exam.acked.erase({c.version, c.recipient});
  exam.rejected.emplace(c.version, c.recipient);
  set(c.exam, exam, (exam.may & ~signed_off) | bit(S::validated));
}

void Commands::operator()(const DeliveryResult& c) {
  out.predicted = false;
  Exam* exam = named(c.exam);
  if (!exam || (exam->may & signed_off) == 0) return;
  // An outdated report may have arrived after its successor, which is then sent again.
  const bool is_outdated = c.as_of && (c.as_of < exam->last_final || exam->patient_changed);
  if (m.level_ >= Level{11} && is_outdated && c.outcome <= DeliveryOutcome::acked &&
      Delivery{c.version}.has_report())
    resend(c.exam, *exam, false);
  if (delivery_kind(c.version) >= DeliveryKind::preliminary) return;
  if (c.as_of && c.as_of < exam->resent) return;
  if (c.outcome == DeliveryOutcome::rejected && m.level_ >= Level{10}) return reject(*exam, c);
  if (c.outcome != DeliveryOutcome::acked || exam->rejected.contains({c.version, c.recipient}))
    return;
  const bool is_new = exam->acked.emplace(c.version, c.recipient).second;
  if (!is_new && !exam->resent_maybe) return;
  const Establishment* e = m.directory_.establishment(exam->request.establishment);
  const auto of_version = std::count_if(exam->acked.begin(), exam->acked.end(), [&](const auto& a) {
    return a.first.value == exam->finals;
  });
  if (e && static_cast<std::size_t>(of_version) >= e->recipients.size()) {
    exam->trail |= bit(S::validated);
    States maybe = static_cast<States>(exam->may & ~signed_off);
    // What is owed of the reports before it may be on its way yet.
    if (exam->acked.size() < exam->finals * e->recipients.size()) maybe |= bit(S::validated);
    if (exam->resent_maybe) maybe |= exam->may;
    if ((maybe & bit(S::delivered)) == 0) exam->delivered = m.at_;
    m.go(c.exam, *exam, static_cast<States>(maybe | bit(S::delivered)));
    m.due_.emplace(m.at_ + m.directory_.rules.close_after, c.exam);
  }
}

}  // namespace vigie::linear
