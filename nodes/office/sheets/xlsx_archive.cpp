#include "nodes/office/sheets/xlsx_archive.hpp"

#include <zip.h>

#include "nodes/office/sheets/reader.hpp"

namespace vigie::sheets {

XlsxArchive::XlsxArchive(std::string_view bytes) : archive_(nullptr, zip_discard) {
  zip_source_t* source = zip_source_buffer_create(bytes.data(), bytes.size(), 0, nullptr);
  if (!source) return;
  archive_.reset(zip_open_from_source(source, ZIP_RDONLY, nullptr));
  if (!archive_) {
    zip_source_free(source);
    return;
  }
  std::size_t left = unpacked_bytes_max;
  zip_stat_t entry;
  for (zip_uint64_t i = 0; !is_too_large_ && zip_stat_index(archive_.get(), i, 0, &entry) == 0;
       ++i) {
    is_too_large_ = entry.size > left;
    left -= entry.size;
  }
}

std::optional<std::string> XlsxArchive::part(const std::string& name) {
  zip_stat_t entry;
  if (!archive_ || is_too_large_) return std::nullopt;
  if (zip_stat(archive_.get(), name.c_str(), ZIP_FL_NOCASE, &entry) != 0) return std::nullopt;
  unpacked_bytes_ += entry.size;  // many worksheets may name one part
  is_too_large_ = unpacked_bytes_ > unpacked_bytes_max;
  zip_file_t* file = is_too_large_ ? nullptr : zip_fopen_index(archive_.get(), entry.index, 0);
  if (!file) return std::nullopt;
  std::string bytes(entry.size, '\0');
  char beyond = 0;
  // The second read finds a false size, and makes the library verify the checksum.
  const bool is_whole =
      zip_fread(file, bytes.data(), bytes.size()) == static_cast<zip_int64_t>(bytes.size()) &&
      zip_fread(file, &beyond, 1) == 0;
  zip_fclose(file);
  if (!is_whole) return std::nullopt;
  return bytes;
}

}  // namespace vigie::sheets
