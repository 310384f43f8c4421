// Every kind of message that leaves for a hospital is read by somebody else's parser: Debian's
// python3-hl7 (read_messages.py).
#include <gtest/gtest.h>

#include <array>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <optional>
#include <random>
#include <string>
#include <utility>
#include <vector>

#include "messages/hl7/reports/read_back.hpp"
#include "messages/hl7/reports/report.hpp"
#include "messages/hl7/reports/report_sections.hpp"
#include "messages/hl7/syntax/ack.hpp"
#include "messages/hl7/text/unicode.hpp"

namespace vigie::hl7 {
namespace {

using Wanted = std::vector<std::pair<std::string, std::string>>;  ///< SEGMENT.FIELD, or text

/// The messages of a test, in a folder that goes away with it.
class ForeignReader {
 public:
  ForeignReader() {
    std::string name = std::filesystem::temp_directory_path() / "vigie-hl7-XXXXXX";
    folder_ = ::mkdtemp(name.data());
  }
  ~ForeignReader() { std::filesystem::remove_all(folder_); }
  ForeignReader(const ForeignReader&) = delete;
  ForeignReader& operator=(const ForeignReader&) = delete;

  void add(const std::string& name, const std::string& message, const Wanted& wanted) {
    std::ofstream(folder_ / (name + ".hl7"), std::ios::binary) << message;
    std::ofstream out(folder_ / (name + ".want"));
    for (const auto& [place, value] : wanted) out << place << '=' << value << '\n';
  }
  /// The message's FT or TX observations, and its document, must hold exactly these bytes.
  void add_exact(const std::string& name, const std::string& message, const std::string& text) {
    add(name, message, {});
    std::ofstream(folder_ / (name + ".text"), std::ios::binary) << text;
  }
  bool agrees() const {
    const std::string script = "tests/actors/core/delivery/read_messages.py ";
    return std::system(("/usr/bin/python3 " + script + folder_.string()).c_str()) == 0;
  }

