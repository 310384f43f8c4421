#include "nodes/board/store/phrases.hpp"

#include <set>
#include <string_view>

#include "nodes/board/json/request_parameters.hpp"

namespace vigie::board {
namespace {

struct PhraseList {
  const char* key;
  const char* name_key;  ///< unique in the list
  const char* french_entry;
  const char* french_name;
  std::size_t count_max, name_bytes_max, text_bytes_max;
};

constexpr PhraseList phrase_list{"phrases",       "abbreviation",    "phrase",
                                 "abréviation",   phrases_count_max, abbreviation_bytes_max,
                                 phrase_bytes_max};
constexpr PhraseList template_list{
    "templates",       "name", "modèle", "nom", templates_count_max, template_name_bytes_max,
    template_bytes_max};

constexpr std::string_view phrase_blanks = " \t\r\n";

/// Empty if the member is missing, not a string, or blank.
std::string phrase_member(const Json& entry, const char* key) {
  const std::string text = string_member(entry, key);
  return text.find_first_not_of(phrase_blanks) == std::string::npos ? std::string() : text;
}

PhrasesFault phrase_size_fault(const std::string& english, const std::string& french,
                               std::size_t bytes_max) {
  const std::string most = std::to_string(bytes_max);
  return {english + ": a text of 1 to " + most + " bytes", french + " : 1 à " + most + " octets"};
}

std::optional<PhrasesFault> fault_in_entry(const PhraseList& list, const Json& entry,
                                           std::set<std::string>& names) {
  const std::string name = phrase_member(entry, list.name_key);
  if (name.empty() || name.size() > list.name_bytes_max) {
    return phrase_size_fault(list.name_key, list.french_name, list.name_bytes_max);
  }
  if (&list == &phrase_list && name.find_first_of(phrase_blanks) != std::string::npos) {
    return PhrasesFault{"abbreviation: no spaces", "abréviation : pas d'espace"};
  }
  if (!names.insert(name).second) {
    return PhrasesFault{list.name_key + (": \"" + name + "\" is used twice"),
                        list.french_name + (" : « " + name + " » existe déjà")};
  }
  const std::string text = phrase_member(entry, "text");
  if (text.empty() || text.size() > list.text_bytes_max) {
    return phrase_size_fault("text", "texte", list.text_bytes_max);
  }
  const auto protocol = entry.find("protocol");
  if (protocol != entry.end() &&
      (!protocol->is_string() || protocol->get_ref<const std::string&>().size() > 128)) {
    return PhrasesFault{"protocol: a text of at most 128 bytes", "protocole : 128 octets au plus"};
  }
  return std::nullopt;
}

std::optional<PhrasesFault> fault_in_list(const PhraseList& list, const Json& content) {
  const auto entries = content.find(list.key);
  if (entries == content.end() || !entries->is_array() || entries->size() > list.count_max) {
    const std::string most = std::to_string(list.count_max);
    return PhrasesFault{list.key + (": a list of at most " + most),
                        list.french_entry + ("s : une liste de " + most + " au plus")};
  }
  std::set<std::string> names;
  for (std::size_t i = 0; i < entries->size(); ++i) {
    const auto fault = fault_in_entry(list, (*entries)[i], names);
    if (!fault) continue;
    return PhrasesFault{
        list.key + ('[' + std::to_string(i) + "]." + fault->english),
        list.french_entry + (" n° " + std::to_string(i + 1) + ", " + fault->french)};
  }
  return std::nullopt;
}

}  // namespace

std::optional<PhrasesFault> fault_in_phrases(const Json& content) {
  if (auto fault = fault_in_list(phrase_list, content)) return fault;
  if (auto fault = fault_in_list(template_list, content)) return fault;
  if (content.dump(-1, ' ', false, Json::error_handler_t::replace).size() <= phrases_bytes_max) {
    return std::nullopt;
  }
  const std::string most = std::to_string(phrases_bytes_max / 1024);
  return PhrasesFault{"phrases and templates are limited to " + most + " KiB together",
                      "phrases et modèles : " + most + " Kio au plus en tout"};
}

}  // namespace vigie::board
