#include "actors/core/room/invariants.hpp"

#include <algorithm>
#include <map>

#include "actors/core/room/idle.hpp"
#include "actors/core/room/rules/children.hpp"
#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/rules/late_reports.hpp"
#include "actors/core/room/rules/lost_centres.hpp"
#include "actors/core/room/rules/recalls.hpp"

namespace vigie::room {
namespace {

struct Check {
  const Room& room;
  std::vector<std::string> found;

  void expect(bool holds, const char* what, const Exam& exam) {
    if (holds) return;
    found.push_back(std::string(what) + " exam=" + exam_number(room.directory(), exam.id) +
                    " state=" + std::string(name_of(exam.state)) +
                    " index=" + std::to_string(room.applied().value));
  }
};

void check_derived_tasks(Check& check, const Exam& e) {
  const State& state = check.room.state();
  const bool is_marked = has(e.flags, ExamFlag::centre_lost);
  const bool is_needed = levels::opens_phone_task(check.room.level()) && is_stranded(state, e);
  const bool is_spared = is_needed && levels::knows_idle_exams(check.room.level()) &&
                         idle_since(state, state.directory(), e, state.scalars().at);
  check.expect(is_marked == is_needed || is_spared,
               "an urgent exam without images has had its phone task while its centre is lost", e);
  check.expect(is_marked || !has_task(e, TaskKind::phone_hospital),
               "a phone task closes when it no longer applies", e);
  const bool is_disputed =
      levels::opens_late_report_task(check.room.level()) && has_disputed_report(state, e);
  check.expect(is_disputed == has_task(e, TaskKind::settle_late),
               "a late report beside another reader's signed one is a task", e);
}

void check_studies(Check& check, const Exam& e) {
  const State& state = check.room.state();
  const Imaging& imaging = e.imaging;
  check.expect(imaging.studies.size() <= limits::studies_count &&
                   imaging.priors.size() <= limits::priors_count &&
                   e.messages.size() <= limits::messages_count,
               "I19 an exam's studies, priors and messages are bounded", e);
  for (const Study& study : imaging.studies) {
    const bool is_theirs = study.second.empty() && keeps_patient_of(state, e, study);
    check.expect(study.linked_by || is_theirs, "I23 only a regulator links a study in doubt", e);
    check.expect(!std::ranges::contains(imaging.rejected, study.uid),
                 "I23 a rejected study is not linked", e);
    const bool is_early =
        imaging.is_complete && stage_of(e) < ExamState::ready && study.state == StudyState::growing;
    check.expect(!is_early, "I23 a growing study does not complete an exam", e);
    const Unmatched* record = state.unmatched().find(study_key(e.request.establishment, study.uid));
    check.expect(!record || record->status == UnmatchedStatus::closed,
                 "I23 a linked study does not wait for an exam", e);
    const auto numbered = state.exams_numbered(e.request.establishment, {}, study.uid);
    check.expect(std::ranges::count(numbered, e.id) == 1, "a linked study is in the index", e);
  }
  bool has_doubt = false, has_offer = false;
  for (const Bits128& key : state.unmatched_of(e.request.establishment)) {
    const Unmatched& record = *state.unmatched().find(key);
    has_doubt |= record.exam == e.id && record.status == UnmatchedStatus::doubt;
    has_offer |= record.exam == e.id && record.status == UnmatchedStatus::offered;
    if (record.exam != e.id || !is_shared(record)) continue;
    check.expect(!linked_study(e, record.study.uid) &&
                     !exams_linked_to(state, record.hospital, record.study.uid).empty(),
                 "I23 a shared offer is of another exam's study", e);
  }
  check.expect(e.state == ExamState::acquiring || !has_task(e, TaskKind::images_stalled),
               "T10 only an exam that waits for images is stalled", e);
  check.expect(has_doubt == has_task(e, TaskKind::study_identity) &&
                   has_offer == has_task(e, TaskKind::study_offered),
               "I23 a study in doubt or on offer is a task", e);
}

void check_local_facts(Check& check, const Exam& e) {
  const std::uint64_t room = check.room.state().local_room();
  check.expect(e.local.room == room && (!room || is_local_exam(e.id)), "T35 an exam knows its room",
               e);
  check.expect(room || !has(e.flags, ExamFlag::moved | ExamFlag::goes_preliminary),
               "T40 the shared room sends final reports", e);
  if (!has(e.flags, ExamFlag::moved)) return;
  const bool is_pending =
      std::ranges::contains(e.deliveries, DeliveryState::pending, &Delivery::state);
  check.expect((e.state == ExamState::held || !is_open(e)) && !is_pending,
               "T39 a moved exam is neither offered nor delivered", e);
}

void check_stops(Check& check, const Exam& e) {
  const bool is_unacked = has(e.flags, ExamFlag::unacked_change);
  check.expect(e.stops.unacked.empty() || is_unacked, "T44 an unacknowledged stop is flagged", e);
  check.expect(!e.late_text.is_only_change || is_unacked, "T56 late text is flagged", e);
  check.expect(stage_of(e) < ExamState::ready || e.late_text == LateText{},
               "T56 late text ends with the acquisition", e);
  check.expect(!e.late_text.is_referred || has_task(e, TaskKind::review_change),
               "T56 referred text is a task", e);
  const bool is_under_way = stage_of(e) >= ExamState::protocolled && !is_ended_unread(e.state);
  check.expect(!is_under_way || e.stops.unreviewed.empty() || has_task(e, TaskKind::review_change),
               "T44 after the protocol, an unreviewed stop is a task", e);
}

/// An announced exam is only listed. It is admitted or refused once it is ordered.
bool is_outside_waiting_room(const Exam& e) {
  if (e.state == ExamState::refused) return true;
  const bool is_dormant = e.state == ExamState::held || e.state == ExamState::cancelled;
  return is_dormant && has(e.flags, ExamFlag::announced);
}

void check_texts(Check& check, const Exam& e) {
  if (!levels::binds_texts(check.room.level())) {
    const auto has_basis = [](const Report& text) { return text.basis.is_set; };
    return check.expect(e.orders.empty() && std::ranges::none_of(e.reports, has_basis),
                        "T73 no basis exists below level 13, which would not update it", e);
  }
  for (const Report& text : e.reports)
    check.expect(text.basis.is_set || text.kind == ReportKind::late, "T73 a text has its basis", e);
  for (const Delivery& row : e.deliveries) {
    check.expect(row.state != DeliveryState::pending || !is_outdated_row(e, row),
                 "I32 no outdated text is pending", e);
  }
  check.expect(!awaits_confirmation(e) || has_task(e, TaskKind::ack_change),
               "T74 an outdated report is a task", e);
}

void check_exam(Check& check, const Exam& e) {
  check_stops(check, e);
  check_texts(check, e);
  check_studies(check, e);
  check_derived_tasks(check, e);
  check_local_facts(check, e);
  const State& state = check.room.state();
  const bool given = is_in_hand(e.state) || e.state == ExamState::offered;
  const Session* holder = state.sessions().find(e.reader_session);
  if (e.submission.since) {
    check.expect(e.state == ExamState::preliminary && has_open_mandatory(state, e),
                 "T60 a submitted report waits for a reading", e);
    check.expect(!holder || holder->exam != e.id, "T60 the author of a submitted report is free",
                 e);
  } else if (given) {
    check.expect(holder && holder->live && holder->exam == e.id,
                 "I9 an assigned exam is in its reader's hand", e);
    check.expect(e.epoch.index != 0 && e.epoch.index <= check.room.applied().value,
                 "I10 an assignment has an epoch", e);
    check.expect(!e.decisions.empty(), "D4 an assignment has a decision", e);
  }
  check.expect(e.state != ExamState::offered || static_cast<bool>(e.offered_until),
               "an offer has a deadline", e);
  const ExamState stage = stage_of(e);
  const bool needs_protocol = stage >= ExamState::protocolled && stage < ExamState::refused;
  check.expect(!needs_protocol || !e.protocol.empty() || has(e.flags, ExamFlag::bypassed),
               "F3 nothing is read before it has a protocol", e);
  check.expect(
      e.state != ExamState::suspended || (holder && holder->live && holder->suspended == e.id),
      "T24 what is set aside is its reader's", e);
  check.expect((e.state == ExamState::held) == (e.held_from != ExamState::none),
               "T22 what is on hold knows where it goes on", e);
  check.expect(e.request.modality != Modality::us || is_outside_waiting_room(e),
               "O5 ultrasound never enters the waiting room", e);
  const auto finals = std::count_if(e.reports.begin(), e.reports.end(),
                                    [](const Report& r) { return r.kind == ReportKind::final_; });
  check.expect(!is_final(e.state) || finals >= 1, "I8 a validated exam has its report", e);
  check.expect(is_final(e.state) || finals == 0, "I11 no final report before validation", e);
  if (e.parent) {
    check.expect(e.purpose != Purpose::none, "a child has a purpose", e);
    return;  // it came by no order
  }
  // Its key may have passed to a call, which drops the key when it is linked to its written order.
  const bool may_lose_key = e.reason == joined_reason || has(e.flags, ExamFlag::phoned);
  if (may_lose_key && is_ended_unread(e.state) && !state.orders().contains(e.id)) return;
  const OrderRecord* order = state.order_of(order_hash(e.request.key));
  check.expect(order != nullptr, "I8 an exam has its order key", e);
  check.expect(!order || order->exam == e.id || order->generation > e.generation,
               "I8 one open exam per order key", e);
}

}  // namespace

std::vector<std::string> violations(const Room& room) {
  Check check{room, {}};
  const State& state = room.state();
  for (const auto& [id, slot] : state.exams().slots()) check_exam(check, slot.record);
  for (const auto& [key, slot] : state.unmatched().slots()) {
    if (is_candidate(slot.record) && !state.exams().find(slot.record.exam)) {
      check.found.push_back("I23 a study waits for a decision on an exam that has left");
    }
  }
  std::map<ExamId, int> hands;
  for (const auto& [id, slot] : state.sessions().slots()) {
    const Session& s = slot.record;
    if (const Exam* aside = state.exams().find(s.suspended); s.suspended) {
      if (!aside || aside->reader_session != s.id || aside->state != ExamState::suspended) {
        check.found.push_back("T24 a reader has set aside what is not his, session=" +
                              std::to_string(id.value));
      }
    }
    if ((s.missed_offer || s.is_set_away) && s.mode != ReaderMode::away) {
      check.found.push_back("T13 only a paused reader has a missed offer, session=" +
                            std::to_string(id.value));
    }
    if (!s.exam) continue;
    const Exam* exam = state.exams().find(s.exam);
    if (!exam || exam->reader_session != s.id) {
      check.found.push_back("I9 a reader holds what is not his, session=" +
                            std::to_string(id.value));
    } else if (++hands[s.exam] > 1) {
      check.expect(false, "I9 two readers hold one exam", *exam);
    }
  }
  const std::uint64_t accounted =
      state.exams().size() + state.scalars().archived + state.scalars().local.removed;
  if (accounted != state.scalars().submitted + state.scalars().reopened)
    check.found.push_back("I8 an exam is unaccounted for");
  if (state.digest() != state.recomputed_digest()) {
    check.found.push_back("I5 the digest is not that of the records");
  }
  return check.found;
}

}  // namespace vigie::room
