// Counts the images of one study. A count lists the series, and then the instances of each series
// that is new or has changed, because a series' row shows neither frames nor a localizer among its
// images.
//
// Of a series with a count, at most 100 instances are listed, and a larger one is taken to be
// uniform. A series without a count is listed whole, and the caller decides how often.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "messages/types/study.hpp"
#include "nodes/pacs/tracker/source.hpp"

namespace vigie::imaging {

/// Structured reports, key objects, presentation states and PDFs are in no figure.
struct ImageCount {
  std::uint32_t images = 0;  ///< frames that a radiologist can read
  /// Instances, including localizers and those that no series accounts for. While their number
  /// changes, the scanner is still sending.
  std::uint32_t instances = 0;
  bool operator==(const ImageCount&) const = default;
};

class StudyContents {
 public:
  struct Series {
    SeriesRow row;
    ImageCount count = {};
    std::optional<std::uint32_t> listed = {};  ///< its number of instances when they were listed
    InstanceRow typical = {};
    bool is_pending = false, is_cut = false;
  };

  /// @param counts_captures Secondary captures are images: the hospital sends nothing else.
  /// @param relists Series without a count are listed again.
  void on_series(const std::vector<SeriesRow>& rows, bool counts_captures, bool relists,
                 bool is_cut = false);
  /// The search for instances that the count still needs.
  std::optional<PageQuery> next_query(const std::string& study) const;
  void on_instances(const std::string& series, const std::vector<InstanceRow>& rows,
                    bool is_cut = false);
  /// Judges by its row each series that awaits its listing, if it has a count.
  void skip_listings();

  const std::map<std::string, Series>& series() const { return series_; }
  /// @param total The study row's number of instances; 0 if it has none.
  ImageCount count(std::uint32_t total) const;
  /// False if the count relies on an earlier listing of a series without a count.
  bool is_current() const { return is_current_; }
  /// The count relies on a list that the PACS has cut short.
  bool is_cut() const;
  /// What listing those series again costs, in rows.
  std::int64_t relisting_rows() const;
  /// `ordered` if it has such images, or else that of its largest series.
  Modality modality(Modality ordered) const;

 private:
  void judge(Series& series, const std::vector<InstanceRow>& rows) const;

  std::map<std::string, Series> series_;
  bool counts_captures_ = false, is_current_ = true, lacks_series_ = false;
};

}  // namespace vigie::imaging
