#include "actors/host/base/archive_check.hpp"

#include "actors/core/room/state/blank.hpp"

namespace vigie::actors {

Result<void> go_on(const storage::Journal& journal, ArchiveCheck& check, std::size_t bytes_max) {
  std::size_t bytes = 0;
  bool over = true;
  ExamId stray;
  const room::Forgotten nothing;
  const room::Forgotten& forgotten = check.forgotten ? *check.forgotten : nothing;
  const auto read = journal.scan_archive(check.read, [&](const storage::ArchiveRecord& record) {
    if (record.index > check.through) return false;
    if (bytes >= bytes_max && record.index != check.read) return over = false;
    if (room::is_stray_blank(forgotten, record.index, record.exam, record.bytes)) {
      stray = record.exam;
      return false;
    }
    check.found.add(record.index, record.exam, record.bytes);
    check.read = record.index;
    bytes += record.bytes.size();
    return true;
  });
  if (!read) return read.error();
  if (stray) {
    return Error{Errc::corrupt,
                 "exam " + std::to_string(stray.value) + ": erased, but no erasure covers it"};
  }
  check.over = over;
  return {};
}

}  // namespace vigie::actors
