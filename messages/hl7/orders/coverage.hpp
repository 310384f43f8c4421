// The clinical context of one group while it is built, with a record of what it shows of each
// field. Internal to the mapping.
//
// The record holds texts, not field numbers: a value counts as shown only if it stands in a text
// recorded for its field. A mapping that takes one component, the first repetition or the first of
// several places therefore cannot lose the rest, which add_other_fields() finds and shows.
#pragma once

#include <initializer_list>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "messages/hl7/orders/context.hpp"
#include "messages/hl7/syntax/group.hpp"
#include "messages/hl7/terms/field_values.hpp"

namespace vigie::hl7 {

class Coverage {
 public:
  explicit Coverage(const Group& group);

  const Group& group() const { return group_; }
  const Message& message() const { return *group_.message; }
  /// The group is a patient's record (ADT), not an order.
  bool is_record() const { return group_.orc == nullptr; }
  /// The header and the group's segments, in the order of the message.
  const std::vector<const Segment*>& segments() const { return segments_; }
  /// Those, and the segments of the same patient's other orders in the message.
  const std::vector<const Segment*>& patient_segments() const { return patient_segments_; }

  /// Adds an item, also an emptied one.
  void add(std::string_view code, std::string text, std::string source);
  void add(ContextItem item, std::string source);
  /// Adds an item made of `fields`, and records it for them. Does nothing for an empty text.
  void show(std::string_view code, std::string text, const Segment* segment,
            std::initializer_list<int> fields);
  /// Records that the named place `target` shows `text` of a field, or its meaning.
  void record(std::string_view target, std::string_view text, const Segment* segment, int field);

  /// The named place that shows this value of the field; empty: none does.
  std::string_view target_of(const Segment* segment, int field, const FieldValue& value) const;
  std::vector<FoundContext>& items() { return items_; }
  bool has_item(std::string_view code, const std::string& text) const {
    return added_.contains({std::string(code), text});
  }

 private:
  struct Shown {
    std::string target, text;
  };
  const Group& group_;
  std::vector<const Segment*> segments_, patient_segments_;
  std::vector<FoundContext> items_;
  std::set<std::pair<std::string, std::string>> added_;  ///< code and text of each item
  std::map<std::pair<const Segment*, int>, std::vector<Shown>> shown_;
};

/// The parts of the context, in the order in which found_context() builds them.
void add_safety_fields(Coverage& coverage);   // request_texts.cpp: allergies, implants, precautions
void add_request_texts(Coverage& coverage);   // request_texts.cpp: reasons, instructions, DG1
void add_priority_words(Coverage& coverage);  // request_texts.cpp
void add_observations(Coverage& coverage);    // observations.cpp: OBX
void add_loose_notes(Coverage& coverage);     // request_texts.cpp: NTE that no item holds
void add_wanted_time(Coverage& coverage);     // wanted_time.cpp
void record_order_fields(Coverage& coverage);  // identity, procedure, side...
/// Adds every value that is neither shown nor administrative as `other`. @return what became of
/// each populated field.
std::vector<FieldOutcome> add_other_fields(Coverage& coverage);

/// The source of a result message's text, which is read but not searched for hazards: laboratories
/// explain their scales ("chez la femme enceinte").
inline constexpr std::string_view result_field = "ORU";

/// An item that a later message replaces by this field alone.
ContextItem field_item(std::string_view code, std::string_view label, std::string field,
                       std::string text = {});
/// Gives its item the comments (NTE) that follow `segment`.
void append_notes(Coverage& coverage, const Segment* segment, ContextItem& item);
/// A creatinine without a unit is marked as such.
void append_unit(ContextItem& item, const std::string& unit);
/// The feed's `administrative_codes` have its NTE-4, its OBX-3 or, for another segment, its name.
/// A routing flag needs no declaration.
bool is_declared_administrative(const Group& group, const Segment* segment);
/// Appends `detail` after a comma, unless it is empty or `text` has it already.
void append_detail(std::string& text, std::string_view detail);
/// Likewise. The first one becomes the item's text.
void append_detail(ContextItem& item, std::string_view detail);
/// Appends the values of a field that are not administrative, with codes in French.
void append_details(Coverage& coverage, const Segment* segment, int field, ContextItem& item);

}  // namespace vigie::hl7
