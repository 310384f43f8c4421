#include "messages/hl7/payload/sealed.hpp"

#include <gtest/gtest.h>

#include "messages/hl7/text/charset.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/node/sealed_marks.hpp"

namespace vigie::hl7 {
namespace {

const std::string document =
    "PDF (application/PDF, 5 octets), joint à la demande : le demander à l'hôpital";

Sealed some() {
  Sealed out;
  out.pid = "PID|1||88^^^X^PI||A^B\\T\\C";
  out.orc2 = "A1^NS";
  out.obr4 = "P1^Text^L";
  out.identity = {"NÉE", "USUEL", "Zoé", "19800229", "F", "88", "180", "VALI", "V1", true};
  out.requester = {"10101010101", "ROUX", "Luc"};
  out.callback_phone = "+33";
  out.context = {
      {"document", document}, {"question", "ligne 1\nligne 2 \\ fin"}, {"weight", "68 kg"}};
  out.attachments = {{"PDF", "application^PDF", 5, "ab", "aGVsbG8="}};
  return out;
}

TEST(Sealed, WhatIsSealedIsOpenedTheSame) {
  const auto bytes = seal(some());
  ASSERT_TRUE(bytes);
  const auto opened = unseal(*bytes);
  ASSERT_TRUE(opened);
  EXPECT_EQ(*opened, some());
  EXPECT_EQ(*seal(*opened), *bytes);
}

TEST(Sealed, TheTrailerIsKeptAndIsNoPartOfTheContent) {
  Sealed plain = some();
  plain.context.push_back({"note", "sent.order=1\nsent." + std::string(limits::sealed_bytes, 'x')});
  Sealed sent = *unseal(*seal(plain));
  const MessageTime longest{"20260314210000.1234+0100", "20260314210001.1234+0100"};
  sent.order_time = sent.record_time = sent.facts_time = longest;
  sent.version = {Side::both, SideOrigin::field, Modality::other, Region::whole_body};
  sent.feed_charset = "UNICODE UTF-8";
  sent.repertoire = "common_latin";
  const std::string bytes = *seal(sent);
  EXPECT_LE(bytes.size(), limits::sealed_bytes);
  EXPECT_EQ(*unseal(bytes), sent);
  EXPECT_EQ(without_trailer(bytes), without_trailer(*seal(plain)));
  EXPECT_EQ(unseal("vigie-sealed 1\nsent.exam=9|x|300\n")->version, OrderVersion{});
}

TEST(Sealed, LongContextIsCutAtASignAndMarked) {
  Sealed sealed = some();
  sealed.context = {{"question", "courte"}, {"note", std::string()}, {"history", "bref"}};
  for (int i = 0; i < 6000; ++i) {
    sealed.context[1].text += "é\n\\";
  }
  const auto bytes = seal(sealed);
  ASSERT_TRUE(bytes);
  EXPECT_LE(bytes->size(), limits::sealed_bytes);
  EXPECT_GT(bytes->size(), limits::sealed_bytes - 300);
  EXPECT_TRUE(is_utf8(*bytes));
  const auto opened = unseal(*bytes);
  ASSERT_TRUE(opened);
  EXPECT_TRUE(opened->cut);
  EXPECT_EQ(opened->context[0].code, "cut");
  EXPECT_EQ(opened->context[1].code, "document");
  EXPECT_EQ(opened->context[2].text, "courte");
  EXPECT_EQ(stored_text(sealed.context[1]).substr(0, opened->context[3].text.size()),
            opened->context[3].text);
  EXPECT_EQ(opened->context.at(4).text, "bref") << "a long text pushes out no short one";
  EXPECT_EQ(*seal(*opened), *bytes);               // told once, however often it is sealed
  EXPECT_EQ(opened->attachments[0].sha256, "ab");  // noted whatever the context's length
}

TEST(Sealed, ManyAttachmentsStayInsideTheLimit) {
  Sealed sealed = some();
  sealed.attachments.assign(
      40, {"doc", "application^PDF", 9000, std::string(64, 'f'), std::string(9000, 'A')});
  const auto bytes = seal(sealed);
  ASSERT_TRUE(bytes);
  EXPECT_LE(bytes->size(), limits::sealed_bytes);
  const auto opened = unseal(*bytes);
  EXPECT_EQ(opened->attachments.size(), 16u);
  EXPECT_EQ(opened->attachments[0].content.size(), 9000u);
  EXPECT_TRUE(opened->attachments[1].content.empty());
  EXPECT_TRUE(opened->cut);
}

TEST(Sealed, IdentityBeyondTheLimitIsAnError) {
  Sealed sealed = some();
  sealed.pid = std::string(limits::sealed_bytes, 'x');
  const auto bytes = seal(sealed);
  ASSERT_FALSE(bytes);
  EXPECT_EQ(bytes.error().code, Errc::too_large);
}

TEST(Sealed, OtherBytesAreMalformed) {
  EXPECT_FALSE(unseal(""));
  EXPECT_FALSE(unseal("vigie-sealed 2\n"));
  EXPECT_FALSE(unseal("vigie-sealed 1\nno sign\n"));
  EXPECT_FALSE(unseal("vigie-sealed 1\natt=a\tb\tmany\tc\td\n"));
  EXPECT_TRUE(unseal("vigie-sealed 1\nlater=field\n"));
}

TEST(Sealed, ACorrectedIdentityReplacesTheOldOneAndNothingElse) {
  Sealed correction;
  correction.pid = "PID|1||99";
  correction.identity.usual_name = "AUTRE";
  correction.by_record = true;
  const Sealed merged = merge(some(), correction);
  EXPECT_EQ(merged.pid, "PID|1||99");
  EXPECT_EQ(merged.identity.usual_name, "AUTRE");
  EXPECT_EQ(merged.identity.ins, "");
  EXPECT_EQ(merged.identity.visit, "V1");
  EXPECT_EQ(merged.orc2, "A1^NS");
  auto context = some().context;
  context.push_back({"changed", "Patient : NÉE Zoé, 19800229 → AUTRE"});
  EXPECT_EQ(merged.context, context);
}

TEST(Sealed, APatientsRecordLeavesTheOrdersStay) {
  Sealed order = some();
  order.pid = "PID|1||88||A|||||||||||||V1|x";
  order.pv1 = "PV1|1|E";
  Sealed record;
  record.pid = "PID|1||99||B";
  record.pv1 = "PV1|1|N";
  record.identity.usual_name = "B";
  const auto after = [&] { return *unseal(corrected(*seal(order), *seal(record))); };
  EXPECT_EQ(after().pid, "PID|1||99||B|||||||||||||V1");
  EXPECT_EQ(after().pv1, "PV1|1|E");
  EXPECT_EQ(after().identity.usual_name, "B");
  EXPECT_EQ(after().identity.visit, "V1");
  record.identity.visit = "V2";
  EXPECT_EQ(after().identity.visit, "V1") << "another stay's";
  record.identity.visit = "V1";
  EXPECT_EQ(after().pv1, "PV1|1|E") << "a visit number is no account number";
  record.pid += "|||||||||||||V1";
  EXPECT_EQ(after().pv1, "PV1|1|N") << "its own";
}

TEST(Sealed, WhatSaysLessThanIsKnownReplacesNothing) {
  Sealed order = some();
  order.sending_application = "DPI";
  Sealed news;
  news.sending_application = "PACS";
  news.orc2 = "A1";
  news.obr4 = "P2^Other^L";
  const Sealed merged = merge(order, news);
  EXPECT_EQ(merged.sending_application, "DPI");
  EXPECT_EQ(merged.orc2, "A1^NS");
  EXPECT_EQ(merged.obr4, "P2^Other^L");
  news.obr4 = "^^L";
  EXPECT_EQ(merge(merged, news).obr4, "P2^Other^L") << "a form without a procedure";
}

TEST(Sealed, EveryDocumentIsToldAfterAMerge) {
  Sealed done;
  done.attachments = {{"CDA", "TEXT^XML", 7, "cd", ""}};
  const Sealed merged = *unseal(*seal(merge(some(), *unseal(*seal(done)))));
  EXPECT_EQ(merged.context[0], (ContextItem{"document", document}));
  EXPECT_EQ(stored_text(merged.context[1]).substr(0, 23), "CDA (TEXT/XML, 7 octets");
  EXPECT_EQ(merged.context.size(), 4u);
}

TEST(Sealed, AChangeReplacesWhatItSpeaksOfAndTakesAwayWhatItEmpties) {
  Sealed before = some();
  before.context = {{"question", "AVC ?"},
                    {"observation", "80", "Créatinine"},
                    {"observation", "15", "Glasgow"},
                    {"note", "à jeun"}};
  Sealed change;
  change.context = {
      {"observation", "9", "Glasgow"}, {"observation", "", "Créatinine"}, {"note", ""}};
  const std::vector<ContextItem> after = {{"question", "AVC ?"},
                                          {"observation", "9", "Glasgow"},
                                          {"changed", "Créatinine : 80 → retiré"},
                                          {"changed", "Glasgow : 15 → 9"},
                                          {"changed", "Note : à jeun → retiré"}};
  EXPECT_EQ(merge(before, *unseal(*seal(change))).context, after);
}

TEST(Sealed, RepeatingAnIdentityChangesNothingWhicheverPartsItLacks) {
  const std::vector parts = {&Identity::birth_name, &Identity::usual_name, &Identity::given,
                             &Identity::birth_date, &Identity::sex,        &Identity::ipp};
  for (unsigned missing = 0; missing < 1u << parts.size(); ++missing) {
    Sealed order = some();
    for (std::size_t i = 0; i < parts.size(); ++i) {
      if ((missing >> i & 1u) != 0) (order.identity.*parts[i]).clear();
    }
    EXPECT_EQ(*seal(merge(order, order)), *seal(order)) << missing;
  }
}

TEST(Sealed, APatientWithOnlyAGivenNameKeepsTheBirthDateAndShowsANewName) {
  Sealed known = some();
  known.identity.birth_name = known.identity.usual_name = "";
  Sealed record = known;
  record.by_record = true;
  record.identity.birth_date.clear();
  EXPECT_EQ(merge(known, record).identity, known.identity);

  record.identity = known.identity;
  record.identity.given = "Léa";
  const Sealed renamed = merge(known, record);
  EXPECT_EQ(renamed.identity.given, "Léa");
  EXPECT_EQ(renamed.context.back().code, "changed");
}

TEST(Sealed, ExaminationDoneAddsItsContext) {
  Sealed done;
  done.context = {{"product", "V08 80 ml"}, {"weight", "70 kg"}};
  const Sealed merged = merge(some(), done);
  ASSERT_EQ(merged.context.size(), 5u);
  EXPECT_EQ(merged.context[0].code, "question");
  EXPECT_EQ(stored_text(merged.context[4]), "Poids : 68 kg (message précédent)");
  EXPECT_EQ(stored_text(merged.context[3]), "70 kg");
  EXPECT_EQ(merged.identity, some().identity);
}

}  // namespace
}  // namespace vigie::hl7
