// What a hospital says for the report's document reaches the exam, in whichever message it comes.
#include "tests/nodes/hospital/hospital_line.hpp"

namespace vigie::orders {
namespace {

TEST(ImagingFacts, ALaterMessageThatAddsOnlyTheIssuerIsStoredAndIsNoChangeOfTheOrder) {
  Hospital h;
  h.order(lea + orc("NW", "A1", {}, "TDM^TDM^L", "N1"));
  bring_to(h, ExamState::protocolled);
  EXPECT_TRUE(
      is_taken(h.order(lea + orc("SC^CM", "A1", {}, "TDM^TDM^L", "N1") + "IPC|N1^^1.2.9^ISO\r")));
  const Exam exam = h.exams().at(0);
  EXPECT_EQ(hl7::unsealed(exam.request.sealed).imaging.accession_issuers, "1.2.9 N1");
  EXPECT_FALSE(has(exam.flags, ExamFlag::amended));
}

TEST(ImagingFacts, ADoseThatComesWhileTheExamIsReadReplacesTheEarlierOne) {
  Hospital h;
  h.order(lea + orc("NW", "A1"));
  bring_to(h, ExamState::reading);
  for (const std::string dose : {"850", "910"}) {
    h.order(lea + orc("SC^CM", "A1") + "OBX|1|NM|PDL^PDL^L||" + dose + "|mGy.cm\r");
    EXPECT_EQ(hl7::unsealed(h.exams().at(0).request.sealed).imaging.dose,
              "PDL : " + dose + " mGy.cm");
  }
}

}  // namespace
}  // namespace vigie::orders
