// What the PDF of each version of a report says.
#include "actors/core/delivery/report_printing.hpp"

#include <gtest/gtest.h>

#include "actors/core/delivery/report_versions.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/types/node/basis.hpp"

namespace vigie::delivery {
namespace {

struct Printing : ::testing::Test {
  Printing() {
    directory.people.resize(2);
    for (const std::uint32_t n : {1u, 2u}) {
      Person& person = directory.people[n - 1];
      person.id = PersonId{n};
      person.name = n == 1 ? "Dr Iris NOIR" : "Dr Paul GRIS";
      person.rpps = "1000000000" + std::to_string(n);
    }
    hl7::Sealed sealed;
    sealed.identity = {"DURAND", "MARTIN", "Zoé", "19800229", "F", "88123", {}, {}, {}, false};
    order.exam_number = "MRS-7K2Q";
    order.record.request.sealed = hl7::seal(sealed).value();
    order.record.request.side = Side::left;
  }

  void sign(ReportKind kind, std::string text, std::uint32_t author = 1,
            std::string critical = {}) {
    Report report;
    report.kind = kind;
    if (is_version(kind)) report.version = next(newest_version(order.record));
    report.author = PersonId{author};
    report.index = LogIndex{10 * (order.record.reports.size() + 1)};
    report.at = FedTime{1'773'489'900'000};
    report.text = std::move(text);
    report.critical = std::move(critical);
    order.record.reports.push_back(std::move(report));
  }
  PrintedReport print(ReportVersion::rep version, PrintedAs copy = PrintedAs::current_copy) {
    order.version = ReportVersion{version};
    return printed_report(order, directory, {}, copy).value();
  }
  /// The status, and its watermark in brackets.
  std::string status(ReportVersion::rep version, PrintedAs copy = PrintedAs::current_copy) {
    const PrintedItem item = print(version, copy).first(PrintedPart::status);
    return item.label + " [" + item.text + "]";
  }
  /// The signed part, an item to a line.
  std::string body(ReportVersion::rep version) {
    std::string out;
    for (const PrintedItem& item : print(version).items) {
      const bool is_signed =
          item.part == PrintedPart::section || item.part == PrintedPart::conclusion;
      if (is_signed) out += item.label + "|" + item.text + "\n";
      if (item.part == PrintedPart::signature) out += item.label + "\n";
    }
    return out;
  }

