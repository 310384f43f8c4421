#include "messages/workflow/report_review.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <string>
#include <vector>

#include "messages/support/text.hpp"

namespace vigie::presentation {
namespace {

std::string with_each(std::string text, const std::string& from, const std::string& to) {
  for (std::size_t at = 0; (at = text.find(from, at)) != std::string::npos; at += to.size()) {
    text.replace(at, from.size(), to);
  }
  return text;
}

std::string report_with(const std::string& findings, const std::string& conclusion) {
  return with_each(
      "INDICATION :\nFracture ?\n\nRÉSULTATS :\n" + findings + "\n\nCONCLUSION :\n" + conclusion,
      " / ", "\n");
}

std::string question_codes(const Result<ReportReview>& review) {
  std::vector<std::string> codes;
  for (const ReviewQuestion& question : review->questions) codes.emplace_back(question.code);
  return codes.empty() ? "-" : support::join(codes, " ");
}

TEST(ReportReview, AsksNothingOfCorrectReportsAndOneQuestionOfEachSlip) {
  std::ifstream file("tests/messages/workflow/reports.txt");
  int correct = 0;
  for (std::string line; std::getline(file, line);) {
    if (line.starts_with('#')) continue;
    const std::vector<std::string> cells = support::split(line, "|");
    const std::string report = report_with(cells.at(2), cells.at(3));
    for (const std::string& text :
         {report, support::upper_case(report), with_each(report, " ", "\u00A0"),
          with_each(report, " ", "\u202F"), with_each(report, ". ", "."),
          with_each(report, "\n", "\r\n"), with_each(report, "RÉSULTATS :\n", ""),
          with_each(report, "RÉSULTATS :", "TECHNIQUE : hélice."),
          with_each(report, "CONCLUSION :\n", "CONCLUSION ")}) {
      EXPECT_EQ(question_codes(review_report({side_of(cells[1]), {}}, text, false)), cells[0])
          << text;
    }
    correct += cells[0] == "-" ? 1 : 0;
  }
  EXPECT_GE(correct, 50);
}

TEST(ReportReview, AQuestionAboutSidesQuotesBothPassages) {
  const std::string report = report_with("Foie normal. Kyste du rein droit. Atélectasie gauche.",
                                         "Pas d'ascite. Kyste du rein gauche.");
  for (const Side ordered : {Side::none, Side::right}) {
    const support::Bilingual text =
        review_report({ordered, {}}, report, false)->questions.at(0).text;
    EXPECT_TRUE(text.english.ends_with(
        "“Kyste du rein droit” in the findings, “Kyste du rein gauche” in the conclusion"))
        << text.english;
    EXPECT_NE(text.french.find("« Kyste du rein droit » dans les résultats"), std::string::npos);
  }
}

TEST(ReportReview, ALongPassageIsQuotedAroundItsSide) {
  const std::string padding = with_each(std::string(80, '.'), ".", "mot ");
  const std::string report = report_with(padding + "kyste droit " + padding, "Kyste gauche.");
  const std::string text = review_report({}, report, false)->questions.at(0).text.french;
  EXPECT_NE(text.find("mot kyste droit mot"), std::string::npos);
  EXPECT_LT(text.size(), padding.size());
}

TEST(ReportReview, TheSideCheckWorksOnUnknownWords) {
  const auto asked = [](const std::string& conclusion) {
    const std::string findings = "Blorme du tavique droit, quenose du zirpe gauche.";
    return question_codes(review_report({}, report_with(findings, conclusion), false));
  };
  EXPECT_EQ(asked("Quenose gauche et blorme droit."), "-");
  EXPECT_EQ(asked("Quenose gauche et blorme gauche."), "sides_differ");
  EXPECT_EQ(asked("Quenose droite et blorme gauche."), "sides_differ");
}

TEST(ReportReview, UnderATemplatesConclusionAnyNewFindingCounts) {
  const std::string normal = "Pas d'anomalie aiguë.";
  const std::string standard = report_with("- Grêle : plat. Appendice [fin, ou absent].", normal);
  const auto asked = [&](const std::string& findings, const std::string& conclusion) {
    return question_codes(review_report({}, report_with(findings, conclusion), false, {standard}));
  };
  EXPECT_EQ(asked("- Grêle : plat. Appendice rétrocaecal.", normal), "-");
  EXPECT_EQ(asked("- Grêle : normal, pas de bride.", normal), "-");
  EXPECT_EQ(asked("- Grêle : signe du tourbillon.", "Volvulus."), "-");
  for (const char* changed :
       {"- Grêle : signe du tourbillon.", "- Grêle : plat. Appendice de 14 mm.",
        "- Grêle : artère non perméable.", "- Grêle : ne se rehausse pas.",
        "- Grêle : absence de rehaussement."}) {
    EXPECT_EQ(asked(changed, normal), "normal_conclusion") << changed;
  }
}

TEST(ReportReview, ACorrectionIsComparedWithTheReportThatItReplaces) {
  replies::ExamDetail exam;
  const auto add = [&](ReportKind kind, const std::string& critical) {
    replies::ReportRow& report = exam.reports.emplace_back();
    report.kind = kind;
    report.critical = critical;
    report.text = report_with("Nodule de 3 mm.", "Pas d'embolie.");
    return question_codes(review_report(report_file(exam), "Embolie.", true));
  };
  EXPECT_EQ(add(ReportKind::final_, "EP"), "critical_lost");
  EXPECT_EQ(add(ReportKind::addendum, ""), "critical_lost");
  EXPECT_EQ(add(ReportKind::correction, ""), "-");
  const ReportFile file = report_file(exam);
  EXPECT_EQ(question_codes(review_report(file, "Bis.\n" + file.report, true)), "-");
  EXPECT_EQ(question_codes(review_report(file, report_with("Lacune.", "Pas d'embolie."), true)),
            "normal_conclusion");
}

TEST(ReportReview, AsksAboutAPendingCancellation) {
  replies::ExamDetail exam;
  exam.flags = replies::flag_names(ExamFlag::cancel_asked);
  EXPECT_EQ(question_codes(review_report(report_file(exam), "Normal.", false)), "cancel_asked");
}

TEST(ReportReview, AsksOnlyAboutUnreadMessagesToTheReader) {
  for (const Role to : {Role::reader, Role::regulator}) {
    for (const bool is_unread : {true, false}) {
      replies::ExamDetail exam;
      exam.messages.emplace_back().to = to;
      exam.messages.back().unread = is_unread;
      EXPECT_EQ(question_codes(review_report(report_file(exam), "Normal.", false)),
                to == Role::reader && is_unread ? "unread_message" : "-");
    }
  }
}

}  // namespace
}  // namespace vigie::presentation
