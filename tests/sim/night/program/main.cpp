// vigie-history DATA_FOLDER DAYS EXAMS_PER_DAY ROSTER_DAYS: gives a stopped node, which was just
// founded alone, the history of a service that has run for DAYS days until now. Its roster goes on
// for ROSTER_DAYS more, and the third night from today has half its shifts. A service of
// under 500 exams a day has no P0. For tests only.
#include <chrono>
#include <cstdint>
#include <cstdlib>
#include <iostream>
#include <variant>

#include "messages/calendar/civil.hpp"
#include "messages/codec/proposal_codec.hpp"
#include "storage/rocks/rocks_journal.hpp"
#include "tests/sim/night/service.hpp"

namespace {

using namespace vigie;

/// Applies the entries to `room`, and dates them all `at`.
Result<void> backdate(std::vector<LogEntry>& entries, FedTime at, room::Room& room) {
  for (LogEntry& entry : entries) {
    entry.checksum = 0;
    if (entry.kind != EntryKind::command) {
      room.skip(entry.index);
      continue;
    }
    const std::string bytes = entry.payload.bytes();
    const auto payload = codec::split_entry_payload(bytes);
    auto proposal = payload ? codec::decode_proposal(payload->proposal) : payload.error();
    if (!proposal) return proposal.error();
    // A checkpoint has the digest of the state before it was backdated.
    if (std::holds_alternative<Checkpoint>(proposal->command)) proposal->command = Tick{};
    room::Effects effects;
    (void)room.apply(entry.index, at, *proposal, effects);
    entry.payload = Payload{codec::make_entry_payload(at, codec::encode_proposal(*proposal))};
  }
  return {};
}

Result<void> write_history(const std::string& folder, const night::ServiceOptions& options,
                           UtcTime now) {
  storage::Identity identity;
  {
    const auto read_only_store = storage::open_rocks(folder, storage::OpenMode::read, {});
    if (!read_only_store) return read_only_store.error();
    identity = (*read_only_store)->recovered().identity;
  }
  const auto journal = storage::open_rocks(folder, storage::OpenMode::write, identity);
  if (!journal) return journal.error();
  auto entries = (*journal)->read({1}, (*journal)->last_index(), SIZE_MAX);
  if (!entries) return entries.error();
  room::Room room;
  if (auto done = backdate(*entries, {options.first_midnight.value}, room); !done) return done;
  const Term term = entries->back().term;
  night::Service service(room, options, [&](FedTime at, const Proposal& proposal) {
    entries->push_back({room.applied(), term, EntryKind::command,
                        Payload{codec::make_entry_payload(at, codec::encode_proposal(proposal))}});
  });
  service.run(now);
  service.end();
  storage::WriteBatch batch;
  for (LogEntry& entry : *entries) {
    const bool is_last = entry.index == room.applied();
    batch.entries.push_back(std::move(entry));
    if (batch.entries.size() < 4096 && !is_last) continue;
    if (auto written = (*journal)->write(batch); !written) return written;
    batch = {};
  }
  return {};
}

}  // namespace

int main(int argc, char** argv) {
  if (argc != 5) {
    std::cerr << "usage: vigie-history DATA_FOLDER DAYS EXAMS_PER_DAY ROSTER_DAYS\n";
    return 64;
  }
  const UtcTime now{std::chrono::duration_cast<std::chrono::milliseconds>(
                        std::chrono::system_clock::now().time_since_epoch())
                        .count()};
  const Millis ahead = calendar::legal_time_ahead(now);
  const int days = std::atoi(argv[2]);
  night::ServiceOptions options;
  options.exams_per_day = std::atoi(argv[3]);
  options.utilisation = options.exams_per_day < 500 ? 0.3 : 0.62;
  if (options.exams_per_day < 500) options.most_urgent = Urgency::p1;
  options.first_midnight = UtcTime{} + 24_h * ((now + ahead).value / (24_h).value - days) - ahead;
  options.days = days + 1;
  options.roster_days = days + std::atoi(argv[4]);
  options.shift_hours = 3;  // two months fit the roster
  options.thin_night = days + 2;
  const auto written = write_history(argv[1], options, now);
  if (written) return 0;
  std::cerr << "vigie-history: " << errc_name(written.error().code) << ": " << written.error().what
            << '\n';
  return 65;
}
