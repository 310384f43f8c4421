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
  return std::ranges::count(values, value) > 0;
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
  if (page.is_last || page.size == 0) return true;
  if (pages_without_news_ > 0 && page.size == query_.limit && !query_.is_sample) {
    query_.limit *= 8;  // without `offset`, only a larger page reaches the further rows
    pages_without_news_ = 0;
  }
  if (pages_without_news_ == pages_without_news_max) {
    if (!page.has_more || query_.is_sample) return true;
    return Error{Errc::too_large, "the PACS ignores `offset`, and its limit on results is too low"};
  }
  if (++pages_ < pages_max) return false;
  return Error{Errc::too_large, "a search has more than " + std::to_string(pages_max) +
                                    " pages: the PACS may ignore its filter"};
}

/// The known value stands in the middle, because a PACS may read only one end of a list.
PageQuery list_probe(SearchKind kind, const std::string& known) {
  const std::string unused = kind == SearchKind::studies ? "2.999." : "VIGIE-";
  return {
      .kind = kind, .values = {unused + '1', known, unused + '2'}, .limit = 20, .is_sample = true};
}

}  // namespace vigie::imaging
