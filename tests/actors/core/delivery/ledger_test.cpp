// The ledger of what is outstanding, input by input.
#include "actors/core/delivery/ledger.hpp"

#include <gtest/gtest.h>

#include "messages/hl7/syntax/message.hpp"

namespace vigie::delivery {
namespace {

constexpr SiteId here{3}, there{2};
constexpr DeliveryKey first{{1}, {1}, 0}, second{{2}, {1}, 0},
    protocol_key{{1}, protocol_message, 0};

std::shared_ptr<const DeliveryJob> job_of(DeliveryKey key, std::string feed = "ch-alpes-ris") {
  auto job = std::make_shared<DeliveryJob>();
  job->exam = key.exam;
  job->version = key.version;
  job->recipient = key.recipient;
  job->feed = std::move(feed);
  return job;
}

class LedgerTest : public ::testing::Test {
 protected:
  /// A batch that ends at the next index.
  void batch(std::vector<DeliveryKey> owed, std::vector<Event> events = {}, bool fresh = false) {
    AppliedBatch applied;
    applied.to = LogIndex{++index_};
    applied.fresh = fresh;
    for (Event& event : events) event.index = applied.to;
    applied.events = std::move(events);
    for (const DeliveryKey& key : owed) {
      auto job = std::make_shared<DeliveryJob>(*job_of(key));
      job->record.notes = notes_;
      job->record.deliveries = {
          {.version = key.version, .recipient = key.recipient, .issued = issued_, .fault = fault_}};
      applied.owed.push_back(std::move(job));
    }
    effects_.clear();
    ledger_.applied(applied, effects_);
  }
  void sent(DeliveryKey key, SendOutcome outcome) {
    effects_.clear();
    ledger_.sent(key, outcome, "AA", effects_);
  }
  void answered(DeliveryKey key, Errc code) {
    effects_.clear();
    ledger_.answered(key, code, effects_);
  }
  void ask_to_resend() {
    notes_.push_back({static_cast<std::uint8_t>(EventKind::resend_asked), {}, FedTime{5}, "perdu"});
  }
  static Event owed_at(SiteId site, ExamId exam) {
    Event event;
    event.kind = EventKind::delivery_owed;
    event.exam = exam;
    event.site = site;
    event.text = "ch-alpes-ris";
    return event;
  }
  static Event about(EventKind kind, ExamId exam) {
    Event event;
    event.kind = kind;
    event.exam = exam;
    return event;
  }
  template <class T>
  const T* only() const {
    return effects_.size() == 1 ? std::get_if<T>(&effects_.front()) : nullptr;
  }