  Directory directory;
  DeliveryJob order;
};

TEST_F(Printing, NamesThePatientTheSideAndTheSigner) {
  sign(ReportKind::final_, "Normal.");
  const PrintedReport report = print(1);
  EXPECT_EQ(report.first(PrintedPart::page_header).label, "MARTIN Zoé");
  EXPECT_EQ(report.first(PrintedPart::page_header).text,
            "Née le 29/02/1980  ·  IPP 88123  ·  Examen MRS-7K2Q  ·  CÔTÉ GAUCHE");
  EXPECT_EQ(report.first(PrintedPart::side).label, "CÔTÉ GAUCHE");
  EXPECT_EQ(report.first(PrintedPart::signature).text,
            "RPPS 10000000001\nSigné le 14/03/2026 à 13:05 (heure locale)");
  EXPECT_EQ(report.first(PrintedPart::metadata).text, "Compte rendu MRS-7K2Q") << "a tab's title";
}

TEST_F(Printing, EveryVersionSaysWhatItIsNow) {
  sign(ReportKind::preliminary, "a");
  EXPECT_EQ(status(0), "PRÉLIMINAIRE [PRÉLIMINAIRE]");
  sign(ReportKind::final_, "b");
  EXPECT_EQ(status(0), "REMPLACÉ · PRÉLIMINAIRE [REMPLACÉ]");
  EXPECT_EQ(status(1), "DÉFINITIF · VERSION 1 []");
  const PrintedReport published = print(1, PrintedAs::signed_version);
  EXPECT_EQ(print(1), published);
  sign(ReportKind::addendum, "c");
  EXPECT_EQ(status(1), "REMPLACÉ · VERSION 1 [REMPLACÉ]");
  EXPECT_EQ(status(2), "ADDENDUM · VERSION 2 []");
  sign(ReportKind::correction, "d");
  EXPECT_EQ(status(3), "RECTIFICATIF · VERSION 3 []");
  sign(ReportKind::withdrawal, "autre patient");
  EXPECT_EQ(status(1), "RETIRÉ · VERSION 1 [RETIRÉ]");
  EXPECT_EQ(status(4), "RETIRÉ · VERSION 4 [RETIRÉ]");
  EXPECT_EQ(body(4), "Motif du retrait|autre patient\nDr Iris NOIR\n");
  EXPECT_EQ(print(1, PrintedAs::signed_version), published) << "a resend is the same document";
}

TEST_F(Printing, RecallsOnlyTheMarksThatAPreliminaryReportCarried) {
  Exam& exam = order.record;
  const auto mark = [&](const char* finding, EventKind event, std::uint32_t entry) {
    exam.critical = finding;
    exam.critical_marks.push_back({finding, {}, {}, {}, LogIndex{entry}, FedTime{entry}, 1});
    exam.timeline.push_back(
        {LogIndex{entry}, FedTime{entry}, {}, {}, static_cast<std::uint8_t>(event)});
  };
  mark("REMPLACÉ", EventKind::report_preliminary, 1);
  mark("AVIS", EventKind::critical_raised, 2);
  mark("CRITIQUE", EventKind::report_preliminary, 10);
  sign(ReportKind::preliminary, "RÉGION THORAX - LECTURE : Dr Paul GRIS\na", 2, "CRITIQUE");
  sign(ReportKind::final_, "b", 1, "HSD ; CRITIQUE");
  EXPECT_EQ(preliminary_findings(exam, exam.reports[1]), std::vector<std::string>{"REMPLACÉ"});
  const PrintedReport published = print(1, PrintedAs::signed_version);
  mark("SECOND AVIS", EventKind::critical_raised, 25);
  sign(ReportKind::correction, "c", 1, "REMPLACÉ");
  EXPECT_EQ(print(1, PrintedAs::signed_version), published);
  EXPECT_EQ(preliminary_findings(exam, exam.reports[2]),
            std::vector<std::string>{"appelez le radiologue"});
}

TEST_F(Printing, AnAddendumToASplitReportStillListsItsRegions) {
  sign(ReportKind::final_, "AUTRES RÉGIONS - LECTURE : A\na\n\nRÉGION COU - LECTURE : B\nb");
  sign(ReportKind::addendum, "c");
  EXPECT_NE(encode_printed(print(2)).find("COMPTE RENDU EN 2 PARTIES"), std::string::npos);
}

TEST_F(Printing, ARegionInAnotherEncodingLeavesTheOthersReadable) {
  sign(ReportKind::final_,
       "AUTRES RÉGIONS - LECTURE : Dr Iris NOIR\nCONCLUSION : Crâne normal.\n\n"
       "RÉGION THORAX - LECTURE : Dr Paul GRIS\nH\xE9mothorax.");
  EXPECT_TRUE(body(1).starts_with("CONCLUSION · AUTRES RÉGIONS|Crâne normal.\n|Hémothorax."))
      << body(1);
}

TEST_F(Printing, ALateTextOrAMissingVersionIsNotPrinted) {
  sign(ReportKind::late, "a");
  for (const ReportVersion version : {ReportVersion{0}, ReportVersion{1}}) {
    order.version = version;
    EXPECT_EQ(printed_report(order, directory, {}, PrintedAs::current_copy).error().code,
              Errc::not_found);
  }
}

TEST_F(Printing, AnAddendumHasTheTextsThatItCompletesWithTheirSignersAndStaysCritical) {
  sign(ReportKind::final_, "Ancien.");
  sign(ReportKind::correction, "Hématome.", 1, "HSD");
  sign(ReportKind::addendum, "Stable.", 2);
  EXPECT_EQ(body(3), "|Stable.\nDr Paul GRIS\n|Hématome.\nDr Iris NOIR\n");
  EXPECT_EQ(print(3).first(PrintedPart::critical).label, "RÉSULTAT CRITIQUE : HSD");
}

TEST_F(Printing, ACorrectionMarksItsChangesAndKeepsAnAddendumOutOfTheConclusion) {
  sign(ReportKind::final_, "CONCLUSION :\nEmbolie droite isolée.");
  sign(ReportKind::addendum, "Stable.");
  sign(ReportKind::correction, "CONCLUSION :\nEmbolie gauche isolée.\n\nADDENDUM :\nStable.");
  std::string changes;
  for (const PrintedItem& item : print(3).items) {
    if (item.part == PrintedPart::change) changes += item.label + "|" + item.text + "\n";
  }
  EXPECT_EQ(changes, "Avant|Embolie \1droite\1 isolée.\nAprès|Embolie \1gauche\1 isolée.\n");
  EXPECT_EQ(print(3).first(PrintedPart::conclusion).text, "Embolie gauche isolée.");
  EXPECT_TRUE(body(3).ends_with("ADDENDUM DU 14/03/2026 à 13:05|Stable.\nDr Iris NOIR\n"));
}

TEST_F(Printing, HeadingsAndTextStayAsTyped) {
  sign(ReportKind::final_, std::string("Début\0\r\n", 9) +
                               "Protocole : β ≥ 3¼\n\n\n\n\n\nfin\nDescription\nAu total : <b>");
  EXPECT_EQ(body(1),
            "|Début\nProtocole|β ≥ 3¼\n\n\nfin\nDescription|\nAu total|<b>\nDr Iris NOIR\n");
}

TEST_F(Printing, AReportForAnotherSidePrintsNeitherASideNorItsText) {
  sign(ReportKind::final_, "Genou droit normal.");
  Basis& basis = order.record.reports.back().basis;
  basis = {.is_set = true, .order = current_order(order.record)};
  basis.order.side = Side::right;
  const PrintedReport report = print(1);
  EXPECT_EQ(report.first(PrintedPart::side).label, "");
  EXPECT_EQ(report.first(PrintedPart::page_header).text.find("GAUCHE"), std::string::npos);
  EXPECT_EQ(report.first(PrintedPart::notice).label, "COMPTE RENDU SUSPENDU");
  EXPECT_FALSE(encode_printed(report).contains("Genou droit"));
}

}  // namespace
}  // namespace vigie::delivery
