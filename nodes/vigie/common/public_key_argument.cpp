#include "nodes/vigie/common/public_key_argument.hpp"

#include <filesystem>
#include <string_view>

#include "config/settings/values.hpp"
#include "nodes/link/curve.hpp"

namespace vigie::cli {
namespace {

/// Most paths of 40 characters also spell a key, whose secret nobody has.
bool is_path(const std::filesystem::path& typed) {
  std::error_code ignored;
  if (std::filesystem::exists(typed, ignored)) return true;
  if (typed.extension() == ".pub" || typed.extension() == ".key") return true;
  // A key may begin with "/" or "./" by chance, but not with the name of a folder.
  const std::filesystem::path folder = typed.parent_path();
  return folder.native().size() > 3 && std::filesystem::is_directory(folder, ignored);
}

std::string_view key_text(std::string_view typed) {
  const auto quote = typed.find('"');
  if (!typed.starts_with("public") || quote == typed.npos) return typed;
  return typed.substr(quote + 1, typed.find('"', quote + 1) - quote - 1);
}

}  // namespace

Result<PublicKey> public_key_argument(const std::string& flag, const std::string& typed) {
  if (const auto key = settings::parse_public_key(key_text(typed)); key && !is_path(typed))
    return *key;
  auto read = link::read_public_key_file(typed);
  if (read || read.error().code != Errc::not_found) return read;
  return bad_value((flag.empty() ? "" : flag + ' ') + typed +
                   ": neither a 40-character public key nor a file that contains one. Put the key "
                   "in single quotes: the shell interprets some of its characters");
}

}  // namespace vigie::cli
