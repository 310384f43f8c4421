// Reads a trail for an auditor, one bounded page at a time: the argument and the reply of the
// `audit` query. The same code reads a copied folder on the auditor's machine.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/replies/audit.hpp"
#include "nodes/audit/line.hpp"

namespace vigie::audit {

/// Where the next page begins. The default is the start of the trail, or its end if newest first.
struct Cursor {
  std::uint64_t file = 0;  ///< TrailFile::first
  std::uint64_t offset = 0;
  bool operator==(const Cursor&) const = default;
};

struct PageRequest {
  static constexpr std::size_t exams_max = 64;

  /// Check the chain instead of listing lines. Of the filters only `from` applies, by whole files.
  bool verifies = false;
  // A line is listed if it passes every filter that is set.
  std::vector<ExamId> exams = {};
  std::string order = {};
  PersonId person = {};           ///< who acted, or whose rights changed
  UtcTime from = {}, until = {};  ///< `until` is excluded
  Cursor cursor = {};
  EstablishmentId hospital = {};
  bool with_reason = false;
  /// Lists backwards. A page's `first_time` is then that of the oldest line read, listed or not.
  bool newest_first = false;
  bool operator==(const PageRequest&) const = default;
};

/// Applies a request's filters, except `hospital`. The request must outlive it.
class LineMatcher {
 public:
  explicit LineMatcher(const PageRequest& request);
  bool matches(const Line& line) const;
  bool includes_day(const std::string& day) const;

 private:
  const PageRequest& request_;
  std::string from_, until_;
};

using Page = replies::TrailPage;
inline Cursor cursor_after(const Page& page) { return {page.file, page.offset}; }

inline constexpr std::size_t page_bytes_default = 4 * 1024 * 1024;
inline constexpr std::size_t page_lines_max = 1000;

/// For a line that names an exam and not its hospital. 0: unknown.
using HospitalOfExam = std::function<EstablishmentId(ExamId)>;

/// @param written The last line that the node knows it wrote; 0 for a copied folder.
/// @param page_bytes How much to read; more than the longest line.
/// @errors io_error
Result<Page> read_page(const std::filesystem::path& folder, const PageRequest& request,
                       std::uint64_t written, std::size_t page_bytes = page_bytes_default,
                       const HospitalOfExam& archive = {});

/// The filters, for the line that records the query.
std::string summary_of(const PageRequest& request);

std::string to_json(const PageRequest& request);
/// @errors bad_value
Result<PageRequest> parse_request(std::string_view json);
/// @errors malformed: a member is missing or unreadable, which must not pass for a sound trail.
Result<Page> parse_page(std::string_view json);

}  // namespace vigie::audit
