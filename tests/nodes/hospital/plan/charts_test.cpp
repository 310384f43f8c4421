// Merges and moves of exams that have a report, in the room or closed.
#include "actors/core/room/rules/notices.hpp"
#include "tests/nodes/hospital/hospital_line.hpp"

namespace vigie::orders {
namespace {

std::string in_account(std::string patient) {
  return patient.insert(patient.size() - 1, std::string(10, '|') + "S1");
}
hl7::Answer change_number(Hospital& h, const std::string& event, const std::string& from = "1001",
                          const std::string& to = "3003") {
  return h.send("ADT^" + event, in_account(pid(to, "Léa")) + "MRG|" + from + "^^^TIMONE^PI||S1\r");
}
ExamId report_and_wait(Hospital& h, Millis wait, const std::string& patient = lea) {
  h.order(in_account(patient) + orc("NW", "A1"));
  bring_to(h, ExamState::delivered);
  const ExamId exam = h.exams().at(0).id;
  h.night.wait(wait);
  return exam;
}

TEST(ChartChanges, EveryMoveStopsForThePatientAndNoMergeDoes) {
  for (const std::string event : {"A40", "A47", "A44"}) {
    for (const std::string& patient : {lea, pid("1001", "X", "INCONNUE")}) {
      for (const Millis wait : {1_s, 13_h}) {
        SCOPED_TRACE(event + ' ' + std::to_string(wait.value) + ' ' + patient);
        Hospital h;
        report_and_wait(h, wait, patient);
        EXPECT_EQ(stored(change_number(h, event)), hl7::Stored::replicated);
        const Exam exam = h.exams().at(0);
        EXPECT_EQ(exam.stops.unreviewed.contains(Concern::patient), event == "A44");
        EXPECT_EQ(exam.former_charts.at(0).is_other_person, event == "A44");
        EXPECT_EQ(exam.tasks.empty(), event != "A44");
      }
    }
  }
}

TEST(ChartChanges, AnExamThatTheRoomHasForgottenFollowsAMergeAndSoonClosesAgain) {
  Hospital h;
  const ExamId exam = report_and_wait(h, 13_h);
  h.night.wait(24_h * 91);
  ASSERT_FALSE(h.night.room.state().orders().find(exam));
  change_number(h, "A40");
  EXPECT_EQ(h.exams().at(0).state, ExamState::validated);
  h.night.acknowledge(exam);
  h.night.wait(1_min);
  EXPECT_EQ(stored(change_number(h, "A40")), hl7::Stored::nothing);
  EXPECT_TRUE(h.exams().empty());
}

TEST(ChartChanges, AnExamWhoseOrderNumberWasReusedFollowsTwoMerges) {
  Hospital h;
  report_and_wait(h, 13_h);
  h.order(noe + orc("NW", "A1"));
  change_number(h, "A40");
  change_number(h, "A40", "3003", "4004");
  EXPECT_EQ(hl7::unsealed(h.exams().at(0).request.sealed).identity.ipp, "4004");
  EXPECT_EQ(hl7::unsealed(h.exams().at(1).request.sealed).identity.ipp, "2002");
}

TEST(ChartChanges, AnUnreadableOrAlteredRecordIsListedForTheRegulators) {
  for (const bool is_readable : {true, false}) {
    Hospital h;
    report_and_wait(h, 13_h);
    std::string& record = h.night.archive.back().bytes;
    record.replace(record.find("TDM"), 3, "IRM");
    if (!is_readable) record.resize(9);
    EXPECT_TRUE(is_taken(change_number(h, "A40")));
    EXPECT_TRUE(h.exams().empty());
    EXPECT_EQ(h.night.room.state().memos_of(MemoKind::refused_order).size(), 1u);
  }
}

const std::string as_ins = "^^^INS&1.2.250.1.213.1.4.8&ISO^INS",
                  old_ins = "280021111111111" + as_ins, new_ins = "280022222222222" + as_ins,
                  old_ipp = "1001^^^TIMONE^PI", new_ipp = "3003^^^TIMONE^PI",
                  old_both = old_ipp + '~' + old_ins, new_both = new_ipp + '~' + new_ins;

std::string chart(const std::string& numbers, const std::string& who = "AUBIN^Léa||19800229") {
  return "PID|1||" + numbers + "||" + who + "|F\r";
}
hl7::Answer change_chart(Hospital& h, const std::string& event, const std::string& from,
                         const std::string& patient) {
  return h.send("ADT^" + event, in_account(patient) + "MRG|" + from + "||S1\r");
}
std::string pid3_of(const Exam& exam) {
  return std::string(hl7::piece(hl7::unsealed(exam.request.sealed).pid, '|', 4));
}
/// The patient's numbers in the order or fact, in MRG-1 and in PID-3. An admission links the old
/// ones where nothing else does.
template <class Check>
void for_all_numberings(Check check) {
  for (const std::string event : {"A40", "A44"}) {
    for (const std::string& own : {old_ipp, old_ins, old_both}) {
      for (const std::string& from : {old_ipp, old_ins}) {
        for (const std::string& to : {new_ins, from == old_ins ? new_ipp : new_both}) {
          SCOPED_TRACE(event + ' ' + own + ' ' + from + ' ' + to);
          Hospital h;
          if (own.find(from) == std::string::npos) h.send("ADT^A04", chart(old_both));
          check(h, own, to, event == "A44",
                [&] { EXPECT_TRUE(is_taken(change_chart(h, event, from, chart(to)))); });
        }
      }
    }
  }
}

TEST(ChartChanges, AnOpenOrClosedExamFollowsWhicheverNumbersTheMessageHas) {
  for (const bool is_closed : {false, true}) {
    SCOPED_TRACE(is_closed);
    for_all_numberings([&](Hospital& h, const auto& own, const auto& to, bool is_move, auto send) {
      if (is_closed) {
        report_and_wait(h, 13_h, chart(own));
      } else {
        h.order(in_account(chart(own)) + orc("NW", "A1"));
        bring_to(h, ExamState::protocolled);
      }
      send();
      send();
      ASSERT_EQ(h.exams().size(), 1u);
      const Exam exam = h.exams()[0];
      EXPECT_EQ(pid3_of(exam), to);
      EXPECT_EQ(!exam.request.patient_key, to == new_ins);
      EXPECT_EQ(exam.tasks.empty(), !is_move);
      EXPECT_EQ(
          std::ranges::contains(exam.deliveries, DeliveryKind::chart_withdrawal, &Delivery::kind),
          is_move && is_closed);
      EXPECT_EQ(exam.state == ExamState::validated, is_closed)
          << "the report is resent or withdrawn";
      if (is_closed) return;
      h.send("ADT^A60", chart(to) + "AL1|1||^iode\r");
      EXPECT_TRUE(shows(h.exams()[0], "allergy", "iode"));
      if (is_move) return;
      h.order(chart(own) + orc("XO", "A1") + "NTE|1||agitée\r");
      EXPECT_TRUE(shows(h.exams()[0], "", "agitée"));
      EXPECT_EQ(pid3_of(h.exams().back()), to);
      EXPECT_EQ(h.exams()[0].request.patient_key, exam.request.patient_key);
    });
  }
}

TEST(ChartChanges, HazardsFollowWhicheverNumbersTheMessageHas) {
  for_all_numberings([](Hospital& h, const auto& own, const auto& to, bool is_move, auto send) {
    h.send("ADT^A60", in_account(chart(own)) + "AL1|1||^iode\r");
    send();
    h.order(chart(to) + orc("NW", "A1"));
    EXPECT_TRUE(shows(h.exams().at(0), "allergy", "iode"));
    if (is_move) return;
    h.send("ADT^A60", chart(own) + "AL1|1||^latex\r");
    EXPECT_TRUE(shows(h.exams()[0], "allergy", "latex"));
    EXPECT_EQ(shown(h.exams()[0], "identity"), "");
  });
}

TEST(ChartChanges, WithoutACommonNumberAMoveGoesByTheStayAndAMergeAsksAPerson) {
  for (const Millis wait : {1_s, 13_h}) {
    Hospital moved, merged;
    report_and_wait(moved, wait);
    change_chart(moved, "A44", old_ins, chart(new_ins, "ROUX^Zoé||19500101"));
    EXPECT_EQ(pid3_of(moved.exams().at(0)), new_ins);
    report_and_wait(merged, wait);
    merged.send("ADT^A40", chart(new_ipp) + "MRG|" + old_ins + "\r");
    EXPECT_EQ(pid3_of(merged.exams().at(0)), old_ipp);
    EXPECT_TRUE(has_task(merged.exams()[0], TaskKind::identity));
  }
}

TEST(ChartChanges, WithoutACommonNumberANamesakesHazardsFollowAMergeWithACaveat) {
  Hospital h;
  h.send("ADT^A60", lea + "AL1|1||^iode\r");
  change_chart(h, "A40", old_ins, chart(new_ipp));
  h.order(chart(new_ipp) + orc("NW", "A1"));
  h.order(lea + orc("NW", "A2"));
  for (const Exam& exam : h.exams()) {
    EXPECT_TRUE(shows(exam, "allergy", "iode"));
    EXPECT_EQ(shows(exam, "identity", "ancienne identité"), pid3_of(exam) == new_ipp);
  }
}

TEST(ChartChanges, ReplacingOrDeletingAnInsKeepsTheChartAndSparesItsRealOwner) {
  for (const std::string& to : {new_ins, old_ipp + '~' + new_ins, old_ipp + "~\"\"" + as_ins}) {
    for (const Millis wait : {1_s, 13_h}) {
      SCOPED_TRACE(to + std::to_string(wait.value));
      Hospital h;
      h.send("ADT^A60", chart(old_both) + "AL1|1||^iode\r");
      report_and_wait(h, wait, chart(old_both));
      if (to != new_ins)
        h.order(chart("7^^^TIMONE^PI~" + old_ins, "ROUX^Zoé||19500101") + orc("NW", "B"));
      const Exam owner = to == new_ins ? Exam() : h.exams().back();
      EXPECT_TRUE(is_taken(change_chart(h, "A47", old_ins, chart(to))));
      const Exam exam = h.exams().at(0);
      EXPECT_TRUE(pid3_of(exam).starts_with(old_ipp));
      EXPECT_EQ(hl7::ins_number(hl7::unsealed(exam.request.sealed)),
                to.ends_with(new_ins) ? "280022222222222" : "");
      EXPECT_TRUE(exam.tasks.empty() && exam.former_charts.empty() && exam.request.patient_key);
      EXPECT_EQ(exam.state, ExamState::delivered);
      EXPECT_TRUE(!owner.id || h.exams().back().request == owner.request);
      h.order(chart(to) + orc("NW", "C"));
      EXPECT_TRUE(shows(h.exams().back(), "allergy", "iode"));
    }
  }
}

TEST(ChartChanges, AnExamWithOnlyAnInsFollowsItsReplacementAndBack) {
  Hospital h;
  report_and_wait(h, 13_h, chart(old_ins));
  for (const auto& [from, to] : {std::pair(old_ins, new_ins), {new_ins, old_ins}}) {
    change_chart(h, "A47", from, chart(to));
    h.order(chart(from) + orc("NW", from.substr(0, 9)));
    for (const Exam& exam : h.exams()) EXPECT_EQ(pid3_of(exam), to);
    EXPECT_EQ(h.exams().at(0).state, ExamState::validated);
    EXPECT_TRUE(h.exams()[0].tasks.empty());
  }
}

TEST(PartialMessage, TheExamsThatItChangedGetATask) {
  Hospital h;
  h.order(lea + orc("NW", "A1"));
  h.refusal_for = [](const Command& command) {
    if (std::holds_alternative<Batch>(command)) return Errc::too_large;
    return std::holds_alternative<Cancel>(command) ? Errc::bad_value : Errc::ok;
  };
  const auto answer = h.order(lea + orc("CA", "A1") + orc("NW", "A2"));
  EXPECT_TRUE(std::get<hl7::Refusal>(answer).text.ends_with("appliqué en partie)"));
  EXPECT_TRUE(has_task(h.exams().at(1), TaskKind::refused_message));
}

}  // namespace
}  // namespace vigie::orders
