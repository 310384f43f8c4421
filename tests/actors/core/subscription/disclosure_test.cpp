#include "actors/core/subscription/disclosure.hpp"

#include "tests/actors/core/subscription/batches.hpp"

namespace vigie::subscription {
namespace {

constexpr PersonId the_reader{21};

Event marked_event(std::uint64_t index, EventKind kind, SessionId session = {}) {
  Event event = event_at(index, kind, session, 5);
  event.state = ExamState::requested;
  event.text = "SECRET";
  auto card = std::make_shared<ExamCard>();
  card->exam = event.exam;
  card->placer_order = "A1";
  card->sealed = card->procedure = card->protocol = card->callback_phone = "SECRET";
  card->answers = card->studies = card->priors = {"SECRET"};
  card->side = Side::left;
  event.card = std::move(card);
  return event;
}

bool has_patient_data(const Event& event) {
  const ExamCard& card = *event.card;
  const std::string texts = card.sealed + card.procedure + card.protocol + card.callback_phone;
  return !event.text.empty() || !texts.empty() || card.side != Side::none ||
         card.answers.size() + card.studies.size() + card.priors.size() > 0;
}

Viewer viewer_with(Disclosure everywhere) {
  Viewer viewer;
  viewer.person = the_reader;
  viewer.of_others = everywhere;
  viewer.has_caseload = everywhere == Disclosure::reason_required;
  return viewer;
}

TEST(EventDisclosure, IsTheSameLiveReplayedAndInAView) {
  for (const Disclosure level : {Disclosure::tracking, Disclosure::clinical}) {
    Publisher publisher(std::make_unique<actors::RegulatorView>());
    Output output;
    publisher.apply(fresh(1, {}), output.messages);
    publisher.subscribe({{anna, 1}, annas, viewer_with(level), {}}, output.messages);
    publisher.apply(batch(1, 2, {marked_event(2, EventKind::request_submitted)}), output.messages);
    publisher.subscribe({{anna, 2}, annas, viewer_with(level), {1}}, output.messages);
    publisher.subscribe({{anna, 3}, annas, viewer_with(level), {}}, output.messages);
    const bool is_clinical = level == Disclosure::clinical;
    for (const Event& event :
         {output.cover(1).events.at(0), output.cover(2).events.at(0), output.gap(3).view.at(0)}) {
      EXPECT_EQ(has_patient_data(event), is_clinical);
      EXPECT_EQ(event.card->placer_order, "A1");
    }
    EXPECT_EQ(publisher.take_showings().size(), is_clinical ? 3u : 0u);
    EXPECT_TRUE(publisher.take_showings().empty());
  }
}

TEST(EventDisclosure, AReaderWhoWatchesTheRoomGetsOnlyTheirOwnOfferInFull) {
  std::vector<Event> events = {marked_event(1, EventKind::request_submitted),
                               marked_event(2, EventKind::read_offered, bens),
                               marked_event(3, EventKind::read_offered, annas)};
  events[2].by = the_reader;
  std::vector<Showing> showings;
  disclose(viewer_with(Disclosure::reason_required), false, events, showings);
  ASSERT_EQ(events.size(), 3u);
  EXPECT_FALSE(has_patient_data(events[0]) || has_patient_data(events[1]));
  EXPECT_TRUE(has_patient_data(events[2]));
  ASSERT_EQ(showings.size(), 1u);
  EXPECT_EQ(showings[0].to.person, the_reader);
}

TEST(EventDisclosure, AReadersOwnSessionGetsEveryCard) {
  Publisher publisher(std::make_unique<actors::ReaderView>());
  Output output;
  publisher.subscribe({{anna, 1}, annas, viewer_with(Disclosure::reason_required), {}},
                      output.messages);
  publisher.apply(batch(0, 1, {marked_event(1, EventKind::procedure_changed, annas)}),
                  output.messages);
  EXPECT_EQ(output.cover(1).events.at(0).card->side, Side::left);
}

TEST(EventDisclosure, AHospitalsAnswerIsReducedToItsCode) {
  std::vector<Event> events = {event_at(1, EventKind::delivery_failed, {}, 5),
                               event_at(2, EventKind::task_opened, {}, 5)};
  events[0].text = "AE Patient SECRET inconnu";
  events[1].text = "undelivered";
  std::vector<Showing> showings;
  disclose(viewer_with(Disclosure::tracking), false, events, showings);
  EXPECT_EQ(events[0].text, "AE");
  EXPECT_EQ(events[1].text, "undelivered");
  disclose(Viewer{}, false, events, showings);
  EXPECT_TRUE(events.empty()) << "a viewer sees nothing by default";
  EXPECT_TRUE(showings.empty());
}

TEST(EventDisclosure, NoCardIsReplayedAfterAnErasure) {
  Publisher publisher(std::make_unique<actors::QueueView>());
  Output output;
  publisher.apply(batch(0, 2, {marked_event(2, EventKind::request_submitted)}), output.messages);
  auto erasing = std::make_shared<AppliedBatch>(*batch(2, 3, {}));
  erasing->erases = true;
  publisher.apply(erasing, output.messages);
  publisher.subscribe({{anna, 1}, {}, seeing(), {1}}, output.messages);
  EXPECT_TRUE(output.gap(0).view.empty());
}

}  // namespace
}  // namespace vigie::subscription
