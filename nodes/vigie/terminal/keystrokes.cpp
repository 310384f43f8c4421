#include "nodes/vigie/terminal/keystrokes.hpp"

#include <algorithm>
#include <utility>

#include "messages/encoding/encoding.hpp"

namespace vigie::cli {
namespace {

constexpr std::string_view paste_begins = "\x1b[200~", paste_ends = "\x1b[201~";
constexpr int mark_is_lost = 100;  ///< so many silences after what was pasted

/// 0: no key of a line editor.
wchar_t key_of(std::string_view sequence) {
  static constexpr std::pair<std::string_view, wchar_t> known[] = {{"[A", control::up},
                                                                   {"[B", control::down},
                                                                   {"[C", control::right},
                                                                   {"[D", control::left},
                                                                   {"OA", control::up},
                                                                   {"OB", control::down},
                                                                   {"OC", control::right},
                                                                   {"OD", control::left},
                                                                   {"[H", control::to_begin},
                                                                   {"OH", control::to_begin},
                                                                   {"[1~", control::to_begin},
                                                                   {"[7~", control::to_begin},
                                                                   {"[F", control::to_end},
                                                                   {"OF", control::to_end},
                                                                   {"[4~", control::to_end},
                                                                   {"[8~", control::to_end},
                                                                   {"[3~", control::delete_next},
                                                                   {"b", control::word_left},
                                                                   {"f", control::word_right},
                                                                   {"[1;5D", control::word_left},
                                                                   {"[1;5C", control::word_right},
                                                                   {"[1;3D", control::word_left},
                                                                   {"[1;3C", control::word_right},
                                                                   {"OM", L'\r'}};
  for (const auto& [sent, key] : known) {
    if (sent == sequence) return key;
  }
  return 0;
}

}  // namespace

std::vector<Keystroke> KeystrokeDecoder::take(std::string_view bytes) {
  held_ += bytes;
  silences_ = bytes.empty() ? std::min(silences_ + 1, mark_is_lost) : 0;
  std::vector<Keystroke> out;
  while (!held_.empty()) {
    const std::size_t used = next(bytes.empty(), out);
    if (used == 0) break;  // the rest of it is to come
    held_.erase(0, used);
  }
  return out;
}

std::size_t KeystrokeDecoder::next(bool silent, std::vector<Keystroke>& out) const {
  const char first = held_.front();
  if (first == '\r' || first == '\n') return line_end(silent, out);
  if (first == '\x1b') return sequence(silent, out);
  if (static_cast<unsigned char>(first) >= 0x80) return sign(silent, out);
  out.push_back({Keystroke::Kind::key, static_cast<wchar_t>(first)});
  return 1;
}

std::size_t KeystrokeDecoder::line_end(bool silent, std::vector<Keystroke>& out) const {
  const std::size_t end = held_.starts_with("\r\n") ? 2 : 1;
  const bool goes_on = held_.size() > end;
  const auto follows = goes_on ? static_cast<unsigned char>(held_[end]) : 0;
  const bool is_text = follows >= 0x20 || follows == '\r' || follows == '\n' || follows == '\t';
  if (!silent && (!goes_on || is_text)) return 0;
  if (goes_on && is_text) {
    out.push_back({Keystroke::Kind::paste, 0, held_});
    return held_.size();
  }
  out.push_back({Keystroke::Kind::enter});
  return end;
}

std::size_t KeystrokeDecoder::sequence(bool silent, std::vector<Keystroke>& out) const {
  const std::string_view all = held_;
  if (all.starts_with(paste_begins)) {
    const auto end = all.find(paste_ends);
    const bool has_end = end != std::string_view::npos;
    if (!has_end && silences_ < mark_is_lost) return 0;
    const auto text = all.substr(paste_begins.size(), end - paste_begins.size());
    out.push_back({Keystroke::Kind::paste, 0, std::string(text)});
    return has_end ? end + paste_ends.size() : all.size();
  }
  std::size_t last = 1;  // ESC x, ESC O x, or ESC [ ... and a letter or ~
  if (all.size() > 1 && all[1] == 'O') last = 2;
  if (all.size() > 1 && all[1] == '[') {
    for (last = 2; last < all.size() && static_cast<unsigned char>(all[last]) < 0x40;) ++last;
  }
  if (last >= all.size()) return silent ? all.size() : 0;
  const wchar_t key = key_of(all.substr(1, last));
  if (key == L'\r') {
    out.push_back({Keystroke::Kind::enter});
  } else if (key != 0) {
    out.push_back({Keystroke::Kind::key, key});
  }
  return last + 1;
}

std::size_t KeystrokeDecoder::sign(bool silent, std::vector<Keystroke>& out) const {
  const encoding::Character character = encoding::first_character(held_);
  if (character.is_incomplete && !silent) return 0;
  if (!character.is_valid) {
    out.push_back({Keystroke::Kind::foreign});
  } else if (character.code >= 0xa0) {
    out.push_back({Keystroke::Kind::key, static_cast<wchar_t>(character.code)});
  }
  return character.size;
}

}  // namespace vigie::cli
