// How an order, its name and its reports are arranged for the screens and consoles.
#include "messages/workflow/order_view.hpp"

#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "messages/hl7/payload/item_layout.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/workflow/exam_name.hpp"
#include "messages/workflow/labels.hpp"
#include "messages/workflow/report_view.hpp"

namespace vigie::presentation {
namespace {

using ViewLines = std::vector<std::string>;

replies::ExamDetail exam_with_items(std::vector<hl7::ContextItem> context,
                                    std::vector<Concern> unacked = {}) {
  hl7::Sealed payload;
  for (const auto& item : context)
    payload.context.push_back(hl7::parse_sentence(item.code, item.text));
  replies::ExamDetail exam;
  exam.sealed = hl7::seal(payload).value();
  if (!unacked.empty()) exam.flags = {"unacked_change"};
  exam.unacked = std::move(unacked);
  return exam;
}

TEST(OrderView, PresentHazardsComeFirstAndEachIsNamedOnce) {
  const auto view =
      order_view(exam_with_items({{"allergy", "Allergie au gadolinium : Non"},
                                  {"creatinine", "68 µmol/L"},
                                  {"implant", "Pacemaker : Oui, note « Sonde unique »"}}));
  ViewLines lines;
  for (const auto& one : view.hazards)
    lines.push_back(std::string(name_of(one.status)) + ' ' + hazard_line(one));
  EXPECT_EQ(lines,
            (ViewLines{"present Pacemaker : Oui (Sonde unique)",
                       "absent Allergie au gadolinium : Non", "absent créatinine : 68 µmol/L"}));
  EXPECT_TRUE(view.warnings.empty() && view.items.empty() && view.stop.empty());
}

TEST(OrderView, NoItemIsLostAndEveryStopSaysSomething) {
  ViewLines codes = {"newer"};
  for (const Label& one : catalogue()) {
    // seal() words these two itself.
    if (one.group == Group::context && one.name != "cut" && one.name != "document")
      codes.emplace_back(one.name);
  }
  for (const std::string& code : codes) {
    for (int concern = 0; concern <= static_cast<int>(Concern::set_aside); ++concern) {
      const auto view =
          order_view(exam_with_items({{code, "Texte témoin"}}, {static_cast<Concern>(concern)}));
      EXPECT_NE(replies::json_text(view).find("Texte témoin"), std::string::npos) << code;
      EXPECT_FALSE(view.stop.empty()) << code << ' ' << concern;
    }
  }
}

TEST(OrderView, AStopHasOnlyWhatIsPendingAndSaysItOnce) {
  auto exam = exam_with_items({{"changed", "Côté : gauche → droit"},
                               {"changed", "Poids : 60 → 62"},
                               {"changed", "Allergie : non → iode"}},
                              {Concern::side});
  exam.notes.push_back({{}, EventKind::procedure_changed, {}, "side: left -> right"});
  EXPECT_EQ(order_view(exam).stop, ViewLines{"Côté : GAUCHE → DROIT"});
  EXPECT_EQ(order_view(exam).changes.size(), 2u);
  exam.unacked = {Concern::hazard};
  EXPECT_EQ(order_view(exam).stop, ViewLines{"Allergie : non → iode"});
  exam.unacked.clear();
  EXPECT_EQ(order_view(exam).stop.size(), 3u) << "below level 10";
  exam.flags.clear();
  EXPECT_EQ(order_view(exam).stop, ViewLines{});
}

TEST(OrderView, ANewHazardStopsWithItsNotes) {
  const auto exam = exam_with_items({{"allergy", "Oui, note « Iode »"},
                                     {"allergy", "latex"},
                                     {"changed", "Allergie : non précisé → Oui"}},
                                    {Concern::hazard});
  EXPECT_EQ(order_view(exam).stop, ViewLines{"AJOUTÉ · allergie : Oui (Iode)"});
}

TEST(OrderView, AnEarlierChangeNeverHidesThePendingOne) {
  auto exam = exam_with_items({{"changed", "Examen : Crâne → Sinus"},
                               {"changed", "Examen : Sinus → Sinus injecté"},
                               {"changed", "Patient : ESSAI → EXEMPLE"},
                               {"changed", "Sexe : M → F"},
                               {"changed", "Allergie : non précisé → latex"},
                               {"allergy", "latex"},
                               {"allergy", "iode"}},
                              {Concern::injection});
  exam.procedure = "Sinus injecté";
  for (const char* text : {"procedure: Crâne -> Sinus", "injection", "hazard", "hazard"})
    exam.notes.push_back({{}, EventKind::procedure_changed, {}, text});
  EXPECT_EQ(order_view(exam).stop, ViewLines{"Examen : Sinus → Sinus injecté"});
  exam.unacked = {Concern::patient};
  EXPECT_EQ(order_view(exam).stop, (ViewLines{"Sexe : M → F", "Patient : ESSAI → EXEMPLE"}));
  exam.unacked = {Concern::hazard};
  EXPECT_EQ(order_view(exam).stop, (ViewLines{"allergie : latex", "allergie : iode"}));
}

TEST(OrderView, VigiesOwnWordsFollowTheLanguageAndFreeTextDoesNot) {
  const auto view =
      bilingual_order(exam_with_items({{"pregnancy", "Non, le 14/03/2026 à 09:45"},
                                       {"changed", "Côté : non précisé → gauche"},
                                       {"stay", "patient sorti de l'hôpital"},
                                       {"question", "Non, le 14/03/2026"},
                                       {"other", "Mode de transport (OBR-30) : brancard"}},
                                      {Concern::side}));
  EXPECT_EQ(view.stop, ViewLines{"Côté : non précisé → gauche"});
  EXPECT_EQ(view.english->stop, ViewLines{"Side: not stated → left"});
  EXPECT_EQ(hazard_line(view.english->hazards.at(0), Language::english),
            "pregnancy: No, on 14/03/2026 at 09:45");
  EXPECT_EQ(view.english->warnings.at(0).text, "patient discharged");
  EXPECT_EQ(view.english->other, ViewLines{"Transport mode: stretcher"});
  EXPECT_EQ(view.english->question, view.question);
}

TEST(ExamName, AddsToTheHospitalsWordingOnlyWhatItLacks) {
  for (const auto& [procedure, name] : std::vector<std::pair<std::string, std::string>>{
           {"T1^Scanner thorax^L", "Scanner thorax"},
           {"Angio-TDM thoracique", "Angio-TDM thoracique"},
           {"", "TDM thorax"},
           {"Scanner", "Scanner thorax"},
           {"Thorax injecté", "TDM Thorax injecté"},
           {"X12^^L", "TDM thorax (X12)"},
           {"IRM thoracique", "TDM thorax (IRM thoracique)"},
           {"Scanner du genou", "TDM thorax (Scanner du genou)"}}) {
    EXPECT_EQ(exam_name(Modality::ct, Region::chest, procedure), name);
  }
  EXPECT_EQ(exam_name(Modality::ct, Region::head, "IRM tête", Language::english),
            "CT head (IRM tête)");
}

TEST(ReportView, TheConclusionAndAKeptAddendumComeFirst) {
  std::string text;
  for (const auto& part :
       report_parts("a\nINDICATION : b\nCONCLUSION :\nc\n\nADDENDUM :\nd\nRÉSULTATS : e")) {
    text += part.heading + '=' + part.text + ' ';
  }
  EXPECT_EQ(text, "CONCLUSION=c ADDENDUM=d RÉSULTATS=e =a INDICATION=b ");
}

}  // namespace
}  // namespace vigie::presentation
