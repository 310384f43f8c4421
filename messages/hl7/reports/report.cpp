#include "messages/hl7/reports/report.hpp"

#include <array>
#include <string>
#include <utility>

#include "messages/hl7/orders/changes.hpp"
#include "messages/hl7/reports/cda.hpp"
#include "messages/hl7/reports/document_subject.hpp"
#include "messages/hl7/reports/report_charset.hpp"
#include "messages/hl7/reports/report_order.hpp"
#include "messages/hl7/reports/report_sections.hpp"
#include "messages/hl7/reports/split_report.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/hl7/terms/side_words.hpp"
#include "messages/hl7/text/charset.hpp"
#include "messages/hl7/text/spelling.hpp"
#include "messages/support/text.hpp"

namespace vigie::hl7 {
namespace {

/// Table 1.3.
struct Row {
  std::string_view order_control;  ///< ORC-1
  std::string_view order_status;   ///< ORC-5
  std::string_view result_status;  ///< OBR-25
  std::string_view observation;    ///< OBX-11
};

Row row_of(const ReportContent& content, const Feed& feed) {
  switch (content.event) {
    case ReportEvent::accepted:
      return {"OK", "", "", "F"};
    case ReportEvent::refused:
      return {"OC", "", "X", ""};
    case ReportEvent::cancelled:
      return {"CR", "", "X", ""};
    case ReportEvent::cannot_cancel:
      return {"UC", "", "", ""};
    case ReportEvent::preliminary:
      return {"RE", "CM", "P", "P"};
    case ReportEvent::validated:
      return {"RE", "CM", "F", "F"};
    case ReportEvent::corrected:
      return {"RE", "CM", "C", "C"};
    case ReportEvent::addendum:
      return feed.addendum == FeedAddendum::append ? Row{"RE", "CM", "F", "F"}
                                                   : Row{"RE", "CM", "C", "C"};
    case ReportEvent::withdrawn:
      return {"RE", "CM", "C", feed.cda && !content.is_recall ? "D" : "W"};
  }
  return {"RE", "CM", "F", "F"};
}

/// Events that answer a request, not reports.
bool is_answer(ReportEvent event) {
  return event == ReportEvent::accepted || event == ReportEvent::refused ||
         event == ReportEvent::cancelled || event == ReportEvent::cannot_cancel;
}

constexpr std::string_view report_title = "CR d'imagerie médicale";
constexpr std::string_view report_code = "18748-4^CR d'imagerie médicale^LN";
constexpr std::string_view tlr_profile = "1.0^CISIS_TLR_HL7_V2";
constexpr std::string_view cda_profile = "2.1^CISIS_CDA_HL7_V2";
constexpr std::string_view tlr_answer =
    "REPONSE_DEMANDE^Réponse à une demande d’examen d'imagerie^TLR_OBR_PROCEDURE";
constexpr std::string_view tlr_platform = "PLATEFORME_TLR^^TLR_TYPE_ORGANISATION";

/// One segment: fields by number, written without the empty ones at its end.
class SegmentText {
 public:
  explicit SegmentText(std::string_view name) { fields_[0] = name; }
  SegmentText& set(std::size_t field, std::string_view value) {
    fields_.at(field) = value;
    return *this;
  }
  std::string text() const {
    std::size_t count = fields_.size();
    while (count > 1 && fields_[count - 1].empty()) {
      --count;
    }
    std::string out = fields_[0];
    for (std::size_t i = 1; i < count; ++i) {
      out += "|" + fields_[i];
    }
    return out + "\r";
  }

