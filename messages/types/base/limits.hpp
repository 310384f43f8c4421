// Every bound of the system that two modules must agree on, with its unit in its name.
// Each needs a row in actors/core/views/bounds.inc, which says what happens when it is reached.
#pragma once

#include <cstddef>
#include <cstdint>

namespace vigie::limits {

// Frames.
inline constexpr std::size_t client_frame_bytes = 64 * 1024;
inline constexpr std::size_t directory_frame_bytes = 256 * 1024;  ///< an ApplyDirectory alone
inline constexpr std::size_t peer_frame_bytes = 1024 * 1024;
inline constexpr std::size_t mllp_frame_bytes = 8 * 1024 * 1024;
inline constexpr std::size_t snapshot_chunk_bytes = 256 * 1024;
inline constexpr int client_nesting = 10;
inline constexpr int peer_nesting = 16;

// Fields of a command.
inline constexpr std::size_t name_bytes = 128;  ///< codes, numbers, phones, reasons
inline constexpr std::size_t query_reason_bytes = 200;
inline constexpr std::size_t query_object_bytes = 4096;  ///< an argument in JSON
inline constexpr std::size_t address_bytes = 256;        ///< postal
inline constexpr std::size_t url_bytes = 1024;
inline constexpr std::size_t ae_title_bytes = 16;       ///< DICOM PS3.5, AE
inline constexpr std::size_t sealed_bytes = 16 * 1024;  ///< identity and clinical text of an exam
inline constexpr std::size_t report_bytes = 32 * 1024;  ///< one report text
inline constexpr std::size_t accessions_count = 16;
inline constexpr std::size_t studies_count = 16;
inline constexpr std::size_t priors_count = 16;
inline constexpr std::size_t answers_count = 8;  ///< to questions about one request
inline constexpr std::size_t answer_bytes = 1024;
inline constexpr std::size_t message_bytes = 1024;  ///< a message on an exam, or instructions
/// A question or a phoned result. Below level 10 their limit is name_bytes.
inline constexpr std::size_t paragraph_bytes = 1024;
inline constexpr std::size_t dose_bytes = 256;
inline constexpr std::size_t identity_bytes = 2048;  ///< the patient of a study or an AI result
inline constexpr std::size_t procedure_codes_count = 64;  ///< of one protocol
inline constexpr std::size_t orders_per_message = 16;
inline constexpr std::size_t batch_steps_count = 128;
inline constexpr std::size_t batch_lookups_count = 512;
inline constexpr std::size_t submit_sealed_bytes = 224 * 1024;  ///< of all requests of one message
inline constexpr std::size_t reopened_bytes = 224 * 1024;       ///< an archived exam's record
inline constexpr std::size_t entry_bytes = 512 * 1024;  ///< one log entry's payload, at any level

// The directory. `vigie directory check` refuses a file beyond the first four.
inline constexpr std::size_t establishments_count = 4096;
inline constexpr std::size_t people_count = 20'000;
inline constexpr std::size_t keys_count = 30'000;                ///< including revoked keys
inline constexpr std::size_t directory_bytes = 5 * 1024 * 1024;  ///< encoded, as its file gives it
inline constexpr std::size_t former_identities_bytes = 1024 * 1024;  ///< some 10,000 changed names
/// A client frame with one ApplyDirectory, uploaded in parts.
inline constexpr std::size_t upload_bytes = 6 * 1024 * 1024;
inline constexpr std::size_t upload_part_bytes = 16 * 1024;
/// The payload of a log entry with an ApplyDirectory. The margin above
/// directory_bytes holds the expanded calendars, and the keys and shifts that commands add later.
inline constexpr std::size_t large_entry_bytes = 8 * 1024 * 1024;

// One node.
inline constexpr std::size_t feeds_count = 1024;

// The room.
inline constexpr std::size_t answers_remembered = 32;  ///< per session incarnation (design D6)
inline constexpr std::size_t sessions_count = 4096;
inline constexpr std::size_t queue_keys_count = 256;  ///< design D5
inline constexpr std::size_t free_readers_count = 64;
inline constexpr std::size_t candidates_recorded = 8;  ///< design D4
inline constexpr std::size_t removals_recorded = 64;   ///< a guard is tested to 60 readers (R5)
inline constexpr std::size_t deadlines_per_entry = 256;
inline constexpr std::size_t excluded_readers_count = 8;
inline constexpr std::size_t calendar_turns_count = 8192;  ///< some six years
inline constexpr std::size_t holidays_count = 64;          ///< of one calendar, as rules
inline constexpr std::size_t timeline_count = 256;
inline constexpr std::size_t reports_per_exam = 32;
inline constexpr std::size_t children_count = 8;  ///< readings once more, of one exam
inline constexpr std::size_t children_max =
    24;                                         ///< with the reviews and replacements that it needs
inline constexpr std::size_t notes_count = 16;  ///< reasons kept with an exam
inline constexpr std::size_t findings_count = 16;            ///< of engines, kept with an exam
inline constexpr std::size_t engines_count = 64;             ///< of the directory
inline constexpr std::size_t ceilings_count = 64;            ///< of an engine
inline constexpr std::size_t roster_count = 8192;            ///< shifts of the directory
inline constexpr std::size_t published_shifts_count = 2000;  ///< added by one PublishRoster
inline constexpr std::size_t hand_over_count = 1000;         ///< open exams that a list shows
inline constexpr std::int64_t finished_shifts_days = 365;
inline constexpr std::size_t clock_steps_count = 256;
inline constexpr std::size_t closed_keys_count = 1u << 20;
inline constexpr std::int64_t closed_keys_days = 90;
inline constexpr std::size_t messages_count = 64;          ///< on one exam
inline constexpr std::size_t read_marks_count = 8;         ///< of one message
inline constexpr std::size_t rejected_studies_count = 64;  ///< of one exam
/// Studies of one hospital that wait for an exam; as many AI results may.
inline constexpr std::size_t unmatched_count = 512;
/// Of all hospitals, with the closed and dismissed studies that are remembered.
inline constexpr std::size_t unmatched_total_count = 65'536;
inline constexpr std::size_t memo_payloads_count = 8;

// Local rooms.
inline constexpr std::size_t twins_count = 1024;             ///< of one command
inline constexpr std::size_t returned_exams_count = 1024;    ///< of one command of the return
inline constexpr std::size_t import_records_count = 16'384;  ///< the oldest is forgotten
inline constexpr std::size_t local_numbers_count = 8;        ///< of one shared exam

// Erasure. The lists fit the first chunk of a snapshot.
inline constexpr std::uint32_t keep_closed_days = 36'500;
inline constexpr std::size_t forget_exams_count = 1024;     ///< of one command
inline constexpr std::size_t forgotten_exams_count = 8192;  ///< within the retention period
inline constexpr std::size_t forgotten_hospitals_count = 256;
inline constexpr std::size_t objections_count = 65'536;  ///< to research use

// Board accounts. A candidate is an account whose key is not in the directory.
inline constexpr std::size_t account_bytes = 2048;
inline constexpr std::size_t account_candidates_count = 1024;
inline constexpr std::int64_t account_candidate_days = 7;

// What a client is told of the centres.
inline constexpr std::size_t sites_count = 64;
inline constexpr std::size_t node_keys_count =
    4;  ///< of one; more than two are its directory's fault

// A client's connection. A concentrator carries one for each session of its centre.
inline constexpr std::size_t subscriptions_per_connection = 1024;

// Event retention for resumable subscriptions (design D7).
inline constexpr std::size_t events_retained_count = 65'536;
inline constexpr std::size_t events_retained_bytes = 8 * 1024 * 1024;

}  // namespace vigie::limits
