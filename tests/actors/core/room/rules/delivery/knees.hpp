// An order for a left knee that its hospital changes, and the messages that the hospital gets.
#pragma once

#include "actors/core/delivery/jobs.hpp"
#include "actors/core/delivery/report_message.hpp"
#include "actors/core/room/rules/recalls.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "tests/actors/core/room/rules/reporting/colleagues.hpp"
#include "tests/actors/core/room/two_rooms.hpp"

namespace vigie::room::test::knees {

using Messages = std::vector<std::string>;
inline constexpr const char *left_finding = "Fracture du plateau gauche.",
                            *recall_mark = "SUSPENDU";

inline Request with_patient(Request order, std::uint64_t number, const std::string& name) {
  hl7::Sealed sealed;
  sealed.identity.ipp = std::to_string(number);
  sealed.identity.birth_name = name;
  sealed.pid = "PID|1||" + sealed.identity.ipp + "^^^H^PI||" + name;
  sealed.orc2 = order.key.number;
  order.sealed = hl7::seal(sealed).value();
  order.patient_key = {number, number};
  return order;
}

inline ExamId ready_knee(Night& night, const std::string& number = "K1") {
  Request order = with_patient(night.request(number), 1, "ROUX");
  order.side = Side::left;
  order.procedure = "K^Knee";
  return night.complete(night.accepted(night.submit(marseille, order, "NW").exam));
}

inline void amend_order(Night& night, const Request& order, Impact impact, Concern concern) {
  night.pass(1_s);
  const Amend amend{order, "XO", concern == Concern::patient, 0, {impact, Concerns::of(concern)}};
  EXPECT_EQ(night.node(marseille, amend).code, Errc::ok);
}

inline void set_side(Night& night, ExamId exam, Side side) {
  Request order = night.exam(exam).request;
  order.side = side;
  order.patient_key = {};
  amend_order(night, order, Impact::stop, Concern::side);
}

inline Request with_question(Request order, Side side) {
  hl7::Sealed sealed = hl7::unsealed(order.sealed);
  sealed.context.push_back({"question", std::string(name_of(side))});
  order.sealed = hl7::seal(sealed).value();
  return order;
}

/// An order that states no side, and whose clinical question names one.
inline ExamId submit_question(Night& night, Side side) {
  Submit submit{{with_question(with_patient(night.request("K1"), 1, "ROUX"), side)}, "NW"};
  submit.assessments = {{.impact = Impact::quiet, .question_side = side}};
  return night.complete(night.accepted(night.node(marseille, submit).exam));
}

inline void set_question(Night& night, ExamId exam, Side side, Assessment found) {
  found.question_side = side;
  const Amend amend{with_question(night.exam(exam).request, side), "XO", false, 0, found};
  EXPECT_EQ(night.node(marseille, amend).code, Errc::ok);
}

inline void move_to_other_patient(Night& night, ExamId exam) {
  amend_order(night, with_patient(night.exam(exam).request, 2, "BLANC"), Impact::stop,
              Concern::patient);
}

/// The hospital takes every pending message.
inline Messages take_messages(Night& night, ExamId id) {
  Messages all;
  while (const Delivery* row = first_pending(night.exam(id), 0)) {
    DeliveryJob job = delivery::job_for(night.exam(id), *row, night.room.directory()).value();
    all.push_back(delivery::report_message(job, {}).value().bytes);
    const DeliveryResult result{id,   row->version,        0, DeliveryOutcome::acked,
                                "AA", night.room.applied()};
    EXPECT_EQ(night.node(row->owner, result).code, Errc::ok);
    if (all.size() > 8) break;
  }
  return all;
}

inline bool any_has(const Messages& messages, std::string_view words) {
  return std::ranges::any_of(messages, [&](const std::string& one) { return one.contains(words); });
}

struct Recalls : Colleagues {
  void start_knee(Actor& reader) {
    exam = ready_knee(night, "K" + std::to_string(++id));
    take(reader);
  }
  Messages received() { return take_messages(night, exam); }
  std::uint32_t revision() const { return night.exam(exam).stops.revision(); }
  Answer confirm(Actor& sender) { return sender.say(ConfirmReport{exam, revision()}); }
  Answer acknowledge_change(Actor& reader) {
    return reader.say(AckChange{{exam, {}}, {}, {}, {}, revision()});
  }
  void set_procedure(const std::string& procedure, Impact impact) {
    Request order = night.exam(exam).request;
    order.procedure = procedure;
    order.patient_key = {};
    amend_order(night, order, impact, Concern::procedure);
  }
};

/// Mia reads the copy of a knee in a centre that is cut off.
struct KneeInCut : TwoRooms {
  KneeInCut() { Colleagues::take(mia); }
  void come_back() {
    local().wait(10_min);
    hand_over(local_knee);
  }
  Messages received() { return take_messages(shared, knee); }
  /// A reader of the shared room takes the exam.
  Answer sign_in_shared_room(const std::string& text) {
    Actor& anne = shared.read(p_anne);
    Colleagues::take(anne);
    return anne.say(Sign{knee, {}, {8}, text});
  }

  const ExamId knee = ready_knee(shared);
  Actor& mia = open().read(p_mia);
  const ExamId local_knee = copy(knee);
};

}  // namespace vigie::room::test::knees
