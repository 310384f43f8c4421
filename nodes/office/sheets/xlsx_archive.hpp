// The zip archive of a workbook. Only this module includes it.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

struct zip;

namespace vigie::sheets {

class XlsxArchive {
 public:
  /// @param bytes Must outlive this object.
  explicit XlsxArchive(std::string_view bytes);

  /// The sizes in its directory, or the parts read so far, exceed unpacked_bytes_max.
  bool is_too_large() const { return is_too_large_; }
  /// Unpacks no more than the size in the directory. Nothing: the archive or the part is damaged,
  /// missing or too large.
  std::optional<std::string> part(const std::string& name);

 private:
  std::unique_ptr<zip, void (*)(zip*)> archive_;
  std::size_t unpacked_bytes_ = 0;
  bool is_too_large_ = false;
};

}  // namespace vigie::sheets
