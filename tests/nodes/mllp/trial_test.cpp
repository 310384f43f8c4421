// A feed in trial: answered as in service, and the room hears nothing.
#include "tests/nodes/mllp/door_fixture.hpp"

namespace vigie::door {
namespace {

/// What a founded federation has: each node a key, each hospital an entity.
std::shared_ptr<const Directory> founded() {
  auto out = std::make_shared<Directory>(*directory());
  out->federation = "essai";
  Key key;
  key.id = {3};
  key.node = marseille;
  out->keys = {key};
  for (const Establishment& e : out->establishments) {
    out->entities.push_back({e.legal_entity, e.name, {}});
  }
  return out;
}

settings::FeedSettings trying() {
  auto feed = alpes();
  feed.trial = true;
  return feed;
}

TEST(Trial, IsAnsweredAsInServiceAndReachesNoRoom) {
  Bench bench({trying()}, {}, false);
  bench.door.directory_changed(founded());
  Socket ris = bench.connect();
  const auto answer_to = [&](const std::string& message) {
    ris.message(message);
    const std::string ack = ris.next().value_or("");
    return field(ack, "MSA", 1) + " " + field(ack, "MSA", 3);
  };
  const std::string first = answer_to(order("M1", "A1"));
  EXPECT_TRUE(first.starts_with("AA exam=ESS-") && first.ends_with(" ack=REPLICATED")) << first;
  const std::string exam = first.substr(3, first.find(' ', 3) - 3);
  EXPECT_EQ(answer_to(order("M1", "A1")), "AA " + exam + " ack=DUPLICATE");
  EXPECT_EQ(answer_to(order("M2", "A1", "CA", "CA")), "AA " + exam + " ack=REPLICATED");
  EXPECT_TRUE(answer_to(msh("M3") + pid + "ORC|NW\rOBR|1\r").starts_with("AE"));
  EXPECT_EQ(bench.intake.count(), 0u);
}

TEST(Trial, ShowsSupportWhatBecameOfEachMessage) {
  Bench bench({trying()}, {}, false);
  bench.door.directory_changed(founded());
  Socket ris = bench.connect();
  ris.message(order("M1", "A1"));
  ASSERT_TRUE(ris.next());
  ris.message(order("M2", ""));
  ASSERT_TRUE(ris.next());
  const std::string lines = bench.door.trials();
  for (const char* expected_text :
       {" ch-alpes-ris M1: ESS-", " A1 CT ", " M2: refused: ORC^1^2 Numéro"})
    EXPECT_NE(lines.find(expected_text), std::string::npos) << expected_text << '\n' << lines;
  EXPECT_EQ(lines.find("DURAND"), std::string::npos) << "no patient";
}

TEST(Trial, RepliesToTheHospitalAsItWouldInService) {
  Hospital hospital;
  auto feed = trying();
  feed.results = settings::ResultsAddress{false, {"127.0.0.1", hospital.port()}};
  Bench bench({feed}, {}, false);
  bench.door.directory_changed(founded());
  Socket ris = bench.connect();
  ris.message(order("M1", "A1", "NW", "SC", "US"));
  EXPECT_EQ(field(ris.next().value_or(""), "MSA", 1), "AA");
  const std::string notice = hospital.accept().next().value_or("");
  EXPECT_EQ(field(notice, "ORC", 1), "OC");
  EXPECT_EQ(field(notice, "ORC", 2), "A1^RIS");
  EXPECT_EQ(field(notice, "ORC", 3).substr(0, 4), "ESS-");
  EXPECT_TRUE(field(notice, "ORC", 16).contains("CHU Nord")) << notice;
  EXPECT_EQ(field(notice, "OBR", 25), "X");
}

}  // namespace
}  // namespace vigie::door
