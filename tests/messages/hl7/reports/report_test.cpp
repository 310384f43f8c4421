// Table 1.3 of the interface: what Vigie tells a hospital.
#include "messages/hl7/reports/report.hpp"

#include <gtest/gtest.h>

#include "messages/hl7/orders/laterality.hpp"
#include "messages/hl7/reports/filing.hpp"
#include "tests/messages/hl7/samples.hpp"

namespace vigie::hl7 {
namespace {

ReportContent content_of(ReportEvent event) {
  ReportContent out;
  out.event = event;
  out.message_id = "8f3a";
  out.exam_number = "MRS-7K2Q";
  out.sent_at = {{1'773'490'000'000}, 60};
  out.exam_time = {{1'773'489'000'000}, 60};
  out.signed_at = {{1'773'489'900'000}, 60};
  out.reader = {"10101010109", "NOIR", "Iris"};
  out.studies = {"1.2.3", "1.2.4"};
  out.text = "Pas d'hémorragie.\nCœur & vaisseaux | normaux.";
  out.protocol = "TDM crâne\nsans injection";
  return out;
}
std::string report(const ReportContent& content, const Feed& feed = gap_feed(),
                   const std::vector<std::string>& order = plain_order()) {
  Sealed sealed = unsealed(order_of(order).request.sealed);
  sealed.repertoire = repertoire_stamp(sealed.charset, {}, Repertoire::unicode);
  const auto out = build_report(*seal(sealed), content, feed);
  EXPECT_TRUE(out);
  return out ? *out : std::string{};
}
std::string status_of(ReportEvent event, const Feed& feed = gap_feed()) {
  const Message message = parsed(report(content_of(event), feed));
  const Segment* last = nullptr;
  for (const Segment& segment : message.segments()) {
    last = segment.name == "OBX" ? &segment : last;
  }
  return message.get("ORC", 1) + " " + message.get("OBR", 25) + " " + message.text(last, 11);
}

TEST(Report, ADisputedSideIsReplacedByAWarning) {
  Sealed sealed = unsealed(order_of(plain_order()).request.sealed);
  sealed.obr4 = sealed.procedure = "G1^TDM genou gauche^L";
  sealed.version = {Side::left, SideOrigin::field};
  sealed.context.push_back(remark_item(Remark::side_conflict, "gauche ou droit"));
  const std::string sent =
      *build_report(*seal(sealed), content_of(ReportEvent::validated), gap_feed());
  EXPECT_EQ(sent.find("auche"), std::string::npos) << sent;
  EXPECT_NE(sent.find("COTE_A_VERIFIER"), std::string::npos);
  EXPECT_EQ(parsed(sent).get("OBR", 4), "G1");
}

TEST(Report, OnlyThePatientAndTheNumbersChangeItsFiling) {
  const auto changes = [](void (*edit)(Sealed&)) {
    const Request before = order_of(plain_order()).request;
    Request after = before;
    Sealed sealed = unsealed(before.sealed);
    edit(sealed);
    after.sealed = *seal(sealed);
    return changes_filing(before, after);
  };
  EXPECT_TRUE(changes([](Sealed& s) { s.identity.ipp += "1"; }));
  EXPECT_TRUE(changes([](Sealed& s) { s.identity.birth_name = s.identity.usual_name = "AUTRE"; }));
  EXPECT_TRUE(changes([](Sealed& s) { s.orc3 = "F77^RIS"; }));
  EXPECT_FALSE(changes([](Sealed& s) { s.identity.ipp.insert(0, "00"); }));
  EXPECT_FALSE(changes([](Sealed& s) { s.orc2 += "^DPI"; }));
  EXPECT_FALSE(changes([](Sealed& s) { s.pv1 = "PV1|1|I"; }));
}

TEST(Report, ValidatedReportInFull) {
  EXPECT_EQ(report(content_of(ReportEvent::validated)),
            "MSH|^~\\&|VIGIE|GARDE|RIS|CH "
            "ALPES|20260314130640+0100||ORU^R01^ORU_R01|8f3a|P|2.5.1|||||FRA|"
            "UNICODE UTF-8\r" +
                pid + "\r" + pv1 + "\r" +
                "ORC|RE|A100^RIS-ALPES^1.2.3.4^ISO|F7||CM\r"
                "OBR|1|A100^RIS-ALPES|F7|TDMCR^TDM crâne^L|||20260314125000+0100|||||||||"
                "20202^GRIS^Paul||ACC9|RP9||MRS-7K2Q|20260314130500+0100||CT|F||||||^AVC?|"
                "10101010109&NOIR&Iris\r"
                "OBX|1|ST|113014^DICOM Study^DCM||1.2.3||||||O\r"
                "OBX|2|ST|113014^DICOM Study^DCM||1.2.4||||||O\r"
                "OBX|3|FT|18748-4^CR d'imagerie médicale^LN||Pas d'hémorragie.\\.br\\Cœur \\T\\ "
                "vaisseaux "
                "\\F\\ normaux.||||||F|||20260314130500+0100||10101010109^NOIR^Iris^^^DR^^^"
                "ASIP-SANTE-PS&1.2.250.1.71.4.2.1&ISO^D^^^RPPS\r");
}

TEST(Report, OrderNumbersStandWhereTheHospitalPutThem) {
  const auto numbers = [](std::string_view orc2, std::string_view orc3, std::string_view obr2,
                          std::string_view obr3) {
    auto order = with(with(plain_order(), "ORC", 2, orc2), "ORC", 3, orc3);
    order = with(with(order, "OBR", 2, obr2), "OBR", 3, obr3);
    const Message message = parsed(report(content_of(ReportEvent::validated), gap_feed(), order));
    std::string out;
    for (const auto& [name, field] : {std::pair{"ORC", 2}, {"ORC", 3}, {"OBR", 2}, {"OBR", 3}}) {
      out += message.get(name, field, 1, 0) + " ";
    }
    return out + message.get("OBR", 21);
  };
  EXPECT_EQ(numbers("A1^R", "F1^P", "A1", "F1"), "A1^R F1^P A1 F1 MRS-7K2Q");
  EXPECT_EQ(numbers("", "F1", "", ""), " F1  F1 MRS-7K2Q");
  EXPECT_EQ(numbers("", "", "", "F1"), " F1  F1 MRS-7K2Q");
  EXPECT_EQ(numbers("A1", "", "", ""), "A1 MRS-7K2Q A1 MRS-7K2Q ");
}

TEST(Report, EveryEventHasItsStatuses) {
  EXPECT_EQ(status_of(ReportEvent::accepted), "OK  F");
  EXPECT_EQ(status_of(ReportEvent::refused), "OC X ");
  EXPECT_EQ(status_of(ReportEvent::cancelled), "CR X ");
  EXPECT_EQ(status_of(ReportEvent::cannot_cancel), "UC  ");
  EXPECT_EQ(status_of(ReportEvent::preliminary), "RE P P");
  EXPECT_EQ(status_of(ReportEvent::validated), "RE F F");
  EXPECT_EQ(status_of(ReportEvent::corrected), "RE C C");
  EXPECT_EQ(status_of(ReportEvent::addendum), "RE C C");
  EXPECT_EQ(status_of(ReportEvent::withdrawn), "RE C W");
  Feed feed = gap_feed();
  feed.cda = true;
  EXPECT_EQ(status_of(ReportEvent::withdrawn, feed), "RE C D");
  feed.addendum = FeedAddendum::append;
  EXPECT_EQ(status_of(ReportEvent::addendum, feed), "RE F F");
}

TEST(Report, TheSameInputsGiveTheSameBytes) {
  EXPECT_EQ(report(content_of(ReportEvent::corrected)), report(content_of(ReportEvent::corrected)));
}

TEST(Report, AcceptedInProfileTlrAnswersTheRequestWithTheProtocol) {
  Feed feed = gap_feed();
  feed.profile = FeedProfile::tlr;
  feed.platform = "VIGIE^^^^^A&1.2&ISO^FINEG^^^750000001";
  const Message message = parsed(report(content_of(ReportEvent::accepted), feed, tlr_order()));
  EXPECT_EQ(message.get("MSH", 21, 1, 0), "1.0^CISIS_TLR_HL7_V2");
  EXPECT_EQ(message.get("ORC", 2, 1, 0), "D55^^1.2.250.1.999.1^ISO");
  EXPECT_EQ(message.get("ORC", 17, 1, 1), "PLATEFORME_TLR");
  EXPECT_EQ(message.get("ORC", 21, 1, 10), "750000001");
  EXPECT_EQ(message.get("OBR", 4), "REPONSE_DEMANDE");
  EXPECT_EQ(message.get("OBR", 25), "");
  EXPECT_EQ(message.get("OBX", 3), "PROTOCOLE_IMAGERIE");
  EXPECT_EQ(message.get("OBX", 2), "FT");
  EXPECT_EQ(message.get("OBX", 5), "TDM crâne\nsans injection");
  for (const auto& [segment, field] : {std::pair{"ORC", 12}, {"OBR", 16}}) {
    EXPECT_EQ(message.get(segment, field), "810101010109") << "who decided, as PS_IdNat";
    EXPECT_EQ(message.get(segment, field, 1, 2), "NOIR");
    EXPECT_EQ(message.get(segment, field, 1, 13), "IDNPS");
  }
}

TEST(Report, InProfileTlrSaysWhoAskedAndWhoAnswers) {
  Feed feed = gap_feed();
  feed.profile = FeedProfile::tlr;
  const auto order = with(tlr_order(), "ORC", 12, "810101010102^VERT^Ana^^^^^^^D^^^IDNPS");
  const Message message = parsed(report(content_of(ReportEvent::validated), feed, order));
  EXPECT_EQ(message.get("ORC", 12), "810101010102");
  EXPECT_EQ(message.get("OBR", 16), "810101010102");
  EXPECT_EQ(message.get("ORC", 17), "PLATEFORME_TLR");
  EXPECT_EQ(message.get("ORC", 21), "TLRF") << "as the hospital calls it, where the feed does not";
  EXPECT_EQ(message.get("OBR", 32, 1, 1, 1), "810101010109");
  EXPECT_EQ(message.text(&message.segments().back(), 16, 13), "IDNPS");
}

// domain O7
TEST(Report, RefusedNamesTheRecourseCentreAndItsPhone) {
  ReportContent content = content_of(ReportEvent::refused);
  content.reason = "Échographie non réalisée à distance";
  content.recourse = "CH Pôle, 02 40 00 00 00";
  const Message message = parsed(report(content));
  EXPECT_EQ(message.get("ORC", 16, 1, 2),
            "Échographie non réalisée à distance. Centre de recours : CH Pôle, 02 40 00 00 00");
  EXPECT_EQ(message.find("OBX"), nullptr);
}

TEST(Report, TextMayBeOneTxPerLine) {
  Feed feed = gap_feed();
  feed.text = FeedText::tx;
  const Message message = parsed(report(content_of(ReportEvent::validated), feed));
  EXPECT_EQ(message.text(message.find("OBX", 3), 2), "TX");
  EXPECT_EQ(message.text(message.find("OBX", 3), 5), "Pas d'hémorragie.");
  EXPECT_EQ(message.text(message.find("OBX", 4), 5), "Cœur & vaisseaux | normaux.");
  EXPECT_EQ(message.text(message.find("OBX", 4), 4), "2");
  EXPECT_EQ(message.find("OBX", 5), nullptr);
}

TEST(Report, AnAddendumStandsFirstInTheWholeText) {
  ReportContent content = content_of(ReportEvent::addendum);
  content.addendum = "Fracture relue.";
  const Message message = parsed(report(content));
  EXPECT_EQ(message.text(message.find("OBX", 3), 5).substr(0, 25), "ADDENDUM\nFracture relue.\n");
  EXPECT_NE(message.text(message.find("OBX", 3), 5).find("Pas d'hémorragie."), std::string::npos);
}

TEST(Report, AnAddendumAloneHasItsSuffix) {
  Feed feed = gap_feed();
  feed.addendum = FeedAddendum::append;
  ReportContent content = content_of(ReportEvent::addendum);
  content.addendum = "Fracture relue.";
  const Message message = parsed(report(content, feed));
  EXPECT_EQ(message.raw(message.find("OBX", 3), 3, 1, 0), "18748-4&ADT");
  EXPECT_EQ(message.text(message.find("OBX", 3), 5), "Fracture relue.");
}

TEST(Report, AWithdrawnReportDoesNotRepeatItsText) {
  ReportContent content = content_of(ReportEvent::withdrawn);
  content.reason = "erreur de patient";
  EXPECT_EQ(report(content).find("hémorragie"), std::string::npos);
  EXPECT_NE(report(content).find("COMPTE RENDU RETIRÉ : erreur de patient"), std::string::npos);
}

TEST(Report, SectionsAreSentWhenTheFeedAsks) {
  Feed feed = gap_feed();
  feed.sections = true;
  ReportContent content = content_of(ReportEvent::validated);
  content.sections = {{"55752-0", "Indication", "AVC ?"}, {"19005-8", "Conclusion", "Normal"}};
  const Message message = parsed(report(content, feed));
  EXPECT_EQ(message.text(message.find("OBX", 3), 3), "55752-0");
  EXPECT_EQ(message.text(message.find("OBX", 4), 5), "Normal");
  content.sections.clear();
  content.text = "Technique : sans injection. Conclusion : normal";
  const Message cut = parsed(report(content, feed));
  EXPECT_EQ(cut.text(cut.find("OBX", 3), 3), "55111-9");
  EXPECT_EQ(cut.text(cut.find("OBX", 4), 5), "normal");
  const Message whole = parsed(report(content));
  EXPECT_EQ(whole.text(whole.find("OBX", 3), 3), "18748-4");
}

// domain Q13
TEST(Report, ADocumentGoesAsBase64ForCdaFeeds) {
  Feed feed = gap_feed();
  feed.cda = true;
  ReportContent content = content_of(ReportEvent::validated);
  content.cda = "hello";
  EXPECT_NE(report(content, feed).find("||^TEXT^XML^Base64^aGVsbG8=||"), std::string::npos);
}

TEST(Report, IsInTheFeedsCharacterSetAndVersion) {
  Feed feed = gap_feed();
  feed.charset = Charset::latin1;
  feed.version = "2.3.1";
  const std::string bytes = report(content_of(ReportEvent::validated), feed);
  EXPECT_NE(bytes.find("Coeur \\T\\ vaisseaux"), std::string::npos);
  EXPECT_NE(bytes.find("h\xE9morragie"), std::string::npos);
  const Message message = parsed(bytes);
  EXPECT_EQ(message.get("MSH", 9, 1, 0), "ORU^R01");
  EXPECT_EQ(message.get("MSH", 12), "2.3.1");
  EXPECT_EQ(message.get("MSH", 18), "8859/1");
}

TEST(Report, IsInTheSetThatTheHospitalWrites) {
  Sealed sealed = unsealed(order_of(plain_order()).request.sealed);
  Feed feed = gap_feed();
  const auto set_for = [&](const std::string& charset) {
    sealed.charset = charset;
    const auto text = build_report(*seal(sealed), content_of(ReportEvent::validated), feed);
    return parsed(*text).get("MSH", 18);
  };
  EXPECT_EQ(set_for(""), "UNICODE UTF-8");
  feed.written = Charset::latin1;
  EXPECT_EQ(set_for(""), "8859/1") << "an order in ASCII does not tell: its other messages do";
  sealed.feed_charset = "8859/15";
  EXPECT_EQ(set_for(""), "8859/15") << "as the centre that took the order had learned";
  EXPECT_EQ(set_for("UNICODE UTF-8"), "UNICODE UTF-8");
  EXPECT_EQ(set_for("8859/15"), "8859/15");
  const auto text = build_report(*seal(sealed), content_of(ReportEvent::validated), feed);
  EXPECT_NE(text->find("h\xE9morragie"), std::string::npos);
  feed.charset = Charset::utf8;
  const auto other = build_report(*seal(sealed), content_of(ReportEvent::validated), feed);
  EXPECT_EQ(parsed(*other).get("MSH", 18), "UNICODE UTF-8");
}

TEST(Report, AsksForTheAnswerThatTheHospitalGives) {
  Feed feed = gap_feed();
  EXPECT_EQ(parsed(report(content_of(ReportEvent::validated), feed)).get("MSH", 15), "");
  feed.ack = FeedAck::ca;
  const Message message = parsed(report(content_of(ReportEvent::validated), feed));
  EXPECT_EQ(message.get("MSH", 15), "AL");
  EXPECT_EQ(message.get("MSH", 16), "ER");
}

TEST(Report, ACorrectedIdentityGoesIntoEveryLaterReport) {
  const std::string base = order_of(plain_order()).request.sealed;
  const Order adt = order_of({msh + "|ADT^A08|M2|P|2.5", "PID|1||88123^^^CHALPES^PI||CORRIGÉ"});
  const auto out = build_report(corrected(base, adt.request.sealed),
                                content_of(ReportEvent::validated), gap_feed());
  ASSERT_TRUE(out);
  EXPECT_EQ(parsed(*out).get("PID", 5), "CORRIGÉ");
  EXPECT_EQ(parsed(*out).get("ORC", 2), "A100");
}

TEST(Report, TheTextCanHoldNoFramingNorSegment) {
  ReportContent content = content_of(ReportEvent::validated);
  content.text = "a\x1C\x0B\rOBX|9|forged\r\nb";
  const std::string bytes = report(content);
  EXPECT_EQ(bytes.find_first_of("\x1C\x0B\n"), std::string::npos);
  EXPECT_EQ(parsed(bytes).find("OBX", 4), nullptr);
}

TEST(Report, WithoutMessageIdOrSealedThereIsNone) {
  ReportContent content = content_of(ReportEvent::validated);
  EXPECT_EQ(build_report("junk", content, gap_feed()).error().code, Errc::malformed);
  content.message_id.clear();
  EXPECT_EQ(build_report("junk", content, gap_feed()).error().code, Errc::bad_value);
}

TEST(Report, TimestampsAreLocalWithTheirOffset) {
  EXPECT_EQ(timestamp({{951'782'400'000}, 0}), "20000229000000+0000");
  EXPECT_EQ(timestamp({{951'782'400'000}, -150}), "20000228213000-0230");
  EXPECT_EQ(timestamp({{1'767'225'599'000}, 240}), "20260101035959+0400");
  EXPECT_EQ(timestamp({}), "");
}

TEST(Report, NamesTheSideInItsFieldsAndInWords) {
  ReportContent content = content_of(ReportEvent::validated);
  content.side = Side::left;
  const Message message = parsed(report(content));
  EXPECT_EQ(message.get("OBR", 15, 1, 5), "L");
  EXPECT_EQ(message.get("OBR", 46, 1, 0), "L^Gauche^HL70495");
  EXPECT_EQ(message.text(message.find("OBX", 3), 5), "Côté gauche");
}

TEST(Report, NeverNamesASideThatTheHospitalHasCorrected) {
  ReportContent content = content_of(ReportEvent::validated);
  content.side = Side::left;  // as a room under older rules keeps it
  Sealed sealed;
  sealed.obr4 = "R1^TDM du coude droit^L";
  const auto side = [&] {
    return parsed(*build_report(*seal(sealed), content, {})).get("OBR", 46);
  };
  EXPECT_EQ(side(), "");
  sealed.version = {Side::right, SideOrigin::wording};
  EXPECT_EQ(side(), "R");
}

TEST(Report, ACriticalResultIsFlaggedOnEveryTextAndNamed) {
  Feed feed = gap_feed();
  feed.text = FeedText::tx;
  for (const ReportEvent event : {ReportEvent::preliminary, ReportEvent::validated,
                                  ReportEvent::corrected, ReportEvent::addendum}) {
    ReportContent content = content_of(event);
    content.critical = "EP";
    const Message message = parsed(report(content, feed));
    EXPECT_EQ(message.text(message.find("OBX", 3), 5), "RÉSULTAT CRITIQUE : EP");
    for (const int number : {3, 4, 5})
      EXPECT_EQ(message.text(message.find("OBX", number), 8), "AA");
  }
}

TEST(Report, NamesAndReasonsAreSpelledLikeTheText) {
  Feed feed = gap_feed();
  feed.charset = Charset::latin9;
  ReportContent content = content_of(ReportEvent::refused);
  content.reason = "leucocytes 3\v2×10⁹";
  const auto order = with(plain_order(), "PID", 5, "ŞAHİN^Wiesława⁴");
  const Message message = parsed(report(content, feed, order));
  EXPECT_EQ(message.get("PID", 5), "SAHIN");
  EXPECT_EQ(message.get("PID", 5, 1, 2), "Wieslawa^4");
  EXPECT_EQ(message.get("ORC", 16, 1, 2), "leucocytes 3 2×10^9");
}

}  // namespace
}  // namespace vigie::hl7
