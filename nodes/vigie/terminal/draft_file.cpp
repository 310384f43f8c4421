#include "nodes/vigie/terminal/draft_file.hpp"

#include <chrono>
#include <cstdlib>
#include <ctime>
#include <fstream>
#include <nlohmann/json.hpp>

#include "storage/files/files.hpp"

namespace vigie::cli {
namespace {

constexpr auto draft_retention = std::chrono::hours{7 * 24};
constexpr std::string_view draft_ending = ".texts.json";

/// Where programs of this user keep what outlives them; empty: nowhere.
std::filesystem::path state_folder() {
  const char* state = std::getenv("XDG_STATE_HOME");
  if (state && *state) return state;
  const char* home = std::getenv("HOME");
  return home && *home ? std::filesystem::path(home) / ".local/state" : std::filesystem::path();
}

/// By the file's modification time; false if there is no such file.
bool is_old_file(const std::filesystem::path& file) {
  std::error_code failed;
  const auto written = std::filesystem::last_write_time(file, failed);
  return !failed && std::filesystem::file_time_type::clock::now() - written > draft_retention;
}

std::int64_t unix_seconds() { return std::time(nullptr); }

bool write_rows(const std::filesystem::path& file, const nlohmann::json& rows) {
  std::error_code failed;
  if (rows.empty()) {
    std::filesystem::remove(file, failed);
    return !failed;
  }
  std::filesystem::create_directories(file.parent_path(), failed);
  // A text that is no UTF-8 is refused when it is sent; until then it is kept as well as can be.
  const std::string text = rows.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  return static_cast<bool>(
      files::replace(file, text, {.is_synced = false, .has_other_writers = true}));
}

/// The file's drafts by exam, after erasing the old ones. Each has its own time, `at`, because
/// every new draft rewrites the file. Earlier releases wrote none.
nlohmann::json current_rows(const std::filesystem::path& file) {
  nlohmann::json rows = nlohmann::json::object();
  if (is_old_file(file)) return write_rows(file, rows), rows;
  std::ifstream in(file, std::ios::binary);
  const auto stored = nlohmann::json::parse(in, nullptr, false);
  if (!stored.is_object()) return rows;
  const std::int64_t oldest = unix_seconds() - std::chrono::seconds{draft_retention}.count();
  for (const auto& [exam, row] : stored.items()) {
    const bool is_old = row.contains("at") && row["at"].is_number() && row["at"] < oldest;
    if (row.is_object() && !is_old) rows[exam] = row;
  }
  if (rows.size() != stored.size()) write_rows(file, rows);
  return rows;
}

}  // namespace

DraftFile::DraftFile(const std::string& name) {
  const std::filesystem::path folder = state_folder();
  if (!folder.empty()) file_ = folder / "vigie" / (name + std::string(draft_ending));
}

Drafts DraftFile::read() const {
  const nlohmann::json rows = current_rows(file_);
  Drafts drafts;
  for (const auto& [exam, row] : rows.items()) {
    drafts[exam] = {row.value("what", ""), row.value("text", ""), row.value("critical", ""),
                    row.value("word", "tardif " + exam)};
  }
  return drafts;
}

bool DraftFile::write(const Drafts& drafts) const {
  if (file_.empty()) return false;
  const nlohmann::json before = current_rows(file_);
  nlohmann::json rows;
  for (const auto& [exam, draft] : drafts) {
    const auto known = before.find(exam);
    const bool is_unchanged =
        known != before.end() && known->contains("at") && known->value("text", "") == draft.text;
    rows[exam] = {{"what", draft.what},
                  {"text", draft.text},
                  {"critical", draft.critical},
                  {"word", draft.word},
                  {"at", is_unchanged ? known->at("at") : nlohmann::json(unix_seconds())}};
  }
  return write_rows(file_, rows);
}

void remove_old_drafts() {
  const std::filesystem::path folder = state_folder();
  if (folder.empty()) return;
  std::error_code failed, ignored;
  for (std::filesystem::directory_iterator file{folder / "vigie", failed}, end;
       !failed && file != end; file.increment(failed)) {
    const std::string name = file->path().filename();
    if (name.ends_with(draft_ending)) {
      current_rows(file->path());
    } else if (name.contains(draft_ending) && is_old_file(file->path())) {
      std::filesystem::remove(file->path(), ignored);  // left by an interrupted write
    }
  }
}

}  // namespace vigie::cli
