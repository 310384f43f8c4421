// A PACS and a waiting room in memory around a Tracker, on virtual time. Patients are fictitious.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "nodes/pacs/qido/qido_client.hpp"
#include "nodes/pacs/tracker/tracker.hpp"

namespace vigie::imaging {

inline StudyRow study(const std::string& uid, const std::string& accession,
                      const std::string& patient = "P1", const std::string& date = "20261226") {
  return {.uid = uid,
          .accession = accession,
          .patient_number = patient,
          .issuer = "GAP",
          .patient_name = "MARTIN^Zoe",
          .birth_date = "19590403",
          .date = date,
          .time = "210000"};
}

inline Policy two_hospitals() {
  Policy policy;
  policy.hospitals = {
      {.name = "gap", .issuers = {"GAP"}, .institutions = {}, .unrequested_from = {}},
      {.name = "pau", .issuers = {"PAU"}, .institutions = {}, .unrequested_from = {}}};
  return policy;
}

inline std::string parameter(const std::string& target, const std::string& name) {
  const std::size_t at = target.find(name + '=');
  if (at == std::string::npos) return {};
  const std::size_t from = at + name.size() + 1;
  return target.substr(from, target.find('&', from) - from);
}

class World {
 public:
  explicit World(Policy policy = two_hospitals()) : tracker(std::move(policy)) {
    for (Worklist& list : lists) list.is_enabled = true;
  }

  WantedExam& order(const std::string& accession) {
    return lists[0].exams.emplace_back(
        WantedExam{.id = ExamId{lists[0].exams.size() + 1}, .accessions = {accession}});
  }
  void store(const std::string& uid, const std::string& kind, std::uint32_t instances) {
    series[uid][kind] = {.study = uid,
                         .uid = uid + '.' + kind,
                         .modality = kind == "SR" ? "SR" : "CT",
                         .image_type = {"ORIGINAL", "PRIMARY", kind},
                         .instances = instances};
  }
  void run(Millis duration) {
    for (const BootTime end = now + duration; now < end; now = now + 50_ms) step();
  }
  void restart() {
    tracker = Tracker(two_hospitals());
    open_.clear();
  }
  Record record(const std::string& uid) const {
    return lists[0].records.contains(uid) ? lists[0].records.at(uid) : Record{};
  }

  Page page_for(PageQuery query) {
    Page page;
    if (ignores_offset) query.offset = 0;
    if (query.kind >= SearchKind::series) add_contents(query, page);
    if (query.kind < SearchKind::series && query.offset == 0) add_studies(query, page);
    page.size = page.studies.size() + page.series.size() + page.instances.size();
    page.is_last = announces_cap;
    page.has_more &= announces_cap;
    instance_rows += page.instances.size();
    return page;
  }

  Tracker tracker;
  std::vector<Worklist> lists{2};
  std::vector<StudyRow> rows;
  std::map<std::string, std::map<std::string, SeriesRow>> series;
  std::vector<StudyNote> notes;
  std::vector<std::string> targets;
  bool is_down = false, is_stalled = false, ignores_filters = false, takes_lists = true;
  bool has_study_counts = true, has_series_counts = true;
  std::size_t uids_max = 25;   ///< further values of a list are ignored
  std::size_t cap = SIZE_MAX;  ///< of each list, before `offset` applies
  bool ignores_offset = false, announces_cap = false;
  std::size_t instance_rows = 0;
  std::uint32_t frames = 1;
  std::function<Errc(const PageQuery&)> failure = [](const PageQuery&) { return Errc::ok; };
  Errc answer = Errc::ok;  ///< to every note
  BootTime now{1'000'000};

 private:
  void step() {
    if (now.value % 1000 == 0)
      tracker.set_worklists(lists, index_, {"20261225", "20261227", "202612261800"});
    if (!is_stalled) {
      for (const PageRequest& request : std::exchange(open_, {})) {
        if (const Errc code = is_down ? Errc::unreachable : failure(request.query);
            code != Errc::ok) {
          tracker.on_failure(request.number, code, now);
        } else {
          EXPECT_TRUE(tracker.on_page(request.number, page_for(request.query), now));
        }
      }
    }
    for (const StudyNote& note : tracker.take_notes()) apply(note);
    while (auto request = tracker.next_request(now)) {
      targets.push_back(pacs::qido_target(request->query, true));
      open_.push_back(*request);
    }
  }

  void apply(const StudyNote& note) {
    notes.push_back(note);
    if (answer != Errc::ok) return tracker.on_answer(note, answer, {}, now);
    index_ = next(index_);
    if (note.command.state != StudyState::prior) {
      Record& record = lists[note.hospital].records[note.command.study];
      const NoteStudy& c = note.command;
      const bool stays_quiet = record.state == StudyState::quiet && record.images == c.images;
      const bool is_quiet = c.images > 0 && (c.state == StudyState::quiet || stays_quiet);
      record = {c.state == StudyState::gone ? c.state
                : is_quiet                  ? StudyState::quiet
                                            : StudyState::growing,
                c.images, false, c.sealed.ends_with(unknown_hospital_line)};
    }
    tracker.on_answer(note, Errc::ok, index_, now);
  }

  void add_studies(PageQuery query, Page& page) {
    if (query.kind == SearchKind::accessions && !takes_lists) query.values.resize(1);
    if (query.kind == SearchKind::studies && query.values.size() > uids_max)
      query.values.resize(uids_max);
    for (const StudyRow& row : rows) {
      const std::string& value = query.kind == SearchKind::studies   ? row.uid
                                 : query.kind == SearchKind::patient ? row.patient_number
                                                                     : row.accession;
      if (!ignores_filters && query.kind != SearchKind::dates &&
          std::ranges::count(query.values, search_pattern(value)) == 0)
        continue;
      if (row.date < query.dates.substr(0, 8)) continue;
      page.has_more = page.studies.size() == cap;
      if (page.has_more) return;
      std::uint32_t total = 0;
      for (const auto& entry : series[row.uid]) total += *entry.second.instances;
      page.studies.push_back(row);
      if (has_study_counts) page.studies.back().instances = total;
    }
  }

  void add_contents(const PageQuery& query, Page& page) {
    for (const auto& [kind, row] : series[query.values.front()]) {
      if (query.kind == SearchKind::series && query.offset == 0) {
        page.series.push_back(row);
        if (!has_series_counts) page.series.back().instances.reset();
      }
      if (row.uid != query.values.back()) continue;
      for (auto i = query.offset; i < *row.instances && i < query.offset + query.limit; ++i) {
        page.has_more = i >= cap;
        if (page.has_more) return;
        page.instances.push_back(
            {.uid = std::to_string(i), .image_type = {kind}, .frames = frames});
      }
    }
  }

  std::vector<PageRequest> open_;
  LogIndex index_{1};
};

/// One exam whose study has had 24 images for `duration`.
inline World with_images(Millis duration) {
  World world;
  world.order("A1");
  world.rows = {study("1.1", "A1")};
  world.store("1.1", "AXIAL", 24);
  world.run(duration);
  return world;
}

}  // namespace vigie::imaging
