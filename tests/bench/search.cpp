#include "tests/bench/search.hpp"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <ctime>
#include <random>
#include <thread>

#include "actors/core/room/state/canonical.hpp"
#include "actors/core/search/closed_exam.hpp"
#include "actors/core/search/search_run.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/types/exam_number.hpp"
#include "nodes/search/search_index.hpp"
#include "storage/rocks/rocks_journal.hpp"

namespace vigie::bench {
namespace search_bench {
namespace {

using Json = nlohmann::ordered_json;
using Clock = std::chrono::steady_clock;

constexpr std::uint32_t hospitals = 60, readers = 200, open_exams = 1000;
constexpr std::int64_t first_ms = 1'700'000'000'000, ms_between_exams = 86'400;  // 1,000 a day

double ms_since(Clock::time_point begun) {
  return std::chrono::duration<double, std::milli>(Clock::now() - begun).count();
}

/// The CPU time of all threads, once RocksDB's have finished their work.
double settled_cpu_us() {
  std::clock_t before = 0;
  do {
    before = std::clock();
    std::this_thread::sleep_for(std::chrono::milliseconds(500));
  } while (std::clock() - before > CLOCKS_PER_SEC / 1000);
  return 1e6 * static_cast<double>(before) / CLOCKS_PER_SEC;
}

/// One of `count` names; low ranks are far more frequent, as with real ones.
std::string name_of_rank(std::mt19937_64& random, std::uint64_t count) {
  static constexpr const char* syllables[] = {"MAR", "BER", "DU", "LÉ",  "RO",  "FA", "GI",  "PE",
                                              "TIN", "NAR", "VI", "CHÂ", "LON", "SE", "MOU", "DA"};
  std::uint64_t rank = random() % (1 + random() % (1 + random() % count));
  std::string name;
  for (int i = 0; i < 2 || rank > 0; ++i, rank /= 16) name += syllables[rank % 16];
  return name;
}

/// A patient has two exams on average.
hl7::Identity patient_of(std::uint64_t number) {
  std::mt19937_64 random(number);
  hl7::Identity who;
  who.birth_name = name_of_rank(random, 60'000);
  who.given = name_of_rank(random, 2'000);
  const auto digits = [&](std::uint64_t first, std::uint64_t count) {
    return std::to_string(100 + first + random() % count).substr(1);
  };
  who.birth_date = "19" + digits(20, 80);
  who.birth_date += digits(1, 12);
  who.birth_date += digits(1, 28);
  who.ipp = std::to_string(8'000'000 + number);
  return who;
}

/// Readers with even ids read for the hospitals with even ids only, as provider groups do.
Exam made_up_exam(std::uint64_t number, std::uint64_t count) {
  std::mt19937_64 random(~number);
  const std::uint64_t patient = 1 + random() % (count / 2);
  hl7::Sealed sealed;
  sealed.identity = patient_of(patient);
  Exam exam;
  exam.id = make_exam_id({1}, number);
  exam.state = ExamState::delivered;
  exam.urgency = static_cast<Urgency>(random() % urgency_count);
  exam.request.modality = random() % 5 == 0 ? Modality::mr : Modality::ct;
  exam.received_at = {first_ms + static_cast<std::int64_t>(number) * ms_between_exams};
  exam.first_image_at = exam.received_at + 10_min;
  exam.signed_at = exam.first_image_at + 1_s * static_cast<std::int64_t>(random() % 3600);
  exam.reader = {
      static_cast<std::uint32_t>(2 * (1 + random() % (readers / 2)) + (patient + 1) % 2)};
  exam.request.establishment = {static_cast<std::uint32_t>(1 + patient % hospitals)};
  exam.request.key.number = "ORD" + std::to_string(number);
  exam.request.accessions = {"ACC" + std::to_string(number)};
  exam.request.procedure = "ACQK001^Scanner du crâne sans injection^CCAM";
  exam.request.patient_key = room::hash_canonical(patient);
  exam.request.sealed = *hl7::seal(sealed);
  for (std::uint8_t i = 0; i < 12; ++i) {
    const PersonId by = i < 6 ? PersonId{1000u + i / 3u} : exam.reader;
    exam.timeline.push_back({{12 * number + i}, exam.received_at + 1_min * i, by, {1}, i});
  }
  Report& report = exam.reports.emplace_back();
  report.kind = ReportKind::final_;
  report.author = exam.reader;
  while (report.text.size() < 1500) report.text += name_of_rank(random, 3'000) + ' ';
  return exam;
}

class Bench {
 public:
  Bench(const std::filesystem::path& folder, storage::Journal& journal, std::uint64_t count)
      : journal_(journal),
        count_(count),
        index_(folder, journal, [this](auto, const Error& cause) { failure_ = cause; }) {
    for (std::uint32_t id = 1; id <= hospitals; ++id) {
      Establishment& hospital = directory_.establishments.emplace_back();
      hospital.id = {id};
      hospital.name = "hospital-" + std::to_string(id);
    }
    for (std::uint32_t id = 1; id <= readers + 1; ++id) {
      Person& reader = directory_.people.emplace_back();
      reader.id = {id};
      reader.name = "Dr " + patient_of(id).birth_name;
    }
    for (std::uint64_t i = 1; i <= open_exams; ++i) {
      state_.insert_exam(made_up_exam(count + i, count));
    }
    state_.settle();
  }

  Result<void> fill_archive(std::uint64_t last) {
    storage::WriteBatch batch;
    while (archived_ < last) {
      const std::uint64_t number = ++archived_;
      const Exam exam = made_up_exam(number, count_);
      batch.archive.push_back({{number}, exam.id, room::canonical_bytes(exam)});
      if (batch.archive.size() < 100 && number < last) continue;
      if (auto written = journal_.write(std::exchange(batch, {})); !written) return written;
    }
    return {};
  }

  /// @return Seconds until the index is up to date with that many records and with `forgotten`.
  Result<double> update_index(std::uint64_t records, const room::Forgotten& forgotten = {}) {
    using Pace = search::SearchIndex::Pace;
    const auto begun = Clock::now();
    index_.aim_at({records, std::make_shared<room::Forgotten>(forgotten)});
    for (Pace pace = Pace::busy; pace != Pace::idle; pace = index_.step()) {
      if (failure_) return *failure_;
      if (pace == Pace::polling) std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    return ms_since(begun) / 1000;
  }

  /// Indexes most exams as a rebuild does, and the last ones singly, as they close in production.
  Result<Json> time_indexing() {
    const std::uint64_t singly = count_ / 50, rebuilt = count_ - singly;
    if (auto filled = fill_archive(rebuilt); !filled) return filled.error();
    double begun_us = settled_cpu_us();
    const auto seconds = update_index(rebuilt);
    if (!seconds) return seconds.error();
    const double rebuild_us = settled_cpu_us() - begun_us;
    begun_us += rebuild_us;
    while (archived_ < count_) {
      if (auto filled = fill_archive(archived_ + 1); !filled) return filled.error();
      if (auto updated = update_index(archived_); !updated) return updated.error();
    }
    const double singly_us = settled_cpu_us() - begun_us;  // with making and archiving the exams
    return Json{{"rebuild_s", *seconds},
                {"rebuild_cpu_us_per_exam", rebuild_us / static_cast<double>(rebuilt)},
                {"singly_cpu_us_per_exam", singly_us / static_cast<double>(singly)}};
  }

  /// By kind of search: its latency, and the mean number of rows.
  Result<Json> time_searches(int rounds) {
    std::map<std::string, std::vector<double>> times;
    std::map<std::string, std::size_t> rows;
    std::mt19937_64 random(1);
    for (int round = 0; round < rounds; ++round) {
      const Exam exam = made_up_exam(1 + random() % count_, count_);
      const Json kinds = searches_for(exam);
      for (const auto& [kind, criteria] : kinds.items()) {
        const auto begun = Clock::now();
        const auto found = run(criteria, kind.ends_with("_as_reader") ? exam.reader : PersonId{});
        if (!found) return found.error();
        if (*found == 0 && kind != "no_match")
          return Error{Errc::not_found, kind + " found nothing"};
        times[kind].push_back(ms_since(begun));
        rows[kind] += *found;
      }
    }
    Json table;
    for (auto& [kind, all] : times) {
      std::ranges::sort(all);
      table[kind] = {{"p50_ms", all[all.size() / 2]},
                     {"p99_ms", all[(all.size() * 99 - 1) / 100]},
                     {"max_ms", all.back()},
                     {"rows", rows[kind] / all.size()}};
    }
    return table;
  }

 private:
  Json searches_for(const Exam& exam) const {
    const hl7::Identity who = hl7::unsealed(exam.request.sealed).identity;
    const std::string hospital = std::to_string(exam.request.establishment.value);
    const std::string reader = std::to_string(exam.reader.value);
    const std::int64_t at = exam.received_at.value;
    return {
        {"name", {{"name", who.birth_name}}},
        {"name_prefix", {{"name", "mar"}}},
        {"full_name", {{"name", who.birth_name + ' ' + who.given}}},
        {"name_as_reader", {{"name", who.birth_name}}},
        {"name_and_birth", {{"name", who.birth_name}, {"birth_date", who.birth_date}}},
        {"patient_number", {{"patient_number", who.ipp}, {"hospital", hospital}}},
        {"birth_date", {{"birth_date", who.birth_date}}},
        {"accession", {{"accession", exam.request.accessions.front()}}},
        {"hospital", {{"hospital", hospital}}},
        {"reader_and_day", {{"reader", reader}, {"from", at}, {"until", at + (24_h).value}}},
        {"deep_page", {{"page", search::SearchRequest().next_page({exam.received_at + 1_ms, {}})}}},
        {"no_match", {{"hospital", hospital}, {"reader", std::to_string(exam.reader.value ^ 1u)}}},
        {"newest", {{"size", 50}}},
        {"newest_counted", {{"size", 50}, {"count", true}}},
        {"quick_name", {{"text", who.birth_name + ' ' + who.given}, {"count", true}}},
        {"quick_prefix", {{"text", "mar"}, {"sort", "patient"}, {"count", true}}},
        {"quick_number", {{"text", who.ipp}, {"count", true}}},
        {"quick_as_reader", {{"text", who.birth_name}, {"count", true}}},
        {"mine_as_reader", {{"mine", true}, {"count", true}}},
        {"filters",
         {{"modality", "MR"}, {"urgency", "p0,p1"}, {"status", "finished"}, {"count", true}}},
        {"sort_oldest", {{"sort", "received_at"}, {"size", 200}}},
        {"sort_patient", {{"sort", "patient"}, {"size", 200}}},
        {"sort_reader", {{"sort", "-reader"}, {"size", 200}}},
        {"sort_turnaround", {{"sort", "-turnaround"}, {"size", 200}}},
        {"sort_last_page",
         {{"sort", "accession"},
          {"size", 200},
          {"offset", std::min<std::uint64_t>(search::offset_max, count_ - 200)}}},
        {"one_exam", {{"exam", exam.request.key.number}}}};
  }

  /// As actors/host/queries/archive_queries.cpp does. @param reader 0: somebody who sees all.
  Result<std::size_t> run(const Json& criteria, PersonId reader) {
    Viewer viewer;
    viewer.person = reader;
    viewer.has_caseload = static_cast<bool>(reader);
    viewer.of_others = reader ? Disclosure::reason_required : Disclosure::clinical;
    auto request = search::parse_request(criteria.dump());
    if (!request) return request.error();
    if (request->is_lookup()) return look_up(request->exam, viewer);
    const views::View view{state_, directory_, {}};
    auto started = search::SearchRun::start(view, std::move(*request), viewer, {});
    if (!started) return started.error();
    started->copy_open_exams(state_, open_exams);
    started->match_open_exams();
    started->match_closed_exams(index_);
    if (failure_) return *failure_;
    return started->reply(view, viewer).results.exams.size();
  }

  Result<std::size_t> look_up(const std::string& typed, const Viewer& viewer) {
    const auto read = [&](ExamId exam) -> Result<search::ClosedRecord> {
      auto record = journal_.archived(exam);
      if (!record || !*record) return Error{Errc::not_found, "an archived exam cannot be read"};
      return search::ClosedRecord{(*record)->index, exam, std::move((*record)->bytes)};
    };
    const auto record = search::find_closed(search::exam_name(directory_, typed, {}), index_, read);
    const auto exam = record ? search::closed_exam(state_, *record, viewer) : record.error();
    return exam ? Result<std::size_t>(1) : exam.error();
  }

  storage::Journal& journal_;
  std::uint64_t count_, archived_ = 0;
  std::optional<Error> failure_;
  search::SearchIndex index_;
  Directory directory_;
  room::State state_;
};

Result<Json> measure_in(const std::filesystem::path& folder, std::uint64_t count, int rounds) {
  auto journal =
      storage::open_rocks(folder, storage::OpenMode::write, {"bench", "lyon", {1, 1}, {}});
  if (!journal) return journal.error();
  Bench bench(folder / search::search_folder, **journal, count);
  const auto indexing = bench.time_indexing();
  if (!indexing) return indexing;
  auto row = bench.time_searches(rounds);
  if (!row) return row;
  double slowest = 0;
  for (const Json& kind : *row) slowest = std::max(slowest, kind["max_ms"].get<double>());
  std::uintmax_t bytes = 0;
  for (const auto& file : std::filesystem::directory_iterator(folder / search::search_folder)) {
    std::error_code is_gone;
    const std::uintmax_t size = file.file_size(is_gone);
    if (!is_gone) bytes += size;
  }
  const auto erasure = bench.update_index(count, {{count / 10}, {}, {}, {count}});
  if (!erasure) return erasure.error();
  row->update({{"test", "search"},
               {"exams", count},
               {"slowest_ms", slowest},
               {"erase_tenth_s", *erasure},
               {"index_mb", static_cast<double>(bytes) / 1e6}});
  row->update(*indexing);
  return row;
}

}  // namespace
}  // namespace search_bench

Result<nlohmann::ordered_json> measure_search(const std::filesystem::path& dir, int exams,
                                              int rounds) {
  std::string folder = dir / "vigie-search-XXXXXX";
  if (!::mkdtemp(folder.data())) return Error{Errc::io_error, "cannot create " + folder};
  auto row = search_bench::measure_in(folder, static_cast<std::uint64_t>(exams), rounds);
  std::error_code ignored;
  std::filesystem::remove_all(folder, ignored);
  return row;
}

}  // namespace vigie::bench