 private:
  std::filesystem::path folder_;
};

struct NamedFeed {
  std::string name;
  Feed feed;
};
std::vector<NamedFeed> dialects() {
  std::vector<NamedFeed> all(5);
  all[0].name = "usual";
  all[1] = {"old", {}};
  all[1].feed.version = "2.3.1";
  all[1].feed.charset = Charset::latin1;
  all[2] = {"lines", {}};
  all[2].feed.text = FeedText::tx;
  all[2].feed.charset = Charset::latin9;
  all[3] = {"appends", {}};
  all[3].feed.addendum = FeedAddendum::append;
  all[4] = {"tlr", {}};
  all[4].feed.profile = FeedProfile::tlr;
  return all;
}

struct NamedEvent {
  ReportEvent event;
  const char* name;
  const char* control;  ///< ORC-1
  bool has_text;        ///< the report's own, as it was written
};
constexpr std::array events = {NamedEvent{ReportEvent::accepted, "accepted", "OK", false},
                               NamedEvent{ReportEvent::refused, "refused", "OC", false},
                               NamedEvent{ReportEvent::cancelled, "cancelled", "CR", false},
                               NamedEvent{ReportEvent::cannot_cancel, "cannot_cancel", "UC", false},
                               NamedEvent{ReportEvent::preliminary, "preliminary", "RE", true},
                               NamedEvent{ReportEvent::validated, "validated", "RE", true},
                               NamedEvent{ReportEvent::corrected, "corrected", "RE", true},
                               NamedEvent{ReportEvent::addendum, "addendum", "RE", false},
                               NamedEvent{ReportEvent::withdrawn, "withdrawn", "RE", false}};

std::string some_order() {
  Sealed order;
  order.sending_application = "RIS";
  order.sending_facility = "CHALPES";
  order.pid = "PID|1||88123^^^CHALPES^PI||DURAND^Zoé^^^^^L||19800229|F";
  order.pv1 = "PV1|1|E";
  order.orc2 = order.obr2 = "A1^RIS";
  order.obr4 = "TDMCR^TDM crâne^L";
  return seal(std::move(order)).value();
}

TEST(ForeignReader, ReadsReportsAndNoticesOfEveryKind) {
  ForeignReader reader;
  const std::string text = "Échographie : 5 | 3 ^ 2 & 1 ~ fin \\ ok\nDeuxième ligne\n\nConclusion";
  for (const auto& [name, feed] : dialects()) {
    for (const NamedEvent& one : events) {
      ReportContent content;
      content.event = one.event;
      content.message_id = "8F3A";
      content.exam_number = "MRS-7K2Q";
      content.sent_at = content.exam_time = content.signed_at = {{1'773'490'000'000}, 60};
      content.reader = {"10101010109", "NOIR", "Iris"};
      content.studies = {"1.2.3"};
      content.text = text;
      content.addendum = "Voir | aussi";
      content.protocol = "TDM crâne\nsans injection";
      content.reason = "Motif & détail";
      const auto message = build_report(some_order(), content, feed);
      ASSERT_TRUE(message) << name << ' ' << one.name;
      Wanted wanted = {{"MSH.10", "8F3A"},       {"MSH.5", "RIS"},
                       {"MSH.12", feed.version}, {"PID.5", "DURAND^Zoé^^^^^L"},
                       {"ORC.1", one.control},   {"ORC.2", "A1^RIS"},
                       {"OBR.3", "MRS-7K2Q"}};
      std::string lines = text;
      for (auto at = lines.find('\n'); at != std::string::npos; at = lines.find('\n', at)) {
        lines.replace(at, 1, "\\n");
      }
      if (one.has_text) wanted.emplace_back("text", lines);
      reader.add(name + "-" + one.name, *message, wanted);
    }
  }
  EXPECT_TRUE(reader.agrees());
}

/// Mostly what word processors produce and HL7 escapes, with characters of every plane between.
std::string random_report(std::mt19937& random) {
  static const std::vector<std::string> pieces = {"\nTECHNIQUE : ",
                                                  "\nConclusion\n",
                                                  "\r\n",
                                                  "\r",
                                                  "\v",
                                                  "\u2028",
                                                  "\n\"\"\n",
                                                  " ",
                                                  "2",
                                                  "37",
                                                  "cm",
                                                  "é",
                                                  "e\u0301",
                                                  "œ",
                                                  "½",
                                                  "²",
                                                  "⁻",
                                                  "₁",
                                                  "≥",
                                                  "↑",
                                                  "\uF0B7",
                                                  "\u00A0",
                                                  "\u200B",
                                                  "\\",
                                                  "\\.br\\",
                                                  "|",
                                                  "^",
                                                  "~",
                                                  "&",
                                                  "\x1C"};
  constexpr std::pair<char32_t, char32_t> ranges[] = {
      {0, 0x100}, {0x100, 0x400}, {0x2000, 0x2800}, {0x2800, 0xD800}, {0xE000, 0x110000}};
  std::string text;
  for (auto count = 1 + random() % 60; count > 0; --count) {
    const auto [first, end] = ranges[random() % std::size(ranges)];
    const char32_t any = first + static_cast<char32_t>(random() % (end - first));
    text += random() % 3 == 0 ? unicode::to_utf8({&any, 1}) : pieces[random() % pieces.size()];
  }
  return text;
}

/// An order and a recipient whose settings are drawn independently, as the listener stamps them.
std::pair<std::string, Feed> random_route(std::mt19937& random) {
  constexpr std::optional<Charset> sets[] = {
      {}, Charset::utf8, Charset::latin1, Charset::latin9, Charset::windows1252, Charset::ascii};
  Feed feed;
  feed.charset = random() % 2 == 0 ? std::nullopt : sets[random() % 6];
  feed.written = sets[random() % 5];
  Sealed order = unsealed(some_order());
  order.identity.birth_date = "19800229";  // without it no document is sent
  if (const auto written = sets[random() % 5]) order.charset = name_of(*written);
  const bool is_sole_recipient = random() % 4 != 0 || feed.charset == Charset::ascii;
  order.repertoire =
      repertoire_stamp(order.charset, feed.charset,
                       is_sole_recipient ? Repertoire::unicode : Repertoire::common_latin);
  return {seal(std::move(order)).value(), feed};
}

std::string without_headings(const std::string& text) {
  std::string out;
  for (const ReportSection& section : sections_of(text)) out += section.text + '\n';
  return out.substr(0, out.size() - 1);
}

TEST(ForeignReader, DecodesExactlyTheTextOfTheReadBack) {
  ForeignReader reader;
  for (unsigned seed = 0; seed < 1200; ++seed) {
    std::mt19937 random(seed);
    auto [order, feed] = random_route(random);
    feed.text = random() % 2 == 0 ? FeedText::ft : FeedText::tx;
    feed.addendum = FeedAddendum::append;
    feed.sections = seed % 4 == 1;
    feed.cda = seed % 4 == 2;
    ReportContent content;
    content.event = seed % 4 == 3 ? ReportEvent::addendum : ReportEvent::validated;
    content.message_id = "8F3A";
    content.document.series = "S";
    content.text = content.addendum = random_report(random);
    const ReadBack shown = read_back(order, Side::none, content.text).value();
    ASSERT_FALSE(read_back(order, Side::none, shown.text)->is_altered) << "seed " << seed;
    const std::string message = build_report(order, content, feed).value();
    ASSERT_EQ(message.find("|ED|") != std::string::npos, feed.cda) << "seed " << seed;
    reader.add_exact("seed-" + std::to_string(seed), message,
                     feed.sections ? without_headings(shown.text) : shown.text);
  }
  EXPECT_TRUE(reader.agrees());
}

TEST(ForeignReader, ReadsAnswersOfEveryKind) {
  ForeignReader reader;
  const Refusal refusal{ErrorCode::unknown_key, {"ORC", 1, 2}, "Demande inconnue & refusée"};
  for (const auto& [name, feed] : dialects()) {
    for (const char* version : {"2.3.1", "2.5.1"}) {
      for (const char* wish : {"|", "AL|NE"}) {
        const std::string message = "MSH|^~\\&|RIS|CHALPES|VIGIE|GARDE|2026||ORM^O01|M1|P|" +
                                    std::string(version) + "|||" + wish + "||UNICODE UTF-8\r";
        const Header header = read_header(message, feed.charset);
        const std::string stem = name + "-" + version + (wish[0] == '|' ? "" : "-commit");
        const bool commits = wish[0] == 'A';
        const Taken taken{{"MRS-7K2Q", "MRS-7K3S"}, Stored::replicated};
        for (const Answer& answer : {Answer(taken), Answer(refusal)}) {
          const bool good = std::holds_alternative<Taken>(answer);
          const auto acks = build_ack(header, feed, answer, "V1", "20260314120000+0100");
          ASSERT_EQ(acks.size(), 1u) << stem;
          Wanted wanted = {{"MSH.10", "V1"},
                           {"MSA.1", std::string(commits ? "C" : "A") + (good ? "A" : "E")},
                           {"MSA.2", "M1"}};
          if (good) wanted.emplace_back("MSA.3", "exam=MRS-7K2Q,MRS-7K3S ack=REPLICATED");
          reader.add(stem + (good ? "-taken" : "-refused"), acks.front(), wanted);
        }
      }
    }
  }
  EXPECT_TRUE(reader.agrees());
}

}  // namespace
}  // namespace vigie::hl7
