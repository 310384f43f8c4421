// One catalogue of reasons: every language's words, filled with what they are about.
#include "messages/types/base/reason.hpp"

#include <gtest/gtest.h>

#include <set>

#include "messages/types/base/result.hpp"

namespace vigie {
namespace {

TEST(Reasons, EachHasANameOfItsOwnAndWordsInEveryLanguage) {
  std::set<std::string_view> names;
  int known = 0;
  for (std::uint16_t number = 1; number < 1000; ++number) {
    const Reason reason{static_cast<Why>(number), {"A", "B"}};
    if (name_of(reason.why).empty()) continue;
    ++known;
    EXPECT_TRUE(names.insert(name_of(reason.why)).second) << name_of(reason.why);
    const std::string english = text_of(reason, Language::english);
    const std::string french = text_of(reason, Language::french);
    EXPECT_FALSE(english.empty()) << number;
    // A desk has said already which command it was.
    EXPECT_EQ(french.empty(), reason.why == Why::command) << number;
    EXPECT_EQ((english + french).find('%'), std::string::npos) << english << " / " << french;
  }
  EXPECT_EQ(known, static_cast<int>(Why::node_too_old)) << "a number without words";
}

TEST(Reasons, AreFilledWithWhatTheyAreAbout) {
  const Error error = error_of(Errc::stale, Why::duty_is_of, {"7", "Dora"});
  EXPECT_EQ(error.what, "it is duty 7, of Dora");
  EXPECT_EQ(text_of(error, Language::french), "la garde est maintenant à Dora");
  EXPECT_EQ(text_of(Reason{Why::duty_is_of, {"7"}}, Language::english),
            " now holds the duty (number 7)");
}

TEST(Reasons, AreStoredInTheWordsOfTheFirstReleaseAndShownInPlainerOnes) {
  const Error error = error_of(Errc::busy_reader, Why::he_reads);
  EXPECT_EQ(error.what, "he reads");
  EXPECT_EQ(text_of(error, Language::english), "the reader is reading an exam");
  EXPECT_EQ(stored_text_of({Why::rich_text}), text_of(Reason{Why::rich_text}, Language::english));
}

TEST(Reasons, OfANewerVersionLeaveTheWordsOfTheirCode) {
  const Error error{Errc::stale, {}, {static_cast<Why>(60'000), {"x"}}};
  EXPECT_EQ(text_of(error, Language::french), errc_info(Errc::stale).french);
  EXPECT_EQ(text_of(error, Language::english), errc_info(Errc::stale).text);
}

}  // namespace
}  // namespace vigie
