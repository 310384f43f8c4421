#include "messages/hl7/text/spelling_tables.hpp"

#include <utility>

namespace vigie::hl7 {
namespace {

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

}  // namespace

std::optional<Spelling> spelling_of(char32_t character) {
  for (const auto& [characters, text] : sign_spellings) {
    if (characters.find(character) != std::u32string_view::npos) return Spelling{text, false};
  }
  for (const auto& [characters, text] : word_spellings) {
    if (characters.find(character) != std::u32string_view::npos) return Spelling{text, true};
  }
  return std::nullopt;
}

char32_t from_symbol_font(char32_t character) {
  constexpr char32_t first = 0xF000;
  if (character < first) return character;
  for (const auto& [code, meant] : symbol_font) {
    if (character - first == code) return meant;
  }
  return character;
}

}  // namespace vigie::hl7
