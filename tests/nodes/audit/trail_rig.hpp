// A trail in a temporary folder, with a clock that the test sets and metrics that it can read.
#pragma once

#include <gtest/gtest.h>

#include <atomic>
#include <cstdlib>
#include <fstream>
#include <map>
#include <memory>

#include "nodes/audit/trail.hpp"
#include "nodes/audit/verification.hpp"

namespace vigie::audit::test {

class Readings final : public telemetry::Metrics {
 public:
  telemetry::Counter& counter(const std::string& name, const std::string&,
                              const telemetry::Labels&) override {
    return values_[name];
  }
  telemetry::Gauge& gauge(const std::string& name, const std::string&,
                          const telemetry::Labels&) override {
    return values_[name];
  }
  telemetry::Histogram& histogram(const std::string& name, const std::string& help,
                                  const telemetry::Buckets& buckets,
                                  const telemetry::Labels& labels) override {
    return telemetry::no_metrics().histogram(name, help, buckets, labels);
  }
  std::uint64_t of(const std::string& name) const {
    return values_.at("vigie_audit_" + name).value;
  }

 private:
  struct Value final : telemetry::Counter, telemetry::Gauge {
    void add(std::uint64_t n) override { value += n; }
    void set(double to) override { value = static_cast<std::uint64_t>(to); }
    std::atomic<std::uint64_t> value{0};
  };
  std::map<std::string, Value> values_;
};

inline const Accessor anne{PersonId{104}, KeyId{17}, Role::reader, "post 1"};

struct Rig {
  Rig() {
    std::string pattern = ::testing::TempDir() + "vigie-audit-XXXXXX";
    root = ::mkdtemp(pattern.data());
    settings.folder = root / "trail";
    settings.clock = [this] { return now; };
  }
  ~Rig() {
    trail.reset();
    std::filesystem::remove_all(root);
  }
  Rig(const Rig&) = delete;
  Rig& operator=(const Rig&) = delete;

  /// A trail that was running ends as by kill -9.
  void start() {
    trail.reset();
    trail = std::make_unique<Trail>(settings, metrics);
    trail->open();
  }
  void read(std::uint64_t exam, const Accessor& who = anne, std::string_view reason = {}) const {
    const AuditedExam shown{ExamId{exam}, EstablishmentId{3}, "A1", "sealed"};
    trail->record(who, {.what = "exam", .exams = {&shown, 1}, .reason = reason});
    trail->flush();
  }

  std::vector<TrailFile> files() const { return list_files(settings.folder).value(); }
  std::filesystem::path path(std::size_t file = 0) const {
    return settings.folder / files().at(file).name();
  }
  std::vector<std::string> lines(std::size_t file = 0) const {
    std::vector<std::string> all;
    std::ifstream in(path(file));
    for (std::string line; std::getline(in, line);) all.push_back(line);
    return all;
  }
  void replace_lines(const std::vector<std::string>& all) const {
    std::ofstream out(path());
    for (const std::string& line : all) out << line << '\n';
  }
  std::size_t count(std::string_view text) const {
    std::size_t found = 0;
    for (std::size_t file = 0; file < files().size(); ++file) {
      for (const std::string& line : lines(file))
        found += line.find(text) != std::string::npos ? 1U : 0U;
    }
    return found;
  }

  /// Small pages, which travel as JSON.
  Source source(std::uint16_t site = 1) const {
    return {SiteId{site}, "centre-" + std::to_string(site), [this](const PageRequest& request) {
              const auto page =
                  read_page(settings.folder, parse_request(to_json(request)).value(), 0, 1);
              return page ? parse_page(replies::json_text(*page)) : page;
            }};
  }
  std::vector<std::string> problems() const {
    const Verdict verdict = verify({source()}, {}).at(0);
    EXPECT_FALSE(verdict.unread);
    return verdict.problems;
  }

  std::filesystem::path root;
  UtcTime now{1'795'435'200'000};  // 2026-11-23 12:00
  Readings readings;
  telemetry::AuditMetrics metrics{readings};
  TrailSettings settings;
  std::unique_ptr<Trail> trail;
};

inline const std::vector<std::string> intact;

}  // namespace vigie::audit::test
