#include "nodes/pacs/tracker/survey.hpp"

#include <set>
#include <tuple>
#include <utility>

#include "nodes/pacs/tracker/notes.hpp"
#include "nodes/pacs/tracker/study_contents.hpp"

namespace vigie::imaging {
namespace {

Result<Search> run_search(const PageQuery& query, const FetchPage& fetch, ResultCap& cap) {
  for (Search search(query);;) {
    auto page = fetch(search.query());
    const Result<bool> is_complete = page ? search.take(std::move(*page)) : page.error();
    if (!is_complete) {
      const Error& error = is_complete.error();
      return Error{error.code, std::string(search_name(query.kind)) + " search: " + error.what};
    }
    if (!*is_complete) continue;
    cap.take(search);
    return search;
  }
}

Result<void> list_instances(StudyContents& contents, const std::string& study,
                            const FetchPage& fetch, Capabilities& found) {
  while (const auto query = contents.next_query(study)) {
    const auto search = run_search(*query, fetch, found.cap);
    if (!search && !query->is_sample) return search.error();
    const auto rows = search ? search->found().instances : std::vector<InstanceRow>{};
    found.has_instance_search |= !rows.empty();
    contents.on_instances(query->values.back(), rows);
  }
  return {};
}

Result<SurveyedStudy> examine(const Policy& policy, StudyRow row, const FetchPage& fetch,
                              Capabilities& found) {
  const auto search = run_search({SearchKind::series, {row.uid}}, fetch, found.cap);
  if (!search) return search.error();
  const std::vector<SeriesRow>& rows = search->found().series;
  const auto named = hospitals_of(policy, row, rows);
  std::tie(row.issuer, row.institution) = sender_of(row, rows);
  SurveyedStudy study{row, named.size() == 1 ? std::optional(named[0]) : std::nullopt, {}};
  StudyContents contents;
  contents.on_series(rows, study.hospital && policy.hospitals[*study.hospital].counts_captures,
                     true);
  if (const auto listed = list_instances(contents, row.uid, fetch, found); !listed)
    return listed.error();
  study.images = contents.count(0).images;
  study.modality = contents.modality({});
  found.has_study_counts |= row.instances.has_value();
  for (const auto& [uid, series] : contents.series()) {
    found.has_series_counts |= series.row.instances.has_value();
    found.has_image_types |= !series.typical.image_type.empty();
    found.has_descriptions |= !series.row.description.empty();
    study.series.push_back({series.row, study.images > 0 ? series.count.images : 0});
    if (series.listed) study.series.back().row.instances = series.listed;
  }
  return study;
}

/// Tries with this study what no earlier one has shown to work.
void probe_searches(const StudyRow& row, const FetchPage& fetch, Capabilities& found) {
  const auto probe = [&](bool& works, SearchKind kind, const std::string& value) {
    if (works || !is_searchable(value)) return;
    const bool is_list = kind != SearchKind::patient;
    const auto search =
        run_search(is_list ? list_probe(kind, value) : PageQuery{kind, {value}}, fetch, found.cap);
    works = search && (is_list ? search->is_exact() : !search->found().studies.empty());
  };
  probe(found.has_uid_lists, SearchKind::studies, row.uid);
  probe(found.has_accession_lists, SearchKind::accessions, row.accession);
  probe(found.has_patient_search, SearchKind::patient, row.patient_number);
}

}  // namespace

Result<Survey> survey(const Policy& policy, PageQuery query, const FetchPage& fetch) {
  constexpr std::size_t studies_max = 8;
  Survey result;
  Capabilities found;
  const auto search = run_search(query, fetch, found.cap);
  if (!search) return search.error();
  if (query.kind != SearchKind::dates && search->found().has_more)
    return Error{Errc::too_large, "the PACS's limit on results is too low"};
  std::set<std::pair<std::string, std::string>> senders;
  for (const StudyRow& row : search->found().studies) {
    const bool is_new_sender = senders.emplace(row.issuer, row.institution).second;
    if (result.studies.size() >= studies_max && !is_new_sender) continue;
    const auto by_uid = run_search({SearchKind::studies, {row.uid}}, fetch, found.cap);
    if (!by_uid) return by_uid.error();
    if (by_uid->found().studies.empty()) {
      return Error{Errc::not_found, "the PACS does not find a study by its StudyInstanceUID"};
    }
    auto study = examine(policy, row, fetch, found);
    if (!study) return study.error();
    study->rows = {study->row};
    for (const StudyRow& other : by_uid->found().studies) {
      if (other.patient_number != row.patient_number || other.birth_date != row.birth_date ||
          other.issuer != row.issuer)
        study->rows.push_back(other);
    }
    result.studies.push_back(std::move(*study));
    probe_searches(row, fetch, found);
  }
  if (result.studies.empty()) return result;
  if (const std::string& day = result.studies[0].row.date;
      query.kind != SearchKind::dates && !day.empty()) {
    if (const auto sweep = run_search({SearchKind::dates, {day, day}}, fetch, found.cap))
      found.cap.take(
          *sweep, rows_for(policy, 0, result.studies[0].row.uid, sweep->found().studies).empty());
  }
  result.capabilities = found;
  return result;
}

}  // namespace vigie::imaging
