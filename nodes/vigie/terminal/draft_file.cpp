#include "nodes/vigie/terminal/draft_file.hpp"

#include <unistd.h>

#include <chrono>
#include <cstdlib>
#include <fstream>
#include <nlohmann/json.hpp>

namespace vigie::cli {
namespace {

constexpr auto longest_kept = std::chrono::hours{7 * 24};

/// Where programs of this user keep what outlives them; empty: nowhere.
std::filesystem::path state_folder() {
  const char* state = std::getenv("XDG_STATE_HOME");
  if (state && *state) return state;
  const char* home = std::getenv("HOME");
  return home && *home ? std::filesystem::path(home) / ".local/state" : std::filesystem::path();
}

}  // namespace

DraftFile::DraftFile(const std::string& name) {
  const std::filesystem::path folder = state_folder();
  if (!folder.empty()) file_ = folder / "vigie" / (name + ".texts.json");
}

Drafts DraftFile::read() const {
  std::error_code failed;
  const auto written = std::filesystem::last_write_time(file_, failed);
  if (failed) return {};
  if (std::filesystem::file_time_type::clock::now() - written > longest_kept) {
    std::filesystem::remove(file_, failed);
    return {};
  }
  std::ifstream in(file_, std::ios::binary);
  const auto json = nlohmann::json::parse(in, nullptr, false);
  Drafts drafts;
  if (!json.is_object()) return drafts;
  for (const auto& [exam, row] : json.items()) {
    if (!row.is_object()) continue;
    drafts[exam] = {row.value("what", ""), row.value("text", ""), row.value("critical", ""),
                    row.value("word", "tardif " + exam)};
  }
  return drafts;
}

bool DraftFile::write(const Drafts& drafts) const {
  if (file_.empty()) return false;
  std::error_code failed;
  if (drafts.empty()) {
    std::filesystem::remove(file_, failed);
    return !failed;
  }
  nlohmann::json json;
  for (const auto& [exam, draft] : drafts) {
    json[exam] = {{"what", draft.what},
                  {"text", draft.text},
                  {"critical", draft.critical},
                  {"word", draft.word}};
  }
  std::filesystem::create_directories(file_.parent_path(), failed);
  std::string fresh = file_.string() + ".XXXXXX";
  const int made = ::mkstemp(fresh.data());  // open to its owner alone
  if (made < 0) return false;
  ::close(made);
  std::ofstream out(fresh, std::ios::binary);
  // A text that is no UTF-8 is refused when it is sent; until then it is kept as well as can be.
  out << json.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  out.close();
  if (out) std::filesystem::rename(fresh, file_, failed);
  const bool is_written = out && !failed;
  if (!is_written) std::filesystem::remove(fresh, failed);
  return is_written;
}

}  // namespace vigie::cli
