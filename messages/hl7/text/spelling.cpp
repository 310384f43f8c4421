#include "messages/hl7/text/spelling.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>

#include "messages/hl7/text/unicode.hpp"

namespace vigie::hl7 {
namespace {

// Spellings of the characters that Unicode's decompositions do not settle.

struct Spelling {
  std::u32string_view text;  ///< may itself need spelling in a smaller repertoire
  bool is_word = false;      ///< set off by spaces from the letters and digits around it
};

/// Each of `characters` is written as `text`.
struct SpellingRow {
  std::u32string_view characters, text;
};

// clang-format off
constexpr SpellingRow sign_spellings[] = {
    {U"Œ", U"OE"}, {U"œ", U"oe"}, {U"Æ", U"AE"}, {U"æ", U"ae"}, {U"ß", U"ss"}, {U"ø", U"o"},
    {U"Ł", U"L"}, {U"ł", U"l"}, {U"ĐÐ", U"D"}, {U"đð", U"d"}, {U"Þ", U"Th"}, {U"þ", U"th"},
    {U"ı", U"i"}, {U"Ħ", U"H"}, {U"ħ", U"h"},
    {U"‘’‚‛ʼ′´‹›", U"'"}, {U"“”„‟″«»", U"\""}, {U"…", U"..."},
    {U"‐‑‒–—―−─━", U"-"}, {U"⁄∕÷", U"/"}, {U"¦│", U"|"}, {U"∶", U":"}, {U"∗", U"*"},
    {U"≤⩽≦", U"<="}, {U"≥⩾≧", U">="}, {U"≪", U"<<"}, {U"≫", U">>"},
    {U"±", U"+/-"}, {U"∓", U"-/+"}, {U"×✕⨯", U"x"},
    {U"→⟶➔➜➝➞➡⮕", U"->"}, {U"←⟵⬅", U"<-"}, {U"↔⟷", U"<->"}, {U"⇒⟹⇨", U"=>"}, {U"⇔⟺", U"<=>"},
    {U"μ", U"µ"}, {U"µ", U"u"}, {U"˚", U"°"}, {U"⌀∅", U"Ø"}, {U"№", U"n°"},
    {U"™", U"(TM)"}, {U"®", U"(R)"}, {U"©", U"(C)"}, {U"⊕", U"(+)"}, {U"⊖", U"(-)"},
    {U"☐", U"[ ]"}, {U"☑☒", U"[x]"},
};

constexpr SpellingRow word_spellings[] = {
    {U"•‣⁃◦▪▫■□●○◆◇❖►▶▸➢➤", U"-"},
    {U"↑↗⇑⇧⬆⬈➚", U"(en hausse)"}, {U"↓↘⇓⇩⬇⬊➘", U"(en baisse)"},
    {U"≈≃≅∼", U"environ"}, {U"≠", U"différent de"},
    {U"≮", U"non inférieur à"}, {U"≯", U"non supérieur à"},
    {U"≲", U"< ou environ"}, {U"≳", U"> ou environ"},
    {U"∞", U"infini"}, {U"√", U"racine de"}, {U"‰", U"pour mille"}, {U"°", U"deg"},
    {U"€", U"EUR"}, {U"£", U"GBP"}, {U"§", U"paragraphe"}, {U"♀", U"féminin"}, {U"♂", U"masculin"},
    {U"✓✔", U"[coche]"}, {U"✗✘", U"[croix]"}, {U"⚠", U"[attention]"}, {U"Ø", U"[O barré]"},
    {U"α", U"alpha"}, {U"β", U"bêta"}, {U"γ", U"gamma"}, {U"δ", U"delta"}, {U"ε", U"epsilon"},
    {U"ζ", U"zêta"}, {U"η", U"êta"}, {U"θ", U"thêta"}, {U"ι", U"iota"}, {U"κ", U"kappa"},
    {U"λ", U"lambda"}, {U"ν", U"nu"}, {U"ξ", U"xi"}, {U"ο", U"omicron"}, {U"π", U"pi"},
    {U"ρ", U"rhô"}, {U"σς", U"sigma"}, {U"τ", U"tau"}, {U"υ", U"upsilon"}, {U"φ", U"phi"},
    {U"χ", U"khi"}, {U"ψ", U"psi"}, {U"ω", U"oméga"},
    {U"Α", U"Alpha"}, {U"Β", U"Bêta"}, {U"Γ", U"Gamma"}, {U"Δ∆", U"Delta"}, {U"Ε", U"Epsilon"},
    {U"Ζ", U"Zêta"}, {U"Η", U"Êta"}, {U"Θ", U"Thêta"}, {U"Ι", U"Iota"}, {U"Κ", U"Kappa"},
    {U"Λ", U"Lambda"}, {U"Μ", U"Mu"}, {U"Ν", U"Nu"}, {U"Ξ", U"Xi"}, {U"Ο", U"Omicron"},
    {U"Π", U"Pi"}, {U"Ρ", U"Rhô"}, {U"Σ∑", U"Sigma"}, {U"Τ", U"Tau"}, {U"Υ", U"Upsilon"},
    {U"Φ", U"Phi"}, {U"Χ", U"Khi"}, {U"Ψ", U"Psi"}, {U"Ω", U"Oméga"},
};

/// By the code within the font. Letters that Wingdings draws as common bullets (l, n, q) are left
/// out: they could be a lambda, a nu or a theta.
constexpr std::pair<char32_t, char32_t> symbol_font[] = {
    {0x20, U' '}, {0x25, U'%'}, {0x2B, U'+'}, {0x2D, U'−'}, {0x3C, U'<'}, {0x3D, U'='},
    {0x3E, U'>'}, {0x44, U'Δ'}, {0x61, U'α'}, {0x62, U'β'}, {0x64, U'δ'}, {0x67, U'γ'},
    {0x6D, U'µ'}, {0x76, U'❖'}, {0xA3, U'≤'}, {0xA7, U'▪'}, {0xAB, U'↔'}, {0xAC, U'←'},
    {0xAD, U'↑'}, {0xAE, U'→'}, {0xAF, U'↓'}, {0xB0, U'°'}, {0xB1, U'±'}, {0xB3, U'≥'},
    {0xB4, U'×'}, {0xB7, U'•'}, {0xB9, U'≠'}, {0xBB, U'≈'}, {0xC6, U'∅'}, {0xD8, U'➢'},
    {0xDE, U'⇒'}, {0xE0, U'→'}, {0xE8, U'➔'}, {0xFC, U'✓'},
};
// clang-format on

std::optional<Spelling> spelling_of(char32_t character) {
  for (const auto& [characters, text] : sign_spellings) {
    if (characters.find(character) != std::u32string_view::npos) return Spelling{text, false};
  }
  for (const auto& [characters, text] : word_spellings) {
    if (characters.find(character) != std::u32string_view::npos) return Spelling{text, true};
  }
  return std::nullopt;
}

/// Word processors store characters of the Symbol and Wingdings fonts at U+F020 to U+F0FF.
/// @return The Unicode character; `character` itself where the two fonts leave doubt.
char32_t from_symbol_font(char32_t character) {
  constexpr char32_t first = 0xF000;
  if (character < first) return character;
  for (const auto& [code, meant] : symbol_font) {
    if (character - first == code) return meant;
  }
  return character;
}

using unicode::Category;
using unicode::category_of;
using unicode::Form;
using unicode::form_of;

constexpr char32_t fraction_slash = 0x2044;
constexpr char32_t word_hyphen = 0x1E;  ///< Word's non-breaking hyphen

bool is_line_break(char32_t c) {
  return (c >= U'\n' && c <= U'\r') || c == 0x85 || c == 0x2028 || c == 0x2029;
}
bool is_any_number(char32_t c) {
  return category_of(c) == Category::digit || category_of(c) == Category::number;
}
bool is_word_part(char32_t c) { return category_of(c) == Category::letter || is_any_number(c); }

/// No font of the hospital's can be expected to draw it.
bool has_no_glyph(char32_t c) {
  const bool is_noncharacter = (c & 0xFFFE) == 0xFFFE || (c >= 0xFDD0 && c <= 0xFDEF);
  return is_noncharacter || c == 0xFFFC || c == 0xFFFD || category_of(c) == Category::private_use;
}

/// Marks that overlay a character (a stroke) negate or delete it: they are no accents.
bool is_accent(char32_t c) { return c >= 0x0300 && c <= 0x0331; }
bool is_variation_selector(char32_t c) { return c >= 0xFE00 && c <= 0xFE0F; }

std::u32string decoded_text(std::string_view text) {
  std::string bytes(text);
  std::replace(bytes.begin(), bytes.end(), '\0', ' ');
  return unicode::from_utf8(is_utf8(bytes) ? bytes : decode_message(bytes, {}, '~', {}).text);
}

/// As a screen shows it: control characters separate, and characters without width do not.
std::u32string visible_text(std::u32string_view text) {
  std::u32string out;
  out.reserve(text.size());
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char32_t c = from_symbol_font(text[i]);
    if (category_of(c) == Category::format || is_variation_selector(c)) continue;
    if (c == U'\n' && i > 0 && text[i - 1] == U'\r') continue;
    const char32_t for_control = c == word_hyphen ? U'-' : U' ';
    out.push_back(is_line_break(c) ? U'\n' : category_of(c) == Category::control ? for_control : c);
  }
  return out;
}

std::u32string code_form(char32_t c) {
  std::u32string digits;
  for (; c != 0 || digits.size() < 4; c >>= 4) digits.insert(0, 1, U"0123456789ABCDEF"[c & 15]);
  return U"[U+" + digits + U"]";
}

/// Writes one text, left to right.
class Speller {
 public:
  explicit Speller(Repertoire repertoire) : repertoire_(repertoire) {}

