#include "nodes/audit/pages.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <utility>

#include "messages/replies/untrusted_json.hpp"
#include "messages/support/text.hpp"

namespace vigie::audit {
namespace {

/// Ignores case, as the search does.
bool is_same_order(std::string_view one, std::string_view other) {
  const auto lower = [](char c) { return c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c; };
  return std::ranges::equal(one, other, {}, lower, lower);
}

bool concerns(const Line& line, PersonId person) {
  constexpr std::string_view prefix = "of_person_";
  const std::string_view note = line.detail_of("note");
  return line.person == person ||
         (note.starts_with(prefix) && number_in(note.substr(prefix.size())) == person.value) ||
         (line.is_of_rights() && number_in(line.detail_of("person")) == person.value);
}

constexpr std::size_t problems_max = 100;
constexpr std::uint64_t line_bytes_max = 16 * 1024;
constexpr std::uint64_t backward_block_bytes = 4 * line_bytes_max;

class PageReader {
 public:
  PageReader(const std::filesystem::path& folder, const PageRequest& request, std::size_t bytes,
             const HospitalOfExam& archive)
      : folder_(folder), request_(request), archive_(archive), matcher_(request), budget_(bytes) {
    page_.file = request.cursor.file;
    page_.offset = request.cursor.offset;
  }

  Result<Page> read(std::uint64_t written) {
    const auto files = list_files(folder_);
    if (!files) return files.error();
    if (request_.newest_first && !request_.verifies) return read_backwards(*files);
    for (const TrailFile& file : *files) {
      if (file.first < request_.cursor.file || is_skipped(file)) continue;
      if (std::exchange(page_.file, file.first) != file.first) page_.offset = 0;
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
    if (request_.verifies && page_.file != 0) return false;
    return !matcher_.includes_day(file.day);
  }

  bool is_full() const {
    return page_.lines.size() >= page_lines_max || page_.problems.size() >= problems_max;
  }

  /// Reads on from the offset, which stays after at least one line of the file: the next page finds
  /// the previous hash there. @return False if the page ends before the file does.
  Result<bool> read_file(const TrailFile& file, bool is_newest) {
    const std::uint64_t before = std::min(page_.offset, line_bytes_max);
    const std::uint64_t wanted = std::max(budget_, line_bytes_max);
    const auto bytes = read_part(folder_ / file.name(), page_.offset - before, before + wanted);
    if (!bytes) return bytes.error();
    std::string_view rest = *bytes;
    if (before > 0) resume_after(rest.substr(0, before - 1));
    rest.remove_prefix(std::min<std::size_t>(before, rest.size()));
    const bool has_end = rest.size() < wanted;
    const std::size_t size = rest.size();
    for (std::size_t end = rest.find('\n'); end != std::string_view::npos; end = rest.find('\n')) {
      take(file, rest.substr(0, end));
      page_.offset += end + 1;
      rest.remove_prefix(end + 1);
      if (is_full()) return false;
    }
    // The node may be in the middle of the newest file's last line.
    if (has_end ? !rest.empty() && !is_newest : rest.size() == size) {
      take(file, {});
      page_.offset += rest.size();
    }
    budget_ -= std::min<std::uint64_t>(budget_, size);
    return has_end && (budget_ > 0 || is_newest);
  }

  /// The cursor is the end of the unread part.
  Result<Page> read_backwards(const std::vector<TrailFile>& files) {
    for (auto file = files.rbegin(); file != files.rend(); ++file) {
      const bool is_read = page_.file != 0 && file->first > page_.file;
      if (is_read || is_skipped(*file)) continue;
      std::error_code error;
      const std::uint64_t size = std::filesystem::file_size(folder_ / file->name(), error);
      if (error) return Error{Errc::io_error, file->name() + ": " + error.message()};
      const bool is_begun = std::exchange(page_.file, file->first) == file->first;
      page_.offset = is_begun ? std::min(page_.offset, size) : size;
      while (page_.offset > 0) {
        if (is_full() || budget_ == 0) return std::move(page_);
        if (const auto read = read_previous_block(*file, file == files.rbegin()); !read)
          return read.error();
      }
    }
    page_.is_last = true;
    return std::move(page_);
  }

  Result<void> read_previous_block(const TrailFile& file, bool is_newest) {
    const std::uint64_t size = std::min(page_.offset, backward_block_bytes);
    page_.offset -= size;
    budget_ -= std::min(budget_, size);
    const auto bytes = read_part(folder_ / file.name(), page_.offset, size);
    if (!bytes) return bytes.error();
    std::string_view rest = *bytes;
    if (page_.offset > 0) {  // the first line is left to the block in which it begins
      const std::size_t cut = rest.substr(0, line_bytes_max).find('\n') + 1;
      if (cut == 0) ++page_.damaged;
      rest.remove_prefix(cut);
      page_.offset += cut;
    }
    if (const auto oldest = parse_line(rest.substr(0, rest.find('\n'))))
      page_.first_time = oldest->time;
    const auto listed = std::ssize(page_.lines);
    for (std::size_t end = rest.find('\n'); end != std::string_view::npos; end = rest.find('\n')) {
      take(file, rest.substr(0, end));
      rest.remove_prefix(end + 1);
    }
    if (!rest.empty() && !is_newest) ++page_.damaged;
    std::reverse(page_.lines.begin() + listed, page_.lines.end());
    return {};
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
      if (line && is_listed(*line)) list(text, *line);
    } else if (line) {
      check(file, *line);
      note(*line);
    } else {
      page_.problems.push_back(file.name() + ": the line at byte " + std::to_string(page_.offset) +
                               " is damaged");
    }
  }

