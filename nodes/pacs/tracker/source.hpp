// The searches that the gateway sends to a PACS, and their replies, whatever the protocol. An
// adapter only transports attributes. Paging, checking rows and every fallback are the core's.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/types/base/result.hpp"
#include "messages/types/base/time.hpp"

namespace vigie::imaging {

enum class SearchKind : std::uint8_t {
  studies,     ///< by StudyInstanceUID, one or several
  accessions,  ///< by AccessionNumber, one or several
  patient,     ///< studies by PatientID
  dates,       ///< studies by StudyDate, from the first value to the second
  series,      ///< of the study that the value names
  instances    ///< of one series; the values are the study's UID and the series' UID
};
inline constexpr std::size_t search_kind_count = 6;
/// The keyword of the attribute that a search for studies matches, or "series" or "instances".
std::string_view search_name(SearchKind kind);

struct PageQuery {
  SearchKind kind = SearchKind::studies;
  std::vector<std::string> values;  ///< may hold a patient number, so they are never logged
  /// A protocol without paging ignores these two, returns every row and sets Page::is_last.
  std::size_t offset = 0, limit = 200;
  bool is_sample = false;  ///< `limit` rows are enough, so an adapter may cancel the rest
  std::string dates = {};  ///< YYYYMMDD-YYYYMMDD, to narrow a search by patient
};

/// Group and element, such as 0x0020000D.
using Tag = std::uint32_t;
/// What an adapter must ask for: attributes of the search's own level, and the UIDs above it.
std::vector<Tag> attributes_of(SearchKind kind);
/// Attributes of another level. A PACS may refuse a request for them.
std::vector<Tag> extra_attributes_of(SearchKind kind);

// In a row, an attribute that the PACS did not return is empty.

struct StudyRow {
  std::string uid{}, accession{};
  std::string patient_number{}, issuer{}, institution{};
  std::string patient_name{};  ///< DICOM PN: FAMILY^Given^Middle
  std::string birth_date{}, sex{};
  std::string date{}, time{};  ///< YYYYMMDD and HHMMSS, on the scanner's clock
  std::string description{};
  std::vector<std::string> modalities{};
  std::optional<std::uint32_t> instances{};  ///< of every kind, not only images
  bool operator==(const StudyRow&) const = default;
};

/// `sop_class` and `image_type` are those of any one of its instances.
struct SeriesRow {
  std::string study{}, uid{};
  std::string modality{}, sop_class{}, description{}, issuer{}, institution{};
  std::vector<std::string> image_type{};
  std::optional<std::uint32_t> instances{};
};

struct InstanceRow {
  std::string series{}, uid{}, sop_class{};
  std::vector<std::string> image_type{};
  std::uint32_t frames = 1;
};

struct Page {
  /// An attribute's values in UTF-8, padded or not; none if the row lacks it.
  using Values = std::function<std::vector<std::string>(Tag)>;
  /// Trims and cuts the texts. A row without a valid UID only counts in `size`.
  void add_row(SearchKind kind, const Values& values);

  std::vector<StudyRow> studies{};
  std::vector<SeriesRow> series{};
  std::vector<InstanceRow> instances{};
  std::size_t size = 0;
  bool is_last = false;   ///< false: the search goes on until a page is empty
  bool has_more = false;  ///< the PACS warned that it left results out
};

struct PageReply {
  std::uint64_t request = 0;
  /// An error names the cause, and never a value. Errc::bad_value: the PACS refuses this query.
  /// Errc::busy: it asks the gateway to send nothing for `retry_after`.
  Result<Page> page;
  Millis retry_after = {};
  int repeats = 0;  ///< further requests that the adapter sent for it
};

/// One PACS. One thread calls it, and no call waits for the network.
class Source {
 public:
  virtual ~Source() = default;
  /// Each request gets exactly one reply, if only a timeout. A Tracker has at most 8 outstanding.
  virtual void send(std::uint64_t request, const PageQuery& query) = 0;
  virtual std::vector<PageReply> take_replies() = 0;
};

/// 1 to 64 digits and dots, beginning with a digit. Only such a value is put into a URL's path.
bool is_uid(std::string_view text);

/// False for a value that a search would take as a wildcard, a list or "match all".
bool is_searchable(std::string_view value);
/// With `?` for each wildcard or separator. Empty if the value has nothing else.
std::string search_pattern(std::string value);

}  // namespace vigie::imaging
