// Table 1.1 of the interface, row by row: what a message means.
#include <gtest/gtest.h>

#include <utility>

#include "messages/types/base/limits.hpp"
#include "tests/messages/hl7/samples.hpp"

namespace vigie::hl7 {
namespace {

std::vector<std::string> with_control(std::string_view control, std::string_view status) {
  return with(with(plain_order(), "ORC", 1, control), "ORC", 5, status);
}
std::vector<std::string> as_omi(std::vector<std::string> segments) {
  return with(std::move(segments), "MSH", 9, "OMI^O23^OMI_O23");
}
void expect_refused(const std::vector<std::string>& segments, int code, std::string_view place,
                    const Feed& feed = gap_feed()) {
  const Refusal refusal = refusal_of(segments, feed);
  EXPECT_EQ(static_cast<int>(refusal.code), code) << refusal.text;
  EXPECT_EQ(refusal.place.text(), place);
  EXPECT_FALSE(refusal.text.empty());
}

TEST(Action, NewOrderIsASubmitWhateverItsStatusButCancelled) {
  for (const std::string_view status : {"", "SC", "IP", "CM", "HD", "Ordered"}) {
    EXPECT_EQ(order_of(with_control("NW", status)).action, Action::submit);
    EXPECT_EQ(order_of(as_omi(with_control("NW", status))).action, Action::submit);
  }
  expect_refused(with_control("NW", "CA"), 103, "ORC^1^5");
  expect_refused(with_control("NW", "Cancelled"), 103, "ORC^1^5");
  expect_refused(with_control("NW", "Annulée"), 103, "ORC^1^5");
}

TEST(Action, AGeneralClinicalOrderIsReadAsAnOrder) {
  for (const std::string_view type : {"OMG^O19^OMG_O19", "OMG"}) {
    const auto omg = [&](std::string_view control) {
      return order_of(with(with_control(control, ""), "MSH", 9, type)).action;
    };
    EXPECT_EQ(omg("NW"), Action::submit);
    EXPECT_EQ(omg("XO"), Action::amend);
    EXPECT_EQ(omg("CA"), Action::cancel);
  }
  expect_refused(with(plain_order(), "MSH", 9, "OMG^O20"), 201, "MSH^1^9");
}

TEST(Action, ChangeIsAnAmendUnlessCompleted) {
  EXPECT_EQ(order_of(with_control("XO", "")).action, Action::amend);
  EXPECT_EQ(order_of(with_control("XO", "SC")).action, Action::amend);
  EXPECT_EQ(order_of(with_control("XO", "CM")).action, Action::acquisition_complete);
}

TEST(Action, StatusChangeToCancelledIsACancel) {
  for (const std::string_view status :
       {"CA", "ca", "DC", "Cancelled", "Annulé", "Annulée", "Annulation demandée", "Non réalisé"}) {
    EXPECT_EQ(order_of(with_control("SC", status)).action, Action::cancel) << status;
    EXPECT_EQ(order_of(with_control("XO", status)).action, Action::cancel) << status;
  }
}

TEST(Action, WhatTheHospitalHasEndedIsACancel) {
  for (const std::string_view control : {"OC", "OD", "CR", "DR"}) {
    EXPECT_EQ(order_of(with_control(control, "")).action, Action::cancel) << control;
  }
}

TEST(Action, AStatusInWordsIsItsCode) {
  EXPECT_EQ(order_of(with_control("SC", "Completed")).action, Action::acquisition_complete);
  EXPECT_EQ(order_of(with_control("SC", "In progress")).action, Action::acquisition_started);
  for (const std::string_view status : {"Terminé", "TERMINEE", "Réalisé", "REALISEE"}) {
    EXPECT_EQ(order_of(with_control("XO", status)).action, Action::acquisition_complete) << status;
  }
}

TEST(Action, StatusChangeIsStartedOrComplete) {
  EXPECT_EQ(order_of(with_control("SC", "IP")).action, Action::acquisition_started);
  EXPECT_EQ(order_of(with_control("SC", "CM")).action, Action::acquisition_complete);
  for (const std::string_view status : {"SC", ""}) {
    EXPECT_EQ(order_of(with_control("SC", status)).action, Action::status) << status;
  }
}

TEST(Action, StatusResponseOfAnImagingOrderIsComplete) {
  EXPECT_EQ(order_of(as_omi(with_control("SR", ""))).action, Action::acquisition_complete);
  expect_refused(with_control("SR", ""), 103, "ORC^1^1");
}

TEST(Action, TlrProcedureCompletesACancelsB) {
  const auto done = with(tlr_order(), "OBR", 4, "COMPLEMENT_POST_ACTE^x^TLR_OBR_PROCEDURE");
  const auto cancel = with(tlr_order(), "OBR", 4, "ANNULATION_DEMANDE^x^TLR_OBR_PROCEDURE");
  EXPECT_EQ(order_of(with(as_omi(done), "ORC", 1, "SR")).action, Action::acquisition_complete);
  EXPECT_EQ(order_of(with(done, "ORC", 1, "XO")).action, Action::acquisition_complete);
  EXPECT_EQ(order_of(with(done, "ORC", 1, "")).action, Action::acquisition_complete);
  EXPECT_EQ(order_of(with(cancel, "ORC", 1, "CA")).action, Action::cancel);
  EXPECT_EQ(order_of(with(cancel, "ORC", 1, "")).action, Action::cancel);
}

TEST(Action, AProcedureThatContradictsTheOrderControlIsRefused) {
  expect_refused(with(tlr_order(), "OBR", 4, "ANNULATION_DEMANDE^x^TLR_OBR_PROCEDURE"), 103,
                 "OBR^1^4");
}

TEST(Action, CancelAndDiscontinueCarryTheirReason) {
  for (const std::string_view control : {"CA", "DC"}) {
    const auto segments = with(with_control(control, ""), "ORC", 16, "^patient transféré");
    const Order order = order_of(segments);
    EXPECT_EQ(order.action, Action::cancel);
    EXPECT_EQ(order.reason, "patient transféré");
  }
}

TEST(Action, ACancelNeedsNoPatientNorObservationRequest) {
  const auto plain = with_control("CA", "");
  EXPECT_EQ(order_of({plain[0], plain[3]}).action, Action::cancel);
}

TEST(Action, OtherOrderControlsAreNotSupported) {
  for (const std::string_view control : {"PA", "CH", "ZZ"}) {
    expect_refused(with_control(control, ""), 103, "ORC^1^1");
  }
  expect_refused(with_control("", ""), 101, "ORC^1^1");
}

TEST(Action, IdentityEventsAmendTheIdentity) {
  for (const std::string event :
       {"A08", "A18", "A30", "A31", "A34", "A36", "A39", "A40", "A46", "A47"}) {
    const Order order = order_of(
        {msh + "|ADT^" + event + "|M2|P|2.5", "EVN|" + event, pid, "MRG|77001^^^CHALPES^PI", pv1});
    EXPECT_EQ(order.action, Action::amend_identity);
    EXPECT_EQ(order.patient_number, "88123");
    EXPECT_EQ(order.prior_patient_number, "77001");
    EXPECT_EQ(order.request.establishment, EstablishmentId{11});
    EXPECT_EQ(unseal(order.request.sealed)->identity.usual_name, "MARTIN");
  }
  expect_refused({msh + "|ADT^A08|M2|P|2.5", "PID|1"}, 101, "PID^1^3");
}

TEST(Action, OtherEventsOfAPatientsStayAreTakenAndMeanNothing) {
  Feed two = gap_feed();
  two.establishments.push_back({{12}, {5}, {}, {"CH VAL"}});
  for (const std::string event : {"A01", "A03", "A04", "A05", "A11", "A28"}) {
    const std::vector<std::string> segments = {
        "MSH|^~\\&|ADM|CH AILLEURS|||||ADT^" + event + "|M2|P|2.5", "EVN|" + event, "PID|1"};
    EXPECT_EQ(order_of(segments, two).action, Action::nothing) << event;
    EXPECT_EQ(order_of(segments, two).message_id, "M2");
  }
  expect_refused({msh + "|ADT^B01|M2|P|2.5", pid}, 201, "MSH^1^9");
}

TEST(Action, AChangeOrAStatusSaysAllThatANewRequestNeeds) {
  const Order asked = order_of(plain_order());
  for (const auto& [control, status] : {std::pair{"XO", "SC"}, {"SC", "IP"}, {"SC", "CM"}}) {
    const Order order = order_of(with_control(control, status));
    EXPECT_TRUE(order.can_be_request);
    Request request = order.request;
    EXPECT_EQ(unseal(request.sealed)->identity, unseal(asked.request.sealed)->identity);
    Sealed sealed = unsealed(request.sealed);
    std::erase_if(sealed.context, [](const ContextItem& item) { return item.code == hold_code; });
    std::erase_if(sealed.context, is_emptied);  // they only act on what is known already
    sealed.order_time = unsealed(asked.request.sealed).order_time;
    request.sealed = *seal(sealed);
    EXPECT_EQ(request, asked.request) << control;
  }
  const auto plain = with_control("XO", "");
  EXPECT_FALSE(order_of({plain[0], plain[3]}).can_be_request);
}

TEST(Action, AMergeOfTwoPatientsIsTwoOrders) {
  const auto orders = mapped({msh + "|ADT^A40|M2|P|2.5", pid, "MRG|1^^^X^PI", pid, "MRG|2^^^X^PI"});
  ASSERT_TRUE(orders);
  ASSERT_EQ(orders->size(), 2u);
  EXPECT_EQ((*orders)[1].prior_patient_number, "2");
}

// domain Q12
TEST(Action, TestMessagesAreRefusedInProductionOnly) {
  Feed training = gap_feed();
  training.federation = FederationMode::training;
  for (const std::string_view mode : {"T", "D"}) {
    expect_refused(with(plain_order(), "MSH", 11, mode), 202, "MSH^1^11");
    EXPECT_EQ(order_of(with(plain_order(), "MSH", 11, mode), training).action, Action::submit);
  }
  EXPECT_EQ(order_of(with(plain_order(), "MSH", 11, "")).action, Action::submit);
}

TEST(Action, AMessageThatIsNotNeededIsTakenAndBringsOnlyItsHazards) {
  const std::string sodium = "OBX|1|NM|2951-2^Sodium^LN||139|mmol/L|135-145";
  const std::string creatinine = "OBX|1|NM|14682-9^Créatinine^LN||310|umol/L";
  for (const std::string type :
       {"ORU^R01", "OUL^R22", "MDM^T02", "SIU^S12", "DFT^P03", "OML^O21", "RDE^O11"}) {
    const std::string header = msh + "|" + type + "|M2|P|2.5";
    EXPECT_EQ(order_of({header, pid, sodium}).action, Action::nothing) << type;
    EXPECT_EQ(order_of({header, pid, creatinine}).action, Action::update_context) << type;
    EXPECT_EQ(refusal_of({header, creatinine}).code, ErrorCode::segment_sequence) << type;
  }
  EXPECT_EQ(order_of({msh + "|MFN^M02|M2|P|2.5", "MFI|PRA"}).action, Action::nothing);
}

TEST(Action, OtherMessagesEventsAndVersionsAreRefused) {
  expect_refused(with(plain_order(), "MSH", 9, "ZRM^O01"), 200, "MSH^1^9");
  expect_refused({msh + "|QRY^A19|M2|P|2.5", pid}, 200, "MSH^1^9");
  expect_refused(with(plain_order(), "MSH", 9, "ORM^O02"), 201, "MSH^1^9");
  expect_refused(with(plain_order(), "MSH", 9, ""), 101, "MSH^1^9");
  expect_refused(with(plain_order(), "MSH", 12, "3.0"), 203, "MSH^1^12");
  expect_refused(with(plain_order(), "MSH", 12, "2.10"), 203, "MSH^1^12");
  for (const std::string_view version :
       {"2.1", "2.3.1", "2.5^FRA^2.11", "2.5.1^FRA", "2.8.2", "2.9", "2.9^FRA^2.12", ""}) {
    EXPECT_EQ(order_of(with(plain_order(), "MSH", 12, version)).action, Action::submit);
  }
}

TEST(Action, AMessageWithoutIdIsRefused) {
  expect_refused(with(plain_order(), "MSH", 10, ""), 101, "MSH^1^10");
}

TEST(Action, MissingSegmentsAreNamed) {
  const auto all = plain_order();
  expect_refused({all[0], all[1], all[2]}, 100, "ORC^1");
  expect_refused({all[0], all[3], all[4]}, 100, "PID^1");
  expect_refused({all[0], all[1], all[3]}, 100, "OBR^1");
}

TEST(Action, TwoOrdersOfOneMessageAreTwoExamsOrNone) {
  auto segments = plain_order();
  segments.push_back("ORC|NW|A101^RIS-ALPES||||||");
  segments.push_back("OBR|2|A101||RXPOI^Radio poignet^L||||||||||||||ACC10");
  const auto orders = mapped(segments);
  ASSERT_TRUE(orders);
  ASSERT_EQ(orders->size(), 2u);
  EXPECT_EQ((*orders)[0].request.key.number, "A100");
  EXPECT_EQ((*orders)[0].request.accessions, std::vector<std::string>{"ACC9"});
  EXPECT_EQ((*orders)[1].request.key.number, "A101");
  EXPECT_EQ((*orders)[1].request.accessions, std::vector<std::string>{"ACC10"});
  EXPECT_EQ((*orders)[1].request.modality, Modality::cr);

  segments[5] = "ORC|PA|A101";
  const Refusal refusal = refusal_of(segments);
  EXPECT_EQ(refusal.place.text(), "ORC^2^1");
}

TEST(Action, OneOrderOverSeveralGroupsIsOneExamWithSeveralStudies) {
  auto segments = as_omi(plain_order());
  segments.push_back("IPC|ACC1||1.2.3");
  segments.push_back(segments[3]);
  segments.push_back(segments[4]);
  segments.push_back("IPC|ACC2||1.2.4");
  const Order order = order_of(segments);
  EXPECT_EQ(order.request.studies, (std::vector<std::string>{"1.2.3", "1.2.4"}));
  EXPECT_EQ(order.request.accessions, (std::vector<std::string>{"ACC1", "ACC2"}));
}

TEST(Action, TwoProceduresUnderOneNumberAreTwoOrders) {
  const std::string second =
      "OBR|2|A100||LHQK001^TDM du rachis^CCAM|||||||||douleur du cou|||||ACC10";
  auto repeated = plain_order();
  repeated.push_back(second);
  auto groups = plain_order();
  groups.insert(groups.end(), {"ORC|NW|A100^RIS-ALPES^1.2.3.4^ISO|||||^^^^^S", second});
  for (const auto& segments : {repeated, groups}) {
    const auto orders = mapped(segments);
    ASSERT_TRUE(orders && orders->size() == 2);
    const Request& head = orders->front().request;
    const Request& spine = orders->back().request;
    EXPECT_EQ(head.key.number, "A100");
    EXPECT_EQ(spine.key.number, "A100");
    EXPECT_TRUE(spine.key.authority.ends_with(" #LHQK001")) << spine.key.authority;
    EXPECT_TRUE(is_under(spine.key, head.key));
    EXPECT_EQ(spine.key, mapped(segments)->back().request.key);
    EXPECT_EQ(head.procedure, "TDMCR^TDM crâne^L");
    EXPECT_EQ(spine.procedure, "LHQK001^TDM du rachis^CCAM");
    EXPECT_EQ(head.accessions, std::vector<std::string>{"ACC9"});
    EXPECT_EQ(spine.accessions, std::vector<std::string>{"ACC10"});
    EXPECT_EQ(unseal(head.sealed)->context.front().text, "céphalée brutale");
    EXPECT_EQ(unseal(spine.sealed)->context.front().text, "douleur du cou");
    EXPECT_EQ(unseal(spine.sealed)->identity, unseal(head.sealed)->identity);
  }
  EXPECT_TRUE(has(mapped(groups)->back().request.flags, ExamFlag::asked_stat));
  EXPECT_FALSE(has(mapped(groups)->front().request.flags, ExamFlag::asked_stat));
}

TEST(Action, ProceduresWithNumbersOfTheirOwnKeepThem) {
  auto segments = with(plain_order(), "ORC", 3, "");
  segments.push_back("OBR|2|A101^RIS-ALPES|F8|LHQK001^TDM du rachis^CCAM");
  const auto orders = mapped(segments);
  ASSERT_TRUE(orders && orders->size() == 2);
  EXPECT_EQ(orders->front().filler.number, "F7");
  EXPECT_EQ(orders->back().request.key.number, "A101");
  EXPECT_EQ(orders->back().filler.number, "F8");
}

TEST(Action, WhatFollowsProceduresInARowIsToldWithEach) {
  auto segments = plain_order();
  segments.insert(segments.end(), {"OBR|2|A100||LHQK001^TDM du rachis^CCAM", "NTE|1||allergie iode",
                                   "OBR|3|A100||ZBQK002^Radio du thorax^CCAM", "NTE|1||debout"});
  const auto orders = mapped(segments);
  ASSERT_TRUE(orders && orders->size() == 3);
  const auto note_of = [&](std::size_t i) {
    std::string notes;
    const auto sealed = unseal((*orders)[i].request.sealed);
    for (const ContextItem& item : sealed->context) {
      notes += item.code == "note" ? item.text : "";
    }
    return notes;
  };
  EXPECT_EQ(note_of(0), "allergie iode");
  EXPECT_EQ(note_of(1), "allergie iode");
  EXPECT_EQ(note_of(2), "debout");
}

TEST(Action, PlacerAndFillerNumbersAreKeptApart) {
  const Order both = order_of(plain_order());
  EXPECT_EQ(both.request.key, (OrderKey{{5}, "1.2.3.4", "A100"}));
  EXPECT_EQ(both.filler, (OrderKey{{5}, "RIS-ALPES", "F7"}));
  EXPECT_FALSE(both.keyed_by_filler);
  auto alone = with(with(plain_order(), "ORC", 2, ""), "OBR", 2, "");
  for (const auto& [orc, obr] : {std::pair{"F7^PACS", ""}, std::pair{"", "F7^PACS"}}) {
    const Order order = order_of(with(with(alone, "ORC", 3, orc), "OBR", 3, obr));
    EXPECT_EQ(order.request.key, (OrderKey{{5}, "PACS", "F7"}));
    EXPECT_EQ(order.filler, order.request.key);
    EXPECT_TRUE(order.keyed_by_filler);
  }
  const Order placer = order_of(with(with(plain_order(), "ORC", 3, ""), "OBR", 3, ""));
  EXPECT_TRUE(placer.filler.number.empty());
}

TEST(Action, MoreOrdersThanOneCommitTakesAreRefused) {
  auto segments = plain_order();
  for (std::size_t i = 0; i < limits::orders_per_message; ++i) {
    segments.push_back("ORC|NW|B" + std::to_string(i));
    segments.push_back("OBR|1");
  }
  expect_refused(segments, 100, "ORC^1");
  segments.resize(segments.size() - 2);
  EXPECT_EQ(mapped(segments)->size(), limits::orders_per_message);
}

TEST(Action, TheSameContentHasTheSameHashWhateverItsHeader) {
  const Order first = order_of(plain_order());
  const Order retry = order_of(with(with(plain_order(), "MSH", 7, "20260314"), "MSH", 10, "M9"));
  const Order other = order_of(with(plain_order(), "OBR", 13, "autre question"));
  EXPECT_EQ(first.content_hash, retry.content_hash);
  EXPECT_NE(first.content_hash, other.content_hash);
  EXPECT_EQ(retry.message_id, "M9");
}

}  // namespace
}  // namespace vigie::hl7
