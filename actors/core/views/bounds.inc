// What happens at each bound of messages/types/base/limits.hpp, and at those of other stored
// tables, which are written FILE:NAME. ops/reference.py prints this table in ops/docs/bounds.md.
//
//   WATCHED(bound, table, percent, "what it counts", "what a full table refuses", "remedy")
//   DROPS(bounds, "what they count", "what is dropped")
//   REFUSES(bounds, "what they count", "what the sender sees or does")
//   PACES(bounds, "what they count", "what happens to the rest")
//
// A watched table needs a function in bounds.cpp. Its name is stable: metrics show it.

WATCHED(roster_count, roster, 80, "Shifts that have not ended", "A new shift",
  "Remove the most distant months, and publish them later.")
WATCHED(sessions_count, sessions, 70, "Open sessions; the oldest ended one gives way", "A login",
  "Stop the program that leaks sessions, or revoke its key.")
// A new directory drops revoked keys only above 90%.
WATCHED(keys_count, keys, 92, "Keys, including expired and revoked ones", "A new or rotated key",
  "Delete expired keys from the directory's file, and apply it.")
WATCHED(establishments_count, hospitals, 80, "Hospitals", "A new hospital",
  "Delete former hospitals from the directory's file, and apply it.")
WATCHED(forgotten_exams_count, erased_exams, 80, "Exams erased within the retention period", "An erasure",
  "[Set or shorten `keep_closed`](runbook-erasure.md#set-a-retention-period), which then covers the older erasures.")
WATCHED(forgotten_hospitals_count, erased_hospitals, 80, "Hospitals erased within that period", "An erasure",
  "Set or shorten `keep_closed`.")
WATCHED(unmatched_total_count, studies, 80, "Studies and AI results without an open exam, for up to 72 hours",
  "One that matches no exam", "Have the hospitals show the gateway only the studies that the service reads.")
WATCHED(unmatched_count, hospital_studies, 80, "The same at the fullest hospital: its studies, or its AI results that are not negative",
  "One that matches no exam", "Find the hospital with `vigie studies`, and do the same. Studies that may have an exam have four times the space.")
WATCHED(people_count, people, 80, "People, including retired ones", "A new person",
  "Permanent. Give returning staff their former id.")
WATCHED(former_identities_bytes, former_names, 80, "Replaced names and letterheads, about 10,000", "A change of one",
  "Permanent. Stop any import that changes names back and forth.")
WATCHED(sites_count, centres, 80, "Centres, including removed ones", "A new centre",
  "Permanent. [Rejoin](runbook-rejoin.md) a centre instead of replacing it.")
WATCHED(objections_count, objections, 80, "Objections to research use", "A new objection",
  "Permanent. Once one is refused, make no research export.")
WATCHED(clock_steps_count, clock_corrections, 80, "Corrections with `vigie clock`", "A correction",
  "Permanent. Repair the centres' time synchronisation.")

DROPS(finished_shifts_days, "Finished shifts and their swaps", "Older ones, and more of a [crowded roster](#the-roster).")
DROPS(closed_keys_count closed_keys_days, "Order numbers of closed exams", "The oldest. Sent again, its order is a new exam.")
DROPS(import_records_count local_numbers_count, "Local numbers of merged exams, in all and of one exam",
  "The oldest of all, or one exam's further numbers. The exam keeps its shared number.")
DROPS(account_candidates_count account_candidate_days, "Board accounts that are not authorised", "The oldest.")
DROPS(answers_remembered, "Replies that a session can get again", "The oldest, which its client has received.")
DROPS(events_retained_count events_retained_bytes, "Events for clients that reconnect", "The oldest. The client reloads its view.")
DROPS(timeline_count, "Events of an exam", "The oldest after the first 64.")
DROPS(notes_count, "Reasons noted on an exam", "The oldest on which no delivery depends.")
DROPS(read_marks_count, "People who have read a message", "The first. The message stays read.")
DROPS(excluded_readers_count, "Readers excluded from an exam", "The first, who may be offered it again.")
DROPS(rejected_studies_count, "Studies rejected for an exam", "The first, which may be matched again.")
DROPS(priors_count, "Priors of an exam", "The oldest. It stays in the PACS.")
DROPS(candidates_recorded removals_recorded, "Readers named by `vigie why`", "Further names. The assignment is the same.")
DROPS(node_keys_count, "Keys of a centre that a client is sent", "Further keys. A rotation needs two.")
DROPS(memo_payloads_count, "Records remembered under one patient number or name",
  "A harmless one. Otherwise the hospital's [history is incomplete](runbook-history.md).")
