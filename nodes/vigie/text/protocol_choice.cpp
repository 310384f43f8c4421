#include "nodes/vigie/text/protocol_choice.hpp"

#include <algorithm>

#include "messages/support/text.hpp"
#include "messages/types/person_label.hpp"
#include "messages/workflow/protocols.hpp"
#include "nodes/vigie/common/text_input.hpp"
#include "nodes/vigie/text/sayings.hpp"

namespace vigie::cli {
namespace {

struct People {
  std::vector<const Person*> found;
  bool is_whole = false;  ///< their number or their name was typed, not a part of it
};

People people_named(const Directory& directory, const std::string& typed) {
  People people, namesakes{{}, true};
  for (const Person& p : directory.people) {
    if (p.is_retired()) continue;
    const std::string name = slug(p.name), wanted = slug(typed);
    const bool has_rpps = !p.rpps.empty() && (p.rpps == typed || name + '-' + p.rpps == wanted);
    if (std::to_string(p.id.value) == typed || has_rpps) return {{&p}, true};
    if (name == wanted) namesakes.found.push_back(&p);
    if (name.contains(wanted)) people.found.push_back(&p);
  }
  return namesakes.found.empty() ? people : namesakes;
}

}  // namespace

Result<PersonId> person_in(const Directory& directory, const std::string& typed) {
  if (typed.empty()) return Error{Errc::bad_value, "il manque la personne : son numéro ou son nom"};
  const auto found = people_named(directory, typed).found;
  if (found.empty()) return Error{Errc::bad_value, "personne inconnue : " + typed};
  if (found.size() == 1) return found.front()->id;
  std::string some;
  for (std::size_t i = 0; i < std::min<std::size_t>(found.size(), 10); ++i) {
    some += (i == 0 ? "" : ", ") + std::to_string(found[i]->id.value) + ' ' +
            person_label(directory, *found[i]);
  }
  return Error{Errc::bad_value, typed + " : plusieurs personnes, tapez le numéro : " + some};
}

Name name_in(const Directory& directory, const std::vector<std::string>& words) {
  Name name;
  std::string typed;
  bool is_one = false;
  for (std::size_t i = 0; i < words.size(); ++i) {
    typed += (i == 0 ? "" : " ") + words[i];
    const People people = people_named(directory, typed);
    const bool is_better = people.is_whole || (!is_one && !people.found.empty());
    if (i == 0 || is_better) name = {typed, i + 1, {}};
    if (people.found.empty()) break;
    is_one |= people.found.size() == 1;
  }
  return name;
}

Name name_and_time_in(const Directory& directory, std::vector<std::string> words) {
  std::string typed, when;
  for (std::size_t i = 0; i < words.size(); ++i) {
    const auto at = words[i].find('@');
    typed += (i == 0 ? "" : " ") + words[i].substr(0, at);
    if (at == std::string::npos) continue;
    when = words[i].substr(at + 1);
    if (i == 0 || person_in(directory, typed)) return {typed, i + 1, when};
    break;
  }
  return name_in(directory, words);
}

const Protocol* protocol_named(const Directory& directory, std::string_view typed) {
  if (const Protocol* exact = directory.protocol(typed)) return exact;
  const std::string wanted = support::upper_case(typed);
  const Protocol* found = nullptr;
  for (const Protocol& p : directory.protocols) {
    const std::string_view code = p.code, name = code.substr(0, code.rfind(" v"));
    if (support::upper_case(code) != wanted && support::upper_case(name) != wanted) continue;
    if (found) return nullptr;
    found = &p;
  }
  return found;
}

std::string doubt_about(const Protocol& protocol, const ExamCard& card) {
  if (presentation::fits(protocol, card)) return {};
  const auto what = [](Modality modality, Region region) {
    return in_french(Group::modality, name_of(modality)) + ' ' +
           in_french(Group::region, name_of(region));
  };
  return protocol.code + " est pour " + what(protocol.modality, protocol.region) +
         ", la demande est " + what(card.modality, card.region);
}

}  // namespace vigie::cli
