#include "tests/nodes/hospital/identities/story.hpp"

#include <algorithm>
#include <cstddef>
#include <initializer_list>
#include <random>
#include <utility>

namespace vigie::identities {
namespace {

class Dice {
 public:
  explicit Dice(std::uint64_t seed) : engine_(seed) {}
  std::size_t below(std::size_t count) { return engine_() % count; }
  bool one_in(std::size_t count) { return below(count) == 0; }
  template <class T>
  T among(std::initializer_list<T> all) {
    return all.begin()[below(all.size())];
  }

 private:
  std::mt19937_64 engine_;
};

enum class History : std::uint8_t { plain, admitted, named, corrected, identified, merged, chain };
constexpr const char* history_titles[] = {"a patient",
                                          "a patient admitted with both numbers",
                                          "an unknown patient who is named later",
                                          "a patient whose identity is corrected",
                                          "an unknown patient who is merged into a record",
                                          "a patient with two records",
                                          "a patient with three records"};
constexpr std::uint64_t history_count = 7, fact_route_count = 10;

Mention unidentified(Mention patient) {
  patient.family = "INCONNU";
  patient.given = "X";
  patient.born = "19000101";
  patient.ins.clear();
  return patient;
}

Mention renumbered(Mention patient, const char* number) {
  patient.number = number;
  patient.ins.clear();
  return patient;
}

class Author {
 public:
  explicit Author(std::uint64_t seed)
      : dice_(~seed),
        history_(static_cast<History>(seed % history_count)),
        fact_route_(static_cast<Route>(static_cast<std::uint64_t>(Route::allergy_by_adt) +
                                       seed % fact_route_count)),
        patient_(generate_patient(seed, 1)) {
    story_.title = history_titles[seed % history_count];
  }

  Story write() {
    records_ = former_records();
    records_.push_back(patient_);
    add_history();
    add_own(order_route()).order = own_order;
    add_fact();
    // Five messages have 120 permutations.
    if (dice_.one_in(history_ == History::chain ? 16 : story_.messages.size() - 1)) add_other();
    story_.progress = dice_.among({Progress::requested, Progress::protocolled});
    if (is_result() && dice_.one_in(2)) story_.progress = Progress::reported;
    for (Message& message : story_.messages) choose_optional_parts(message);
    std::ranges::stable_sort(story_.messages, {}, &Message::minute);
    return story_;
  }

 private:
  bool is_result() const {
    return fact_route_ == Route::positive_result || fact_route_ == Route::negative_result;
  }
  Route order_route() {
    return dice_.among({Route::hl7_order, Route::hl7_order, Route::client_order, Route::call});
  }

  void choose_optional_parts(Message& message) {
    message.has_event = dice_.one_in(2);
    message.has_bare_visit = dice_.one_in(2);
    if (dice_.one_in(3)) message.patient.account.clear();
    // as_sent() has done this for the other routes.
    if (!is_order(message.route) && !is_fact(message.route) && dice_.one_in(2))
      message.patient.stay.clear();
  }

  std::vector<Mention> former_records() {
    const Mention first = renumbered(patient_, "8801");
    switch (history_) {
      case History::named:
        return {unidentified(patient_)};
      case History::corrected:
        return {mistyped()};
      case History::identified:
        return {unidentified(first)};
      case History::merged:
        return {first};
      case History::chain:
        return {dice_.one_in(2) ? unidentified(first) : first, renumbered(patient_, "9902")};
      default:
        return {};
    }
  }

  Mention mistyped() {
    Mention wrong = patient_;
    wrong.ins.clear();
    if (dice_.one_in(2)) {
      wrong.family = "KERBRAT";
    } else {
      wrong.born.replace(6, 2, "28");
    }
    return wrong;
  }

  void add_history() {
    if (history_ == History::admitted) story_.messages.push_back({Route::admission, patient_});
    for (std::size_t i = 1; i < records_.size(); ++i) {
      Message change{Route::correction, records_[i]};
      change.minute = 15 * static_cast<int>(i);
      if (records_[i - 1].number != records_[i].number) {
        change.route = Route::merge;
        change.merged = records_[i - 1].number;
      }
      if (dice_.one_in(2)) change.patient.ins.clear();
      story_.messages.push_back(change);
    }
  }

  /// Leaves out what the route cannot carry, and some of the rest.
  Mention as_sent(Route route, Mention patient) {
    if (is_imaging(route)) return as_in_dicom(patient);
    const bool is_named = patient.family != "INCONNU";
    const bool is_call = route == Route::call || route == Route::allergy_by_call;
    if (is_call || route == Route::client_order || route == Route::allergy_by_client) {
      patient.ins = patient.stay = patient.account = "";
      if (is_named && dice_.one_in(is_call ? 2 : 4)) patient.number.clear();
      return dice_.one_in(2) ? as_in_dicom(patient) : patient;
    }
    if (dice_.one_in(is_named ? 2 : 4)) patient.stay.clear();
    if (!patient.ins.empty() && !dice_.one_in(4))
      (dice_.one_in(2) ? patient.ins : patient.number).clear();
    if (is_named && is_fact(route) && route != Route::allergy_by_order && dice_.one_in(5))
      patient.family = patient.given = patient.born = patient.sex = "";
    return patient;
  }

  Message& add_own(Route route) {
    const std::size_t record = dice_.below(records_.size());
    Message message{route, as_sent(route, records_[record])};
    message.minute = static_cast<int>(15 * record + 1 + dice_.below(10));
    return story_.messages.emplace_back(message);
  }

