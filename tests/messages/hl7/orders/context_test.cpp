// The clinical context of a message: named places, `other`, and what a later message does to both.
#include "messages/hl7/orders/context.hpp"

#include <gtest/gtest.h>

#include <fstream>

#include "messages/hl7/orders/describe.hpp"
#include "messages/hl7/payload/context_merge.hpp"
#include "messages/hl7/payload/item_layout.hpp"
#include "messages/hl7/terms/administrative.hpp"
#include "tests/messages/hl7/samples.hpp"

namespace vigie::hl7 {
namespace context_test {

using Texts = std::vector<std::string>;
using Items = std::vector<ContextItem>;

Texts bare_order(const Texts& more = {}) {
  Texts out = {msh + "|ORM^O01|M1|P|2.5.1", "PID|1||5^^^CHALPES^PI||FAURE^Luc||19700101|M",
               "PV1|1|O|CARDIO", "ORC|NW|A1",
               "OBR|1|A1||IRMC^IRM du rachis^L|||||||||lombalgie|||||||||||MR"};
  out.insert(out.end(), more.begin(), more.end());
  return out;
}
Items items_of(const Texts& segments) {
  return unsealed(order_of(segments).request.sealed).context;
}
Items items_of_record(Texts segments) {
  segments.insert(segments.begin(),
                  {msh + "|ADT^A08|M2|P|2.5", "PID|1||5^^^CHALPES^PI||FAURE^Luc"});
  const Message message = parsed(lines(segments));
  const Feed feed = gap_feed();
  return context_of(patient_groups(message, feed).front());
}
Texts texts(const Items& items, std::string_view code) {
  Texts out;
  for (const ContextItem& item : items) {
    if (item.code == code) out.push_back(stored_text(item));
  }
  return out;
}
Texts of_field(std::string_view segment, int field, std::string_view value, std::string_view code) {
  return texts(items_of(with(bare_order(), segment, field, value)), code);
}
Texts of_segments(const Texts& more, std::string_view code) {
  return texts(items_of(bare_order(more)), code);
}
Items after(Items known, const Items& incoming) {
  merge_items(known, incoming);
  return known;
}
const std::string withdrawn(withdrawn_mark);

TEST(Context, AnOrdinaryOrderHasNoOtherItems) {
  EXPECT_EQ(items_of(bare_order()), (Items{{"question", "lombalgie"}}));
  EXPECT_EQ(texts(items_of(tlr_order()), "other"), Texts{});
  EXPECT_EQ(of_field("OBR", 30, "WALK", "other"), Texts{});
}

TEST(Context, AFieldWithoutANamedPlaceIsShownWithItsLabel) {
  EXPECT_EQ(of_field("OBR", 30, "CART", "other"), Texts{"Mode de transport (OBR-30) : brancard"});
  EXPECT_EQ(of_segments({"ZRX|TA 18^10", "ZRX||agité"}, "other"),
            (Texts{"Information de l'établissement (ZRX-1) : TA 18^10",
                   "Information de l'établissement (ZRX[2]-2) : agité"}));
}

TEST(Context, APlaceThatLosesIsShownOnlyIfItSaysSomethingElse) {
  EXPECT_EQ(of_field("OBR", 44, "X1^IRM du rachis^CCAM", "other"), Texts{});
  EXPECT_EQ(of_field("OBR", 44, "X1^IRM médullaire^CCAM", "other"),
            Texts{"Examen demandé (OBR-4) : IRM du rachis"});
  EXPECT_EQ(of_segments({"IPC|||||CT"}, "other"), Texts{"Modalité ou service (OBR-24) : MR"});
  EXPECT_EQ(of_field("OBR", 24, "IRM sans gadolinium", "other"),
            Texts{"Modalité ou service (OBR-24) : IRM sans gadolinium"});
}

TEST(Context, TextPushedIntoAdministrativeFieldsIsShown) {
  EXPECT_EQ(of_segments({"NTE|1||confus | HBPM|| 2 chutes"}, "note"),
            Texts{"confus | HBPM|| 2 chutes"});
  EXPECT_EQ(of_segments({"NTE|1|L|confus|RE"}, "note"), Texts{"confus"});
  EXPECT_EQ(of_field("OBR", 14, "12", "other"), Texts{"Examen (OBR-14) : 12"});
  EXPECT_EQ(of_field("OBR", 32, "sous héparine", "other"),
            Texts{"Examen (OBR-32) : sous héparine"});
  EXPECT_EQ(of_segments({"IN1|1|MGEN\nne pas injecter"}, "other").size(), 1u);
}

TEST(Context, AddContinuesTheSegmentBeforeIt) {
  EXPECT_EQ(
      of_segments({"NTE|1||Ne pas in", "ADD|jecter de ", "ADD|gadolinium", "NTE|2||merci"}, "note"),
      (Texts{"Ne pas injecter de gadolinium", "merci"}));
  EXPECT_EQ(of_segments({"NTE|1||Ne pas in", "ADD", "DSC|77"}, "cut").size(), 1u);
}

TEST(Context, HexadecimalEscapesAreReadInEachFormThatSendersUse) {
  for (const auto& [raw, text] : {std::pair{"\\X00E8\\", "è"},
                                  {"\\XC3\\\\XA8\\", "è"},
                                  {"\\XE800\\", "è"},
                                  {"c\\X0153\\ur", "cœur"},
                                  {"\\X2265\\3", "≥3"},
                                  {"\\X00E800E0\\", "èà"},
                                  {"\\XD83D\\\\XDE00\\", "😀"},
                                  {"a\\X000D\\\\X000A\\b", "a\nb"},
                                  {"2\\X0B\\3", "2\n3"},
                                  {"\\X4142\\", "AB"},
                                  {"\\XE8F\\", "\\XE8F\\"},
                                  {"\\.inutile\\", "\\.inutile\\"}}) {
    EXPECT_EQ(unescape(raw, {}), text) << raw;
  }
  EXPECT_EQ(unescape("\\XBD\\", {}, Charset::latin9), "œ");
}

TEST(Context, DangersAreSafetyItemsOfEachOrderOfThePatient) {
  EXPECT_EQ(of_field("OBR", 12, "^Valve de dérivation~^Isolement air", "implant"),
            Texts{"Valve de dérivation"});
  EXPECT_EQ(of_field("OBR", 12, "^Valve de dérivation~^Isolement air", "precaution"),
            Texts{"Isolement air"});
  EXPECT_EQ(of_segments({"OBX|1|ST|Q4^Neurostimulateur||oui"}, "implant"),
            Texts{"Neurostimulateur : oui"});
  const auto two =
      mapped(bare_order({"IAM|1|DA|^Gadolinium|MO|œdème|A", "ORC|NW|A2", "OBR|1|A2||IRMG"}));
  EXPECT_EQ(texts(unsealed(two->at(1).request.sealed).context, "allergy"),
            Texts{"Gadolinium, modérée, œdème"});
}

TEST(Context, AnOrderAfterASecondPatientIsThatPatients) {
  const auto two = mapped(bare_order(
      {"PID|2||6^^^CHALPES^PI||GUY^Ana", "AL1|1||^Latex", "ORC|NW|A2", "OBR|1|A2||IRMG"}));
  EXPECT_EQ(two->at(1).patient_number, "6");
  EXPECT_EQ(texts(unsealed(two->at(0).request.sealed).context, "allergy"), Texts{});
  EXPECT_EQ(texts(unsealed(two->at(1).request.sealed).context, "allergy"), Texts{"Latex"});
  EXPECT_EQ(of_segments({"PID|2||6^^^CHALPES^PI||GUY^Ana"}, "precaution").size(), 1u);
}

TEST(Context, ReasonsAndInstructionsHaveNamedPlaces) {
  EXPECT_EQ(of_field("ORC", 16, "^queue de cheval ?", "question"),
            (Texts{"lombalgie", "Motif (ORC-16) : queue de cheval ?"}));
  EXPECT_EQ(of_field("OBR", 39, "lombalgie", "question"), Texts{"lombalgie"});
  EXPECT_EQ(of_segments({"PV2|||^fièvre"}, "question").back(),
            "Motif de la venue (PV2-3) : fièvre");
  EXPECT_EQ(of_segments({"TQ1|1||||||||R||après la dialyse"}, "instruction"),
            Texts{"après la dialyse"});
}

TEST(Context, AMeasurementKeepsWhatQualifiesIt) {
  EXPECT_EQ(of_segments({"OBX|1|NM|14682-9^Créatinine^LN||240|umol/L|60-110|HH|||P|||202603140815"},
                        "creatinine"),
            Texts{"240 umol/L, TRÈS ÉLEVÉ, norme 60-110, provisoire, le 14/03/2026 à 08:15"});
  EXPECT_EQ(of_segments({"OBX|1|NM|CREAT||24"}, "creatinine"), Texts{"24 (unité non précisée)"});
  EXPECT_EQ(of_segments({"OBX|1|NM|62238-1^^LN||28|mL/min"}, "creatinine"),
            Texts{"DFG : 28 mL/min"});
  EXPECT_EQ(of_segments({"OBX|1|NM|2160-0^Créatinine de 2019^LN||60|umol/L"}, "creatinine"),
            Texts{"Créatinine de 2019 : 60 umol/L"});
}

TEST(Context, AnOlderObservationDoesNotReplaceANewerOne) {
  for (const auto& [code, loinc] : {std::pair{"creatinine", "2160-0"}, {"pregnancy", "82810-3"}}) {
    const auto at = [name = std::string(loinc)](const std::string& value, const char* time) {
      return items_of_record({"OBX|1|ST|" + name + "||" + value + "||||||F|||" + time});
    };
    const Items newer = at("haut", "202603140815");
    for (const char* time : {"20241231", "202603140814"}) {
      const Items older = at("bas", time);
      const Texts both = {texts(newer, code).at(0), texts(older, code).at(0)};
      EXPECT_EQ(texts(after(newer, older), code), both);
      EXPECT_EQ(texts(after(after(newer, older), newer), code).size(), 2u);
      EXPECT_EQ(texts(after(older, newer), code), texts(newer, code));
    }
  }
}

TEST(Context, WordsInThePlaceOfACodeOrCodingSystemAreShown) {
  EXPECT_EQ(of_field("OBR", 31, "AVC^HTA^AVK", "question").back(), "AVC^HTA^AVK");
  EXPECT_EQ(of_field("OBR", 31, "AVC^HTA", "question").back(), "AVC, HTA");
  EXPECT_EQ(of_field("OBR", 12, "STENT^PACEMAKER^CLIP", "implant"), Texts{"STENT^PACEMAKER^CLIP"});
  EXPECT_EQ(of_segments({"DG1|1||AVC^HTA^FA"}, "diagnosis"), Texts{"AVC^HTA^FA"});
  for (const std::string system : {"CIM-10", "I10", "L", "99GAP", "HL70127", "1.2.250.1.213"}) {
    EXPECT_EQ(of_field("OBR", 31, "I64^AVC^" + system, "question").back(), "AVC") << system;
  }
  for (const auto& [sent, shown] : {std::pair{"IODE^PENICILLINE^LATEX", "IODE^PENICILLINE^LATEX"},
                                    {"IODE^LATEX^CIMETIDINE", "IODE^LATEX^CIMETIDINE"},
                                    {"IODE^PENICILLINE^L", "IODE, PENICILLINE"},
                                    {"AINS^Amoxicilline sodique", "AINS, Amoxicilline sodique"},
                                    {"IOD^Produit iodé", "Produit iodé"},
                                    {"LTX^Latex^L", "Latex"}}) {
    EXPECT_EQ(of_segments({std::string("AL1|1||") + sent}, "allergy"), Texts{shown});
  }
}

TEST(Context, AValueMarkedWrongIsNeverShownAsValid) {
  const std::string wrong = "OBX|1|NM|2160-0||65|umol/L|||||W";
  EXPECT_EQ(of_segments({wrong}, "creatinine"), Texts{"65 umol/L" + withdrawn});
  EXPECT_EQ(texts(after({{"creatinine", "65 umol/L"}}, items_of_record({wrong})), "creatinine"),
            Texts{"65 umol/L" + withdrawn});
  EXPECT_EQ(texts(after({{"creatinine", "280 umol/L"}}, items_of_record({wrong})), "creatinine"),
            (Texts{"280 umol/L", "65 umol/L" + withdrawn}));
  EXPECT_EQ(order_of(bare_order({"OBX|1|CE|REGION_ANATOMIQUE|1.2|7771000^gauche^SCT||||||D"}))
                .request.side,
            Side::none);
}

TEST(Context, AnUnknownPriorityWordIsUrgentAndShown) {
  for (const std::string word : {"Critique", "Sans délai"}) {
    for (const Texts& order : {bare_order({"TQ1|1||||||||C^" + word}),
                               with(bare_order(), "OBR", 27, "^^^^^C&" + word)}) {
      EXPECT_LE(order_of(order).request.asked, Urgency::p2) << word;
      EXPECT_EQ(texts(items_of(order), "urgency"), Texts{word});
    }
  }
  EXPECT_EQ(of_field("OBR", 5, "Thrombolyse", "urgency"), Texts{"Thrombolyse"});
  EXPECT_EQ(order_of(bare_order({"TQ1|1||||||||DIF^Différée"})).request.asked, Urgency::p3);
}

TEST(Context, SafetyItemsAreCutLast) {
  const Items items = items_of(with(bare_order({"ZZZ|" + std::string(9'000, 'z'), "AL1|1||^Latex"}),
                                    "OBR", 13, std::string(20'000, 'a')));
  EXPECT_EQ(texts(items, "cut").size(), 1u);
  EXPECT_EQ(texts(items, "allergy"), Texts{"Latex"});
}

TEST(Context, WhatPassesACountLimitIsShownOrFlagged) {
  std::string statuses;
  for (int i = 0; i < 600; ++i) statuses += "A0~";
  EXPECT_NE(of_field("PV1", 15, statuses + "intubé", "other").at(0).find("intubé"),
            std::string::npos);
  EXPECT_EQ(
      of_segments(Texts(17, "OBX|1|ED|D^Doc||^application^pdf^Base64^aGVsbG8="), "cut").size(), 1u);
}

TEST(Context, ALaterMessageNeverErasesAnAllergy) {
  const Items known = items_of(bare_order({"AL1|1||^Latex|SV|choc"}));
  const auto allergies = [&](const std::string& segment) {
    return texts(after(known, items_of_record({segment})), "allergy");
  };
  EXPECT_EQ(allergies("AL1|1||^Kiwi"), (Texts{"Latex, sévère, choc", "Kiwi"}));
  EXPECT_EQ(allergies("AL1|1||^Latex"), Texts{"Latex, sévère, choc"});
  EXPECT_EQ(allergies("IAM|1||^Latex|||D"), Texts{"Latex" + withdrawn + ", sévère, choc"});
  EXPECT_EQ(allergies("IAM|1||^Kiwi|||D"), (Texts{"Latex, sévère, choc", "Kiwi" + withdrawn}));
  EXPECT_EQ(allergies("AL1|1||\"\""), Texts{"Latex, sévère, choc" + withdrawn});
  EXPECT_EQ(texts(after({parse_sentence("allergy", "Latex" + withdrawn)}, known), "allergy"),
            Texts{"Latex, sévère, choc"});
}

TEST(Context, ALaterMessageReplacesOnlyTheSameField) {
  const Items known = items_of(with(bare_order({"ZRX|un|deux", "NTE|1||à jeun"}), "PV1", 4, "A"));
  const Items now = after(known, items_of_record({"PV1|1|O||R", "ZRX||trois", "NTE|1||tutelle"}));
  EXPECT_EQ(texts(now, "other"), (Texts{"Information de l'établissement (ZRX-1) : un",
                                        "Information de l'établissement (ZRX-2) : trois"}));
  EXPECT_EQ(texts(now, "note"), (Texts{"à jeun", "Dossier patient (NTE-3) : tutelle"}));
}

TEST(Context, ExplainGivesEachPopulatedFieldOneOutcome) {
  Texts rows;
  for (const ExplainedField& one :
       explain_fields(parsed(lines(bare_order({"NTE|1||calme", "ZRX|x"}))), gap_feed(), today)) {
    rows.push_back(one.place + ' ' + std::string(one.outcome));
  }
  EXPECT_EQ(Texts(rows.end() - 10, rows.end()),
            (Texts{"ORC-1 mapped", "ORC-2 mapped", "OBR-1 administrative", "OBR-2 mapped",
                   "OBR-4 mapped", "OBR-13 mapped", "OBR-24 mapped", "NTE-1 administrative",
                   "NTE-3 mapped", "ZRX-1 other"}));
}

/// The row's condition as the documentation prints it.
std::string condition_of(const AdministrativeRow& row) {
  constexpr std::string_view names[] = {"any",    "structured", "code",    "code with text",
                                        "number", "time",       "one of:", "in ADT"};
  std::string out(names[static_cast<std::size_t>(row.form)]);
  if (row.form == ValueForm::usual) {
    for (const std::string_view value : split(row.values, ' ', row.values.size())) {
      out.append(out.ends_with(':') ? " " : ", ").append(value);
    }
  }
  return out;
}

TEST(Context, TheDocumentedListIsTheOneInUse) {
  std::string used, documented;
  for (const AdministrativeRow& row : administrative_rows()) {
    used += '|';
    for (const std::string_view place : split(row.places, ' ', 1000))
      used += " `" + std::string(place) + '`';
    used += " | " + condition_of(row) + " | " + std::string(row.content) + " |\n";
  }
  std::ifstream page("ops/docs/hl7-fields.md");
  bool is_inside = false;
  for (std::string line; std::getline(page, line);) {
    if (line.starts_with("## ")) is_inside = line == "## Administrative fields";
    if (is_inside && line.starts_with("| `")) documented += line + '\n';
  }
  EXPECT_TRUE(documented == used) << "the table of ops/docs/hl7-fields.md should be:\n" << used;
}

}  // namespace context_test
}  // namespace vigie::hl7
