#include "nodes/board/store/drafts.hpp"

#include <sys/stat.h>

#include <algorithm>
#include <system_error>

#include "messages/replies/untrusted_json.hpp"
#include "messages/types/base/utf8.hpp"
#include "nodes/board/json/request_parameters.hpp"
#include "nodes/board/store/vault.hpp"
#include "storage/files/files.hpp"

namespace vigie::board {
namespace fs = std::filesystem;
namespace {

constexpr std::size_t subject_bytes_max = 128, kind_bytes_max = 64;
/// A report's file has no extension.
constexpr std::string_view other_kinds_extension = ".text";

std::optional<Draft> read_draft(const fs::path& path, const link::KeyPair& author) {
  return open_draft(files::read(path).value_or(""), author);
}

std::string encrypted_draft(const Draft& draft, const link::KeyPair& author) {
  const Json stored = {{"exam", draft.key.subject},
                       {"content", draft.content},
                       {"kind", draft.key.kind},
                       {"revision", draft.revision},
                       {"kept_at_ms", draft.stored_at.value}};
  return encrypt_text(author.secret_key,
                      stored.dump(-1, ' ', false, Json::error_handler_t::replace));
}

bool has_expired(const fs::path& path, UtcTime expiry_start, UtcTime now) {
  struct stat status{};
  if (::stat(path.c_str(), &status) != 0) return false;
  const UtcTime changed{std::int64_t{status.st_mtime} * 1000};
  if (changed < expiry_start) return now - expiry_start >= upgraded_draft_lifetime;
  return now - changed >= draft_lifetime;
}

double version_in(const Json& content) {
  const auto at = content.find("version");
  return at != content.end() && at->is_number() ? at->get<double>() : 0.0;
}

bool may_replace(const Draft& stored, const Json& content, std::optional<std::uint64_t> expected) {
  if (expected) return *expected == stored.revision;
  return version_in(content) <= 0 || version_in(content) > version_in(stored.content);
}

}  // namespace

/// The oldest files have only `exam` and `content`.
std::optional<Draft> open_draft(std::string_view encrypted, const link::KeyPair& author) {
  const auto text = open_text(author.secret_key, encrypted);
  constexpr std::size_t depth_max = 64;  // above that of a request
  const Json stored = text ? replies::parse_untrusted(*text, SIZE_MAX, depth_max) : Json();
  if (!stored.is_object()) return std::nullopt;
  return Draft{{stored.value("exam", ""), stored.value("kind", std::string(report_draft))},
               stored.value("revision", std::uint64_t{1}),
               UtcTime{stored.value("kept_at_ms", std::int64_t{0})},
               stored.value("content", Json())};
}

Result<void> check(const DraftKey& key) {
  if (key.subject.empty() || key.subject.size() > subject_bytes_max || !is_utf8(key.subject)) {
    return bad_value("the draft's name: 1 to 128 bytes of UTF-8");
  }
  const bool is_kind =
      !key.kind.empty() && key.kind.size() <= kind_bytes_max && key.kind != all_drafts &&
      key.kind.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_.:-") == std::string::npos;
  if (!is_kind) return bad_value("kind: 1 to 64 of a-z 0-9 _ . : - and not \"all\"");
  return {};
}

fs::path Drafts::folder_of(const PublicKey& author) const {
  return folder_ / hash_name(link::to_z85(author));
}

fs::path Drafts::path_of(const PublicKey& author, const DraftKey& key) const {
  if (key.kind == report_draft) return folder_of(author) / hash_name(key.subject);
  return folder_of(author) / hash_name(key.kind + '\n' + key.subject).append(other_kinds_extension);
}

Draft Drafts::get(const link::KeyPair& author, const DraftKey& key) const {
  return read_draft(path_of(author.public_key, key), author).value_or(Draft{key, 0, {}, Json()});
}

std::vector<Draft> Drafts::list(const link::KeyPair& author, std::string_view kind) const {
  std::vector<Draft> found;
  for (const fs::path& path : files::list(folder_of(author.public_key))) {
    const bool is_report = !path.has_extension();
    if (!is_report && path.extension() != other_kinds_extension) continue;  // half written
    if (kind != all_drafts && is_report != (kind == report_draft)) continue;
    auto draft = read_draft(path, author);
    if (draft && (kind == all_drafts || draft->key.kind == kind))
      found.push_back(std::move(*draft));
  }
  std::sort(found.begin(), found.end(), [](const Draft& a, const Draft& b) {
    return a.revision != b.revision ? a.revision > b.revision : a.key.subject < b.key.subject;
  });
  return found;
}

bool Drafts::has_room(const fs::path& path, std::size_t bytes) const {
  std::size_t count = 1;
  std::uintmax_t total = bytes;
  for (const fs::path& other : files::list(path.parent_path())) {
    if (other == path || other.extension() != path.extension()) continue;
    std::error_code error;
    const std::uintmax_t size = fs::file_size(other, error);
    ++count;
    total += error ? 0 : size;
  }
  std::error_code ignored;
  return (count <= quota_.count || fs::exists(path, ignored)) && total <= quota_.bytes;
}

Result<Draft> Drafts::put(const link::KeyPair& author, const DraftKey& key, const Json& content,
                          std::optional<std::uint64_t> expected, UtcTime now) {
  Draft stored = get(author, key);
  if (expected && stored.revision != 0 && stored.content == content) return stored;
  if (!may_replace(stored, content, expected)) return Error{Errc::stale, "a newer draft is stored"};
  // A deleted draft leaves no counter behind. Starting from the clock keeps a tab that still holds
  // one of its revisions from matching the draft that is written next under the same key.
  last_revision_ =
      std::max({last_revision_ + 1, stored.revision + 1, static_cast<std::uint64_t>(now.value)});
  Draft draft{key, last_revision_, now, content};
  const fs::path path = path_of(author.public_key, key);
  const std::string bytes = encrypted_draft(draft, author);
  if (bytes.size() > quota_.bytes_each) {
    return Error{Errc::too_large,
                 "a draft is limited to " + std::to_string(quota_.bytes_each / 1024) + " KiB"};
  }
  if (!has_room(path, bytes.size())) {
    return Error{Errc::too_large, "too many drafts: delete those that you no longer need"};
  }
  if (const auto made = files::make_private_folder(path.parent_path()); !made) return made.error();
  if (const auto written = files::replace(path, bytes); !written) return written.error();
  return draft;
}

Result<void> Drafts::remove(const link::KeyPair& author, const DraftKey& key,
                            std::optional<std::uint64_t> expected) {
  const Draft stored = get(author, key);
  if (stored.revision == 0) return {};
  if (expected && *expected != stored.revision)
    return Error{Errc::stale, "a newer draft is stored"};
  return files::remove(path_of(author.public_key, key));
}

Result<UtcTime> Drafts::expiry_start(UtcTime now) {
  const fs::path marker = folder_ / "expiry-start";
  const std::size_t stored = number_in(files::read(marker).value_or(""), 0);
  if (stored != 0) return UtcTime{static_cast<std::int64_t>(stored)};
  if (const auto made = files::make_private_folder(folder_); !made) return made.error();
  const auto written = files::replace(marker, std::to_string(now.value));
  if (!written) return written.error();
  return now;
}

Result<std::size_t> Drafts::expire(UtcTime now) {
  const auto start = expiry_start(now);
  if (!start) return start.error();
  std::size_t count = 0;
  std::optional<Error> failure;
  for (const fs::path& author : files::list(folder_)) {
    for (const fs::path& path : files::list(author)) {
      if (!has_expired(path, *start, now)) continue;
      const auto removed = files::remove(path);
      if (removed) ++count;
      if (!removed && !failure) failure = removed.error();
    }
  }
  if (failure) return *failure;
  return count;
}

}  // namespace vigie::board
