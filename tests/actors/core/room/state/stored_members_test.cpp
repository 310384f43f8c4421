// Every member of the room's records must reach snapshots, digests and the import of a local room,
// or be listed here with the reason why it does not.
// ops/docs/decisions/0015-how-stored-records-grow.md says where a new member goes.
#include <gtest/gtest.h>

#include <concepts>
#include <set>
#include <string>

#include "actors/core/room/rules/local_rules.hpp"
#include "tests/actors/core/room/members.hpp"
#include "tests/actors/core/room/two_rooms.hpp"

namespace vigie::room::test {
namespace {

struct NotStored {
  /// Only the entry node's first reply has them.
  static Members of(const Answer& x) { return {&x.reason, &x.steps}; }
  /// Derived from the other members.
  static Members of(const Directory& x) { return {&x.index}; }
};

/// A waiting result has them in Unmatched::study.
struct NotStoredWaiting {
  static Members of(const Finding& x) { return {&x.study, &x.accession}; }
};

/// These do not start a tail, because they are only ever set together with a member that does.
struct NotStoredAlone : NotStored {
  using NotStored::of;
  static Members of(const Finding& x) { return {&x.subject, &x.value, &x.study, &x.accession}; }
  static Members of(const Delivery& x) {
    return {&x.issued_at, &x.chart, &x.is_escalated, &x.id_count, &x.feed};
  }
  static Members of(const LocalScalars& x) { return {&x.site, &x.removed}; }
};

struct NotInDigest {
  /// They count through `answers_hash`.
  static Members of(const Session& x) { return {&x.answers}; }
};

template <class Exempt, class Record>
void expect_stored(Record record, const std::string& name) {
  std::set<std::string> seen = {canonical_bytes(record)};
  change_each_member<Exempt>(record, name, [&](const std::string& path) {
    const std::string bytes = canonical_bytes(record);
    EXPECT_TRUE(seen.insert(bytes).second) << path << " is not written";
    Record back;
    EXPECT_TRUE(from_canonical(bytes, back) && canonical_bytes(back) == bytes)
        << path << " is not read";
  });
  EXPECT_GT(seen.size(), 1u);
}

/// State::insert_parked() clears it.
struct NotStoredParked {
  static Members of(const Report& x) { return {&x.is_partial}; }
};

template <class Id, class Record>
void expect_stored_and_hashed(const Table<Id, Record>&, const std::string& name) {
  Record record;
  using Exempt =
      std::conditional_t<std::same_as<Record, ParkedReport>, NotStoredParked, NotStoredAlone>;
  expect_stored<Exempt>(record, name);
  if constexpr (!std::same_as<decltype(record_in_digest(record)), const Record&>) {
    std::set<Bits128> seen = {hash_canonical(record_in_digest(record))};
    change_each_member<NotInDigest>(record, name, [&](const std::string& path) {
      EXPECT_TRUE(seen.insert(hash_canonical(record_in_digest(record))).second)
          << path << " is not in the digest";
    });
  }
}

TEST(StoredMembers, EachMemberOfEachTablesRecordIsInSnapshotsAndDigests) {
  const State::Tables tables;
  int position = 0;
  State::Tables::each(tables, [&](const auto& table) {
    expect_stored_and_hashed(table, "State::Tables." + std::to_string(++position) + "[]");
  });
}

TEST(StoredMembers, EachMemberOfTheDirectoryAndTheSingleValuesIsStored) {
  expect_stored<NotStoredAlone>(Directory{}, "Directory");
  expect_stored<NotStoredAlone>(Scalars{}, "Scalars");
  expect_stored<NotStoredAlone>(Forgotten{}, "Forgotten");
}

TEST(StoredMembers, ARecordWithATailStoresTheDependentMembersToo) {
  Exam exam;
  exam.local.room = 7;
  exam.former_charts.emplace_back();
  expect_stored<NotStored>(exam, "Exam");
  Scalars scalars;
  scalars.local.room = 7;
  expect_stored<NotStored>(scalars, "Scalars");
  expect_stored<NotStoredWaiting>(Unmatched{}, "Unmatched");
}

struct NotJoined {
  /// A new item has no basis, so the import infers one. The recall tests cover a text that has one.
  static Members of(const Basis& x) {
    return {&x.is_set, &x.is_inferred, &x.order, &x.images, &x.handed_over};
  }
  static Members of(const Exam& x) {
    return {// The shared exam keeps its identity and its agreement,
            &x.id, &x.generation, &x.message_id, &x.origin_site, &x.received_at, &x.purpose,
            &x.is_mandatory, &x.parent, &x.agreement, &x.group, &x.overflow_group, &x.guard_until,
            // and its own assignment, timers and progress.
            &x.relax_step, &x.declines, &x.reminders, &x.regulator_session, &x.epoch,
            &x.reader_session, &x.last_reader, &x.reserved_for, &x.reserved_until, &x.state_since,
            &x.claimed_until, &x.offered_until, &x.images_expected, &x.awaits_feed, &x.deferrals,
            // Rules join these, only for certain values or together with other members.
            &x.state, &x.held_from, &x.flags, &x.urgency, &x.reader, &x.excluded, &x.critical,
            &x.cancel_asked_at, &x.children, &x.tasks, &x.deliveries, &x.delivered_at, &x.local,
            &x.stops, &x.unlinked_studies, &x.held_texts, &x.former_charts, &x.dated_from,
            &x.open_by, &x.late_text, &x.to_hospital, &x.instructions_issued, &x.critical_marks,
            &x.regions, &x.has_only_similar_twins, &x.interrupted_epoch, &x.orders, &x.shown,
            &x.revisions, &x.unlisted_result,
            // These are derived again from its holds and child exams.
            &x.lifted_hold, &x.has_open_child, &x.answer_for, &x.is_answer_unread, &x.submission};
  }
  static Members of(const Request& x) {
    return {// A change of an order never changes these.
            &x.key, &x.establishment, &x.protocol, &x.images,
            // Rules join these.
            &x.asked, &x.flags, &x.images_complete};
  }
  /// A study or a prior is copied whole, if it matches the exam. The studies set `is_complete`.
  static Members of(const Imaging& x) { return {&x.studies, &x.priors, &x.is_complete}; }
  /// The joined studies set it.
  static Members of(const ScanProgress& x) { return {&x.has_paused}; }
  /// The shared room numbers them again, and derives the others from its timeline, order and
  /// images.
  static Members of(const Report& x) {
    return {&x.version, &x.index, &x.sent_locally, &x.is_recalled, &x.is_partial};
  }
  static Members of(const TimelineItem& x) { return {&x.index}; }
};

// An exam that only the local room has is imported whole. One that both rooms have is joined member
// by member, in local/joining.cpp.
TEST(StoredMembers, EachMemberOfALocalCopyReachesTheSharedExam) {
  TwoRooms rooms;
  const ExamId id = rooms.shared.submit("A1");
  Night& local = rooms.open();
  const ExamId copy = rooms.copy(id);
  Request changed = local.request("A1");
  changed.side = Side::left;
  ASSERT_EQ(local.node(marseille, Amend{changed, "XO"}).code, Errc::ok);
  rooms.read(local.complete(local.accepted(copy)), 7);
  ExamTransfer transfer = *read_transfer(rooms.move(copy).record);
  const auto joined = [&] {
    Night shared{with_one_entry_node()};
    shared.is_checked = false;  // a single change can break an invariant
    shared.submit("A1");
    shared.at = local.at + 1_s;  // a changed timestamp must not be in the future
    EXPECT_EQ(shared.node(marseille, ImportExams{{transfer_bytes(transfer)}}).code, Errc::ok);
    return canonical_bytes(shared.exam(id));
  };
  std::set<std::string> seen = {joined()};
  change_each_member<NotJoined>(transfer.exams.front(), "Exam", [&](const std::string& path) {
    EXPECT_TRUE(seen.insert(joined()).second) << path << " is not joined";
  });
}

}  // namespace
}  // namespace vigie::room::test
