// The report as a document of its own: CDA R2 of level 1 (HL7; ANS "Structuration minimale des
// documents de santé"), a header and the text or the PDF. The hospital's system publishes it.
#pragma once

#include <string>
#include <string_view>

#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/reports/report.hpp"
#include "messages/hl7/syntax/feed.hpp"

namespace vigie::hl7 {

/// A health structure: its name, and its number as Struct_IdNat has it (1 and the FINESS number).
struct Organisation {
  std::string name, finess;
};
/// Where the patient is. By the order's own words, else by the feed's.
Organisation hospital_of(const Sealed& sealed, const ReportContent& content, const Feed& feed);

/// Documents of patients whose date of birth nobody knows are refused everywhere, and the message
/// with them.
bool can_have_document(const Sealed& sealed);

/// The OID of one version of a document. @param series ReportDocument::series.
std::string document_id(std::string_view series, int version);
inline std::string document_id(const ReportDocument& document) {
  return document_id(document.series + document.stamp, document.version);
}

/// UTF-8. Equal inputs give equal bytes.
/// @param text The whole current text.
std::string cda_document(const Sealed& sealed, const ReportContent& content, const Feed& feed,
                         std::string_view text);

/// What the French profile asks of each document beside it (table MetaDMPMSS), in this order.
struct DocumentMark {
  std::string_view code, label;
  bool is_set;
};
inline constexpr DocumentMark document_marks[] = {
    {"MASQUE_PS", "Masqué aux professionnels de Santé", false},
    {"INVISIBLE_PATIENT", "Document Non Visible par le patient", false},
    {"INVISIBLE_REP_LEGAUX", "Non visible par les représentants Légaux du patient", false},
    {"CONNEXION_SECRETE", "Connexion Secrete", false},
    {"MODIF_CONF_CODE", "Modification Confidentiality Code", false},
    {"DESTDMP", "Destinataire DMP", true},
    {"DESTMSSANTEPS", "Destinataire (Professionnel de Santé, organisation ou BAL applicative)",
     false},
    {"DESTMSSANTEPAT", "Destinataire Patient", false},
    {"ACK_RECEPTION", "Accusé de réception", false},
    {"ACK_LECTURE_MSS", "Accusé de lecture", false}};

}  // namespace vigie::hl7
