// Files that settings name: whether they are fit for use, whether they were replaced since, and
// when the certificates in them end.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "messages/types/base/time.hpp"

namespace vigie::settings {

/// What a file that a key names has to be.
enum class FileKind : std::uint8_t { readable, secret };
/// Why `file` is not that; empty: it is. A secret one must not be open to group or others.
std::string file_fault(const std::filesystem::path& file, FileKind kind);

/// Equal as long as none of `files` was written, replaced or taken away; only to be compared.
std::string state_of(const std::vector<std::filesystem::path>& files);

/// A file's certificate, PEM; of several the one that ends first.
struct Certificate {
  std::filesystem::path file;
  std::string subject;  ///< "/CN=lyon.example"
  UtcTime ends;
};
/// Nothing: there is none in `file`.
std::optional<Certificate> certificate_in(const std::filesystem::path& file);
/// For whoever has to renew it, from 30 days before its end on: "FILE: its certificate ... ends on
/// 2027-01-05". Empty: there is time.
std::string expiry_warning(const Certificate& certificate, UtcTime now);

}  // namespace vigie::settings
