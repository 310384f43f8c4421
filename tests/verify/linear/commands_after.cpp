// The commands of who reads, beyond the report: set aside, more images, read once more, told, added
// to, taken note of; what began on the phone; tasks (T19, T23 to T25, T27, T31).
#include <algorithm>

#include "messages/types/base/limits.hpp"
#include "messages/types/exam_number.hpp"
#include "tests/verify/linear/commands.hpp"

namespace vigie::linear {
namespace {

using S = ExamState;
using E = Errc;

constexpr States reads_or_waits = waits | held;

}  // namespace

void Commands::operator()(const Suspend& c) {
  Exam* exam = named(c.exam);
  if (!exam) return;
  mine(*exam, c.epoch, held);
  must(!m.submitted_.contains(c.exam), {E::wrong_state}, "wrong_answer", "it is submitted");
  must(!exam->urgency_known || exam->urgency > Urgency::p1, {E::bad_value}, "wrong_answer",
       "only a p2 or p3 is set aside");
  may(!exam->urgency_known, {E::bad_value});
  Model::Session& s = m.sessions_[p.session];
  for (const ExamId other : s.hand) {
    const Exam& had = m.exams_[other];
    if (other == c.exam || had.holder != p.session) continue;
    must(!had.is(S::suspended), {E::busy_reader}, "wrong_answer", "one at a time");
    may((had.may & bit(S::suspended)) != 0, {E::busy_reader});
  }
  if (undecided()) s.mode_known = false;
  if (!done()) return;
  s.mode = ReaderMode::free;
  s.mode_known = true;
  set(c.exam, *exam, bit(S::suspended));
}

void Commands::operator()(const WantImages& c) {
  Exam* exam = named(c.exam);
  if (!exam) return;
  reasoned(c.reason);
  mine(*exam, c.epoch, held);
  must(!exam->parent, {E::wrong_state}, "wrong_answer", "asked of the exam itself");
  if (!done()) return;
  exam->stopped_maybe |= m.level_ >= Level{12};  // T63: the model does not follow known hazards
  m.leave_hand(c.exam, *exam);
  exam->reserved = true;
  exam->expected = 0;
  exam->quiet_since = {};
  set(c.exam, *exam, bit(S::acquiring));
}

void Commands::paragraph(std::string_view text) {
  must(text.size() <= (m.level_ >= Level{10} ? 1024u : 128u), {E::bad_value});
}

void Commands::operator()(const TellResult& c) {
  Exam* exam = named(c.exam);
  if (!exam) return;
  reasoned(c.to);
  paragraph(c.text);
  may((exam->may & ended) != 0, {E::unknown_exam});
  if (role() != Role::reader || !m.sharp_) return;
  const bool in_hand =
      exam->holder == p.session && (exam->may & ~(his_to_read | bit(S::offered))) == 0;
  const bool has = in_hand || exam->signers.contains(who());
  must(has || exam->has_text_of(who()) || exam->held_by.contains(who()), {E::not_holder});
  may(!has, {E::not_holder});
}

// Readings once more.

bool Commands::awaits_others(const Exam& exam, bool surely) const {
  if (!surely && exam.children_maybe) return true;
  return std::any_of(exam.mandatory.begin(), exam.mandatory.end(), [&](ExamId child) {
    return surely ? !m.may_be_over(child) : !m.is_over(child);
  });
}

/// Who asks for what, when.
void Commands::may_ask(const Exam& exam, const AskRead& c) {
  must(!exam.parent, {E::wrong_state}, "wrong_answer", "a child has no children");
  const bool finished = c.purpose == Purpose::second_opinion;
  state(exam, finished ? signed_off : reads_or_waits,
        {E::wrong_state, E::not_holder, E::unauthorised});
  if (role() == Role::requester) {
    must(finished, {E::unauthorised, E::wrong_state});
    of_his_house(exam);
  } else if (role() == Role::reader && finished) {
    must(exam.has_text_of(who()) || !m.sharp_, {E::not_holder, E::wrong_state});
    may(!exam.signers.contains(who()), {E::not_holder});
  } else if (role() == Role::reader) {
    must(exam.holder == p.session || !m.sharp_, {E::not_holder, E::wrong_state}, "two_holders",
         "another has it in hand");
    must((exam.may & held) != 0, {E::not_holder, E::wrong_state});
    may((exam.may & ~held) != 0, {E::not_holder, E::wrong_state});
  }
}

void Commands::operator()(const AskRead& c) {
  Exam* exam = named(c.exam);
  if (!exam) {  // what was asked about it has a number all the same
    Model::Door& door = m.doors_[p.door];
    if (out.must.empty() && (!seen || seen->code == E::ok)) ++door.maybe;
    return;
  }
  must(!c.question.empty(), {E::bad_value});
  paragraph(c.question);
  must(c.purpose != Purpose::none, {E::bad_value});
  must(c.purpose != Purpose::region || c.region != Region::unknown, {E::bad_value});
  may_ask(*exam, c);
  must(!c.reader || m.directory_.person(c.reader), {E::unknown_person});
  may(static_cast<bool>(c.reader), {E::not_eligible});
  may(exam->children.size() >= limits::children_count || exam->children_maybe, {E::limit_reached});
  if (!done()) {
    if (undecided()) ++m.doors_[p.door].maybe;
    return;
  }
  Model::Door& door = m.doors_[p.door];
  exam->is_split |= c.purpose == Purpose::region && m.level_ >= Level{12};
  if (!seen && door.maybe > 0) {  // which number it has is not known
    ++door.maybe;
    exam->children_maybe = true;
    return;
  }
  const ExamId next_one = make_exam_id(p.door, door.last + 1);
  const ExamId id = seen ? seen->exam : next_one;
  if (id != next_one && door.maybe == 0) {
    m.fault("wrong_answer", "the door's next exam is " + std::to_string(next_one.value), id);
    return;
  }
  if (door.maybe > 0 && sequence_of(id) > door.last + 1) {
    door.gaps.emplace_back(door.last + 1, sequence_of(id) - 1);
  }
  door.maybe = 0;
  door.last = std::max(door.last, sequence_of(id));
  exam->children.insert(id);
  const bool mandatory =
      c.is_mandatory || c.purpose == Purpose::region || c.purpose == Purpose::supervision;
  if (mandatory) exam->mandatory.insert(id);
  take_child(*exam, id, c);
}

/// An exam of its own, READY at once.
void Commands::take_child(const Exam& parent, ExamId id, const AskRead& c) {
  Exam child;
  child.request = parent.request;
  child.request.key = {};
  if (c.purpose == Purpose::region) child.request.region = c.region;
  child.parent = c.exam;
  child.stopped_maybe = true;
  child.urgency = parent.urgency;
  if (m.level_ >= Level{11} && c.purpose == Purpose::second_opinion)
    child.urgency = std::max(child.urgency, Urgency::p2);
  child.urgency_known = parent.urgency_known;
  child.group = parent.group;
  child.overflow = parent.overflow;
  child.protocol = parent.protocol;
  if (child.protocol && c.skill != Skill::general) child.protocol->skill = c.skill;
  child.protocols = parent.protocols;
  child.received = child.imaged = child.first_image = m.at_;
  child.images = parent.images;
  child.reserved = static_cast<bool>(c.reader);
  child.shunned = parent.held_by;
  for (const auto& [report, author] : parent.authors) child.shunned.insert(author);
  Exam& kept = m.exams_[id] = std::move(child);
  set(id, kept, m.ready_states());
}

// After the report.

void Commands::revised(ExamId id, Exam& exam, const ReviseReport& c) {
  ++exam.finals;
  exam.last_final = m.index_;
  exam.critical_maybe |= !c.critical.empty();
  exam.reports[c.report] = true;
  exam.authors[c.report] = who();
  exam.signers.insert(who());
  const Establishment* e = m.directory_.establishment(exam.request.establishment);
  const bool nobody = !e || e->recipients.empty();
  set(id, exam, nobody ? signed_off : bit(S::validated));
  exam.delivered = m.at_;
  if (nobody) m.due_.emplace(m.at_ + m.directory_.rules.close_after, id);
}

/// T19, T27: each is a version of its own.
void Commands::operator()(const ReviseReport& c) {
  Exam* exam = named(c.exam);
  if (!exam) return;
  must(c.report && is_version(c.kind) && c.kind != ReportKind::final_ && !c.text.empty(),
       {E::bad_value});
  must(c.text.size() <= limits::report_bytes, {E::too_large});
  if (exam->reports.contains(c.report) || exam->authors.contains(c.report)) {
    may(true, {E::wrong_state, E::not_holder});  // sent twice it is one version
    may(m.level_ >= Level{4}, {E::stale});       // or was filed beside the exam by its door
    if (!exam->reports.contains(c.report) && (!seen || seen->code == E::ok)) m.blur(c.exam, *exam);
    return;
  }
  // T59: the reply depends on the regions' texts and authors, which the model does not follow.
  if (exam->is_split && exam->has_text_of(who())) {
    may(true, {E::wrong_state, E::not_holder, E::stale, E::bad_value, E::limit_reached});
    return m.blur(c.exam, *exam);
  }
  state(*exam, signed_off, {E::wrong_state});
  must(!exam->parent, {E::wrong_state}, "wrong_answer", "a child's report is its parent's");
  if (role() == Role::duty_head) {
    must(c.kind == ReportKind::withdrawal, {E::unauthorised});
  } else if (m.sharp_) {
    must(exam->signers.contains(who()), {E::not_holder}, "wrong_answer", "he is not its author");
  } else {
    may(true, {E::not_holder});
  }
  may(true, {E::limit_reached});
  if (c.kind != ReportKind::withdrawal && is_held(*exam, c.revision, c.side_check)) return;
  const bool may_be_gone = (exam->may & ended) != 0;  // then it changed nothing, or all
  if (!seen && out.must.empty() && may_be_gone) return m.blur(c.exam, *exam);
  if (seen ? seen->code == E::ok : out.must.empty()) revised(c.exam, *exam, c);
}

void Commands::operator()(const AckCritical& c) {
  Exam* exam = named(c.exam);
  if (!exam) return;
  of_his_house(*exam);
  must(exam->critical || exam->critical_maybe, {E::wrong_state}, "wrong_answer",
       "it has no critical result");
  may(!exam->critical, {E::wrong_state});
  may((exam->may & ended) != 0, {E::unknown_exam, E::wrong_state});
}

/// Which tasks are open is a matter of times, which the words leave to the directory.
void Commands::operator()(const CloseTask& c) {
  // A parked report is a task even if its exam never existed, and the model does not follow those.
  if (c.task == TaskKind::settle_late && !m.find(c.exam)) return void(out.predicted = false);
  Exam* exam = named(c.exam);
  if (!exam) return;
  reasoned(c.reason);
  may(true, {E::wrong_state, E::unauthorised});
  if (c.task == TaskKind::review_change || c.task == TaskKind::ack_change) {
    shown(*exam, c.revision);
    exam->has_late_text = false;  // it may have been referred to the regulators
    if (exam->patient_changed) resend(c.exam, *exam, false);
  }
  constexpr std::array with_items = {TaskKind::images_after_report, TaskKind::ai_result,
                                     TaskKind::settle_late, TaskKind::unsent_revision};
  may(m.level_ >= Level{13} && std::ranges::contains(with_items, c.task), {E::stale});  // T76
  if (c.task == TaskKind::images_after_report) resend_for_images(c.exam, *exam);
  may((exam->may & ended) != 0, {E::unknown_exam});
  must(c.task != TaskKind::critical_result || exam->critical || exam->critical_maybe,
       {E::wrong_state});
  if (c.task == TaskKind::stale_exam && (exam->may & bit(S::validated)) != 0) {
    m.go(c.exam, *exam, static_cast<States>(exam->may | bit(S::closed)));
  }
  if (c.task == TaskKind::hand_over) {
    must(is_to_hand_over(*exam), {E::wrong_state}, "wrong_answer", "it is not to be handed over");
    must(role() == Role::duty_head, {E::unauthorised, E::wrong_state});
    if (!seen) exam->handed_maybe = true;
    if (seen && seen->code == E::ok) exam->handed = true;
  }
  must(c.task != TaskKind::images_after_report && c.task != TaskKind::new_report ? true
                                                                                 : exam->finals > 0,
       {E::wrong_state});
}

// T31.

/// One exam, whatever came first: what the order had become is joined to it.
void Commands::joined(ExamId id, Exam& exam, const LinkOrder& c) {
  const auto known = m.orders_.find(c.key);
  Model::Order linked{id, {}, {}, true};
  if (known != m.orders_.end()) {
    linked.request = known->second.request;
    linked.message = known->second.message;
    linked.known = known->second.known;
    Exam* own = known->second.exam ? m.find(known->second.exam) : nullptr;
    if (own) exam.vital_maybe |= own->vital_maybe;
    if (own && !own->blurred) {
      const Request& r = own->request;
      if (exam.request.region == Region::unknown) exam.request.region = r.region;
      if (exam.request.age_class == AgeClass::unknown) exam.request.age_class = r.age_class;
      if (r.patient_key) exam.request.patient_key = r.patient_key;
      cancelled(known->second.exam, *own);
    } else if (!own) {
      linked.known = false;
    }
  }
  m.orders_.erase(exam.request.key);
  exam.request.key = c.key;
  exam.phoned = false;
  exam.phoned_maybe = m.level_ >= Level{10};
  exam.stopped_maybe = true;
  m.patients_[exam.request.patient_key].insert(c.key);
  m.orders_[c.key] = std::move(linked);
  resend(id, exam, true);
}

void Commands::operator()(const LinkOrder& c) {
  if (c.same) {  // which of the two goes on as what, a person decides
    out.predicted = false;
    if (seen && seen->code != E::ok) return;
    for (const ExamId id : {c.exam, c.same}) {
      Exam* one = m.find(id);
      if (one) m.blur(id, *one);
      if (one && m.level_ >= Level{10}) m.stop_following_order(one->request.key);  // it may move
    }
    return;
  }
  // From level 10 on, a closed exam is reopened, and is then not followed, as after Reopen.
  Exam* closed = m.level_ >= Level{10} ? m.find(c.exam) : nullptr;
  if (closed && (closed->may & bit(S::closed)) != 0) m.blur(c.exam, *closed);
  Exam* exam = named(c.exam);
  if (!exam) {
    const bool may_be_linked = m.find(c.exam) && (!seen || seen->code == E::ok);
    if (may_be_linked) m.stop_following_order(c.key);
    return;
  }
  must(!c.key.number.empty() && c.key.legal_entity == exam->request.key.legal_entity,
       {E::bad_value});
  if (exam->request.key == c.key) return may((exam->may & ended) != 0, {E::unknown_exam});
  state(*exam, everything & ~bits(S::refused, S::cancelled), {E::wrong_state});
  must(exam->phoned || exam->phoned_maybe, {E::wrong_state}, "wrong_answer", "it has its order");
  may(exam->phoned_maybe, {E::wrong_state});
  may((exam->may & ended) != 0, {E::unknown_exam, E::wrong_state});
  if (const auto order = m.orders_.find(c.key); order != m.orders_.end()) {
    const Exam* own = order->second.exam ? m.find(order->second.exam) : nullptr;
    constexpr States early = bits(S::requested, S::in_regulation, S::needs_info);
    const States now = own ? own->stages() : everything;
    const bool is_awaited = m.level_ >= Level{10} && (exam->may & signed_off) != 0;
    // From level 10, an order that is suspected of being this exam's can have its protocol.
    const States unsigned_joinable = m.level_ >= Level{10} ? before_images : early;
    const States joinable =
        is_awaited ? before_images | bit(S::acquiring) | waits : unsigned_joinable;
    must((now & joinable) != 0, {E::wrong_state}, "wrong_answer", "the order is an exam already");
    may((now & ~early) != 0, {E::wrong_state});
    const PatientKey his = own ? own->request.patient_key : PatientKey{};
    const bool is_unsure = !own || own->blurred || exam->blurred;  // whose they are by now
    const bool may_be_others = is_unsure || (his && his != exam->request.patient_key);
    may(may_be_others && m.level_ >= Level{3}, {E::other_patient});
  }
  if (undecided()) m.stop_following_order(c.key);
  if (done()) joined(c.exam, *exam, c);
}

}  // namespace vigie::linear
