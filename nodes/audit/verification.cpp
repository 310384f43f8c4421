#include "nodes/audit/verification.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

namespace vigie::audit {
namespace {

/// Of a trail that is damaged throughout, the first problems say enough.
constexpr std::size_t reported_max = 1000;

/// What has been read of one trail.
struct Reading {
  Verdict verdict;
  Cursor cursor;
  std::set<std::uint64_t> trails;
  std::uint64_t expired_through = 0;
  std::map<std::uint64_t, std::string> checkpoints;  ///< hashes by sequence number
};

/// The first centre that witnessed a checkpoint, and when. Ordered by site, trail, sequence, hash.
using Witnesses =
    std::map<std::tuple<SiteId, std::uint64_t, std::uint64_t, std::string>, std::string>;

void read_on(const Source& source, UtcTime from, Reading& reading, Witnesses& witnesses) {
  Verdict& verdict = reading.verdict;
  for (bool is_last = false; !is_last && !verdict.unread;) {
    auto page = source.read({.verifies = true, .from = from, .cursor = reading.cursor});
    if (page && !page->is_last && cursor_after(*page) == reading.cursor) {
      page = Error{Errc::malformed, "its pages do not advance"};
    }
    if (!page) {
      verdict.unread = page.error();
      return;
    }
    is_last = page->is_last;
    reading.cursor = cursor_after(*page);
    if (verdict.first == 0)
      std::tie(verdict.first, verdict.first_time) = std::tie(page->first, page->first_time);
    verdict.last = std::max(verdict.last, page->last);
    reading.expired_through = std::max(reading.expired_through, page->expired_through);
    if (page->trail != 0) reading.trails.insert(page->trail);
    for (std::string& problem : page->problems) {
      auto& all = verdict.problems;
      const bool is_new = all.size() < reported_max && !std::ranges::contains(all, problem);
      if (is_new) all.push_back(std::move(problem));
    }
    for (auto& own : page->own) reading.checkpoints[own.sequence] = std::move(own.hash);
    for (const auto& seen : page->witnessed) {
      witnesses.try_emplace({seen.site, seen.trail, seen.sequence, seen.hash},
                            source.name + " witnessed at " + seen.time);
    }
  }
}

/// Reports the first contradiction in each trail: all later hashes differ as a consequence.
void compare(SiteId site, const Witnesses& witnesses, Reading& reading) {
  Verdict& verdict = reading.verdict;
  std::set<std::uint64_t> contradicted;
  for (const auto& [checkpoint, witness] : witnesses) {
    const auto& [of, trail, sequence, hash] = checkpoint;
    if (of != site || contradicted.contains(trail)) continue;
    const bool is_known = reading.trails.contains(trail);
    if (is_known && sequence < verdict.first) continue;  // expired, not asked for, or reported
    const auto own = reading.checkpoints.find(sequence);
    if (own != reading.checkpoints.end() && own->second == hash) {
      verdict.witnessed_through = std::max(verdict.witnessed_through, sequence);
      continue;
    }
    contradicted.insert(trail);
    const std::string line = "line " + std::to_string(sequence) + ", which " + witness;
    if (!is_known) {
      verdict.problems.push_back("an earlier trail was lost or replaced: it had a " + line);
    } else if (sequence > verdict.last) {
      verdict.problems.push_back("the trail was cut: it ends before " + line);
    } else {
      const std::uint64_t after = std::max(verdict.witnessed_through + 1, verdict.first);
      verdict.problems.push_back("the trail was rewritten between line " + std::to_string(after) +
                                 " and " + line + " with another hash");
    }
  }
}

}  // namespace

std::vector<Verdict> verify(const std::vector<Source>& sources, UtcTime from) {
  std::vector<Reading> readings(sources.size());
  Witnesses witnesses;
  for (std::size_t i = 0; i < sources.size(); ++i)
    read_on(sources[i], from, readings[i], witnesses);
  std::vector<Verdict> verdicts;
  for (std::size_t i = 0; i < sources.size(); ++i) {
    Reading& reading = readings[i];
    Verdict& verdict = reading.verdict;
    verdict.centre = sources[i].name;
    // Another centre may have witnessed a checkpoint that is newer than the first reading.
    Witnesses later;
    read_on(sources[i], from, reading, later);
    if (!verdict.unread) {
      if (!from && verdict.first > reading.expired_through + 1) {
        verdict.problems.push_back("lines " + std::to_string(reading.expired_through + 1) + " to " +
                                   std::to_string(verdict.first - 1) +
                                   " are missing, and the node did not record that they expired");
      }
      compare(sources[i].site, witnesses, reading);
    }
    verdicts.push_back(std::move(verdict));
  }
  return verdicts;
}

}  // namespace vigie::audit
