#include "nodes/audit/pages.hpp"

#include <algorithm>
#include <optional>

#include "messages/support/text.hpp"

namespace vigie::audit {
namespace {

/// Ignores case, as the search does.
bool is_same_order(std::string_view one, std::string_view other) {
  const auto lower = [](char c) { return c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c; };
  return std::ranges::equal(one, other, {}, lower, lower);
}

constexpr std::size_t problems_max = 100;
constexpr std::uint64_t line_bytes_max = 16 * 1024;

class PageReader {
 public:
  PageReader(const std::filesystem::path& folder, const PageRequest& request, std::size_t bytes)
      : folder_(folder),
        request_(request),
        from_(request.from ? timestamp(request.from) : ""),
        until_(request.until && !request.verifies ? timestamp(request.until) : "~"),
        budget_(bytes) {
    page_.next = request.cursor;
  }

  Result<Page> read(std::uint64_t written) {
    const auto files = list_files(folder_);
    if (!files) return files.error();
    for (const TrailFile& file : *files) {
      if (file.first < request_.cursor.file || is_skipped(file)) continue;
      if (page_.next.file != file.first) page_.next = {file.first, 0};
      const auto is_whole = read_file(file, file == files->back());
      if (!is_whole) return is_whole.error();
      if (!*is_whole) return std::move(page_);
    }
    page_.is_last = true;
    if (request_.verifies && sequence_ < written && (sequence_ != 0 || files->empty())) {
      report_missing(written + 1);
    }
    return std::move(page_);
  }

 private:
  /// A verification skips nothing once it has begun, whatever the clock did.
  bool is_skipped(const TrailFile& file) const {
    if (request_.verifies && page_.next.file != 0) return false;
    return file.day < from_.substr(0, day_bytes) || file.day > until_;
  }

  bool is_full() const {
    return page_.lines.size() >= page_lines_max || page_.problems.size() >= problems_max;
  }

  /// Reads on from page_.next, which stays after at least one line of the file: the next page finds
  /// the previous hash there. @return False if the page ends before the file does.
  Result<bool> read_file(const TrailFile& file, bool is_newest) {
    const std::uint64_t before = std::min(page_.next.offset, line_bytes_max);
    const std::uint64_t wanted = std::max(budget_, line_bytes_max);
    const auto bytes =
        read_part(folder_ / file.name(), page_.next.offset - before, before + wanted);
    if (!bytes) return bytes.error();
    std::string_view rest = *bytes;
    if (before > 0) resume_after(rest.substr(0, before - 1));
    rest.remove_prefix(std::min<std::size_t>(before, rest.size()));
    const bool has_end = rest.size() < wanted;
    const std::size_t size = rest.size();
    for (std::size_t end = rest.find('\n'); end != std::string_view::npos; end = rest.find('\n')) {
      take(file, rest.substr(0, end));
      page_.next.offset += end + 1;
      rest.remove_prefix(end + 1);
      if (is_full()) return false;
    }
    // The node may be in the middle of the newest file's last line.
    if (has_end ? !rest.empty() && !is_newest : rest.size() == size) {
      take(file, {});
      page_.next.offset += rest.size();
    }
    budget_ -= std::min<std::uint64_t>(budget_, size);
    return has_end && (budget_ > 0 || is_newest);
  }

  void resume_after(std::string_view text) {
    const auto line = parse_line(text.substr(text.rfind('\n') + 1));
    if (!line) return;
    sequence_ = line->sequence;
    hash_ = line->hash;
  }

  void take(const TrailFile& file, std::string_view text) {
    const auto line = parse_line(text);
    if (!request_.verifies) {
      if (!line) ++page_.damaged;
      if (line && is_listed(*line)) page_.lines.emplace_back(text);
    } else if (line) {
      check(file, *line);
      note(*line);
    } else {
      page_.problems.push_back(file.name() + ": the line at byte " +
                               std::to_string(page_.next.offset) + " is damaged");
    }
  }

  bool is_listed(const Line& line) const {
    const auto& exams = request_.exams;
    return (exams.empty() || std::ranges::find(exams, line.exam) != exams.end()) &&
           (!request_.person || line.person == request_.person) &&
           (request_.order.empty() || is_same_order(unescaped(line.order), request_.order)) &&
           line.time >= from_ && line.time < until_;
  }

  void check(const TrailFile& file, const Line& line) {
    const auto report = [&](const char* what) {
      page_.problems.push_back(file.name() + ": line " + std::to_string(line.sequence) + what);
    };
    if (line.sequence == sequence_ + 1) {
      if (!line.follows(hash_))
        report(" does not match its hash: it or the line before was edited");
    } else if (line.sequence <= sequence_) {
      report(" is out of order");
    } else if (sequence_ != 0) {
      report_missing(line.sequence);
    }
    // A list skips files by their names, so a renamed file would hide its lines.
    if (!line.time.starts_with(file.day) && misnamed_ != file.first) {
      misnamed_ = file.first;
      report(" is of another day than the file's name says");
    }
    sequence_ = line.sequence;
    hash_ = line.hash;
  }

  void report_missing(std::uint64_t next) {
    const std::string first = std::to_string(sequence_ + 1);
    page_.problems.push_back(next == sequence_ + 2 ? "line " + first + " is missing"
                                                   : "lines " + first + " to " +
                                                         std::to_string(next - 1) + " are missing");
  }

  void note(const Line& line) {
    const auto number = [&](std::string_view name) {
      return number_in(line.detail_of(name)).value_or(0);
    };
    if (page_.first == 0) {
      page_.first = line.sequence;
      page_.first_time = line.time;
    }
    page_.last = line.sequence;
    if (line.is_trail("file")) page_.trail = number("trail");
    if (line.is_trail("expired")) page_.expired_through = number("through");
    if (line.is_trail("checkpoint")) {
      page_.own.push_back(
          {{}, 0, line.sequence, support::to_hex(line.hash), std::string(line.time)});
    }
    if (line.kind == name_of(AuditKind::witness) && line.what == "other") {
      page_.witnessed.push_back({SiteId{static_cast<SiteId::rep>(number("site"))}, number("trail"),
                                 number("sequence"), std::string(line.detail_of("hash")),
                                 std::string(line.time)});
    }
  }

  const std::filesystem::path& folder_;
  const PageRequest& request_;
  const std::string from_, until_;
  std::uint64_t budget_;
  Page page_;
  std::uint64_t sequence_ = 0;  ///< of the previous line; 0: none is known
  Hash hash_{};
  std::uint64_t misnamed_ = 0;
};

}  // namespace

Result<Page> read_page(const std::filesystem::path& folder, const PageRequest& request,
                       std::uint64_t written, std::size_t page_bytes) {
  return PageReader(folder, request, page_bytes).read(written);
}

/// An order number is left out, as it is whatever the auditor typed.
std::string summary_of(const PageRequest& request) {
  std::string text;
  if (request.person) text += " person=" + std::to_string(request.person.value);
  if (!request.order.empty()) text += " by=order";
  if (request.from) text += " from=" + timestamp(request.from);
  if (request.until) text += " until=" + timestamp(request.until);
  return text.empty() ? text : text.substr(1);
}

}  // namespace vigie::audit
