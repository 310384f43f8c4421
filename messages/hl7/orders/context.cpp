#include "messages/hl7/orders/context.hpp"

#include <sodium/crypto_hash_sha256.h>

#include <algorithm>
#include <set>
#include <utility>

#include "messages/hl7/orders/coverage.hpp"
#include "messages/hl7/orders/results.hpp"
#include "messages/hl7/payload/context_merge.hpp"
#include "messages/hl7/terms/free_text.hpp"
#include "messages/support/text.hpp"
#include "messages/types/base/limits.hpp"

namespace vigie::hl7 {
namespace {

/// Some of the message is in another one, or the exam has no room for all its documents or numbers.
bool exceeds_limits(const Coverage& coverage) {
  constexpr std::size_t documents_max = 16;  // of seal()
  const Group& group = coverage.group();
  std::size_t documents = 0, studies = 0;
  bool exceeds = !group.text(&group.message->msh(), 14).empty() ||
                 group.text(group.obr, 18).size() > limits::name_bytes;
  for (const Segment* segment : coverage.segments()) {
    const bool is_study = segment->name == "IPC" || segment->name == "ZDS";
    documents += segment->name == "OBX" && group.text(segment, 2) == "ED" ? 1u : 0u;
    studies += is_study ? 1u : 0u;
    exceeds = exceeds || segment->name == "DSC" ||
              (is_study && group.text(segment, 1).size() > limits::name_bytes);
  }
  return exceeds || documents > documents_max ||
         studies > std::min(limits::accessions_count, limits::studies_count);
}

std::vector<FieldOutcome> build_context(Coverage& coverage) {
  add_safety_fields(coverage);
  add_request_texts(coverage);
  add_priority_words(coverage);
  add_observations(coverage);
  add_loose_notes(coverage);
  add_wanted_time(coverage);
  record_order_fields(coverage);
  if (exceeds_limits(coverage)) {
    coverage.add(remark_item(Remark::cut), "-");
  }
  return add_other_fields(coverage);
}

}  // namespace

std::vector<FoundContext> found_context(const Group& group) {
  Coverage coverage(group);
  build_context(coverage);
  std::vector<FoundContext> out;
  // The orders of one message repeat their patient's dangers. Lines of a text may be equal.
  std::set<std::pair<std::string, std::string>> seen;
  for (FoundContext& found : coverage.items()) {
    const bool is_unique = is_safety(found.item.code) || found.item.code == "urgency";
    if (!is_unique || seen.emplace(found.item.code, stored_text(found.item)).second) {
      out.push_back(std::move(found));
    }
  }
  std::stable_sort(out.begin(), out.end(), [](const FoundContext& a, const FoundContext& b) {
    return is_more_important(a.item, b.item);
  });
  return out;
}

std::vector<FieldOutcome> field_outcomes(const Group& group) {
  Coverage coverage(group);
  return build_context(coverage);
}

std::vector<ContextItem> context_of(const Group& group) {
  std::vector<ContextItem> out;
  for (FoundContext& found : found_context(group)) {
    out.push_back(std::move(found.item));
  }
  return out;
}

std::vector<Attachment> attachments_of(const Group& group) {
  std::vector<Attachment> out;
  for (const auto* list : {&group.own, &group.shared}) {
    for (const Segment* segment : *list) {
      if (segment->name != "OBX" || group.text(segment, 2) != "ED" ||
          group.text(segment, 3) == viewer_code) {
        continue;
      }
      Attachment& item = out.emplace_back();
      item.label = document_label(group, segment->field(3));
      item.type = group.text(segment, 5, 2) + "^" + group.text(segment, 5, 3);
      item.content = group.text(segment, 5, 5);
      const std::string bytes = support::from_base64(item.content).value_or(item.content);
      item.size_bytes = bytes.size();
      item.sha256 = support::to_hex(sha256({bytes}));
    }
  }
  return out;
}

std::string sha256(const std::vector<std::string_view>& parts) {
  crypto_hash_sha256_state state;
  crypto_hash_sha256_init(&state);
  const auto update = [&state](std::string_view bytes) {
    crypto_hash_sha256_update(&state, reinterpret_cast<const unsigned char*>(bytes.data()),
                              bytes.size());
  };
  for (std::size_t i = 0; i < parts.size(); ++i) {
    if (i > 0) {
      update("\r");
    }
    update(parts[i]);
  }
  std::string out(crypto_hash_sha256_BYTES, '\0');
  crypto_hash_sha256_final(&state, reinterpret_cast<unsigned char*>(out.data()));
  return out;
}

}  // namespace vigie::hl7
