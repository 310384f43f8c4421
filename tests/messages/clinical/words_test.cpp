#include "messages/clinical/words.hpp"

#include <gtest/gtest.h>

namespace vigie::clinical::words_test {

std::string token_texts(const std::string& text) {
  std::string out;
  for (const Token& token : tokens_of(text)) out += token.text + '|';
  return out;
}

TEST(Tokens, EveryUnicodeSpaceSeparatesWords) {
  for (const std::string space :
       {" ", "\u00a0", "\u1680", "\u2000", "\u2001", "\u2002", "\u2003", "\u2004", "\u2005",
        "\u2006", "\u2007", "\u2008", "\u2009", "\u200a", "\u202f", "\u205f", "\u3000"}) {
    EXPECT_EQ(token_texts("hCG" + space + "1" + space + "250"), "HCG|1250|");
    EXPECT_EQ(tokens_of("genou" + space + "D")[0].after, ' ');
  }
  for (const std::string line_break : {"\n", "\r", "\v", "\f", "\xc2\x85", "\u2028", "\u2029"})
    EXPECT_EQ(token_texts("non" + line_break + "enceinte"), "NON|;|ENCEINTE|");
}

TEST(Tokens, InvisibleCharactersAndAccentsStayInsideTheirWord) {
  for (const std::string mark :
       {"\u00ad", "\u200b", "\u200c", "\u200d", "\u200e", "\u2060", "\ufeff", "\u0301"}) {
    const std::string word = "he" + mark + "modialyse" + mark, text = "l’" + word + " ?";
    ASSERT_EQ(token_texts(text), "L|HEMODIALYSE|?|");
    const Token token = tokens_of(text)[1];
    EXPECT_EQ(text.substr(token.begin, token.end - token.begin), word);
  }
}

TEST(Tokens, TheSignForNoneIsADiameterBeforeANumber) {
  EXPECT_EQ(token_texts("Ø allergie, Ø 12"), "AUCUN|ALLERGIE|,|!|12|");
}

}  // namespace vigie::clinical::words_test
