// Vigie to hospital: ORU^R01 for every event that a hospital hears of (interfaces §1.3).
//
// A pure function of its inputs: the same exam, version and recipient give the same bytes, so every
// retry is byte-identical (design D14). Times are inputs, and so is the character set in which a
// feed was seen to write: an order in ASCII alone is answered in it.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "messages/hl7/payload/message_time.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/syntax/feed.hpp"
#include "messages/types/base/result.hpp"

namespace vigie::hl7 {

enum class ReportEvent : std::uint8_t {
  accepted,       ///< with its protocol: ORC-1 OK
  refused,        ///< OC, OBR-25 X; recourse in ORC-16.2
  cancelled,      ///< as asked: CR, X
  cannot_cancel,  ///< UC
  preliminary,    ///< RE, P; with a document only if it is signed, and then not for the DMP
  validated,      ///< RE, F
  corrected,      ///< RE, C
  addendum,       ///< whole: C, addendum first; append: F with suffix &ADT
  withdrawn,      ///< wrong patient: C, OBX-11 W (D for CDA feeds)
};

/// A part of a report: LOINC 55752-0 indication, 55111-9 technique, 59776-5 results, 19005-8
/// conclusion.
struct ReportSection {
  std::string code, title, text;
};

/// The report as a document of its own, for feeds with cda = true.
struct ReportDocument {
  std::string series;  ///< the same for all versions of a report; empty: no document
  int version = 1;
  int replaces = 0;  ///< version that this one takes the place of, or takes back; 0: none
  EstablishmentId hospital;
  Modality modality = Modality::unknown;
  std::vector<std::string> accessions;
  // For feeds with `cda_pdf`.
  Region region = Region::unknown;
  LocalTime images_at = {};  ///< when the images were complete
  std::string dose = {};     ///< the technologist's
  std::string pdf = {};      ///< empty: rendering failed, and the body is the text
  /// As they were at the signature. Without a name, the feed gives both.
  std::string hospital_name = {}, hospital_finess = {};
  /// Part of the ids of `version` and `replaces`, because a restore lets a number be used again.
  /// Empty for a document from below level 11.
  std::string stamp = {}, replaced_stamp = {};
};

struct ReportContent {
  ReportEvent event = ReportEvent::validated;
  std::string message_id;   ///< MSH-10: one per (exam, version, recipient), kept over retries
  std::string exam_number;  ///< ORC-3, or OBR-21 where the hospital's filler number is echoed
  LocalTime sent_at;        ///< MSH-7; must be the same over retries
  LocalTime exam_time, signed_at;
  Clinician reader;                     ///< or regulator, for accepted and refused
  std::vector<std::string> studies;     ///< StudyInstanceUIDs
  std::string text;                     ///< whole current text; UTF-8, lines cut by '\n'
  std::string addendum;                 ///< only its own text
  std::vector<ReportSection> sections;  ///< when the feed asks for them; empty: as `text` has them
  std::string critical;                 ///< the critical finding, coded; empty: none
  std::string procedure;   ///< code^text^scheme, plain: for an order that has no OBR-4 to echo
  Side side = Side::none;  ///< for an order whose payload names none
  std::string protocol;    ///< text for the technologist, of accepted
  std::string reason;      ///< of refused, cancelled, cannot_cancel, withdrawn
  std::string recourse;    ///< centre and phone, of refused
  std::string cda;         ///< document bytes; empty: made of `document`
  ReportDocument document;
  std::string accession = {};              ///< for an order that has no OBR-18 to echo
  std::vector<Clinician> co_authors = {};  ///< of a split report, besides `reader`
  /// With `withdrawn`: the order has changed. The message has no text of the report, and no
  /// document.
  bool is_recall = false;
};

/// The events before and after a report that an ORU mentions in addition to its text.
struct ReportHistory {
  std::vector<std::string> preliminary_findings;  ///< the critical ones, in words
  /// Passages of the preliminary report that this one has changed or lacks, each as a sentence.
  std::vector<std::string> preliminary_changes = {};
  std::uint32_t images_read = 0;  ///< if more images have arrived since it was written; else 0
};

/// What a hospital gets in place of a report that was written for another order.
inline constexpr std::string_view recall_headline = "COMPTE RENDU SUSPENDU";
inline constexpr std::string_view recall_explanation =
    "La demande a été modifiée (patient, côté ou acte) depuis sa rédaction. N'utilisez aucun "
    "compte rendu déjà reçu pour cet examen : un compte rendu valable pour la demande actuelle "
    "suivra. En cas d'urgence, appelez le radiologue.";
/// What a report says if more than its `images_read` images have arrived.
std::string unread_images_warning(std::uint32_t images_read);

/// The whole text once `addendum` has come to it: it stands first.
std::string with_addendum(std::string_view addendum, std::string_view text);

/// The message, in the feed's character set, unframed. Its texts are those of read_back().
/// @errors Errc::malformed: `sealed` cannot be opened. Errc::bad_value: no message id.
Result<std::string> build_report(std::string_view sealed, const ReportContent& content,
                                 const Feed& feed, const ReportHistory& history = {});

}  // namespace vigie::hl7
