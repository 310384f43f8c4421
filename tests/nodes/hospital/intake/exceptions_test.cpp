// A message that makes the parser or the planner throw costs only that message.
//
// No such input is known, so this file replaces operator new: while a Bug exists, copying a text of
// one particular length throws, wherever that happens.
#include <unistd.h>

#include <cstdlib>
#include <new>
#include <stdexcept>

#include "actors/core/views/incidents.hpp"
#include "nodes/hospital/intake/client_orders.hpp"
#include "nodes/hospital/intake/feed_intake.hpp"
#include "nodes/hospital/intake/trial_room.hpp"
#include "tests/nodes/hospital/hospital_line.hpp"

namespace {
thread_local std::size_t fatal_allocation_bytes = 0;
}

void* operator new(std::size_t size, const std::nothrow_t&) noexcept { return std::malloc(size); }
void* operator new(std::size_t size) {
  void* memory = size != 0 && size == fatal_allocation_bytes ? nullptr : std::malloc(size);
  return memory ? memory : throw std::bad_alloc();
}
[[gnu::noinline]] void operator delete(void* memory) noexcept { std::free(memory); }
[[gnu::noinline]] void operator delete(void* memory, std::size_t) noexcept { std::free(memory); }

namespace vigie::orders {
namespace {

const std::string fatal_text(1234, 'z');
struct Bug {
  Bug() { fatal_allocation_bytes = fatal_text.size() + 1; }
  ~Bug() { fatal_allocation_bytes = 0; }
};

class Exceptions : public testing::Test {
 protected:
  Exceptions() {
    feed.settings.name = "ris";
    feed.feed = h.feed;
    intake.set_directory(directory);
  }
  ~Exceptions() override { ::close(wake_fd); }

  static std::string message(const std::string& segments, const std::string& type = "ORM^O01") {
    return "MSH|^~\\&|RIS|TIMONE|VIGIE|GARDE|20260314210000||" + type + "|M1|P|2.5.1\r" + segments;
  }
  /// @return The acknowledgement.
  std::string send(const std::string& content) {
    std::string ack;
    intake.run(intake.prepare({&feed}, {content}),
               [&](const hospital::Reply& reply) { ack = reply.messages.at(0); });
    settle();
    return ack;
  }
  void settle() {
    for (auto posted = inbox->take(); !posted.empty(); posted = inbox->take()) {
      for (const auto& work : posted) work();
    }
  }
  /// What the regulator's screen lists.
  std::string refused() {
    std::string lines;
    for (const auto& row : views::incidents({h.night.room.state(), *directory, h.night.at}).refused)
      lines += row.establishment + " " + row.order + " " + row.reason + "\n";
    return lines;
  }

