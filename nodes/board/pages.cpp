#include "nodes/board/pages.hpp"

#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>

#include "nodes/board/http/gzip.hpp"
#include "nodes/board/store/vault.hpp"

// One object a file: `begin` and `end` are the assembler's (ops/cmake/VigiePages.cmake).
#define PAGE(number, name) extern "C" const char vigie_page_##number[], vigie_page_end_##number[];
#include "pages.inc"
#undef PAGE

namespace vigie::board {
namespace {

std::string type_of(std::string_view name) {
  const std::string_view kind = name.substr(name.rfind('.') + 1);
  if (kind == "html") return "text/html; charset=utf-8";
  if (kind == "css") return "text/css; charset=utf-8";
  if (kind == "svg") return "image/svg+xml";
  if (kind == "ttf") return "font/ttf";
  if (kind == "json") return "application/json";
  return "text/javascript; charset=utf-8";
}

std::string& own_folder() {
  static std::string folder;
  return folder;
}

/// The one that was asked for last. nullptr: the folder has no such file.
const Page* read_page(const std::string& path) {
  static std::string text;
  static Page page;
  const bool stays_in_folder = path.starts_with('/') && !path.contains("/.");
  if (own_folder().empty() || !stays_in_folder) return nullptr;
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(own_folder() + path, ignored)) return nullptr;
  std::ifstream in(own_folder() + path, std::ios::binary);
  if (!in) return nullptr;
  text.assign(std::istreambuf_iterator<char>(in), {});
  page = {type_of(path), '"' + hash_name(text) + '"', text, gzipped(text)};
  return &page;
}

std::map<std::string, Page, std::less<>> all_pages() {
  std::map<std::string, Page, std::less<>> all;
  const auto add = [&](const char* name, const char* begin, const char* end) {
    const std::string_view body(begin, static_cast<std::size_t>(end - begin));
    all["/" + std::string(name)] = {type_of(name), '"' + hash_name(body) + '"', body,
                                    gzipped(body)};
  };
#define PAGE(number, name) add(name, vigie_page_##number, vigie_page_end_##number);
#include "pages.inc"
#undef PAGE
  return all;
}

}  // namespace

void read_pages_from(std::string folder) { own_folder() = std::move(folder); }

const Page* page(std::string_view path) {
  static const auto all = all_pages();
  if (path == "/") path = "/index.html";
  if (const Page* fresh = read_page(std::string(path))) return fresh;
  const auto at = all.find(path);
  return at == all.end() ? nullptr : &at->second;
}

}  // namespace vigie::board
