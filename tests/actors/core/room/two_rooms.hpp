// A shared room, and the local room of Marseille, which is cut off from it.
#pragma once

#include <memory>

#include "actors/core/room/rules/local_room.hpp"
#include "tests/actors/core/room/privacy_night.hpp"

namespace vigie::room::test {

/// The Timone reaches only Marseille. Edouard reaches Lyon too.
inline Directory with_one_entry_node() {
  Directory d = with_privacy();
  for (Establishment& hospital : d.establishments) {
    if (hospital.id == timone) hospital.doors = {marseille};
  }
  return d;
}

struct TwoRooms {
  /// What the shared room holds when this is called is the centre's last copy of it.
  Night& open() {
    shared.pass(1_min);
    const auto id = static_cast<std::uint64_t>(shared.at.value);
    room = std::make_unique<Night>(local_founding(shared.room.state(), marseille, id), shared.at);
    return *room;
  }
  Night& local() { return *room; }

  /// As the node sends it when it has no order in doubt.
  ExamId submit(Request request) {
    if (!may_go_final(shared.room.state(), marseille, request)) {
      request.flags = request.flags | ExamFlag::goes_preliminary;
    }
    const Answer answer = local().submit(marseille, request, "MSG-" + request.key.number);
    EXPECT_EQ(answer.code, Errc::ok);
    return answer.exam;
  }
  ExamId copy(ExamId exam) {
    const ReadHere command{exam, "stroke", record_for_local(shared.room.state(), exam)};
    const Answer answer = local().regulator().say(command);
    EXPECT_EQ(answer.code, Errc::ok) << answer.text;
    return answer.exam;
  }
  /// Mia reads and signs an exam that is ready, and the hospital acknowledges what it is sent.
  ExamId read(ExamId exam, std::uint64_t report) {
    Actor& mia = local().read(p_mia);
    mia.free();
    EXPECT_EQ(mia.accept_offer(exam).code, Errc::ok);
    mia.away();
    EXPECT_EQ(mia.sign(exam, report).code, Errc::ok);
    EXPECT_EQ(local().acknowledge(exam).code, Errc::ok);
    return exam;
  }
  ExamId order_and_read(const Request& request, std::uint64_t report) {
    return read(local().complete(local().accepted(submit(request))), report);
  }

  ExportedExam move(ExamId exam) {
    EXPECT_EQ(local().node(marseille, MoveExams{{exam}}).code, Errc::ok);
    EXPECT_EQ(return_step(local().room.state(), local().exam(exam)), ReturnStep::import);
    return export_exam(local().room.state(), exam);
  }
  Answer import(const ExportedExam& exported) {
    shared.at = std::max(shared.at, local().at);
    const Answer answer = shared.node(marseille, ImportExams{{exported.record}});
    EXPECT_EQ(answer.code, Errc::ok);
    return answer;
  }
  /// All three steps. @return The exam in the shared room.
  ExamId hand_over(ExamId exam) {
    const ExportedExam exported = move(exam);
    import(exported);
    local().node(marseille, RemoveExams{{{exam, exported.hash}}});
    EXPECT_FALSE(local().has_exam(exam));
    return shared.room.state().resolve(exam);
  }

  Night shared{with_one_entry_node()};
  std::unique_ptr<Night> room = {};
};

}  // namespace vigie::room::test