  void add_fact() {
    using enum Reference;
    const bool is_written = story_.order(own_order)->route != Route::call;
    const bool is_hl7 = story_.order(own_order)->route == Route::hl7_order;
    Message& fact = add_own(fact_route_);
    fact.order = other_order + 1;
    if (is_written && is_result())
      fact.reference = dice_.among({accession, uid, placer, is_hl7 ? filler : placer});
    if (is_written && fact.route == Route::study)
      fact.reference = dice_.among({none, accession, uid});
    if (fact.reference != none) fact.order = own_order;
    // A laboratory may keep an identity that the admissions office has since changed.
    if (fact.route >= Route::high_creatinine && dice_.one_in(2)) fact.minute = 50;
  }

  Mention other_patient() {
    Mention other = patient_;
    const Mention numbers = generate_patient(0, 2);
    other.number = numbers.number;
    other.ins = numbers.ins;
    other.stay = numbers.stay;
    other.account = numbers.account;
    const std::size_t kind = dice_.below(4);
    if (kind == 0) {
      story_.title += ", and a twin";
      other.given = "Dominique";
    } else if (kind == 1) {
      story_.title += ", and another hospital's patient with that number";
      other.number = records_[dice_.below(records_.size())].number;
      other.is_elsewhere = true;
    } else if (kind == 2 && records_[0].family == "INCONNU") {
      story_.title += ", and another unknown patient";
      other = unidentified(other);
    } else if (kind == 2 && records_.size() == 1 && !story_.fact().patient.family.empty()) {
      story_.title += ", and a stranger who was given that number by mistake";
      other = {patient_.number, "", "ZIEGLER", "Camille", "19910817", other.sex, other.stay};
    } else {
      story_.title += ", and a namesake";
      other.number = "58642";  // the next number would be taken for a typing error
    }
    return other;
  }

  void add_other() {
    const Route route = order_route();
    const Mention other = as_sent(route, other_patient());
    Message& fact = story_.messages.back();
    // Nothing tells a misfiled study from the exam's own if a namesake's order has no number.
    const bool can_tell = !other.number.empty() || as_in_dicom(other).given != fact.patient.given;
    const bool is_misfiled = can_tell && fact.reference == Reference::accession &&
                             route != Route::call && !other.is_elsewhere && dice_.one_in(2);
    if (is_misfiled) fact.order = other_order;
    story_.messages.push_back({route, other, other_order, Reference::none, 12});
  }

  Dice dice_;
  History history_;
  Route fact_route_;
  Mention patient_;
  std::vector<Mention> records_;  ///< the patient's successive identities
  Story story_;
};

std::string ascii_capitals(std::string name) {
  for (const char* accented : {"é", "è", "ë"}) {
    while (name.find(accented) != std::string::npos) name.replace(name.find(accented), 2, "e");
  }
  for (char& c : name) {
    if (c == '-' || c == '\'') c = ' ';
    if (c >= 'a' && c <= 'z') c = static_cast<char>(c - 'a' + 'A');
  }
  return name;
}

}  // namespace

const Message& Story::fact() const {
  return *std::ranges::find_if(messages, is_fact, &Message::route);
}

const Message* Story::order(int number) const {
  for (const Message& message : messages) {
    if (is_order(message.route) && message.order == number) return &message;
  }
  return nullptr;
}

Story generate_story(std::uint64_t seed) { return Author(seed).write(); }

Mention generate_patient(std::uint64_t seed, int index) {
  Dice dice(seed);
  const bool is_woman = dice.one_in(2);
  const std::int64_t national = (is_woman ? 2'620'399'000'000 : 1'620'399'000'000) + index;
  return {std::to_string(41000 + index),
          std::to_string(100 * national + 97 - national % 97),
          dice.among({"Lefèvre", "N'Diaye", "Le Goff", "Perrin-Vidal"}),
          is_woman ? dice.among({"Hélène", "Anne-Laure"}) : dice.among({"Joël", "Jean-Rémi"}),
          dice.among({"19620304", "19471121", "19750101"}),
          is_woman ? "F" : "M",
          "V" + std::to_string(500 + index),
          false,
          "S" + std::to_string(900 + index)};
}

Mention as_in_dicom(Mention patient) {
  patient.family = ascii_capitals(patient.family);
  patient.given = ascii_capitals(patient.given);
  patient.ins = patient.stay = patient.account = "";
  return patient;
}

std::string describe(const Message& message) {
  constexpr const char* routes[] = {"HL7 order",
                                    "client order",
                                    "phoned request",
                                    "ADT^A04",
                                    "ADT^A08",
                                    "ADT^A40",
                                    "allergy in ADT^A60",
                                    "allergy in another HL7 order",
                                    "allergy in another client order",
                                    "allergy in another call",
                                    "high creatinine",
                                    "normal creatinine",
                                    "positive AI result",
                                    "negative AI result",
                                    "study",
                                    "prior"};
  constexpr const char* references[] = {"", "accession number", "UID", "placer number",
                                        "filler number"};
  std::string text = routes[static_cast<std::size_t>(message.route)];
  const auto add = [&](const char* label, const std::string& value) {
    if (!value.empty()) text += label + value;
  };
  add(" with the ", references[static_cast<std::size_t>(message.reference)]);
  if (is_order(message.route) || message.reference != Reference::none)
    add(" of exam ", std::to_string(message.order));
  text += ", written at minute " + std::to_string(message.minute) + ":";
  const Mention& patient = message.patient;
  for (const std::string& part : {patient.family, patient.given, patient.born}) add(" ", part);
  add(" number=", patient.number);
  add(" ins=", patient.ins);
  add(" stay=", patient.stay);
  add(" account=", patient.account);
  add(" retires=", message.merged);
  return text + (patient.is_elsewhere ? " (other hospital)" : "");
}

}  // namespace vigie::identities
