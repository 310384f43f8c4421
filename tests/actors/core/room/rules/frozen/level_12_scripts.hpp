// Scripted histories (scripted_histories.hpp) for the rules of level 12 that chance does not reach.
#pragma once

#include "tests/actors/core/room/rules/frozen/level_12_steps.hpp"
#include "tests/actors/core/room/rules/frozen/scripted_histories.hpp"

namespace vigie::room::test::frozen {

inline ExamId place_order(History& h, const Request& order) {
  return h.send(a_node, Submit{{order}, "M" + order.key.number}).exam;
}
/// Commands then go to the local room.
inline ExamId continue_alone(History& h, ExamId id) {
  open_local_room(h);
  h.is_local = true;
  return h.send(p_regulator, ReadHere{id, "reason", record_for_local(h.shared.state(), id)}).exam;
}
inline ExamId newest_child(const History& h, ExamId id) {
  const Exam* exam = h.state().exams().find(id);
  return exam && !exam->children.empty() ? exam->children.back() : ExamId{};
}
inline void return_all_exams(History& h) {
  h.is_local = false;
  for (const ExamId id : exam_ids(h.local->state())) return_exam(h, id);
}

inline void join_announced_ultrasound(History& h) {
  Request phoned = ct_order("A"), written = ct_order("B");
  phoned.flags = ExamFlag::phoned;
  phoned.modality = Modality::unknown;
  written.flags = ExamFlag::announced;
  written.modality = Modality::us;
  h.send(p_assistant, LinkOrder{h.send(p_assistant, Submit{{phoned}, "M"}).exam, written.key,
                                place_order(h, written)});
}

inline void confirm_identity(History& h) {
  Request order = ct_order("A");
  const ExamId id = accept_order(h, order);
  order.flags = ExamFlag::other_patient;
  for (const char* line : {"text=1\n", "sent.proposed=MARTIN\n"}) {
    order.sealed += line;
    h.send(a_node, Amend{order, line, false, 0, {Impact::stop, Concerns::of(Concern::patient)}});
    for (const std::uint32_t revision : {1u, 0u})
      h.send(p_regulator, CloseTask{id, TaskKind::identity, "reason", revision, true});
  }
}

inline void compare_stays(History& h) {
  std::vector<std::string> payloads;
  for (const char* name : {durand, "vigie-sealed 1\nid.birth_name=INCONNU\n"}) {
    for (const std::string number : {"V1", "V2"}) {
      const std::string start = name + ("id.visit=" + number) + "\npid=PID" + std::string(18, '|');
      const std::string visit = "\npv1=PV1" + std::string(19, '|') + number;
      for (const std::string& end : {number, visit, "V1" + visit})
        payloads.push_back(start + end + '\n');
    }
  }
  for (const std::string& one : payloads) {
    for (const std::string& other : payloads)
      h.mix(match_of(h.state(), one, other, false), match_of(h.state(), one, other, true));
  }
}

inline void fill_memo_pools(History& h) {
  const std::vector<std::string> payloads(8, std::string(16'000, 'x'));
  for (std::uint64_t i = 0; i < 290; ++i)
    h.send(a_node, Remember{{timone, MemoKind::patient, {1, i}}, payloads, i < 20 ? "spare" : ""});
  h.send(a_node, lost_history(edouard));
}

inline void fill_deferrals_and_texts(History& h) {
  const ExamId id = sign_report(h, accept_order(h, ct_order("A")));
  for (std::uint32_t i = 1; i <= 32; ++i) {
    const std::string name = "name" + std::to_string(i);
    h.send(p_head, DeferWait{id, name, 30 - i % 30, "reason"});
    h.send(p_anne, ReviseReport{id, {i}, ReportKind::addendum, name, name});
    if (i == 1) h.send(p_requester, AckCritical{{id, {}}});
  }
  h.send(p_anne, ReviseReport{id, {99}, ReportKind::withdrawal, "wrong patient"});
}

inline void fill_messages_in_both_rooms(History& h) {
  const ExamId id = accept_order(h, ct_order("A"));
  for (std::uint64_t i = 1; i <= 64; ++i) {
    if (i == 64) {
      h.send(p_requester, PostMessage{continue_alone(h, id), {99}, Role::regulator, "local"});
      h.is_local = false;
    }
    h.send(p_requester, PostMessage{id, {i}, Role::regulator, "shared"});
    h.send(p_regulator, ReadMessages{id, {i}});
  }
  return_all_exams(h);
}

inline void outlive_shifts(History& h) {
  const auto shift = [&](Millis length) {
    const UtcTime minute{h.now.value / 60'000 * 60'000};
    return Shift{p_anne, bordeaux, minute, minute + length};
  };
  for (const int days : {364, 2, 400}) {
    h.send(p_head, SetShift{{}, shift(1_h), "reason"});
    h.now = h.now + 24_h * days;
  }
  Shift other = shift(1_h);
  other.person = p_bruno;
  for (const Millis length : {24_h * -400, 1_h})
    h.send(p_head, PublishRoster{h.state().directory().version, {}, {shift(length), other}});
}

inline void leave_exam_idle(History& h) {
  accept_order(h, ct_order("A"), Urgency::p1);
  h.now = h.now + 24_h * 8;
  h.send(a_node, Tick{});
  h.send(a_node, SiteContact{marseille, {1}, false});
  h.send(a_node, ClockCorrection{24_h * -8, h.now, {}});
}

inline void hand_over_cut_list(History& h) {
  accept_order(h, ct_order("A"), Urgency::p1);
  h.now = h.now + 24_h * 8;
  for (std::uint64_t i = 2; i <= 1001; ++i) {
    Request order = ct_order(std::to_string(i), i);
    order.sealed.clear();
    Submit submit{{order}, order.key.number};
    if (i == 500)
      submit.assessments = {
          {.impact = Impact::quiet, .sets_vital_cue = true, .vital_cue = VitalCue::procedure}};
    h.send(a_node, submit);
  }
  const std::uint32_t duty = h.state().scalars().duty.number;
  h.log_in(p_head_2);
  h.send(p_head, OfferDuty{duty, p_head_2});
  const ExamId first_unseen = h.send(p_head_2, TakeDuty{duty, p_head, {}}).exam;
  h.send(p_head_2, TakeDuty{duty, p_head, {first_unseen}});
}

/// Whether an injection is planned, and which hazards then stop the scan, depends on free text.
inline void word_injections(History& h) {
  for (std::uint64_t i = 1; i <= 40; ++i) {
    Request order = ct_order(std::to_string(i), i);
    order.procedure = h.one_of({"TDM", "Angioscanner", "TDM avec injection", "TDM sans injection"});
    const ExamId id = place_order(h, order);
    h.send(p_regulator, Claim{id});
    h.send(
        p_regulator,
        Accept{
            id, "R", h.one_of({"TDM v1", "NEURO v1"}), Urgency::p2, {}, {}, any_instructions(h)});
    for (const auto step : {report_hazard, instruct_hospital, instruct_hospital}) {
      if (const Exam* exam = h.state().exams().find(id)) step(h, Exam(*exam));
    }
  }
}

inline void delete_reported_images(History& h) {
  const ExamId id = accept_order(h, ct_order("A"));
  h.send(p_gateway, study_of(h, ct_order("A")));
  h.send(p_head, SettleStudy{sign_report(h, id), timone, "1.2.3", StudyAction::unlink, "reason"});
}

inline void pause_running_scans(History& h) {
  for (const Urgency urgency : {Urgency::p1, Urgency::p2}) {
    const Request order = ct_order(h.numbered("A", 999), static_cast<std::uint64_t>(urgency));
    const ExamRef exam{accept_order(h, order, urgency), {}};
    h.send(a_node, AcquisitionStarted{exam});
    NoteStudy study = study_of(h, order);
    study.study = h.numbered("1.2.", 999);
    h.send(p_gateway, study);
    h.send(p_head, SetUrgency{exam, Urgency::p0, "reason"});
    h.send(a_node, AcquisitionComplete{exam, {}, {}, 20});
  }
}

inline void skip_regulation(History& h) {
  const Assessment vital{
      .impact = Impact::quiet, .sets_vital_cue = true, .vital_cue = VitalCue::procedure};
  const ExamId id = h.send(a_node, Submit{{ct_order("A")}, "A", {}, {vital}}).exam;
  h.send(p_head, Bypass{id, "reason"});
  Request standing = ct_order("B", 2);
  standing.modality = Modality::cr;
  standing.protocol = "RX v1";
  h.send(a_node, Submit{{standing}, "B", {}, {vital}});
}

inline void extend_scan(History& h) {
  Request order = ct_order("A");
  const ExamId id = accept_order(h, order);
  order.sealed += "lactate=9\n";
  const auto lactate = HazardTopics::of(HazardTopic::critical_analyte);
  h.send(a_node, Amend{order, "M", false, 0, {.impact = Impact::inform, .new_hazards = lactate}});
  start_reading(h, id);
  h.send(p_anne, WantImages{id, epoch_of(h, id), "late phase"});
  h.send(p_regulator, ReviseProtocol{id, "NEURO v1", "reason"});
}

/// A feed's acknowledgement is enough for a revision, unless that withdraws the injection.
inline void receive_revisions(History& h) {
  h.send(a_node, NoteLinks{{{"timone-ris", {timone}, true}}});
  const ExamId id = accept_order(h, ct_order("A"));
  for (const char* instructions : {"prone", "sans injection"}) {
    h.send(p_regulator, ReviseProtocol{id, "TDM v1", "reason", instructions});
    const Exam* exam = h.state().exams().find(id);
    if (!exam) return;
    for (const Delivery& row : std::vector(exam->deliveries))
      h.send(a_node, DeliveryResult{id, row.version, row.recipient, DeliveryOutcome::acked, "AA"});
  }
  start_reading(h, id);
  h.send(p_technologist, AckInstructions{{id, {}}});
}

inline void cancel_without_feed(History& h) {
  Request order = ct_order("A");
  order.establishment = polyclinique;
  order.key.legal_entity = {polyclinique.value};
  h.send(p_head, Cancel{{accept_order(h, order), {}}, "reason"});
}

inline void hold_in_both_rooms(History& h) {
  const ExamId id = accept_order(h, ct_order("A")), copy = continue_alone(h, id);
  for (const bool is_local : {false, true}) {
    h.is_local = is_local;
    h.now = h.now + 1_min;
    h.send(p_regulator, Hold{is_local ? copy : id, "reason"});
    h.send(p_regulator, RecordCall{is_local ? copy : id, "technologist"});
  }
  return_all_exams(h);
}

inline void add_to_signed_region(History& h) {
  const ExamId id = start_reading(h, accept_order(h, ct_order("A")));
  h.send(p_anne, AskRead{id, Purpose::region, {}, Region::spine, p_mia, true, "question"});
  sign_report(h, newest_child(h, id), p_mia);
  for (const std::uint64_t report : {1u, 2u})
    h.send(p_mia, ReviseReport{id, {report}, ReportKind::addendum, "fracture", "RACHIS"});
  sign_report(h, id);
}

inline void repeat_countersigned_texts(History& h) {
  const ExamId id = start_reading(h, accept_order(h, ct_order("A")), p_bruno);
  for (std::uint64_t i = 1; i <= 5; ++i) {
    const std::string text = "text " + std::to_string(i);
    const auto draft = [&](ReportId report) -> Command {
      if (i == 1) return Sign{id, epoch_of(h, id), report, text};
      return ReviseReport{id, report, ReportKind::addendum, text};
    };
    h.send(p_bruno, draft({i}));
    const LogIndex shown = h.shared.applied();
    const ExamId review = start_reading(h, newest_child(h, id));
    h.send(p_anne, Sign{review,
                        epoch_of(h, review),
                        {10 + i},
                        i % 2 ? "edited " + text : text,
                        {},
                        0,
                        {},
                        shown});
    h.send(p_bruno, draft({20 + i}));
  }
}

/// One text is held after a change of side, and another comes late and is adopted.
inline void settle_texts_of_opinion(History& h) {
  Request order = ct_order("A");
  const ExamId id = start_reading(h, accept_order(h, order));
  h.send(p_anne, AskRead{id, Purpose::opinion, {}, {}, p_mia, false, "question"});
  const ExamId opinion = start_reading(h, newest_child(h, id), p_mia);
  const Epoch epoch = epoch_of(h, opinion);
  order.side = Side::left;
  h.send(a_node, Amend{order, "M", false, 0, {Impact::stop, Concerns::of(Concern::side)}});
  h.send(p_mia, Sign{opinion, epoch, {1}, "held", {}, 1});
  h.send(a_node,
         FileReport{p_mia, h.now,
                    ReviseReport{opinion, {1}, ReportKind::addendum, "held", {}, false, 1}});
  h.send(p_mia, AckChange{{opinion, {}}, order.modality, order.side, {}, 2});
  h.send(p_head, TakeOver{opinion, "reason"});
  start_reading(h, opinion, p_pia);
  h.send(p_mia, Sign{opinion, epoch, {2}, "late", {}, 2});
  h.send(p_head, SettleLate{opinion, {2}, true});
}

/// The replacement is imported twice, the second time with a late text.
inline void replace_report_locally(History& h) {
  open_local_room(h);
  h.is_local = true;
  const ExamId id = sign_report(h, accept_order(h, ct_order("A")), p_mia);
  h.send(p_mia, SetReader{ReaderMode::rest});
  h.send(p_mia, ReviseReport{id, {1}, ReportKind::withdrawal, "wrong patient"});
  const ExamId replacement = newest_child(h, id);
  const auto hand_over = [&](ReportVersion newest) {
    h.send(a_node, DeliveryResult{id, newest, 0, DeliveryOutcome::acked, "AA"});
    h.send(a_node, MoveExams{{id}});
    h.is_local = false;
    h.send(a_node, ImportExams{{export_exam(h.local->state(), id).record}});
    h.is_local = true;
  };
  hand_over({2});
  h.send(a_node, ReadHere{replacement, ""});
  sign_report(h, replacement, p_mia);
  h.send(a_node, FileReport{p_pia, h.now, Sign{replacement, {}, {2}, "late"}});
  hand_over({3});
}

inline void sign_other_words_under_one_id(History& h) {
  const ExamId id = start_reading(h, accept_order(h, ct_order("A")));
  const ExamId copy = start_reading(h, continue_alone(h, id), p_mia);
  h.send(p_mia, Sign{copy, epoch_of(h, copy), {1}, "local"});
  h.send(a_node, DeliveryResult{copy, {1}, 0, DeliveryOutcome::acked, "AA"});
  h.is_local = false;
  h.send(a_node, FileReport{p_mia, h.now, Sign{id, {}, {1}, "forwarded"}});
  return_all_exams(h);
}

inline void return_from_fast_clock(History& h) {
  open_local_room(h);
  h.is_local = true;
  const FedTime shared_time = std::exchange(h.now, h.now + 50_s);
  const ExamId exam = accept_order(h, ct_order("B", 2));
  h.send(p_regulator, ReviseProtocol{exam, "TDM v1", "reason", "sans injection"});
  h.send(p_regulator, AcquisitionComplete{{exam, {}}, {}, {}, 20, true});
  h.send(a_node, Cancel{{exam, {}}, "reason"});
  h.now = shared_time;
  return_all_exams(h);
}

inline void lower_urgency_locally(History& h) {
  const ExamId copy = continue_alone(h, accept_order(h, ct_order("A"), Urgency::p1));
  h.send(p_regulator, SetUrgency{{copy, {}}, Urgency::p3, "reason"});
  return_all_exams(h);
}

/// Raising the level trims a crowded roster, offers a child's exam, and leaves an old order idle.
inline void prepare_upgrade(History& h) {
  accept_order(h, ct_order("B", 2), Urgency::p1);
  h.now = h.now + 25_h;
  Request order = ct_order("A");
  order.age_class = AgeClass::child;
  start_reading(h, accept_order(h, order, Urgency::p0));
  Directory d = h.state().directory();
  ++d.version;
  const UtcTime minute{h.now.value / 60'000 * 60'000};
  for (int i = 6200; i > 0; --i)
    d.roster.push_back({p_anne, bordeaux, minute - 1_h * (i + 1), minute - 1_h * i});
  h.send(a_node, ApplyDirectory{d});
}

inline std::uint64_t level_12_scripts(Level level, std::uint64_t hash) {
  Directory d = directory_with_pacs();
  std::ranges::find(d.protocols, "NEURO v1", &Protocol::code)->injection = Injection::no;
  for (const auto script : {join_announced_ultrasound,
                            confirm_identity,
                            compare_stays,
                            fill_memo_pools,
                            fill_deferrals_and_texts,
                            fill_messages_in_both_rooms,
                            outlive_shifts,
                            leave_exam_idle,
                            hand_over_cut_list,
                            word_injections,
                            delete_reported_images,
                            pause_running_scans,
                            skip_regulation,
                            extend_scan,
                            receive_revisions,
                            cancel_without_feed,
                            hold_in_both_rooms,
                            add_to_signed_region,
                            repeat_countersigned_texts,
                            settle_texts_of_opinion,
                            replace_report_locally,
                            sign_other_words_under_one_id,
                            return_from_fast_clock,
                            lower_urgency_locally})
    hash = run_script(script, d, level, hash).hash;
  History upgraded = run_script(prepare_upgrade, d, Level{11}, hash);
  upgraded.send(a_node, SetLevel{level});
  upgraded.send(a_node, SiteContact{marseille, {1}, false});
  return upgraded.hash;
}

}  // namespace vigie::room::test::frozen
