#include "nodes/hospital/alone/message_file.hpp"

#include <sodium.h>
#include <sys/stat.h>

#include <array>
#include <iterator>
#include <sstream>
#include "messages/support/text.hpp"
#include "storage/files/files.hpp"

namespace vigie::hospital {
namespace {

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

}  // namespace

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

}  // namespace vigie::hospital
