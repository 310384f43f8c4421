// Every rule that differs between two levels of the waiting room, as a named predicate. A level is
// a federation-wide feature level. Each comment says what holds when its predicate is true.
//
// apply() uses the level that the room has at that entry. Nodes of two releases therefore compute
// the same result until the level is raised, and an older release's journal replays unchanged. A
// released level is frozen: a changed rule needs a new level.
//
// Levels below level_min (messages/types/protocol/wire.hpp) only replay stored logs: no node serves
// at them. Code outside apply() therefore needs no predicate of a level up to level_min. Where the
// older rule is long, it is in actors/core/room/replay.
#pragma once

#include "messages/types/base/ids.hpp"
#include "messages/types/protocol/command.hpp"

namespace vigie::room::levels {

/// The command's number if `level` does not have that command yet, and otherwise 0. apply() refuses
/// such a command as unknown, as a node that cannot decode it does.
inline std::uint16_t unknown_before(Level level, const Command& command) {
  using enum CommandNumber;
  const auto number = static_cast<CommandNumber>(command.index());
  const Level needed = number >= confirm_report     ? Level{13}
                       : number >= ack_instructions ? Level{12}
                       : number >= record_dose      ? Level{11}
                       : number >= remember         ? Level{10}
                       : number >= ack_change       ? Level{9}
                       : number >= rotate_key       ? Level{7}
                       : number >= file_report      ? Level{3}
                                                    : Level{};
  return level >= needed ? 0 : static_cast<std::uint16_t>(number);
}

// Level 2.

/// An order, amendment or cancellation does not touch an exam that has the same order number but
/// another patient. An amendment is refused if the exam's payload has changed since its sender read
/// it.
constexpr bool checks_order_patient(Level level) { return level >= Level{2}; }
/// A request can carry the flags `announced` (the hospital reports an exam without asking for a
/// reading), `other_patient` and `reused_number`. `link_order` can merge two exams by their ids.
constexpr bool knows_announced(Level level) { return level >= Level{2}; }
/// Only at level 1: the wording of a reply is part of the digest, so it cannot be changed.
constexpr bool compares_texts(Level level) { return level < Level{2}; }
/// Only at level 1: an exam stores the sentence that explains a refused ultrasound or an
/// unauthorised modality. From level 2 on, reason_of() builds it when it is shown.
constexpr bool stores_refusal_text(Level level) { return level < Level{2}; }
/// `close_task` accepts every kind of task, and not only those up to `new_report` in TaskKind.
constexpr bool closes_every_task(Level level) { return level >= Level{2}; }

// Level 3 also knows `file_report`, with which a node forwards a report that it stored while it had
// no quorum (unknown_before()).

/// A reader who still has the exam, and signs a report that is already stored as a late one, gets
/// the reply Why::filed_late instead of Errc::stale.
constexpr bool explains_early_forwarding(Level level) { return level >= Level{3}; }
/// An exam without a body region takes that of its protocol.
constexpr bool takes_protocols_region(Level level) { return level >= Level{3}; }
/// An order that asks for P0 and gets a lower urgency is flagged `urgency_lowered`.
constexpr bool marks_lowered_urgency(Level level) { return level >= Level{3}; }
/// An event that takes an exam from its reader carries the exam's new state, not the former one.
constexpr bool events_show_new_state(Level level) { return level >= Level{3}; }
/// A P0 raises the event `exam_without_reader` as soon as it cannot be offered to any reader, and
/// after every second offer that is declined or expires.
constexpr bool alerts_for_unread_p0(Level level) { return level >= Level{3}; }
/// A P0 that is directed to a busy reader is not reserved for them. That reader is asked to set
/// their exam aside, and any free reader can take the P0 meanwhile.
constexpr bool asks_to_set_aside(Level level) { return level >= Level{3}; }
/// `link_order` refuses to link a phoned exam to the order of another patient.
constexpr bool links_one_patient(Level level) { return level >= Level{3}; }

// Level 4.

/// An order is refused as stale, instead of changing an exam that got its number after the entry
/// node looked that number up.
constexpr bool rechecks_order_lookup(Level level) { return level >= Level{4}; }
/// A repeated addendum, correction or withdrawal that was stored as a late report is answered
/// Errc::stale, not as a duplicate: the hospital has not received it.
constexpr bool reports_late_revisions(Level level) { return level >= Level{4}; }

// Level 5.

/// A regulator's question to the hospital is stored as a note, so it stays visible with its answer.
constexpr bool keeps_questions(Level level) { return level >= Level{5}; }
/// A hospital that raises an exam to P0 gets P1 with an explanation, and the exam is flagged
/// `urgency_lowered`. The exam's reader is notified of a new urgency and of a refused cancellation.
/// A revision to a vital protocol records the event `urgency_set`.
constexpr bool notifies_urgency_changes(Level level) { return level >= Level{5}; }
/// An exam that a reader has set aside returns to the waiting room when it rises to P0 or P1.
constexpr bool releases_urgent_set_aside(Level level) { return level >= Level{5}; }
/// When a P0 becomes ready, its reservation ends unless that reader is free and reachable.
constexpr bool reserves_p0_only_if_free(Level level) { return level >= Level{5}; }
/// A revised protocol replaces the exam's body region, if that was the former protocol's region.
constexpr bool revises_region(Level level) { return level >= Level{5}; }
/// Reopening an exam adds, as late reports, the parked ones: those that arrived after it had
/// closed.
constexpr bool restores_parked_reports(Level level) { return level >= Level{5}; }
/// The hospital can answer a question after the exam has left NEEDS_INFO. Its reader is notified.
constexpr bool takes_late_answers(Level level) { return level >= Level{5}; }
/// A reader who pauses or goes off duty loses their pending offer at once. An exam that they set
/// aside returns to the waiting room as soon as they are not reading another.
constexpr bool releases_exams_on_pause(Level level) { return level >= Level{5}; }
/// Request::asked stores the urgency that the hospital asked for, even if the exam gets a lower
/// one.
constexpr bool keeps_asked_urgency(Level level) { return level >= Level{5}; }
/// Handing an exam to the day service before the on-call period ends is refused with
/// Why::guard_not_over, instead of the general reply for a wrong state.
constexpr bool explains_early_hand_over(Level level) { return level >= Level{5}; }
/// A report without an epoch is accepted from the reader who has the exam.
constexpr bool accepts_omitted_epoch(Level level) { return level >= Level{5}; }
/// A preliminary report that is forwarded after a newer text of its author is stored for the
/// record, instead of being dropped. It is not sent.
constexpr bool stores_superseded_preliminary(Level level) { return level >= Level{5}; }
/// The task `call_reader` closes when a reader accepts the exam.
constexpr bool closes_call_reader_task(Level level) { return level >= Level{5}; }
/// When the written order of a phoned exam arrives, the caller's callback number stays, and the
/// procedure that they named becomes a note.
constexpr bool keeps_caller_notes(Level level) { return level >= Level{5}; }
/// A final report that is not valid UTF-8 flags its exam `bad_charset`.
constexpr bool marks_encoding(Level level) { return level >= Level{5}; }
/// A delivery is assigned to the centre that has the exam's previous pending one for that
/// recipient, so that the hospital receives the versions in order.
constexpr bool sends_in_order(Level level) { return level >= Level{5}; }
/// When an order skips regulation, the event `protocol_assigned` carries the exam's card.
constexpr bool shows_standing_protocol(Level level) { return level >= Level{5}; }
/// An amendment also adds study UIDs and sets the age class. If its sender has read the exam first,
/// an empty callback number clears the stored one.
constexpr bool amends_studies_and_age(Level level) { return level >= Level{5}; }

// Level 6.

/// The directory has validity dates for keys, and each hospital's viewer, WADO root and AE title.
/// Lower levels drop these fields from a directory, so no other rule needs to check the level.
constexpr bool keeps_dates_and_viewers(Level level) { return level >= Level{6}; }

// Level 7 also knows `rotate_key` (unknown_before()).

/// A request can carry the flag `canary`: a synthetic order that tests the path through a centre.
/// It is validated and answered, and creates no exam.
constexpr bool knows_canaries(Level level) { return level >= Level{7}; }
/// Directing an exam to the reader to whom it is offered keeps that offer, instead of withdrawing
/// it.
constexpr bool keeps_directed_offer(Level level) { return level >= Level{7}; }
/// A node can send `change_site` with its own key, as `vigie recover` does for the lost centres.
constexpr bool accepts_survivor_recovery(Level level) { return level >= Level{7}; }

// Level 8.

/// Only below level 8: an assignment's decision also lists the readers who were busy with an exam.
/// From level 8 on, views::why() finds those from their exams.
constexpr bool records_every_busy_reader(Level level) { return level < Level{8}; }

// Level 9 also knows the commands from `ack_change` on (unknown_before()).

/// The newest side, procedure, modality and region of an order apply in every state, also to its
/// open child exams. After the protocol a change must be reviewed and acknowledged.
constexpr bool applies_newest_order(Level level) { return level >= Level{9}; }
/// A preliminary report, an addendum and a correction can carry a critical result.
constexpr bool marks_any_report_critical(Level level) { return level >= Level{9}; }
/// A reader is notified of what happens to an exam after they have signed it.
constexpr bool notifies_author(Level level) { return level >= Level{9}; }
/// A hospital that asks for a higher urgency than it may set opens a task for the regulators.
constexpr bool opens_urgency_task(Level level) { return level >= Level{9}; }
/// A withdrawal starts a new reading, whose report replaces the withdrawn one.
constexpr bool replaces_withdrawn_report(Level level) { return level >= Level{9}; }
/// The notice of a refusal or cancellation is a delivery in the ledger, as a report is.
constexpr bool delivers_ending_notice(Level level) { return level >= Level{9}; }
/// When an order was sent is not part of its content (without_trailer()).
constexpr bool ignores_payload_trailer(Level level) { return level >= Level{9}; }
/// A node can send `hold` and `resume`, at a hospital's request.
constexpr bool lets_hospital_hold(Level level) { return level >= Level{9}; }
/// A change of an order can put its patient's identity in doubt, for a regulator to decide.
constexpr bool doubts_identity_on_change(Level level) { return level >= Level{9}; }
/// A key rotation cannot take the directory beyond limits::keys_count.
constexpr bool limits_keys(Level level) { return level >= Level{9}; }
/// A report in RTF is refused: the hospital would receive its markup as text.
constexpr bool refuses_rich_text(Level level) { return level >= Level{9}; }
/// A list that exceeds its limit keeps the most urgent exams. A new duty head must have seen the
/// listed exams that await a report.
constexpr bool lists_most_urgent(Level level) { return level >= Level{9}; }
/// A P0 or P1 that waits for images gets a phone_hospital task when its hospital's centre is lost.
constexpr bool opens_phone_task(Level level) { return level >= Level{9}; }
/// A late report opens the task `settle_late` if another reader has signed the exam, or it has
/// closed.
constexpr bool opens_late_report_task(Level level) { return level >= Level{9}; }
/// A protocol can have instructions, an exam a dose, and a new centre a display name. Messages,
/// studies and matched AI results need no predicate: only commands of this level create them.
constexpr bool keeps_added_texts(Level level) { return level >= Level{9}; }
/// The level of the next three rules. A stored first directory that uses them raises the room to
/// it.
inline constexpr Level of_privacy{9};
/// The roles auditor and board exist, and the directory has need_to_know, keep_closed,
/// second_factor and keys that are limited to one role.
constexpr bool knows_privacy_rules(Level level) { return level >= of_privacy; }
/// A concentrator key, which opens sessions for other people, cannot do so as their administrator,
/// auditor or board role.
constexpr bool limits_concentrators(Level level) { return level >= of_privacy; }
/// An exam that `forget` has erased cannot be reopened.
constexpr bool forgets(Level level) { return level >= of_privacy; }
/// The lowest level of a local room, and the first at which the shared room imports its exams.
inline constexpr Level of_local_rooms{9};
/// Both readers are notified when a forwarded report turns out to be a second reading.
constexpr bool notifies_second_reading(Level level) { return level >= of_local_rooms; }
/// The directory remembers what `set_shift` changed, so that an imported roster can keep it.
constexpr bool records_swaps(Level level) { return level >= Level{9}; }

// Level 10 also knows the commands from `remember` on (unknown_before()).

/// A study that a regulator unlinked in either room stays unlinked when a local exam is joined. The
/// shared exam also gains the local priors and excluded readers, and learns that a study is quiet.
constexpr bool joins_unlinked_studies(Level level) { return level >= Level{10}; }
/// A new or imported exam is checked for duplicates under another order number (twins.hpp).
constexpr bool finds_twins(Level level) { return level >= Level{10}; }
/// A local room's node can take back an exam that it has begun to move to the shared room.
constexpr bool takes_moved_back(Level level) { return level >= Level{10}; }
/// The entry node's assessment decides whether a change of an order stops the exam, and each stop
/// raises the exam's revision. A person cannot start an acquisition before acknowledging a stop.
constexpr bool assesses_changes(Level level) { return level >= Level{10}; }
/// The room stores memos, which are facts kept apart from exams. It also applies the follow-up
/// commands that an entry node adds to a client's order.
constexpr bool keeps_memos(Level level) { return level >= Level{10}; }
/// A preliminary report is a delivery in the ledger.
constexpr bool delivers_preliminary(Level level) { return level >= Level{10}; }
/// A delivery's MSH-10 names its exam, and a rejection fails it even after an acknowledgement. The
/// result of a message that has been replaced is ignored.
constexpr bool accepts_late_rejections(Level level) { return level >= Level{10}; }
/// A report is sent again when its patient or a number becomes known or is corrected.
constexpr bool resends_for_filing(Level level) { return level >= Level{10}; }
/// An exam stays `phoned` until its written order has arrived, and can be linked after it closed.
constexpr bool awaits_written_order(Level level) { return level >= Level{10}; }
/// A clock correction can have any size, and leaves earlier dates as they are.
constexpr bool steps_clock(Level level) { return level >= Level{10}; }
/// An exam to which nothing has happened for a week gets the task stale_exam.
constexpr bool reviews_stale_exams(Level level) { return level >= Level{10}; }
/// The rejoin or removal of a lost centre opens a task to resend for each of its hospitals.
constexpr bool asks_for_resends(Level level) { return level >= Level{10}; }
/// An id is never reused, a person who leaves is retired, and replaced names are recorded.
constexpr bool keeps_identities(Level level) { return level >= Level{10}; }
/// An assistant or auditor with an `establishment` acts for that hospital only.
constexpr bool confines_to_hospital(Level level) { return level >= Level{10}; }
/// `store_account` also stores the pieces of readers' saved phrases.
constexpr bool stores_phrases(Level level) { return level >= Level{10}; }
/// From this level on, the directory says which protocols inject contrast.
inline constexpr Level of_injections{10};
/// A correction keeps the report's critical mark, unless its author removes it.
constexpr bool keeps_critical_mark(Level level) { return level >= Level{10}; }
/// A question and a phoned result can be limits::paragraph_bytes long.
constexpr bool takes_paragraphs(Level level) { return level >= Level{10}; }
/// A reader's session records that its pause comes from an expired offer.
constexpr bool records_missed_offer(Level level) { return level >= Level{10}; }
/// A study is linked by itself only if its date and modality fit the order.
constexpr bool checks_study_fit(Level level) { return level >= Level{10}; }
/// A linked study is offered to its patient's other exams, and child exams get late priors.
constexpr bool shares_studies(Level level) { return level >= Level{10}; }
/// Stalled or declined images are a task, and a study of documents does not delay its exam.
constexpr bool opens_stalled_task(Level level) { return level >= Level{10}; }
/// A login that takes over a session does not supersede itself when its Attach is repeated.
constexpr bool repeats_take_over(Level level) { return level >= Level{10}; }

// Level 11 also knows the commands from `record_dose` on (unknown_before()).

/// The room refuses a person's unsafe steps, such as completing a scan without a protocol (T47). If
/// a hospital's system reports such a scan, it is accepted and opens a task.
constexpr bool refuses_unsafe(Level level) { return level >= Level{11}; }
/// Nodes store their own faults, and those of boards and gateways, as memos.
constexpr bool keeps_health_reports(Level level) { return level >= Level{11}; }
/// `store_account` also stores users' marks (mark_slot.hpp). Lower levels take such a record for an
/// unconfirmed account.
constexpr bool stores_marks(Level level) { return level >= Level{11}; }
/// Each version of a supervised reader's report needs a review, which covers only the text that the
/// reviewer was shown (R13).
constexpr bool reviews_each_text(Level level) { return level >= Level{11}; }
/// A text that was written for an earlier revision of the request is stored and not sent (T48).
constexpr bool holds_outdated_text(Level level) { return level >= Level{11}; }
/// Any text that is not valid UTF-8 flags its exam `bad_charset`, and not only a final report.
constexpr bool marks_every_encoding(Level level) { return level >= Level{11}; }
/// A child exam's urgency and data follow its parent's (T49).
constexpr bool follows_parent(Level level) { return level >= Level{11}; }
/// Until a withdrawn report is replaced, its exam has a new reading or the task new_report (T27).
constexpr bool insists_on_replacement(Level level) { return level >= Level{11}; }
/// A reader's mode and its cause outlast their lease, and an absent reader's workstation can be
/// taken by another (T50).
constexpr bool keeps_reader_mode(Level level) { return level >= Level{11}; }

/// Every message to a hospital is a row of the ledger. A feed gets an exam's rows one at a time,
/// and a refused one stays pending (T51). A withdrawal reaches every chart that has the report
/// (T52).
constexpr bool delivers_every_message(Level level) { return level >= Level{11}; }
/// A report that no feed receives must be opened by its hospital, or phoned (T53).
constexpr bool awaits_opening(Level level) { return level >= Level{11}; }
/// A lookup can find exams by their patient's birth date.
constexpr bool finds_by_birth_date(Level level) { return level >= Level{11}; }
/// identity::compare() decides which patient a study, a prior or an AI result belongs to. An AI
/// result that may belong to an exam is shown on it, and opens a task.
constexpr bool compares_identities(Level level) { return level >= Level{11}; }
/// An administrator can revoke any other, also the only one whose key does not expire (D20).
constexpr bool revokes_any_administrator(Level level) { return level >= Level{11}; }
/// No change may leave a hospital without a centre, and removing a centre that is in contact opens
/// no task to resend (D21).
constexpr bool keeps_hospitals_served(Level level) { return level >= Level{11}; }
/// Any new clinical text must be acknowledged before an injected or MR exam starts (T56).
constexpr bool acknowledges_new_text(Level level) { return level >= Level{11}; }
/// A protocol is given with a checklist, and the directory lists its procedure codes.
constexpr bool keeps_protocol_details(Level level) { return level >= Level{11}; }
/// A call or form that arrived before an outage was detected is also checked for duplicates.
constexpr bool finds_twins_before_cut(Level level) { return level >= Level{11}; }

// Level 12 also knows the commands from `ack_instructions` on (unknown_before()).

/// A request without a modality is not joined to an announced ultrasound, whose modality it would
/// take into the waiting room (T2).
constexpr bool refuses_joined_ultrasound(Level level) { return level >= Level{12}; }
/// An instruction to a hospital is acknowledged by its feed, opened on its screen, or phoned (T57).
constexpr bool tracks_instructions(Level level) { return level >= Level{12}; }
/// A report that a feed does not acknowledge is phoned by the deadline of an unopened one (T53).
constexpr bool phones_every_missing_report(Level level) { return level >= Level{12}; }
/// A recorded call to the doctor settles a critical result (T25).
constexpr bool settles_critical_by_call(Level level) { return level >= Level{12}; }
/// A protocol can be revised while a reader waits for more images (T8).
constexpr bool revises_for_more_images(Level level) { return level >= Level{12}; }
/// When several readers share an exam by body region, each region's text joins its report (T59).
constexpr bool joins_regions(Level level) { return level >= Level{12}; }
/// A reader whose signed text waits for a colleague is free, and a reviewer can countersign (T60).
constexpr bool frees_waiting_author(Level level) { return level >= Level{12}; }
/// A critical mark on any text is raised on the exam that the hospital sees (T61).
constexpr bool raises_every_mark(Level level) { return level >= Level{12}; }
/// A colleague's answer is shown to the person who needs it, or opens a task (T62).
constexpr bool tracks_answers(Level level) { return level >= Level{12}; }
/// Memos about hazards have their own size budget, so harmless ones cannot evict them. The eviction
/// of one is recorded (T65).
constexpr bool protects_hazards(Level level) { return level >= Level{12}; }
/// Comparing two patients matches a visit number only with a visit number, and an account number
/// only with an account number.
constexpr bool compares_like_stays(Level level) { return level >= Level{12}; }
/// Closing the task `identity` can give the exam the identity that was in doubt (T66).
constexpr bool confirms_identity(Level level) { return level >= Level{12}; }
/// Between the RIS's "started" and "done", a pause in the images completes only a P0 or P1 (T67).
constexpr bool awaits_end_of_scan(Level level) { return level >= Level{12}; }
/// Images that are deleted or unlinked after the report give its author a task (T30).
constexpr bool reviews_removed_images(Level level) { return level >= Level{12}; }
/// A request that names a vital protocol ranks as vital until it is regulated (T68).
constexpr bool keeps_vital_cue(Level level) { return level >= Level{12}; }
/// A suspected duplicate records whether the two exams are only similar, or likely the same.
constexpr bool grades_twins(Level level) { return level >= Level{12}; }
/// A hazard, such as an allergy, stops only a scan whose protocol it concerns. It never delays the
/// reading of images that exist (T63).
constexpr bool weighs_hazards(Level level) { return level >= Level{12}; }
/// A change of the roster drops old finished shifts, and the swaps that concern them (T70).
constexpr bool drops_finished_shifts(Level level) { return level >= Level{12}; }
/// An idle exam (idle.hpp) comes last in a list that exceeds its limit, and the loss of a centre
/// opens no task for it (T71).
constexpr bool knows_idle_exams(Level level) { return level >= Level{12}; }
/// An exam that has reached its limit of texts or messages still takes a withdrawal, and an unread
/// message from a local room (T72).
constexpr bool continues_when_full(Level level) { return level >= Level{12}; }
/// A scan opens no task `unapproved_scan` for a change that a regulator has reviewed (T64).
constexpr bool settles_by_review(Level level) { return level >= Level{12}; }
/// A refusal ends the hospital's request to cancel, so that no answer can change the refused exam.
constexpr bool refusal_ends_cancel_request(Level level) { return level >= Level{12}; }
/// A revoked key never becomes valid again (D22). See also keep_history().
constexpr bool keeps_revocations(Level level) { return level >= Level{12}; }
/// An exam that is being read in a local room can move to the shared room, where its reader
/// continues, so that a related reading does not have to wait for it (T39).
constexpr bool returns_with_reader(Level level) { return level >= Level{12}; }
/// A text counts as already stored only if a stored one has both its id and its content (T41).
constexpr bool compares_words(Level level) { return level >= Level{12}; }
/// A copy that a restored local room returns again joins the exam that it became before (T41).
constexpr bool joins_restored_copy(Level level) { return level >= Level{12}; }
/// A child exam or a preliminary report from a local room is compared with the shared order (T41).
constexpr bool checks_imported_order(Level level) { return level >= Level{12}; }
/// A local change of urgency that has no effect is left out of the shared timeline (T41).
constexpr bool omits_void_urgency_change(Level level) { return level >= Level{12}; }
/// An import does not restart the wait for a report's acknowledgement or opening (T53).
constexpr bool keeps_waits_at_import(Level level) { return level >= Level{12}; }

// Level 13 also knows `confirm_report` (unknown_before()).

/// Each text stores what it was written for, and only that decides whether it is sent (T73 to T75).
constexpr bool binds_texts(Level level) { return level >= Level{13}; }
/// An omitted `revision`, `seen` or `through` covers nothing that is new (T76).
constexpr bool assumes_nothing_seen(Level level) { return level >= Level{13}; }
/// A text that contradicts the order's side needs its confirmed read-back (T77).
constexpr bool requires_read_back(Level level) { return level >= Level{13}; }
/// Only a countersignature makes a supervised reader's text final, or withdraws a senior's (T78).
constexpr bool requires_countersignature(Level level) { return level >= Level{13}; }
/// A copy in a local room can be given the shared exam's current order (T79).
constexpr bool refreshes_copies(Level level) { return level >= Level{13}; }

}  // namespace vigie::room::levels
