#include "nodes/hospital/alone/message_store.hpp"

#include <pthread.h>
#include <sodium.h>
#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <filesystem>
#include <iterator>
#include <optional>
#include <sstream>
#include <system_error>
#include <utility>

#include "messages/support/text.hpp"
#include "ops/telemetry/log.hpp"
#include "storage/files/files.hpp"

namespace vigie::hospital {
namespace {

// The file of one stored message: six lines, then the message as it was received.
//
//   vigie stored message 1 / checksum of the rest / feed / positions / subjects / seen / content

constexpr std::string_view message_format = "vigie stored message 2";
constexpr std::string_view format_without_changes = "vigie stored message 1";

std::string checksum_of(std::string_view bytes) {
  std::array<unsigned char, crypto_generichash_BYTES_MIN> hash{};
  crypto_generichash(hash.data(), hash.size(), reinterpret_cast<const unsigned char*>(bytes.data()),
                     bytes.size(), nullptr, 0);
  return support::to_hex(hash);
}

template <class Number>
std::string line_of_numbers(const std::vector<Number>& numbers) {
  std::string line;
  for (const Number number : numbers) line += std::to_string(number) + ' ';
  return line + '\n';
}

template <class Number>
std::vector<Number> numbers_in_line(const std::string& line) {
  std::istringstream in(line);
  return {std::istream_iterator<Number>(in), {}};
}

std::string line_of_changes(const std::vector<StoredChange>& changes) {
  std::vector<std::uint64_t> numbers;
  for (const StoredChange& change : changes) {
    numbers.insert(numbers.end(), {change.exam.value, static_cast<std::uint64_t>(change.kind)});
  }
  return line_of_numbers(numbers);
}

std::vector<StoredChange> changes_in_line(const std::string& line) {
  const auto numbers = numbers_in_line<std::uint64_t>(line);
  std::vector<StoredChange> changes;
  for (std::size_t i = 0; i + 1 < numbers.size(); i += 2) {
    if (numbers[i + 1] > static_cast<std::uint64_t>(StoredChange::Kind::patient)) continue;
    changes.push_back({ExamId{numbers[i]}, static_cast<StoredChange::Kind>(numbers[i + 1])});
  }
  return changes;
}

std::string take_line(std::string& text) {
  const std::size_t end = text.find('\n');
  std::string line = text.substr(0, end);
  text.erase(0, end == std::string::npos ? end : end + 1);
  return line;
}

/// Creates its folder and that folder's parent if needed, and returns once the file and its name
/// are synced.
Result<void> write_message_file(const std::filesystem::path& file, const StoredMessage& message) {
  for (const auto& folder : {file.parent_path().parent_path(), file.parent_path()}) {
    if (::mkdir(folder.c_str(), S_IRWXU) != 0) continue;  // it exists, or the write says why not
    if (auto synced = files::sync_parent(folder); !synced) return synced;
  }
  const std::string body = message.feed + '\n' + line_of_numbers(message.positions) +
                           line_of_numbers(message.subjects) + std::to_string(message.seen.value) +
                           '\n' + line_of_changes(message.changes) + message.content;
  return files::replace(file, std::string(message_format) + '\n' + checksum_of(body) + '\n' + body);
}

/// Nothing if the file cannot be read or is damaged.
std::optional<StoredMessage> read_message_file(const std::filesystem::path& file) {
  std::string text = files::read(file).value_or("");
  const std::string version = take_line(text);
  if (version != message_format && version != format_without_changes) return std::nullopt;
  if (const std::string checksum = take_line(text); checksum != checksum_of(text)) {
    return std::nullopt;
  }
  StoredMessage message;
  message.feed = take_line(text);
  message.positions = numbers_in_line<std::size_t>(take_line(text));
  message.subjects = numbers_in_line<Subject>(take_line(text));
  std::istringstream(take_line(text)) >> message.seen.value;
  if (version == message_format) message.changes = changes_in_line(take_line(text));
  message.content = std::move(text);
  return message;
}

/// A short message counts as 1 KiB, which also limits the number of files.
std::size_t stored_size(const StoredMessage& message) {
  return std::max<std::size_t>(message.content.size(), 1024);
}

void log_file_failure(const Result<void>& result) {
  if (!result) telemetry::log_error("stored_message_disk_error", {{"why", result.error().what}});
}

}  // namespace

MessageStore::MessageStore(std::filesystem::path folder, std::shared_ptr<Inbox> inbox,
                           std::size_t bytes_max)
    : folder_(std::move(folder)), inbox_(std::move(inbox)), bytes_max_(bytes_max) {}

MessageStore::~MessageStore() {
  {
    const std::lock_guard lock(mutex_);
    is_stopping_ = true;
  }
  has_job_.notify_one();
  if (writer_.joinable()) writer_.join();
}

std::size_t MessageStore::load() {
  std::error_code error;
  std::vector<std::filesystem::path> files;
  for (std::filesystem::directory_iterator at(folder_, error), end; !error && at != end;
       at.increment(error)) {
    files.push_back(at->path());
  }
  std::size_t damaged = 0;
  if (error && error != std::errc::no_such_file_or_directory) {
    log_file_failure(Error{Errc::io_error, folder_.string() + ": " + error.message()});
    ++damaged;
  }
  for (const std::filesystem::path& file : files) {
    const std::string name = file.filename().string();
    std::uint64_t number = 0;
    const char* end = std::from_chars(name.data(), name.data() + name.size(), number).ptr;
    if (name.ends_with(".new")) std::filesystem::remove(file, error);  // never acknowledged
    last_number_ = std::max(last_number_, number);
    if (end != name.data() + name.size()) continue;
    if (auto message = read_message_file(file)) {
      insert(number, std::move(*message));
      continue;
    }
    telemetry::log_error("stored_message_damaged", {{"file", file.string() + ".damaged"}});
    std::filesystem::rename(file, file.string() + ".damaged", error);
    ++damaged;
  }
  return damaged;
}

void MessageStore::insert(std::uint64_t number, StoredMessage message) {
  bytes_ += stored_size(message);
  {
    const std::lock_guard lock(mutex_);
    for (const Subject subject : message.subjects) subjects_[subject].insert(number);
    if (!message.changes.empty()) changing_.insert(number);
    changes_.insert(message.changes.begin(), message.changes.end());
  }
  messages_.emplace(number, std::move(message));
  count_ = messages_.size();
}

void MessageStore::add(StoredMessage message, std::function<void(Errc)> done) {
  if (bytes_ + stored_size(message) > bytes_max_) return done(Errc::limit_reached);
  const std::uint64_t number = ++last_number_;
  insert(number, message);
  unsynced_.insert(number);
  run_on_writer([this, number, message = std::move(message), done = std::move(done)] {
    const auto written = write_message_file(folder_ / std::to_string(number), message);
    log_file_failure(written);
    inbox_->post([this, number, done, is_written = static_cast<bool>(written)] {
      unsynced_.erase(number);
      if (!is_written) remove(number);
      done(is_written ? Errc::ok : Errc::io_error);
    });
  });
}

void MessageStore::remove(std::uint64_t number) {
  const auto node = messages_.extract(number);
  bytes_ -= stored_size(node.mapped());
  {
    const std::lock_guard lock(mutex_);
    for (const Subject subject : node.mapped().subjects) {
      subjects_[subject].erase(number);
      if (subjects_[subject].empty()) subjects_.erase(subject);
    }
    changing_.erase(number);
    expedited_.erase(number);
    for (const StoredChange& change : node.mapped().changes) changes_.erase(changes_.find(change));
  }
  count_ = messages_.size();
  // The removal is synced: after a power loss, an old message must not be replayed over a newer
  // one.
  run_on_writer(
      [this, number] { log_file_failure(files::remove(folder_ / std::to_string(number))); });
}

std::vector<StoredChange> MessageStore::changes() const {
  const std::lock_guard lock(mutex_);
  std::vector<StoredChange> all;
  std::unique_copy(changes_.begin(), changes_.end(), std::back_inserter(all));
  return all;
}

bool MessageStore::has_any(const std::vector<Subject>& subjects) const {
  const std::lock_guard lock(mutex_);
  return std::ranges::any_of(subjects, [this](Subject one) { return subjects_.contains(one); });
}

std::uint64_t MessageStore::next() const {
  const std::lock_guard lock(mutex_);
  // The latest expedited message is the likeliest to be about a patient who is waiting.
  std::uint64_t number = expedited_.empty() ? messages_.begin()->first : *expedited_.rbegin();
  if (!changing_.empty()) number = *changing_.begin();
  for (std::uint64_t later = 0; std::exchange(later, number) != number;) {
    for (const Subject subject : messages_.at(later).subjects) {
      number = std::min(number, *subjects_.at(subject).begin());
    }
  }
  return number;
}

bool MessageStore::expedite(const std::vector<Subject>& subjects) {
  const std::lock_guard lock(mutex_);
  bool is_found = false;
  for (const Subject subject : subjects) {
    const auto at = subjects_.find(subject);
    if (at == subjects_.end()) continue;
    expedited_.insert(*at->second.rbegin());
    is_found = true;
  }
  return is_found;
}

void MessageStore::run_on_writer(std::function<void()> job) {
  {
    const std::lock_guard lock(mutex_);
    jobs_.push_back(std::move(job));
  }
  has_job_.notify_one();
  if (!writer_.joinable()) writer_ = std::thread([this] { write_until_stopped(); });
}

void MessageStore::write_until_stopped() {
  ::pthread_setname_np(::pthread_self(), "vigie-messages");
  while (true) {
    std::unique_lock lock(mutex_);
    has_job_.wait(lock, [this] { return is_stopping_ || !jobs_.empty(); });
    if (jobs_.empty()) return;
    const std::function<void()> job = std::move(jobs_.front());
    jobs_.pop_front();
    lock.unlock();
    job();
  }
}

}  // namespace vigie::hospital
