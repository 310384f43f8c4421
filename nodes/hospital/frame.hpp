// The content of one received MLLP frame.
#pragma once

#include <string>

namespace vigie::hospital {

struct Frame {
  std::string content;
  bool too_long = false;  ///< `content` is only its beginning
};

}  // namespace vigie::hospital
