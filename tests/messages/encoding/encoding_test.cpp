#include "messages/encoding/encoding.hpp"

#include <gtest/gtest.h>

namespace vigie::encoding {
namespace {

using namespace std::string_view_literals;

/// Detectors that may choose any encoding misread such names.
constexpr std::string_view french_names[] = {"Zoé",    "Noël", "Hélène",  "Anaïs",   "LEBŒUF",
                                             "MÜLLER", "CÔTÉ", "N’Diaye", "François"};

std::string windows_bytes(std::string_view text) {
  std::string bytes;
  for (; !text.empty(); text.remove_prefix(first_character(text).size)) {
    bytes += byte_of(first_character(text).code, Charset::windows1252).value();
  }
  return bytes;
}

std::string utf16_bytes(std::string_view text, std::endian order) {
  std::string bytes;
  for (; !text.empty(); text.remove_prefix(first_character(text).size)) {
    const char32_t code = first_character(text).code;
    const char high = static_cast<char>(code >> 8), low = static_cast<char>(code);
    bytes += order == std::endian::big ? std::string{high, low} : std::string{low, high};
  }
  return bytes;
}

TEST(Encoding, AShortFrenchNameIsReadWithoutALabel) {
  for (const std::string_view name : french_names) {
    EXPECT_EQ(decode_unlabelled(name).text, name);
    EXPECT_EQ(decode_unlabelled(windows_bytes(name)).text, name);
    EXPECT_EQ(decode_labelled(windows_bytes(name), Charset::utf8).text, name);
    EXPECT_EQ(decode_labelled(name, Charset::latin9).text, name);
  }
}

TEST(Encoding, Utf16IsFoundWithAndWithoutAByteOrderMark) {
  for (const std::endian order : {std::endian::little, std::endian::big}) {
    for (const std::string_view name : french_names) {
      const std::string row = "Nom;" + std::string(name);
      for (const std::string& text : {row, "\uFEFF" + row}) {
        const Detected detected = decode_unlabelled(utf16_bytes(text, order));
        EXPECT_EQ(detected.name, "UTF-16");
        EXPECT_EQ(detected.text, row);
      }
    }
  }
}

TEST(Encoding, AReplacementCharacterInAFileIsTextInUtf8AndUtf16) {
  const std::string row = "Nom;Zo\uFFFD";
  EXPECT_EQ(decode_unlabelled(row).text, row);
  for (const std::endian order : {std::endian::little, std::endian::big}) {
    EXPECT_EQ(decode_unlabelled(utf16_bytes("\uFEFF" + row, order)).text, row);
  }
}

TEST(Encoding, WhatIsNotTextIsNotRead) {
  EXPECT_FALSE(decode_unlabelled("L\x81on").text);
  EXPECT_FALSE(decode_unlabelled("Nom;Prenom\0"sv).text);
  EXPECT_FALSE(decode_unlabelled("\xFF\xFEN\0o\0m"sv).text) << "half of a character";
  EXPECT_FALSE(decode_unlabelled("\xFF\xFEN\0\0\xD8m\0"sv).text) << "half of a surrogate pair";
  EXPECT_EQ(decode_unlabelled("").text, "");
}

TEST(Encoding, EachByteOfAOneByteSetIsWrittenAsItWasRead) {
  for (const Charset charset : {Charset::latin1, Charset::latin9, Charset::windows1252}) {
    int readable = 0;
    for (int value = 1; value < 256; ++value) {
      const char byte = static_cast<char>(value);
      const Decoded decoded = decode({&byte, 1}, charset);
      if (decoded.bad) continue;
      ++readable;
      EXPECT_EQ(byte_of(first_character(decoded.text).code, charset), byte);
    }
    EXPECT_EQ(readable, charset == Charset::windows1252 ? 250 : 223);
  }
}

TEST(Encoding, TextIsCountedAndCutByCharacter) {
  EXPECT_EQ(character_count("Zoé 😀"), 5u);
  EXPECT_EQ(truncate("Zoé", 3), "Zo");
  EXPECT_EQ(truncate("Zoé", 4), "Zoé");
  EXPECT_EQ(truncate("😀", 3), "");
  EXPECT_TRUE(first_character("\xE2\x82").is_incomplete);
  EXPECT_FALSE(first_character("\xE9t").is_incomplete);
  EXPECT_FALSE(first_character("\xE9t").is_valid);
}

}  // namespace
}  // namespace vigie::encoding
