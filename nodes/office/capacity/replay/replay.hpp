// Runs exams and shifts through the production waiting room (actors/core/room) on virtual time.
// The room decides who reads what. This code only submits the exams, logs the readers in and out,
// and signs each report when its reading time has passed. Readers accept every exam at once, and
// finish the one they hold when their shift ends.
#pragma once

#include <atomic>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "messages/types/directory.hpp"
#include "messages/types/person.hpp"
#include "messages/types/roster.hpp"

namespace vigie::capacity {

struct Staff {
  std::vector<Person> readers;  ///< with distinct ids
  /// When each is logged in. A reader at site 0 belongs to every provider group.
  std::vector<Shift> shifts;
  /// The roster that the waiting room enforces; usually empty, or a part of `shifts`.
  std::vector<Shift> roster;
};

/// Adds a reader who has every privilege and skill, under an id above those in `staff`.
Person& add_generalist(Staff& staff);

/// Adds generalists at `site`, so that `counts[i]` of them work in the i-th hour from `first_hour`.
/// The reader who has worked longest leaves first.
void add_hourly_readers(Staff& staff, SiteId site, UtcTime first_hour, std::span<const int> counts);

struct Arrival {
  UtcTime ready_at;  ///< from then on it waits for a reader
  Millis transfer;   ///< from its first image until it is ready
  Millis reading;
  EstablishmentId hospital;
  Modality modality = Modality::ct;
  Region region = Region::unknown;
  AgeClass age = AgeClass::adult;
  Urgency urgency = Urgency::p2;
};

/// What became of one arrival.
struct Reading {
  UtcTime deadline;    ///< by its agreement's target
  UtcTime started_at;  ///< 0: no reader had taken it when the replay ended
  SiteId site;         ///< of the reader's shift
};

struct Replayed {
  std::vector<Reading> readings;     ///< one for each arrival
  std::vector<std::uint32_t> order;  ///< the arrivals in the order in which readers took them
  std::uint64_t entries = 0;
  std::string digest;  ///< of the room at the end
};

/// Uses the agreements, groups, calendars, protocols and rules of `directory`, at the newest level.
/// Ends when every exam is signed, or at `until`. Any thread.
/// @param arrivals Ready before `until`.
/// @param is_cancelled May be null.
/// @errors Errc::stopping: it was cancelled. Any other: the room refused a command, such as an exam
/// of an unknown hospital.
Result<Replayed> replay(const Directory& directory, const Staff& staff,
                        std::span<const Arrival> arrivals, UtcTime until,
                        const std::atomic<bool>* is_cancelled = nullptr);

}  // namespace vigie::capacity
