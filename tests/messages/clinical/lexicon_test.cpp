// The examples of the lexicon are run by tests/messages/hl7/orders/lexicon_examples_test.cpp.
#include "messages/clinical/lexicon.hpp"

#include <gtest/gtest.h>

namespace vigie::clinical::lexicon_test {

TEST(Lexicon, AMalformedRowIsRefusedWithItsLineAndFault) {
  const std::pair<const char*, const char*> rows[] = {
      {"no | non | a → b", "expected meaning | phrases"},
      {"alergy hazard | a | | a → b", "unknown meaning \"alergy hazard\""},
      {"hazard | a | | a → b", "unknown meaning"},
      {"part: kne | a | | a → b", "unknown meaning"},
      {"modality: TDM | a | | a → b", "unknown meaning"},
      {"side | a | | a → b", "unknown meaning"},
      {"renal measure: urea | a | | a → b", "unknown meaning"},
      {"no | | | a → b", "a phrase is empty"},
      {"no | non,faux | | a → b", "a comma and a space"},
      {"no | no… | | a → b", "three letters"},
      {"no | non... | | a → b", "one character"},
      {"no | Oui | | a → b", "already in the row of line 2"},
      {"no | non | 3 | a → b", "takes no threshold"},
      {"no | non | | non", "the example must be"},
      {"limit of creatinine | | 13 mg/L | a → b", "above 0, in µmol/L"},
      {"limit of creatinine | | 0 µmol/L | a → b", "above 0"},
      {"limit of filtration | | 30 mL/min | a → b", "already sets this limit"}};
  const std::string start =
      "# Comment\nyes | oui,\n  yes | | a → b\nlimit of filtration | | 60 mL/min | a → b\n";
  for (const auto& [row, fault] : rows) {
    const Result<Lexicon> parsed = Lexicon::parse(start + row);
    ASSERT_FALSE(parsed) << row;
    const std::string& what = parsed.error().what;
    EXPECT_TRUE(what.starts_with("lexicon.txt, line 5: ") && what.find(fault) != what.npos) << what;
  }
  EXPECT_EQ(Lexicon::parse(start).error().what,
            "lexicon.txt has no row for \"limit of creatinine\"");
}

TEST(Lexicon, WithoutRowsNothingIsRecognisedAndNoFieldIsSafe) {
  {
    const ScopedLexicon empty{Lexicon{}};
    EXPECT_TRUE(hazards_mentioned("enceinte, créatinine 400 µmol/L").empty());
    EXPECT_EQ(completed({"ACQN001", "IRM"}).modality, Modality::unknown);
    EXPECT_EQ(read_hazard(HazardKind::allergy, "non").grade, Grade::possible);
    EXPECT_EQ(read_hazard(HazardKind::renal, "70").grade, Grade::possible);
  }
  EXPECT_EQ(read_hazard(HazardKind::allergy, "non").grade, Grade::absent);
}

TEST(Lexicon, ALabelThatNamesAnotherModalityIsNoUltrasound) {
  for (const char* label : {"Écho douteuse, scanner", "TDM après écho", "Radio normale : TDM"})
    EXPECT_EQ(completed({{}, label}).modality, Modality::ct) << label;
  EXPECT_EQ(completed({{}, "Écho et radio"}).modality, Modality::cr);
  EXPECT_EQ(completed({{}, "Ultrasound scan"}).modality, Modality::us);
}

}  // namespace vigie::clinical::lexicon_test
