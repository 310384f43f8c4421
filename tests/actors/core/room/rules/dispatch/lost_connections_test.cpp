// A reader's connection is lost while their centre is well: what they are offered goes on, what
// they read stays theirs, and their next word brings them back.
#include "tests/actors/core/room/night.hpp"

namespace vigie::room::test {
namespace {

Answer lose(Night& night, const Actor& reader, SiteId entry_node = bordeaux) {
  return night.node(entry_node, ReaderContact{reader.session, reader.incarnation, false});
}

TEST(Contact, AnOfferGoesToAnotherAndNoneComesUntilTheyAreBack) {
  Night night;
  Actor& anne = night.read(p_anne);
  Actor& bruno = night.read(p_bruno);
  anne.free();
  const ExamId exam = night.ready("A1");
  ASSERT_EQ(anne.in_hand(), exam);
  bruno.free();
  EXPECT_EQ(lose(night, anne).code, Errc::ok);
  const Event* withdrawn = night.said(EventKind::offer_withdrawn);
  ASSERT_TRUE(withdrawn);
  EXPECT_EQ(withdrawn->session, anne.session);
  EXPECT_EQ(bruno.in_hand(), exam);
  const ExamId next = night.ready("A2");
  EXPECT_EQ(night.state(next), ExamState::ready) << "nobody sees what Anne is shown";
  EXPECT_EQ(anne.record().mode, ReaderMode::free) << "they need not say so again";
  EXPECT_EQ(anne.say(AcceptOffer{exam, {}}).code, Errc::stale);
  EXPECT_EQ(anne.in_hand(), next) << "whoever speaks is there";
}

TEST(Contact, ALoginBringsThemBackAsAnyCommandDoes) {
  Night night;
  Actor& anne = night.read(p_anne);
  anne.free();
  lose(night, anne);
  const ExamId exam = night.ready("A1");
  EXPECT_EQ(anne.attach(lyon, next(anne.incarnation)).exam, exam);
}

TEST(Contact, TheyReconnectToTheirEntryNode) {
  Night night;
  Actor& anne = night.read(p_anne);
  anne.free();
  lose(night, anne);
  const ExamId exam = night.ready("A1");
  night.node(bordeaux, ReaderContact{anne.session, anne.incarnation, true});
  EXPECT_EQ(anne.in_hand(), exam);
}

TEST(Contact, WhatTheyReadIsTheirsForAsLongAsTheirLease) {
  Night night;
  Actor& anne = night.read(p_anne);
  const ExamId exam = night.being_read("A1", anne);
  EXPECT_EQ(lose(night, anne).code, Errc::ok);
  EXPECT_EQ(night.state(exam), ExamState::reading);
  EXPECT_EQ(anne.sign(exam, 1).code, Errc::ok);
}

TEST(Contact, WhoHasComeBackMeanwhileIsNotLost) {
  Night night;
  Actor& anne = night.read(p_anne);
  anne.free();
  const Incarnation before = anne.incarnation;
  ASSERT_EQ(anne.attach(lyon, next(before)).code, Errc::ok);
  EXPECT_EQ(night.node(bordeaux, ReaderContact{anne.session, before, false}).code,
            Errc::superseded);
  EXPECT_EQ(lose(night, anne).code, Errc::not_holder) << "another door has them now";
  const ExamId exam = night.ready("A1");
  EXPECT_EQ(anne.in_hand(), exam);
}

}  // namespace
}  // namespace vigie::room::test
