// T47: a person is refused an unsafe step, and a hospital's system that reports it opens a task.
#include "tests/actors/core/room/night.hpp"

namespace vigie::room::test {
namespace {

TEST(Acquisition, AScanWithoutProtocolOnHoldOrPastAChangeIsRefusedOrATask) {
  Night night;
  const ExamId requested = night.submit("1"), held = night.protocolled("2"),
               changed = night.protocolled("3");
  night.regulator().say(Hold{held, "unstable"});
  Request order = night.exam(changed).request;
  order.side = Side::left;
  night.node(marseille, Amend{order, "XO"});
  for (const ExamId exam : {requested, held, changed}) {
    EXPECT_EQ(night.technologist().complete(exam).code, Errc::wrong_state);
    EXPECT_EQ(night.exam(exam).images, 0u);
    night.complete(exam);
    EXPECT_EQ(night.regulator().say(CloseTask{exam, TaskKind::unapproved_scan, "called"}).code,
              Errc::ok);
    EXPECT_FALSE(has_task(night.exam(night.complete(exam)), TaskKind::unapproved_scan));
  }
}

TEST(Acquisition, AnOrdinaryScanOpensNoTaskAndALateProtocolClosesIt) {
  Night night;
  night.complete(night.ready("1"));
  const Request done = night.request("2");
  const Batch both{{{Submit{{done}, "NW"}}, {AcquisitionComplete{{{}, done.key}, {}, {}, 5}}}};
  EXPECT_EQ(night.node(marseille, both).code, Errc::ok);
  EXPECT_EQ(night.count(EventKind::task_opened), 0u);
  EXPECT_TRUE(night.exam(night.accepted(night.complete(night.submit("3")))).tasks.empty());
}

TEST(Acquisition, NeitherADoseNorAPartialReleaseMakesAnExamWithoutImagesReady) {
  Night night;
  const ExamRef exam{night.protocolled("1"), {}};
  EXPECT_EQ(night.regulator().say(AcquisitionComplete{exam, {}, {}, 0, true}).reason.why,
            Why::no_images);
  EXPECT_EQ(night.technologist().say(RecordDose{exam, "1 mGy"}).code, Errc::ok);
  EXPECT_EQ(night.state(exam.id), ExamState::protocolled);
  EXPECT_EQ(
      night.technologist().say(AcquisitionComplete{exam, {}, {}, 0, false, "2 mGy"}).reason.why,
      Why::dose_only);
  EXPECT_EQ(night.exam(exam.id).dose, "2 mGy");
  night.wait(6_min);
  EXPECT_TRUE(has_task(night.exam(exam.id), TaskKind::images_stalled));
  night.technologist().say(AcquisitionComplete{exam, {}, {}});
  EXPECT_EQ(night.state(exam.id), ExamState::ready) << "images need not be counted";
}

TEST(Acquisition, AnMriHasNoDose) {
  Night night;
  Request order = night.request("1");
  order.modality = Modality::mr;
  const ExamRef exam{night.accepted(night.submit(marseille, order, "NW").exam), {}};
  const AcquisitionComplete complete{exam, {}, {}, 10, false, "850 mGy.cm"};
  EXPECT_EQ(night.technologist().say(complete).reason.why, Why::no_radiation);
  EXPECT_EQ(night.technologist().say(RecordDose{exam, complete.dose}).reason.why,
            Why::no_radiation);
  night.node(marseille, complete);
  EXPECT_EQ(night.state(exam.id), ExamState::ready);
  EXPECT_EQ(night.exam(exam.id).dose, "");
  EXPECT_TRUE(has_task(night.exam(exam.id), TaskKind::unapproved_scan));
}

TEST(Acquisition, TheProtocolOfACancelledExamIsNotAcknowledged) {
  Night night;
  const ExamId exam = night.protocolled("1");
  night.regulator().cancel(exam);
  const Answer answer = night.technologist().say(AckProtocol{{exam, {}}, 1});
  EXPECT_EQ(answer.code, Errc::wrong_state);
  EXPECT_EQ(answer.text, "CANCELLED");
}

}  // namespace
}  // namespace vigie::room::test
