// The priority that an order asks for, and the words about it that people must read.
#include <string>
#include <utility>
#include <vector>

#include "messages/hl7/orders/coverage.hpp"
#include "messages/hl7/orders/fields.hpp"
#include "messages/hl7/terms/codes.hpp"

namespace vigie::hl7 {
namespace {

struct SaidPriority {
  Found found;
  const Segment* segment;
  int field;
};

/// Code and text of each priority field. An unknown code stands for its text, if it has one.
std::vector<SaidPriority> said_priorities(const Group& group) {
  struct PriorityField {
    std::string_view segment;
    int number, component;  ///< a component other than the first has its text as a subcomponent
  };
  constexpr PriorityField fields[] = {{"TQ1", 9, 1}, {"OBR", 27, 6}, {"ORC", 7, 6}, {"OBR", 5, 1}};
  std::vector<SaidPriority> out;
  for (const auto& [name, number, component] : fields) {
    for (const Segment* segment : group.all(name)) {
      for (const std::string_view one : group.message->repetitions(segment, number)) {
        Found code = group.at(segment, number, component);
        Found text = component == 1 ? group.at(segment, number, 2) : code;
        code.value = group.message->part(one, component);
        text.value = component == 1 ? group.message->part(one, 2, 0)
                                    : group.message->part(one, component, 2);
        if (code && (!text || is_known_priority(code.value))) {
          out.push_back({std::move(code), segment, number});
        }
        if (text) {
          out.push_back({std::move(text), segment, number});
        }
      }
    }
  }
  return out;
}

}  // namespace

Found priority_of(const Group& group) {
  Found out;
  for (SaidPriority& said : said_priorities(group)) {
    if (!out || is_more_urgent(said.found.value, out.value)) {
      out = std::move(said.found);
    }
  }
  return out;
}

void add_priority_words(Coverage& coverage) {
  const std::string chosen = priority_of(coverage.group()).value;
  for (auto& [found, segment, field] : said_priorities(coverage.group())) {
    if (!is_urgency_word(found.value)) {
      coverage.record("urgency", found.value, segment, field);
      coverage.add("urgency", std::move(found.value), std::move(found.source));
    } else if (!is_more_urgent(chosen, found.value)) {
      coverage.record("urgency", found.value, segment, field);
    }
  }
}

}  // namespace vigie::hl7
