#include "nodes/vigie/console/rest.hpp"

#include <charconv>
#include <iterator>

#include "messages/types/exam_number.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/text_input.hpp"
#include "nodes/vigie/text/shifts.hpp"

namespace vigie::cli {

std::string Rest::word() {
  std::string next;
  in_ >> next;
  return next;
}

std::string Rest::line() {
  std::string all;
  std::getline(in_ >> std::ws, all, '\0');  // a typed line can hold a word processor's line break
  return all;
}

std::string Rest::phone() {
  std::string number;
  while (in_ >> std::ws && in_.peek() != std::istringstream::traits_type::eof()) {
    const auto before = in_.tellg();
    const std::string piece = word();
    if (piece.find_first_not_of("0123456789+.-") != std::string::npos) {
      in_.seekg(before);
      break;
    }
    number += piece;
  }
  if (number.size() < 4) complain("il manque le téléphone de qui appelle");
  return number;
}

ExamId Rest::exam() {
  const std::string typed = word();
  const auto id = typed_exam_number(*place_.directory, typed);
  if (!id) {
    complain(typed.empty() ? "il manque le numéro de l'examen"
                           : "pas un numéro d'examen : " + typed);
  }
  return id ? *id : ExamId{};
}

std::string Rest::reason() {
  std::string text = line();
  if (text.empty()) complain("il manque le motif");
  return text;
}

std::vector<std::string> Rest::words_ahead() {
  const std::string left = line();
  in_.clear();
  in_.str(left);
  std::istringstream all(left);
  return {std::istream_iterator<std::string>(all), {}};
}

PersonId Rest::take(const Name& name) {
  for (std::size_t i = 0; i < name.words; ++i) word();
  const auto found = person_in(*place_.directory, name.text);
  if (!found) complain(found.error().what);
  return found ? *found : PersonId{};
}

PersonId Rest::person() { return take(name_in(*place_.directory, words_ahead())); }

bool Rest::skip(char mark) {
  if ((in_ >> std::ws).peek() != mark) return false;
  in_.get();
  return true;
}

SiteId Rest::site() {
  const std::string typed = word();
  if (const Site* exact = place_.directory->site_named(typed)) return exact->id;
  std::string names;
  for (const Site& site : place_.directory->sites) {
    for (const std::string* name : {&site.name, &site.display_name, &site.code}) {
      if (!name->empty() && slug(*name) == slug(typed)) return site.id;
    }
    names += (names.empty() ? "" : ", ") + site.name;
  }
  complain("centre inconnu : " + typed + " ; les centres sont " + names);
  return {};
}

std::uint16_t Rest::number() {
  const std::string typed = word();
  std::uint16_t found = 0;
  const char* end = typed.data() + typed.size();
  const auto read = std::from_chars(typed.data(), end, found);
  const bool whole = !typed.empty() && read.ec == std::errc{} && read.ptr == end;
  if (!whole) complain("un nombre, pas : " + typed);
  return found;
}

bool Rest::is_degraded() {
  const std::string typed = word();
  const bool known = typed == "normal" || typed == "degrade";
  if (!known) complain("normal ou degrade, pas : " + typed);
  return typed == "degrade";
}

std::string Rest::protocol(const std::string& typed) const {
  const Protocol* found = protocol_named(*place_.directory, typed);
  return found ? found->code : typed;
}

const Establishment* Rest::establishment() {
  const std::string typed = word();
  for (const Establishment& e : place_.directory->establishments) {
    if (std::to_string(e.id.value) == typed || slug(e.name) == slug(typed)) return &e;
  }
  complain("établissement inconnu : " + typed);
  return nullptr;
}

Shift Rest::shift() {
  const Name typed = name_and_time_in(*place_.directory, words_ahead());
  const std::string& when = typed.when;
  const PersonId person = take(typed);
  if (!person) return {};
  std::vector<Shift> found;
  std::string all;
  for (const Shift& s : roster_) {
    if (s.person != person || s.until <= utc_now()) continue;
    const std::string zone = zone_of(place_, s), start = clock_text(s.from, zone);
    const auto named_day = hours_in(when, "00:00-00:00", {}, zone);
    const bool is_that_day =
        !when.empty() && named_day && named_day->from <= s.from && s.from < named_day->until;
    if (!is_that_day && !start.contains(when)) continue;
    found.push_back(s);
    all +=
        (all.empty() ? "" : ", ") + place_.site(s.site) + ' ' + hours_text(s.from, s.until, zone);
  }
  if (found.size() == 1) return found.front();
  const std::string name = place_.person(person);
  if (found.empty()) {
    complain("rien au tableau pour " + name + (when.empty() ? "" : ", " + when));
  } else {
    complain("plusieurs gardes de " + name + " : " + all + " ; laquelle ? " + typed.text + '@' +
             day_of(found.front().from, zone_of(place_, found.front())));
  }
  return {};
}

void Rest::hours(Shift& shift) {
  const std::string zone = zone_of(place_, shift);
  std::string day, typed = word();
  if (typed.find_first_of(":h") == std::string::npos) {
    day = std::move(typed);
    typed = word();
  } else if (shift.from) {
    day = day_of(shift.from, zone);
  }
  const auto found = hours_in(day, typed, utc_now(), zone);
  if (!found) return complain(found.error().what);
  shift.from = found->from;
  shift.until = found->until;
}

}  // namespace vigie::cli
