// A client sends an order under a number that is in use, through real queries and a real room.
#include <random>

#include "messages/hl7/orders/changes.hpp"
#include "messages/hl7/orders/form_order.hpp"
#include "messages/hl7/payload/context_merge.hpp"
#include "messages/hl7/reports/report_order.hpp"
#include "messages/hl7/terms/free_text.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "nodes/hospital/intake/client_orders.hpp"
#include "tests/actors/core/views/look.hpp"
#include "tests/nodes/hospital/hospital_line.hpp"

namespace vigie::orders {
namespace {

const std::string iodine = "AL1|1||^iode\r", latex = "AL1|1||^latex\r";

/// A client of the room of `line`, with a node that can fail to answer.
struct OrderClient {
  explicit OrderClient(Level level = level_max) : line(level) {}

  Submit submit_of(const std::string& segments) const {
    const auto message =
        hl7::Message::parse("MSH|^~\\&|RIS|TIMONE|||||ORM^O01|FORM|P|2.5.1\r" + segments, {});
    auto orders = hl7::map_message(*message, line.feed, {2026, 3, 14});
    Submit submit{{}, "FORM"};
    for (hl7::Order& order : *orders) {
      hospital::complete(order, "test");
      submit.requests.push_back(order.request);
    }
    return submit;
  }

  std::vector<Answer> send_all(const Submit& submit) {
    Night& night = line.night;
    hospital::ClientPorts ports;
    ports.ask = [&](QueryKind kind, const std::string& argument, const auto& then) {
      const views::View view{night.room.state(), night.room.directory(), night.at};
      const auto json = views::look(view, {1, kind, argument, {}, false}, {});
      QueryReply reply;
      reply.code = failing_lookups-- > 0 ? Errc::timeout : json ? Errc::ok : json.error().code;
      if (reply.code == Errc::ok) reply.json = json->dump();
      then(reply);
    };
    ports.send = [&](const Command& command, const auto& then) {
      if (commands++ == race_at) race();
      then(line.from_client(command));
    };
    std::vector<Answer> answers;
    hospital::send_orders(ports, submit, std::make_shared<Directory>(night.room.directory()), {},
                          [&](const auto& all) { answers = all; });
    return answers;
  }
  Answer send(const std::string& segments) { return send_all(submit_of(segments)).at(0); }
  Answer send(const hl7::OrderForm& form) {
    Submit submit = submit_of(lea + orc("NW", form.number));
    Request request = hl7::order_of(form, {2026, 3, 14})->request;
    request.key = submit.requests[0].key;
    request.establishment = submit.requests[0].establishment;
    request.modality = Modality::ct;
    submit.requests = {request};
    return send_all(submit).at(0);
  }
  Exam exam() const { return line.exams().at(0); }

