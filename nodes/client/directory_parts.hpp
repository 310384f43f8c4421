// Joins what a node tells of its directory, part by part, until there is all of one version
// (messages/README.md, Queries). Asks nobody: its owner does, and hands in what he hears.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "messages/types/base/result.hpp"

namespace vigie::client {

/// A reply to QueryKind::directory.
struct DirectoryPart {
  std::uint32_t version = 0;
  std::size_t bytes = 0;   ///< of the whole
  std::size_t offset = 0;  ///< where this part begins
  std::string_view part;   ///< Base64
  /// Checksum of all but the version and the keys.
  std::string_view content = {};
};

class DirectoryParts {
 public:
  DirectoryParts() = default;
  /// For a client that holds a directory and does not need its keys: nothing is downloaded if the
  /// rest is unchanged. @param known content() of the directory that it holds.
  explicit DirectoryParts(std::string known) : content_(std::move(known)) {}

  /// What to ask for next.
  std::string argument() const;
  /// Takes the reply to argument(). One of another version than those before: begin_anew().
  /// @errors Errc::malformed: it is no such part; ask another node. As begin_anew().
  Result<void> take(const DirectoryPart& part);
  /// Forgets what there is: the directory has changed.
  /// @errors Errc::busy: for the third time; try again later.
  Result<void> begin_anew();

  bool is_whole() const { return is_whole_; }
  /// True if the known content is still current. There are no bytes then, and nothing more to ask.
  bool is_unchanged() const { return is_unchanged_; }
  /// Once is_whole() or is_unchanged().
  std::uint32_t version() const { return version_; }
  const std::string& content() const { return content_; }
  /// Once is_whole(): for codec::decode_directory().
  const std::string& bytes() const { return bytes_; }

  static constexpr int tries_max = 3;

 private:
  std::string bytes_, content_;
  std::uint32_t version_ = 0;
  int tries_ = 1;
  bool is_whole_ = false;
  bool is_unchanged_ = false;
};

}  // namespace vigie::client
