// Names as the search compares them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace vigie::search {

/// The runs of letters and digits in `text`, in lower case and without accents: "Lætitia D'ÉON"
/// gives laetitia, d, eon. Bytes that are not UTF-8 separate words.
std::vector<std::string> words_of(std::string_view text);

}  // namespace vigie::search
