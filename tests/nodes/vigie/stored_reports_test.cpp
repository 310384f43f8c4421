#include "nodes/vigie/text/stored_reports.hpp"

#include <gtest/gtest.h>

namespace vigie::cli {
namespace {

Json reply(const std::string& urgency) {
  return {{"kept",
           {{{"exam", "GAP-7K2Q"},
             {"report", "9"},
             {"kind", "signed"},
             {"urgency", urgency},
             {"establishment", "CH Gap"},
             {"callback_phone", "0492001122"}}}}};
}

TEST(StoredReports, AreToldOnceAndThenThatTheyHaveGoneOn) {
  StoredReports kept;
  kept.was_signed("9", false);
  const auto first = kept.take("lyon", reply("p2"));
  ASSERT_EQ(first.size(), 1u);
  EXPECT_EQ(first[0].text,
            "GAP-7K2Q : signé, gardé ici, pas encore transmis ; l'hôpital n'a rien reçu");
  EXPECT_TRUE(kept.take("lyon", reply("p2")).empty());
  EXPECT_TRUE(kept.take("bordeaux", Json::object()).empty()) << "it knows nothing of it";
  EXPECT_TRUE(kept.any());
  const auto gone = kept.take("lyon", Json::object());
  ASSERT_EQ(gone.size(), 1u);
  EXPECT_EQ(gone[0].op, "filed");
  const auto now = [&](const char* kind) {
    return filed_text(gone[0].row, {{"reports", {{{"report", "9"}, {"kind", kind}}}},
                                    {"deliveries", {{{"state", "acked"}}}}});
  };
  EXPECT_EQ(now("final"), "GAP-7K2Q : transmis à l'hôpital");
  EXPECT_NE(now("late").find("l'hôpital ne l'a pas"), std::string::npos);
  const Json early = {{"exam", "GAP-7K2Q"}, {"report", "9"}, {"kind", "preliminary"}};
  const auto among = [&](const char* report) {
    return filed_text(early, {{"reports", {{{"report", report}, {"kind", "preliminary"}}}}});
  };
  EXPECT_NE(among("9").find("enregistré"), std::string::npos) << "it is there";
  EXPECT_NE(among("10").find("remplacé"), std::string::npos) << "what came after it is there";
  EXPECT_NE(filed_text(gone[0].row, Json::object()).find("rouvrir GAP-7K2Q"), std::string::npos)
      << "it had left the room";
  EXPECT_FALSE(kept.any());
}

TEST(StoredReports, OfWhatIsUrgentSayWhomToCall) {
  StoredReports kept;
  const std::string text = kept.take("lyon", reply("p0"))[0].text;
  EXPECT_NE(text.find("l'hôpital n'a rien reçu, TÉLÉPHONEZ au 0492001122 (CH Gap)"),
            std::string::npos)
      << text;
}

TEST(StoredReports, OfACriticalResultSayWhomToCallHoweverUrgentTheExamIs) {
  StoredReports kept;
  kept.was_signed("9", true);
  const std::string text = kept.take("lyon", reply("p3"))[0].text;
  EXPECT_TRUE(text.ends_with("rien reçu, TÉLÉPHONEZ au 0492001122 (CH Gap)")) << text;
  StoredReports of_another_desk;
  const std::string unknown = of_another_desk.take("lyon", reply("p3"))[0].text;
  EXPECT_TRUE(unknown.ends_with("si c'est un résultat critique, TÉLÉPHONEZ au 0492001122 (CH Gap)"))
      << unknown;
}

TEST(StoredReports, ATextHasArrivedWhenItsExamHasItOfItsAuthor) {
  Json exam = {{"reports", {{{"author", "anne"}, {"kind", "final"}, {"text", "normal"}}}}};
  const Draft draft{"compte rendu final", "normal", "", "signer"};
  EXPECT_TRUE(has_text(exam, "anne", draft));
  EXPECT_FALSE(has_text(exam, "lea", draft));
  EXPECT_FALSE(has_text(exam, "anne", {"", "normal, mais", "", "signer"}));
  exam["reports"][0]["kind"] = "preliminary";
  EXPECT_FALSE(has_text(exam, "anne", draft)) << "it is to be signed still";
  EXPECT_TRUE(has_text(exam, "anne", {"", "normal", "", "preliminaire"}));
  EXPECT_FALSE(has_text(Json::object(), "anne", draft));
}

TEST(StoredReports, OfACorrectionSayThatTheHospitalHasTheOldOne) {
  Json correction = reply("p3");
  correction["kept"][0]["revises"] = true;
  StoredReports kept;
  const std::string text = kept.take("lyon", correction)[0].text;
  EXPECT_NE(text.find("L'ANCIEN compte rendu, TÉLÉPHONEZ au 0492001122"), std::string::npos)
      << text;
}

}  // namespace
}  // namespace vigie::cli
