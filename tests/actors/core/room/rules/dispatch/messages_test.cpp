// Messages on an exam (T34), instructions with a protocol, and the dose.
#include "tests/actors/core/room/night.hpp"

namespace vigie::room::test {
namespace {

Answer write_to(Actor& sender, ExamId exam, std::uint64_t id, Role to, std::string text = "call") {
  return sender.say(PostMessage{exam, {id}, to, std::move(text)});
}

TEST(Messages, OneThatIsSentTwiceIsStoredOnce) {
  Night night;
  const ExamId exam = night.submit("O1");
  EXPECT_EQ(write_to(night.requester(), exam, 7, Role::regulator).code, Errc::ok);
  EXPECT_EQ(night.said(EventKind::message_posted)->text, "regulator") << "and never its text";
  EXPECT_TRUE(write_to(night.requester(), exam, 7, Role::regulator).duplicate);
  EXPECT_EQ(write_to(night.requester(), exam, 7, Role::regulator, "other").reason.why,
            Why::message_id_taken);
  EXPECT_EQ(night.exam(exam).messages.size(), 1u);
}

TEST(Messages, BadOnesAreRefusedWithTheirCause) {
  Night night;
  const ExamId exam = night.submit("O1");
  Actor& requester = night.requester();
  EXPECT_EQ(write_to(requester, exam, 0, Role::reader).reason.why, Why::message_id_missing);
  for (const Role to : {Role::none, Role::assistant, Role::support}) {
    EXPECT_EQ(write_to(requester, exam, 1, to).reason.why, Why::addressee);
  }
  for (const std::string& text :
       {std::string(" \n"), std::string(1025, 'x'), std::string("\xff")}) {
    EXPECT_EQ(write_to(requester, exam, 1, Role::reader, text).reason.why, Why::message_size);
  }
  Actor& stranger = night.actor(p_requester_edouard, Role::requester, lyon);
  EXPECT_EQ(write_to(stranger, exam, 1, Role::reader).code, Errc::unauthorised);
  EXPECT_EQ(stranger.say(ReadMessages{exam}).code, Errc::unauthorised);
  for (std::uint64_t id = 1; id <= limits::messages_count; ++id) {
    write_to(requester, exam, id, Role::reader);
  }
  EXPECT_EQ(write_to(requester, exam, 99, Role::reader).reason.why, Why::messages_full);
}

TEST(Messages, OnlyTheAddresseeMarksThemAndOnlyThoseThatWereShown) {
  Night night;
  const ExamId exam = night.submit("O1");
  for (const std::uint64_t id : {5u, 3u}) write_to(night.requester(), exam, id, Role::regulator);
  EXPECT_TRUE(night.technologist().say(ReadMessages{exam}).duplicate);
  night.actor(p_assistant, Role::assistant, lyon).say(ReadMessages{exam, {5}});
  const Exam& marked = night.exam(exam);
  EXPECT_EQ(marked.messages[0].read.at(0).by, p_assistant);
  EXPECT_TRUE(is_unread(marked, marked.messages[1]));
  EXPECT_EQ(night.regulator().say(ReadMessages{exam, {4}}).code, Errc::not_found);
  night.regulator().say(ReadMessages{exam, {3}});
  EXPECT_FALSE(has_unread_message(night.exam(exam), Role::regulator));
}

// domain F7
TEST(Messages, TheyWaitSilentlyForAReaderWhoHasAnotherExam) {
  Night night;
  Actor& anne = night.read(p_anne);
  const ExamId first = night.being_read("O1", anne);
  write_to(night.requester(), first, 1, Role::reader);
  EXPECT_EQ(night.said(EventKind::message_posted)->session, anne.session);
  anne.sign(first, 1);
  night.acknowledge(first);
  night.being_read("O2", anne);
  EXPECT_EQ(write_to(night.requester(), first, 2, Role::reader).code, Errc::ok);
  EXPECT_EQ(night.said(EventKind::message_posted)->session, SessionId{});
  ASSERT_TRUE(night.said(EventKind::message_waiting));
  EXPECT_EQ(night.said(EventKind::message_waiting)->session, anne.session);
}

TEST(Messages, OneToTheReaderIsUnreadAgainForTheNextReader) {
  Night night;
  Actor& anne = night.read(p_anne);
  const ExamId exam = night.being_read("O1", anne);
  write_to(night.technologist(), exam, 1, Role::reader);
  anne.say(ReadMessages{exam});
  EXPECT_FALSE(has_unread_message(night.exam(exam), Role::reader));
  anne.release(exam);
  night.read(p_bruno).next();
  EXPECT_TRUE(has_unread_message(night.exam(exam), Role::reader));
}

TEST(Messages, AnUnreadOneKeepsADeliveredExamOpenAndBecomesATask) {
  Night night;
  Actor& anne = night.read(p_anne);
  const ExamId exam = night.being_read("O1", anne);
  anne.sign(exam, 1);
  night.acknowledge(exam);
  night.wait(11_h + 50_min);
  write_to(night.requester(), exam, 1, Role::reader);
  night.wait(29_min);
  EXPECT_TRUE(night.exam(exam).tasks.empty());
  night.wait(1_min);
  EXPECT_TRUE(has_task(night.exam(exam), TaskKind::unread_message));
  night.wait(13_h);
  ASSERT_TRUE(night.has_exam(exam));
  anne.say(ReadMessages{exam});
  night.wait(1_s);
  EXPECT_FALSE(night.has_exam(exam));
}

TEST(Instructions, TheyTravelWithEachVersionOfTheProtocol) {
  Night night;
  const ExamId exam = night.submit("O1");
  night.regulator().claim(exam);
  Accept accept{exam, "R1", "TDM v1", Urgency::p2, {}, {}, std::string(1025, 'x')};
  EXPECT_EQ(night.regulator().say(accept).reason.why, Why::instructions_size);
  accept.instructions = "no contrast";
  night.regulator().say(accept);
  EXPECT_EQ(night.said(EventKind::protocol_assigned)->card->instructions, "no contrast");
  night.regulator().say(ReviseProtocol{exam, "TDM v1", "creatinine is fine", "portal phase"});
  EXPECT_EQ(night.said(EventKind::protocol_revised)->card->instructions, "portal phase");
}

TEST(Dose, ItCanBeGivenOrCorrectedAfterTheImages) {
  Night night;
  const ExamId exam = night.ready("O1");
  const auto give = [&](std::string dose) {
    return night.technologist().say(AcquisitionComplete{{exam, {}}, {}, {}, 0, false, dose});
  };
  EXPECT_FALSE(give("PDL 850 mGy.cm").duplicate);
  EXPECT_TRUE(give("").duplicate);
  EXPECT_EQ(give(std::string(257, '9')).reason.why, Why::dose_size);
  EXPECT_EQ(night.exam(exam).dose, "PDL 850 mGy.cm");
}

}  // namespace
}  // namespace vigie::room::test
