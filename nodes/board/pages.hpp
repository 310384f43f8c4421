// The pages, embedded in the program at build time. Serving them needs no files and no Internet.
#pragma once

#include <string>
#include <string_view>

namespace vigie::board {

struct Page {
  std::string type;  ///< "text/html; charset=utf-8"
  std::string tag;   ///< changes with the content
  std::string_view body;
  std::string packed;  ///< gzip
};

/// From now on pages are read from this folder, each time anew: for who changes them.
void read_pages_from(std::string folder);
/// By its path: "/", "/board.js"... nullptr: there is none.
const Page* page(std::string_view path);

}  // namespace vigie::board