 private:
  std::array<std::string, 48> fields_;
};

std::string plain(std::string_view text) {
  return escape(spelled(text, Repertoire::unicode), Separators{});
}

/// A hospital's own segment without its nulls: back there, "" would delete what it has.
std::string without_nulls(std::string_view segment) {
  constexpr std::string_view null = "|\"\"";
  std::string out;
  while (!segment.empty()) {
    const std::size_t end = std::min(segment.find('|', 1), segment.size());
    const std::string_view field = segment.substr(0, end);
    out += field == null ? "|" : field;
    segment.remove_prefix(end);
  }
  return out;
}

const std::string& either(const std::string& first, const std::string& second) {
  return first.empty() ? second : first;
}
std::string either(const std::string& first, const std::string& second, const std::string& last) {
  return either(either(first, second), last);
}

/// A text as OBX-5. Two quotation marks alone would be HL7's null.
std::string text_value(std::string_view text) {
  return text == "\"\"" ? "\\X22\\\\X22\\" : escape(text, Separators{}, "\\.br\\");
}

/// Writes one message. Lives as long as its inputs.
class ReportWriter {
 public:
  ReportWriter(const Sealed& sealed, const ReportContent& content, const Feed& feed)
      : sealed_(sealed), content_(content), feed_(feed), row_(row_of(content, feed)) {}

  /// @param ordered The side that the order has now.
  std::string write(const ReportHistory& history, Side ordered) {
    std::string out = msh();
    for (const std::string* segment : {&sealed_.pid, &sealed_.pv1}) {
      out += segment->empty() ? "" : without_nulls(*segment) + "\r";
    }
    out += orc() + obr();
    if (is_answer(content_.event)) {
      out += content_.event == ReportEvent::accepted ? protocol() : "";
      return out;
    }
    for (const std::string& study : content_.studies) {
      out += observation("ST", "113014^DICOM Study^DCM", "", plain(study), "O").text();
    }
    out += remarks();
    out += history_remarks(history, ordered);
    out += texts();
    return out + document();
  }

 private:
  bool is_tlr() const { return feed_.profile == FeedProfile::tlr; }

  bool is_before_2_4() const {
    return feed_.version == "2.1" || feed_.version == "2.2" || feed_.version == "2.3" ||
           feed_.version == "2.3.1";
  }

  std::string msh() const {
    std::string profile = sealed_.profile;
    if (is_tlr() && profile.empty()) {
      profile = tlr_profile;
    }
    if (!is_tlr()) {
      profile.clear();
    }
    if (has_document()) {
      profile += (profile.empty() ? "" : "~") + std::string(cda_profile);
    }
    const bool commits = feed_.ack == FeedAck::ca;  // then only a refusal follows
    return SegmentText("MSH")
        .set(1, "^~\\&")  // MSH-1 is the separator: numbers are one lower in this segment
        .set(2, sealed_.receiving_application)
        .set(3, sealed_.receiving_facility)
        .set(4, sealed_.sending_application)
        .set(5, sealed_.sending_facility)
        .set(6, timestamp(content_.sent_at))
        .set(8, is_before_2_4() ? "ORU^R01" : "ORU^R01^ORU_R01")
        .set(9, plain(content_.message_id))
        .set(10, sealed_.processing_id.empty() ? "P" : sealed_.processing_id)
        .set(11, feed_.version)
        .set(14, commits ? "AL" : "")
        .set(15, commits ? "ER" : "")
        .set(16, "FRA")
        .set(17, hl7::name_of(charset_for(sealed_, feed_)))
        .set(20, profile)
        .text();
  }

  /// The register's number, with an 8 before it where the profile has it so (PS_IdNat).
  std::string number_of(const Clinician& person) const {
    return (is_tlr() && !person.rpps.empty() ? "8" : "") + plain(person.rpps);
  }

  /// XCN of a person with their number (ANS CI-SIS).
  std::string xcn(const Clinician& person) const {
    if (person == Clinician{}) {
      return {};
    }
    const std::string out =
        number_of(person) + "^" + plain(person.family) + "^" + plain(person.given) + "^^^DR";
    return person.rpps.empty() ? out
                               : out + "^^^ASIP-SANTE-PS&1.2.250.1.71.4.2.1&ISO^D^^^" +
                                     (is_tlr() ? "IDNPS" : "RPPS");
  }

  /// XON of who answers: as the feed says, else by the name that the hospital has for it.
  std::string platform() const {
    for (const std::string* name : {&sealed_.receiving_facility, &sealed_.receiving_application}) {
      if (feed_.platform.empty() && !name->empty()) {
        return std::string(piece(*name, '^', 1));
      }
    }
    return feed_.platform.empty() ? "VIGIE" : feed_.platform;
  }

