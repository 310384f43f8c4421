// Every fact finds its patient, by any route and in any order of arrival, and ordinary exams alarm
// nobody. VIGIE_SEED=N replays one story; VIGIE_IDENTITY_SEEDS=N plays that many, from that seed
// on.
#include <cstdlib>
#include <numeric>
#include <random>

#include "tests/nodes/hospital/identities/service.hpp"

namespace vigie::identities {
namespace {

std::uint64_t setting(const char* variable, std::uint64_t fallback) {
  const char* text = std::getenv(variable);
  return text ? std::strtoull(text, nullptr, 10) : fallback;
}

std::string text_of(Outcome outcome) {
  constexpr const char* texts[] = {"absent", "listed", "asked about", "applied"};
  return texts[static_cast<std::size_t>(outcome)];
}

/// Delivers a story's messages in their order. Each check returns its fault, or an empty text.
class Playback {
 public:
  explicit Playback(const Story& story) : story_(story), fact_(story.fact()) {}

  std::string run() {
    for (const Message& message : story_.messages) {
      if (std::string fault = step(message); !fault.empty()) return fault;
    }
    if (expected(story_, own_order).least == Outcome::listed) service_.night().wait(3_min);
    for (const int order : {own_order, other_order}) {
      if (std::string fault = check_exam(order); !fault.empty()) return fault;
    }
    const auto broken = room::violations(service_.night().room);
    return broken.empty() ? "" : broken.front();
  }

  std::string account() const {
    std::string text;
    for (const Message& message : story_.messages) text += "  > " + describe(message) + '\n';
    for (const int order : {own_order, other_order}) {
      const Exam* exam = service_.exam(order);
      if (!exam) continue;
      text += "  exam " + std::to_string(order) + ' ' + std::string(name_of(exam->state));
      for (const Task& task : exam->tasks) text += " task=" + std::string(name_of(task.kind));
      for (const auto& item : hl7::unsealed(exam->request.sealed).context)
        text += " [" + item.code + ": " + stored_text(item) + ']';
      text += '\n';
    }
    return text;
  }

 private:
  Outcome outcome(int order) const { return service_.outcome(fact_.route, order); }

  std::string step(const Message& message) {
    const bool was_missing = service_.exam(own_order) && outcome(own_order) == Outcome::absent;
    service_.deliver(message);
    if (fact_.route == Route::prior && &fact_ < &message) service_.deliver(fact_);  // the next poll
    if (is_order(message.route) && !service_.exam(message.order)) return "an order has no exam";
    if (&message == story_.order(own_order)) service_.advance(own_order, story_.progress);
    if (outcome(other_order) == Outcome::applied) return "the fact is applied to the other patient";
    if (&fact_ <= &message && service_.exam(own_order)) note_doubt(message);
    return was_missing && outcome(own_order) != Outcome::absent ? check_late_fact() : "";
  }

  /// Later messages neither lift a hazard's caveat nor bring back a refused negative result.
  void note_doubt(const Message& last) {
    const Story so_far{{}, {story_.messages.data(), &last + 1}};
    if (expected(so_far, own_order).least == Outcome::applied) return;
    if (!is_imaging(fact_.route) && outcome(own_order) == Outcome::asked) enough_ = Outcome::asked;
    if (last.route == Route::negative_result) enough_ = Outcome::absent;
  }

  std::string check_late_fact() const {
    const Exam& exam = *service_.exam(own_order);
    const auto has = [&](TaskKind kind) { return orders::has_task(exam, kind); };
    if (fact_.route == Route::positive_result && !is_open(exam) && !has(TaskKind::ai_result))
      return "a positive result after the report opens no task";
    const bool must_stop =
        fact_.route <= Route::high_creatinine && exam.state == ExamState::protocolled;
    return must_stop && !has(TaskKind::review_change) && !has(TaskKind::identity)
               ? "a hazard after the protocol opens no task"
               : "";
  }

  std::string check_exam(int order) const {
    if (!story_.order(order)) return "";
    const std::string name = "exam " + std::to_string(order);
    auto [least, most] = expected(story_, order);
    least = std::min(least, enough_);
    const Outcome found = outcome(order);
    if (found > most || (found < least && !is_with_regulator(least))) {
      return "the fact is " + text_of(found) + " on " + name + ", and should be " +
             text_of(std::clamp(found, least, most));
    }
    for (const Task& task : service_.exam(order)->tasks) {
      if (is_needless(task.kind, order))
        return name + " has the needless task " + std::string(name_of(task.kind));
    }
    return "";
  }