  std::u32string write(std::u32string_view text) {
    while (!text.empty()) {
      const std::size_t raised = script_length(text);
      if (raised > 0) write_script(text.substr(0, raised));
      if (raised == 0) write_one(text[0], text.size() > 1 ? text[1] : U' ');
      text.remove_prefix(std::max<std::size_t>(raised, 1));
    }
    return std::move(out_);
  }

 private:
  /// What a piece of text must not touch.
  enum class Gap : std::uint8_t { none, numbers, words };

  bool has(char32_t c) const { return has_character(repertoire_, c) && !has_no_glyph(c); }
  char32_t last() const { return out_.empty() ? U' ' : out_.back(); }

  void put(std::u32string_view text, Gap gap) {
    const Gap before = std::exchange(gap_, gap), wanted = std::max(gap, before);
    // "1,½" must not become "1,1/2".
    const bool ends_decimal = (last() == U',' || last() == U'.') && out_.size() > 1 &&
                              is_any_number(out_[out_.size() - 2]) && gap != Gap::none;
    const bool joins_numbers =
        (is_any_number(last()) || ends_decimal) && is_any_number(text.front());
    const bool joins_words = (gap == Gap::words || is_word_part(text.front())) &&
                             (is_word_part(last()) || before == Gap::words);
    if ((wanted != Gap::none && joins_numbers) || (wanted == Gap::words && joins_words)) {
      out_.push_back(U' ');
    }
    out_ += text;
  }