  /// ORC-16.2: why, and for an ultrasound where to go instead.
  std::string reason() const {
    std::string text = content_.reason;
    if (!content_.recourse.empty()) {
      text += (text.empty() ? "" : ". ") + ("Centre de recours : " + content_.recourse);
    }
    return text.empty() || !is_answer(content_.event) ? std::string{} : "^" + plain(text);
  }

  std::string orc() const {
    SegmentText line("ORC");
    line.set(1, row_.order_control)
        .set(2, either(sealed_.orc2, sealed_.obr2))
        .set(3, either(sealed_.orc3, sealed_.obr3, plain(content_.exam_number)))
        .set(5, row_.order_status)
        .set(16, reason());
    if (is_tlr()) {
      line.set(12, ordering_provider()).set(17, tlr_platform).set(21, platform());
    }
    return line.text();
  }

  /// Of an answer who decided; of a report who asked for the examination.
  std::string ordering_provider() const {
    return is_answer(content_.event) ? xcn(content_.reader) : either(sealed_.orc12, sealed_.obr16);
  }

  /// Then Vigie's own number stands in OBR-21, which is the filler's to use.
  bool has_filler_number() const { return !sealed_.orc3.empty() || !sealed_.obr3.empty(); }

  std::string obr() const {
    const bool answer = is_tlr() && is_answer(content_.event);
    const Clinician& reader = content_.reader;
    const std::string side = side_field(content_.side, '^');
    SegmentText line("OBR");
    line.set(1, "1")
        .set(2, either(sealed_.obr2, sealed_.orc2))
        .set(3, either(sealed_.obr3, sealed_.orc3, plain(content_.exam_number)))
        .set(4, answer ? std::string(tlr_answer) : procedure_field(sealed_, content_))
        .set(7, timestamp(content_.exam_time))
        .set(15, side.empty() ? "" : "^^^^" + side_field(content_.side, '&'))
        .set(16, answer                              ? xcn(reader)
                 : is_tlr() && sealed_.obr16.empty() ? sealed_.orc12
                                                     : sealed_.obr16)
        .set(18, either(sealed_.obr18, plain(content_.accession)))
        .set(19, sealed_.obr19)
        .set(21, has_filler_number() ? plain(content_.exam_number) : "")
        .set(24, sealed_.obr24)
        .set(25, row_.result_status)
        .set(31, sealed_.obr31)
        .set(46, is_before_2_4() ? "" : side);
    if (!is_answer(content_.event)) {
      line.set(22, timestamp(content_.signed_at));
      if (reader != Clinician{}) {
        line.set(32, number_of(reader) + "&" + plain(reader.family) + "&" + plain(reader.given));
      }
    }
    return line.text();
  }

  SegmentText observation(std::string_view type, std::string_view code, std::string_view sub_id,
                          std::string_view value, std::string_view status) {
    SegmentText line("OBX");
    line.set(1, std::to_string(++observations_))
        .set(2, type)
        .set(3, code)
        .set(4, sub_id)
        .set(5, value)
        .set(11, status);
    return line;
  }

  std::string protocol() {
    return observation("FT", "PROTOCOLE_IMAGERIE^Protocole d'imagerie médicale^TLR_OBSERVATION", "",
                       text_value(content_.protocol), row_.observation)
        .text();
  }

  /// OBX-8. AA is "critically abnormal" (HL7 table 0078).
  std::string_view abnormal_flag() const { return content_.critical.empty() ? "" : "AA"; }

  /// The critical finding and the side in words, for systems that show nothing but observations.
  std::string remarks() {
    std::string out;
    if (!content_.critical.empty()) {
      out += signed_observation("ST", "RESULTAT_CRITIQUE^Résultat critique^L", "",
                                plain(critical_finding_text(content_.critical)));
    }
    if (content_.side != Side::none) {
      out += observation("ST", "20228-3^Latéralité^LN", "", side_words(content_.side),
                         row_.observation)
                 .text();
    }
    return out;
  }