  bool is_with_regulator(Outcome least) const {
    const bool is_on_other_exam = outcome(other_order) == Outcome::asked;
    if (least == Outcome::listed) return is_on_other_exam || service_.has_alerted();
    // A study is offered to one exam at a time.
    return fact_.route == Route::study && least == Outcome::asked && is_on_other_exam;
  }

  bool is_needless(TaskKind kind, int order) const {
    if (kind == TaskKind::ai_result && fact_.route != Route::positive_result) return true;
    if (enough_ == Outcome::asked || !is_unambiguous(story_)) return false;
    if (order == other_order) return true;
    if (kind == TaskKind::ai_result) return is_open(*service_.exam(order));
    return kind == TaskKind::identity || kind == TaskKind::study_identity ||
           kind == TaskKind::study_offered;
  }

  const Story& story_;
  const Message& fact_;
  Service service_;
  Outcome enough_ = Outcome::applied;
};

void play_in_every_order(std::uint64_t seed) {
  const Story written = generate_story(seed);
  std::vector<std::size_t> arrival(written.messages.size());
  std::iota(arrival.begin(), arrival.end(), 0u);
  do {
    Story story = written;
    for (std::size_t i = 0; i < arrival.size(); ++i)
      story.messages[i] = written.messages[arrival[i]];
    Playback playback(story);
    const std::string fault = playback.run();
    if (fault.empty()) continue;
    FAIL() << "Story of " << story.title << ": " << fault << '\n'
           << playback.account() << "replay: VIGIE_SEED=" << seed
           << " ops/test nodes/hospital/identities -k EveryFact";
  } while (std::next_permutation(arrival.begin(), arrival.end()));
}

TEST(Identities, EveryFactReachesItsPatientOrAPersonAndNoOtherPatient) {
  const std::uint64_t first = setting("VIGIE_SEED", 1);
  const std::uint64_t count = setting("VIGIE_IDENTITY_SEEDS", std::getenv("VIGIE_SEED") ? 1 : 1050);
  for (std::uint64_t seed = first; seed < first + count; ++seed) play_in_every_order(seed);
}

void play_ordinary_exam(Service& service, int order, std::mt19937_64& dice) {
  const Mention patient = generate_patient(dice(), order), scanned = as_in_dicom(patient);
  Mention local = patient;
  local.ins.clear();
  std::vector<Message> first = {
      {Route::admission, patient},
      {dice() % 4 == 0 ? Route::client_order : Route::hl7_order, local, order},
      {Route::normal_creatinine, local}};
  std::shuffle(first.begin(), first.end(), dice);
  for (const Message& message : first) {
    service.deliver(message);
    if (is_order(message.route)) service.advance(order, Progress::protocolled);
  }
  service.deliver({Route::study, scanned, order, static_cast<Reference>(1 + dice() % 2)});
  service.deliver({Route::prior, scanned, order, Reference::uid});
  service.advance(order, Progress::reported);
  service.deliver({Route::negative_result, scanned, order, static_cast<Reference>(1 + dice() % 3)});
}

TEST(Identities, AThousandOrdinaryExamsWithStudiesAndResultsOpenNoTask) {
  std::mt19937_64 dice(setting("VIGIE_SEED", 1));
  Service service;
  for (int order = 1; order <= 1000; ++order) {
    SCOPED_TRACE(order);
    play_ordinary_exam(service, order, dice);
    ASSERT_EQ(service.exam(order)->state, ExamState::delivered);
    ASSERT_EQ(orders::shown(*service.exam(order), "identity"), "");
    for (const Route fact :
         {Route::normal_creatinine, Route::study, Route::prior, Route::negative_result})
      ASSERT_EQ(service.outcome(fact, order), Outcome::applied) << describe({fact, {}});
    service.night().wait(1_min);
    for (const Event& event : std::exchange(service.night().events, {})) {
      ASSERT_NE(event.kind, EventKind::task_opened) << event.text;
      ASSERT_NE(event.kind, EventKind::images_unrequested);
    }
  }
  EXPECT_FALSE(service.has_alerted());
}

}  // namespace
}  // namespace vigie::identities
