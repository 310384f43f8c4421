// actors/core/search, which shares this program with the views that it builds on.
#include <gtest/gtest.h>

#include "actors/core/room/state/blank.hpp"
#include "actors/core/search/closed_exam.hpp"
#include "actors/core/search/search_run.hpp"
#include "actors/core/search/words.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/types/exam_number.hpp"
#include "tests/actors/core/room/night.hpp"

namespace vigie::search::test {
namespace {

using namespace room::test;
using Texts = std::vector<std::string>;
using views::Json;

/// The archive of a Night, searched by brute force.
struct ListIndex final : Index {
  explicit ListIndex(const Night& of) : night(of) {}

  std::vector<Entry> entries() const {
    std::map<Position, Entry, std::greater<>> newest;
    for (const room::ArchivedExam& record : night.archive) {
      Exam exam;
      EXPECT_TRUE(room::from_canonical(record.bytes, exam));
      const Entry entry = entry_of(summary_of(exam), record.index);
      newest[entry.position()] = entry;
    }
    std::vector<Entry> all;
    for (const auto& [position, entry] : newest) all.push_back(entry);
    return all;
  }
  Result<void> scan(const Selection& selection,
                    const std::function<bool(const Row&)>& visit) override {
    for (const Entry& one : entries()) {
      const std::string bytes = encode_row(one);
      Row row;
      EXPECT_TRUE(decode_row(bytes, row));
      if (selection.admits(row) && has_terms(selection.clauses, one) && !visit(row)) break;
    }
    return {};
  }
  Result<Entry> entry(ExamId exam) override {
    for (const Entry& one : entries()) {
      if (one.exam.id == exam) return one;
    }
    return Error{Errc::corrupt, {}};
  }
  Result<void> scan_outcomes(FedTime, Position,
                             const std::function<bool(const kpi::Outcome&)>&) override {
    return Error{Errc::unknown_command, "a search reads no outcomes"};
  }
  Result<void> find_order(std::string_view number,
                          const std::function<bool(ExamId, EstablishmentId)>& visit) override {
    for (const Entry& entry : entries()) {
      const Request& request = entry.exam.request;
      if (request.key.number == number && !visit(entry.exam.id, request.establishment)) break;
    }
    return {};
  }
  Progress progress() const override { return read; }

  const Night& night;
  Progress read;
};

class Search : public ::testing::Test {
 protected:
  static Directory with_need_to_know() {
    Directory directory = three_centres();
    directory.rules.need_to_know = true;
    return directory;
  }

  ExamId order(const std::string& number, const std::string& name, std::uint64_t patient,
               EstablishmentId hospital = timone, const std::string& former = {}) {
    hl7::Sealed sealed;
    sealed.former = former;
    if (!former.empty()) sealed.former_names = "INCONNU^^X^19590402";
    sealed.identity.birth_name = name;
    sealed.identity.given = "Zoé";
    sealed.identity.birth_date = "1959040" + std::to_string(patient);
    sealed.identity.ipp = "Ip" + std::to_string(patient);
    Request request = night.request(hospital, number);
    request.sealed = *hl7::seal(sealed);
    request.patient_key = {1, patient};
    request.accessions = {"ACC-" + number};
    night.pass(1_s);
    const Answer answer = night.submit(marseille, request, number);
    EXPECT_EQ(answer.code, Errc::ok) << answer.text;
    return answer.exam;
  }
  ExamId give_to(PersonId reader, ExamId exam) {
    night.read(reader).free();
    night.complete(night.accepted(exam));
    EXPECT_EQ(night.read(reader).accept_offer(exam).code, Errc::ok);
    return exam;
  }
  /// Bruno signs it, and it leaves the room.
  ExamId close(ExamId exam) {
    give_to(p_bruno, exam);
    EXPECT_EQ(night.read(p_bruno).sign(exam, exam.value).code, Errc::ok);
    night.read(p_bruno).away();
    night.acknowledge(exam);
    night.wait(13_h);
    EXPECT_FALSE(night.has_exam(exam));
    return exam;
  }

