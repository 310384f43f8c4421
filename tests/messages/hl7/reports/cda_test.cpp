// The document that a hospital publishes: ANS "Structuration minimale", level 1.
#include "messages/hl7/reports/cda.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "messages/hl7/reports/report.hpp"
#include "messages/support/text.hpp"
#include "tests/messages/hl7/samples.hpp"

namespace vigie::hl7 {
namespace {

Feed cda_feed() {
  Feed feed = gap_feed();
  feed.cda = true;
  return feed;
}

ReportContent signed_content(ReportEvent event = ReportEvent::validated) {
  ReportContent out;
  out.event = event;
  out.message_id = "8f3a";
  out.exam_number = "MRS-7K2Q";
  out.sent_at = out.signed_at = {{1'773'489'900'000}, 60};
  out.exam_time = {{1'773'489'000'000}, 60};
  out.reader = {"10101010109", "NOIR", "Iris"};
  out.studies = {"1.2.3"};
  out.text = "Pas d'hémorragie.";
  out.document = {"D1", 1, 0, {11}, Modality::ct, {"ACC9"}};
  return out;
}

/// The document of a message, decoded; empty: it has none.
std::string document_in(const Message& message) {
  for (const Segment& segment : message.segments()) {
    if (segment.name == "OBX" && message.text(&segment, 2) == "ED") {
      return support::from_base64(message.text(&segment, 5, 5)).value_or("no Base64");
    }
  }
  return {};
}
Message report_of(const ReportContent& content, const Feed& feed = cda_feed(),
                  const std::vector<std::string>& order = plain_order()) {
  const auto bytes = build_report(order_of(order).request.sealed, content, feed);
  VIGIE_ASSERT(static_cast<bool>(bytes));
  return parsed(*bytes);
}
std::string published(const ReportContent& content,
                      const std::vector<std::string>& order = plain_order()) {
  return document_in(report_of(content, cda_feed(), order));
}

/// What stands between `begin` and the next `end`.
std::string between(const std::string& text, const std::string& begin, const std::string& end) {
  const std::size_t from = text.find(begin);
  if (from == std::string::npos) {
    return "?";
  }
  const std::size_t start = from + begin.size();
  return text.substr(start, text.find(end, start) - start);
}

/// Each element ends, in the order of their beginnings, and no sign of markup is left in texts.
bool is_well_formed(std::string_view xml) {
  std::vector<std::string> open;
  xml.remove_prefix(std::min(xml.find("?>"), xml.size()));
  while (xml.find('<') != std::string_view::npos) {
    xml.remove_prefix(xml.find('<') + 1);
    const std::string_view tag = xml.substr(0, xml.find('>'));
    const std::string name(tag.substr(0, tag.find_first_of(" /", 1)));
    if (tag.empty() || tag.find('<') != std::string_view::npos) {
      return false;
    }
    if (tag.front() == '/') {
      if (open.empty() || "/" + open.back() != tag) {
        return false;
      }
      open.pop_back();
    } else if (tag.back() != '/') {
      open.push_back(name);
    }
  }
  return open.empty();
}

// domain Q13
TEST(Cda, HasTheHeaderOfAFrenchReportAndItsText) {
  const std::string xml = published(signed_content());
  EXPECT_TRUE(is_well_formed(xml)) << xml;
  for (const char* part :
       {"<templateId root=\"1.3.6.1.4.1.19376.1.2.20\"/>", "<code code=\"18748-4\"",
        "<title>CR d'imagerie médicale - TDM crâne</title>",
        "<effectiveTime value=\"20260314130500+0100\"/>",
        "<family qualifier=\"BR\">DURAND</family>", "<family qualifier=\"CL\">MARTIN</family>",
        "<birthTime value=\"19800229\"/>", "extension=\"88123\"", "extension=\"810101010109\"",
        "extension=\"1050000116\"", "extension=\"A100\"", "extension=\"ACC9\"",
        "<id root=\"1.2.3\"/>", "code=\"EMER\"", "<low value=\"20260314125000+0100\"/>"}) {
    EXPECT_NE(xml.find(part), std::string::npos) << part << "\n" << xml;
  }
  EXPECT_EQ(support::from_base64(between(xml, "representation=\"B64\">", "<")),
            "Pas d'hémorragie.");
}

TEST(Cda, TextOfPeopleStaysText) {
  auto order = with(plain_order(), "OBR", 4, "X^<b>TDM</b> \\T\\ \"cou\" \\X07\\ ]]>^L");
  order = with(order, "PID", 5, "O'NEIL<br/>^\\T\\lt;^^^^^L");
  ReportContent content = signed_content();
  content.reader.family = "NOIR & <FILS>";
  const std::string xml = published(content, order);
  EXPECT_TRUE(is_well_formed(xml)) << xml;
  EXPECT_NE(xml.find("&lt;b&gt;TDM&lt;/b&gt; &amp; \"cou\""), std::string::npos) << xml;
  EXPECT_NE(xml.find(">O'NEIL&lt;br/&gt;</family>"), std::string::npos) << xml;
  EXPECT_NE(xml.find(">&amp;lt;</given>"), std::string::npos) << xml;
  EXPECT_NE(xml.find("<family>NOIR &amp; &lt;FILS&gt;</family>"), std::string::npos) << xml;
  EXPECT_EQ(xml.find('\x07'), std::string::npos);
}

TEST(Cda, ANationalNumberGoesOnlyWithAllThatItWasVerifiedBy) {
  const std::string ins = "extension=\"180017512345678\"";
  EXPECT_EQ(published(signed_content()).find(ins), std::string::npos) << "no place of birth";
  const auto born = with(plain_order(), "PID", 11, "1 rue X^^GAP~^^^^^^BDL^^05061");
  const std::string xml = published(signed_content(), born);
  EXPECT_NE(xml.find("root=\"1.2.250.1.213.1.4.8\" " + ins), std::string::npos) << xml;
  EXPECT_NE(xml.find("<county>05061</county>"), std::string::npos) << xml;
}

TEST(Cda, APatientWhomNobodyKnowsHasADocumentToo) {
  const auto unknown = with(with(plain_order(), "PID", 3, ""), "PID", 5, "");
  const std::string xml = published(signed_content(), unknown);
  EXPECT_TRUE(is_well_formed(xml)) << xml;
  EXPECT_NE(xml.find("extension=\"MRS-7K2Q\""), std::string::npos) << xml;
  EXPECT_EQ(published(signed_content(), with(unknown, "PID", 7, "")), "")
      << "without a date of birth it would be refused, and the report with it";
}

TEST(Cda, EachVersionTakesThePlaceOfTheOneBefore) {
  const auto id_of = [](const std::string& xml) { return between(xml, "<id root=\"", "\""); };
  const std::string first = published(signed_content());
  EXPECT_EQ(first, published(signed_content())) << "every retry is the same";
  ReportContent content = signed_content(ReportEvent::corrected);
  content.document.version = 2;
  content.document.replaces = 1;
  const std::string second = published(content);
  EXPECT_NE(id_of(first), id_of(second));
  EXPECT_EQ(between(second, "<parentDocument><id root=\"", "\""), id_of(first));
  EXPECT_EQ(between(second, "<setId root=\"", "\""), between(first, "<setId root=\"", "\""));
  content = signed_content(ReportEvent::withdrawn);
  content.document.version = 3;
  content.document.replaces = 2;
  const std::string last = published(content);
  EXPECT_EQ(id_of(last), id_of(second)) << "it is the second that is taken back";
  EXPECT_EQ(last.find("hémorragie"), std::string::npos);
}

TEST(Cda, TheMessageSaysWhatBecomesOfTheDocument) {
  const auto status_of = [](ReportEvent event, int replaces) -> std::string {
    ReportContent content = signed_content(event);
    content.document.replaces = replaces;
    const Message message = report_of(content);
    for (const Segment& segment : message.segments()) {
      if (segment.name == "OBX" && message.text(&segment, 2) == "ED") {
        return message.text(&segment, 11);
      }
    }
    return "none";
  };
  EXPECT_EQ(status_of(ReportEvent::validated, 0), "F");
  EXPECT_EQ(status_of(ReportEvent::corrected, 1), "C");
  EXPECT_EQ(status_of(ReportEvent::corrected, 0), "F") << "the one before was taken back";
  EXPECT_EQ(status_of(ReportEvent::addendum, 1), "C");
  EXPECT_EQ(status_of(ReportEvent::withdrawn, 1), "D");
  EXPECT_EQ(status_of(ReportEvent::withdrawn, 0), "none");
  EXPECT_EQ(status_of(ReportEvent::preliminary, 0), "P")
      << "only a signed one comes with a document";
  const Message message = report_of(signed_content());
  EXPECT_EQ(message.get("MSH", 21, 1, 0), "2.1^CISIS_CDA_HL7_V2");
  EXPECT_EQ(message.get("PRT", 5), "10101010109");
  EXPECT_EQ(message.get("PRT", 8, 1, 10), "050000116");
  std::string marks;
  for (const Segment& segment : message.segments()) {
    if (message.text(&segment, 3, 3) == "MetaDMPMSS") {
      marks += message.text(&segment, 5);
    }
  }
  EXPECT_EQ(marks, "NNNNNYNNNN") << "for the national record, and nobody else";
  EXPECT_EQ(document_in(report_of(signed_content(), gap_feed())), "") << "not asked for";
}

// With cda_format = "pdf".

Feed sharing_feed() {
  Feed feed = cda_feed();
  feed.cda_pdf = true;
  feed.profile = FeedProfile::tlr;
  return feed;
}

/// An order of profile tlr, and the message that follows its examination.
std::string examined(const std::vector<std::string>& more = {}) {
  const auto order = with(tlr_order(), "ORC", 12, "810101010101^BLANC^Ève^^^DR^^^^^^^IDNPS");
  std::vector<std::string> done = {
      msh + "|OMI^O23^OMI_O23|T-2|P|2.5.1",
      pid,
      "ORC|SR|D55^^1.2.250.1.999.1^ISO",
      "TQ1||||||365^jours|20260314125000",
      "OBR||D55^^1.2.250.1.999.1^ISO||COMPLEMENT_POST_ACTE^^TLR_OBR_PROCEDURE",
      "OBX|1|ED|URL_PARTIELLE_VIEWER^^TLR_OBSERVATION||^TEXT^^Base64^" +
          support::to_base64("https://images.example.org/view?studyUID=1.2.3"),
      "OBX|2|TX|APPAREIL_IMAGERIE^^TLR_OBSERVATION|1.1|SN42",
      "IPC|ACC9^^1.2.250.1.926^ISO"};
  done.insert(done.end(), more.begin(), more.end());
  return merged(order_of(order, sharing_feed()).request.sealed,
                order_of(done, sharing_feed()).request.sealed);
}
std::string shared(const std::string& sealed, const ReportContent& content = signed_content(),
                   const Feed& feed = sharing_feed()) {
  return document_in(parsed(build_report(sealed, content, feed).value()));
}
std::string body_of(const std::string& xml) {
  return support::from_base64(between(xml, "representation=\"B64\">", "<")).value_or("no Base64");
}
bool holds(const std::string& text, const std::string& part) {
  return text.find(part) != text.npos;
}

TEST(SharedCda, TheBodyIsThePdfOrElseTheText) {
  ReportContent content = signed_content();
  EXPECT_TRUE(holds(shared(examined(), content), "mediaType=\"text/plain\""));
  EXPECT_TRUE(body_of(shared(examined(), content)).starts_with(content.text));
  content.document.pdf = std::string("%PDF-\xFF\0end", 10);
  const std::string xml = shared(examined(), content);
  EXPECT_TRUE(is_well_formed(xml) && holds(xml, "mediaType=\"application/pdf\"")) << xml;
  EXPECT_EQ(body_of(xml), content.document.pdf);
}

TEST(SharedCda, HasTheViewerLinkWithItsOwnIdAndTheRetention) {
  const std::string xml = shared(examined());
  EXPECT_TRUE(holds(body_of(xml), "https://images.example.org/view?studyUID=1.2.3&idCDA=" +
                                      between(xml, "<id root=\"", "\"")))
      << body_of(xml);
  EXPECT_TRUE(holds(body_of(xml), "Conservation des images : 365 jours")) << body_of(xml);
  auto timed = plain_order();
  timed.insert(timed.end() - 1, "TQ1||||||30^min");
  EXPECT_EQ(unsealed(order_of(timed).request.sealed).imaging.retention, "") << "another meaning";
}

TEST(SharedCda, EachAccessionNumberHasItsIssuer) {
  ReportContent content = signed_content();
  content.document.accessions = {"ACN7", "ACC9"};
  const std::string xml = shared(examined(), content);
  EXPECT_TRUE(holds(xml, "accessionNumber root=\"1.2.250.1.925\" extension=\"ACN7\"")) << xml;
  EXPECT_TRUE(holds(xml, "accessionNumber root=\"1.2.250.1.926\" extension=\"ACC9\"")) << xml;
}

TEST(SharedCda, TheHospitalsDoctorIsLegalAuthenticatorAndAnAuthor) {
  const std::string xml = shared(examined());
  EXPECT_TRUE(holds(between(xml, "<legalAuthenticator>", "</legal"), "\"810101010101\"")) << xml;
  EXPECT_TRUE(holds(between(xml, "<author>", "</author>"), ">NOIR<"));
  EXPECT_TRUE(holds(between(xml, "</author><author>", "</author>"), ">BLANC<"));
  EXPECT_TRUE(holds(between(xml, "<authenticator>", "</authenticator>"), ">NOIR<"));
  Feed other = sharing_feed();
  other.profile = FeedProfile::swf;
  const std::string plain = shared(examined(), signed_content(), other);
  EXPECT_TRUE(holds(between(plain, "<legalAuthenticator>", "</legal"), ">NOIR<"));
}

TEST(SharedCda, GoesToTheNationalRecordOnlyWithAQualifiedIns) {
  const auto destination = [](const std::vector<std::string>& order) {
    const std::string sealed = order_of(order).request.sealed;
    return between(build_report(sealed, signed_content(), sharing_feed()).value(),
                   "DESTDMP^Destinataire DMP^MetaDMPMSS||", "^");
  };
  const auto qualified = with(plain_order(), "PID", 11, "^^^^^^BDL^^05061");
  EXPECT_EQ(destination(qualified), "Y");
  EXPECT_EQ(destination(plain_order()), "N") << "no place of birth";
  EXPECT_EQ(destination(with(qualified, "PID", 32, "PROV")), "N");
}

TEST(SharedCda, NamesTheStudyAndWhenTheExamEnded) {
  ReportContent content = signed_content();
  const auto act = [&] {
    return between(shared(examined(), content), "<serviceEvent>", "<performer");
  };
  EXPECT_TRUE(act().starts_with("<id root=\"1.2.3\"/>")) << act();
  EXPECT_TRUE(holds(act(), "<high value=\"20260314125000+0100\"/>")) << "never before its start";
  content.document.images_at = {{1'773'489'300'000}, 60};
  EXPECT_TRUE(holds(act(), "<high value=\"20260314125500+0100\"/>")) << act();
}

TEST(SharedCda, HasTheRegionAndTheProcedure) {
  ReportContent content = signed_content();
  content.document.region = Region::chest;
  const std::string xml = shared(examined(), content);
  EXPECT_TRUE(
      holds(between(xml, "<code code=\"18748-4\"", "</code>"), "<translation code=\"LHQN001\""));
  EXPECT_TRUE(holds(xml, "<translation code=\"122496007\" displayName=\"rachis lombaire\"")) << xml;
  EXPECT_FALSE(holds(xml, "7771000")) << "a side is no region";
  const std::string uncoded = shared(order_of(plain_order()).request.sealed, content);
  EXPECT_TRUE(holds(uncoded, "<translation code=\"67734004\"") && holds(uncoded, "39111-0"));
  EXPECT_TRUE(holds(uncoded, "<translation nullFlavor=\"OTH\"><originalText>TDM crâne<"));
}

TEST(SharedCda, HasTheDoseAndTheDeviceOrSaysThatTheyAreMissing) {
  const std::string sent = body_of(
      shared(examined({"OBX|3|NM|113813^DLP^DCM||850|mGy.cm", "OBX|4|NM|X^CTDI vol^L||52|mGy",
                       "OBX|5|NM|PDS^Poids^L||70|kg", "OBX|6|NM|113838^DLP^DCM||9|mGy.cm|||||W"})));
  EXPECT_TRUE(holds(sent, "Dose : PDL total : 850 mGy.cm\nCTDI vol : 52 mGy\nAppareil : SN42"))
      << sent;
  ReportContent content = signed_content();
  EXPECT_TRUE(holds(body_of(shared(examined(), content)), "Dose : Information non transmise"));
  content.document.dose = "PDL 900 mGy.cm";
  EXPECT_TRUE(holds(body_of(shared(examined(), content)), "Dose : PDL 900 mGy.cm"));
  content.document.dose.clear();
  content.document.modality = Modality::mr;
  EXPECT_FALSE(holds(body_of(shared(examined(), content)), "Dose"));
  auto earlier = plain_order();
  earlier.push_back("OBX|1|NM|X^PDL du scanner précédent^L||400|mGy.cm");
  EXPECT_EQ(unsealed(order_of(earlier).request.sealed).imaging.dose, "");
}

TEST(SharedCda, OtherFeedsKeepTheDocumentThatTheyHave) {
  Feed feed = sharing_feed();
  feed.cda_pdf = false;
  ReportContent content = signed_content();
  content.document.pdf = "%PDF-";
  const std::string xml = shared(examined(), content, feed);
  EXPECT_EQ(body_of(xml), content.text);
  for (const char* part : {"application/pdf", "1.2.250.1.926", "BLANC", "<high", "SNOMED"}) {
    EXPECT_FALSE(holds(xml, part)) << part;
  }
}

}  // namespace
}  // namespace vigie::hl7
