// Words and letters that look like a side of the body and mean something else. Shared by the
// wording of orders and the text of reports. Internal.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace vigie::hl7 {

/// A run of letters and digits, with the characters that touch it.
struct TextWord {
  std::string upper;
  bool is_upper = false;  ///< as it was written
  char before = ' ', after = ' ';
};

class TextWords {
 public:
  explicit TextWords(std::string_view text);
  std::size_t size() const { return words_.size(); }
  /// An empty word beyond either end, also for 0 - 1.
  const TextWord& operator[](std::size_t i) const { return i < size() ? words_[i] : empty_; }

 private:
  std::vector<TextWord> words_;
  TextWord empty_;
};

/// `list` holds words in capitals, each between two spaces.
bool lists_word(std::string_view list, std::string_view word);
/// `word`, in capitals, is a part of the body that has a left and a right.
bool is_paired_part(std::string_view word);

enum class Idiom : std::uint8_t {
  no,
  maybe,  ///< "hanche L 4", "knee right after the fall"
  yes,    ///< "r/o", "vitamine D", "au droit du", "left untreated"
};
/// Whether word `i`, which can name a side, means something else here.
Idiom idiom_at(const TextWords& words, std::size_t i);

}  // namespace vigie::hl7
