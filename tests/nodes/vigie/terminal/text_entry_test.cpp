#include "nodes/vigie/terminal/text_entry.hpp"

#include <gtest/gtest.h>

#include <vector>

namespace vigie::cli {
namespace {

class WritingTest : public ::testing::Test {
 protected:
  Errand errand(const std::string& exam = "LYS-1") {
    return {exam, "compte rendu de " + exam,
            [this, exam](const std::string& text, auto callback) {
              sent_.push_back(exam + ": " + text);
              callback(is_taken_);
            },
            "", "signer"};
  }
  TextEntry interactive_entry() {
    return TextEntry(true, [this](const std::string& text) { printed_ = text; });
  }
  TextEntry from_pipe() {
    return TextEntry(false, [this](const std::string& text) { printed_ = text; });
  }
  bool has_printed(const std::string& part) const {
    return printed_.find(part) != std::string::npos;
  }

  std::vector<std::string> sent_;
  std::string printed_;
  bool is_taken_ = true;
};

TEST_F(WritingTest, ATextIsShownAndSentOnlyWhenConfirmed) {
  TextEntry writing = interactive_entry();
  writing.begin(errand(), "Indication : chute");
  for (const char* line : {"", "\tPas de fracture.", "rendre", "."}) writing.take(line);
  EXPECT_TRUE(sent_.empty());
  EXPECT_TRUE(has_printed("  | \tPas de fracture.\n")) << printed_;
  EXPECT_TRUE(has_printed("4 lignes, 44 octets")) << printed_;
  writing.take("peut-être");
  EXPECT_TRUE(sent_.empty());
  writing.take("oui");
  EXPECT_EQ(sent_,
            std::vector<std::string>{"LYS-1: Indication : chute\n\n\tPas de fracture.\nrendre"});
  EXPECT_FALSE(writing.is_open());
}

TEST_F(WritingTest, NothingThatIsPastedEndsAText) {
  TextEntry writing = interactive_entry();
  writing.begin(errand(), "", "\r\nun\r\n.\r\nnon\r\n");
  writing.paste("deux\n.\n");
  writing.take(".");
  writing.take("o");
  EXPECT_EQ(sent_, std::vector<std::string>{"LYS-1: \nun\n.\nnon\ndeux\n."});
}

TEST_F(WritingTest, WhatIsTooLongOrNoUtf8StaysToBeEdited) {
  TextEntry writing = interactive_entry();
  writing.begin(errand(), "");
  writing.paste(std::string(32'769, 'a'));
  writing.take(".");
  EXPECT_TRUE(has_printed("32769 octets : 32768 octets au plus")) << printed_;
  writing.take("oui");
  EXPECT_TRUE(sent_.empty());
  EXPECT_TRUE(writing.take("modifier"));
  writing.replace("h\xe9matome\n");
  EXPECT_TRUE(has_printed("Windows-1252")) << printed_;
  writing.take("oui");
  EXPECT_TRUE(sent_.empty());
  EXPECT_TRUE(writing.take("editeur"));
  writing.replace("hématome\n");
  writing.take("oui");
  EXPECT_EQ(sent_, std::vector<std::string>{"LYS-1: hématome"});
}

TEST_F(WritingTest, AnUnsentOrRefusedTextIsSavedForItsExam) {
  TextEntry writing = interactive_entry();
  writing.begin(errand(), "long texte");
  writing.put_aside();
  writing.begin(errand("LYS-2"), "");
  EXPECT_TRUE(writing.is_gathering());  // another patient's text is not offered
  writing.take("autre");
  writing.take(".");
  writing.take("oui");
  is_taken_ = false;
  writing.begin(errand(), "");
  EXPECT_TRUE(has_printed("  | long texte")) << printed_;
  writing.take("oui");
  EXPECT_TRUE(has_printed("gardé")) << printed_;
  is_taken_ = true;
  writing.begin(errand(), "");
  writing.take("oui");
  writing.begin(errand(), "");
  EXPECT_TRUE(writing.is_gathering());  // it has been taken
  EXPECT_EQ(sent_.size(), 3u);
}

TEST_F(WritingTest, UnsentTextIsShownWhenTheConsoleCloses) {
  TextEntry writing = from_pipe();
  writing.begin(errand(), "");
  writing.take("un");
  writing.leave();  // the line that ends it is missing: half a report is none
  EXPECT_TRUE(has_printed("RIEN N'EST ENVOYÉ\n  | un")) << printed_;
  EXPECT_TRUE(sent_.empty());
}

TEST_F(WritingTest, AnEarlierConsolesDraftIsResumedWithItsKind) {
  Drafts disk;
  const auto save = [&disk](const Drafts& all) {
    disk = all;
    return true;
  };
  const auto record_output = [this](const std::string& text) { printed_ += text + '\n'; };
  {
    TextEntry writing(true, record_output, {}, save);
    Errand critical = errand();
    critical.what = "résultat critique de LYS-1";
    critical.critical = "HSA";
    writing.begin(critical, "");
    writing.take("hématome");
    EXPECT_EQ(disk.at("LYS-1").text, "hématome");  // the terminal may die now
    writing.leave();
    EXPECT_TRUE(has_printed("RIEN N'EST ENVOYÉ, gardé sur cette machine\n  | hématome"))
        << printed_;
  }
  TextEntry writing(true, record_output, disk, save);
  writing.print_saved_draft("LYS-1");
  EXPECT_TRUE(has_printed("LYS-1 : un texte écrit ici n'est pas confirmé (résultat critique"))
      << printed_;
  EXPECT_TRUE(has_printed("signer le reprend (tardif LYS-1, si l'examen n'est plus en main)"))
      << printed_;
  EXPECT_EQ(writing.kept_critical("LYS-1"), "HSA");
  writing.begin(errand(), "");
  EXPECT_TRUE(has_printed("ce texte était : résultat critique de LYS-1")) << printed_;
  writing.replace("hématome sous-dural");
  EXPECT_EQ(disk.at("LYS-1").text, "hématome sous-dural") << "not both";
  is_taken_ = false;
  writing.take("oui");
  EXPECT_EQ(disk.size(), 1u) << "no centre has it";
  is_taken_ = true;
  writing.begin(errand(), "");
  writing.take("oui");
  EXPECT_TRUE(disk.empty());
}

TEST_F(WritingTest, ACriticalResultStaysCriticalWhenResumedOrExtended) {
  TextEntry writing = interactive_entry();
  Errand critical = errand();
  critical.critical = "HSA";
  writing.begin(critical, "hématome");
  writing.put_aside();
  writing.begin(errand(), "");
  writing.put_aside();
  EXPECT_EQ(writing.kept_critical("LYS-1"), "HSA");
  writing.begin(errand(), "et plus");
  writing.put_aside();
  EXPECT_EQ(writing.kept_critical("LYS-1"), "HSA");
}

TEST_F(WritingTest, WhatIsSentTakesNothingElseWithIt) {
  Drafts disk;
  std::function<void(bool)> answer;
  TextEntry writing(
      true, [](const std::string&) {}, {},
      [&disk](const Drafts& all) {
        disk = all;
        return true;
      });
  writing.begin(errand("LYS-2"), "d'un autre");
  writing.put_aside();
  writing.begin(errand(), "long compte rendu");
  writing.put_aside();
  Errand preliminary = errand();
  preliminary.send = [&answer](const std::string&, auto callback) { answer = callback; };
  writing.begin(preliminary, "saignement");
  writing.take(".");
  writing.take("oui");
  EXPECT_EQ(disk.at("LYS-1").text, "long compte rendu\nsaignement");
  writing.leave();
  answer(true);  // while the desk closes
  EXPECT_EQ(disk.at("LYS-1").text, "long compte rendu");
  EXPECT_EQ(disk.at("LYS-2").text, "d'un autre");
}

TEST_F(WritingTest, AnEditorThatGivesNothingBackTakesNothingAway) {
  TextEntry writing = interactive_entry();
  writing.begin(errand(), "long compte rendu");
  writing.put_aside();
  writing.begin(errand(), "");
  writing.replace("");
  writing.take("non");
  writing.begin(errand(), "");
  EXPECT_EQ(writing.text(), "long compte rendu");
}

TEST_F(WritingTest, ADraftIsDroppedOnceACentreStoresIt) {
  Drafts disk;
  TextEntry writing(
      true, [](const std::string&) {}, {},
      [&disk](const Drafts& all) {
        disk = all;
        return true;
      });
  Errand slow = errand();
  slow.send = [](const std::string&, auto) {};
  writing.begin(slow, "hématome");
  writing.take(".");
  writing.take("oui");
  EXPECT_EQ(disk.size(), 1u);
  writing.taken("LYS-1", "hématome");
  EXPECT_TRUE(disk.empty());
}

TEST_F(WritingTest, AnEarlierConsolesDeliveredDraftIsDropped) {
  Drafts disk = {{"LYS-1", {"compte rendu", "hématome", "", "signer"}}};
  const auto save = [&disk](const Drafts& all) {
    disk = all;
    return true;
  };
  TextEntry writing(true, [this](const std::string& text) { printed_ = text; }, disk, save);
  writing.taken("LYS-1", "un autre texte");
  EXPECT_EQ(disk.size(), 1u);
  writing.taken("LYS-1", "hématome");
  EXPECT_TRUE(disk.empty());
  writing.print_saved_draft("LYS-1");
  EXPECT_EQ(printed_, "");
}

TEST_F(WritingTest, DiscardingASavedDraftNeedsConfirmation) {
  TextEntry writing = interactive_entry();
  writing.begin(errand(), "d'un autre patient");
  writing.put_aside();
  writing.begin(errand(), "");
  writing.take("jeter");
  EXPECT_TRUE(has_printed("jeter encore")) << printed_;
  writing.take("non");
  writing.begin(errand(), "");
  writing.take("jeter");
  EXPECT_TRUE(writing.is_open()) << "it was taken back";
  writing.take("jeter");
  EXPECT_FALSE(writing.is_open());
  writing.begin(errand(), "");
  EXPECT_TRUE(writing.is_gathering()) << "there is none";
  EXPECT_TRUE(sent_.empty());
}

TEST_F(WritingTest, BothTextsForOneExamSurviveClosingTheConsole) {
  TextEntry writing(true, [this](const std::string& text) { printed_ += text + '\n'; });
  writing.begin(errand(), "le premier");
  writing.put_aside();
  writing.begin(errand(), "le second");
  writing.leave();
  EXPECT_TRUE(has_printed("  | le premier")) << printed_;
  EXPECT_TRUE(has_printed("  | le second")) << printed_;
}

TEST_F(WritingTest, FromAPipeALineIsSentAtOnceAndATextWhenItEnds) {
  TextEntry writing = from_pipe();
  writing.begin(errand(), "normal");
  EXPECT_FALSE(writing.is_open());
  writing.begin(errand("LYS-2"), "");
  for (const char* line : {"un", "", "deux", "."}) writing.take(line);
  EXPECT_EQ(sent_, (std::vector<std::string>{"LYS-1: normal", "LYS-2: un\n\ndeux"}));
  writing.begin(errand(), "");
  writing.take(".");
  EXPECT_TRUE(has_printed("rien n'est écrit")) << printed_;
  EXPECT_EQ(sent_.size(), 2u);
}

TEST_F(WritingTest, TheReadBackIsShownAndADoubtTakesItsOwnCommand) {
  Errand reviewed = errand();
  reviewed.review = [](const std::string&) {
    Review review;
    review.text = ">= 3";
    review.doubts = {{"opposite_side", "autre côté"}};
    return review;
  };
  TextEntry writing = interactive_entry();
  writing.begin_whole(reviewed, "≥ 3");
  EXPECT_TRUE(has_printed("  | >= 3\n") && has_printed("autre côté")) << printed_;
  writing.take("oui");
  EXPECT_TRUE(sent_.empty());
  writing.take("confirmer");
  EXPECT_EQ(sent_, std::vector<std::string>{"LYS-1: ≥ 3"});
}

TEST_F(WritingTest, AChangeThatArrivesAfterTheReadBackStopsTheSignature) {
  Review now;
  Errand reviewed = errand();
  reviewed.review = [&](const std::string&) { return now; };
  reviewed.acknowledge = [&] { now.change.clear(); };
  TextEntry writing = interactive_entry();
  writing.begin_whole(reviewed, "Normal");
  now.change = "gauche → droit";
  for (const char* answer : {"oui", "oui", "confirmer"}) writing.take(answer);
  now.change = "droit → bilatéral";
  for (const char* answer : {"vu", "oui"}) writing.take(answer);  // it had not been shown
  EXPECT_TRUE(sent_.empty());
  for (const char* answer : {"vu", "oui"}) writing.take(answer);
  EXPECT_EQ(sent_.size(), 1u);
}

TEST_F(WritingTest, AStartingTextNeverReplacesWhatWasTyped) {
  Errand::Prepared prepared;
  Errand correction = errand();
  correction.prepare = [&](const Errand::Prepared& then) { prepared = then; };
  TextEntry writing = interactive_entry();
  writing.begin(correction, "");
  prepared("Ancien");
  EXPECT_EQ(writing.text(), "Ancien");
  writing.take("retaper");
  writing.take("Nouveau");
  prepared("Ancien");
  writing.take(".");
  writing.take("retaper");
  EXPECT_EQ(writing.text(), "Nouveau");
}

}  // namespace
}  // namespace vigie::cli
