// Table 1.2 of the interface, row by row: where each field of a request is read.
#include "messages/hl7/orders/map.hpp"

#include <gtest/gtest.h>

#include "messages/hl7/orders/identity.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/types/base/limits.hpp"
#include "tests/messages/hl7/samples.hpp"

namespace vigie::hl7 {
namespace {

Request request_of(const std::vector<std::string>& segments, const Feed& feed = gap_feed()) {
  return order_of(segments, feed).request;
}
Sealed sealed_of(const std::vector<std::string>& segments, const Feed& feed = gap_feed()) {
  return *unseal(request_of(segments, feed).sealed);
}
std::string context_of(const Sealed& sealed, std::string_view code) {
  for (const ContextItem& item : sealed.context) {
    if (item.code == code) {
      return stored_text(item);
    }
  }
  return {};
}
std::vector<std::string> plus(std::vector<std::string> segments,
                              const std::vector<std::string>& more) {
  segments.insert(segments.end(), more.begin(), more.end());
  return segments;
}

bool rings(const Order& order) { return has(order.request.flags, ExamFlag::asked_stat); }

TEST(Map, PlainOrderOfProfileSwf) {
  const Order order = order_of(plain_order());
  const Request& r = order.request;
  EXPECT_EQ(r.key, (OrderKey{LegalEntityId{5}, "1.2.3.4", "A100"}));
  EXPECT_EQ(r.establishment, EstablishmentId{11});
  EXPECT_EQ(r.modality, Modality::ct);
  EXPECT_EQ(r.region, Region::head);
  EXPECT_EQ(r.side, Side::none);
  EXPECT_EQ(r.age_class, AgeClass::adult);
  EXPECT_EQ(r.asked, Urgency::p1);  // OBR-27.6 A over ORC-7.6 R
  EXPECT_EQ(r.flags, ExamFlag::none);
  EXPECT_EQ(r.procedure, "TDMCR^TDM crâne^L");
  EXPECT_EQ(r.accessions, std::vector<std::string>{"ACC9"});
  EXPECT_EQ(r.callback_phone, "0492111111");
  EXPECT_EQ(order.message_id, "M0001");
  EXPECT_EQ(order.patient_number, "88123");
  EXPECT_EQ(order.ins, "180017512345678");
  EXPECT_EQ(order.age_years, 46);
  EXPECT_EQ(order.visit, "V778");
  EXPECT_EQ(order.requester, (Clinician{"10101010101", "BLANC", "Ève"}));
  EXPECT_EQ(order.pathway, "AVC-TDM v3");
  EXPECT_FALSE(rings(order));
}

TEST(Map, RequestOfProfileTlrWithObservationsBeforeIpc) {
  const Order order = order_of(tlr_order());
  const Request& r = order.request;
  EXPECT_EQ(r.key, (OrderKey{LegalEntityId{5}, "1.2.250.1.999.1", "D55"}));
  EXPECT_EQ(r.modality, Modality::mr);
  EXPECT_EQ(r.region, Region::spine);
  EXPECT_EQ(r.side, Side::left);
  EXPECT_EQ(r.procedure, "LHQN001^IRM rachis^CCAM");
  EXPECT_EQ(r.accessions, std::vector<std::string>{"ACN7"});
  EXPECT_EQ(r.studies, std::vector<std::string>{"1.2.250.1.213.4.5.77.1"});
  EXPECT_EQ(r.callback_phone, "+33492222222");
  EXPECT_EQ(r.asked, Urgency::p3);
}

TEST(Map, EstablishmentIsClaimedFromLeftToRightInsideTheFeed) {
  Feed feed = gap_feed();
  feed.establishments.push_back({{12}, {5}, {"050000999"}, {"CH VAL", "RX-DEPT"}});
  auto segments = with(plain_order(), "ORC", 21, "X^^^^^^FINEG^^^1050000999");
  EXPECT_EQ(request_of(segments, feed).establishment, EstablishmentId{12});
  segments = with(plain_order(), "ORC", 21, "X^^^^^^OTHER^^^050000999");
  EXPECT_EQ(request_of(segments, feed).establishment, EstablishmentId{11});  // MSH-4
  segments = with(plain_order(), "MSH", 4, "ch val");
  EXPECT_EQ(request_of(segments, feed).establishment, EstablishmentId{12});
  segments = with(with(plain_order(), "MSH", 4, ""), "PV1", 3, "URG^^^CH VAL");
  EXPECT_EQ(request_of(segments, feed).establishment, EstablishmentId{12});
  segments = with(with(plain_order(), "MSH", 4, ""), "PV1", 3, "URG");
  EXPECT_EQ(request_of(with(segments, "ORC", 17, "RX-DEPT"), feed).establishment,
            EstablishmentId{12});
}

TEST(Map, EstablishmentOutsideTheFeedIsAnUnknownKey) {
  Feed feed = gap_feed();
  feed.establishments.push_back({{12}, {5}, {"050000999"}, {"CH VAL"}});
  const Refusal by_msh = refusal_of(with(plain_order(), "MSH", 4, "CH AILLEURS"), feed);
  EXPECT_EQ(by_msh.code, ErrorCode::unknown_key);
  EXPECT_EQ(by_msh.place.text(), "MSH^1^4");
  EXPECT_EQ(by_msh.text, "Établissement inconnu sur cette liaison : « CH AILLEURS »");
  EXPECT_EQ(by_msh.received, "CH AILLEURS");
  const Refusal by_orc =
      refusal_of(with(plain_order(), "ORC", 21, "X^^^^^^FINEG^^^999999999"), feed);
  EXPECT_EQ(by_orc.code, ErrorCode::unknown_key);
  EXPECT_EQ(by_orc.place.text(), "ORC^1^21");
}

TEST(Map, AFeedOfOneHospitalTakesAnyNameAndTellsANewOne) {
  EXPECT_EQ(order_of(plain_order()).new_name, "");
  const Order renamed = order_of(with(plain_order(), "MSH", 4, "CH_ALPES_SUD"));
  EXPECT_EQ(renamed.request.establishment, EstablishmentId{11});
  EXPECT_EQ(renamed.new_name, "CH_ALPES_SUD");
  Feed feed = gap_feed();
  feed.takes_any_name = false;  // the directory does not know the other hospitals of this line
  EXPECT_EQ(refusal_of(with(plain_order(), "MSH", 4, "CH_ALPES_SUD"), feed).code,
            ErrorCode::unknown_key);
}

TEST(Map, AFinessNumberMayBeCorsican) {
  Feed feed = gap_feed();
  feed.establishments.push_back({{12}, {5}, {"2A0000998"}, {"CH ILE"}});
  for (const std::string_view finess : {"2A0000998", "12A0000998"}) {
    const auto segments = with(plain_order(), "ORC", 21, "X^^^^^^^^^" + std::string(finess));
    EXPECT_EQ(request_of(segments, feed).establishment, EstablishmentId{12}) << finess;
  }
}

// domain N8
TEST(Map, ALegalEntityOfSeveralSitesIsSettledByTheNextClaim) {
  Feed feed = gap_feed();
  feed.establishments[0].finess.push_back("050001111");
  feed.establishments.push_back({{12}, {5}, {"050000999", "050001111"}, {"CH VAL"}});
  const auto segments = with(plain_order(), "ORC", 21, "X^^^^^^FINEJ^^^050001111");
  EXPECT_EQ(request_of(segments, feed).establishment, EstablishmentId{11});
  EXPECT_EQ(request_of(with(segments, "MSH", 4, "CH VAL"), feed).establishment,
            EstablishmentId{12});
  const auto vague = with(with(segments, "MSH", 4, ""), "PV1", 3, "");
  EXPECT_EQ(refusal_of(vague, feed).code, ErrorCode::unknown_key);
}

TEST(Map, WithoutAnyClaimTheOnlyEstablishmentOfTheFeedIsMeant) {
  const auto segments = with(with(plain_order(), "MSH", 4, ""), "PV1", 3, "");
  EXPECT_EQ(request_of(segments).establishment, EstablishmentId{11});
  Feed two = gap_feed();
  two.establishments.push_back({{12}, {5}, {}, {"CH VAL"}});
  EXPECT_EQ(refusal_of(segments, two).code, ErrorCode::required_field);
}

TEST(Map, OrderNumberIsPlacerThenFillerThenAccession) {
  auto segments = plain_order();
  EXPECT_EQ(request_of(segments).key.number, "A100");
  segments = with(with(segments, "ORC", 2, ""), "OBR", 2, "B2^NS2^9.9.9^ISO");
  EXPECT_EQ(request_of(segments).key.number, "B2");
  EXPECT_EQ(request_of(segments).key.authority, "9.9.9");
  segments = with(segments, "OBR", 2, "");
  EXPECT_EQ(request_of(segments).key.number, "F7");
  EXPECT_EQ(request_of(segments).key.authority, "RIS-ALPES");
  segments = with(with(segments, "ORC", 3, ""), "OBR", 3, "F8^FILL");
  EXPECT_EQ(request_of(segments).key.number, "F8");
  EXPECT_EQ(request_of(segments).key.authority, "FILL");
  segments = with(segments, "OBR", 3, "");
  EXPECT_EQ(refusal_of(segments).code, ErrorCode::required_field);
  EXPECT_EQ(refusal_of(segments).place.text(), "ORC^1^2");
  Feed feed = gap_feed();
  feed.key = FeedKey::accession;
  EXPECT_EQ(request_of(segments, feed).key.number, "ACC9");
  EXPECT_EQ(request_of(segments, feed).key.authority, "RIS-ALPES");
}

TEST(Map, AuthorityIsUniversalThenNamespaceThenTheFeeds) {
  EXPECT_EQ(request_of(with(plain_order(), "ORC", 2, "A1^NS")).key.authority, "NS");
  EXPECT_EQ(request_of(with(plain_order(), "ORC", 2, "A1")).key.authority, "RIS-ALPES");
}

TEST(Map, AccessionIsIpcThenObr18ThenObr3IfTheFeedSaysSo) {
  auto segments = plus(plain_order(), {"IPC|ACX^^1.2^ISO", "IPC|ACY"});
  EXPECT_EQ(request_of(segments).accessions, (std::vector<std::string>{"ACX", "ACY"}));
  segments = with(plain_order(), "OBR", 18, "");
  EXPECT_TRUE(request_of(segments).accessions.empty());
  Feed feed = gap_feed();
  feed.accession_in_obr3 = true;
  EXPECT_EQ(request_of(segments, feed).accessions, std::vector<std::string>{"F7"});
}

TEST(Map, StudyIsIpcThenZdsThenObservation113014) {
  const std::vector<std::string> zds = {"ZDS|1.2.826.5^100^Application^DICOM"};
  const std::string code = "|113014^DICOM Study^DCM||";
  for (const std::string& value : std::vector<std::string>{
           "ST" + code + "1.2.826.7", "HD" + code + "1.2.826.7^^ISO",
           "RP" + code + "1.2.826.7^1^Application^DICOM", "HD" + code + "store^1.2.826.7^ISO"}) {
    const auto observed = plus(plain_order(), {"OBX|1|" + value});
    EXPECT_EQ(request_of(observed).studies, std::vector<std::string>{"1.2.826.7"}) << value;
    EXPECT_EQ(request_of(plus(observed, zds)).studies, std::vector<std::string>{"1.2.826.5"});
  }
  EXPECT_EQ(request_of(plus(plus(plain_order(), zds), {"IPC|A||1.2.826.3"})).studies,
            std::vector<std::string>{"1.2.826.3"});
  EXPECT_TRUE(request_of(plus(plain_order(), {"ZDS|not a uid"})).studies.empty());
}

TEST(Map, ModalityIsIpcThenObservationThenObr24ThenTheTable) {
  const auto observed =
      plus(plain_order(), {"OBX|1|CE|MODALITE_IMAGERIE^^TLR_OBSERVATION||MR^IRM^DCM"});
  EXPECT_EQ(request_of(observed).modality, Modality::mr);
  EXPECT_EQ(request_of(plus(observed, {"IPC|A||||XA"})).modality, Modality::xa);
  const auto silent = with(plain_order(), "OBR", 24, "RAD");
  EXPECT_EQ(request_of(silent).modality, Modality::ct);  // procedure table
  const auto unknown = with(silent, "OBR", 4, "LOCAL9^?^L");
  EXPECT_EQ(request_of(unknown).modality, Modality::unknown);
  EXPECT_TRUE(has(request_of(unknown).flags, ExamFlag::modality_unknown));
}

TEST(Map, ModalityCodesOfTable0074AreUnderstood) {
  for (const std::string_view code : {"US", "RUS", "OUS", "CUS", "VUS"}) {
    const Order order = order_of(with(plain_order(), "OBR", 24, code));
    EXPECT_EQ(order.request.modality, Modality::us);
    EXPECT_TRUE(order.ultrasound);  // refused by the room, never by the mapping
  }
  EXPECT_EQ(modality_of_code("NMR"), Modality::mr);
  EXPECT_EQ(modality_of_code("rx"), Modality::cr);
  EXPECT_EQ(modality_of_code("RAD"), Modality::unknown);
  EXPECT_EQ(modality_of_code("RF"), Modality::other);
}

TEST(Map, AWordBesideACodeForAllElseSaysTheModality) {
  for (const char* said : {"OT^Echographie abdominale", "RF^écho"}) {
    EXPECT_TRUE(order_of(with(plain_order(), "OBR", 24, said)).ultrasound) << said;
  }
  EXPECT_EQ(request_of(with(plain_order(), "OBR", 24, "OT^?")).modality, Modality::other);
}

TEST(Map, ExaminationsOfTwoKindsUnderOneNumberAreTwo) {
  const auto orders =
      mapped({msh + "|ORM^O01|M1|P|2.5.1", pid, "ORC|NW|A1", "OBR|1|A1||||||||||||||||||||||CT",
              "ORC|NW|A1", "OBR|1|A1||||||||||||||||||||||MR"});
  ASSERT_TRUE(orders && orders->size() == 2);
  EXPECT_EQ(orders->back().request.modality, Modality::mr);
  EXPECT_NE(orders->front().request.key, orders->back().request.key);
}

TEST(Map, ModalityIsReadInTheWordsOfHospitals) {
  struct Row {
    Modality modality;
    std::vector<std::string> words;
  };
  const std::vector<Row> rows = {
      {Modality::us,
       {"ECHO", "Écho", "Echographie", "ÉCHOGRAPHIE ABDOMINALE", "écho-doppler", "DOPPLER", "us",
        "Ultrasons", "U.S.", "Ultrasound", "ABDO ECHO", "ECH", "ETT"}},
      {Modality::ct,
       {"SCANNER", "Scanner", "SCAN", "TDM", "tdm injecté", "ANGIO-SCANNER", "ct", "SCA",
        "Scanographie"}},
      {Modality::mr, {"IRM", "MRI", "RMN", "NMR", "mr", "Angio-IRM", "Remnographie"}},
      {Modality::cr, {"XR", "RX", "RADIO", "Radiographie", "CR", "X-Ray"}},
      {Modality::dx, {"DR", "DX"}},
      {Modality::unknown, {"RAD", "Radiologie", "?", ""}}};
  for (const auto& [modality, words] : rows) {
    for (const std::string& word : words) {
      const auto silent = with(with(plain_order(), "OBR", 24, ""), "OBR", 4, "LOCAL9^?^L");
      EXPECT_EQ(request_of(with(silent, "OBR", 24, word)).modality, modality) << word;
      for (const std::string& value : {word, "7^" + word + "^L", "^^^7^" + word}) {
        const std::string observed = "OBX|1|CE|MODALITE_IMAGERIE^^T||" + value;
        EXPECT_EQ(request_of(plus(silent, {observed})).modality, modality) << value;
        EXPECT_EQ(request_of(plus(silent, {"IPC|A||||" + value})).modality, modality) << value;
      }
      EXPECT_EQ(order_of(with(silent, "OBR", 24, word)).ultrasound, modality == Modality::us);
    }
  }
}

TEST(Map, ProcedureWhoseWordsStandInTheSecondTripletIsRead) {
  for (const int field : {4, 44}) {
    EXPECT_EQ(request_of(with(plain_order(), "OBR", field, "^^^TH1^SCANNER THORAX^L")).procedure,
              "TH1^SCANNER THORAX^L");
    EXPECT_EQ(request_of(with(plain_order(), "OBR", field, "T1^^L^TH1^SCANNER THORAX^L")).procedure,
              "T1^SCANNER THORAX^L");
  }
}

TEST(Map, AProcedureLongerThanItsPlaceEndsInAMarkAndIsToldWhole) {
  std::string text = "TDM^";
  for (int i = 0; i < 20; ++i) text += "thorax & abdomen ";
  text += "fin";
  const Request r = request_of(with(plain_order(), "OBR", 4, text));
  EXPECT_LE(r.procedure.size(), limits::name_bytes);
  EXPECT_TRUE(r.procedure.ends_with("…"));
  EXPECT_EQ(context_of(*unseal(r.sealed), "procedure"), text);
}

TEST(Map, ProcedureIsObr44ThenObr4ThenTheObservedAct) {
  EXPECT_EQ(request_of(with(plain_order(), "OBR", 44, "ACQK001^Scanner^CCAM")).procedure,
            "ACQK001^Scanner^CCAM");
  EXPECT_EQ(request_of(with(tlr_order(), "OBR", 44, "ACQK001^Scanner^CCAM")).procedure,
            "ACQK001^Scanner^CCAM");
  EXPECT_EQ(request_of(with(plain_order(), "OBR", 4, "^texte seul")).procedure, "^texte seul");
}

TEST(Map, RegionAndSideComeFromSnomedThenTheTable) {
  const std::string region = "OBX|1|CE|REGION_ANATOMIQUE^^TLR_OBSERVATION|1.1|";
  const std::string side = "OBX|2|CE|REGION_ANATOMIQUE^^TLR_OBSERVATION|1.2|";
  Request r = request_of(
      plus(plain_order(), {region + "51185008^thorax^SCT", side + "24028007^droit^SCT"}));
  EXPECT_EQ(r.region, Region::chest);
  EXPECT_EQ(r.side, Side::right);
  r = request_of(plus(with(plain_order(), "OBR", 4, "RXPOI^x^L"), {region + "1^?^SCT"}));
  EXPECT_EQ(r.region, Region::limb);
  EXPECT_EQ(r.side, Side::left);
  r = request_of(plus(with(plain_order(), "OBR", 4, "Z^x^L"), {side + "24028007^droit^SCT"}));
  EXPECT_EQ(r.region, Region::unknown);
  EXPECT_EQ(r.side, Side::right);
}

TEST(Map, ThePartOfTheBodyAndItsSideAreToldInWords) {
  const auto row = [](const std::string& number, const std::string& value) {
    return "OBX|1|CE|REGION_ANATOMIQUE^^TLR_OBSERVATION|" + number + "|" + value + "^SCT";
  };
  const std::string knee = row("1.1", "72696002^genou"), left = row("1.2", "7771000^côté gauche");
  const Sealed one = sealed_of(plus(plain_order(), {knee, left}));
  EXPECT_EQ(context_of(one, "region"), "genou");
  EXPECT_EQ(context_of(one, "side"), "côté gauche");
  const Sealed two = sealed_of(plus(plain_order(), {knee, left, row("2.1", "29836001^hanche"),
                                                    row("2.2", "24028007^côté droit")}));
  std::string sides;
  for (const ContextItem& item : two.context) {
    sides += item.code == "side" ? stored_text(item) + ", " : "";
  }
  EXPECT_EQ(sides, "genou : côté gauche, hanche : côté droit, ");
  const auto by_table = with(plain_order(), "OBR", 4, "RXPOI^x^L");
  const Sealed assumed = sealed_of(by_table);
  EXPECT_EQ(context_of(assumed, "side"), "côté gauche (selon le code de l'examen)");
  const Sealed right = sealed_of(plus(by_table, {row("1.2", "24028007^côté droit")}));
  EXPECT_EQ(context_of(right, "side"), "côté droit");
  EXPECT_EQ(context_of(merge(right, assumed), "side"), "côté droit") << "somebody wrote it";
  EXPECT_EQ(context_of(merge(assumed, sealed_of(plain_order())), "side"), "")
      << "it goes with its procedure";
}

TEST(Map, WhatIsJoinedKeepsItsWords) {
  const auto joined = [](const std::string& one, const std::string& other) {
    return order_of({msh + "|ORM^O01|M1|P|2.5.1", pid, "ORC|NW|A1", "OBR|1|A1||" + one, "ORC|NW|A1",
                     "OBR|2|A1||" + other});
  };
  const std::string named = "SCAN^SCANNER THORAX^L";
  for (const std::string less : {"", "SCAN"}) {
    for (const Order& order : {joined(less, named), joined(named, less)}) {
      EXPECT_EQ(order.request.procedure, named) << less;
      EXPECT_EQ(unseal(order.request.sealed)->obr4, named) << less;
    }
  }
}

TEST(Map, AnOrderKeepsTheCharacterSetThatItSaysItself) {
  const auto ascii = with(with(with(plain_order(), "PID", 5, "DURAND^Zoe"), "OBR", 13, "chute"),
                          "ORC", 12, "1^BLANC");
  const auto plain = with(with(ascii, "OBR", 4, "TDM"), "OBR", 31, "");
  Feed feed = gap_feed();
  feed.written = Charset::windows1252;
  EXPECT_EQ(sealed_of(plain, feed).charset, "") << "whatever came before it";
  EXPECT_EQ(sealed_of(with(plain, "MSH", 18, "8859/15"), feed).charset, "8859/15");
  EXPECT_EQ(sealed_of(with(plain_order(), "MSH", 18, "8859/15"), feed).charset, "UNICODE UTF-8")
      << "its own bytes tell";
}

TEST(Map, TheMostUrgentOfSeveralPrioritiesCounts) {
  const auto silent = with(with(with(plain_order(), "PV1", 2, "O"), "OBR", 27, ""), "ORC", 7, "");
  EXPECT_EQ(request_of(silent).asked, Urgency::p3);
  const std::vector<std::vector<std::string>> asked = {
      plus(silent, {"TQ1|1||||||||R", "TQ1|2||||||||S"}),
      plus(with(silent, "ORC", 7, "^^^^^S"), {"TQ1|1||||||||R^Routine"}),
      with(with(silent, "OBR", 27, "^^^^^R~^^^^^S"), "ORC", 7, "^^^^^A"),
      with(with(silent, "OBR", 5, "S"), "OBR", 27, "^^^^^A")};
  for (const auto& segments : asked) {
    EXPECT_EQ(request_of(segments).asked, Urgency::p1);
    EXPECT_TRUE(rings(order_of(segments)));
  }
}

TEST(Map, UrgencyIsReadAsPeopleTypeIt) {
  const auto silent = with(with(with(plain_order(), "PV1", 2, "O"), "OBR", 27, ""), "ORC", 7, "");
  for (const std::string word :
       {"S", "s", "STAT", "Stat", "ST", "TM15", "tm60", "TH1", "^Stat", "STAT (AVC)"}) {
    const Order order = order_of(plus(silent, {"TQ1|1||||||||" + word}));
    EXPECT_EQ(order.request.asked, Urgency::p1) << word;
    EXPECT_TRUE(rings(order)) << word;
  }
  for (const std::string word : {"A", "asap", "ASAP", "1^Très urgent^L"}) {
    const Order order = order_of(plus(silent, {"TQ1|1||||||||" + word}));
    EXPECT_EQ(order.request.asked, Urgency::p1) << word;
    EXPECT_FALSE(rings(order)) << word;
  }
  for (const std::string word :
       {"U", "Urgent", "URGENT", "2^Urgent^L", "UR", "URG", "HIGH", "Haute", "URGENCES",
        "Urgence relative", "Urgence vitale exclue", "à faire", "TM", "1"}) {
    EXPECT_EQ(request_of(plus(silent, {"TQ1|1||||||||" + word})).asked, Urgency::p2) << word;
  }
  for (const std::string word :
       {"R", "Routine", "Non urgent", "pas urgent", "Pas d'urgence", "Rien d'urgent", "Basse",
        "3^Différée^L", "TM90", "TM99999999999", "TD1"}) {
    EXPECT_EQ(request_of(plus(silent, {"TQ1|1||||||||" + word})).asked, Urgency::p3) << word;
  }
}

TEST(Map, ANegationIsOfTheWordBehindIt) {
  for (const char* said : {"STAT, non à jeun", "Urgence vitale, AVC", "Immédiate", "Urgent, AVC",
                           "Alerte AVC", "Déchocage", "Dans l'heure", "Urgence absolue", "UA"}) {
    EXPECT_TRUE(urgency_of_code(said, "").rings_as_p0) << said;
  }
  EXPECT_EQ(urgency_of_code("Urgent, pas de créatinine", "").urgency, Urgency::p2);
  EXPECT_EQ(urgency_of_code("pas urgent", "").urgency, Urgency::p3);
}

TEST(Map, APriorityInWordsOfSomebodysOwnIsShown) {
  const auto shown = [](const std::string& word) {
    const auto silent = with(with(plain_order(), "OBR", 27, ""), "ORC", 7, "");
    return context_of(sealed_of(plus(silent, {"TQ1|1||||||||" + word})), "urgency");
  };
  EXPECT_EQ(shown("Alerte AVC"), "Alerte AVC");
  EXPECT_EQ(shown("Bloc 3"), "Bloc 3");
  EXPECT_EQ(shown("Urgent"), "");
}

TEST(Map, ABirthDateIsReadAsPeopleWriteIt) {
  for (const char* said : {"20250304", "04/03/2025", "4/3/2025", "2025-03-04", "04032025"}) {
    const Order order = order_of(with(plain_order(), "PID", 7, said));
    EXPECT_EQ(unseal(order.request.sealed)->identity.birth_date, "20250304") << said;
    EXPECT_EQ(order.request.age_class, AgeClass::infant) << said;
  }
  for (const char* said : {"199", "31/02", "1985", "198503", "unknown", "99999999"}) {
    const Order order = order_of(with(plain_order(), "PID", 7, said));
    EXPECT_EQ(unseal(order.request.sealed)->identity.birth_date, said) << said;
  }
}

TEST(Map, UrgencyCodesNeverGiveP0) {
  struct Row {
    std::string_view code, patient_class;
    Urgency urgency;
    bool rings, mapped;
  };
  for (const Row& row :
       {Row{"S", "O", Urgency::p1, true, false}, Row{"A", "O", Urgency::p1, false, false},
        Row{"U", "O", Urgency::p2, false, true}, Row{"R", "O", Urgency::p3, false, false},
        Row{"P", "I", Urgency::p2, false, false}, Row{"C", "E", Urgency::p2, false, false},
        Row{"T", "", Urgency::p3, false, false}, Row{"", "E", Urgency::p2, false, false},
        Row{"", "", Urgency::p3, false, false}, Row{"XX", "I", Urgency::p2, false, true}}) {
    const AskedUrgency got = urgency_of_code(row.code, row.patient_class);
    EXPECT_EQ(got.urgency, row.urgency) << row.code;
    EXPECT_EQ(got.rings_as_p0, row.rings) << row.code;
    EXPECT_EQ(got.mapped, row.mapped) << row.code;
  }
}

TEST(Map, PatientNumberIsTheOneOfTypePi) {
  EXPECT_EQ(order_of(with(plain_order(), "PID", 3, "1^^^X^MR~2^^^Y^PI")).patient_number, "2");
  EXPECT_EQ(order_of(with(plain_order(), "PID", 3, "3^^^X")).patient_number, "3");
  const std::string ins = "1^^^INS&1.2.250.1.213.1.4.8&ISO";
  EXPECT_EQ(order_of(with(plain_order(), "PID", 3, ins)).patient_number, "");
}

TEST(Map, PatientNumberOfTypeMrIsTheHospitalsOwn) {
  EXPECT_EQ(order_of(with(plain_order(), "PID", 3, "9^^^X^SS~1^^^X^MR~3^^^X")).patient_number, "1");
  const Order merge = order_of({msh + "|ADT^A40|M2|P|2.5", "PID|1||1^^^X^MR||A", "MRG|2^^^X^MR"});
  EXPECT_EQ(merge.patient_number, "1");
  EXPECT_EQ(merge.prior_patient_number, "2");
}

TEST(Map, OfTwoPatientNumbersTheHospitalsOwnCounts) {
  for (const std::string own : {"1020^^^CHALPES^PI", "1020^^^CH ALPES^MR", "1020^^^050000116"}) {
    const auto segments = with(plain_order(), "PID", 3, "R7^^^REGION^PI~" + own);
    EXPECT_EQ(order_of(segments).patient_number, "1020") << own;
  }
}

TEST(Map, InsIsUsedOnlyWhenQualified) {
  for (const std::string_view status : {"PROV", "", "VALI~DOUT", "VIDE", "FICT"}) {
    const Order order = order_of(with(plain_order(), "PID", 32, status));
    EXPECT_EQ(order.ins, "") << status;
    EXPECT_TRUE(has(order.request.flags, ExamFlag::identity_provisional)) << status;
  }
  EXPECT_NE(order_of(with(plain_order(), "PID", 32, "PROV~VALI")).ins, "");
  const std::string test_ins = "9^^^INS&1.2.250.1.213.1.4.10&ISO^INS";
  Feed training = gap_feed();
  training.federation = FederationMode::training;
  EXPECT_EQ(order_of(with(plain_order(), "PID", 3, test_ins)).ins, "");
  EXPECT_EQ(order_of(with(plain_order(), "PID", 3, test_ins), training).ins, "9");
}

TEST(Map, NamesFollowTheirType) {
  const Identity identity = sealed_of(plain_order()).identity;
  EXPECT_EQ(identity.usual_name, "MARTIN");
  EXPECT_EQ(identity.birth_name, "DURAND");
  EXPECT_EQ(identity.given, "Zoé");
  EXPECT_EQ(identity.sex, "F");
  EXPECT_TRUE(identity.validated);
}

TEST(Map, AgeIsCountedOnTheGivenDay) {
  EXPECT_EQ(age_years("20260314", today), 0);
  EXPECT_EQ(age_years("20240315", today), 1);
  EXPECT_EQ(age_years("20240314", today), 2);
  EXPECT_EQ(age_years("1950", today), 76);
  EXPECT_EQ(age_years("195004", today), 75);
  EXPECT_EQ(age_years("19500000", today), 76);
  EXPECT_EQ(age_years("20270101", today), -1);
  EXPECT_EQ(age_years("99", today), -1);
  EXPECT_EQ(age_class(1), AgeClass::infant);
  EXPECT_EQ(age_class(2), AgeClass::child);
  EXPECT_EQ(age_class(16), AgeClass::adult);
  EXPECT_EQ(age_class(-1), AgeClass::unknown);
}

TEST(Map, VisitIsPv119ThenPid18) {
  const auto segments = with(plain_order(), "PID", 18, "V9^^^X");
  EXPECT_EQ(order_of(segments).visit, "V778");
  EXPECT_EQ(order_of(with(segments, "PV1", 19, "")).visit, "V9");
}

TEST(Map, RequesterIsOrc12ThenObr16ThenPv17) {
  auto segments = with(plain_order(), "ORC", 12, "810101010102^VERT^Ana^^^^^^^D^^^IDNPS");
  EXPECT_EQ(order_of(segments).requester, (Clinician{"10101010102", "VERT", "Ana"}));
  segments = with(segments, "ORC", 12, "");
  EXPECT_EQ(order_of(segments).requester, (Clinician{"", "GRIS", "Paul"}));
  segments = with(segments, "OBR", 16, "");
  EXPECT_EQ(order_of(segments).requester, (Clinician{"", "ROUX", "Luc"}));
}

TEST(Map, ANationalNumberHasElevenDigitsOrAnEightBeforeThem) {
  const std::string root = "^VERT^Ana^^^DR^^^ASIP-SANTE-PS&1.2.250.1.71.4.2.1&ISO^D^^^";
  for (const std::string number : {"10101010102", "810101010102"}) {
    for (const std::string type : {"RPPS", "IDNPS", ""}) {
      const Order order = order_of(with(plain_order(), "ORC", 12, number + root + type));
      EXPECT_EQ(order.requester.rpps, "10101010102") << number << type;
    }
    const Order own = order_of(with(plain_order(), "ORC", 12, number + "^VERT^Ana"));
    EXPECT_EQ(own.requester.rpps, "") << "a number of the hospital's own";
  }
}

// domain F16
TEST(Map, CallbackPhoneIsOrc14ThenObr17ThenTheFeed) {
  auto segments = with(plain_order(), "ORC", 14, "01^PRN^CP^^^^^^^^^+33102");
  EXPECT_EQ(request_of(segments).callback_phone, "+33102");
  segments = with(with(segments, "ORC", 14, ""), "OBR", 17, "0403");
  EXPECT_EQ(request_of(segments).callback_phone, "0403");
  EXPECT_EQ(request_of(with(segments, "OBR", 17, "")).callback_phone, "0492000000");
}

TEST(Map, AFaxIsNoCallbackPhone) {
  const auto phone = [](std::string_view value) {
    return request_of(with(with(plain_order(), "OBR", 17, "0403"), "ORC", 14, value))
        .callback_phone;
  };
  EXPECT_EQ(phone("0401^WPN^FX~0402^WPN^PH"), "0402");
  EXPECT_EQ(phone("^WPN^FX^^^^^^^^^+33401~^WPN^PH^^^^^^^^^+33402"), "+33402");
  for (const std::string_view fax : {"0401^WPN^Fax", "0401^FX", "Fax : 0401", "Télécopie 0401"}) {
    EXPECT_EQ(phone(fax), "0403") << fax;
  }
  EXPECT_EQ(phone("^NET^Internet^ris@example.org~^WPN^PH^^33^4^92000001"), "+33 4 92000001");
  EXPECT_EQ(phone("^WPN^PH^^^04^92000001"), "04 92000001");
}

TEST(Map, FreeTextWithSeparatorsThatNobodyEscapedArrivesWhole) {
  const std::string text = "TA 18^10 & chute ~ 3 jours, allergie";
  const auto of_order = [&](std::string_view segment, int field, const std::string& value) {
    return sealed_of(
        with(with(with(plain_order(), "OBR", 13, ""), "OBR", 31, ""), segment, field, value));
  };
  EXPECT_EQ(context_of(of_order("OBR", 13, text), "question"), text);
  EXPECT_EQ(context_of(of_order("OBR", 13, "^chute & malaise^L"), "question"), "chute & malaise");
  EXPECT_EQ(context_of(of_order("OBR", 31, "^" + text), "question"), text);
  EXPECT_EQ(context_of(of_order("OBR", 31, "R51^" + text + "^CIM10"), "question"), text);
  EXPECT_EQ(context_of(of_order("OBR", 31, text), "question"), text);
  const auto observed = [&](const std::string& segment, std::string_view code) {
    return context_of(sealed_of(plus(plain_order(), {segment})), code);
  };
  EXPECT_EQ(observed("NTE|1||" + text, "note"), text);
  EXPECT_EQ(observed("AL1|1|DA|^" + text, "allergy"), text);
  EXPECT_EQ(observed("DG1|1||S06^" + text + "^CIM10", "diagnosis"), text);
  for (const std::string type : {"TX", "FT", "ST", ""}) {
    EXPECT_EQ(observed("OBX|1|" + type + "|H^Histoire & suite||" + text, "observation"),
              "Histoire & suite : " + text);
    EXPECT_EQ(observed("OBX|1|" + type + "|11322-5||" + text, "history"), text);
  }
  const auto cancel = with(with(plain_order(), "ORC", 1, "CA"), "ORC", 16, "^" + text);
  EXPECT_EQ(order_of(cancel).reason, text);
  EXPECT_EQ(request_of(with(plain_order(), "OBR", 4, "T1^" + text + "^L")).procedure,
            "T1^" + text + "^L");
}

TEST(Map, SeveralReasonsStaySeveral) {
  const Sealed sealed = sealed_of(with(plain_order(), "OBR", 31, "R51^Céphalée^CIM10~^AVC?"));
  EXPECT_EQ(sealed.context[1], (ContextItem{"question", "Céphalée"}));
  EXPECT_EQ(sealed.context[2], (ContextItem{"question", "AVC?"}));
}

TEST(Map, CodedAndNumericObservationsAreReadWhole) {
  const auto observed = [](const std::string& value) {
    return context_of(sealed_of(plus(plain_order(), {"OBX|1|" + value})), "observation");
  };
  EXPECT_EQ(observed("CE|A^Risques||1^Diabète^L~2^Pacemaker^L"), "Risques : Diabète, Pacemaker");
  EXPECT_EQ(observed("SN|D^D-dimères||>^500|ng/mL"), "D-dimères : >500 ng/mL");
}

TEST(Map, DiagnosesAreClinicalContext) {
  auto segments = plain_order();
  segments.insert(segments.begin() + 3, "DG1|1||S06.0^Commotion^CIM10|traumatisme crânien");
  EXPECT_EQ(context_of(sealed_of(segments), "diagnosis"), "Commotion, traumatisme crânien");
}

TEST(Map, ClinicalContextIsSealed) {
  const Sealed sealed = sealed_of(
      plus(plain_order(), {"AL1|1|DA|IOD^Produit iodé", "OBX|1|NM|2160-0^Creat^LN||71|umol/L",
                           "OBX|2|NM|8302-2^Height^LN||170|cm", "OBX|3|NM|29463-7^Weight^LN||68|kg",
                           "OBX|4|TX|kg^Body Weight||15kg", "NTE|1||ligne\\.br\\deux"}));
  EXPECT_EQ(context_of(sealed, "question"), "céphalée brutale");
  EXPECT_EQ(std::ranges::count(sealed.context, ContextItem{"question", "AVC?"}), 1);
  EXPECT_EQ(context_of(sealed, "allergy"), "Produit iodé");
  for (const std::string severe : {"SV", "SV^Severe", "^sévère"}) {
    const std::string allergy = "AL1|1|DA|IOD^Produit iodé|" + severe + "|choc";
    EXPECT_EQ(context_of(sealed_of(plus(plain_order(), {allergy})), "allergy"),
              "Produit iodé, sévère, choc");
  }
  EXPECT_EQ(context_of(sealed, "creatinine"), "71 umol/L");
  EXPECT_EQ(context_of(sealed, "height"), "170 cm");
  EXPECT_EQ(context_of(sealed, "weight"), "68 kg");
  EXPECT_EQ(context_of(sealed, "observation"), "Body Weight : 15kg, note « ligne\ndeux »");
  EXPECT_EQ(context_of(sealed, "note"), "");
  EXPECT_EQ(context_of(sealed_of(tlr_order()), "history"), "HTA\ndiabète");
}

TEST(Map, PregnancyIsObservedOrInPv115) {
  EXPECT_EQ(
      context_of(sealed_of(plus(plain_order(), {"OBX|1|CE|82810-3^P^LN||Y^oui"})), "pregnancy"),
      "oui");
  EXPECT_NE(context_of(sealed_of(with(plain_order(), "PV1", 15, "A1~B6")), "pregnancy"), "");
}

TEST(Map, ExaminationDoneBringsTimeProductsDeviceAndViewer) {
  const std::string product = "|PRODUIT_ADMINISTRE^^TLR_OBSERVATION|";
  const auto segments =
      plus(with(with(plain_order(), "ORC", 1, "XO"), "ORC", 5, "CM"),
           {"TQ1|1||||||20260314131500", "OBX|1|CE" + product + "1.1|V08^^ATC",
            "OBX|2|ST" + product + "1.2|LOT7", "OBX|3|NM" + product + "1.3|80|ml",
            "OBX|4|TX|APPAREIL_IMAGERIE^^T|1.1|SN42", "OBX|5|TX|APPAREIL_IMAGERIE^^T|1.2|Modèle X",
            "OBX|6|ED|URL_PARTIELLE_VIEWER^^T||^TEXT^^Base64^L3ZpZXcvMTI=", "IPC|ACC5||1.2.826.9"});
  const Order order = order_of(segments);
  const Sealed sealed = *unseal(order.request.sealed);
  EXPECT_EQ(order.action, Action::acquisition_complete);
  EXPECT_EQ(order.exam_time, "20260314131500");
  EXPECT_EQ(context_of(sealed, "product"), "V08 LOT7 80 ml");
  EXPECT_EQ(context_of(sealed, "device"), "SN42 Modèle X");
  EXPECT_EQ(context_of(sealed, "viewer"), "/view/12");
  EXPECT_EQ(order.request.accessions, std::vector<std::string>{"ACC5"});
}

TEST(Map, APriorityInThePlaceOfTheExamTimeIsNotATime) {
  EXPECT_EQ(order_of(plus(plain_order(), {"TQ1|1||||||S|2026"})).exam_time, "");
}

TEST(Map, ASmallAttachmentIsKeptALargeOneIsNoted) {
  const std::string head = "OBX|1|ED|DEMANDE^Demande PDF^L||RIS^application^PDF^Base64^";
  const Sealed small = sealed_of(plus(plain_order(), {head + "aGVsbG8="}));
  ASSERT_EQ(small.attachments.size(), 1u);
  EXPECT_EQ(small.attachments[0].label, "Demande PDF");
  EXPECT_EQ(small.attachments[0].type, "application^PDF");
  EXPECT_EQ(small.attachments[0].size_bytes, 5u);
  EXPECT_EQ(small.attachments[0].sha256,
            "2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824");
  EXPECT_EQ(small.attachments[0].content, "aGVsbG8=");
  EXPECT_FALSE(small.cut);

  const Request large =
      request_of(plus(plain_order(), {head + std::string(std::size_t{4} << 20, 'A')}));
  EXPECT_LE(large.sealed.size(), limits::sealed_bytes);
  const Sealed noted = *unseal(large.sealed);
  EXPECT_EQ(noted.attachments[0].size_bytes, std::uint64_t{3} << 20);
  EXPECT_EQ(noted.attachments[0].content, "");
  EXPECT_EQ(context_of(noted, "cut"), "");  // no text is missing
  EXPECT_TRUE(noted.cut);
}

TEST(Map, TheReaderIsToldOfEachDocumentThatCame) {
  const Sealed sealed =
      sealed_of(plus(plain_order(), {"OBX|1|ED|REQ^Demande^L||RIS^application^pdf^Base64^aGVsbG8=",
                                     "OBX|2|ED|CR^Compte rendu^L||^TEXT^XML^Base64^aGVsbG8="}));
  EXPECT_EQ(sealed.context[0].code, "document");
  EXPECT_EQ(stored_text(sealed.context[0]).substr(0, 35), "Demande (application/pdf, 5 octets)");
  EXPECT_EQ(stored_text(sealed.context[1]).substr(0, 31), "Compte rendu (TEXT/XML, 5 octet");
}

TEST(Map, TheReaderIsToldThatATextWasCut) {
  const std::string history(20'000, 'a');
  const Sealed sealed = sealed_of(plus(plain_order(), {"OBX|1|TX|H^Histoire||" + history}));
  EXPECT_EQ(sealed.context[0].code, "cut");
  EXPECT_EQ(context_of(sealed, "question"), "céphalée brutale");
  EXPECT_GT(context_of(sealed, "observation").size(), 10'000u);
}

TEST(Map, EchoFieldsAreSealedVerbatim) {
  const Sealed sealed = sealed_of(plain_order());
  EXPECT_EQ(sealed.pid, pid);
  EXPECT_EQ(sealed.pv1, pv1);
  EXPECT_EQ(sealed.orc2, "A100^RIS-ALPES^1.2.3.4^ISO");
  EXPECT_EQ(sealed.obr19, "RP9");
  EXPECT_EQ(sealed.sending_facility, "CH ALPES");
}

TEST(Map, AnIdentityThatCannotBeKeptIsRefused) {
  const auto segments = with(plain_order(), "PID", 11, std::string(20'000, 'a'));
  EXPECT_EQ(refusal_of(segments).code, ErrorCode::data_type);
}

TEST(Map, AnOrderNumberLongerThanAKeyIsRefused) {
  EXPECT_EQ(refusal_of(with(plain_order(), "ORC", 2, std::string(200, '7'))).place.text(),
            "ORC^1^2");
}

TEST(Map, EmptyDateOfTheMessageAndEmptySetIdsAreAccepted) {
  EXPECT_EQ(order_of(with(with(plain_order(), "MSH", 7, ""), "OBR", 1, "")).action, Action::submit);
}

TEST(Map, ANullEmptiesWhatWasSaidBefore) {
  auto change = with(with(plain_order(), "ORC", 1, "XO"), "OBR", 13, "\"\"");
  const Sealed merged = merge(sealed_of(plain_order()), sealed_of(change));
  EXPECT_EQ(context_of(merged, "question"), "AVC?");
  change = with(change, "OBR", 31, "\"\"");
  EXPECT_EQ(context_of(merge(merged, sealed_of(change)), "question"), "");
  const auto asked = with(with(plain_order(), "OBR", 13, "\"\""), "OBR", 31, "\"\"");
  for (const ContextItem& item : sealed_of(asked).context) {
    EXPECT_FALSE(is_emptied(item)) << "a new request has nothing to empty";
  }
}

TEST(Map, EscapesAreResolvedInValues) {
  const auto segments =
      with(plain_order(), "OBR", 13, "TA 180\\F\\90 \\T\\ c\\XE9\\phal\\XC3A9\\e");
  EXPECT_EQ(context_of(sealed_of(segments), "question"), "TA 180|90 & céphalée");
}

TEST(Map, DescribeNamesTheSourceOfEachField) {
  const auto rows = describe(parsed(lines(tlr_order())), gap_feed(), today);
  const auto source_of = [&](std::string_view field) -> std::string {
    for (const Described& row : rows) {
      if (row.field == field) {
        return row.source + "=" + row.value;
      }
    }
    return "?";
  };
  EXPECT_EQ(source_of("establishment"), "ORC-21.10=050000116");
  EXPECT_EQ(source_of("key.number"), "ORC-2.1=D55");
  EXPECT_EQ(source_of("key.authority"), "ORC-2.3=1.2.250.1.999.1");
  EXPECT_EQ(source_of("accession"), "IPC-1.1=ACN7");
  EXPECT_EQ(source_of("study"), "IPC-3.1=1.2.250.1.213.4.5.77.1");
  EXPECT_EQ(source_of("modality"), "OBX(MODALITE_IMAGERIE)-5.1=MR (MR)");
  EXPECT_EQ(source_of("region"), "OBX(REGION_ANATOMIQUE)-5.1=spine (122496007)");
  EXPECT_EQ(source_of("callback_phone"), "ORC-14.12=+33492222222");
  EXPECT_EQ(source_of("action"), "ORC-1, ORC-5, OBR-4.1=submit");
  EXPECT_EQ(source_of("birth_name"), "PID-5=DURAND");
  EXPECT_EQ(source_of("context.question"), "OBR-13=chute, impotence");
  EXPECT_EQ(source_of("context.history"), "OBX(11322-5)-5=HTA\ndiabète");
}

}  // namespace
}  // namespace vigie::hl7
