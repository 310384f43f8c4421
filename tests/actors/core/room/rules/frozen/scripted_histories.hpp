// Scripted histories (history.hpp) for the rules that random ones do not reach: full lists, and
// coincidences of several exams. Like the others, they only feed the hash.
#pragma once

#include "actors/core/room/rules/imaging.hpp"
#include "tests/actors/core/room/rules/frozen/hospital_steps.hpp"
#include "tests/actors/core/room/rules/frozen/local_steps.hpp"

namespace vigie::room::test::frozen {

inline constexpr char durand[] =
    "vigie-sealed 1\nid.birth_name=DURAND\nid.given=Anne\nid.birth_date=19510423\n";

/// @param patient The patient number; 0: none.
inline Request ct_order(const std::string& number, std::uint64_t patient = 1) {
  Request order;
  order.key = {{timone.value}, "RIS", number};
  order.establishment = timone;
  order.modality = Modality::ct;
  order.accessions = {number};
  order.patient_key = {0, patient};
  order.sealed = durand + (patient ? "id.ipp=70010" + std::to_string(patient) + '\n' : "");
  return order;
}
inline NoteStudy study_of(const History& h, const Request& order) {
  return {timone,
          "1.2.3",
          order.key.number,
          order.sealed,
          {},
          order.patient_key,
          StudyState::quiet,
          20,
          Modality::ct,
          {},
          {},
          h.state().scalars().index};
}
inline NoteFinding finding_of(const Request& order, Verdict verdict = Verdict::positive) {
  return {timone, order.key.number, {}, order.sealed, "triage", "1", "bleed", verdict};
}
inline Epoch epoch_of(const History& h, ExamId id) {
  const Exam* exam = h.state().exams().find(id);
  return exam ? exam->epoch : Epoch{};
}

inline ExamId accept_order(History& h, const Request& order, Urgency urgency = Urgency::p2) {
  const ExamId id = h.send(p_assistant, Submit{{order}, h.numbered("M", 999)}).exam;
  h.send(p_regulator, Claim{id});
  h.send(p_regulator, Accept{id, "R", "TDM v1", urgency});
  return id;
}
inline ExamId start_reading(History& h, ExamId id, PersonId reader = p_anne) {
  h.send(p_regulator, AcquisitionComplete{{id, {}}, {}, {}, 20, true});
  h.send(reader, SetReader{ReaderMode::free, AcceptMode::automatic});
  return id;
}
inline ExamId sign_report(History& h, ExamId id, PersonId reader = p_anne) {
  start_reading(h, id, reader);
  h.send(reader, Sign{id, epoch_of(h, id), {1 + h.below(1'000'000)}, "normal"});
  h.send(a_node, DeliveryResult{id, {1}, 0, DeliveryOutcome::acked, "AA"});
  return id;
}
inline ArchivedExam wait_for_closing(History& h, ExamId id) {
  if (const Exam* exam = h.state().exams().find(id)) {
    for (const Task& task : std::vector(exam->tasks))
      h.send(p_head, CloseTask{id, task.kind, "done"});
  }
  h.now = h.now + 13_h;
  h.send(a_node, Tick{});
  return h.archive.empty() ? ArchivedExam{} : h.archive.back();
}

inline void fill_reports_and_children(History& h) {
  const ExamId id = sign_report(h, accept_order(h, ct_order("A")));
  for (std::uint64_t report = 1; report <= 36; ++report) {
    const ReportKind kind = report % 2 ? ReportKind::withdrawal : ReportKind::correction;
    h.send(p_anne, ReviseReport{id, {report}, kind, "text"});
  }
}

inline void fill_unmatched_results(History& h) {
  for (int i = 0; i < 514; ++i)
    h.send(a_node, finding_of(ct_order(std::to_string(i)), Verdict::negative));
  h.send(a_node, finding_of(ct_order("A")));
}

inline void fill_aliases(History& h) {
  const std::vector<std::string> payloads(8, std::string(4000, 'x'));
  for (std::uint64_t i = 0; i < 70; ++i)
    h.send(a_node, Remember{{timone, MemoKind::alias, {1, i}}, payloads, i % 2 ? "admitted" : ""});
}

inline void take_post_of_absent_reader(History& h) {
  for (int i = 0; i < 6; ++i) {
    for (const PersonId reader : {p_mia, p_pia}) {
      h.log_in(reader);
      const Session* session = h.session_of(reader);
      if (session) h.send(a_node, ReaderContact{session->id, session->incarnation, false});
    }
  }
}

inline void remove_patient_number_of_family(History& h) {
  const ExamId id = start_reading(h, accept_order(h, ct_order("A")));
  h.send(p_anne, AskRead{id, Purpose::opinion, {}, {}, {}, false, "question"});
  Request order = ct_order("A", 0);
  order.sealed += "pid=PID|||251046912300112^^^^INS\nid.by_record=1\n";
  h.send(a_node, Amend{order, "M", true, 0, {Impact::stop, Concerns::of(Concern::patient), true}});
}

inline void merge_after_order_number_is_reused(History& h) {
  const Request first = ct_order("A");
  const ArchivedExam closed = wait_for_closing(h, sign_report(h, accept_order(h, first)));
  accept_order(h, ct_order("A", 2));
  const Amend merge{
      ct_order("A", 3), "M", true, hash_of(first.sealed).low, {Impact::inform, {}, true}};
  h.send(a_node, AmendClosed{closed.exam, merge, closed.bytes, closed.index});
  h.send(a_node, Amend{ct_order("A", 4), "M", true, hash_of(merge.request.sealed).low});
}

inline void share_study(History& h) {
  Request phoned = ct_order("C", 0), other = ct_order("B", 2);
  phoned.flags = ExamFlag::phoned;
  other.sealed += "pid=PID|||700102\n";  // without an issuer, so it may be mistyped
  accept_order(h, ct_order("A"));
  accept_order(h, phoned);
  h.send(p_gateway, study_of(h, ct_order("A")));
  h.send(a_node, finding_of(ct_order("A")));
  h.send(p_regulator,
         SettleStudy{accept_order(h, other), timone, "1.2.3", StudyAction::link, "reason"});
}

inline void link_study_of_misnamed_patient(History& h) {
  const ExamId id = accept_order(h, ct_order("A"));
  Request scanned = ct_order("A", 9);
  scanned.sealed = "vigie-sealed 1\nid.birth_name=MARTIN\nid.birth_date=19800101\nid.ipp=9\n";
  h.send(p_gateway, study_of(h, scanned));
  h.send(p_regulator, SettleStudy{id, timone, "1.2.3", StudyAction::link, "reason"});
  h.send(a_node, finding_of(scanned));
}

inline void fill_findings(History& h) {
  accept_order(h, ct_order("A"));
  NoteFinding finding = finding_of(ct_order("A"));
  for (int i = 0; i < 40; ++i) {
    finding.finding = "code" + std::to_string(i);
    h.send(a_node, finding);
  }
}

inline void repeat_finding_of_closed_exam(History& h) {
  const ArchivedExam closed = wait_for_closing(h, sign_report(h, accept_order(h, ct_order("A"))));
  NoteFinding finding = finding_of(ct_order("A"));
  h.send(a_node, finding);
  finding.record = closed.bytes;
  h.send(a_node, finding);
}

inline void settle_reports_of_closed_exam(History& h) {
  const ArchivedExam closed = wait_for_closing(h, sign_report(h, accept_order(h, ct_order("A"))));
  const ExamId id = closed.exam;
  for (const std::uint64_t report : {1u, 2u}) h.send(p_mia, Sign{id, {}, {report}, "late"});
  for (const bool adopts : {true, false, false}) h.send(p_head, SettleLate{id, {1}, adopts});
  h.send(p_head, CloseTask{id, TaskKind::settle_late, "reason"});
  h.send(a_node, FileReport{p_mia, h.now, Sign{id, {}, {3}, "forwarded"}});
  h.send(a_node, Reopen{id, "reason", closed.bytes});
}

/// The exam then has a preliminary and a late report with one id.
inline void repeat_supervised_signature_late(History& h) {
  const ExamId id = start_reading(h, accept_order(h, ct_order("A")), p_bruno);
  const Sign sign{id, epoch_of(h, id), {1}, "normal"};
  h.send(p_bruno, sign);
  h.send(p_head, TakeOver{id, "reason"});
  h.send(p_bruno, sign);
  h.send(a_node, FileReport{p_bruno, h.now, sign});
  h.send(p_head, SettleLate{id, {1}, false});
}

inline void unlink_locally_while_exam_closes(History& h) {
  const ExamId id = accept_order(h, ct_order("A"));
  h.send(p_gateway, study_of(h, ct_order("A")));
  open_local_room(h);
  h.is_local = true;
  const ExamId copy =
      h.send(p_regulator, ReadHere{id, "reason", record_for_local(h.shared.state(), id)}).exam;
  h.send(p_regulator, SettleStudy{copy, timone, "1.2.3", StudyAction::unlink, "reason"});
  sign_report(h, copy, p_mia);
  h.is_local = false;
  const ArchivedExam closed = wait_for_closing(h, sign_report(h, id));
  return_exam(h, copy);
  h.send(a_node, Reopen{id, "reason", closed.bytes});
}

inline void interrupt_reading(History& h) {
  const ExamId id = h.send(a_node, Submit{{ct_order("A")}, "M"}).exam;
  h.send(p_regulator, Claim{id});
  h.send(p_regulator, AskInfo{id, "question"});
  h.send(p_head, Bypass{id, "reason"});
  start_reading(h, id);
  h.send(p_requester, ProvideInfo{{id, {}}, "answer"});
  const ExamId vital = start_reading(h, accept_order(h, ct_order("B", 2), Urgency::p0));
  h.send(p_anne, Suspend{id, epoch_of(h, id)});
  h.send(p_head, SetUrgency{{id, {}}, Urgency::p1, "reason"});
  const FileReport overtaken{p_anne, h.now, Preliminary{vital, epoch_of(h, vital), {1}, "first"}};
  h.now = h.now + 1_min;
  sign_report(h, vital);
  h.send(a_node, overtaken);
}

/// The verdicts of messages/identity decide whose a study is, so they belong to the level.
inline void compare_patients(History& h) {
  std::vector<Request> orders(80);
  for (Request& order : orders) set_any_patient(h, order);
  for (const Request& one : orders) {
    for (const Request& other : orders)
      h.mix(match_of(h.state(), one.sealed, other.sealed, h.one_in(2)));
  }
}

inline constexpr std::array rare_cases = {fill_reports_and_children,
                                          fill_unmatched_results,
                                          fill_aliases,
                                          fill_findings,
                                          take_post_of_absent_reader,
                                          remove_patient_number_of_family,
                                          merge_after_order_number_is_reused,
                                          share_study,
                                          link_study_of_misnamed_patient,
                                          repeat_finding_of_closed_exam,
                                          settle_reports_of_closed_exam,
                                          repeat_supervised_signature_late,
                                          unlink_locally_while_exam_closes,
                                          interrupt_reading,
                                          compare_patients};

inline Directory directory_with_pacs() {
  Directory d = directory();
  std::ranges::find(d.establishments, timone, &Establishment::id)->images_from_pacs = true;
  return d;
}

inline History run_script(void (*script)(History&), const Directory& d, Level level,
                          std::uint64_t hash) {
  History h(level, 1);
  h.hash = hash;
  h.send(a_node, ApplyDirectory{d});
  h.send(a_node, SetLevel{level});
  h.send(p_head, TakeDuty{});
  script(h);
  return h;
}

inline std::uint64_t scripted_histories(Level level) {
  std::uint64_t hash = 0;
  for (const auto script : rare_cases)
    hash = run_script(script, directory_with_pacs(), level, hash).hash;
  return hash;
}

}  // namespace vigie::room::test::frozen