  /// `text` within the repertoire; nullopt if one of its characters has no spelling.
  std::optional<std::u32string> within(std::u32string_view text) const {
    std::u32string out;
    for (const char32_t c : text) {
      const bool falls_off = is_accent(c) && !out.empty() && is_word_part(out.back());
      if (has(c)) {
        out.push_back(c);
      } else if (!falls_off) {
        const auto other = substitute(c);
        if (!other) return std::nullopt;
        out += *other;
      }
    }
    return out;
  }

  std::optional<std::u32string> substitute(char32_t c) const {
    if (const auto known = spelling_of(c)) return within(known->text);
    const std::u32string parts = unicode::parts_of(c);
    if (parts.front() == c || parts.find(U'?') != std::u32string::npos) return std::nullopt;
    return within(form_of(c) == Form::circled ? U"(" + parts + U")" : parts);
  }

  void write_one(char32_t c, char32_t next) {
    if (has(c)) return put({&c, 1}, Gap::none);
    const bool follows_letter = category_of(last()) == Category::letter;
    if (is_accent(c) && follows_letter) return;
    const bool begins_name = category_of(next) == Category::letter;
    if (c == U'Ø' && (follows_letter || begins_name)) return put(U"O", Gap::none);
    // Between digits a raised dot is a decimal point to some and a product to others.
    if (c == U'·' && !is_any_number(next)) return put(U".", Gap::none);
    const auto other = substitute(c);
    if (!other) return put(code_form(c), Gap::none);
    const auto known = spelling_of(unicode::parts_of(c).front());
    const auto own = spelling_of(c);
    const bool is_word = own ? own->is_word : known && known->is_word;
    put(*other, is_word                             ? Gap::words
                : category_of(c) == Category::digit ? Gap::none
                                                    : Gap::numbers);
  }