  void list(std::string_view text, const Line& line) {
    std::string& listed = page_.lines.emplace_back(text);
    if (!line.access_reason().empty()) return;
    listed.erase(static_cast<std::size_t>(line.reason.data() - text.data()), line.reason.size());
  }

  EstablishmentId hospital_of(const Line& line) {
    if (!line.exam) return line.hospital;
    if (line.hospital) return hospitals_[line.exam] = line.hospital;
    const auto [known, is_new] = hospitals_.try_emplace(line.exam);
    if (is_new && archive_) known->second = archive_(line.exam);
    return known->second;
  }

  bool is_listed(const Line& line) {
    return matcher_.matches(line) && (!request_.hospital || hospital_of(line) == request_.hospital);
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
  const HospitalOfExam& archive_;
  std::map<ExamId, EstablishmentId> hospitals_;
  const LineMatcher matcher_;
  std::uint64_t budget_;
  Page page_;
  std::uint64_t sequence_ = 0;  ///< of the previous line; 0: none is known
  Hash hash_{};
  std::uint64_t misnamed_ = 0;
};

using replies::Json;

constexpr std::uint64_t time_max = 253'402'300'799'999;  // the end of the year 9999

template <class Number>
bool read_number(const Json& json, Number& out,
                 std::uint64_t max = std::numeric_limits<Number>::max()) {
  if (!json.is_number_unsigned() || json.get<std::uint64_t>() > max) return false;
  out = json.get<Number>();
  return true;
}

bool read_flag(const Json& json, bool& out) {
  if (json.is_boolean()) out = json.get<bool>();
  return json.is_boolean();
}

bool read_member(const std::string& name, const Json& json, PageRequest& request) {
  if (name == "person") return read_number(json, request.person.value);
  if (name == "hospital") return read_number(json, request.hospital.value);
  if (name == "from") return read_number(json, request.from.value, time_max);
  if (name == "until") return read_number(json, request.until.value, time_max);
  if (name == "file") return read_number(json, request.cursor.file);
  if (name == "offset") return read_number(json, request.cursor.offset);
  if (name == "verify") return read_flag(json, request.verifies);
  if (name == "with_reason") return read_flag(json, request.with_reason);
  if (name == "newest_first") return read_flag(json, request.newest_first);
  if (name == "order" && json.is_string()) {
    request.order = json.get<std::string>();
    return true;
  }
  if (name != "exams" || !json.is_array() || json.size() > PageRequest::exams_max) return false;
  for (const Json& exam : json) {
    if (!read_number(exam, request.exams.emplace_back().value)) return false;
  }
  return true;
}

}  // namespace

LineMatcher::LineMatcher(const PageRequest& request)
    : request_(request),
      from_(request.from ? timestamp(request.from) : ""),
      until_(request.until && !request.verifies ? timestamp(request.until) : "~") {}

bool LineMatcher::matches(const Line& line) const {
  const auto& exams = request_.exams;
  return (exams.empty() || std::ranges::contains(exams, line.exam)) &&
         (!request_.person || concerns(line, request_.person)) &&
         (!request_.with_reason || !line.access_reason().empty()) &&
         (request_.order.empty() || is_same_order(unescaped(line.order), request_.order)) &&
         line.time >= from_ && line.time < until_;
}

bool LineMatcher::includes_day(const std::string& day) const {
  return day >= from_.substr(0, day_bytes) && day <= until_;
}

Result<Page> read_page(const std::filesystem::path& folder, const PageRequest& request,
                       std::uint64_t written, std::size_t page_bytes,
                       const HospitalOfExam& archive) {
  return PageReader(folder, request, page_bytes, archive).read(written);
}

/// An order number is left out, as it is whatever the auditor typed.
std::string summary_of(const PageRequest& request) {
  std::string text;
  if (request.person) text += " person=" + std::to_string(request.person.value);
  if (!request.order.empty()) text += " by=order";
  if (request.hospital) text += " hospital=" + std::to_string(request.hospital.value);
  if (request.with_reason) text += " with_reason=true";
  if (request.from) text += " from=" + timestamp(request.from);
  if (request.until) text += " until=" + timestamp(request.until);
  return text.empty() ? text : text.substr(1);
}

std::string to_json(const PageRequest& request) {
  Json exams = Json::array();
  for (const ExamId exam : request.exams) exams.push_back(exam.value);
  const Json json{{"verify", request.verifies},
                  {"exams", exams},
                  {"order", request.order},
                  {"person", request.person.value},
                  {"from", request.from.value},
                  {"until", request.until.value},
                  {"file", request.cursor.file},
                  {"offset", request.cursor.offset},
                  {"hospital", request.hospital.value},
                  {"with_reason", request.with_reason},
                  {"newest_first", request.newest_first}};
  return replies::json_text(json);
}

Result<PageRequest> parse_request(std::string_view text) {
  const Json json = replies::parse_untrusted(text);
  if (!json.is_object()) return bad_value("the argument of an audit query is a JSON object");
  PageRequest request;
  for (const auto& [name, value] : json.items()) {
    if (!read_member(name, value, request)) {
      return bad_value("an audit query does not take this value of \"" + name + '"');
    }
  }
  return request;
}

Result<Page> parse_page(std::string_view text) {
  const Json json = Json::parse(text, nullptr, false);
  Page page = replies::read<Page>(json);
  for (const Json& change : Json::diff(json, replies::to_json(page))) {
    const bool is_of_newer_release = change["op"] == "remove";
    if (!is_of_newer_release) return Error{Errc::malformed, "not a page of an audit trail"};
  }
  return page;
}

}  // namespace vigie::audit
