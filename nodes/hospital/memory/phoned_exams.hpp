// The room suspects that any similar order is that of a phoned exam without numbers. Only the entry
// node can read the names and wordings that rule this out.
#pragma once

#include <vector>

#include "messages/types/command.hpp"
#include "messages/types/memo.hpp"

namespace vigie::hospital {

/// Assesses each quiet request of a Submit as room::unlike_phoned_exams if every such exam among
/// `memos` is clearly of another person or region.
void rule_out_phoned_exams(const std::vector<Memo>& memos, Command& command);

}  // namespace vigie::hospital
