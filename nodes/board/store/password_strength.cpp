#include "nodes/board/store/password_strength.hpp"

#include <zxcvbn.h>

#include <algorithm>
#include <fstream>
#include <sstream>

#include "messages/encoding/encoding.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/support/text.hpp"

namespace vigie::board {
namespace {

/// The estimate's cost grows fast with the length, and a longer password is no weaker.
constexpr std::size_t estimated_bytes = 64;
/// libzxcvbn rates a word by its position in the list. The French list is alphabetical, so all of
/// its words are placed here: about the size of an everyday vocabulary.
constexpr std::size_t french_word_rank = 4096;
constexpr std::size_t french_word_bytes_min = 4;

constexpr const char* common_french =
    "motdepasse azerty azertyuiop vigie bonjour soleil doudou loulou chouchou jetaime coucou "
    "garde radio radiologie radiologue teleradiologie imagerie scanner irm tdm hopital urgence "
    "urgences docteur medecin manip regulateur lecteur secret paris marseille lyon bordeaux "
    "toulouse lille nantes nice france janvier fevrier mars avril mai juin juillet aout septembre "
    "octobre novembre decembre lundi mardi mercredi jeudi vendredi samedi dimanche mot de passe le "
    "la les un une mon ma mes est et je";

bool is_ascii(char c) { return static_cast<unsigned char>(c) < 0x80; }

/// An accent adds next to nothing for an attacker, and libzxcvbn would count its two bytes.
std::string without_accents(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const std::string_view character = text.substr(0, encoding::first_character(text).size);
    const std::string plain =
        is_ascii(text.front()) ? "" : support::lower_case(hl7::capitals(character));
    if (text.front() != '\0') out += plain.empty() ? std::string(character) : plain;
    text.remove_prefix(character.size());
  }
  return out;
}

std::string translated(std::string text, std::string_view from, std::string_view to) {
  for (char& c : text) {
    if (const std::size_t at = from.find(c); at != std::string_view::npos) c = to[at];
  }
  return text;
}

/// The characters of the same keys on a QWERTY keyboard, whose patterns libzxcvbn knows.
std::string on_qwerty(const std::string& text) {
  return translated(text, "aqzwmAQZWM,;:!", "qawz;QAWZ:m,./");
}

/// The length of `word` at the start of `text`, or 0. An accented letter matches any vowel or c.
std::size_t match_length(std::string_view word, std::string_view text) {
  std::size_t length = 0;
  for (; !word.empty(); word.remove_prefix(encoding::first_character(word).size)) {
    const char c = word.front();
    if (length == text.size()) return 0;
    const char typed = text[length++];
    const bool may_have_accent = std::string_view("aceiou").find(typed) != std::string_view::npos;
    if (is_ascii(c) ? c != typed : !may_have_accent) return 0;
  }
  return length;
}

/// The French words in `password`. libzxcvbn searches its list linearly, so it gets only these.
std::vector<std::string> french_words_in(const std::string& password) {
  const std::string text = translated(support::lower_case(password), "4@310$57", "aaeiosst");
  bool occurs[256] = {};
  for (const char c : text) occurs[static_cast<unsigned char>(c)] = true;
  std::vector<std::string> found;
  std::ifstream list(french_words_file);
  for (std::string word; std::getline(list, word);) {
    const char* c = word.c_str();
    while (*c != '\0' && (!is_ascii(*c) || occurs[static_cast<unsigned char>(*c)])) ++c;
    if (*c != '\0' || word.size() < french_word_bytes_min) continue;
    for (std::size_t at = 0; at < text.size(); ++at) {
      const std::size_t length = match_length(word, std::string_view(text).substr(at));
      if (length > 0) found.push_back(text.substr(at, length));
    }
  }
  return found;
}

void add_words(std::vector<std::string>& words, const std::string& text) {
  std::istringstream in(text);
  for (std::string word; in >> word;) words.push_back(word);
}

}  // namespace

bool has_password_length(std::string_view password) {
  return password.size() <= password_bytes_max &&
         encoding::character_count(password) >= password_characters_min;
}

double password_bits(std::string_view password, const std::vector<std::string>& context) {
  const std::string text = without_accents(password).substr(0, estimated_bytes);
  std::vector<std::string> words;
  for (const std::string& phrase : context) {
    std::string plain = support::lower_case(hl7::capitals(phrase));
    if (plain.empty()) continue;
    add_words(words, plain);
    words.push_back(plain);
    std::erase(plain, ' ');
    words.push_back(plain);
  }
  add_words(words, common_french);
  words.resize(std::max(words.size(), french_word_rank), "\n");
  for (std::string& word : french_words_in(text)) words.push_back(std::move(word));
  std::vector<const char*> list;
  for (const std::string& word : words) list.push_back(word.c_str());
  list.push_back(nullptr);
  return std::min(::ZxcvbnMatch(text.c_str(), list.data(), nullptr),
                  ::ZxcvbnMatch(on_qwerty(text).c_str(), nullptr, nullptr));
}

}  // namespace vigie::board
