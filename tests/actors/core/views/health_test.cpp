#include "actors/core/views/health.hpp"

#include "tests/actors/core/room/privacy_night.hpp"

namespace vigie::room::test {
namespace {

constexpr PersonId p_first_pacs{17}, p_second_pacs{18};

struct StoredHealth : ::testing::Test {
  static Directory with_gateways() {
    Directory d = with_privacy();
    add_with_key(d, person(p_first_pacs, "first", Role::gateway, lyon));
    add_with_key(d, person(p_second_pacs, "second", Role::gateway, marseille));
    return d;
  }
  Actor& run(PersonId who, Role role, const replies::HealthFinding& finding) {
    const std::string text = views::health_text({{std::string(name_of(role))}, finding});
    EXPECT_EQ(night.node(lyon, Remember{views::health_key(key_of(who)), {}, text}).code, Errc::ok);
    return night.actor(who, role, lyon);
  }
  std::string found(SiteId at = lyon, std::vector<SiteId> silent = {}) {
    std::string text;
    const views::View view{night.room.state(), directory, night.at, std::move(silent)};
    for (const auto& row : views::health_findings(view, at))
      text += row.kind + ' ' + row.subject + ';';
    return text;
  }

  Night night{with_gateways()};
  Directory directory = night.room.directory();
};

TEST_F(StoredHealth, ABoardThatHasRunIsDownUntilItsKeyIsRevoked) {
  EXPECT_EQ(found(), "");
  Actor& board = run(p_board, Role::board, {"board_certificate_expired"});
  const std::string expired = "board_certificate_expired bordeaux;";
  EXPECT_EQ(found(), expired);
  night.node(lyon, ExpireSession{board.session, board.record().incarnation});
  night.wait(24_h * 30);
  EXPECT_EQ(found(), "board_down bordeaux;" + expired);
  EXPECT_EQ(found(lyon, {bordeaux}), expired) << "it may serve its cut-off centre";
  EXPECT_EQ(found(bordeaux, {bordeaux}), found()) << "a cut repairs nothing";
  for (Key& key : directory.keys) key.revoked = key.person == p_board;
  EXPECT_EQ(found(), "");
}

TEST_F(StoredHealth, APacsFailsOnlyWhenEveryGatewayDoes) {
  Actor& first = run(p_first_pacs, Role::gateway, {"pacs_watched", "south 1"});
  Actor& second = run(p_second_pacs, Role::gateway, {"pacs_silent", "south 1"});
  EXPECT_EQ(found(), "");
  first.say(Detach{});
  EXPECT_EQ(found(), "gateway_down lyon;pacs_silent south 1;");
  second.say(Detach{});
  EXPECT_EQ(found(), "gateway_down lyon;gateway_down marseille;pacs_not_watched south 1;");
}

TEST_F(StoredHealth, ARemovedCentreLeavesOnlyItsStrandedHospitals) {
  run(p_board, Role::board, {"board_certificate_ending"}).say(Detach{});
  night.node(bordeaux, Remember{views::health_key(bordeaux), {}, "audit_failing bordeaux\n"});
  EXPECT_TRUE(found().starts_with("audit_failing bordeaux;board_down"));
  directory.sites[1].membership = Membership::removed;
  directory.establishments.resize(1);
  directory.establishments[0].doors = {bordeaux};
  EXPECT_EQ(found(), "hospital_stranded edouard;");
}

TEST_F(StoredHealth, NamesAHospitalThatLostAHazard) {
  night.node(bordeaux, lost_history(timone));
  EXPECT_EQ(found(), "history_incomplete timone;");
}

TEST_F(StoredHealth, Level10StoresNone) {
  Night old(three_centres(), Level{10});
  EXPECT_EQ(old.node(lyon, Remember{views::health_key(lyon), {}, "x y"}).code, Errc::bad_value);
}

}  // namespace
}  // namespace vigie::room::test