  Hospital h;
  const std::shared_ptr<const Directory> directory =
      std::make_shared<Directory>(h.night.room.directory());
  const int wake_fd = ::eventfd(0, EFD_NONBLOCK);
  const std::shared_ptr<hospital::Inbox> inbox = std::make_shared<hospital::Inbox>(wake_fd);
  hospital::LiveFeed feed;
  hospital::TrialRoom trial{room::test::marseille};
  telemetry::DoorMetrics metrics{telemetry::no_metrics(), {}};
  hospital::FeedIntake intake{{h, h, inbox}, trial, "test", metrics};
};

TEST_F(Exceptions, InTheParserRefuseTheOrderUntilItGetsThrough) {
  const std::string order = message(lea + orc("NW", "A1") + "NTE|1||" + fatal_text + "\r");
  {
    const Bug bug;
    const std::string ack = send(order);
    EXPECT_NE(ack.find("MSA|AE|M1"), std::string::npos) << ack;
    EXPECT_NE(ack.find("207^Application internal error"), std::string::npos) << ack;
    EXPECT_NE(send(message(noe + orc("NW", "B1"))).find("MSA|AA"), std::string::npos);
  }
  EXPECT_EQ(h.exams().size(), 1u);
  EXPECT_EQ(refused(),
            "timone A1 Demande refusée : Erreur interne de Vigie : à régler par téléphone\n");
  EXPECT_NE(send(order).find("MSA|AA"), std::string::npos);
  intake.second_passed();
  settle();
  EXPECT_EQ(refused(), "");
}

TEST_F(Exceptions, InThePlannerRefuseEvenAMergeVisiblyAndLogNoPatient) {
  h.order(lea + orc("NW", "A1"));
  h.meanwhile = [] { throw std::out_of_range("AUBIN"); };
  testing::internal::CaptureStderr();
  const std::string ack = send(message(pid("3003", "Léa") + "MRG|1001\r", "ADT^A40"));
  const std::string log = testing::internal::GetCapturedStderr();
  EXPECT_NE(ack.find("MSA|AE|M1"), std::string::npos) << ack;
  EXPECT_TRUE(refused().starts_with("timone  Message refusé : Erreur interne")) << refused();
  EXPECT_NE(log.find("internal_error"), std::string::npos) << log;
  EXPECT_EQ(log.find("AUBIN"), std::string::npos) << log;
}

TEST_F(Exceptions, InAStoredMessageNotifyTheRegulatorThatTheHospitalDoesNotKnow) {
  const std::string change = message(lea + orc("XO", "A1") + "NTE|1||" + fatal_text + "\r");
  const Bug bug;
  intake.list_lost(feed, change);
  settle();
  EXPECT_TRUE(refused().starts_with("timone A1 Modification refusée : Erreur interne"))
      << refused();
  EXPECT_NE(refused().find("acquitté"), std::string::npos);
}

using LaboratoryMessages = Exceptions;

TEST_F(LaboratoryMessages, ARefusedOneIsListedOnlyForAPatientWithAnOpenExam) {
  h.order(lea + orc("NW", "A1"));
  const auto refuse = [&](const std::string& patient) {
    const std::string header = "MSH|^~\\&|LAB|TIMONE|||20260314210000||ORU^R01|M1|P|9\r";
    EXPECT_NE(send(header + patient + "NTE|1||zorvose\r").find("MSA|AE"), std::string::npos);
  };
  refuse(noe);
  EXPECT_EQ(refused(), "");
  refuse("PID|||77^^^X^NH~1001\r");
  EXPECT_TRUE(refused().starts_with("timone A1 Information clinique refusée")) << refused();
}

TEST_F(LaboratoryMessages, ARepeatedOneIsADuplicate) {
  h.order(lea + orc("NW", "A1"));
  const std::string result = lea + "OBX|1|TX|X^Avis^L||zorvose\r";
  h.send("ORU^R01", result);
  EXPECT_NE(send(message(result, "ORU^R01")).find("DUPLICATE"), std::string::npos);
}

TEST_F(Exceptions, InAFormAreAnsweredAndReportedToTheNode) {
  hl7::Sealed payload;
  payload.context = {{"question", fatal_text}};
  Submit submit{{h.night.request("A1")}, "F1"};
  submit.requests[0].sealed = hl7::seal(payload).value();
  std::vector<Answer> answers;
  std::vector<replies::FaultReport> reports;
  const auto ask = [&](QueryKind kind, const std::string& argument, auto then) {
    if (kind == QueryKind::fault)
      reports.push_back(replies::parse<replies::FaultReport>(argument).value());
    then({});
  };
  const Bug bug;
  hospital::send_orders({ask, [](const Command&, auto) { ADD_FAILURE(); }}, submit, directory, {},
                        [&](const auto& all) { answers = all; });
  ASSERT_EQ(reports.size(), 1u);
  EXPECT_EQ(reports[0].hospital, submit.requests[0].establishment);
  EXPECT_EQ(reports[0].order, "A1");
  ASSERT_EQ(answers.size(), 1u);
  EXPECT_EQ(answers[0].code, Errc::bad_value);
  EXPECT_TRUE(answers[0].text.starts_with("Erreur interne")) << answers[0].text;
}

}  // namespace
}  // namespace vigie::orders
