#include "nodes/vigie/text/service_notices.hpp"

#include <gtest/gtest.h>

namespace vigie::cli {
namespace {

struct Outage : ::testing::Test {
  Outage() {
    place.directory.emplace();
    Site& site = place.directory->sites.emplace_back();
    site.name = "lyon";
    site.phone = "04 00 00 00 01";
    Establishment& hospital = place.directory->establishments.emplace_back();
    hospital.name = "ch-gap";
    hospital.phone = "04 92 00 00 00";
    place.client.role = Role::regulator;
    notices.on_connection({"lyon", true, {}}, now);
  }
  std::string fail(const char* site, Why why) {
    return notices.on_connection({site, false, {}, error_of(Errc::unreachable, why)}, now);
  }
  std::string cut_off() { return notices.on_centre_news("lyon", {false, UtcTime{1000}}); }

  Place place;
  ServiceNotices notices{place};
  BootTime now{1000};
};

TEST_F(Outage, ACutIsReportedOnceHoweverOftenTheCentresAreTried) {
  EXPECT_NE(cut_off().find("lyon EST COUPÉ"), std::string::npos);
  for (int round = 0; round < 3; ++round) {
    std::string printed = fail("lyon", Why::node_leaderless);
    printed += fail("bordeaux", Why::no_answer);
    now = now + 9_s;
    printed += notices.on_tick(now);
    printed += notices.on_connection({"lyon", true, {}}, now);
    EXPECT_EQ(printed + cut_off(), "");
  }
  EXPECT_NE(fail("lyon", Why::key_revoked), "");
  EXPECT_TRUE(notices.on_attached());
  EXPECT_NE(cut_off(), "") << "another cut";
}

TEST_F(Outage, AKeyThatWasAcceptedIsNotQuestioned) {
  EXPECT_EQ(fail("bordeaux", Why::no_answer), "bordeaux : pas de réponse");
  EXPECT_EQ(fail("bordeaux", Why::no_answer), "");
}

TEST_F(Outage, AHospitalIsToldToPhoneWithTheNumber) {
  place.client.role = Role::requester;
  fail("lyon", Why::connection_lost);
  EXPECT_EQ(notices.on_tick(now + 1_s), "") << "a failover";
  EXPECT_TRUE(notices.on_tick(now + 5_s).ends_with("TÉLÉPHONEZ au 04 00 00 00 01"));
  EXPECT_EQ(notices.on_tick(now + 9_s), "");
  EXPECT_TRUE(cut_off().ends_with("TÉLÉPHONEZ au 04 00 00 00 01"));
}

TEST_F(Outage, HospitalsThatTryToSendAreNamedWithTheirNumber) {
  replies::Status status;
  status.hospitals_trying = {{"ch-gap", "gap-ris", 1, 12_s, {}}, {"", "shared-ris", 1, {}, {}}};
  const auto lines = notices.on_status(status);
  ASSERT_EQ(lines.size(), 2u);
  EXPECT_EQ(lines[0].text,
            "\ach-gap ESSAIE D'ENVOYER une demande depuis 12 s : téléphonez au 04 92 00 00 00");
  EXPECT_TRUE(lines[1].text.starts_with("\ashared-ris "));
  EXPECT_TRUE(notices.on_status(status).empty());
  status.hospitals_trying[0].first_ms = 310_s;
  EXPECT_EQ(notices.on_status(status).size(), 1u) << "a reminder";
}

TEST_F(Outage, ACentreIsDescribedByItsServiceAndNotByItsMode) {
  replies::CentreStatus site;
  site.site = "lyon";
  site.mode = replies::CentreMode::connected;
  site.service_problem = replies::ServiceProblem::not_committing;
  EXPECT_EQ(centre_text(site, place),
            "lyon : HORS SERVICE, n'enregistre plus rien, téléphone 04 00 00 00 01");
}

TEST_F(Outage, ACentreThatStillWorksAloneIsNotReportedAsBack) {
  cut_off();
  CentreNews news{true, {}, {LocalState::open, 7}};
  EXPECT_EQ(notices.on_centre_news("lyon", news), "");
  news.local = {};
  EXPECT_EQ(notices.on_centre_news("lyon", news), "") << "the local room's notice says it";
  cut_off();
  EXPECT_EQ(notices.on_centre_news("lyon", news), "lyon est de nouveau en service");
  EXPECT_EQ(notices.on_centre_news("lyon", news), "");
}

TEST_F(Outage, ACutOffCentreThatStopsAnsweringIsReportedOnce) {
  cut_off();
  fail("lyon", Why::connection_lost);
  EXPECT_TRUE(notices.on_tick(now + 5_s).ends_with("AUCUN CENTRE NE RÉPOND"));
  fail("lyon", Why::no_answer);
  EXPECT_EQ(notices.on_tick(now + 20_s), "");
  EXPECT_EQ(notices.on_connection({"lyon", true, {}}, now), "connecté à lyon");
}

}  // namespace
}  // namespace vigie::cli
