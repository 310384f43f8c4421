// Properties of stored items, over texts that imitate every part of a stored sentence.
#include "messages/hl7/payload/item_layout.hpp"

#include <gtest/gtest.h>

#include <random>
#include <tuple>

#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/types/node/sealed_marks.hpp"

namespace vigie::hl7 {
namespace item_layout_test {

struct ItemLayout : testing::Test {
  std::string text() {
    constexpr std::string_view parts[] = {withdrawn_mark,
                                          unit_mark,
                                          former_side_mark,
                                          earlier_mark,
                                          under_name_mark,
                                          note_start,
                                          note_end,
                                          after_label,
                                          " (CIM-10)",
                                          "Motif (ORC-16)",
                                          ", le 14/03/2026",
                                          " à 21:05",
                                          ", TRÈS BAS",
                                          "Côté à vérifier",
                                          " → ",
                                          "{}",
                                          "\nsent.items=",
                                          "\\",
                                          "t3@0",
                                          ";",
                                          "Q",
                                          "R4",
                                          "é",
                                          "7",
                                          ", "};
    std::string out;
    for (auto count = random() % 6; count > 0; --count) out += parts[random() % std::size(parts)];
    return out;
  }

  ContextItem item(int depth = 0) {
    constexpr const char* codes[] = {"question",    "note",  "allergy", "precaution",
                                     "observation", "other", "changed"};
    ContextItem out{codes[random() % std::size(codes)], text()};
    if (random() % 2 == 0 || depth == 2) return out;
    return {out.code,
            out.text,
            text(),
            text(),
            text(),
            "202603142105",
            {item(depth + 1)},
            {text(), text()},
            static_cast<Remark>(random() % remark_labels().size()),
            {item(depth + 1)},
            static_cast<ResultFlag>(random() % 4),
            static_cast<std::uint32_t>(random() % 512)};
  }

  std::mt19937 random{static_cast<unsigned>(testing::UnitTest::GetInstance()->random_seed())};
};

bool is_identical(const ContextItem& a, const ContextItem& b) {
  const auto members = [](const ContextItem& x) {
    return std::tie(x.code, x.text, x.label, x.field, x.identifier, x.time, x.notes, x.remark,
                    x.flag, x.statuses);
  };
  return members(a) == members(b) && std::ranges::equal(a.details, b.details, is_identical) &&
         std::ranges::equal(a.quoted, b.quoted, is_identical);
}

TEST_F(ItemLayout, AnyItemIsReadBackUnchangedAndKeepsItsTextWithoutItsLayout) {
  for (int i = 0; i < 1000; ++i) {
    Sealed payload;
    payload.context = {item(), item()};
    const std::string bytes = seal(payload).value();
    ASSERT_TRUE(std::ranges::equal(unsealed(bytes).context, payload.context, is_identical))
        << bytes;
    const Sealed released = unsealed(without_trailer(bytes));
    ASSERT_EQ(released.context, payload.context) << bytes;
    ASSERT_EQ(without_trailer(seal(released).value()), without_trailer(bytes));
  }
}

TEST_F(ItemLayout, AWrongLayoutNeverChangesTheText) {
  for (int i = 0; i < 1000; ++i) {
    const ContextItem one = item();
    const std::string line = stored_text(one);
    std::string layout = layout_of(one, line);
    layout.insert(random() % layout.size(), text());
    std::string_view rest = layout;
    ASSERT_EQ(stored_text(read_item(one.code, line, rest)), line) << layout;
  }
}

TEST_F(ItemLayout, EveryRemarkOfAReleasedPayloadIsRecognised) {
  for (std::size_t i = 0; i < remark_labels().size(); ++i) {
    ContextItem one = remark_item(static_cast<Remark>(i), "a", "b", "c", "d");
    if (one.code.empty()) continue;
    EXPECT_EQ(parse_sentence(one.code, stored_text(one)).remark, one.remark) << stored_text(one);
  }
}

TEST_F(ItemLayout, ABracketLikeAFieldNumberHidesNothing) {
  for (const std::string name : {"CIM-10", "GCS-15", "ORC-16"}) {
    const std::string question = "Porte un pacemaker. Score (" + name + ") : 12";
    for (const ContextItem& one :
         {ContextItem{"question", question}, parse_sentence("question", question)}) {
      Sealed payload;
      payload.context = {one};
      EXPECT_EQ(hazards_of(payload).size(), 1u) << question;
      EXPECT_EQ(readable_text(one), question);
    }
  }
}

}  // namespace item_layout_test
}  // namespace vigie::hl7
