#include "ops/telemetry/log.hpp"

#include <spdlog/pattern_formatter.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cstdlib>
#include <map>
#include <memory>
#include <mutex>

#include "ops/telemetry/log_output.hpp"

namespace vigie::telemetry {
namespace {

constexpr std::size_t value_bytes_max = 512;
constexpr std::array<std::string_view, 5> level_names = {"debug", "info", "warning", "error",
                                                         "off"};

std::atomic<LogLevel> enabled_from{LogLevel::info};
std::atomic<LogFormat> line_format{LogFormat::text};

class CentreNames {
 public:
  void set(SiteId id, std::string name) {
    const std::lock_guard lock(mutex_);
    names_[id] = std::move(name);
  }
  std::string of(SiteId id) {
    const std::lock_guard lock(mutex_);
    const auto at = names_.find(id);
    return at == names_.end() ? std::to_string(id.value) : at->second;
  }

 private:
  std::mutex mutex_;
  std::map<SiteId, std::string> names_;
};

CentreNames& centre_names() {
  static CentreNames names;
  return names;
}

std::string& site_name() {
  static std::string name;
  return name;
}

/// Does systemd's journal read standard error? It says so by device and inode.
bool is_read_by_journal() {
  const char* stream = std::getenv("JOURNAL_STREAM");
  struct stat is{};
  if (!stream || fstat(STDERR_FILENO, &is) != 0) return false;
  return stream == std::to_string(is.st_dev) + ":" + std::to_string(is.st_ino);
}

/// The journal's own mark of a line's weight (sd-daemon(3)): `journalctl -p warning` goes by it.
class Priority : public spdlog::custom_flag_formatter {
 public:
  void format(const spdlog::details::log_msg& message, const std::tm&,
              spdlog::memory_buf_t& out) override {
    const std::string_view mark = message.level >= spdlog::level::err    ? "<3>"
                                  : message.level == spdlog::level::warn ? "<4>"
                                  : message.level == spdlog::level::info ? "<6>"
                                                                         : "<7>";
    out.append(mark.data(), mark.data() + mark.size());
  }
  std::unique_ptr<custom_flag_formatter> clone() const override {
    return std::make_unique<Priority>();
  }
};

std::unique_ptr<spdlog::formatter> make_formatter(const char* pattern) {
  auto format = std::make_unique<spdlog::pattern_formatter>(spdlog::pattern_time_type::utc);
  format->add_flag<Priority>('*');
  format->set_pattern(std::string(is_read_by_journal() ? "%*" : "") + pattern);
  return format;
}

spdlog::level::level_enum level_of(LogLevel level) {
  switch (level) {
    case LogLevel::debug:
      return spdlog::level::debug;
    case LogLevel::info:
      return spdlog::level::info;
    case LogLevel::warning:
      return spdlog::level::warn;
    case LogLevel::error:
    case LogLevel::off:
      break;
  }
  return spdlog::level::err;
}

bool is_plain(char c) { return c > ' ' && c <= '~' && c != '"' && c != '\\' && c != '='; }

void append_escaped(std::string& out, char c, LogFormat format) {
  constexpr std::string_view hex = "0123456789abcdef";
  const auto byte = static_cast<unsigned char>(c);
  switch (c) {
    case '"':
    case '\\':
      out += '\\';
      out += c;
      return;
    case '\n':
      out += "\\n";
      return;
    case '\r':
      out += "\\r";
      return;
    case '\t':
      out += "\\t";
      return;
    default:
      if (c >= ' ' && c <= '~') {
        out += c;
      } else {
        out += format == LogFormat::json ? "\\\\x" : "\\x";
        out += hex[byte >> 4];
        out += hex[byte & 15];
      }
  }
}

void append_value(std::string& out, std::string_view value) {
  const bool cut = value.size() > value_bytes_max;
  value = value.substr(0, value_bytes_max);
  if (!cut && !value.empty() && std::all_of(value.begin(), value.end(), is_plain)) {
    out += value;
    return;
  }
  out += '"';
  for (const char c : value) append_escaped(out, c, LogFormat::text);
  out += '"';
  if (cut) out += "...";
}

void append_json_string(std::string& out, std::string_view value) {
  out += '"';
  for (const char c : value.substr(0, value_bytes_max)) append_escaped(out, c, LogFormat::json);
  if (value.size() > value_bytes_max) out += "...";
  out += '"';
}

/// The members of a JSON line that follow "time" and "level".
std::string json_members(std::string_view name, std::initializer_list<Field> fields) {
  std::string line;
  Field("event", name).append_json_to(line);
  if (!site_name().empty()) Field("site", site_name()).append_json_to(line += ',');
  line += ",\"fields\":{";
  for (const Field& field : fields) {
    if (&field != fields.begin()) line += ',';
    field.append_json_to(line);
  }
  return line += '}';
}

class Logger {
 public:
  void log(LogLevel level, std::string_view name, std::initializer_list<Field> fields) {
    const std::lock_guard lock(mutex_);
    const bool may_use_reserve = is_stopping_ || level == LogLevel::error;
    report_dropped(may_use_reserve);
    if (!output_.write(line_of(level, name, fields), may_use_reserve)) ++dropped_;
  }
  void begin_stop() {
    const std::lock_guard lock(mutex_);
    is_stopping_ = true;
    report_dropped(true);
  }
  std::uint64_t dropped() const { return dropped_; }