  views::View view() const { return {night.room.state(), night.room.directory(), night.at}; }
  Viewer viewer(PersonId id) const {
    const Person& person = *night.room.directory().person(id);
    return viewer_of(night.room.directory(), person, person.roles, night.room.state().utc());
  }
  Result<SearchRun> matched(PersonId who, const Json& criteria, const std::string& reason = {}) {
    auto request = parse_request(criteria.dump());
    if (!request) return request.error();
    auto run = SearchRun::start(view(), *request, viewer(who), reason);
    if (!run) return run;
    do {
      run->copy_open_exams(night.room.state(), 2);
      run->match_open_exams();
    } while (!run->has_copied_all());
    run->match_closed_exams(index);
    return run;
  }
  Json reply(PersonId who, const Json& criteria, const std::string& reason = {}) {
    const auto run = matched(who, criteria, reason);
    return run ? to_json(run->reply(view(), viewer(who)).results)
               : Json(errc_name(run.error().code));
  }
  static Texts orders_in(const Json& json) {
    Texts orders;
    for (const Json& row : json.at("exams"))
      orders.push_back(row.at("placer_order").get<std::string>());
    return orders;
  }
  Texts found(PersonId who, const Json& criteria, const std::string& reason = {}) {
    return orders_in(reply(who, criteria, reason));
  }
  Result<Exam> look_up(PersonId who, const std::string& typed) {
    const auto read = [&](ExamId exam) -> Result<ClosedRecord> {
      const auto at = std::ranges::find(night.archive, exam, &room::ArchivedExam::exam);
      if (at == night.archive.end()) return Error{Errc::unknown_exam, {}};
      return ClosedRecord{at->index, exam, at->bytes};
    };
    const ExamName name = exam_name(night.room.directory(), typed, viewer(who).only_hospital());
    const auto record = find_closed(name, index, read);
    return record ? closed_exam(night.room.state(), *record, viewer(who)) : record.error();
  }
  void forget_all_closed() {
    Forget forget;
    forget.exams = {night.archive.front().exam};
    forget.reason = "asked by the hospital";
    EXPECT_EQ(night.actor(p_auditor, Role::auditor, lyon).say(forget).code, Errc::ok);
  }

  static constexpr PersonId p_auditor = p_observer;
  static Directory with_auditor() {
    Directory directory = with_need_to_know();
    std::ranges::find(directory.people, p_auditor, &Person::id)->roles = set_of(Role::auditor);
    return directory;
  }

