// What the verbs that only look have in common: one question, and the reply's fields as text.
#pragma once

#include <string>
#include <vector>

#include "messages/replies/local.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

/// Asks about an exam. @param typed Its hospital's order number, or its own as people and events
/// have it (as_exam_number()). @param reason Query::reason.
Result<Json> look_at_exam(const Globals& globals, QueryKind kind, const std::string& typed,
                          const std::string& reason = {});
/// What stored HL7 messages change in a shared exam, such as ["cancel"].
std::vector<std::string> stored_changes(const replies::LocalRoom& local, const std::string& exam);
/// The exam's number that `typed` stands for, as every node knows it.
std::string exam_number_in(const Place& place, const std::string& typed);

/// @errors not_found: `place` has no directory. bad_value.
Result<ExamId> exam_id_in(const Place& place, const std::string& typed);

/// A value as people read it; null is empty.
std::string text_of(const Json& value);

}  // namespace vigie::cli