 private:
  void report_dropped(bool may_use_reserve) {
    if (reported_ == dropped_) return;
    const std::string line =
        line_of(LogLevel::warning, "log_lines_dropped", {{"count", dropped_ - reported_}});
    if (output_.write(line, may_use_reserve)) reported_ = dropped_;
  }
  std::string line_of(LogLevel level, std::string_view name, std::initializer_list<Field> fields) {
    const bool is_json = line_format.load(std::memory_order_relaxed) == LogFormat::json;
    const std::string event =
        is_json ? json_members(name, fields) : log_line(name, site_name(), fields);
    spdlog::memory_buf_t line;
    (is_json ? json_ : text_)->format({"vigie", level_of(level), event}, line);
    return {line.data(), line.size()};
  }

  std::mutex mutex_;
  std::unique_ptr<spdlog::formatter> text_ = make_formatter("%Y-%m-%dT%H:%M:%S.%eZ %l %v");
  std::unique_ptr<spdlog::formatter> json_ =
      make_formatter(R"({"time":"%Y-%m-%dT%H:%M:%S.%eZ","level":"%l",%v})");
  LogOutput output_;
  std::atomic<std::uint64_t> dropped_ = 0;
  std::uint64_t reported_ = 0;
  bool is_stopping_ = false;
};

Logger& logger() {
  static Logger instance;
  return instance;
}

}  // namespace

bool log_level_of(std::string_view name, LogLevel& out) {
  const auto at = std::find(level_names.begin(), level_names.end(), name);
  if (at == level_names.end()) return false;
  out = static_cast<LogLevel>(at - level_names.begin());
  return true;
}

bool log_format_of(std::string_view name, LogFormat& out) {
  if (name != "text" && name != "json") return false;
  out = name == "json" ? LogFormat::json : LogFormat::text;
  return true;
}

std::string Field::value() const {
  switch (kind_) {
    case Kind::centre:
      return centre_names().of(SiteId{static_cast<std::uint16_t>(number_)});
    case Kind::signed_number:
      return std::to_string(static_cast<std::int64_t>(number_));
    case Kind::unsigned_number:
      return std::to_string(number_);
    case Kind::text:
    case Kind::boolean:
      break;
  }
  return std::string(text_);
}

bool Field::is_json_literal() const {
  constexpr std::uint64_t exact_max = std::uint64_t{1} << 53U;
  if (kind_ == Kind::text || kind_ == Kind::centre) return false;
  const bool is_negative = kind_ == Kind::signed_number && static_cast<std::int64_t>(number_) < 0;
  return (is_negative ? 0 - number_ : number_) <= exact_max;
}

void Field::append_to(std::string& line) const {
  line += ' ';
  line += key_;
  line += '=';
  append_value(line, value());
}

void Field::append_json_to(std::string& line) const {
  append_json_string(line, key_);
  line += ':';
  if (is_json_literal()) {
    line += value();
  } else {
    append_json_string(line, value());
  }
}

void start_log(LogLevel level, std::string site, LogFormat format) {
  site_name() = std::move(site);
  line_format.store(format, std::memory_order_relaxed);
  enabled_from.store(level, std::memory_order_relaxed);
}

void name_centre(SiteId id, std::string name) { centre_names().set(id, std::move(name)); }

bool log_enabled(LogLevel level) {
  return level >= enabled_from.load(std::memory_order_relaxed) && level != LogLevel::off;
}

void log(LogLevel level, std::string_view name, std::initializer_list<Field> fields) {
  if (log_enabled(level)) logger().log(level, name, fields);
}

void release_log_reserve() { logger().begin_stop(); }

std::uint64_t dropped_log_lines() { return logger().dropped(); }

std::string log_value(std::string_view value) {
  std::string out;
  append_value(out, value);
  return out;
}

std::string log_line(std::string_view name, std::string_view site,
                     std::initializer_list<Field> fields) {
  std::string line(name);
  if (!site.empty()) Field("site", site).append_to(line);
  for (const Field& field : fields) field.append_to(line);
  return line;
}

}  // namespace vigie::telemetry
