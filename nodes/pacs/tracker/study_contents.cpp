#include "nodes/pacs/tracker/study_contents.hpp"

#include <algorithm>
#include <string_view>
#include <tuple>
#include <utility>

#include "messages/types/exam.hpp"
#include "nodes/pacs/tracker/series_names.hpp"

namespace vigie::imaging {
namespace {

constexpr std::uint32_t sample_rows = 100, untyped_localizer_max = 3;

/// Whether the SOP class is storage class `number` of DICOM PS3.4 B.5, or one below it.
bool is_storage_class(const InstanceRow& instance, std::string_view number) {
  const std::string root = "1.2.840.10008.5.1.4.1.1." + std::string(number);
  return instance.sop_class == root || instance.sop_class.starts_with(root + ".");
}

bool has_type(const InstanceRow& instance, std::string_view type) {
  return std::ranges::contains(instance.image_type, type);
}

bool is_document(const SeriesRow& series) {
  constexpr std::string_view modalities[] = {"SR",       "KO",     "PR",     "DOC",       "SEG",
                                             "REG",      "FID",    "RWV",    "ECG",       "AU",
                                             "RTSTRUCT", "RTDOSE", "RTPLAN", "CTPROTOCOL"};
  return std::ranges::contains(modalities, series.modality);
}

bool is_picture(const SeriesRow& series, const InstanceRow& instance, bool counts_captures) {
  // Waveforms; presentation states; raw data; reports and key objects; PDF and CDA; protocols.
  constexpr std::string_view documents[] = {"9", "11", "66", "88", "104", "200"};
  constexpr std::string_view siemens_non_image = "1.3.12.2.1107.5.9.1";
  constexpr std::string_view dose_pages[] = {"DOSE_INFO", "CT_SOM5 PROT"};
  const bool is_capture = is_storage_class(instance, "7") || has_type(instance, "SCREEN SAVE") ||
                          (instance.sop_class.empty() && series.modality == "OT");
  return !is_document(series) && (counts_captures || !is_capture) &&
         instance.sop_class != siemens_non_image &&
         std::ranges::none_of(dose_pages, [&](auto type) { return has_type(instance, type); }) &&
         std::ranges::none_of(documents, [&](auto one) { return is_storage_class(instance, one); });
}

InstanceRow instance_in(const SeriesRow& row) {
  return {row.uid, {}, row.sop_class, row.image_type};
}

/// The median by class, type and frames, which a few other instances do not change.
InstanceRow typical_of(std::vector<InstanceRow> rows) {
  std::ranges::sort(rows, {}, [](const InstanceRow& row) {
    return std::tie(row.sop_class, row.image_type, row.frames);
  });
  return rows[rows.size() / 2];
}

/// Without an image type, a small CT or MR series is taken for a localizer. The exception is a
/// named MR series whose files may each hold a whole volume.
bool is_judged_by_size(const SeriesRow& row, const InstanceRow& typical) {
  if (!typical.image_type.empty()) return false;
  const bool may_be_volume = typical.sop_class.empty() || is_storage_class(typical, "4.1");
  return row.modality == "CT" ||
         (row.modality == "MR" && (row.description.empty() || !may_be_volume));
}

}  // namespace

/// @param rows All its instances; none: they are all like `series.typical`.
void StudyContents::judge(Series& series, const std::vector<InstanceRow>& rows) const {
  ImageCount count;
  const auto add = [&](const InstanceRow& instance, std::uint32_t times) {
    if (!is_picture(series.row, instance, counts_captures_)) return;
    count.instances += times;
    if (!has_type(instance, "LOCALIZER")) count.images += times * instance.frames;
  };
  for (const InstanceRow& row : rows) add(row, 1);
  if (rows.empty()) add(series.typical, series.row.instances.value_or(0));
  const bool is_small =
      count.images <= untyped_localizer_max && is_judged_by_size(series.row, series.typical);
  if (is_small || count.images <= auxiliary_images_max(series.row)) count.images = 0;
  series.count = count;
}

void StudyContents::on_series(const std::vector<SeriesRow>& rows, bool counts_captures,
                              bool relists, bool is_cut) {
  lacks_series_ = is_cut;
  counts_captures_ = counts_captures;
  is_current_ = true;
  auto known = std::exchange(series_, {});
  for (const SeriesRow& row : rows) {
    Series& series = series_[row.uid] = std::move(known[row.uid]);
    series.row = row;
    series.is_pending = false;
    if (is_document(row)) continue;
    if (!row.instances) {
      series.is_pending = relists || series.listed.value_or(0) == 0;
      is_current_ = is_current_ && series.is_pending;
    } else if (row.instances > sample_rows && series.listed > sample_rows) {
      judge(series, {});
    } else {
      series.is_pending = series.listed != row.instances;
    }
  }
}

std::optional<PageQuery> StudyContents::next_query(const std::string& study) const {
  for (const auto& [uid, series] : series_) {
    if (!series.is_pending) continue;
    PageQuery query{SearchKind::instances, {study, uid}};
    query.is_sample = series.row.instances.has_value();
    if (query.is_sample) query.limit = std::min(*series.row.instances, sample_rows);
    return query;
  }
  return std::nullopt;
}

void StudyContents::on_instances(const std::string& uid, const std::vector<InstanceRow>& rows,
                                 bool is_cut) {
  Series& series = series_.at(uid);
  const auto stated = series.row.instances;
  series.is_pending = false;
  series.is_cut = is_cut && !stated;
  series.listed = stated.value_or(static_cast<std::uint32_t>(rows.size()));
  series.typical = rows.empty() ? instance_in(series.row) : typical_of(rows);
  const bool is_whole = !stated || (*stated <= sample_rows && *stated <= rows.size());
  is_whole ? judge(series, rows) : judge(series, {});
}

void StudyContents::skip_listings() {
  for (const auto& [uid, series] : series_) {
    if (series.is_pending && series.row.instances) on_instances(uid, {});
  }
}

ImageCount StudyContents::count(std::uint32_t total) const {
  ImageCount sum;
  std::uint32_t accounted = 0;
  bool is_readable = false;
  for (const auto& [uid, series] : series_) {
    sum.images += series.count.images;
    sum.instances += series.count.instances;
    accounted += series.row.instances.value_or(series.listed.value_or(1));
    // Whatever it is called, a single CT slice only prepares the scan.
    is_readable = is_readable || series.count.images > (series.row.modality == "CT" ? 1u : 0u);
  }
  if (!is_readable) sum.images = 0;
  if (total > accounted) sum.instances += total - accounted;
  if (total > accounted && is_readable && is_cut()) sum.images += total - accounted;
  return sum;
}

bool StudyContents::is_cut() const {
  return lacks_series_ || std::ranges::any_of(series_, [](auto& one) { return one.second.is_cut; });
}

std::int64_t StudyContents::relisting_rows() const {
  std::int64_t rows = 0;
  for (const auto& [uid, series] : series_) {
    if (!series.row.instances && series.listed) rows += std::max(*series.listed, sample_rows);
  }
  return rows;
}

Modality StudyContents::modality(Modality ordered) const {
  std::tuple<bool, std::uint32_t, Modality> best;
  for (const auto& [uid, series] : series_) {
    // "OT" is what a capture of any modality may say.
    if (series.count.instances == 0 || series.row.modality.empty() || series.row.modality == "OT")
      continue;
    const Modality named = modality_of(series.row.modality);
    const Modality own = named == Modality::unknown ? Modality::other : named;
    const bool is_ordered = own == ordered && series.count.images > (own == Modality::ct ? 1u : 0u);
    best = std::max(best, std::tuple(is_ordered, series.count.images, own));
  }
  return std::get<Modality>(best);
}

}  // namespace vigie::imaging
