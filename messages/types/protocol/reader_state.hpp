// All that a reader's screen needs to know. A node sends it whole, at each change and on request.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "messages/types/protocol/command.hpp"
#include "messages/types/protocol/event.hpp"

namespace vigie {

/// Why a reader is away without having chosen it. Numbers are stable.
enum class OffDuty : std::uint8_t {
  none,
  missed_offer,
  set_away  ///< by the duty head or the site lead
};

struct ReaderState {
  LogIndex as_of;  ///< in the room that has the exam
  FedTime at;      ///< of that entry, as UTC
  SessionId session;
  PersonId person;
  SiteId site;                        ///< the reader's centre
  ReaderMode mode = ReaderMode::off;  ///< out of contact: the mode on return
  AcceptMode accept = AcceptMode::manual;
  OffDuty off_duty = OffDuty::none;
  bool is_in_contact = false;
  /// The offered or held exam, with its epoch, revision and unacknowledged changes. Null: none.
  std::shared_ptr<const ExamCard> card;
  bool awaits_review = false;  ///< a colleague must read it before its report can be final
  ExamId set_aside;            ///< for a P0
  Millis lease;                ///< the length that a renewal grants now
  /// The reader has signed the card's exam and is free: the next offer replaces the card.
  bool is_submitted = false;

  ExamId exam() const { return card ? card->exam : ExamId{}; }
  bool is_offered() const { return card && card->state == ExamState::offered; }
  /// Compares the cards' contents, and ignores `as_of` and `at`.
  bool operator==(const ReaderState& other) const;
};

/// The offer or acceptance, for clients that follow events. Empty without an exam.
std::vector<Event> as_events(const ReaderState& state);

/// The centre that lists `post`; otherwise that of the person's current shift, their home centre,
/// or the first that has posts. 0: no centre has posts.
SiteId centre_of_reader(const Directory& directory, PersonId person, std::string_view post,
                        UtcTime now);

}  // namespace vigie
