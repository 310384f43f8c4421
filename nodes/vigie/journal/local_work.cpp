#include "nodes/vigie/journal/local_work.hpp"

#include <iterator>

#include "config/settings/settings.hpp"
#include "messages/types/node/local_room_port.hpp"
#include "nodes/vigie/journal/journal_folder.hpp"
#include "storage/rocks/rocks_journal.hpp"

namespace vigie::cli {
namespace {

std::string count_of_local_exams(const std::filesystem::path& folder) {
  const auto journal = storage::open_rocks(folder.string(), storage::OpenMode::read, {});
  if (!journal) return journal.error().code == Errc::not_found ? "0" : "unknown";
  const auto replayed = replay_silently(**journal);
  return replayed ? std::to_string(replayed->room.state().exams().size()) : "unknown";
}

}  // namespace

std::string local_work_text(const std::filesystem::path& data_dir) {
  using Files = std::filesystem::directory_iterator;
  const auto beside = settings::local_dir(data_dir), room = settings::local_room_dir(data_dir);
  std::error_code error;
  const auto messages = std::distance(Files(beside / stored_messages_folder, error), Files());
  if (messages == 0 && !std::filesystem::exists(room, error)) return {};
  return "the exams and HL7 messages in " + beside.string() +
         " (exams: " + count_of_local_exams(room) + ", messages: " + std::to_string(messages) + ')';
}

}  // namespace vigie::cli
