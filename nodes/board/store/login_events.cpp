#include "nodes/board/store/login_events.hpp"

#include <algorithm>
#include <sstream>
#include <utility>

#include "nodes/board/json/request_parameters.hpp"

namespace vigie::board {
namespace {

// The limits of a `record` query.
constexpr std::size_t record_events_max = 8, record_text_bytes = 64;

}  // namespace

LoginEvents::LoginEvents(std::string board, std::string_view saved) : board_(std::move(board)) {
  std::istringstream in{std::string(saved)};
  for (std::string line; lines_.size() < count_max && std::getline(in, line);) {
    if (json_in(line).is_object()) lines_.push_back(line);
  }
}

void LoginEvents::add(const LoginEvent& event, UtcTime now) {
  if (lines_.size() >= count_max) {
    ++dropped_;
    return;
  }
  Json json = Json::object();
  json["at"] = now.value;
  json["event"] = event.event;
  json["outcome"] = event.outcome;
  json["person"] = event.person.value;
  json["key"] = event.key.value;
  json["address"] = event.address.substr(0, record_text_bytes);
  json["board"] = board_.substr(0, record_text_bytes);
  json["detail"] = event.detail.substr(0, record_text_bytes);
  lines_.push_back(json.dump(-1, ' ', false, Json::error_handler_t::ignore));
}

std::string LoginEvents::next_batch() {
  batch_ = std::min(lines_.size(), record_events_max);
  Json events = Json::array();
  for (std::size_t i = 0; i < batch_; ++i) events.push_back(Json::parse(lines_[i], nullptr, false));
  return Json{{"events", std::move(events)}}.dump();
}

void LoginEvents::acknowledge(UtcTime now) {
  for (; batch_ > 0; --batch_) lines_.pop_front();
  if (dropped_ == 0) return;
  add({"events_dropped", "ok", "", {}, {}, std::to_string(std::exchange(dropped_, 0))}, now);
}

std::string LoginEvents::text() const {
  std::string all;
  for (const std::string& line : lines_) all += line + '\n';
  return all;
}

}  // namespace vigie::board
