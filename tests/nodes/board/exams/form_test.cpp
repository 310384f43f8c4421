#include "nodes/board/exams/form.hpp"

#include <gtest/gtest.h>

#include "messages/support/timestamps.hpp"
#include "nodes/board/json/patient_json.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "nodes/hospital/intake/client_orders.hpp"
#include "nodes/hospital/payload_edits.hpp"

namespace vigie::board {
namespace {

const UtcTime now{1'766'500'000'000};  // 23 December 2025

Directory directory() {
  Directory made;
  made.federation = "garde-sud";
  Establishment hospital;
  hospital.id = {7};
  hospital.name = "ch-gap";
  hospital.legal_entity = {3};
  hospital.phone = "04 00 00 00 00";
  made.establishments.push_back(hospital);
  return made;
}

Json form() {
  return {{"establishment", "ch-gap"},
          {"id", "drawn once"},
          {"patient",
           {{"name", "D'ALMEIDA & FILS|X^Y"},
            {"given", "Éléonore"},
            {"birth_date", "03/04/2023"},
            {"sex", "F"},
            {"number", "123456"}}},
          {"modality", "CT"},
          {"region", "head"},
          {"side", "left"},
          {"procedure", "TDM crâne"},
          {"question", "Chute de 2 m\nGlasgow 13 ?"},
          {"allergy", "iode"},
          {"weight", "12 kg"},
          {"phone", "04 92 11 22 33"},
          {"urgency", "p1"}};
}

std::string context_texts(const Json& sealed, std::string_view code) {
  std::string all;
  for (const Json& item : sealed["context"]) {
    if (item["code"] == code) all += item["text"].get<std::string>();
  }
  return all;
}

/// What the room gets for a new order.
Request sent_request(const Json& filled) {
  Request sent;
  const hospital::ClientPorts ports{
      [](QueryKind, const std::string&, const auto& then) { then(QueryReply()); },
      [&](const Command& command, const auto&) {
        sent = std::get<Submit>(command).requests.at(0);
      }};
  hospital::send_orders(ports, *request_in(filled, directory(), now),
                        std::make_shared<Directory>(directory()), now, {});
  return sent;
}

TEST(RequestForm, IsReadAsAHospitalsOrder) {
  const auto submit = request_in(form(), directory(), now);
  ASSERT_TRUE(submit) << submit.error().what;
  const Request& request = submit->requests.front();
  EXPECT_EQ(request.establishment, EstablishmentId{7});
  EXPECT_EQ(request.modality, Modality::ct);
  EXPECT_EQ(request.region, Region::head);
  EXPECT_EQ(request.side, Side::left);
  EXPECT_EQ(request.asked, Urgency::p1);
  EXPECT_EQ(request.age_class, AgeClass::child);
  EXPECT_EQ(request.callback_phone, "04 92 11 22 33");
  EXPECT_EQ(request.patient_key, hospital::patient_key("garde-sud", {3}, "123456"))
      << "the same patient as in the hospital's own orders";
  const Json sealed = payload_json(request.sealed);
  EXPECT_EQ(sealed["patient"]["birth_name"], "D'ALMEIDA & FILS|X^Y");
  EXPECT_EQ(sealed["patient"]["birth_date"], "20230403");
  EXPECT_EQ(context_texts(sealed, "question"), "Chute de 2 m\nGlasgow 13 ?");
  EXPECT_EQ(context_texts(sealed, "other"), "") << "the board's own HL7 fields are shown";
}

TEST(RequestForm, EverySafetyAnswerIsShownUnderItsOwnCode) {
  Json filled = form();
  const std::vector<std::string> codes = {"allergy", "pregnancy", "implant", "precaution",
                                          "history"};
  for (const std::string& code : codes) filled[code] = "réponse | " + code;
  filled["creatinine"] = 310;
  filled["creatinine_unit"] = "µmol/L";
  const Json sealed = payload_json(request_in(filled, directory(), now)->requests[0].sealed);
  for (const std::string& code : codes) EXPECT_EQ(context_texts(sealed, code), "réponse | " + code);
  EXPECT_EQ(context_texts(sealed, "creatinine"), "310 µmol/L");
}

TEST(RequestForm, AValueOfTheWrongTypeIsRefusedByName) {
  const auto field_at_fault = [](const char* pointer, const Json& value) {
    Json wrong = form();
    wrong[Json::json_pointer(pointer)] = value;
    const auto submit = request_in(wrong, directory(), now);
    return submit ? "taken" : submit.error().reason.about.at(0);
  };
  EXPECT_EQ(field_at_fault("/patient/name", Json::object()), "patient.name");
  EXPECT_EQ(field_at_fault("/patient", "MARTIN"), "patient");
  EXPECT_EQ(field_at_fault("/allergy", Json::array({"iode"})), "allergy");
  EXPECT_EQ(field_at_fault("/phoned", "yes"), "phoned");
  for (const char* key : {"/patient", "/phoned", "/allergy"}) {
    EXPECT_EQ(field_at_fault(key, Json()), "taken") << key;
  }
}

TEST(RequestForm, ADayOfBirthIsReadAsPeopleWriteIt) {
  const auto read = [](const char* typed) {
    Json other = form();
    other["patient"]["birth_date"] = typed;
    const auto submit = request_in(other, directory(), now);
    if (!submit) return "refused " + submit.error().reason.about.at(0);
    return payload_json(submit->requests[0].sealed)["patient"].value("birth_date", "");
  };
  for (const char* typed : {"1952-04-03", "3/4/52", "03.04.1952", "3 4 1952", "19520403",
                            "03041952", "030452", " 1952-04-03T00:00:00Z"}) {
    EXPECT_EQ(read(typed), "19520403") << typed;
  }
  EXPECT_EQ(read("3/4/21"), "20210403");
  EXPECT_EQ(read("31/12/25"), "19251231");
  EXPECT_EQ(read("2025-12-23"), "20251223") << "born today";
  for (const char* year : {"1952", "1920", "1985"}) EXPECT_EQ(read(year), year);
  EXPECT_EQ(read("environ 80 ans"), "environ 80 ans");
  for (const char* typed :
       {"31/2/1952", "2099-01-01", "2025-12-26", "20990101", "1852-04-03", "2099", "1952-13-01",
        "3/4", "3/4/952", "3/4/19520", "99999999999999999999"}) {
    EXPECT_EQ(read(typed), "refused patient.birth_date") << typed;
  }
}

TEST(RequestForm, SentTwiceIsOneRequest) {
  const auto first = request_in(form(), directory(), now);
  const auto again = request_in(form(), directory(), now + 5_s);
  EXPECT_EQ(first->requests[0].key, again->requests[0].key);
  Json other = form();
  other["id"] = "drawn anew";
  EXPECT_NE(request_in(other, directory(), now)->requests[0].key, first->requests[0].key);
}

// Up to its trailer ("sent."), the payload is that of release 04089d81. Other bytes there would
// make a retry a new order.
TEST(RequestForm, KeepsItsBytesAcrossReleases) {
  const Json filled = Json::parse(R"({
    "establishment": "ch-gap", "order": " A|1", "modality": "CT", "side": "left",
    "patient": {"name": "D'A & B^C", "given": "Éléonore ", "birth_date": "3/4/59", "sex": "F",
                "number": "12~3"},
    "requester": "Dr\tRoux", "phone": "Fax 04 92", "procedure": "Genou droit ^ face",
    "question": "Chute\r\nTA 18^10 \\X41\\", "history": "HTA", "weight": "80", "allergy": "iode",
    "pregnancy": "non", "implant": "stent", "precaution": "BMR", "creatinine": "88"})");
  const Request request = request_in(filled, directory(), now)->requests.at(0);
  EXPECT_EQ(request.key, (OrderKey{{3}, "ch-gap", "A|1"}));
  EXPECT_EQ(request.flags, ExamFlag::identity_provisional);
  EXPECT_EQ(request.asked, Urgency::p2);
  EXPECT_EQ(request.sealed, R"(vigie-sealed 1
msh3=VIGIE
msh4=BOARD
msh5=VIGIE
msh6=GUARD
msh11=P
msh18=UNICODE UTF-8
pid=PID|||12\\R\\3^^^^PI||D'A \\T\\ B\\S\\C^Éléonore ^^^^^L||19590403|F
pv1=PV1||E
orc2= A\\F\\1
orc12=^Dr Roux
obr2= A\\F\\1
obr4=^Genou droit \\S\\ face^L
procedure=^Genou droit ^ face^L
id.birth_name=D'A & B^C
id.given=Éléonore
id.birth_date=19590403
id.sex=F
id.ipp=12~3
by.family=Dr Roux
ctx.implant=stent
ctx.precaution=BMR
ctx.allergy=iode
ctx.creatinine=88 (unité non précisée)
ctx.pregnancy=non
ctx.precaution=Côté à vérifier : gauche selon OBR-46, droit selon le libellé OBR-4.2
ctx.side=côté gauche
ctx.question=Chute\nTA 18^10 \\X41\\
ctx.history=HTA
ctx.weight=80
ctx.other=Autre numéro de rappel (ORC-14) : Fax 04 92
ctx.other=Examen demandé (OBR-4) : Genou droit ^ face
sent.exam=1|3|0|0
sent.items=t5@0;t3@0;t4@0;t2@0S2;t3@0;R15QR3QR17Qt6@22;Qt6@35;;QR19Qt5@43;Qt7@67;;;;t13@0;t20@0;t3@0;t2@0;t9@35l23@0f6@25S1;t18@26l15@0f5@17S1;
)");
}

TEST(RequestForm, ABlankAnswerShowsNothing) {
  Json blank = form();
  for (const char* key : {"history", "pregnancy", "creatinine"}) blank[key] = " \n";
  EXPECT_EQ(sent_request(blank).sealed, sent_request(form()).sealed);
}

TEST(RequestForm, SentAgainKeepsItsAllergyAndChangesItsSideAndModality) {
  Json again = form();
  again["side"] = "left";
  const Request stored = sent_request(again);
  again.erase("allergy");
  again["side"] = "right";
  again["modality"] = "MR";
  const Request merged = hospital::revised(stored, sent_request(again), {});
  EXPECT_EQ(context_texts(payload_json(merged.sealed), "allergy"), "iode");
  EXPECT_EQ(merged.side, Side::right);
  EXPECT_EQ(merged.modality, Modality::mr);
}

TEST(RequestForm, WhatIsWrongIsNamed) {
  const auto error_for = [](const char* key, const char* value) {
    Json wrong = form();
    wrong[key] = value;
    const auto submit = request_in(wrong, directory(), now);
    return submit ? "taken" : submit.error().what;
  };
  EXPECT_EQ(error_for("establishment", "ch-nice"), "establishment: ch-nice");
  EXPECT_EQ(error_for("modality", "laser").substr(0, 15), "modality: laser");
  EXPECT_EQ(error_for("region", "soul").substr(0, 12), "region: soul");
  EXPECT_EQ(error_for("urgency", "now").substr(0, 12), "urgency: now");
  EXPECT_EQ(error_for("side", "up").substr(0, 8), "side: up");
}

TEST(Timestamps, AreReadInTheirUsualForms) {
  EXPECT_EQ(support::parse_timestamp("2026-11-23T18:00:00.500Z"), UtcTime{1'795'456'800'500});
  EXPECT_EQ(support::parse_timestamp("2026-11-23T19:00+01:00"), UtcTime{1'795'456'800'000});
  EXPECT_EQ(support::parse_timestamp(""), UtcTime{});
  for (const char* wrong :
       {"23/11/2026", "2026-13-01T00:00Z", "2026-11-23T18:00", "2026-11-23T25:00Z"}) {
    EXPECT_FALSE(support::parse_timestamp(wrong)) << wrong;
  }
}

}  // namespace
}  // namespace vigie::board
