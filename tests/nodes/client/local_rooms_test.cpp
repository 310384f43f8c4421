// The SDK's decisions while a centre works alone.
#include <gtest/gtest.h>

#include "messages/types/exam_number.hpp"
#include "messages/types/protocol/assignment_events.hpp"
#include "nodes/client/merged_lists.hpp"
#include "nodes/client/reader_rooms.hpp"
#include "nodes/client/room_choice.hpp"

namespace vigie::client {
namespace {

constexpr ExamId shared_exam = make_exam_id(SiteId{1}, 7);
constexpr ExamId local_exam = make_exam_id(SiteId{1}, local_sequence_bit | 7);
constexpr RoomKind in_shared = RoomKind::shared, in_local = RoomKind::local;

RoomChoice choice_in(LocalState state, bool has_service) {
  return {{state, 5}, true, true, has_service};
}

TEST(RoomChoice, NewWorkGoesToTheLocalRoomOnlyWhileItIsOpen) {
  const Command order = Submit{};
  EXPECT_EQ(choice_in(LocalState::awaiting, false).route(order, Role::requester), Route::shared);
  EXPECT_EQ(choice_in(LocalState::open, false).route(order, Role::requester), Route::local_first);
  EXPECT_EQ(choice_in(LocalState::open, true).route(order, Role::requester), Route::local_first);
  EXPECT_EQ(choice_in(LocalState::returning, true).route(order, Role::requester), Route::shared);
  EXPECT_EQ(choice_in(LocalState::open, false).route(SetLevel{}, Role::administrator),
            Route::shared);
}

TEST(RoomChoice, CommandFollowsItsExam) {
  for (const LocalState state : {LocalState::open, LocalState::returning}) {
    const RoomChoice choice = choice_in(state, false);
    EXPECT_EQ(choice.route(Claim{shared_exam}, Role::regulator), Route::shared);
    EXPECT_EQ(choice.route(Claim{local_exam}, Role::regulator), Route::local_first);
    EXPECT_EQ(choice.route(ReadHere{shared_exam, "stroke"}, Role::reader), Route::local);
  }
  EXPECT_EQ(RoomChoice{}.route(Claim{local_exam}, Role::regulator), Route::shared);
}

TEST(RoomChoice, AChangeByOrderNumberTriesBothRoomsAndSurvivesTheClosing) {
  for (const Command& change : {Command{Amend{}}, Command{Cancel{}}}) {
    RoomChoice choice = choice_in(LocalState::returning, true);
    EXPECT_EQ(choice.route(change, Role::requester), Route::local_first);
    EXPECT_TRUE(follows_its_exam(change));
    choice.is_reachable = false;
    EXPECT_EQ(choice.route(change, Role::requester), Route::shared);
  }
}

TEST(RoomChoice, SharedRoomInServiceBeatsAnotherCentresOrAnUnreachableLocalRoom) {
  RoomChoice choice = choice_in(LocalState::open, true);
  choice.is_reachable = false;
  EXPECT_EQ(choice.active(), in_shared);
  choice.is_reachable = true;
  choice.is_home = false;
  EXPECT_EQ(choice.active(), in_shared);
  choice.has_service = false;
  EXPECT_EQ(choice.active(), in_local);
}

TEST(RoomChoice, ListsCoverBothRoomsDuringTheReturn) {
  const auto route = [](LocalState state, QueryKind kind, const char* argument = "") {
    return choice_in(state, true).route(Query{0, kind, argument, {}});
  };
  EXPECT_EQ(route(LocalState::open, QueryKind::exams), Route::local);
  EXPECT_EQ(route(LocalState::returning, QueryKind::exams), Route::both);
  EXPECT_EQ(route(LocalState::open, QueryKind::search, R"({"reader":"3"})"), Route::both);
  EXPECT_EQ(route(LocalState::open, QueryKind::search, R"({"page":"x"})"), Route::shared);
  for (const QueryKind kind : {QueryKind::kept, QueryKind::statistics, QueryKind::patient}) {
    EXPECT_EQ(route(LocalState::open, kind), Route::shared);
  }
}

TEST(MergedLists, ExamInBothRoomsIsListedOnce) {
  const QueryReply local{1, Errc::ok, {}, true, R"({"exams":[{"exam":"A"},{"exam":"B"}]})"};
  const QueryReply shared{1, Errc::ok, {}, true, R"({"exams":[{"exam":"B","x":1}],"matching":1})"};
  EXPECT_EQ(merge_lists(local, shared).json,
            R"({"exams":[{"exam":"A"},{"exam":"B","x":1}],"matching":2})");
  EXPECT_EQ(merge_lists({1, Errc::busy, {}, true, {}}, shared), shared);
}

class TwoRooms : public ::testing::Test {
 protected:
  TwoRooms() {
    shared_.mode = ReaderMode::free;
    rooms_.take_state(in_shared, shared_, true);
  }