  Ledger ledger_{here};
  Effects effects_;
  std::vector<Note> notes_;  ///< of every exam
  LogIndex issued_;          ///< of every row; 0: it is from below level 11
  DeliveryFault fault_ = DeliveryFault::none;
  std::uint64_t index_ = 10;
};

TEST_F(LedgerTest, AReportIsSentThenToldToTheRoom) {
  batch({first}, {owed_at(here, first.exam)});
  ASSERT_TRUE(only<Send>());
  EXPECT_EQ(only<Send>()->key, first);
  sent(first, SendOutcome::delivered);
  ASSERT_TRUE(only<Propose>());
  EXPECT_EQ(only<Propose>()->result.outcome, DeliveryOutcome::acked);
  EXPECT_EQ(only<Propose>()->result.detail, "AA");
  EXPECT_FALSE(only<Propose>()->later);
  answered(first, Errc::ok);
  EXPECT_TRUE(effects_.empty());
  EXPECT_EQ(ledger_.outstanding(), 0u);
}

TEST_F(LedgerTest, WhatIsInHandIsNotSentTwice) {
  batch({first});
  batch({first});  // named again, 30 s later
  EXPECT_TRUE(effects_.empty());
  batch({first}, {}, true);  // a snapshot was installed
  EXPECT_TRUE(effects_.empty());
}

// domain F10
TEST_F(LedgerTest, AnAcknowledgementIsToldUntilTheRoomHasIt) {
  batch({first});
  sent(first, SendOutcome::delivered);
  for (const Errc code : {Errc::no_leader, Errc::timeout, Errc::busy, Errc::stopping}) {
    answered(first, code);
    ASSERT_TRUE(only<Propose>());
    EXPECT_TRUE(only<Propose>()->later);
  }
  answered(first, Errc::ok);
  EXPECT_EQ(ledger_.outstanding(), 0u);
}

TEST_F(LedgerTest, WhatWasAcknowledgedIsNeverSentAgain) {
  batch({first});
  sent(first, SendOutcome::delivered);
  answered(first, Errc::ok);
  batch({first});
  ASSERT_TRUE(only<Propose>());
  EXPECT_EQ(only<Propose>()->result.outcome, DeliveryOutcome::acked);
}

TEST_F(LedgerTest, ARefusalIsAFailureAndMayBeSentAnewWhenOwedAnew) {
  batch({first});
  sent(first, SendOutcome::failed);
  ASSERT_TRUE(only<Propose>());
  EXPECT_EQ(only<Propose>()->result.outcome, DeliveryOutcome::failed);
  answered(first, Errc::ok);
  batch({first});
  EXPECT_TRUE(only<Send>());
}

TEST_F(LedgerTest, AnUnknownFeedIsLeftToTheNextDoor) {
  batch({first});
  sent(first, SendOutcome::unknown_feed);
  EXPECT_TRUE(effects_.empty());
  EXPECT_EQ(ledger_.outstanding(), 0u);
  batch({first});  // and back
  EXPECT_TRUE(only<Send>());
}

TEST_F(LedgerTest, ANewOwnerTakesTheJobAway) {
  batch({first, second});
  batch({}, {owed_at(there, first.exam)});
  ASSERT_TRUE(only<Withdraw>());
  EXPECT_EQ(only<Withdraw>()->key, first);
  sent(first, SendOutcome::withdrawn);
  EXPECT_TRUE(effects_.empty());
  EXPECT_EQ(ledger_.outstanding(), 1u);
}

TEST_F(LedgerTest, AnotherRecipientsOwnerTakesNothingAway) {
  batch({first});
  Event other = owed_at(there, first.exam);
  other.text = "autre-ris";
  batch({}, {other});
  EXPECT_TRUE(effects_.empty());
}

TEST_F(LedgerTest, DeliveredIsAFactWhoeverOwnsIt) {
  batch({first});
  batch({}, {owed_at(there, first.exam)});
  sent(first, SendOutcome::delivered);  // it was on its way
  ASSERT_TRUE(only<Propose>());
  EXPECT_EQ(only<Propose>()->result.outcome, DeliveryOutcome::acked);
}

TEST_F(LedgerTest, ARefusalOfWhatIsNoLongerOursIsDropped) {
  batch({first});
  batch({}, {owed_at(there, first.exam)});
  sent(first, SendOutcome::failed);
  EXPECT_TRUE(effects_.empty());
  EXPECT_EQ(ledger_.outstanding(), 0u);
}

TEST_F(LedgerTest, AJobThatComesBackWhileItIsTakenBackIsSentAgain) {
  batch({first});
  batch({}, {owed_at(there, first.exam)});
  batch({first}, {owed_at(here, first.exam)});
  EXPECT_TRUE(effects_.empty());
  sent(first, SendOutcome::withdrawn);
  EXPECT_TRUE(only<Send>());
}

TEST_F(LedgerTest, AJobTakenAwayAndGivenBackInOneBatchStays) {
  batch({first});
  batch({first}, {owed_at(there, first.exam), owed_at(here, first.exam)});
  ASSERT_TRUE(only<Withdraw>());  // the sender may let go
  sent(first, SendOutcome::withdrawn);
  EXPECT_TRUE(only<Send>());
}

TEST_F(LedgerTest, ADeliveredExamIsForgotten) {
  batch({first});
  sent(first, SendOutcome::delivered);
  batch({}, {about(EventKind::exam_delivered, first.exam)});
  EXPECT_TRUE(effects_.empty());
  answered(first, Errc::ok);
  EXPECT_EQ(ledger_.outstanding(), 0u);
  batch({first});
  EXPECT_TRUE(only<Send>());
}

TEST_F(LedgerTest, AnExamThatIsGoneTakesItsJobsAlong) {
  batch({first});
  batch({}, {about(EventKind::exam_closed, first.exam)});
  EXPECT_TRUE(only<Withdraw>());
}

TEST_F(LedgerTest, ALocalExamThatIsMovedIsNoLongerSent) {
  batch({first});
  batch({}, {about(EventKind::exam_moved, first.exam)});
  EXPECT_TRUE(only<Withdraw>());
}

TEST_F(LedgerTest, WhatWasOwedBeforeTheStartIsSent) {
  batch({first}, {}, true);  // the first thing that it is told
  EXPECT_TRUE(only<Send>());
}

TEST_F(LedgerTest, AFreshBatchIsTheWholeTruth) {
  batch({first, second});
  batch({second}, {}, true);
  ASSERT_TRUE(only<Withdraw>());
  EXPECT_EQ(only<Withdraw>()->key, first);
}

TEST_F(LedgerTest, AnswersToNothingAreIgnored) {
  sent(first, SendOutcome::delivered);
  answered(first, Errc::ok);
  EXPECT_TRUE(effects_.empty());
}

TEST_F(LedgerTest, AResendSendsAgainWhatWasAcknowledged) {
  batch({first});
  sent(first, SendOutcome::delivered);
  answered(first, Errc::ok);
  ask_to_resend();
  batch({first});
  EXPECT_TRUE(only<Send>());
  sent(first, SendOutcome::delivered);
  answered(first, Errc::ok);
  batch({first});
  EXPECT_TRUE(only<Propose>()) << "once";
}

TEST_F(LedgerTest, AResendPutsAWaitingLaterVersionBehindTheEarlierOne) {
  constexpr DeliveryKey corrected{{1}, {2}, 0};
  batch({corrected});
  const auto replaced = only<Send>()->job;
  ask_to_resend();
  batch({first, corrected});
  ASSERT_EQ(effects_.size(), 3u);
  EXPECT_EQ(std::get<Withdraw>(effects_[0]).key, corrected);
  EXPECT_EQ(std::get<Send>(effects_[1]).key, first);
  EXPECT_EQ(std::get<Send>(effects_[2]).key, corrected);
  effects_.clear();
  ledger_.sent(corrected, SendOutcome::withdrawn, {}, effects_, replaced.get());
  EXPECT_TRUE(effects_.empty());
  EXPECT_EQ(ledger_.outstanding(), 2u);
}

TEST_F(LedgerTest, ARefusalIsReportedWhileTheSenderGoesOn) {
  issued_ = LogIndex{5};
  batch({first});
  for (int i = 0; i < 2; ++i) {  // the first proposal may be lost
    sent(first, SendOutcome::refused);
    ASSERT_TRUE(only<Propose>());
    EXPECT_EQ(only<Propose>()->result.outcome, DeliveryOutcome::refused);
    EXPECT_FALSE(only<Propose>()->needs_answer);
  }
  sent(first, SendOutcome::delivered);
  ASSERT_TRUE(only<Propose>());
  EXPECT_EQ(only<Propose>()->result.outcome, DeliveryOutcome::acked);
}

TEST_F(LedgerTest, OnlyAFaultWorseThanTheRecordedOneIsReported) {
  issued_ = LogIndex{5};
  fault_ = DeliveryFault::unanswered;
  batch({first});
  sent(first, SendOutcome::unanswered);
  EXPECT_TRUE(effects_.empty());
  sent(first, SendOutcome::refused);
  EXPECT_TRUE(only<Propose>());
}

TEST_F(LedgerTest, ARevisedProtocolIsSentWhetherOrNotTheFormerWasAcknowledged) {
  issued_ = LogIndex{5};
  batch({protocol_key});
  sent(protocol_key, SendOutcome::delivered);
  issued_ = LogIndex{6};
  batch({protocol_key});
  ASSERT_TRUE(only<Send>());
  const auto former = only<Send>()->job;
  issued_ = LogIndex{7};
  batch({protocol_key});
  ASSERT_EQ(effects_.size(), 2u);
  EXPECT_EQ(std::get<Withdraw>(effects_[0]).key, protocol_key);
  EXPECT_EQ(std::get<Send>(effects_[1]).key, protocol_key);
  for (const SendOutcome late : {SendOutcome::delivered, SendOutcome::abandoned}) {
    effects_.clear();
    ledger_.sent(protocol_key, late, "AA", effects_, former.get());
    ASSERT_TRUE(only<Propose>()) << "another centre may have sent the revision first";
    EXPECT_EQ(only<Propose>()->result.outcome, DeliveryOutcome::none) << "it is not the revision's";
  }
}

TEST_F(LedgerTest, TheNextRowReplacesTheJobOfItsOwnExamAndFeedOnly) {
  issued_ = LogIndex{5};
  batch({protocol_key, second, DeliveryKey{{1}, protocol_message, 1}});
  batch({first});
  ASSERT_EQ(effects_.size(), 2u);
  EXPECT_EQ(std::get<Withdraw>(effects_[0]).key, protocol_key);
  EXPECT_EQ(ledger_.outstanding(), 3u);
}

TEST_F(LedgerTest, AnOutdatedJobIsDroppedWithoutAProposal) {
  batch({first});
  sent(first, SendOutcome::outdated);
  EXPECT_TRUE(effects_.empty());
  EXPECT_EQ(ledger_.outstanding(), 0u);
}

}  // namespace
}  // namespace vigie::delivery