  /// An ST like the other remarks, unless it is too long for that type.
  SegmentText remark(std::string_view code, std::string_view text) {
    constexpr std::size_t st_bytes_max = 199;
    const std::string value = plain(text);
    const char* long_type = feed_.text == FeedText::ft ? "FT" : "TX";
    return observation(value.size() <= st_bytes_max ? "ST" : long_type, code, "", value,
                       row_.observation);
  }

  std::string history_remarks(const ReportHistory& history, Side ordered) {
    std::string out;
    if (is_side_disputed(sealed_)) {
      out += remark("COTE_A_VERIFIER^Côté à vérifier^L", disputed_side_warning).text();
    }
    if (content_.is_recall) {
      std::string text = "ATTENTION : la demande a été modifiée, son compte rendu est suspendu.";
      if (ordered != Side::none) {
        text.append(" Côté actuellement demandé : ").append(side_in_french(ordered)).append(".");
      }
      out += remark("DEMANDE_MODIFIEE^Demande modifiée^L", text).text();
    }
    if (history.images_read > 0) {
      out += remark("IMAGES_NON_LUES^Images non lues^L", unread_images_warning(history.images_read))
                 .text();
    }
    for (int number = 0; const std::string& change : history.preliminary_changes) {
      out += remark("MODIFIE_DEPUIS_PRELIMINAIRE^Modifié depuis le préliminaire^L", change)
                 .set(4, std::to_string(++number))
                 .text();
    }
    int number = 0;
    for (const std::string& finding : history.preliminary_findings) {
      out += remark("CRITIQUE_PRELIMINAIRE^Résultat critique du préliminaire^L",
                    "Le compte rendu préliminaire signalait un résultat critique : " + finding)
                 .set(4, std::to_string(++number))
                 .set(8, content_.event == ReportEvent::validated ? "AA" : "")
                 .text();
    }
    return out;
  }

  /// OBX with the reader and the time of signing.
  std::string signed_observation(std::string_view type, std::string_view code,
                                 std::string_view sub_id, std::string_view value) {
    return observation(type, code, sub_id, value, row_.observation)
        .set(8, abnormal_flag())
        .set(14, timestamp(content_.signed_at))
        .set(16, xcn(content_.reader))
        .text();
  }

  /// One FT, or one TX a line.
  std::string text_block(std::string_view code, std::string_view text) {
    if (feed_.text == FeedText::ft) {
      return signed_observation("FT", code, "", text_value(text));
    }
    std::string out;
    int number = 0;
    while (true) {
      const std::size_t end = text.find('\n');
      out +=
          signed_observation("TX", code, std::to_string(++number), text_value(text.substr(0, end)));
      if (end == std::string_view::npos) {
        return out;
      }
      text.remove_prefix(end + 1);
    }
  }

  bool appends() const {
    return content_.event == ReportEvent::addendum && feed_.addendum == FeedAddendum::append;
  }

  /// The whole current text; an addendum stands first in it.
  std::string whole_text() const {
    if (content_.is_recall)
      return std::string(recall_headline) + ". " + std::string(recall_explanation);
    if (content_.event == ReportEvent::withdrawn) {
      return "COMPTE RENDU RETIRÉ" + (content_.reason.empty() ? "" : " : " + content_.reason);
    }
    if (content_.event == ReportEvent::addendum && !content_.addendum.empty()) {
      return with_addendum(content_.addendum, content_.text);
    }
    return content_.text;
  }

  std::string texts() {
    const std::string title = "^" + std::string(report_title) + "^LN";
    if (appends()) {
      return text_block("18748-4&ADT" + title, content_.addendum);
    }
    if (!feed_.sections || content_.event == ReportEvent::withdrawn) {
      return text_block("18748-4" + title, whole_text());
    }
    std::string out;
    if (content_.event == ReportEvent::addendum && !content_.addendum.empty()) {
      out += text_block("18748-4" + title, "ADDENDUM\n" + content_.addendum);
    }
    for (const ReportSection& section :
         content_.sections.empty() ? sections_of(content_.text) : content_.sections) {
      out += text_block(plain(section.code) + "^" + plain(section.title) + "^LN", section.text);
    }
    return out;
  }

  bool is_preliminary() const { return content_.event == ReportEvent::preliminary; }

