// What was typed, looked at without a terminal: which encoding a text is in, which part of a line
// is a code, what a line that is being typed may go on with.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace vigie::cli {

/// "UTF-8" when `bytes` are; else what they probably are: "UTF-16", "Windows-1252", "binaire".
std::string_view encoding_of(std::string_view bytes);

/// UTF-8 text with lines ended by '\n' alone, whatever ended them, and without a byte-order mark.
std::string plain(std::string_view text);
/// plain() of what was pasted, as a terminal sends it. Of a Windows text some (xterm, tmux) make
/// two line ends of each: where all are in pairs, they are halved.
std::string plain_paste(const std::string& sent);
/// The end of the last line is no line more.
std::string without_last_end(std::string text);

/// "lecteur neuro Bordeaux" -> "lecteur-neuro-bordeaux"; letters beyond ASCII lose their accent.
std::string slug(std::string_view name);

/// What follows `critique`.
struct Critical {
  std::string code;  ///< "CRITIQUE" where none was typed
  std::string text;
};
/// @param is_by_hand All that somebody writes is their text, of which a first word that is a known
/// code (HSA, I60.9) is the code too: "PAS de flux" means something else without its first word.
/// Of programs a first word in capitals is the code, and no part of the text.
Critical critical_in(const std::string& typed, bool is_manual);

/// Who was told a result, and what: "au Dr Blanc il opère" is {"Dr Blanc", "il opère"}.
std::pair<std::string, std::string> split_recipient(const std::string& typed);

/// What is to be asked of a reader who typed `word` and `rest`, instead of doing it; empty:
/// nothing. Radiologists say `rendre` of a result.
/// @param exam The number of the one that they are offered, or have in hand.
std::string doubt_about(const std::string& word, const std::string& rest, const std::string& exam);

/// How the word before the cursor may go on.
struct Completion {
  std::string more;                  ///< to be typed for them
  std::vector<std::string> choices;  ///< when there are several
};
/// @param before The line up to the cursor. Its first word is one of `words`, a later one one of
/// `numbers`.
Completion complete(std::string_view before, const std::set<std::string>& words,
                    const std::set<std::string>& numbers);

}  // namespace vigie::cli