  Hospital line;
  int failing_lookups = 0, commands = 0, race_at = -1;
  std::function<void()> race;  ///< runs before the command numbered `race_at`
};

TEST(ClientOrders, NoFailedLookupOrRaceErasesAnAllergy) {
  for (const Level level : {level_min, level_max}) {
    for (int failing = 0; failing <= 5; ++failing) {
      for (int race_at = -1; race_at <= 2; ++race_at) {
        SCOPED_TRACE(testing::Message() << level.value << ' ' << failing << ' ' << race_at);
        OrderClient client(level);
        ASSERT_TRUE(is_taken(client.line.order(lea + iodine + orc("NW", "A1"))));
        bool has_raced = false;
        client.failing_lookups = failing;
        client.race_at = race_at;
        client.race = [&] {
          has_raced = is_taken(client.line.order(lea + latex + orc("XO", "A1")));
        };
        const Answer answer = client.send(lea + "AL1|1||^gadolinium\r" + orc("NW", "A1"));
        ASSERT_EQ(client.line.exams().size(), 1u);
        EXPECT_TRUE(shows(client.exam(), "allergy", "iode"));
        EXPECT_EQ(shows(client.exam(), "allergy", "latex"), has_raced);
        EXPECT_EQ(shows(client.exam(), "allergy", "gadolinium"), answer.code == Errc::ok);
        if (failing != 3) {
          EXPECT_EQ(answer.code, failing < 3 ? Errc::ok : Errc::busy);
        }
      }
    }
  }
}

TEST(ClientOrders, ANewOrderIsNotHeldUpByAFailedLookup) {
  OrderClient client;
  client.failing_lookups = 100;
  EXPECT_EQ(client.send(lea + orc("NW", "A1")).code, Errc::ok);
  EXPECT_EQ(client.commands, 1);
}

TEST(ClientOrders, AnOrderThatArrivesAfterTheLookupIsMergedWith) {
  OrderClient client;
  client.race_at = 0;
  client.race = [&] { client.line.order(lea + iodine + orc("NW", "A1")); };
  EXPECT_EQ(client.send(lea + latex + orc("NW", "A1")).text, "amended");
  EXPECT_TRUE(shows(client.exam(), "allergy", "iode") && shows(client.exam(), "allergy", "latex"));
}

TEST(ClientOrders, SentAgainItChangesNothing) {
  OrderClient client;
  const Answer first = client.send(lea + orc("NW", "A1"));
  for (const bool has_changed : {false, true}) {
    if (has_changed) client.send(lea + iodine + orc("NW", "A1"));
    const Exam before = client.exam();
    const Answer again = client.send(lea + orc("NW", "A1"));
    EXPECT_TRUE(again.duplicate);
    EXPECT_EQ(again.exam, first.exam);
    EXPECT_EQ(again.index, first.index);
    EXPECT_TRUE(client.exam() == before);
  }
}

/// Made of pieces that mean something to HL7, to the payload or to a merge.
std::string awkward_text(std::mt19937& random) {
  static const auto pieces = hl7::split(
      "stent; : ; : ; ;, ;^;^L;|;~;&;\\;\n;\r;\t;\"\";é;…; gauche; droit; (ORC-16);Fax;"
      ", le 14/03/2026; (message précédent);Côté à vérifier : ;"
      " (ERRONÉ ou SUPPRIMÉ selon l'hôpital)",
      ';', 64);
  std::string text;
  for (auto count = random() % 5; count > 0; --count) text += pieces[random() % pieces.size()];
  return text;
}

TEST(ClientOrders, ResendingAnyFormChangesNothing) {
  for (unsigned seed = 0; seed < 100; ++seed) {
    SCOPED_TRACE(seed);
    std::mt19937 random(seed);
    OrderClient client;
    hl7::OrderForm form;
    form.number = "A1";
    for (std::string* text : {&form.patient_number, &form.name, &form.given, &form.sex,
                              &form.birth_date, &form.requester, &form.phone}) {
      *text = awkward_text(random);
    }
    for (const bool is_new : {true, false}) {
      form.side = static_cast<Side>(random() % 4);
      for (std::string* text : {&form.procedure, &form.question, &form.history, &form.weight,
                                &form.allergy, &form.pregnancy, &form.implant, &form.precaution,
                                &form.creatinine, &form.creatinine_unit}) {
        *text = awkward_text(random);
        if (is_new && random() % 20 == 0) text->insert(0, random() % 20'000, 'x');
      }
      ASSERT_EQ(client.send(form).code, Errc::ok);
      const Exam before = client.exam();
      EXPECT_TRUE(client.send(form).duplicate);
      ASSERT_EQ(client.exam().request.sealed, before.request.sealed);
      EXPECT_TRUE(client.exam() == before);
    }
  }
}

TEST(ClientOrders, AnUnfinishedAnswerWithdrawsNothing) {
  OrderClient client;
  hl7::OrderForm form;
  form.number = "A1";
  for (const char* text : {"Pacemaker : 2019", "Pacemaker : "}) {
    form.implant = form.precaution = text;
    ASSERT_EQ(client.send(form).code, Errc::ok);
  }
  EXPECT_EQ(client.exam().request.sealed.find(hl7::withdrawn_mark), std::string::npos);

  const std::vector<hl7::ContextItem> stored = {{"implant", "Valve : "}, {"pregnancy", "Test : "}};
  auto merged = stored;
  hl7::merge_items(merged, stored);
  EXPECT_EQ(merged, stored);
}

TEST(ClientOrders, ASideCanBeChangedBackAlsoAfterAFailedLookup) {
  OrderClient client;
  client.send(lea + limb("NW", "LT"));
  client.send(lea + limb("NW", "RT"));
  EXPECT_EQ(client.exam().request.side, Side::right);
  client.failing_lookups = 1;
  EXPECT_FALSE(client.send(lea + limb("NW", "LT")).duplicate);
  EXPECT_EQ(client.exam().request.side, Side::left);
}

TEST(ClientOrders, AModalitySetOutsideThePayloadIsChanged) {
  OrderClient client;
  Submit submit = client.submit_of(lea + orc("NW", "A1"));
  for (const Modality modality : {Modality::mr, Modality::ct, Modality::mr}) {
    submit.requests[0].modality = modality;
    client.send_all(submit);
    EXPECT_EQ(client.exam().request.modality, modality);
  }
}

TEST(ClientOrders, AnotherHospitalsExamWithTheNumberDoesNotHideItsOwn) {
  OrderClient client;
  Night& night = client.line.night;
  const ExamId other =
      night.submit(room::test::lyon, night.request(room::test::edouard, "A1"), "M").exam;
  client.line.order(lea + iodine + orc("NW", "A1"));
  const Answer answer = client.send(lea + latex + orc("NW", "A1"));
  ASSERT_EQ(answer.code, Errc::ok);
  EXPECT_TRUE(shows(night.exam(answer.exam), "allergy", "iode"));
  EXPECT_EQ(night.exam(other).request.sealed, "sealed A1");
}

TEST(ClientOrders, AnotherPatientUnderTheNumberIsRefusedAndACancelledOrderStartsAfresh) {
  OrderClient client;
  const ExamId exam = client.send(pid("", "Léa") + iodine + orc("NW", "A1")).exam;
  const std::string other = pid("", "Noé", "ROUX") + orc("NW", "A1");
  EXPECT_EQ(client.send(other).code, Errc::other_patient);
  EXPECT_TRUE(shows(client.exam(), "allergy", "iode"));
  client.line.night.regulator().cancel(exam);
  const Answer fresh = client.send(other);
  ASSERT_EQ(fresh.code, Errc::ok);
  EXPECT_EQ(shown(client.line.night.exam(fresh.exam), "allergy"), "");
}

TEST(ClientOrders, EachOrderOfAMessageGetsItsOwnAnswer) {
  OrderClient client;
  const ExamId known = client.send(lea + orc("NW", "A2")).exam;
  const auto answers = client.send_all(
      client.submit_of(lea + latex + orc("NW", "A1") + orc("NW", "A2") + orc("NW", "A3")));
  ASSERT_EQ(answers.size(), 3u);
  EXPECT_EQ(answers[1].exam, known);
  EXPECT_EQ(client.line.night.exam(answers[0].exam).request.key.number, "A1");
  EXPECT_EQ(client.line.night.exam(answers[2].exam).request.key.number, "A3");
}

TEST(TypedProcedure, AnyTextIsShownAndReportedWhole) {
  std::mt19937 random(1);
  for (int round = 0; round < 2000; ++round) {
    const std::string typed = awkward_text(random) + '^' + awkward_text(random);
    hl7::ReportContent content;
    content.procedure = hl7::free_text_procedure(typed);
    ASSERT_EQ(hl7::procedure_words(content.procedure), typed);
    ASSERT_EQ(hl7::procedure_field({}, content), '^' + hl7::escape(typed, {}) + "^L");
  }
}

TEST(TypedProcedure, IsCodedOnlyIfItHasThatForm) {
  for (const char* typed :
       {"TDMC^Scanner crâne", "TDMC^Scanner^local", "^Scanner^L", "TDM CRANE^Scanner^RIS",
        "TDM CRANE^Scanner^local", "^Scanner^local", "A^Scanner^L^24725-4^CT head^LN"}) {
    EXPECT_TRUE(hl7::is_coded_procedure(typed)) << typed;
  }
  for (const char* typed :
       {"TDM genou gauche ^é", "TDM t^ete c^ote gauche", "TDM^genou^côté gauche"}) {
    EXPECT_FALSE(hl7::is_coded_procedure(typed)) << typed;
  }
}

TEST(TypedProcedure, AFormCanChangeWhatFollowsACaret) {
  OrderClient client;
  hl7::OrderForm form;
  form.number = "A1";
  for (const char* typed : {"Genou ^ gauche", "Genou ^ droit"}) {
    form.procedure = typed;
    client.send(form);
    EXPECT_EQ(hl7::procedure_words(client.exam().request.procedure), typed);
  }
  EXPECT_EQ(client.exam().request.side, Side::right);
}

TEST(OrderPlan, AnUnknownOrderDoesNotKeepTheImagesOfTheOthersWaiting) {
  Hospital h;
  h.unknown_status = settings::FeedUnknownStatus::refuse;
  h.order(lea + orc("NW", "A1"));
  bring_to(h, ExamState::protocolled);
  const LogIndex before = h.night.room.applied();
  EXPECT_FALSE(is_taken(h.order(lea + orc("SC^SC", "B7"))));
  EXPECT_EQ(h.night.room.applied(), before) << "the read barrier writes nothing";
  EXPECT_FALSE(is_taken(h.order(lea + orc("SC^CM", "B7") + orc("SC^CM", "A1"))));
  EXPECT_EQ(h.exams().at(0).state, ExamState::ready);
}

}  // namespace
}  // namespace vigie::orders