  Night night{with_auditor()};
  ListIndex index{night};
};

TEST(SearchWords, IgnoreCaseAccentsAndPunctuation) {
  EXPECT_EQ(words_of("Lætitia D’ÉON-Strauß"), (Texts{"laetitia", "d", "eon", "strauss"}));
  EXPECT_EQ(words_of("E\u0301LE\u0301ONORE  Nguyễn ŁUKASZ İpek"),
            (Texts{"eleonore", "nguyen", "lukasz", "ipek"}));
  EXPECT_EQ(words_of(std::string("a\xff"
                                 "b\0c",
                                 5)),
            (Texts{"a", "b", "c"}));
  EXPECT_EQ(words_of(" -^ "), Texts{});
}

TEST(Ranking, KeepsWhatAFullSortPutsFirst) {
  std::vector<Row> rows(500);
  for (std::size_t i = 0; i < rows.size(); ++i) {
    rows[i].exam = {i + 1};
    rows[i].turnaround_ms = static_cast<std::int64_t>(i * 37 % 11) - 1;  // ties, and unsigned exams
  }
  for (const std::int64_t sign : {1, -1}) {
    Ranking ranking({Column::turnaround, sign < 0}, 70, Directory{});
    std::vector<std::tuple<bool, std::int64_t, std::int64_t>> expected;
    for (const Row& row : rows) {
      ranking.add(row);
      expected.emplace_back(row.turnaround_ms < 0, sign * row.turnaround_ms,
                            -static_cast<std::int64_t>(row.exam.value));
    }
    std::sort(expected.begin(), expected.end());
    const std::vector<Ranked> first = ranking.take();
    ASSERT_EQ(first.size(), 70u);
    for (std::size_t i = 0; i < first.size(); ++i) {
      EXPECT_EQ(static_cast<std::int64_t>(first[i].position.exam.value), -std::get<2>(expected[i]));
    }
  }
}

TEST_F(Search, EachCriterionFindsOpenAndClosedExams) {
  close(order("1", "Le Gall", 1));
  const UtcTime between = night.room.state().utc();
  order("2", "LE GALL", 1);
  const std::string third =
      exam_number(night.room.directory(), order("3", "Legrand-D'Arc", 2, edouard));
  const std::pair<Json, Texts> cases[] = {
      {Json::object(), {"3", "2", "1"}},
      {{{"name", "zoe GAL"}}, {"2", "1"}},
      {{{"name", "legall"}}, {"2", "1"}},
      {{{"name", "leg"}}, {"3", "2", "1"}},
      {{{"name", "darc"}}, {"3"}},
      {{{"name", "ga"}}, {}},
      {{{"patient_number", " iP1 "}}, {"2", "1"}},
      {{{"patient_number", "Ip"}}, {}},
      {{{"birth_date", "1959-04-02"}}, {"3"}},
      {{{"birth_date", "01/04/1959"}}, {"2", "1"}},
      {{{"accession", "acc-1"}}, {"1"}},
      {{{"order", "2"}}, {"2"}},
      {{{"hospital", "Édouard"}}, {"3"}},
      {{{"reader", "Bruno"}}, {"1"}},
      {{{"from", between.value}}, {"3", "2"}},
      {{{"until", between.value}}, {"1"}},
      {{{"name", "gall"}, {"hospital", "edouard"}}, {}},
      {{{"birth_date", "1959"}}, {"3", "2", "1"}},
      {{{"birth_date", "1958"}}, {}},
      {{{"text", "le gall, Zoé"}}, {"2", "1"}},
      {{{"text", "le-gall"}}, {"2", "1"}},
      {{{"text", "ip2"}}, {"3"}},
      {{{"text", "ACC-1"}}, {"1"}},
      {{{"text", "2"}}, {"2"}},
      {{{"text", third}}, {"3"}},
      {{{"text", "zoe 2/4/59"}}, {"3"}},
      {{{"text", "leg 1 avril 1959"}}, {"2", "1"}},
      {{{"text", "legrand ACC-1"}}, {}},
      {{{"status", "open"}}, {"3", "2"}},
      {{{"status", "finished"}}, {"1"}},
      {{{"state", "closed, READY"}}, {"1"}},
      {{{"modality", "MR"}}, {}},
      {{{"modality", "mr,ct"}}, {"3", "2", "1"}},
      {{{"urgency", "p0"}}, {}},
      {{{"mine", true}}, {}},
  };
  for (const auto& [criteria, orders] : cases) {
    EXPECT_EQ(found(p_head, criteria), orders) << criteria;
    Json counted = criteria;
    counted.update({{"count", true}, {"size", 1}});
    EXPECT_EQ(reply(p_head, counted)["total"], orders.size()) << criteria;
  }
  EXPECT_EQ(found(p_bruno, {{"mine", true}}), Texts{"1"});
  EXPECT_EQ(found(p_requester, {{"hospital", "edouard"}}), Texts{});
}

TEST_F(Search, SortingOrdersOpenAndClosedExamsTogetherAcrossPages) {
  close(order("1", "Émile", 4));
  order("2", "Zola", 1);
  close(order("3", "abel", 3));
  order("4", "Durand", 2, edouard);
  order("5", "Du Val", 5);
  const std::pair<const char*, Texts> cases[] = {
      {"patient", {"3", "5", "4", "1", "2"}},     {"-patient", {"2", "1", "4", "5", "3"}},
      {"birth_date", {"2", "4", "3", "1", "5"}},  {"-patient_number", {"5", "1", "3", "4", "2"}},
      {"received_at", {"1", "2", "3", "4", "5"}}, {"-accession", {"5", "4", "3", "2", "1"}},
      {"-state", {"3", "1", "5", "4", "2"}},      {"hospital", {"4", "5", "3", "2", "1"}},
      {"reader", {"3", "1", "5", "4", "2"}},      {"-reader", {"3", "1", "5", "4", "2"}}};
  for (const auto& [sort, expected] : cases) {
    Texts all;
    Json criteria = {{"sort", sort}, {"size", 2}, {"page", ""}};
    do {
      const Json page = reply(p_head, criteria);
      for (const std::string& number : orders_in(page)) all.push_back(number);
      criteria["page"] = page["next"];
    } while (criteria["page"] != "");
    EXPECT_EQ(all, expected) << sort;
    EXPECT_EQ(found(p_head, {{"sort", sort}, {"offset", 4}}), Texts{expected.back()}) << sort;
  }
  EXPECT_EQ(found(p_head, {{"offset", 5}}), Texts{});
}

TEST_F(Search, AnExamThatClosesDuringASearchIsListedOnce) {
  const ExamId exam = order("1", "Roux", 1);
  auto run = SearchRun::start(view(), *parse_request(R"({"count": true})"), viewer(p_head), {});
  close(exam);
  run->copy_open_exams(night.room.state(), 10);
  run->match_open_exams();
  run->match_closed_exams(index);
  const Json json = to_json(run->reply(view(), viewer(p_head)).results);
  EXPECT_EQ(orders_in(json), Texts{"1"});
  EXPECT_EQ(json["total"], 1);
}

TEST_F(Search, AnUnfilteredListCopiesOnlyTheExamsOfItsPage) {
  for (int i = 0; i < 10; ++i) order(std::to_string(i), "Roux", 1);
  auto run = SearchRun::start(view(), *parse_request(R"({"size": 2})"), viewer(p_head), {});
  run->copy_open_exams(night.room.state(), 3);
  EXPECT_TRUE(run->has_copied_all());
}

TEST_F(Search, PagesNeitherRepeatNorSkipWhileExamsArriveAndClose) {
  const ExamId oldest = order("1", "Roux", 1);
  for (const char* number : {"2", "3", "4"}) order(number, "Roux", 2);
  const Json first = reply(p_head, {{"size", 2}});
  EXPECT_EQ(orders_in(first), (Texts{"4", "3"}));
  order("5", "Roux", 2);
  close(oldest);
  const Json second = reply(p_head, {{"size", 2}, {"page", first["next"]}});
  EXPECT_EQ(orders_in(second), (Texts{"2", "1"}));
  EXPECT_EQ(second["next"], "");
}

TEST_F(Search, BadCriteriaAreRefused) {
  const Json cases[] = {Json::array(),
                        {{"nom", "x"}},
                        {{"name", 3}},
                        {{"name", "--"}},
                        {{"name", std::string(201, 'a')}},
                        {{"name", "a b c d e f g h i"}},
                        {{"birth_date", "1959-02-30"}},
                        {{"hospital", "nowhere"}},
                        {{"reader", "nobody"}},
                        {{"size", 0}},
                        {{"size", 201}},
                        {{"page", "2"}},
                        {{"page", "5.5"}, {"sort", "state"}},
                        {{"page", "5.5"}, {"count", true}},
                        {{"page", "5.5"}, {"offset", 1}},
                        {{"page", "10001"}, {"sort", "state"}},
                        {{"offset", 10'001}},
                        {{"sort", "name"}},
                        {{"urgency", "p1,p4"}},
                        {{"modality", ","}},
                        {{"status", "closed"}},
                        {{"mine", "yes"}},
                        {{"text", "--"}},
                        {{"from", "yesterday"}},
                        {{"from", 5}, {"until", 5}},
                        {{"exam", "1"}, {"name", "x"}}};
  for (const Json& criteria : cases) EXPECT_EQ(reply(p_head, criteria), "bad_value") << criteria;
}

TEST_F(Search, TheReplyIsTheSameWhetherOrNotAHiddenPatientExists) {
  close(order("1", "Hidden", 1));
  order("2", "Hidden", 1);
  for (const PersonId who : {p_anne, p_requester_edouard, p_support, p_admin}) {
    EXPECT_EQ(reply(who, {{"name", "hidden"}, {"size", 1}}),
              reply(who, {{"name", "absent"}, {"size", 1}}));
    EXPECT_EQ(reply(who, {{"patient_number", "Ip1"}}), reply(who, {{"patient_number", "Ip9"}}));
    EXPECT_EQ(reply(who, {{"birth_date", "19590401"}}), reply(who, {{"birth_date", "19590409"}}));
    for (const char* text : {"hidden", "Ip1", "01/04/1959", "hidden ACC-1"}) {
      EXPECT_EQ(reply(who, {{"text", text}, {"count", true}, {"size", 1}}),
                reply(who, {{"text", "absent"}, {"count", true}, {"size", 1}}));
    }
    EXPECT_EQ(reply(who, Json::object()).dump().find("Hidden"), std::string::npos);
  }
  EXPECT_EQ(reply(p_support, {{"name", "hidden"}}), "unauthorised");
  EXPECT_EQ(reply(p_support, {{"sort", "patient"}}), "unauthorised");
  EXPECT_EQ(reply(p_anne, {{"sort", "birth_date"}, {"count", true}})["total"], 0);
  for (const PersonId who : {p_anne, p_support}) {
    EXPECT_EQ(found(who, {{"text", "ACC-1"}}), Texts{"1"});
  }
  EXPECT_EQ(found(p_support, {{"accession", "ACC-1"}}), Texts{"1"});
  EXPECT_EQ(found(p_requester_edouard, {{"accession", "ACC-1"}}), Texts{});
}

TEST_F(Search, AReaderFindsOwnExamsAndPriorsAndOthersWithAReason) {
  close(order("1", "Roux", 1));
  close(order("2", "Roux", 2));
  const std::string number =
      exam_number(night.room.directory(), give_to(p_anne, order("3", "Roux", 1)));
  EXPECT_EQ(found(p_anne, {{"name", "roux"}}), (Texts{"3", "1"}));
  EXPECT_EQ(found(p_anne, {{"priors_of", number}}), Texts{"1"});
  EXPECT_EQ(found(p_anne, {{"name", "roux"}}, "opinion"), (Texts{"3", "2", "1"}));
  EXPECT_EQ(found(p_anne, {{"name", "roux"}}, "  "), (Texts{"3", "1"}));
  EXPECT_EQ(found(p_bruno, {{"name", "roux"}}), (Texts{"2", "1"}));
  EXPECT_EQ(reply(p_lea, {{"priors_of", number}}), "reason_required");
  const auto run = matched(p_anne, Json::object());
  const SearchReply all = run->reply(view(), viewer(p_anne));
  EXPECT_EQ(all.results.exams.at(1).withheld, replies::Withheld::reason_required);
  EXPECT_EQ(all.shown.size(), 2u) << "only the rows with a patient are recorded";
}

TEST_F(Search, APriorUnderAFormerNumberIsListedWithItsCaveatAndOpensOnlyWithAReason) {
  close(order("1", "Roux", 1));
  close(order("2", "Roux", 2));
  close(order("4", "Blanc", 4, timone, "Ip2^^^H^PI"));  // had the same temporary number
  const ExamId exam = give_to(p_anne, order("3", "Roux", 1, timone, "Ip2^^^H^PI"));
  const std::string number = exam_number(night.room.directory(), exam);
  const auto run = matched(p_anne, {{"priors_of", number}});
  const auto rows = run->reply(view(), viewer(p_anne)).results.exams;
  ASSERT_EQ(rows.size(), 2u);
  EXPECT_EQ(rows[0].withheld, replies::Withheld::reason_required);
  EXPECT_TRUE(rows[0].uncertain) << "it has another birth date";
  EXPECT_FALSE(rows[1].uncertain);
  EXPECT_EQ(found(p_anne, {{"priors_of", number}, {"name", "roux"}}), Texts{"1"});
}

TEST_F(Search, ARowIsDroppedIfItIsErasedOrAccessEndsBeforeTheReply) {
  close(order("1", "Roux", 1));
  order("2", "Roux", 1);
  const auto run = matched(p_head, {{"name", "roux"}});
  EXPECT_EQ(orders_in(to_json(run->reply(view(), viewer(p_support)).results)), Texts{});
  const auto quick = matched(p_head, {{"text", "roux"}});
  EXPECT_EQ(orders_in(to_json(quick->reply(view(), viewer(p_support)).results)), Texts{});
  forget_all_closed();
  EXPECT_EQ(orders_in(to_json(run->reply(view(), viewer(p_head)).results)), Texts{"2"});
}

TEST_F(Search, AnIncompleteIndexIsReported) {
  index.read = {1, 4};
  const Json json = reply(p_head, Json::object());
  EXPECT_EQ(json["complete"], false);
  EXPECT_EQ(json["indexed_percent"], 25);
  EXPECT_EQ(look_up(p_head, "ORD-7").error().code, Errc::busy);
}

TEST_F(Search, AnExamIsFoundByTheNumberThatItHadInALocalRoom) {
  const ExamId exam = close(order("ORD-1", "Roux", 1));
  const ExamId local = make_exam_id(marseille, local_sequence_bit | 40'000);
  Exam joined;
  ASSERT_TRUE(room::from_canonical(night.archive.front().bytes, joined));
  joined.local.numbers = {local};
  night.archive.front().bytes = room::canonical_bytes(joined);
  const std::string number = exam_number(night.room.directory(), local);
  EXPECT_EQ(found(p_head, {{"text", number}}), Texts{"ORD-1"});
  EXPECT_EQ(look_up(p_requester, number).value().id, exam);
  EXPECT_EQ(look_up(p_requester_edouard, number).error().code, Errc::unknown_exam);
}

TEST_F(Search, AClosedExamIsReadByEitherNumberUntilItIsErased) {
  const ExamId exam = close(order("ORD-1", "Roux", 1));
  const Texts names = {exam_number(night.room.directory(), exam), "ORD-1"};
  for (const std::string& name : names) {
    EXPECT_EQ(look_up(p_requester, name)->reports.at(0).text, "normal");
    EXPECT_EQ(look_up(p_requester_edouard, name).error().code, Errc::unknown_exam);
  }
  const room::ArchivedExam& record = night.archive.front();
  const ClosedRecord blank{record.index, exam, room::blank_of(record.bytes)};
  EXPECT_EQ(closed_exam(night.room.state(), blank, viewer(p_head)).error().code, Errc::corrupt);
  forget_all_closed();
  EXPECT_EQ(closed_exam(night.room.state(), blank, viewer(p_head)).error().code, Errc::erased);
  for (const std::string& name : names) {
    EXPECT_EQ(look_up(p_requester, name).error().code, Errc::erased);
    EXPECT_EQ(look_up(p_requester_edouard, name).error().code, Errc::unknown_exam);
  }
}

}  // namespace
}  // namespace vigie::search::test
