// Who reads an exam and why, or what it waits for, as a French desk says it.
#pragma once

#include <nlohmann/json.hpp>
#include <string>

namespace vigie::cli {

using Json = nlohmann::ordered_json;

/// @param why What a node replies to QueryKind::why.
/// @param exam The same of QueryKind::exam; null: its state is all that is said of it now.
std::string why_text(const Json& why, const Json& exam = {});

}  // namespace vigie::cli
