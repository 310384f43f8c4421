// What applying a batch of entries brought forth, as the desks of a node are told it.
//
// The room's shell makes one per batch; every desk gets the same immutable value. It names no
// connection, no actor and no store.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "messages/types/base/ids.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/node/time_scale.hpp"
#include "messages/types/protocol/event.hpp"
#include "messages/types/protocol/reader_state.hpp"

namespace vigie {

/// A message that this centre must send, with all that is needed to build it (rule D14).
struct DeliveryJob {
  ExamId exam;
  std::string exam_number;
  Exam record;  ///< as of `index`
  ReportVersion version;
  std::uint8_t recipient = 0;
  std::string feed;    ///< the recipient: a feed's name
  std::string author;  ///< name of the signer, and his RPPS number
  std::string author_rpps;
  LogIndex index;  ///< 0: it is in no ledger
  bool has_exam_in_id = false;
  TimeScale dates = {};
  PartyIdentity hospital = {};  ///< as it was when the report was signed
  std::string protocol_name = {};
  /// No other centre, and no earlier run of this node, can have sent a later message.
  bool is_sole_sender = false;
};

/// An exam's card in a form that shares the room's memory. It may be unpacked on any thread.
struct PackedCard {
  ExamId exam;
  std::function<std::shared_ptr<const ExamCard>()> unpack;
};

/// What a batch of applied entries (from, to] brought forth. Immutable, shared by every desk.
struct AppliedBatch {
  LogIndex from, to;
  FedTime at;  ///< as clients are sent it: converted with `dates`, like the events' times
  TimeScale dates;
  std::vector<Event> events;
  /// Deliveries that became this node's, by an entry of this batch.
  std::vector<std::shared_ptr<const DeliveryJob>> owed;
  /// True for the first batch after a start or an installed snapshot: desks begin afresh with
  /// `view`, and `owed` is everything owed.
  bool fresh = false;
  std::vector<Event> view;
  /// As of `to`, for the cards in `events` or `view` whose exams are in a long queue for
  /// regulation.
  std::vector<PackedCard> packed_cards;
  /// As of `to`: the readers whose state may have changed, or all of them in a fresh batch.
  std::vector<ReaderState> readers;
  /// Counts for gauges, as of `to`.
  ExamCounts counts{};
  /// False for what this node had in its log before it started: it may have been acted upon.
  bool live = true;
  /// An entry of this batch erased exams: earlier events must not be served again.
  bool erases = false;
};
using AppliedBatchPtr = std::shared_ptr<const AppliedBatch>;

}  // namespace vigie