  bool take(RoomKind room, EventKind kind, ExamId exam, ReaderMode mode = ReaderMode::off) {
    Event event;
    event.kind = kind;
    event.exam = exam;
    event.mode = mode;
    event.index = index_ = next(index_);
    ReaderState& state = room == in_shared ? shared_ : local_;
    state.as_of = event.index;
    state.is_in_contact = true;
    if (kind == EventKind::reader_changed || kind == EventKind::session_attached) state.mode = mode;
    if (is_taken_away(kind)) state.card = nullptr;
    if (is_given(kind)) {
      ExamCard card;
      card.exam = exam;
      card.state = kind == EventKind::read_offered ? ExamState::offered : ExamState::reading;
      state.card = std::make_shared<const ExamCard>(std::move(card));
    }
    rooms_.take_state(room, state, false);
    return rooms_.shows(room, event);
  }
  void cut() {
    rooms_.open_local();
    rooms_.set_active(in_local);
    rooms_.take_state(in_local, local_, true);
  }
  /// Sends the mode that is due, which the room applies. @return It; off: none was due.
  ReaderMode sync(RoomKind room) {
    if (!rooms_.is_due(room)) return ReaderMode::off;
    const SetReader command = rooms_.mode_for(room);
    rooms_.on_mode_sent(room);
    rooms_.on_mode_answered(room, command, next(index_));
    const bool is_echo_shown = take(room, EventKind::reader_changed, {}, command.mode);
    EXPECT_EQ(is_echo_shown, !rooms_.is_merging());
    return command.mode;
  }
  ExamId shown() const { return rooms_.state()->exam(); }

  ReaderRooms rooms_{AcceptMode::manual};
  LogIndex index_;
  ReaderState shared_, local_;
};

TEST_F(TwoRooms, WithoutALocalRoomEveryEventPassesAndNothingIsSent) {
  EXPECT_TRUE(take(in_shared, EventKind::read_offered, shared_exam));
  EXPECT_TRUE(take(in_shared, EventKind::reader_changed, {}, ReaderMode::away));
  EXPECT_FALSE(rooms_.is_due(in_shared));
  EXPECT_FALSE(rooms_.take_view_change());
}

TEST_F(TwoRooms, FreeReaderMovesToTheLocalRoomAndLosesAStaleOffer) {
  take(in_shared, EventKind::read_offered, shared_exam);
  cut();
  EXPECT_TRUE(rooms_.take_view_change());
  EXPECT_FALSE(shown());
  EXPECT_EQ(sync(in_local), ReaderMode::free);
  EXPECT_EQ(sync(in_shared), ReaderMode::away);
  EXPECT_EQ(rooms_.mode(), ReaderMode::free);
}

TEST_F(TwoRooms, ReaderWithASharedExamGetsNoLocalOneUntilTheySign) {
  take(in_shared, EventKind::read_accepted, shared_exam);
  cut();
  EXPECT_EQ(shown(), shared_exam);
  EXPECT_EQ(sync(in_local), ReaderMode::away);
  rooms_.set_finished(shared_exam, true);
  EXPECT_EQ(sync(in_local), ReaderMode::free);
  EXPECT_TRUE(take(in_local, EventKind::read_offered, local_exam));
  EXPECT_EQ(shown(), local_exam);
}

TEST_F(TwoRooms, ReaderWhoseReportWaitsForAColleagueGetsALocalExam) {
  take(in_shared, EventKind::read_accepted, shared_exam);
  shared_.is_submitted = true;
  rooms_.take_state(in_shared, shared_, false);
  cut();
  EXPECT_EQ(sync(in_local), ReaderMode::free);
  EXPECT_TRUE(take(in_local, EventKind::read_offered, local_exam));
  EXPECT_EQ(shown(), local_exam);
}

TEST_F(TwoRooms, RefusedSignatureBringsTheSharedExamBack) {
  take(in_shared, EventKind::read_accepted, shared_exam);
  cut();
  rooms_.set_finished(shared_exam, true);
  rooms_.take_view_change();
  rooms_.set_finished(shared_exam, false);
  EXPECT_TRUE(rooms_.take_view_change());
  EXPECT_EQ(shown(), shared_exam);
}

TEST_F(TwoRooms, ReaderFinishesALocalExamDuringTheReturn) {
  cut();
  sync(in_local);
  take(in_local, EventKind::read_accepted, local_exam);
  rooms_.set_active(in_shared);
  EXPECT_FALSE(take(in_shared, EventKind::read_offered, shared_exam));
  EXPECT_EQ(sync(in_shared), ReaderMode::away);
  take(in_shared, EventKind::offer_withdrawn, shared_exam);
  EXPECT_EQ(shown(), local_exam);

  EXPECT_TRUE(take(in_local, EventKind::report_validated, local_exam));
  rooms_.close_local();
  EXPECT_TRUE(rooms_.is_merging());
  EXPECT_EQ(sync(in_shared), ReaderMode::free);
}

TEST_F(TwoRooms, ExamAssignedInTheOtherRoomIsShownAfterTheCurrentOne) {
  cut();
  take(in_local, EventKind::read_accepted, local_exam);
  EXPECT_FALSE(take(in_shared, EventKind::read_accepted, shared_exam));
  rooms_.take_view_change();
  take(in_local, EventKind::report_validated, local_exam);
  EXPECT_TRUE(rooms_.take_view_change());
  EXPECT_EQ(shown(), shared_exam);
}

TEST_F(TwoRooms, ModeThatTheLocalRoomSetSurvivesTheReturnAndAnExpiredSession) {
  cut();
  sync(in_local);
  EXPECT_TRUE(take(in_local, EventKind::reader_changed, {}, ReaderMode::away));
  EXPECT_FALSE(take(in_shared, EventKind::session_attached, {}, ReaderMode::off));
  rooms_.close_local();
  EXPECT_EQ(sync(in_shared), ReaderMode::away);
  EXPECT_FALSE(rooms_.is_merging());
}

TEST_F(TwoRooms, AnExamWithAStoredReportIsHiddenUnlessTheRoomRefusesIt) {
  take(in_shared, EventKind::read_accepted, shared_exam);
  rooms_.set_stored(shared_exam, true);
  rooms_.take_state(in_shared, shared_, true);
  EXPECT_FALSE(shown());
  rooms_.set_stored(shared_exam, false);
  EXPECT_EQ(shown(), shared_exam);
}

}  // namespace
}  // namespace vigie::client
