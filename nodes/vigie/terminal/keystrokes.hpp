// Parses a terminal's bytes into keys, line ends and pastes. It does no I/O.
//
// A paste normally arrives between bracketed-paste markers. Without them, a line end that is
// immediately followed by more text counts as pasted, so a typed one is recognised only after a
// short pause.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace vigie::cli {

struct Keystroke {
  enum class Kind {
    key,     ///< a sign, or a control character of the line editor: arrows come as ^B, ^F, ^P, ^N
    enter,   ///< the end of a line
    paste,   ///< `text`, as it came
    foreign  ///< a byte that is no UTF-8: the terminal speaks another encoding
  };
  Kind kind = Kind::key;
  wchar_t key = 0;
  std::string text{};
  bool operator==(const Keystroke&) const = default;
};

/// Control characters that stand for keys of which terminals send sequences.
namespace control {
inline constexpr wchar_t to_begin = 0x01, left = 0x02, interrupt = 0x03, end = 0x04, to_end = 0x05,
                         right = 0x06, down = 0x0e, up = 0x10, word_left = 0x1c, word_right = 0x1d,
                         delete_next = 0x1f;
}  // namespace control

class KeystrokeDecoder {
 public:
  /// @param bytes What has just come; empty: the terminal is silent, what was held back is decided.
  std::vector<Keystroke> take(std::string_view bytes);

 private:
  std::size_t next(bool silent, std::vector<Keystroke>& out) const;
  std::size_t line_end(bool silent, std::vector<Keystroke>& out) const;
  std::size_t sequence(bool silent, std::vector<Keystroke>& out) const;
  std::size_t sign(bool silent, std::vector<Keystroke>& out) const;

  std::string held_;
  int silences_ = 0;  ///< since the last byte
};

}  // namespace vigie::cli