  /// Of the exponent, index or built-up fraction (¹⁄₂) that `text` starts with; 0: none.
  static std::size_t script_length(std::u32string_view text) {
    const auto run_end = [text](std::size_t at, Form form) {
      while (at < text.size() && form_of(text[at]) == form && !spelling_of(text[at])) ++at;
      return at;
    };
    const std::size_t raised = run_end(0, Form::superscript);
    if (raised == 0) return run_end(0, Form::subscript);
    const bool has_slash =
        raised < text.size() && (text[raised] == fraction_slash || text[raised] == U'/');
    const std::size_t end = has_slash ? run_end(raised + 1, Form::subscript) : raised;
    return end > raised + 1 ? end : raised;
  }

  /// As a whole, so that 10⁻³ is not half raised where only the ³ exists.
  void write_script(std::u32string_view run) {
    if (std::all_of(run.begin(), run.end(), [this](char32_t c) { return has(c); })) {
      return put(run, Gap::none);
    }
    std::u32string text;
    for (const char32_t c : run) text += within(unicode::parts_of(c)).value_or(code_form(c));
    put(script_mark(run, text) + text, Gap::numbers);
  }

  std::u32string script_mark(std::u32string_view run, std::u32string_view text) const {
    if (form_of(run.front()) == Form::subscript) {
      return category_of(last()) == Category::letter ? U"" : U"_";  // CO2, but 10_2
    }
    const bool is_fraction = form_of(run.back()) == Form::subscript;
    const bool is_ending =  // 1er, 2e, Dr
        text != U"n" && text != U"x" && std::all_of(text.begin(), text.end(), [](char32_t c) {
          return category_of(c) == Category::letter;
        });
    return is_fraction || is_ending ? U"" : U"^";
  }

  Repertoire repertoire_;
  std::u32string out_;
  Gap gap_ = Gap::none;  ///< of the last piece
};

}  // namespace

Repertoire repertoire_of(Charset charset) {
  switch (charset) {
    case Charset::ascii:
      return Repertoire::ascii;
    case Charset::utf8:
      return Repertoire::unicode;
    case Charset::latin9:
      return Repertoire::latin9;
    case Charset::latin1:
    case Charset::windows1252:  // it is sent as 8859/1
      break;
  }
  return Repertoire::latin1;
}

Repertoire repertoire_named(std::string_view stamp) {
  const auto charset = charset_of(stamp);
  return charset ? repertoire_of(*charset) : Repertoire::common_latin;
}

bool has_character(Repertoire repertoire, char32_t character) {
  switch (repertoire) {
    case Repertoire::ascii:
      return can_encode(character, Charset::ascii);
    case Repertoire::common_latin:
      return can_encode(character, Charset::latin1) && can_encode(character, Charset::latin9);
    case Repertoire::latin1:
      return can_encode(character, Charset::latin1);
    case Repertoire::latin9:
      return can_encode(character, Charset::latin9);
    case Repertoire::unicode:
      break;
  }
  return true;
}

std::string_view repertoire_stamp(std::string_view of_order, std::optional<Charset> of_feed,
                                  Repertoire limit) {
  if (limit == Repertoire::ascii) return name_of(Charset::ascii);
  const std::optional<Charset> charset = of_feed ? of_feed : charset_of(of_order);
  return charset && limit == Repertoire::unicode ? name_of(*charset) : std::string_view();
}

std::string spelled(std::string_view text, Repertoire repertoire) {
  const std::u32string normal = unicode::composed(visible_text(decoded_text(text)));
  return unicode::to_utf8(Speller(repertoire).write(normal));
}

}  // namespace vigie::hl7
