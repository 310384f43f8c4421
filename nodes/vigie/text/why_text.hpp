// The French explanation of which reader got an exam and why, or of what the exam is waiting for.
#pragma once

#include <nlohmann/json.hpp>
#include <string>

namespace vigie::cli {

using Json = nlohmann::ordered_json;

/// @param why What a node replies to QueryKind::why.
/// @param exam The same of QueryKind::exam; null: its state is all that is said of it now.
std::string why_text(const Json& why, const Json& exam = {});

}  // namespace vigie::cli
