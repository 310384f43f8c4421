// Decides whether a new password is too easy to guess. libzxcvbn makes the estimate. It knows only
// English, so it is also given French words, the AZERTY keyboard and the person's name.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace vigie::board {

inline constexpr std::size_t password_characters_min = 10, password_bytes_max = 1024;
inline constexpr double password_bits_min = 40;
/// Debian's package wfrench. Without it only the commonest French passwords are recognised.
inline constexpr const char* french_words_file = "/usr/share/dict/french";

/// Counts characters, not bytes, for the minimum.
bool has_password_length(std::string_view password);

/// log2 of the guesses that find `password`. It reads the word list: call it on a worker thread.
/// @param context Texts whose words an attacker tries first, such as the person's name.
double password_bits(std::string_view password, const std::vector<std::string>& context);

}  // namespace vigie::board
