#include "nodes/vigie/text/stored_reports.hpp"

#include <gtest/gtest.h>

#include "tests/nodes/vigie/sample_replies.hpp"

namespace vigie::cli {
namespace {

replies::KeptReports reply(Urgency urgency) {
  replies::KeptReports stored;
  replies::KeptReport& row = stored.kept.emplace_back();
  row.exam = "GAP-7K2Q";
  row.report = {9};
  row.kind = replies::KeptKind::signed_;
  row.urgency = urgency;
  row.establishment = "CH Gap";
  row.callback_phone = "0492001122";
  return stored;
}

TEST(StoredReports, AreShownOnceAndAgainWhenForwarded) {
  StoredReports unforwarded;
  unforwarded.was_signed({9}, false);
  const auto first = unforwarded.take("lyon", reply(Urgency::p2));
  ASSERT_EQ(first.size(), 1u);
  EXPECT_EQ(first[0].text,
            "GAP-7K2Q : signé, gardé ici, pas encore transmis ; l'hôpital n'a rien reçu");
  EXPECT_TRUE(unforwarded.take("lyon", reply(Urgency::p2)).empty());
  EXPECT_TRUE(unforwarded.take("bordeaux", {}).empty()) << "it knows nothing of it";
  EXPECT_TRUE(unforwarded.any());
  const auto gone = unforwarded.take("lyon", {});
  ASSERT_EQ(gone.size(), 1u);
  EXPECT_TRUE(gone[0].is_forwarded);
  auto exam = sample_exam("GAP-7K2Q", ExamState::delivered);
  exam.deliveries.emplace_back().state = replies::DeliveryStatus::acked;
  exam.deliveries.back().version = {1};
  exam.deliveries.emplace_back().kind = replies::MessageKind::protocol;  // not acknowledged
  const auto now = [&](ReportKind kind) {
    exam.reports = {sample_report(kind)};
    return forwarded_text(gone[0].report, exam);
  };
  EXPECT_EQ(now(ReportKind::final_), "GAP-7K2Q : transmis à l'hôpital");
  EXPECT_NE(now(ReportKind::late).find("l'hôpital ne l'a pas"), std::string::npos);
  auto early = gone[0].report;
  early.kind = replies::KeptKind::preliminary;
  exam.deliveries.clear();
  const auto among = [&](ReportId report) {
    exam.reports = {sample_report(ReportKind::preliminary, 0, report)};
    return forwarded_text(early, exam);
  };
  EXPECT_NE(among({9}).find("enregistré"), std::string::npos) << "it is there";
  EXPECT_NE(among({10}).find("remplacé"), std::string::npos) << "what came after it is there";
  EXPECT_NE(forwarded_text(gone[0].report, {}).find("rouvrir GAP-7K2Q"), std::string::npos)
      << "it had left the room";
  EXPECT_FALSE(unforwarded.any());
}

TEST(StoredReports, OfWhatIsUrgentSayWhomToCall) {
  StoredReports unforwarded;
  const std::string text = unforwarded.take("lyon", reply(Urgency::p0))[0].text;
  EXPECT_NE(text.find("l'hôpital n'a rien reçu, TÉLÉPHONEZ au 0492001122 (CH Gap)"),
            std::string::npos)
      << text;
}

TEST(StoredReports, OfACriticalResultSayWhomToCallHoweverUrgentTheExamIs) {
  StoredReports unforwarded;
  unforwarded.was_signed({9}, true);
  const std::string text = unforwarded.take("lyon", reply(Urgency::p3))[0].text;
  EXPECT_TRUE(text.ends_with("rien reçu, TÉLÉPHONEZ au 0492001122 (CH Gap)")) << text;
  StoredReports of_another_console;
  const std::string unknown = of_another_console.take("lyon", reply(Urgency::p3))[0].text;
  EXPECT_TRUE(unknown.ends_with("si c'est un résultat critique, TÉLÉPHONEZ au 0492001122 (CH Gap)"))
      << unknown;
}

TEST(StoredReports, ATextHasArrivedWhenItsExamHasItOfItsAuthor) {
  replies::ExamDetail exam;
  exam.reports = {sample_report(ReportKind::final_, 1)};
  exam.reports[0].text = "normal";
  const Draft draft{"compte rendu final", "normal", "", "signer"};
  EXPECT_TRUE(has_text(exam, "anne", draft));
  EXPECT_FALSE(has_text(exam, "lea", draft));
  EXPECT_FALSE(has_text(exam, "anne", {"", "normal, mais", "", "signer"}));
  exam.reports[0].kind = ReportKind::preliminary;
  EXPECT_FALSE(has_text(exam, "anne", draft)) << "it is to be signed still";
  EXPECT_TRUE(has_text(exam, "anne", {"", "normal", "", "preliminaire"}));
  EXPECT_FALSE(has_text({}, "anne", draft));
}

TEST(StoredReports, OfACorrectionSayThatTheHospitalHasTheOldOne) {
  auto correction = reply(Urgency::p3);
  correction.kept[0].revises = true;
  StoredReports unforwarded;
  const std::string text = unforwarded.take("lyon", correction)[0].text;
  EXPECT_NE(text.find("L'ANCIEN compte rendu, TÉLÉPHONEZ au 0492001122"), std::string::npos)
      << text;
}

}  // namespace
}  // namespace vigie::cli
