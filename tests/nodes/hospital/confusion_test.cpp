// Any messages in any order, of patients and procedures that have few numbers for all: whatever
// comes, nothing that is said of one reaches another.
#include <array>
#include <cstdlib>
#include <map>
#include <random>
#include <set>

#include "tests/nodes/hospital/hospital_line.hpp"

namespace vigie::orders {
namespace {

/// What a hospital says in every message of which procedure it means. The rest it says or not.
enum class Habit { fillers, accessions, words };

class Confusion {
 public:
  explicit Confusion(std::uint64_t seed) : random_(seed), habit_(static_cast<Habit>(below(3))) {
    const bool has_one_code = below(2) == 0;  // for all that its scanner does
    for (std::size_t i = 0; i < all_.size(); ++i) {
      Procedure& p = all_[i];
      const std::string number = std::to_string(i);
      p.patient = i % people.size();
      p.placer = std::to_string(i / people.size() / 2);
      p.filler = number;  // the first ones are placer numbers, too
      p.accession = "ACC" + (habit_ == Habit::fillers ? people[p.patient].given : number);
      const bool is_first = i / people.size() % 2 == 0;
      p.code = has_one_code ? "SCAN" : is_first ? "TDMC" : "TDMT";
      p.words = is_first ? "SCANNER CRANE" : "SCANNER THORAX";
    }
  }

  /// @return what is wrong, with all that led to it; empty: nothing.
  std::string run(int messages) {
    for (int i = 0; i < messages && problem_.empty() && !::testing::Test::HasFailure(); ++i) {
      work();
      step();
    }
    const bool is_good = problem_.empty() && !::testing::Test::HasFailure();
    return is_good ? std::string() : problem_ + "\n" + log_;
  }

 private:
  struct Person {
    std::string number, given;
  };
  struct Procedure {
    std::size_t patient = 0;
    std::string placer, filler, accession, code, words;
  };
  inline static const std::array<Person, 4> people = {
      {{"1001", "Léa"}, {"2002", "Noé"}, {"3003", "Ana"}, {"", "Tom"}}};
  using Tags = std::set<std::string>;

  std::size_t below(std::size_t n) { return random_() % n; }

  void step() {
    const std::size_t i = below(all_.size());
    const Person& who = people[all_[i].patient];
    // Family names are corrected, first names say who it is.
    const std::string family = below(2) == 0 ? "AUBIN" : "ROUX";
    const std::string patient = pid(who.number, who.given, who.number.empty() ? "PETIT" : family);
    if (!who.number.empty() && below(8) == 0) return send("ADT^A08^ADT_A01", patient, {});
    const std::size_t beside = i / people.size() % 2 == 0 ? i + people.size() : i - people.size();
    // Who tells procedures apart by their words alone asks for all of an order at once, and for
    // all of it again after a cancel.
    const std::size_t order = std::min(i, beside);
    const bool is_order = habit_ == Habit::words && ordered_.insert(order).second;
    const bool are_two = is_order || below(4) == 0;
    const bool is_full = habit_ == Habit::words || (habit_ == Habit::accessions && are_two);
    const std::string first = is_order ? "NW" : control();
    const std::string second = is_order || below(2) == 0 ? first : control();
    if (is_cancel(first) || (are_two && is_cancel(second))) ordered_.erase(order);
    std::string groups = group(first, i, is_full);
    if (are_two) groups += group(second, beside, is_full);
    send("ORM^O01^ORM_O01", patient + groups, are_two ? Tags{tag(i), tag(beside)} : Tags{tag(i)},
         are_two && first != second);
  }

  std::string control() {
    static constexpr const char* all[] = {"NW", "NW",    "NW",    "XO",    "XO",
                                          "CA", "SC^IP", "SC^CM", "XO^CM", "SC^CA"};
    return all[below(std::size(all))];
  }

  static bool is_cancel(const std::string& control) { return control.find("CA") != control.npos; }

  static std::string tag(std::size_t i) { return "P" + std::to_string(i); }

  std::string group(const std::string& control, std::size_t i, bool is_full) {
    const Procedure& p = all_[i];
    const bool is_filled = habit_ == Habit::fillers;
    const std::string words[] = {p.code + "^" + p.words, p.code, "",
                                 p.code + "^" + p.words + " INJECTE"};
    const std::string& procedure = words[is_full ? 0 : below(std::size(words))];
    const bool has_accession = habit_ == Habit::accessions || (is_filled && below(2) == 0);
    return orc(control, is_filled && below(5) == 0 ? "" : p.placer, is_filled ? p.filler : "",
               procedure, has_accession ? p.accession : "") +
           "OBX|1|NM|" + tag(i) + "^" + tag(i) + "^L||1\r";
  }

  /// @param meant The procedures that the message is about.
  /// @param is_mixed It asks and tells: what it tells is of what was there before.
  void send(const std::string& type, const std::string& segments, const Tags& meant,
            bool is_mixed = false) {
    const std::string message = "MSH|^~\\&|RIS|TIMONE|VIGIE|GARDE|20260314210000||" + type + "|M" +
                                std::to_string(++sent_) + "|P|2.5.1\r" + segments;
    log_ += message + "\n";
    const int before = sent_;
    if (below(6) == 0) {  // by another door, once this one has looked
      hospital_.meanwhile = [this] {
        log_ += "meanwhile ";
        step();
      };
    }
    const auto known = hospital_.exams();
    const hl7::Answer answer = hospital_.take(message);
    const auto* refusal = std::get_if<hl7::Refusal>(&answer);
    log_ += (refusal != nullptr ? "refused: " + refusal->text : "taken") + "\n";
    hospital_.meanwhile = {};
    const bool is_alone = before == sent_;
    judge(known, is_alone ? &meant : nullptr);
    if (!is_alone || is_mixed || below(3) > 0 || !problem_.empty()) return;
    const std::string is = describe_exams();
    (void)hospital_.take(message);
    const std::string becomes = describe_exams();
    if (is != becomes) problem_ = "sent again it changes\n" + is + "to\n" + becomes;
  }

