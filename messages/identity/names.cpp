// Reads and compares names and birth dates: the columns of the identity table.
#include <numeric>
#include <utility>

#include "messages/identity/fields.hpp"
#include "messages/support/text.hpp"

namespace vigie::identity {
namespace {

constexpr std::size_t name_words_max = 8, name_bytes_max = 128;

/// '?' stands for any letter that is not Latin, or that a wrong character set has damaged.
std::string_view base_letters(unsigned code) {
  constexpr std::string_view latin =  // from U+00C0
      "AAAAAA?CEEEEIIII?NOOOOO?OUUUUY??AAAAAA?CEEEEIIII?NOOOOO?OUUUUY?Y"
      "AAAAAACCCCCCCCDDDDEEEEEEEEEEGGGGGGGGHHHHIIIIIIIIII??JJKK?LLLLLLL"
      "LLLNNNNNNN??OOOOOO??RRRRRRSSSSSSSSTTTTTTUUUUUUUUUUUUWWYYYZZZZZZ?";
  if (code == 0xC6 || code == 0xE6) return "AE";
  if (code == 0x152 || code == 0x153) return "OE";
  if (code == 0xDF) return "SS";
  if (code >= 0x300 && code < 0x370) return "";  // a combining accent
  if (code < 0xC0 || (code >= 0x2000 && code < 0x2070)) return code == '?' ? "?" : " ";
  return code - 0xC0 < latin.size() ? latin.substr(code - 0xC0, 1) : "?";
}

/// Capitals without accents, and one space between words. Empty if no letter is readable.
std::string folded(std::string_view name) {
  const std::string text = support::upper_case(name.substr(0, name_bytes_max));
  std::string out;
  for (std::size_t i = 0; i < text.size();) {
    if (support::is_alphanumeric(text[i])) {
      out += text[i++];
      continue;
    }
    const bool is_encoded_twice = text.compare(i, 3, "\xC3\x83\xC2") == 0;
    if (is_encoded_twice) i += 2;
    unsigned code = static_cast<unsigned char>(text[i++]);
    if ((text[i] & 0xC0) == 0x80) code &= 0x1F;
    while ((text[i] & 0xC0) == 0x80) code = code << 6 | static_cast<unsigned>(text[i++] & 0x3F);
    const std::string_view letters = base_letters(is_encoded_twice ? code + 0x40 : code);
    if (letters != " " || (!out.empty() && out.back() != ' ')) out += letters;
  }
  if (out.ends_with(' ')) out.pop_back();
  return out.find_first_not_of("? ") == out.npos ? "" : out;
}

std::string letters_of(std::string_view name) {
  std::string out = folded(name);
  std::erase(out, ' ');
  return out;
}

bool is_same_letter(char a, char b) { return a == b || a == '?' || b == '?'; }
bool is_alike(std::string_view a, std::string_view b) {
  return std::ranges::equal(a, b, is_same_letter);
}

/// Equal for spellings that a phone call does not tell apart: "SARAH" and "SARA", "ERIC" and
/// "ERIK".
std::string sound_of(std::string_view letters) {
  std::string out;
  for (char letter : letters) {
    if (letter == 'H' && out.ends_with('P')) out.back() = 'F';
    if (const auto at = std::string_view("KQYZ").find(letter); at != out.npos) letter = "CCIS"[at];
    if (letter != 'H' && !out.ends_with(letter)) out += letter;
  }
  return out;
}

/// Misspelt or truncated: "MOHAMED" and "MOHAMMED".
bool is_near(std::string_view a, std::string_view b) {
  constexpr std::size_t letters_min = 5, wrong_max = 2;
  if (a.size() > 2 && b.size() > 2 && sound_of(a) == sound_of(b)) return true;
  return std::min(a.size(), b.size()) >= letters_min && a[0] == b[0] &&
         (a.starts_with(b) || b.starts_with(a) || edit_distance(a, b) <= wrong_max);
}

/// One system's birth name may be another's usual name.
bool shares_family(const Identity& one, const Identity& other,
                   decltype(is_alike)* fits = is_alike) {
  for (const std::string* a : {&one.birth_name, &one.usual_name}) {
    for (const std::string* b : {&other.birth_name, &other.usual_name}) {
      if (!a->empty() && !b->empty() && (*a == *b || fits(letters_of(*a), letters_of(*b))))
        return true;
    }
  }
  return false;
}

/// "JP", "J P" and "J PIERRE" may all be "JEAN PIERRE".
bool is_part_of(std::string_view some, std::string_view all) {
  const auto words = pieces_of(all, ' ', name_words_max);
  std::string initials;
  for (const std::string_view word : words) initials += word.substr(0, 1);
  return some == initials ||
         std::ranges::all_of(pieces_of(some, ' ', name_words_max), [&](auto one) {
           return std::ranges::contains(words, one) || (one.size() == 1 && initials.contains(one));
         });
}

/// "BEBE A" and "BEBE B", "JUMEAU1" and "JUMEAU2".
bool are_ranked_apart(std::string_view a, std::string_view b) {
  if (a == b || a.size() <= 2 || a.size() != b.size()) return false;
  if (!b.starts_with(a.substr(0, a.size() - 1))) return false;  // only the rank may differ
  if (support::is_digit(a.back()) || support::is_digit(b.back())) return true;
  return a[a.size() - 2] == ' ';  // a letter is a rank only if it stands alone
}

bool may_be_given(const std::string& one, const std::string& other) {
  if (one == other || is_alike(letters_of(one), letters_of(other))) return true;
  const std::string a = folded(one), b = folded(other);
  return !are_ranked_apart(a, b) && (is_part_of(a, b) || is_part_of(b, a));
}

std::string family_letters(const Identity& who) {
  return letters_of(who.birth_name.empty() ? who.usual_name : who.birth_name);
}

bool are_swapped(const Identity& one, const Identity& other) {
  return family_letters(one) == letters_of(other.given) &&
         family_letters(other) == letters_of(one.given);
}

/// By a limit on the length of the whole name.
bool is_given_truncated(const Identity& one, const Identity& other) {
  constexpr std::size_t truncated_min = 14;
  const std::string a = letters_of(one.given), b = letters_of(other.given);
  return (a.starts_with(b) || b.starts_with(a)) &&
         std::min((family_letters(one) + a).size(), (family_letters(other) + b).size()) >=
             truncated_min;
}

bool has_near_given(const Identity& one, const Identity& other) {
  if (are_swapped(one, other)) return true;
  return (is_given_truncated(one, other) ||
          is_near(letters_of(one.given), letters_of(other.given))) &&
         shares_family(one, other) && !are_ranked_apart(folded(one.given), folded(other.given));
}

/// As far as both are precise.
bool births_differ(const Identity& one, const Identity& other) {
  const auto size = std::min({one.birth_date.size(), other.birth_date.size(), std::size_t{8}});
  return one.birth_date.compare(0, size, other.birth_date, 0, size) != 0;
}

bool are_generations_apart(const Identity& one, const Identity& other) {
  constexpr int years_min = 12;
  const auto a = support::parse_number<int>(one.birth_date.substr(0, 4)),
             b = support::parse_number<int>(other.birth_date.substr(0, 4));
  return a > 999 && b > 999 && std::max(*a - *b, *b - *a) >= years_min;
}

/// An unidentified patient's birth date is a guess.
Names compare_with_placeholder(const Identity& one, const Identity& other) {
  const bool are_two = is_unnamed(one) && is_unnamed(other) && !is_name_unchanged(one, other);
  if (are_two || is_other_sex(one, other)) return Names::doubtful;
  if (!one.visit.empty() && one.visit == other.visit) return Names::absent;
  return births_differ(one, other) ? Names::doubtful : Names::unconfirmed;
}

}  // namespace

std::size_t edit_distance(std::string_view one, std::string_view other) {
  std::vector<std::size_t> row(other.size() + 1);
  std::iota(row.begin(), row.end(), std::size_t{0});
  for (const char letter : one) {
    std::size_t diagonal = std::exchange(row[0], row[0] + 1);
    for (std::size_t i = 1; i < row.size(); ++i) {
      const std::size_t changed = diagonal + (is_same_letter(other[i - 1], letter) ? 0 : 1);
      diagonal = std::exchange(row[i], std::min({changed, row[i] + 1, row[i - 1] + 1}));
    }
  }
  return row.back();
}

bool may_be_twins(const Identity& one, const Identity& other) {
  const auto sound = [](const Identity& who) { return sound_of(letters_of(who.given) + 'E'); };
  return !shares_given(one, other) && !are_swapped(one, other) && !is_given_truncated(one, other) &&
         sound(one) != sound(other);
}

Names compare_names(const Identity& one, const Identity& other) {
  if (is_unnamed(one) || is_unnamed(other)) return compare_with_placeholder(one, other);
  const bool has_birth = one.birth_date.size() >= 8 && other.birth_date.size() >= 8;
  const bool are_named = has_name(one) && has_name(other);
  if (births_differ(one, other)) {
    const bool is_slip = shares_family(one, other) && !are_generations_apart(one, other) &&
                         is_alike(letters_of(one.given), letters_of(other.given));
    return is_slip || !are_named ? Names::doubtful : Names::conflicting;
  }
  if (!are_named) return has_birth ? Names::same_birth : Names::absent;
  if (!shares_given(one, other)) {
    if (!has_near_given(one, other)) return Names::conflicting;
    return is_other_sex(one, other) ? Names::doubtful : Names::similar;
  }
  if (!is_other_sex(one, other)) {
    if (shares_family(one, other)) return Names::equal;
    if (shares_family(one, other, is_near)) return Names::similar;
  }
  return has_birth ? Names::same_birth : Names::unconfirmed;
}

Names compare_names(const Patient& one, const Patient& other) {
  Names best = compare_names(one.who, other.who), limit = Names::equal;
  for (const auto& [renamed, second] : {std::pair{&one, &other.who}, {&other, &one.who}}) {
    for (const Identity& former : renamed->former_names) {
      const Names names = compare_names(former, *second);
      // A former placeholder would fit any real name, and its number may be in use again.
      const bool is_bare = !has_real_name(*second) && former.birth_date == second->birth_date;
      if (names >= Names::same_birth || is_bare) best = std::max(best, names);
      if (is_unnamed(former) && names < Names::absent && differ(one.who.ipp, other.who.ipp))
        limit = Names::unconfirmed;
    }
  }
  return best == Names::absent ? std::min(best, limit) : best;
}

bool has_name(const Identity& who) {
  return !who.birth_name.empty() || !who.usual_name.empty() || !who.given.empty();
}

bool is_unnamed(const Identity& who) {
  constexpr std::string_view all =
      " SANS DOE PATIENT HOMME INCONNU INCONNUE UNKNOWN ANONYME IDENTITE PROVISOIRE TRAUMA VICTIME "
      "FEMME URGENCE URGENCES X XX XXX NN ";
  // The first four are also real names. A guessed birth date is the first or last day of a year.
  const std::string day = who.birth_date.size() < 8 ? "0101" : who.birth_date.substr(4, 4);
  constexpr std::string_view never_real = all.substr(all.find(" INCONNU"));
  const std::string_view placeholders = day == "0101" || day == "1231" ? all : never_real;
  const std::string names = folded(who.birth_name + ' ' + who.usual_name + ' ' + who.given);
  for (std::string_view rest = names; !rest.empty();) {
    if (placeholders.contains(' ' + std::string(take_piece(rest, ' ')) + ' ')) return true;
  }
  return names.contains("SANS NOM") || who.status.contains("FICT");
}

// is_unnamed() is part of apply(), so further placeholders are listed here.
bool has_full_identity(const Identity& who) {
  constexpr std::string_view stand_ins[] = {
      " INCONNU", " IDENTIFIE", " UNIDENTIFIED ", " XXX",          " BEBE ",  " BB ",
      " BABY ",   " ENFANT ",   " NOUVEAU NE ",   " NOUVEAU NEE ", " FILLE ", " JUMEAU"};
  if (who.birth_date.size() < 8 || family_letters(who).size() < 2 || letters_of(who.given).empty())
    return false;
  const std::string names =
      ' ' + folded(who.birth_name + ' ' + who.usual_name + ' ' + who.given) + ' ';
  const auto is_used = [&](std::string_view word) { return names.contains(word); };
  return !is_unnamed(who) && std::ranges::none_of(stand_ins, is_used);
}

bool shares_given(const Identity& one, const Identity& other) {
  return may_be_given(one.given, other.given) ||
         (shares_family(one, other) &&
          (is_other_given(one.given, other) || is_other_given(other.given, one)));
}

bool is_name_unchanged(const Identity& one, const Identity& other) {
  const auto has_only_given = [](const Identity& who) {
    return who.birth_name.empty() && who.usual_name.empty() && !who.given.empty();
  };
  return (shares_family(one, other) || (has_only_given(one) && has_only_given(other))) &&
         shares_given(one, other) &&
         !differ(one.birth_date.substr(0, 8), other.birth_date.substr(0, 8));
}

bool is_other_given(const std::string& given, const Identity& who) {
  const auto has_it = [&](const auto& names) { return is_part_of(folded(given), folded(names)); };
  return !may_be_given(given, who.given) && std::ranges::any_of(who.other_given, has_it);
}

std::vector<std::string> other_given_names(std::string_view pid, std::string_view given) {
  constexpr std::size_t names_max = 4;
  std::vector<std::string> out;
  for (const std::string_view name : pieces_of(piece_of(pid, '|', 6), '~', names_max)) {
    for (const std::string_view one : {piece_of(name, '^', 2), piece_of(name, '^', 3)}) {
      if (one.size() > 2 && !one.contains('\\') && differ(one, given)) out.emplace_back(one);
    }
  }
  return out;
}

}  // namespace vigie::identity