DROPS(critical_marks.cpp:critical_marks_max, "Critical marks of an exam", "A settled one, or else the oldest. The task stays open.")
DROPS(countersignatures.cpp:countersignatures_max, "Countersigned drafts of an exam", "The oldest. Its report stays.")
DROPS(deferrals.cpp:deferrals_max, "Deferrals of an exam", "The first to end, whose wait alerts again.")
DROPS(refused_orders.cpp:hospital_refusals_max, "Listed refusals of a hospital's messages", "The oldest. The page continues.")

REFUSES(messages_count, "Messages on an exam",
  "The sender is told to phone. An unread one from a local room replaces the oldest that was read.")
REFUSES(answers_count, "Answers about a request", "The regulator is told to phone, and can still decide.")
REFUSES(reports_per_exam reports.hpp:held_texts_max, "Texts of an exam, and those that await a review",
  "Phone a further addendum or correction. A first signature and one withdrawal are accepted, and a late report is stored.")
REFUSES(children_count children_max, "Additional readings of an exam", "The higher bound is reserved for required reviews and replacements.")
REFUSES(findings_count, "AI results of an exam", "A negative result first gives way to one that is not.")
REFUSES(studies_count accessions_count, "Studies and accession numbers of an exam",
  "A further study is not linked. An HL7 order with more is accepted and marked as cut.")
REFUSES(delivery.hpp:former_charts_max, "Charts from which a report is withdrawn", "The task `wrong_chart` asks for a call instead.")
REFUSES(store_and_forward.hpp:stored_reports_bytes_max, "Reports stored at a centre that is cut off", "The reader keeps the text, and phones the result.")
REFUSES(sealed_bytes submit_sealed_bytes identity_bytes, "Patient data of an exam, a message and a study",
  "A longer HL7 order is accepted and marked as cut.")
REFUSES(report_bytes answer_bytes message_bytes paragraph_bytes dose_bytes name_bytes query_reason_bytes,
  "A typed text", "Shorten it.")
REFUSES(mllp_frame_bytes orders_per_message, "An HL7 message", "The hospital must split it.")
REFUSES(reopened_bytes, "A closed exam that is reopened", "It stays readable. Phone the change.")
REFUSES(directory_bytes address_bytes url_bytes ae_title_bytes procedure_codes_count queue_keys_count
  calendar_turns_count holidays_count engines_count ceilings_count keep_closed_days,
  "A directory's file", "`vigie directory check` names the value. The directory in force stays.")
REFUSES(published_shifts_count, "New shifts in an import by a duty head or site lead", "Import a shorter period.")
REFUSES(forget_exams_count, "Exams in one erasure", "Erase some first, with `--exam`.")
REFUSES(feeds_count, "Feeds in a node's settings", "The file is refused. Use another centre or a shared feed.")
REFUSES(client_frame_bytes directory_frame_bytes upload_bytes client_nesting query_object_bytes account_bytes
  subscriptions_per_connection, "What a client sends", "Correct the program.")
REFUSES(peer_frame_bytes peer_nesting entry_bytes large_entry_bytes batch_steps_count batch_lookups_count twins_count,
  "A frame between nodes, or a log entry", "Nodes keep what they send within these.")

PACES(hand_over_count, "Rows of a list", "The list says that it is cut. It keeps the most urgent exams, and idle ones last.")
PACES(deadlines_per_entry, "Deadlines that one log entry fires", "The next entry fires them.")
PACES(free_readers_count, "Free readers compared for one exam", "They are compared for later exams.")
PACES(regulator_view.hpp:shown_per_state_max, "Requests of one state on a regulator's screen",
  "The lowest in rank appear as others leave. A week-old `p2` or `p3` comes last in its rank.")
PACES(returned_exams_count, "Local exams in one transfer", "The next transfer takes them.")
PACES(snapshot_chunk_bytes upload_part_bytes, "A part of a snapshot or upload", "It follows in further parts.")