  /// The guard does its work meanwhile.
  void work() {
    Night& night = hospital_.night;
    const auto exams = hospital_.exams();
    if (exams.empty()) return;
    const Exam& exam = exams[below(exams.size())];
    room::test::Actor& anne = night.read(room::test::p_anne);
    if (below(2) == 0) anne.free();
    if (exam.state == ExamState::requested && below(2) == 0) night.accepted(exam.id);
    if (exam.state == ExamState::protocolled && below(2) == 0) night.complete(exam.id);
    if (exam.state == ExamState::offered && anne.accept_offer(exam.id).code == Errc::ok) {
      anne.sign(exam.id, exam.id.value);
    }
    if (exam.state == ExamState::validated) night.acknowledge(exam.id);
    if (below(40) == 0) night.wait(13_h);
    log_ += "exam " + describe_exam(exam);
  }

  /// Whose and of which procedure an exam is stays so; what ends or is done is what was named.
  /// @param meant nullptr: several messages came at once.
  void judge(const std::vector<Exam>& before, const Tags* meant) {
    for (const Exam& exam : hospital_.exams()) {
      const std::string patient = Hospital::patient_of(exam);
      const Tags tags = tags_of(exam);
      const bool is_theirs = std::all_of(tags.begin(), tags.end(), [&](const std::string& one) {
        return people[all_[std::stoul(one.substr(1))].patient].given == patient;
      });
      if (!is_theirs || patients_.emplace(exam.id, patient).first->second != patient) {
        problem_ += "another patient's: " + describe_exam(exam);
      }
      if (tags.size() > 1) problem_ += "two procedures in one exam: " + describe_exam(exam);
      const auto old = std::find_if(before.begin(), before.end(),
                                    [&](const Exam& other) { return other.id == exam.id; });
      const bool is_touched = old != before.end() && (has_ended(exam) != has_ended(*old) ||
                                                      has_images(exam) != has_images(*old));
      if (meant && is_touched && std::none_of(tags.begin(), tags.end(), [&](const auto& one) {
            return meant->contains(one);
          })) {
        problem_ += "nobody named it: " + describe_exam(exam);
      }
    }
  }
  static bool has_ended(const Exam& exam) {
    return exam.state == ExamState::cancelled || has(exam.flags, ExamFlag::cancel_asked);
  }
  static bool has_images(const Exam& exam) {
    return exam.request.images_complete || exam.state == ExamState::acquiring;
  }

  static Tags tags_of(const Exam& exam) {
    Tags tags;
    for (const auto& item : hl7::unsealed(exam.request.sealed).context) {
      if (item.code == "observation") tags.insert(item.label);
    }
    return tags;
  }
  static std::string describe_exam(const Exam& exam) {
    std::string all = std::to_string(exam.id.value & 0xffff) + " " + Hospital::patient_of(exam) +
                      " " + exam.request.key.authority + "/" + exam.request.key.number + " " +
                      std::string(name_of(exam.state)) + " " + exam.request.procedure;
    for (const std::string& one : tags_of(exam)) all += " " + one;
    for (const std::string& one : exam.request.accessions) all += " " + one;
    return all + "\n";
  }
  /// All of the room that a hospital's message can change.
  std::string describe_exams() const {
    std::string all;
    for (const Exam& exam : hospital_.exams()) {
      all += std::to_string(static_cast<std::uint32_t>(exam.flags)) + " " +
             std::string(name_of(exam.urgency)) + " " + std::to_string(exam.tasks.size()) + " " +
             std::to_string(std::hash<std::string>()(exam.request.sealed) % 1000) + " " +
             describe_exam(exam);
    }
    return all;
  }

  std::mt19937_64 random_;
  Habit habit_;
  std::array<Procedure, 24> all_;
  std::set<std::size_t> ordered_;  ///< of Habit::words, by the first procedure
  Hospital hospital_;
  int sent_ = 0;
  std::map<ExamId, std::string> patients_;
  std::string log_, problem_;
};

#ifdef VIGIE_SANITIZED
constexpr int default_seeds = 50;  // a second each
#else
constexpr int default_seeds = 400;
#endif

TEST(Confusion, NothingReachesAnotherPatientOrProcedure) {
  const char* wanted = std::getenv("VIGIE_CONFUSION_SEEDS");
  const int seeds = wanted ? std::stoi(wanted) : default_seeds;
  constexpr int shown_max = 5;
  std::string problems;
  int found = 0;
  for (int seed = 1; seed <= seeds && found < shown_max && !HasFailure(); ++seed) {
    const std::string problem = Confusion(static_cast<std::uint64_t>(seed)).run(40);
    if (problem.empty()) continue;
    problems += "seed " + std::to_string(seed) + ": " + problem + "\n";
    ++found;
  }
  EXPECT_TRUE(problems.empty()) << problems;
}

}  // namespace
}  // namespace vigie::orders
