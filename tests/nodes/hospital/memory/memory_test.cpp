// Neither the way nor the order in which a patient's facts arrive matters. Patients are fictitious.
#include <numeric>
#include <set>

#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/hl7/orders/form_order.hpp"
#include "messages/hl7/orders/match.hpp"
#include "tests/nodes/hospital/hospital_line.hpp"

namespace vigie::orders {
namespace {

const std::string iodine_shock = "AL1|1|DA|^Iode|SV\r";
const std::string national_number =
    "280025512345678^^^ASIP-SANTE-INS-NIR&1.2.250.1.213.1.4.8&ISO^INS";

std::string lea_under(const std::string& numbers) {
  return "PID|1||" + numbers + "||AUBIN^Léa^^^^^L||19800229|F\r";
}
std::string creatinine_of(const std::string& value, const std::string& observed = {}) {
  return "OBX|1|NM|14682-9^Créatinine^LN||" + value + "|umol/L|||||F|||" + observed + "\r";
}
std::string in_stay(const std::string& visit) {
  return "PV1|1|E" + std::string(17, '|') + visit + "\r";
}

Submit typed_order(const std::string& number, const std::string& allergy = {},
                   const std::string& creatinine = {}) {
  hl7::OrderForm form;
  form.number = number;
  form.patient_number = "1001";
  form.name = "Aubin";
  form.given = "Lea";
  form.allergy = allergy;
  form.creatinine = creatinine;
  form.creatinine_unit = "µmol/L";
  Request request = hl7::order_of(form, {2026, 3, 14})->request;
  request.establishment = room::test::timone;
  request.key.legal_entity = {room::test::timone.value};
  request.modality = Modality::ct;
  return {{request}, number};
}

Exam exam_numbered(const Hospital& h, const std::string& number) {
  for (const Exam& exam : h.exams()) {
    if (exam.request.key.number == number) return exam;
  }
  ADD_FAILURE() << "no exam " << number;
  return {};
}

/// The kinds of its present hazards, in alphabetical order.
std::string hazards_on(const Hospital& h, const std::string& number) {
  std::set<std::string_view> kinds;
  for (const auto& one : hl7::hazards_of(hl7::unsealed(exam_numbered(h, number).request.sealed))) {
    if (one.presence() == clinical::Presence::present) kinds.insert(name_of(one.kind));
  }
  std::string all;
  for (const std::string_view kind : kinds) all.append(all.empty() ? "" : " ").append(kind);
  return all;
}

using Happening = std::function<void(Hospital&)>;
Happening by_hl7(const std::string& time, const std::string& type, const std::string& segments) {
  return [=](Hospital& h) { EXPECT_TRUE(is_taken(h.at(time).send(type, segments))) << segments; };
}
Happening by_client(const Command& command) {
  return [=](Hospital& h) { EXPECT_EQ(h.from_client(command).code, Errc::ok); };
}

/// Runs them in every order, and once more with the last overtaking the one before it between
/// lookup and commit.
void in_any_order(const std::vector<Happening>& all, const Happening& check) {
  std::string order(all.size(), '0');
  std::iota(order.begin(), order.end(), '0');
  const auto at = [&](std::size_t i) { return all[static_cast<std::size_t>(order[i] - '0')]; };
  do {
    for (const bool races : {false, true}) {
      SCOPED_TRACE(order + (races ? ", racing" : ""));
      Hospital h;
      h.night.is_checked = false;
      for (std::size_t i = 0; i + 2 < all.size(); ++i) at(i)(h);
      if (races) h.meanwhile = [&] { at(all.size() - 1)(h); };
      at(all.size() - 2)(h);
      if (std::exchange(h.meanwhile, {}) || !races) at(all.size() - 1)(h);
      check(h);
    }
  } while (!testing::Test::HasFailure() && std::ranges::next_permutation(order).found);
}

TEST(Memory, EveryWayOfOrderingGetsTheFactsOfEverySourceAndNoOtherPatientDoes) {
  const std::string facts = iodine_shock + creatinine_of("310");
  const std::vector<Happening> sources = {
      by_hl7("2000", "ADT^A04", lea_under("1001^^^GAM^PI") + facts),
      by_hl7("2000", "ADT^A60",
             "PID|1||1001^^^TIMONE^PI\rIAM|1|DA|^Iode|SV\r" + creatinine_of("310")),
      by_hl7("2000", "ORM^O01", lea + orc("NW", "S") + facts),
      by_hl7("2000", "ORM^O01",
             lea + orc("NW", "S") + "NTE|1||Allergie à l'iode. Insuffisance rénale sévère.\r"),
      by_client(typed_order("S", "IODE : choc en 2019", "310"))};
  const auto stranger =
      by_hl7("2100", "ORM^O01", "PID|1||1001^^^LABO^PI||ROUX^Noé||20010101|M\r" + orc("NW", "X"));
  for (std::size_t i = 0; i < sources.size(); ++i) {
    SCOPED_TRACE(i);
    for (const auto& way :
         {by_hl7("2100", "ORM^O01", lea + orc("NW", "A")), by_client(typed_order("A"))}) {
      in_any_order({sources[i], way, stranger}, [](Hospital& h) {
        EXPECT_EQ(hazards_on(h, "A"), "allergy renal") << shown(exam_numbered(h, "A"));
        for (const char* code : {"allergy", "creatinine"})
          EXPECT_EQ(shown(exam_numbered(h, "X"), code), "");
      });
    }
  }
}

TEST(Memory, FactsFollowAMergeAndTheNationalNumber) {
  const std::string before = pid("900", "Léa");
  in_any_order(
      {by_hl7("2000", "ADT^A04", before + iodine_shock),
       by_hl7("2010", "ADT^A40", lea + "MRG|900^^^TIMONE^PI\r"),
       by_hl7("2005", "ORM^O01", before + orc("NW", "B")), by_client(typed_order("A", "", "310"))},
      [](Hospital& h) {
        for (const char* number : {"A", "B"})
          EXPECT_EQ(hazards_on(h, number), "allergy renal") << number;
        EXPECT_EQ(h.exams()[0].request.patient_key, h.exams()[1].request.patient_key);
      });
  for (const char* type : {"ADT^A08", "ADT^A60"}) {
    in_any_order({by_hl7("2000", type, lea_under(national_number) + iodine_shock),
                  by_client(typed_order("A")),
                  by_hl7("2005", "ORM^O01",
                         lea_under("1001^^^TIMONE^PI~" + national_number) + orc("NW", "B"))},
                 [](Hospital& h) {
                   EXPECT_EQ(hazards_on(h, "A") + ' ' + hazards_on(h, "B"), "allergy allergy");
                 });
  }
}

TEST(Memory, TheLastCreatinineIsInheritedWithItsTimeAndAWithdrawnAllergyIsNot) {
  for (const bool is_dated : {false, true}) {
    in_any_order(
        {by_hl7("1000", "ADT^A08",
                lea + iodine_shock + creatinine_of("310", is_dated ? "202603140900" : "")),
         by_hl7("1100", "ADT^A60", lea + "IAM|1|DA|^Iode|||D\r"),
         by_hl7("2000", "ADT^A08", lea + creatinine_of("82", is_dated ? "202603141900" : ""))},
        [&](Hospital& h) {
          h.from_client(typed_order("A"));
          EXPECT_EQ(hazards_on(h, "A"), "") << shown(h.exams()[0]);
          EXPECT_TRUE(
              shows(h.exams()[0], "creatinine",
                    is_dated ? ", le 14/03/2026 à 19:00" : ", transmis le 14/03/2026 à 20:00"));
        });
  }
}

TEST(Memory, ACopiedNormalCreatinineDoesNotHideAHighOne) {
  for (const char* observed : {"", "202603141900"}) {
    Hospital h;
    h.at("1000").order(lea + orc("NW", "A") + creatinine_of("71"));
    h.at("2000").send("ADT^A08", lea + creatinine_of("412", observed));
    h.at("2010").order(lea + orc("NW", "B") + creatinine_of("71"));
    h.at("2020").order(lea + orc("SC^SC", "B", "F1") + creatinine_of("71"));
    h.from_client(typed_order("C"));
    for (const char* number : {"A", "B", "C"})
      EXPECT_EQ(hazards_on(h, number), "renal") << number << observed;
  }
}

TEST(Memory, FactsOutliveTheirExamAndAResendThatInheritedStaysADuplicate) {
  Hospital h;
  h.from_client(typed_order("S", "iode"));
  bring_to(h, ExamState::delivered);
  h.night.wait(24_h);
  ASSERT_TRUE(h.exams().empty());
  h.order(lea + orc("NW", "A"));
  bring_to(h, ExamState::delivered);
  h.from_client(typed_order("B"));
  EXPECT_EQ(hazards_on(h, "A") + ' ' + hazards_on(h, "B"), "allergy allergy");
  h.night.wait(24_h);
  h.send("ADT^A08", lea + creatinine_of("412"));
  EXPECT_EQ(stored(h.order(lea + orc("NW", "A"))), hl7::Stored::duplicate);
  EXPECT_TRUE(h.from_client(typed_order("B")).duplicate);
  EXPECT_EQ(h.exams().size(), 1u);
}

TEST(Memory, AnUnidentifiedPatientIsOnlyKnownWithinOneStay) {
  Hospital h;
  const std::string unknown = pid("0", "X", "INCONNU");
  h.send("ADT^A04", unknown + in_stay("V1") + iodine_shock);
  h.send("ADT^A04", unknown + in_stay("V2") + creatinine_of("412"));
  h.send("ADT^A40", lea + "MRG|0^^^TIMONE^PI\r" + in_stay("V1"));
  h.order(lea + orc("NW", "A"));
  h.order(unknown + in_stay("V2") + orc("NW", "B"));
  h.order(unknown + in_stay("V3") + orc("NW", "C"));
  EXPECT_EQ(hazards_on(h, "A") + '|' + hazards_on(h, "B") + '|' + hazards_on(h, "C"),
            "allergy|renal|");
}

TEST(Memory, FactsFollowACorrectedNameAndAMovedStayButNotATwinOrAnotherHospital) {
  Hospital h;
  h.send("ADT^A04", pid("1001", "Marguerite") + in_stay("V1") + iodine_shock);
  h.send("ADT^A08", lea + in_stay("V1"));
  h.send("ADT^A04", pid("3003", "Zoé") + in_stay("V3") + creatinine_of("412"));
  h.send("ADT^A45", noe + "MRG|3003^^^TIMONE^PI||||V3\r" + in_stay("V3"));
  h.order(lea + orc("NW", "A"));
  h.order(noe + orc("NW", "B"));
  EXPECT_EQ(hazards_on(h, "A") + '|' + hazards_on(h, "B"), "allergy|renal");
  h.order(pid("1001", "Charlotte") + orc("NW", "C"));
  h.order(pid("3003", "Zoé") + orc("NW", "D"));
  h.feed.establishments = {{room::test::edouard, {room::test::edouard.value}, {}, {"TIMONE"}}};
  h.order(lea + orc("NW", "E"));
  for (const char* number : {"C", "D", "E"}) EXPECT_EQ(hazards_on(h, number), "") << number;
}

TEST(Memory, AnOrderWithOnlyAnInsIsAlsoFoundByItsStay) {
  in_any_order(
      {by_hl7("2000", "ADT^A04", lea + in_stay("V12") + iodine_shock),
       by_hl7("2010", "ORM^O01",
              lea_under(national_number) + in_stay("V12") + orc("NW", "A") + creatinine_of("412"))},
      [](Hospital& h) {
        EXPECT_EQ(hazards_on(h, "A"), "allergy renal");
        bring_to(h, ExamState::delivered);
        h.night.wait(24_h);
        h.order(lea_under(national_number) + orc("NW", "B"));
        EXPECT_EQ(hazards_on(h, "B"), "allergy renal");
      });
  for (const std::string visit : {"V12", "V1"}) {
    for (const auto& message :
         {by_hl7("2200", "ADT^A60",
                 "PID|1||1001^^^TIMONE^PI||AUBIN^Léa\r" + in_stay(visit) + iodine_shock),
          by_hl7("2200", "ADT^A08", noe + in_stay(visit)),
          by_hl7("2200", "ADT^A44", noe + "MRG|1001^^^TIMONE^PI||" + visit + "\r")}) {
      Hospital h;
      h.order(lea_under(national_number) + in_stay("V12") + orc("NW", "A"));
      bring_to(h, ExamState::protocolled);
      message(h);
      EXPECT_EQ(has_task(h.exams()[0], TaskKind::review_change), visit == "V12");
    }
  }
}

TEST(Memory, AnExamGetsTheHazardsThatOnlyAnotherRoomKnowsOnce) {
  for (const std::string& patient : {lea, lea_under(national_number)}) {
    Hospital h, other;
    h.at("1000").order(patient + orc("NW", "A") + creatinine_of("71"));
    h.order(pid("1001", "Charlotte") + orc("NW", "TWIN"));
    other.order(patient + orc("NW", "B") + iodine_shock + creatinine_of("412"));
    const auto missing = [&](const Hospital& in, const Hospital& from) {
      return hospital::missing_facts(in.night.room.state(), from.night.room.state(),
                                     room::test::timone, {other.exams()[0].request.sealed});
    };
    for (const Amend& change : missing(h, other)) h.night.node(room::test::lyon, change);
    EXPECT_EQ(hazards_on(h, "TWIN"), "");
    EXPECT_EQ(hazards_on(h, "A"), "allergy renal");
    EXPECT_TRUE(missing(h, other).empty() && missing(other, h).empty());
  }
}

TEST(Memory, TwinsWhoListTheirMothersNumberShareNothing) {
  Hospital h;
  h.order(pid("11^^^TIMONE^PI~9", "Lucie") + orc("NW", "A") + iodine_shock);
  h.order(pid("12^^^TIMONE^PI~9", "Lucia") + orc("NW", "B"));
  EXPECT_EQ(hazards_on(h, "B"), "");
}

TEST(Memory, AMovedExamDoesNotGiveItsNewPatientAnInheritedNormalCreatinine) {
  for (const std::string& own : {creatinine_of("412"), std::string()}) {
    Hospital h;
    h.at("1000").send("ADT^A04", noe + in_stay("V2") + own);
    h.at("2000").send("ADT^A04", lea + in_stay("V1") + creatinine_of("71"));
    h.order(lea + in_stay("V3") + orc("NW", "A"));
    h.send("ADT^A45", noe + "MRG|1001^^^TIMONE^PI||||V3\r" + in_stay("V3"));
    h.order(noe + orc("NW", "B"));
    for (const char* number : {"A", "B"})
      EXPECT_EQ(hazards_on(h, number), own.empty() ? "" : "renal");
    EXPECT_FALSE(shows(exam_numbered(h, "B"), "creatinine", "71"));
  }
}

TEST(Memory, AMoveToANamesakeKeepsOnlyHazardsAndSaysWhatToCheck) {
  Hospital h;
  const std::string namesake = pid("7007", "Léa");
  h.at("1000").send("ADT^A04", namesake + in_stay("V2") + creatinine_of("412"));
  h.at("2000").order(lea + in_stay("V3") + orc("NW", "A") + iodine_shock + creatinine_of("71"));
  bring_to(h, ExamState::delivered);
  h.send("ADT^A45", namesake + "MRG|1001^^^TIMONE^PI||||V3\r" + in_stay("V3"));
  const Exam moved = exam_numbered(h, "A");
  EXPECT_FALSE(shows(moved, "creatinine", "71"));
  EXPECT_TRUE(shows(moved, "earlier", "71"));
  for (const char* text : {"ancienne identité", "retiré du premier dossier"})
    EXPECT_TRUE(shows(moved, "identity", text));
  h.order(namesake + orc("NW", "B"));
  EXPECT_EQ(hazards_on(h, "B"), "allergy renal");
}

TEST(Memory, AMistypedNumberDoesNotHideAHazardInEitherOrder) {
  for (const bool is_late : {false, true}) {
    Hospital h;
    if (!is_late) h.send("ADT^A04", lea + iodine_shock);
    h.order(lea_under("1010") + orc("NW", "A"));
    if (is_late) h.send("ADT^A04", lea + iodine_shock);
    EXPECT_EQ(hazards_on(h, "A"), "allergy") << is_late;
    EXPECT_EQ(hl7::unsealed(exam_numbered(h, "A").request.sealed).identity.ipp, "1010");
  }
}

TEST(Memory, PatientsWithOnlyAnInsKeepTheirOwnNameAlias) {
  Hospital h;
  h.send("ADT^A04", lea_under(national_number) + iodine_shock);
  h.send("ADT^A04", "PID|1||2800266" + national_number.substr(7) +
                        "||ROUX^Léa^^^^^L||19800229|F\r" + creatinine_of("412"));
  h.order(lea_under("") + orc("NW", "A"));
  EXPECT_EQ(hazards_on(h, "A"), "allergy");
}

TEST(Memory, AnExamWhosePatientIsInDoubtStillGetsThatPatientsHazards) {
  Hospital h;
  h.order(lea + orc("NW", "A"));
  h.send("ADT^A02", pid("1001", "Charlotte"));
  ASSERT_TRUE(has(h.exams()[0].flags, ExamFlag::other_patient));
  h.order(lea + orc("NW", "B") + iodine_shock);
  EXPECT_EQ(hazards_on(h, "A"), "allergy");
}

TEST(Memory, AnOrderWithoutANumberInheritsOnlyHazardsByNameAndBirthDate) {
  Hospital h;
  h.send("ADT^A04", lea + iodine_shock + creatinine_of("71"));
  for (const std::string born : {"19800229", "19800228", ""}) {
    Submit order = typed_order("A" + born);
    hl7::Sealed payload = hl7::unsealed(order.requests[0].sealed);
    payload.pid = payload.identity.ipp = "";
    payload.identity.birth_date = born;
    order.requests[0].sealed = *hl7::seal(payload);
    const Exam exam = h.night.exam(h.from_client(order).exam);
    EXPECT_EQ(hazards_on(h, "A" + born), born == "19800229" ? "allergy" : "");
    EXPECT_EQ(shows(exam, {}, "sans IPP"), born == "19800229");
    Exam linked = exam;
    linked.request.sealed = hl7::joined(exam.request.sealed, typed_order("W").requests[0].sealed);
    EXPECT_EQ(shows(linked, {}, "sans IPP"), born == "19800229");
    EXPECT_EQ(shown(exam, "creatinine"), "");
  }
  h.order(pid("7007", "Léa") + orc("NW", "B"));
  h.order(pid("", "Léa", "ROUX") + orc("NW", "C"));
  EXPECT_EQ(hazards_on(h, "B") + '|' + hazards_on(h, "C"), "allergy|");
  EXPECT_EQ(shown(exam_numbered(h, "B"), "creatinine"), "");
}

TEST(Memory, HazardsCrossByNameInBothDirectionsAndInAnyOrder) {
  const std::string by_name = lea_under(""), by_ins = lea_under(national_number);
  for (const auto& pair : {std::pair{lea, by_name},
                           {by_name, lea},
                           {by_name, by_name},
                           {lea, by_ins},
                           {by_ins, lea}}) {
    SCOPED_TRACE(pair.first + '\n' + pair.second);
    in_any_order({by_hl7("2000", "ORM^O01",
                         pair.first + orc("NW", "S") + iodine_shock + creatinine_of("71")),
                  by_hl7("2000", "ORM^O01", pair.second + orc("NW", "A"))},
                 [](Hospital& h) {
                   EXPECT_EQ(hazards_on(h, "A"), "allergy");
                   EXPECT_TRUE(shows(exam_numbered(h, "A"), "identity", "risques repris"));
                   EXPECT_EQ(shown(exam_numbered(h, "A"), "creatinine"), "");
                   EXPECT_EQ(shown(exam_numbered(h, "S"), "identity"), "");
                 });
  }
}

TEST(Memory, APossiblePatientGivesHazardsWithACaveatAndNoNormalValue) {
  const std::string unknown = pid("U7", "X", "INCONNU");
  for (const auto& pair : {std::pair{unknown, unknown},
                           {lea, "PID|1||1001^^^TIMONE^PI||AUBIN^Léa||19800228|F\r"},
                           {lea, lea_under("55^^^LABO^PI")},
                           {pid("", "Léa", "AUBAIN"), lea},
                           {pid("", "Mariane"), pid("1001", "Marianne")}}) {
    SCOPED_TRACE(pair.first + '\n' + pair.second);
    in_any_order({by_hl7("2000", "ORM^O01", pair.first + orc("NW", "A")),
                  by_hl7("2010", "ADT^A60", pair.second + iodine_shock + creatinine_of("71"))},
                 [](Hospital& h) {
                   EXPECT_EQ(hazards_on(h, "A"), "allergy");
                   EXPECT_TRUE(shows(h.exams()[0], "identity", "risques repris"));
                   EXPECT_EQ(shown(h.exams()[0], "creatinine"), "");
                 });
  }
}

TEST(Memory, AHazardUnderAConflictingNameIsQuotedAndAsksTheRegulator) {
  for (const bool is_hazard : {true, false}) {
    in_any_order({by_hl7("2000", "ORM^O01", lea + orc("NW", "A")),
                  by_hl7("2010", "ADT^A60",
                         pid("1001", "Charlotte") + creatinine_of(is_hazard ? "412" : "71"))},
                 [&](Hospital& h) {
                   EXPECT_EQ(shown(h.exams()[0], "creatinine"), "");
                   EXPECT_EQ(shows(h.exams()[0], {}, "au nom de AUBIN Charlotte"), is_hazard);
                   EXPECT_EQ(h.exams()[0].tasks.empty(), !is_hazard);
                 });
  }
}

TEST(Memory, AnExamKnowsEveryNumberOfAChainOfMerges) {
  in_any_order({by_hl7("2000", "ADT^A40", pid("901", "Léa") + "MRG|900^^^TIMONE^PI\r"),
                by_hl7("2010", "ADT^A40", lea + "MRG|901^^^TIMONE^PI\r"),
                by_hl7("2020", "ORM^O01", lea + orc("NW", "A"))},
               [](Hospital& h) {
                 EXPECT_EQ(hospital::patient_of(h.exams()[0].request).former_numbers.size(), 2u);
                 EXPECT_TRUE(h.exams()[0].tasks.empty());
               });
}

TEST(Memory, AFormerNameFindsTheExamUntilItMovesToAnotherPatient) {
  Hospital h;
  const std::string before = pid("1001", "Marguerite");
  h.order(before + in_stay("V1") + orc("NW", "A"));
  h.send("ADT^A08", lea);
  h.send("ADT^A60", before + iodine_shock);
  EXPECT_EQ(hazards_on(h, "A"), "allergy");
  EXPECT_EQ(shown(h.exams()[0], "identity"), "");
  h.send("ADT^A45", noe + "MRG|1001^^^TIMONE^PI||||V1\r" + in_stay("V1"));
  EXPECT_EQ(hl7::unsealed(h.exams()[0].request.sealed).former_names, "");
}

TEST(Memory, IdentifyingOneUnknownPatientDoesNotRenameAnotherUnderThatNumber) {
  Hospital h;
  for (const char* stay : {"V1", "V2"})
    h.order(pid("0", "X", "INCONNU") + in_stay(stay) + orc("NW", stay));
  h.send("ADT^A40", lea + "MRG|0^^^TIMONE^PI\r" + in_stay("V1"));
  EXPECT_EQ(Hospital::patient_of(exam_numbered(h, "V1")), "Léa");
  EXPECT_EQ(Hospital::patient_of(exam_numbered(h, "V2")), "X");
  EXPECT_FALSE(has_task(exam_numbered(h, "V2"), TaskKind::identity));
}

TEST(Memory, ANameStopsAnExamButNeverLiftsOrLowersItsHazards) {
  Hospital h;
  h.at("2000").order(lea_under("") + orc("NW", "A") + creatinine_of("412"));
  bring_to(h, ExamState::protocolled);
  h.order(pid("", "Charlotte") + orc("NW", "twin"));
  h.order(pid("7007", "Noé") + orc("NW", "other"));
  h.at("2010").send("ADT^A60", lea + "IAM|1|DA|^Iode|SV||A\r" + creatinine_of("190"));
  EXPECT_TRUE(has_task(exam_numbered(h, "A"), TaskKind::review_change));
  h.at("2020").send("ADT^A60", lea + "IAM|1|DA|^Iode|SV||D\r" + creatinine_of("71"));
  EXPECT_EQ(hazards_on(h, "A"), "allergy renal");
  EXPECT_TRUE(shows(exam_numbered(h, "A"), "creatinine", "412"));
  EXPECT_FALSE(shows(exam_numbered(h, "A"), "creatinine", "71"));
  EXPECT_EQ(hazards_on(h, "twin") + hazards_on(h, "other"), "");
}

TEST(Memory, AnAdmissionLinksThePatientsTwoNumbers) {
  const std::string local = "1001^^^TIMONE^PI";
  for (const bool orders_by_ins : {false, true}) {
    in_any_order(
        {by_hl7("2000", "ADT^A04", lea_under(local + '~' + national_number)),
         by_hl7("2010", "ORM^O01",
                lea_under(orders_by_ins ? national_number : local) + orc("NW", "A")),
         by_hl7("2020", "ADT^A60",
                "PID|1||" + (orders_by_ins ? local : national_number) + "\rIAM|1|DA|^Iode|SV\r")},
        [](Hospital& h) {
          EXPECT_EQ(hazards_on(h, "A"), "allergy");
          EXPECT_FALSE(shows(exam_numbered(h, "A"), "identity", "risques repris"));
        });
  }
}

TEST(Memory, AdmissionsDoNotEvictTheAliasesOfAPatientWithAHazard) {
  Hospital h;
  h.night.is_checked = false;
  const std::string both = lea_under("1001^^^TIMONE^PI~" + national_number);
  h.send("ADT^A28", both);
  const Memo spare = *h.night.room.state().memos_of(MemoKind::alias).at(0);
  h.send("ADT^A60", lea + iodine_shock);
  h.send("ADT^A02", both);
  for (std::uint64_t i = 0; i < 200; ++i) {
    h.night.node(room::test::marseille, Remember{{spare.key.hospital, MemoKind::alias, {1, i}},
                                                 {std::string(16'000, 'x')},
                                                 spare.text});
  }
  ASSERT_LT(h.night.room.state().memos_of(MemoKind::alias).size(), 200u);
  h.order(lea_under(national_number) + orc("NW", "A"));
  EXPECT_EQ(hazards_on(h, "A"), "allergy");
  EXPECT_EQ(shown(exam_numbered(h, "A"), "identity"), "");
}

TEST(Memory, ANormalResultIsSpareUntilItsPatientHasAHazard) {
  Hospital h;
  const auto pools = [&] {
    std::set<room::MemoPool> all;
    for (const auto& [key, slot] : h.night.room.state().memos().slots())
      all.insert(room::pool_of(slot.record));
    return all;
  };
  const std::string both = lea_under("1001^^^TIMONE^PI~" + national_number);
  h.send("ADT^A08", both + creatinine_of("71"));
  EXPECT_EQ(pools(), std::set{room::MemoPool::spare});
  h.send("ADT^A60", lea + iodine_shock);
  h.send("ADT^A08", both + creatinine_of("72"));
  EXPECT_EQ(pools(), std::set{room::MemoPool::history});
}

TEST(Memory, AnAliasLastsAsLongAsTheLastHazardOfItsDay) {
  Hospital h;
  const std::string both = lea_under("1001^^^TIMONE^PI~" + national_number);
  h.at("0100").send("ADT^A08", both + creatinine_of("412"));
  h.night.wait(20_h);
  h.at("2100").send("ADT^A08", both + iodine_shock);
  h.night.wait(24_h * 7 - 1_min);
  h.order(lea_under(national_number) + orc("NW", "A"));
  EXPECT_EQ(hazards_on(h, "A"), "allergy renal");
}

TEST(Memory, UnderASharedNumberOnlyHazardsDisplaceAHazardAndOrdersThenSaySo) {
  for (const bool are_hazards : {false, true}) {
    Hospital h;
    const std::string unknown = pid("0", "X", "INCONNU");
    h.send("ADT^A04", unknown + in_stay("V") + iodine_shock);
    for (std::size_t i = 0; i < limits::memo_payloads_count; ++i)
      h.send("ADT^A04",
             unknown + in_stay(std::to_string(i)) + creatinine_of(are_hazards ? "412" : "71"));
    h.order(unknown + in_stay("V") + orc("NW", "A"));
    h.from_client(typed_order("B"));
    EXPECT_EQ(hazards_on(h, "A"), are_hazards ? "" : "allergy");
    EXPECT_TRUE(hl7::hazards_of(hl7::unsealed(exam_numbered(h, "B").request.sealed)).empty());
    for (const Exam& exam : h.exams()) {
      EXPECT_EQ(shows(exam, "incomplete", "antécédents incomplets"), are_hazards);
      EXPECT_TRUE(exam.tasks.empty());
    }
  }
}

TEST(Memory, TheHazardsOfAMovedExamKeepTheirCaveatAfterItHasClosed) {
  Hospital h;
  h.order(lea + in_stay("V3") + orc("NW", "A") + iodine_shock);
  h.order(noe + orc("NW", "before"));
  h.send("ADT^A45", noe + "MRG|1001^^^TIMONE^PI||||V3\r" + in_stay("V3"));
  EXPECT_TRUE(shows(exam_numbered(h, "before"), "identity", "ancienne identité"));
  for (const Exam& exam : h.exams()) {
    ASSERT_EQ(h.night.regulator().say(Cancel{{exam.id, {}}, "sorti"}).code, Errc::ok);
    h.night.node(room::test::marseille,
                 DeliveryResult{exam.id, {}, 0, DeliveryOutcome::acked, "AA"});
  }
  h.night.wait(24_h);
  ASSERT_TRUE(h.exams().empty());
  h.order(noe + orc("NW", "after"));
  EXPECT_EQ(hazards_on(h, "after"), "allergy");
  EXPECT_TRUE(shows(exam_numbered(h, "after"), "identity", "ancienne identité"));
}

TEST(Memory, OrdinaryAdmissionsWriteNothingOnceTheNumbersAreLinked) {
  Hospital h;
  h.send("ADT^A28", lea_under("1001^^^TIMONE^PI~" + national_number));
  h.send("ADT^A08", noe + iodine_shock);
  const LogIndex before = h.night.room.applied();
  const std::string denials = "AL1|1|DA|^Aucune allergie connue\rOBX|1|ST|G^Grossesse^L||Non\r";
  for (const char* type : {"ADT^A01", "ADT^A02", "ADT^A08", "ADT^A31", "ADT^A03"}) {
    h.at("2200").send(type,
                      lea_under("1001^^^TIMONE^PI~" + national_number) + in_stay("V1") + denials);
    h.send(type, noe + in_stay("V2"));
  }
  EXPECT_EQ(h.night.room.applied(), before);
}

TEST(Memory, AClientsHazardStopsThePatientsExamsAndALaterVersionDoesNotEraseIt) {
  Hospital h;
  h.order(lea + orc("NW", "A"));
  h.from_client(typed_order("B"));
  for (const Exam& exam : h.exams()) h.night.accepted(exam.id);
  h.from_client(Amend{typed_order("B", "iode").requests[0], "B2"});
  for (const Exam& exam : h.exams()) EXPECT_TRUE(has_task(exam, TaskKind::review_change));
  h.from_client(typed_order("B", "", "70"));
  EXPECT_EQ(hazards_on(h, "B"), "allergy");
}

TEST(Memory, AnAnswerAfterTheProtocolStopsTheExamOnlyIfItAffirmsAHazard) {
  for (const bool affirms : {true, false}) {
    Hospital h;
    const ExamId exam = h.from_client(typed_order("A")).exam;
    h.night.regulator().claim(exam);
    h.night.regulator().say(AskInfo{exam, "Allergie à l'iode ?"});
    h.night.accepted(exam);
    EXPECT_EQ(h.from_client(ProvideInfo{{exam, {}}, affirms ? "oui" : "non"}).code, Errc::ok);
    EXPECT_EQ(has_task(h.night.exam(exam), TaskKind::review_change), affirms);
    h.order(lea + orc("NW", "B"));
    EXPECT_EQ(hazards_on(h, "B"), affirms ? "allergy" : "");
  }
}

TEST(Memory, ANumberWithoutItsLeadingZerosCountsTogetherWithTheName) {
  const std::string padded = pid("001001", "Léa");
  in_any_order({by_hl7("2000", "ORM^O01", padded + orc("NW", "A") + creatinine_of("412")),
                by_hl7("2005", "ADT^A08", lea + iodine_shock), by_client(typed_order("B"))},
               [](Hospital& h) {
                 for (const char* number : {"A", "B"})
                   EXPECT_EQ(hazards_on(h, number), "allergy renal") << number;
               });
}

TEST(Memory, ALinkKeepsWhatWasSaidOnThePhone) {
  Hospital h;
  Submit call = typed_order("P", "iode");
  hl7::Sealed nameless;
  nameless.context = {{"allergy", "iode"}};
  call.requests[0].sealed = *hl7::seal(nameless);
  call.requests[0].flags = ExamFlag::phoned;
  const ExamId phoned = h.night.accepted(h.from_client(call).exam);
  h.order(lea + orc("NW", "A") + creatinine_of("412"));
  h.order(lea + orc("NW", "B"));
  ASSERT_EQ(h.from_client(LinkOrder{phoned, exam_numbered(h, "A").request.key}).code, Errc::ok);
  EXPECT_TRUE(shows(h.night.exam(phoned), "allergy", "iode"));
  EXPECT_TRUE(has_task(h.night.exam(phoned), TaskKind::review_change));
  EXPECT_EQ(hazards_on(h, "B"), "allergy renal");
}

TEST(Memory, AMistypedPhonedNumberDoesNotGiveTheExamToItsOwner) {
  Hospital h;
  Submit call = typed_order("P");
  call.requests[0].flags = ExamFlag::phoned;
  call.requests[0].key.authority = "phone";
  const ExamId phoned = h.from_client(call).exam;
  by_hl7("2010", "ADT^A08", pid("1001", "Charlotte"))(h);
  EXPECT_NE(hl7::unsealed(h.night.exam(phoned).request.sealed).identity.given, "Charlotte");
  EXPECT_TRUE(has_task(h.night.exam(phoned), TaskKind::identity));
}

TEST(Memory, ACancellationMeetsItsOrderInAnyOrder) {
  in_any_order({by_hl7("2000", "ORM^O01", lea + orc("NW", "A")),
                [](Hospital& h) { h.at("2002").order(lea + orc("CA", "A")); }},
               [](Hospital& h) { EXPECT_EQ(h.exams().at(0).state, ExamState::cancelled); });
}

TEST(Memory, ADoubtfulEarlyCancellationGoesToTheRegulatorAndEndsNoExam) {
  const std::pair<Happening, bool> orders[] = {
      {by_hl7("2002", "ORM^O01", lea + orc("NW", "A")), true},
      {by_hl7("2000", "ORM^O01", lea + orc("NW", "A", "", "IRM^IRM^L")), true},
      {by_client(typed_order("A")), true},
      {by_hl7("2010", "ORM^O01", lea + orc("NW", "A")), false},
      {by_hl7("2000", "ORM^O01", noe + orc("NW", "A")), false}};
  for (const auto& [order, is_doubtful] : orders) {
    Hospital h;
    EXPECT_FALSE(is_taken(h.at("2002").order(lea + orc("CA", "A"))));
    order(h);
    EXPECT_EQ(h.exams().at(0).state, ExamState::requested);
    EXPECT_EQ(has_task(h.exams()[0], TaskKind::review_change), is_doubtful);
  }
}

}  // namespace
}  // namespace vigie::orders
