// What exactly was refused or went wrong, beyond its Errc: a code with its arguments, and the one
// catalogue of its words in each language. Numbers are stable on the wire and never reused.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace vigie {

enum class Language : std::uint8_t { english, french };

enum class Why : std::uint16_t {
  none = 0,
  // What the room refuses.
  state = 1,
  command = 2,
  order = 3,
  off_duty = 4,
  another_centre = 5,
  reason_size = 6,
  key_of_node = 7,
  key_of_another = 8,
  role_not_held = 9,
  session_numbers = 10,
  sessions_full = 11,
  not_a_post = 12,
  post_taken = 13,
  clock_step = 14,
  directory_version = 15,
  calendar_short = 16,
  command_number = 17,
  field_long = 18,
  field_bad = 19,
  orders_count = 20,
  message_id = 21,
  no_qualification = 22,
  question_size = 23,
  answers_full = 24,
  answer_empty = 25,
  answer_size = 26,
  protocol = 27,
  relevance_missing = 28,
  modality_missing = 29,
  modality_unknown = 30,
  protocol_version = 31,
  call_back_first = 32,
  decline_reason = 33,
  off_roster = 34,
  only_p2_p3 = 35,
  one_at_a_time = 36,
  ask_parent = 37,
  report_id = 38,
  critical_size = 39,
  report_kept = 40,
  report_parked = 41,
  kept_preliminary = 42,
  reading_open = 43,
  filed_late = 44,
  no_late_report = 45,
  report_parts = 46,
  report_author = 47,
  told_size = 48,
  no_critical = 49,
  no_task = 50,
  never_read = 51,
  record_elsewhere = 52,
  record_damaged = 53,
  no_delivery = 54,
  purpose = 55,
  region_missing = 56,
  reads_it = 57,
  cannot_set_aside = 58,
  only_rises = 59,
  not_at_post = 60,
  filter = 61,
  he_reads = 62,
  centre_unknown = 63,
  posts_fewer = 64,
  guard_keeps = 65,
  engine_unknown = 66,
  finding_size = 67,
  same_entity = 68,
  order_entity = 69,
  has_its_order = 70,
  order_is_exam = 71,
  duty_is = 72,
  duty_is_of = 73,
  duty_of = 74,
  exams_unseen = 75,
  seen_size = 76,
  deputy_self = 77,
  deputy_no_head = 78,
  heir_self = 79,
  heir_no_head = 80,
  not_a_reader = 81,
  shift_site = 82,
  shift_date = 83,
  shift_order = 84,
  shift_long = 85,
  shift_twice = 86,
  roster_full = 87,
  shift_same = 88,
  shift_gone = 89,
  cancel_asked = 102,
  not_utf8 = 103,
  highest_of_hospital = 104,
  guard_not_over = 105,
  key_early = 106,
  key_ended = 107,
  changed_again = 108,
  no_recipient = 109,
  no_such_version = 110,
  rich_text = 111,
  needs_level_9 = 112,
  role_not_carried = 113,
  key_limited = 114,
  retention_changed = 115,
  forget_scope = 116,
  exam_not_closed = 117,
  late_report_open = 118,
  closed_again = 119,
  forgotten_full = 120,
  account_key = 121,
  account_changed = 122,
  // Why a client left a node.
  no_answer = 90,
  node_silent = 91,
  nobody_listens = 92,
  key_revoked = 93,
  connection_lost = 94,
  node_garbled = 95,
  node_quarantined = 96,
  node_stopping = 97,
  node_stuck = 98,
  node_halted = 99,
  node_leaderless = 100,
  not_tried = 101,
};

struct Reason {
  Why why = Why::none;
  std::vector<std::string> about = {};  ///< what the words are filled with
  bool operator==(const Reason&) const = default;
};

/// Stable, for JSON ("off_duty"); empty: none, or of a newer version.
std::string_view name_of(Why why);
/// Empty: there is nothing to add to what its code says, or it is of a newer version.
std::string text_of(const Reason& reason, Language language);
/// The English text for Answer::text, which the room stores. It never changes between releases.
std::string stored_text_of(const Reason& reason);

}  // namespace vigie
