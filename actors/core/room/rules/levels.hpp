// Every rule that differs between two levels of the waiting room, as a named predicate. A level is
// a federation-wide feature level; the code of each rule calls its predicate.
//
// apply() uses the level that the room has at that entry. Nodes of two releases therefore compute
// the same result until the level is raised, and an older release's journal replays unchanged. A
// released level is frozen: a changed rule needs a new level.
#pragma once

#include "messages/types/base/ids.hpp"
#include "messages/types/protocol/command.hpp"

namespace vigie::room::levels {

// Level 2.

/// An order finds, changes and ends only what its own patient has, whoever else has its number; and
/// not what has changed since its door looked.
constexpr bool keeps_patients(Level level) { return level >= Level{2}; }
/// Requests may be marked: told of and not asked for, or with a number that is another patient's;
/// and two of them may be found to be the same.
constexpr bool knows_announced(Level level) { return level >= Level{2}; }
/// Texts for people count in digests. From 2 on they do not: a release may word them anew.
constexpr bool compares_texts(Level level) { return level < Level{2}; }
/// Why the rules refuse an exam is written into it, in words. From 2 on who shows it says so.
constexpr bool writes_reasons(Level level) { return level < Level{2}; }
/// A person closes tasks of every kind: before, those after `new_report` were not understood.
constexpr bool closes_every_task(Level level) { return level >= Level{2}; }

// Level 3.

/// The number of a command that the room does not know yet: it is answered as a node of that level
/// answers it, which knows no more than the number. 0: it is known.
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
/// A door files what its readers wrote while nobody led.
constexpr bool keeps_reports(Level level) { return level >= Level{3}; }
/// An exam whose region nobody has named has its protocol's.
constexpr bool takes_protocols_region(Level level) { return level >= Level{3}; }
/// An urgency that is beyond what a hospital may ask is marked as lowered.
constexpr bool marks_lowered_urgency(Level level) { return level >= Level{3}; }
/// An event shows the exam in the state that it has afterwards. Before, some showed that which it
/// left.
constexpr bool shows_afterwards(Level level) { return level >= Level{3}; }
/// A P0 that nobody can be offered is called out at once, and one that two have missed.
constexpr bool calls_for_vital(Level level) { return level >= Level{3}; }
/// A P0 that is directed to who reads: he is asked to set his exam aside, and it waits for nobody.
constexpr bool asks_who_reads(Level level) { return level >= Level{3}; }
/// Two exams of two patients are not joined because their order is one.
constexpr bool links_one_patient(Level level) { return level >= Level{3}; }

// Level 4.

/// An order does not join what came under its number since its door looked.
constexpr bool rechecks_order_lookup(Level level) { return level >= Level{4}; }
/// Who sends a correction again that was kept beside the exam is told so: no hospital has it.
constexpr bool reports_late_revisions(Level level) { return level >= Level{4}; }

// Level 5.

/// What was asked of the hospital stays beside its answer: who reads sees both.
constexpr bool keeps_questions(Level level) { return level >= Level{5}; }
/// A hospital that asks for more than it may is told so, and the regulators are. Who has the exam
/// in hand hears of its new urgency, and that nobody will cancel it.
constexpr bool notifies_urgency_changes(Level level) { return level >= Level{5}; }
/// What was set aside and has become a P0 or P1 waits for nobody: it goes to whoever is free.
constexpr bool frees_urgent_aside(Level level) { return level >= Level{5}; }
/// A P0 is not kept for who could not take it now.
constexpr bool keeps_vital_for_present(Level level) { return level >= Level{5}; }
/// Another protocol brings its region with it, where the region was the protocol's before.
constexpr bool revises_region(Level level) { return level >= Level{5}; }
/// Reports that came when their exam had left the room are beside it again once it is reopened.
constexpr bool takes_parked_in(Level level) { return level >= Level{5}; }
/// A question is answered also when the exam has gone on meanwhile: whoever has it sees the answer.
constexpr bool takes_late_answers(Level level) { return level >= Level{5}; }
/// Who pauses or leaves is offered nothing from then on: what he has not accepted goes on at once.
constexpr bool takes_offer_from_who_pauses(Level level) { return level >= Level{5}; }
/// What the hospital asked for is kept as it asked, beyond what it gets too.
constexpr bool keeps_asked_urgency(Level level) { return level >= Level{5}; }
/// Why an exam cannot be given to the day service yet.
constexpr bool names_open_guard(Level level) { return level >= Level{5}; }
/// A report that names no assignment is the exam's where its author has the exam in hand: who wrote
/// it sat at another console by then.
constexpr bool takes_report_of_holder(Level level) { return level >= Level{5}; }
/// A preliminary text that a door files after the signed one stands beside it.
constexpr bool keeps_overtaken_texts(Level level) { return level >= Level{5}; }
/// Whoever takes the exam over is the reader who was to be called.
constexpr bool finds_called_reader(Level level) { return level >= Level{5}; }
/// What a caller said stays when the order comes: his words as a note, his number to call back.
constexpr bool keeps_caller_notes(Level level) { return level >= Level{5}; }
/// A signed text that is not UTF-8 is marked.
constexpr bool marks_encoding(Level level) { return level >= Level{5}; }
/// A report goes out by the door at which the one before it still waits: a hospital gets the newest
/// last.
constexpr bool sends_in_order(Level level) { return level >= Level{5}; }
/// A protocol that comes with the order is told with what is to be examined.
constexpr bool shows_standing_protocol(Level level) { return level >= Level{5}; }
/// A change of an order brings the studies and the patient's age class that it names. Who has
/// looked at the exam before also says whom to call back, or that there is nobody.
constexpr bool takes_whole_changes(Level level) { return level >= Level{5}; }

// Level 6.

/// A person's key has dates, and a hospital says where its images are looked at. Below, a directory
/// is taken without them, as nodes take it that do not know these fields. So no other rule asks for
/// the level: a room has none of them before.
constexpr bool keeps_dates_and_viewers(Level level) { return level >= Level{6}; }

// Level 7 also knows `rotate_key` (unknown_before()).

/// An order by which a centre tries the way is opened and closed in one entry, and leaves nothing.
constexpr bool knows_canaries(Level level) { return level >= Level{7}; }
/// Who is offered an exam that is directed to them goes on being offered it.
constexpr bool keeps_directed_offer(Level level) { return level >= Level{7}; }
/// A node that goes on alone says which centres are lost (`vigie recover`).
inline constexpr Level of_survivors{7};
constexpr bool accepts_survivor_recovery(Level level) { return level >= of_survivors; }

// Level 8.

/// A decision names all readers who were not free. From 8 on only those who read nothing: of the
/// others their exams say it, to who asks why (views::why).
constexpr bool names_who_reads(Level level) { return level < Level{8}; }

// Level 9 also knows `ack_change` and `resend_report` (unknown_before()).

/// The newest side, procedure, modality and region of an order apply in every state, also to its
/// open child exams. After the protocol a change must be reviewed and acknowledged.
constexpr bool applies_newest_order(Level level) { return level >= Level{9}; }
/// A preliminary report, an addendum and a correction can carry a critical result.
constexpr bool marks_any_report_critical(Level level) { return level >= Level{9}; }
/// A reader's subscription receives what happens to an exam after they have signed it.
constexpr bool notifies_author(Level level) { return level >= Level{9}; }
/// A hospital that asks for a higher urgency than it may set opens a task for the regulators.
constexpr bool opens_urgency_task(Level level) { return level >= Level{9}; }
/// A withdrawal starts a new reading, whose report replaces the withdrawn one.
constexpr bool replaces_withdrawn_report(Level level) { return level >= Level{9}; }
/// The notice of a refusal or cancellation is a delivery in the ledger, as a report is.
constexpr bool delivers_ending_notice(Level level) { return level >= Level{9}; }
/// When an order was sent is not part of its content (without_trailer()).
constexpr bool ignores_payload_trailer(Level level) { return level >= Level{9}; }
/// A node pauses and resumes an order at its hospital's request.
constexpr bool lets_hospital_hold(Level level) { return level >= Level{9}; }
/// A change of an order can put its patient's identity in doubt, for a regulator to decide.
constexpr bool doubts_identity_on_change(Level level) { return level >= Level{9}; }
/// A key rotation cannot take the directory beyond limits::keys_count.
constexpr bool limits_keys(Level level) { return level >= Level{9}; }
/// `vigie recover` raises the room to this level, which knows `skip_exam_numbers`.
inline constexpr Level of_skipped_numbers{9};
/// A delivery's MSH-10 depends on when its text was written. A report that is signed again after a
/// recovery has the version of the lost one, and the hospital must not drop it as a duplicate.
constexpr bool dates_message_ids(Level level) { return level >= Level{9}; }
/// A report in RTF is refused: the hospital would receive its markup as text.
constexpr bool refuses_rich_text(Level level) { return level >= Level{9}; }
/// A list that is cut keeps the most urgent exams, and the duty is handed over with those seen.
constexpr bool lists_most_urgent(Level level) { return level >= Level{9}; }
/// A P0 or P1 that waits for images gets a phone_hospital task when its hospital's centre is lost.
constexpr bool opens_phone_task(Level level) { return level >= Level{9}; }
/// A late report beside another reader's signed one, or for a closed exam, is a settle_late task.
constexpr bool opens_late_report_task(Level level) { return level >= Level{9}; }
/// A protocol can have instructions, an exam a dose, and a new centre a display name. Messages,
/// studies and matched AI results need no predicate: only commands of this level create them.
constexpr bool keeps_added_texts(Level level) { return level >= Level{9}; }
/// The room knows `batch`.
constexpr bool knows_batches(Level level) { return level >= Level{9}; }
/// The level of the rules below. A federation whose first directory needs them starts at it.
inline constexpr Level of_privacy{9};
/// The roles auditor and board exist, and the directory has need_to_know, keep_closed,
/// second_factor and keys that are limited to one role.
constexpr bool knows_privacy_rules(Level level) { return level >= of_privacy; }
/// A concentrator carries no other person's administrator, auditor or board role.
constexpr bool limits_concentrators(Level level) { return level >= of_privacy; }
/// Nodes propose `witness_audit`.
constexpr bool witnesses_audit(Level level) { return level >= of_privacy; }
/// The room knows `forget`.
constexpr bool forgets(Level level) { return level >= of_privacy; }
/// A local room starts at this level, and the shared room imports its exams from it on.
inline constexpr Level of_local_rooms{9};
/// Both readers are notified when a forwarded report turns out to be a second reading.
constexpr bool notifies_second_reading(Level level) { return level >= of_local_rooms; }
/// The directory remembers what `set_shift` changed, so that an imported roster can keep it.
constexpr bool records_swaps(Level level) { return level >= Level{9}; }

// Level 10.

/// A study that a regulator unlinked in either room stays unlinked when a local exam is joined. The
/// shared exam also gains the local priors and excluded readers, and learns that a study is quiet.
constexpr bool joins_unlinked_studies(Level level) { return level >= Level{10}; }
/// A new or imported exam is compared with those that may be the same examination (twins.hpp).
constexpr bool finds_twins(Level level) { return level >= Level{10}; }
/// The node can take a moved exam back, so a hand-over need not wait for a steady link.
constexpr bool takes_moved_back(Level level) { return level >= Level{10}; }
/// A change of an order has the impact that its entry node assessed, and an exam counts its stops.
/// A person cannot start an acquisition before acknowledging one.
constexpr bool assesses_changes(Level level) { return level >= Level{10}; }
/// The room knows `remember`, and what an entry node adds to a client's order.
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
/// `store_account` also stores the pieces of readers' phrases.
constexpr bool stores_phrases(Level level) { return level >= Level{10}; }
/// The directory says which protocols inject.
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

/// The room refuses what only the screens withheld before (T47), and a hospital's system that
/// reports such a scan opens a task.
constexpr bool refuses_unsafe(Level level) { return level >= Level{11}; }
/// Nodes store their own faults, and those of boards and gateways, as memos.
constexpr bool keeps_health_reports(Level level) { return level >= Level{11}; }
/// A review covers the text that its reader was shown, and every version needs one (R13).
constexpr bool reviews_each_text(Level level) { return level >= Level{11}; }
/// A text that was written for an earlier revision of the request is stored and not sent (T48).
constexpr bool holds_outdated_text(Level level) { return level >= Level{11}; }
/// Any version of a report that is not UTF-8 is marked, as the first one is.
constexpr bool marks_every_encoding(Level level) { return level >= Level{11}; }
/// A child exam's urgency and data follow its parent's (T49).
constexpr bool follows_parent(Level level) { return level >= Level{11}; }
/// A withdrawn report has a new reading or the task new_report until it is replaced (T27).
constexpr bool insists_on_replacement(Level level) { return level >= Level{11}; }
/// A reader's mode and its cause outlast the lease, and an absent reader does not block a post
/// (T50).
constexpr bool keeps_reader_mode(Level level) { return level >= Level{11}; }

/// Every message to a hospital is a row of the ledger. A feed gets an exam's rows one at a time,
/// and a refused one stays pending (T51). A withdrawal reaches every chart that has the report
/// (T52).
constexpr bool delivers_every_message(Level level) { return level >= Level{11}; }
/// A report that no feed receives must be opened by its hospital, or phoned (T53).
constexpr bool awaits_opening(Level level) { return level >= Level{11}; }
/// A lookup can find exams by their patient's birth date.
constexpr bool finds_by_birth_date(Level level) { return level >= Level{11}; }
/// identity::compare() decides whose a study, a prior or an AI result is.
constexpr bool compares_identities(Level level) { return level >= Level{11}; }
/// An administrator can revoke any other, also the only one whose key does not expire (D20).
constexpr bool revokes_any_administrator(Level level) { return level >= Level{11}; }
/// Every hospital keeps a centre, and removing a centre that is in contact opens no task (D21).
constexpr bool keeps_hospitals_served(Level level) { return level >= Level{11}; }
/// New clinical text is acknowledged before an injected or MR exam starts, whatever it says (T56).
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
/// A region's text joins its parent's report (T59).
constexpr bool joins_regions(Level level) { return level >= Level{12}; }
/// A reader whose signed text waits for a colleague is free, and a reviewer can countersign (T60).
constexpr bool frees_waiting_author(Level level) { return level >= Level{12}; }
/// A critical mark on any text is raised on the exam that the hospital sees (T61).
constexpr bool raises_every_mark(Level level) { return level >= Level{12}; }
/// A colleague's answer is shown to the person who needs it, or opens a task (T62).
constexpr bool tracks_answers(Level level) { return level >= Level{12}; }
/// Harmless memos have a budget of their own, and the loss of any other is recorded (T65).
constexpr bool protects_hazards(Level level) { return level >= Level{12}; }
/// A visit number is compared with a visit number, and an account with an account.
constexpr bool compares_like_stays(Level level) { return level >= Level{12}; }
/// Closing the task `identity` can give the exam the identity that was in doubt (T66).
constexpr bool confirms_identity(Level level) { return level >= Level{12}; }
/// A stored health finding can have the date at which a certificate ends.
constexpr bool dates_findings(Level level) { return level >= Level{12}; }
/// A node that supports this level can expand compressed snapshot chunks.
inline constexpr Level of_compressed_snapshots{12};
/// Between the RIS's "started" and "done", a pause in the images completes only a P0 or P1 (T67).
constexpr bool awaits_end_of_scan(Level level) { return level >= Level{12}; }
/// Images that are deleted or unlinked after the report give its author a task (T30).
constexpr bool reviews_removed_images(Level level) { return level >= Level{12}; }
/// A request that names a vital protocol ranks as vital until it is regulated (T68).
constexpr bool keeps_vital_cue(Level level) { return level >= Level{12}; }
/// A suspected duplicate records whether it is a mere resemblance.
constexpr bool grades_twins(Level level) { return level >= Level{12}; }
/// A hazard stops only a scan that it bears on, and delays no images that exist (T63).
constexpr bool weighs_hazards(Level level) { return level >= Level{12}; }
/// A change of the roster drops old finished shifts, and the swaps that concern them (T70).
constexpr bool drops_finished_shifts(Level level) { return level >= Level{12}; }
/// An idle exam comes last in a cut list, and the loss of a centre opens no task for it (T71).
constexpr bool knows_idle_exams(Level level) { return level >= Level{12}; }
/// An exam's full lists neither block a withdrawal nor hide a local room's unread message (T72).
constexpr bool continues_when_full(Level level) { return level >= Level{12}; }
/// A scan is no incident once a regulator has reviewed the change (T64).
constexpr bool settles_by_review(Level level) { return level >= Level{12}; }
/// A refusal ends the hospital's request to cancel, so that no answer can change the refused exam.
constexpr bool refusal_ends_cancel_request(Level level) { return level >= Level{12}; }
/// A revoked key never becomes valid again (D22). See also keep_history().
constexpr bool keeps_revocations(Level level) { return level >= Level{12}; }
/// A local exam that holds back a waiting reading moves, and its reader continues (T39).
constexpr bool returns_with_reader(Level level) { return level >= Level{12}; }
/// A text counts as already stored only if a stored one has its id and its words (T41).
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
