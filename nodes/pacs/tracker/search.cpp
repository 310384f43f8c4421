#include "nodes/pacs/tracker/search.hpp"

#include <algorithm>
#include <vector>

namespace vigie::imaging {
namespace {

std::string row_key(const StudyRow& row) {
  return row.uid + '\n' + row.patient_number + '\n' + row.birth_date + '\n' + row.issuer + '\n' +
         row.institution;
}

}  // namespace

bool Search::matches(const StudyRow& row) const {
  const std::vector<std::string>& values = query_.values;
  if (query_.kind == SearchKind::dates)
    return values.front() <= row.date && row.date <= values.back();
  const std::string& value = query_.kind == SearchKind::studies      ? row.uid
                             : query_.kind == SearchKind::accessions ? row.accession
                                                                     : row.patient_number;
  return std::ranges::contains(values, value);
}

Result<bool> Search::take(Page page) {
  // A PACS that ignores `offset` never returns an empty page.
  constexpr std::size_t pages_without_news_max = 3;
  const std::size_t seen_before = seen_.size();
  const auto is_new_child = [&](const std::string& parent, const std::string& uid) {
    return seen_.insert(parent + '\n' + uid).second &&
           (parent.empty() || parent == query_.values.back());
  };
  for (StudyRow& row : page.studies) {
    if (seen_.insert(row_key(row)).second && matches(row)) found_.studies.push_back(std::move(row));
  }
  for (SeriesRow& row : page.series) {
    if (is_new_child(row.study, row.uid)) found_.series.push_back(std::move(row));
  }
  for (InstanceRow& row : page.instances) {
    if (is_new_child(row.series, row.uid)) found_.instances.push_back(std::move(row));
  }
  query_.offset += page.size;
  pages_without_news_ = seen_.size() > seen_before ? 0 : pages_without_news_ + 1;
  const std::size_t rows =
      query_.kind == SearchKind::instances ? found_.instances.size() : seen_.size();
  if (query_.is_sample && rows >= query_.limit) return true;
  if (page.size > 0) found_.has_more = page.has_more && (page.is_last || page.size < query_.limit);
  if (page.size == 0) pages_without_news_ = 0;
  found_.is_last = page.is_last || page.size == 0 || pages_without_news_ == pages_without_news_max;
  if (found_.is_last) return true;
  if (pages_without_news_ > 0 && page.size == query_.limit && !query_.is_sample) {
    query_.limit *= 8;  // without `offset`, only a larger page reaches the further rows
    pages_without_news_ = 0;
  }
  if (++pages_ < pages_max) return false;
  return Error{Errc::too_large, "a search has more than " + std::to_string(pages_max) +
                                    " pages: the PACS may ignore its filter"};
}

bool ResultCap::take(const Search& search, bool lacks_row) {
  const std::size_t rows = search.seen_.size();
  const bool of_instances = search.query_.kind == SearchKind::instances;
  std::size_t& longest = longest_[of_instances ? 1 : 0];
  longest = std::max(longest, rows);
  if (rows > rows_ && of_instances == is_for_instances_) rows_ = 0;
  if (rows == 0 || !search.found_.is_last) return false;
  // Orthanc returns one row more than its limit.
  constexpr std::size_t usual[] = {100, 200, 250, 256, 500, 512, 1000, 1024, 2000, 5000};
  const bool is_usual = std::ranges::contains(usual, rows - rows % 2);
  const bool ignores_offset = search.pages_without_news_ > 0;
  const bool is_round = is_usual || (ignores_offset && rows % 25 == 0);
  const bool is_suspect = rows == rows_ ? !is_announced_ : is_round;
  const bool is_proven = search.found_.has_more || (lacks_row && (is_round || rows == longest));
  if (!is_proven && (!is_suspect || rows < longest)) return false;
  rows_ = longest = rows;
  is_for_instances_ = of_instances;
  is_announced_ = search.found_.has_more;
  return true;
}

/// The known value stands in the middle, because a PACS may read only one end of a list.
PageQuery list_probe(SearchKind kind, const std::string& known) {
  const std::string unused = kind == SearchKind::studies ? "2.999." : "VIGIE-";
  return {
      .kind = kind, .values = {unused + '1', known, unused + '2'}, .limit = 20, .is_sample = true};
}

}  // namespace vigie::imaging
