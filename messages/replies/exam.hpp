// The reply to QueryKind::exam: the full record of an open or closed exam.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/replies/action.hpp"
#include "messages/replies/exam_list.hpp"
#include "messages/replies/order.hpp"
#include "messages/replies/reply.hpp"
#include "messages/replies/studies.hpp"
#include "messages/types/exam.hpp"
#include "messages/types/protocol/event.hpp"

namespace vigie::replies {

/// @inline
struct ReadMarkRow {
  DirectoryName by;
  UtcTime at;
  Extras extras = {};
};

/// @name ExamMessage
struct MessageRow {
  MessageId message;  ///< Its id. @decimal
  DirectoryName from;
  Role role = Role::none;  ///< The sender's.
  Role to = Role::none;    ///< The role that is alerted.
  UtcTime at;
  std::string text;
  bool unread = false;  ///< Its addressee has not read it yet.
  std::vector<ReadMarkRow> read;
  Extras extras = {};
};

/// @name Opinion
struct OpinionRow {
  ExamNumber exam;
  Purpose purpose = Purpose::none;
  ExamState state = ExamState::none;
  std::string question;
  DirectoryName asked_by;
  DirectoryName reader;
  std::string text;  ///< Empty until it is signed.
  UtcTime at;
  Extras extras = {};
  std::string critical = {};           ///< @sparse
  std::optional<Region> region = {};   ///< Of a reading of one region.
  std::optional<Role> unread_by = {};  ///< The role that has yet to read the answer.
  bool countersigned = false;          ///< The text has become the exam's report. @sparse
};

/// What a reviewer edits and signs. @name Countersign
struct CountersignDraft {
  LogIndex index;                      ///< For `countersigns` in `sign`.
  ReportKind kind = ReportKind::none;  ///< What it becomes: `final`, `addendum` or `correction`.
  DirectoryName author;
  std::string text;
  std::string critical;
  Extras extras = {};
};

/// One author's current text in the report of a split exam. @name RegionText
struct RegionRow {
  Region region = Region::unknown;  ///< Unknown for the regions of the exam's own reader.
  DirectoryName author;
  PersonId author_id;
  UtcTime at;
  std::string text;
  std::string critical;
  Extras extras = {};
  /// It was written for another patient, side or procedure, and is left out of the report. @sparse
  bool misses_change = false;
};

/// @name Note
struct NoteRow {
  UtcTime at;
  EventKind event = EventKind::none;
  DirectoryName by;
  std::string text;
  std::optional<std::string> said = {};  ///< The event's French label. @board
  Extras extras = {};
};

enum class SentAs : std::uint8_t { unrecognised, preliminary, final_ };
std::string_view name_of(SentAs value);

/// @name Report @omits_withheld
struct ReportRow {
  ReportId report;                     ///< Its id. @decimal @tracked
  ReportVersion version;               ///< 0 if it is not a version of the exam's report. @tracked
  ReportKind kind = ReportKind::none;  ///< @tracked
  DirectoryName author;                ///< @tracked
  PersonId author_id;                  ///< The author's id in the directory. @tracked
  DirectoryName site;                  ///< @tracked
  UtcTime at;                          ///< @tracked
  LogIndex index;                      ///< @tracked
  std::string critical;
  bool settled = false;  ///< A late report was adopted or set aside. @tracked
  std::string text;
  /// If false, the text is stored as received, and invalid bytes are shown as U+FFFD.
  /// @tracked
  bool is_utf8 = true;
  /// It was written for another patient, side or procedure, and is not sent. A hospital's user gets
  /// a notice in place of its text. @sparse @tracked
  bool misses_change = false;
  /// A `late` text that the room did not send: the request had changed, or its author is
  /// supervised. Unless it is `settled`, its author can send it again after the review. @sparse
  /// @tracked
  bool held = false;
  std::optional<ReportKind> held_as =
      {};  ///< With `held`: the kind that its author wanted. @tracked
  /// How a local room sent it, if the hospital has nothing else of this text. @tracked
  std::optional<SentAs> sent_as = {};
  /// With `sent_as`: it is late, and another report is current. @tracked
  std::optional<bool> replaced = {};
  /// The length of the directory's `former` when it was signed. @sparse @tracked
  std::uint16_t revision = 0;
  /// The id of its CDA document for the first recipient. @sparse @tracked
  std::string document_id = {};
  /// The label (group `report`) to show in place of `kind`, because of a cut.
  /// @board @optional @schema {"example": "sent_preliminary"}
  std::optional<std::string> standing = {};
  /// The whole text by section, the conclusion first. @board @optional
  std::optional<std::vector<ReportPart>> parts = {};
  /// What a correction has changed. @board @optional
  std::optional<std::vector<ReportChange>> changes = {};
  Extras extras = {};
  /// Of a countersigned report: who wrote its draft. @tracked
  std::optional<DirectoryName> drafted_by = {};
  std::string draft = {};  ///< That draft, if the reviewer changed it. @sparse
  /// What the reviewer has changed. @board @optional
  std::optional<std::vector<ReportChange>> draft_changes = {};
  /// The number of images that it was written for, if more have arrived since. @sparse @tracked
  std::uint32_t images_read = 0;
  /// With `misses_change`: the procedure that it was written for, if that is recorded. @sparse
  std::string written_for = {};
  /// With `misses_change`: what has changed since, such as `side` or `patient`. @sparse
  /// @schema {"type": "array", "items": {"type": "string"}}
  std::vector<Concern> outdated_by = {};
  /// If the side has changed: the one that it was written for. @tracked
  std::optional<Side> written_side = {};
  /// Of the first version: the passages of preliminary reports that it does not repeat. What a
  /// reviewer has changed is in `draft` instead. @sparse
  std::vector<ReportChange> dropped_passages = {};
};

enum class DeliveryStatus : std::uint8_t { unrecognised, pending, acked, failed };
std::string_view name_of(DeliveryStatus value);

enum class MessageKind : std::uint8_t {
  unrecognised,
  report,
  ending,
  preliminary,
  protocol,
  not_cancelled,
  chart_withdrawal,
  recall
};
std::string_view name_of(MessageKind value);

/// @name Delivery
struct DeliveryRow {
  std::string recipient;                                ///< The feed's name. @tracked
  ReportVersion version;                                ///< 0 unless `kind` is `report`. @tracked
  std::string owner;                                    ///< The delivering centre. @tracked
  DeliveryStatus state = DeliveryStatus::unrecognised;  ///< @tracked
  UtcTime since;                                        ///< @tracked
  /// The hospital's answer; only its code if you may not see the patient. @tracked
  std::string detail;
  bool preliminary = false;                      ///< @sparse @tracked
  MessageKind kind = MessageKind::unrecognised;  ///< @tracked
  bool retrying = false;        ///< It has `failed`, and is still being sent. @sparse @tracked
  std::string patient_id = {};  ///< The patient number that it went under; only in an exam. @sparse
  Extras extras = {};
};

/// @name TimelineItem
struct TimelineRow {
  LogIndex index;                        ///< @tracked
  UtcTime at;                            ///< @tracked
  EventKind event = EventKind::none;     ///< @tracked
  DirectoryName by;                      ///< @tracked
  DirectoryName site;                    ///< @tracked
  std::optional<std::string> said = {};  ///< The event's French label. @board
  Extras extras = {};
};

struct CheckRow {
  std::string item;    ///< @values allergy renal implant pregnancy
  std::string answer;  ///< Whether the patient has this hazard. @values no yes unknown
  Extras extras = {};
};

/// An item of the regulator's checklist, prefilled.
struct CheckAdvice {
  std::string item;
  std::string answer;
  std::vector<std::string> texts;      ///< What the hospital has said about it.
  std::vector<std::string> protocols;  ///< Those that ask it.
};

struct ProtocolAdvice {
  std::vector<std::string> suggested;  ///< Up to seven codes, best first.
  /// All codes that match the request's modality and region. Any other needs confirmation.
  std::vector<std::string> fitting;
  /// By protocol: what the regulator must confirm. A protocol without a risk is left out. @sparse
  std::map<std::string, std::vector<Risk>> risks;
  std::vector<std::string> contrast;  ///< The protocols in `risks` that may use contrast. @sparse
};

/// @name Exam @omits_withheld
struct ExamDetail : ExamRow {
  AgeClass age_class = AgeClass::unknown;
  std::string sealed;                ///< @ref PatientPayload
  std::vector<std::string> answers;  ///< The hospital's. The questions are in `notes`.
  std::string protocol;
  std::string instructions;          ///< The regulator's free text with the protocol.
  std::string dose;                  ///< The radiation dose with its unit.
  std::vector<MessageRow> messages;  ///< Oldest first.
  std::string agreement;             ///< @tracked
  std::string callback_phone;
  std::string reason;                   ///< For a refusal, a cancellation or a question.
  std::string given_to;                 ///< The day service that took the exam over.
  std::uint32_t generation = 0;         ///< How many times the order number has been used. @tracked
  std::string message_id;               ///< @tracked
  std::uint32_t images = 0;             ///< @tracked
  std::vector<std::string> studies;     ///< StudyInstanceUIDs.
  std::vector<std::string> accessions;  ///< @tracked
  std::vector<std::string> priors;      ///< StudyInstanceUIDs of prior exams.
  std::vector<LinkedStudy> linked_studies;
  std::vector<UnmatchedStudy> candidate_studies;  ///< To link or to dismiss.
  std::vector<PriorStudy> prior_studies;          ///< Found in the PACS, newest first.
  std::vector<PriorStudy> possible_priors;        ///< **May be another patient's.**
  /// When HL7 said "done", if the PACS had to confirm. @tracked
  UtcTime acquisition_reported_at;
  std::uint16_t protocol_version = 0;  ///< @tracked
  /// The latest version that the technologist acknowledged. @tracked
  std::uint16_t protocol_acked = 0;
  std::string critical;              ///< The critical result.
  DirectoryName reserved_for;        ///< @tracked
  std::vector<ExamNumber> children;  ///< Its additional readings. @tracked
  std::vector<OpinionRow> opinions;
  /// In an open supervision: the texts of the original exam that this reading reviews. @sparse
  std::vector<ReportRow> under_review;
  std::vector<NoteRow> notes;
  std::vector<FindingRow> findings;
  /// Results that may be another patient's or another exam's. @sparse
  std::vector<FindingRow> possible_findings = {};
  /// `received_at` in federation time. It never changes. @decimal
  Blank<FedTime> received_stamp;
  UtcTime first_image_at;               ///< @tracked
  UtcTime signed_at;                    ///< @tracked
  UtcTime delivered_at;                 ///< @tracked
  std::vector<ReportRow> reports;       ///< @tracked
  std::vector<DeliveryRow> deliveries;  ///< @tracked
  std::vector<TimelineRow> timeline;    ///< @tracked
  using ExamRow::checked;
  using ExamRow::withheld;
  /// For the duty head: the readers that `direct` accepts now. @no_api
  std::optional<std::vector<DirectoryName>> assignable_readers;
  /// For the duty head: the late reports that cannot be adopted before a supervision. @no_api
  /// @sparse
  std::vector<ReportId> supervised_reports;
  bool unopened = false;  ///< The hospital must send `ack_report` for the newest version. @sparse
  std::optional<bool> archived;  ///< The exam is closed, and was read from the archive.
  std::optional<UtcTime> now;    ///< @board
  using ExamRow::alert;
  using ExamRow::unread;
  std::optional<ProtocolAdvice> protocols;  ///< With `role=regulator`. @board @optional
  using ExamRow::actions;
  using ExamRow::allows;
  /// The regulator's unanswered question. The exam may have moved on without it. @board @optional
  std::optional<std::string> open_question;
  std::optional<std::vector<Exchange>> exchanges;  ///< @board
  std::optional<std::vector<Risk>> cautions;       ///< The hazards that are present. @board
  std::optional<bool> may_use_contrast;            ///< Its protocol injects, or may. @board
  /// Added by `vigie exam` and the board: the payload, arranged for display.
  std::optional<OrderView> order;
  using ExamRow::stored_changes;
  /// With the flag `unacked_change`: the clinical text that `ack_change` acknowledges. @sparse
  std::vector<std::string> new_texts;
  std::vector<std::string> new_texts_english;      ///< The same with English labels. @sparse
  std::vector<CheckRow> checklist;                 ///< The regulator's answers with the protocol.
  bool checklist_outdated = false;                 ///< The hospital has said more since. @sparse
  std::optional<std::vector<CheckAdvice>> checks;  ///< With `role=regulator`. @board @optional
  EstablishmentId establishment_id;                ///< @tracked
  /// The hospital has said that all images are there, perhaps without their count. @sparse @tracked
  bool images_complete = false;
  std::optional<CountersignDraft> countersign;  ///< In an open review.
  std::vector<RegionRow> regions;  ///< Of a split exam. `reports` has them as one text. @sparse
  /// Of a split exam: the text from which a correction starts, with its addenda. @sparse
  std::string whole_text;
  /// In an open further reading: the original exam's messages. Its `opinions` and AI results are
  /// those of the original exam too. @sparse
  std::vector<MessageRow> parent_messages;
};

}  // namespace vigie::replies
