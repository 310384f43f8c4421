// Reads an order's open exam from the JSON replies that a client gets from a node.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "messages/types/directory.hpp"
#include "messages/types/exam.hpp"

namespace vigie::hospital {

/// The exam in a reply to QueryKind::exam, as far as a merge needs it. Nothing if the reply is
/// about another order than `key`, or the exam was refused, cancelled or closed.
std::optional<Exam> open_exam_in_detail(std::string_view json, const OrderKey& key,
                                        const Directory& directory);

/// The number of that exam in a reply to QueryKind::exams; empty if it is not listed.
std::string open_exam_in_list(std::string_view json, const OrderKey& key,
                              const Directory& directory);

}  // namespace vigie::hospital
