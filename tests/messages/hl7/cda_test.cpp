// The document that a hospital publishes: ANS "Structuration minimale", level 1.
#include "messages/hl7/reports/cda.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "messages/hl7/reports/report.hpp"
#include "messages/hl7/text/base64.hpp"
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
      return from_base64(message.text(&segment, 5, 5)).value_or("no Base64");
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
  EXPECT_EQ(from_base64(between(xml, "representation=\"B64\">", "<")), "Pas d'hémorragie.");
}

TEST(Cda, TextOfPeopleStaysText) {
  auto order = with(plain_order(), "OBR", 4, "X^<b>TDM</b> \\T\\ \"cou\" \\X07\\ ]]>^L");
  order = with(order, "PID", 5, "O'NEIL<br/>^\\T\\lt;^^^^^L");
  ReportContent content = signed_content();
  content.reader.family = "NOIR & <FILS>";
  const std::string xml = published(content, order);
  EXPECT_TRUE(is_well_formed(xml)) << xml;
  EXPECT_NE(xml.find("&lt;b&gt;TDM&lt;/b&gt; &amp; &quot;cou&quot;"), std::string::npos) << xml;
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
  EXPECT_EQ(status_of(ReportEvent::preliminary, 0), "none");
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

}  // namespace
}  // namespace vigie::hl7