  /// Only a signed report has a document, and only what was published is taken back.
  bool has_document() const {
    if (!feed_.cda || is_answer(content_.event)) {
      return false;
    }
    if (!content_.cda.empty()) {
      return !is_preliminary();
    }
    const ReportDocument& document = content_.document;
    return !document.series.empty() && can_have_document(sealed_) &&
           (content_.event != ReportEvent::withdrawn || document.replaces > 0);
  }

  /// OBX-11 of the document: new, in the place of another, or taken back.
  std::string_view document_status() const {
    if (!content_.cda.empty() || content_.event == ReportEvent::withdrawn || is_preliminary()) {
      return row_.observation;
    }
    return content_.document.replaces > 0 ? "C" : "F";
  }

  /// The signed document, who sends it, and what may be done with it: for hospitals whose system
  /// publishes it to the national record.
  std::string document() {
    if (!has_document()) {
      return {};
    }
    const std::string bytes =
        content_.cda.empty() ? cda_document(sealed_, content_, feed_, whole_text()) : content_.cda;
    std::string out =
        observation("ED", report_code, "", "^TEXT^XML^Base64^" + support::to_base64(bytes),
                    document_status())
            .set(8, abnormal_flag())
            .set(14, timestamp(content_.signed_at))
            .set(16, xcn(content_.reader))
            .text();
    out += sender();
    const bool lacks_ins = feed_.cda_pdf && !bearer_of(sealed_).is_qualified();
    for (const auto& [code, label, is_default] : document_marks) {
      const bool is_set = is_default && !(code == "DESTDMP" && (lacks_ins || is_preliminary()));
      out += observation("CE", std::string(code) + "^" + std::string(label) + "^MetaDMPMSS", "",
                         std::string(is_set ? "Y" : "N") + "^^expandedYes-NoIndicator", "F")
                 .text();
    }
    return out;
  }

  /// PRT, which the profile takes from HL7 2.9.
  std::string sender() const {
    const Organisation hospital = hospital_of(sealed_, content_, feed_);
    return SegmentText("PRT")
        .set(2, "UC")
        .set(4, "SB^Send by^participation")
        .set(5, xcn(content_.reader))
        .set(8, plain(hospital.name) + "^^^^^ASIP-SANTE-ST&1.2.250.1.71.4.2.2&ISO^FINEG^^^" +
                    plain(hospital.finess))
        .text();
  }

  const Sealed& sealed_;
  const ReportContent& content_;
  const Feed& feed_;
  Row row_;
  int observations_ = 0;
};

}  // namespace

std::string unread_images_warning(std::uint32_t images_read) {
  const std::string images =
      images_read == 1 ? "l'image reçue" : "les " + std::to_string(images_read) + " images reçues";
  return "ATTENTION : ce compte rendu ne couvre que " + images +
         " avant sa rédaction. D'autres sont arrivées depuis, et n'ont pas été lues.";
}

std::string with_addendum(std::string_view addendum, std::string_view text) {
  return "ADDENDUM\n" + std::string(addendum) + "\n\n" + std::string(text);
}

Result<std::string> build_report(std::string_view sealed, const ReportContent& content,
                                 const Feed& feed, const ReportHistory& history) {
  if (content.message_id.empty()) {
    return Error{Errc::bad_value, "report without a message id"};
  }
  auto opened = unseal(sealed);
  if (!opened) {
    return opened.error();
  }
  const Charset charset = charset_for(*opened, feed);
  ReportContent sent = content;
  // Spelling for an ASCII feed would make the regions' headings unrecognisable.
  if (feed.sections && is_split_report(sent.text))
    sent.sections = sections_of(spelled(sent.text, Repertoire::unicode));
  sent = with_texts_spelled(std::move(sent), *opened, charset);
  const Side ordered = side_to_report(*opened, content);
  sent.side = content.is_recall ? Side::none : ordered;
  if (is_side_disputed(*opened) && !is_answer(content.event)) {
    for (std::string* text : {&opened->obr4, &opened->procedure, &sent.procedure})
      *text = without_side(*text);
    opened->imaging.regions.clear();
  }
  return encode_message(ReportWriter(*opened, sent, feed).write(history, ordered), charset);
}

}  // namespace vigie::hl7
