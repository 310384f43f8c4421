#include "messages/hl7/reports/cda.hpp"

#include <algorithm>
#include <initializer_list>
#include <pugixml.hpp>
#include <string>
#include <string_view>
#include <utility>

#include "messages/hl7/reports/document_subject.hpp"
#include "messages/hl7/reports/report_order.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/hl7/terms/free_text.hpp"
#include "messages/hl7/text/charset.hpp"
#include "messages/support/text.hpp"
#include "messages/types/exam.hpp"

namespace vigie::hl7 {
namespace {

// Adds elements to a pugixml document, with any bytes as their values.

/// Values become valid XML characters: bad UTF-8 is replaced, and control characters are spaces.
class CdaElement {
 public:
  using Attributes = std::initializer_list<std::pair<const char*, std::string_view>>;
  explicit CdaElement(pugi::xml_node node) : node_(node) {}

  /// Empty attributes are left out. @return The new child.
  CdaElement add(const char* name, Attributes attributes = {});
  /// Adds nothing for an empty text.
  void add_text(const char* name, std::string_view text, Attributes attributes = {});

 private:
  pugi::xml_node node_;
};

/// pugixml escapes markup, but writes the characters that XML 1.0 forbids.
std::string xml_characters(std::string_view bytes) {
  std::string text = decode(bytes, Charset::utf8).text;
  const auto is_forbidden = [](char c) {
    return (static_cast<unsigned char>(c) < ' ' && c != '\n' && c != '\t') || c == 0x7F;
  };
  std::ranges::replace_if(text, is_forbidden, ' ');
  for (const std::string_view noncharacter : {"\xEF\xBF\xBE", "\xEF\xBF\xBF"}) {
    for (std::size_t at = 0; (at = text.find(noncharacter, at)) != std::string::npos;) {
      text.erase(at, noncharacter.size());
    }
  }
  return text;
}

CdaElement CdaElement::add(const char* name, Attributes attributes) {
  pugi::xml_node child = node_.append_child(name);
  for (const auto& [attribute, value] : attributes) {
    if (!value.empty()) child.append_attribute(attribute) = xml_characters(value).c_str();
  }
  return CdaElement(child);
}

void CdaElement::add_text(const char* name, std::string_view text, Attributes attributes) {
  if (!text.empty()) add(name, attributes).node_.text() = xml_characters(text).c_str();
}

// The coded values of a CDA that describe the exam: procedure, modality and body region.

constexpr std::string_view loinc_oid = "2.16.840.1.113883.6.1";

constexpr std::string_view dicom_oid = "1.2.840.10008.2.16.4";

constexpr std::pair<Modality, std::string_view> modality_displays[] = {
    {Modality::ct, "Tomodensitométrie"},
    {Modality::mr, "Résonance magnétique"},
    {Modality::cr, "Radiographie assistée par ordinateur"},
    {Modality::dx, "Radiographie numérique"},
    {Modality::us, "Échographie"},
    {Modality::xa, "Angiographie X-Ray"},
    {Modality::nm, "Médecine nucléaire"},
    {Modality::pt, "TEP : Tomographie par émission de positons"},
    {Modality::mg, "Mammographie"}};

/// SNOMED CT, as in the national value set of regions. That set has only the upper and the lower
/// limb, which Region does not distinguish: a limb gets their parent concept.
constexpr std::pair<Region, std::string_view> region_concepts[] = {
    {Region::head, "774007 tête et/ou cou"},
    {Region::neck, "774007 tête et/ou cou"},
    {Region::chest, "67734004 segment thoracique du tronc"},
    {Region::abdomen_pelvis, "63337009 segment abdominopelvien du tronc"},
    {Region::spine, "737561001 colonne vertébrale et/ou moelle épinière"},
    {Region::limb, "66019005 membre"},
    {Region::whole_body, "38266002 corps entier"}};

/// A LOINC or CCAM code, else the hospital's words.
/// @param procedure code^text^scheme. @return The new element, named `name`.
CdaElement add_procedure_code(CdaElement parent, const char* name, std::string_view procedure) {
  const std::string_view code = piece(procedure, '^', 1), text = procedure_text(procedure),
                         scheme = piece(procedure, '^', 3);
  const std::string_view oid = scheme == "LN"     ? loinc_oid
                               : scheme == "CCAM" ? "1.2.250.1.215.300.1"
                                                  : std::string_view{};
  if (!oid.empty() && !code.empty() && code.find_first_of(" \t\n") == code.npos) {
    return parent.add(name, {{"code", code}, {"displayName", text}, {"codeSystem", oid}});
  }
  CdaElement other = parent.add(name, {{"nullFlavor", "OTH"}});
  other.add_text("originalText", text.empty() ? code : text);
  return other;
}

/// Adds nothing for an unknown modality.
void add_modality_code(CdaElement code, Modality modality) {
  for (const auto& [known, display] : modality_displays) {
    if (known != modality) continue;
    code.add("translation", {{"code", name_of(modality)},
                             {"displayName", display},
                             {"codeSystem", dicom_oid},
                             {"codeSystemName", "DCM"}})
        .add("qualifier")
        .add("name", {{"code", "121139"},
                      {"displayName", "Modalité d'imagerie"},
                      {"codeSystem", dicom_oid},
                      {"codeSystemName", "DCM"}});
  }
}

/// @param sent ImagingFacts::regions. Without them `region` counts, unless it is unknown.
void add_region_codes(CdaElement code, std::string_view sent, Region region) {
  constexpr std::size_t regions_max = 16;
  for (const auto& [known, line] : region_concepts) {
    if (sent.empty() && known == region) sent = line;
  }
  for (const std::string_view line : split(sent, '\n', regions_max)) {
    const auto parts = split(line, ' ', 2);
    if (parts.front().empty()) continue;
    code.add("translation", {{"code", parts.front()},
                             {"displayName", parts.size() > 1 ? parts[1] : std::string_view{}},
                             {"codeSystem", "2.16.840.1.113883.6.96"},
                             {"codeSystemName", "SNOMED CT"}})
        .add("qualifier")
        .add("name", {{"code", "39111-0"},
                      {"displayName", "localisation anatomique"},
                      {"codeSystem", loinc_oid},
                      {"codeSystemName", "LOINC"}});
  }
}

constexpr std::string_view people_oid = "1.2.250.1.71.4.2.1";
constexpr std::string_view structures_oid = "1.2.250.1.71.4.2.2";
constexpr std::string_view unknown_person = "INCONNU";

struct XmlBytes : pugi::xml_writer {
  void write(const void* data, std::size_t size) override {
    bytes.append(static_cast<const char*>(data), size);
  }
  std::string bytes = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";
};

/// Writes one document, in the order of the schema. Lives as long as its inputs.
///
/// A feed with `cda_pdf` gets the header that the national imaging report needs. Other feeds keep
/// the header with which their hospital tested its interface.
class CdaWriter {
 public:
  CdaWriter(const Sealed& sealed, const ReportContent& content, const Feed& feed)
      : payload_(sealed),
        content_(content),
        document_(content.document),
        feed_(feed),
        hospital_(hospital_of(sealed, content, feed)),
        signed_at_(timestamp(content.signed_at)),
        done_at_(content.exam_time.utc ? content.exam_time : content.signed_at) {}

  std::string write(std::string_view text) const {
    pugi::xml_document xml;
    CdaElement root = CdaElement(xml).add(
        "ClinicalDocument",
        {{"xmlns", "urn:hl7-org:v3"}, {"xmlns:ps3-20", "urn:dicom-org:ps3-20"}});
    header(root);
    patient(root.add("recordTarget").add("patientRole"));
    participants(root);
    orders(root);
    acts(root);
    if (document_.replaces != 0 && content_.event != ReportEvent::withdrawn) {
      root.add("relatedDocument", {{"typeCode", "RPLC"}})
          .add("parentDocument")
          .add("id", {{"root", id_of(document_.replaces)}});
    }
    encounter(root.add("componentOf").add("encompassingEncounter"));
    body(root.add("component").add("nonXMLBody"), text);
    XmlBytes out;
    xml.save(out, "", pugi::format_raw | pugi::format_no_declaration, pugi::encoding_utf8);
    return out.bytes + "\n";
  }

 private:
  /// A withdrawn report takes back the document that it was.
  int version() const {
    return content_.event == ReportEvent::withdrawn ? document_.replaces : document_.version;
  }
  std::string id_of(int number) const {
    return number == document_.version
               ? document_id(document_)
               : document_id(document_.series + document_.replaced_stamp, number);
  }
  const std::string& procedure() const {
    return feed_.cda_pdf && payload_.procedure.empty() ? content_.procedure : payload_.procedure;
  }

  void header(CdaElement root) const {
    const std::string_view words = procedure_text(procedure());
    const std::string asked = words.empty() ? procedure() : std::string(words);
    std::string title = "CR d'imagerie médicale" + (asked.empty() ? "" : " - " + asked);
    if (content_.event == ReportEvent::preliminary) title.insert(0, "PRÉLIMINAIRE - ");
    if (content_.side != Side::none) title += " - " + std::string(side_words(content_.side));
    root.add("realmCode", {{"code", "FR"}});
    root.add("typeId", {{"root", "2.16.840.1.113883.1.3"}, {"extension", "POCD_HD000040"}});
    for (const char* oid :
         {"2.16.840.1.113883.2.8.2.1", "1.2.250.1.213.1.1.1.1", "1.3.6.1.4.1.19376.1.2.20"}) {
      root.add("templateId", {{"root", oid}});
    }
    root.add("id", {{"root", id_of(version())}});
    CdaElement code = root.add("code", {{"code", "18748-4"},
                                        {"displayName", "CR d'imagerie médicale"},
                                        {"codeSystem", loinc_oid},
                                        {"codeSystemName", "LOINC"}});
    if (feed_.cda_pdf && !asked.empty()) add_procedure_code(code, "translation", procedure());
    root.add_text("title", title);
    root.add("effectiveTime", {{"value", signed_at_}});
    root.add("confidentialityCode",
             {{"code", "N"}, {"displayName", "Normal"}, {"codeSystem", "2.16.840.1.113883.5.25"}});
    root.add("languageCode", {{"code", "fr-FR"}});
    root.add("setId", {{"root", oid_of("document " + document_.series)}});
    root.add("versionNumber", {{"value", std::to_string(version())}});
  }

  void patient(CdaElement role) const {
    const Bearer who = bearer_of(payload_);
    if (who.is_qualified()) role.add("id", {{"root", who.ins_oid}, {"extension", who.ins}});
    if (!who.ipp.empty()) role.add("id", {{"root", who.ipp_oid}, {"extension", who.ipp}});
    if (!who.is_qualified() && who.ipp.empty()) {  // unidentified: known by the examination
      role.add("id", {{"root", oid_of("examinations")}, {"extension", content_.exam_number}});
    }
    CdaElement person = role.add("patient");
    names(person.add("name"), who);
    const std::string_view sex = payload_.identity.sex;
    person.add("administrativeGenderCode", {{"code", sex == "F" || sex == "M" ? sex : "UN"},
                                            {"displayName", sex == "F"   ? "Féminin"
                                                            : sex == "M" ? "Masculin"
                                                                         : "Inconnu"},
                                            {"codeSystem", "2.16.840.1.113883.5.1"}});
    person.add("birthTime", {{"value", who.birth_date}});
    if (!who.birth_place.empty()) {
      person.add("birthplace").add("place").add("addr").add_text("county", who.birth_place);
    }
  }

  static void names(CdaElement name, const Bearer& who) {
    const bool has_name = !who.birth_name.empty() || !who.usual_name.empty();
    const std::string_view given = who.given.empty() ? unknown_person : std::string_view(who.given);
    name.add_text("family", who.birth_name, {{"qualifier", "BR"}});
    name.add_text("given", who.all_given.empty() ? given : std::string_view(who.all_given));
    name.add_text("given", who.birth_name.empty() ? "" : given, {{"qualifier", "BR"}});
    name.add_text("family", has_name ? std::string_view(who.usual_name) : unknown_person,
                  {{"qualifier", "CL"}});
    name.add_text("given", who.usual_name.empty() ? "" : given, {{"qualifier", "CL"}});
  }

  CdaElement organisation(CdaElement parent, const char* name) const {
    CdaElement out = parent.add(name);
    const std::string number = hospital_.finess.empty() ? "" : "1" + hospital_.finess;
    out.add("id", {{"root", structures_oid}, {"extension", number}});
    out.add_text("name", hospital_.name);
    return out;
  }

  /// Only the readers' speciality is known: HL7 does not give that of the hospital's doctor.
  void doctor(CdaElement entity, const Clinician& who) const {
    if (who.rpps.empty()) {
      entity.add("id", {{"nullFlavor", "UNK"}});
    } else {
      entity.add("id", {{"root", people_oid}, {"extension", "8" + who.rpps}});
    }
    if (&who != &payload_.requester) {
      entity.add("code", {{"code", "G15_10/SM44"},
                          {"displayName", "Médecin - Radio-diagnostic (SM)"},
                          {"codeSystem", "1.2.250.1.213.1.1.4.5"}});
    }
    CdaElement name = entity.add("assignedPerson").add("name");
    name.add_text("given", who.given);
    name.add_text("family", who.family.empty() ? unknown_person : std::string_view(who.family));
    organisation(entity, "representedOrganization")
        .add("standardIndustryClassCode", {{"code", "ETABLISSEMENT"},
                                           {"displayName", "Etablissement de santé"},
                                           {"codeSystem", "1.2.250.1.213.1.1.4.9"}});
  }

  void author(CdaElement author, const Clinician& who) const {
    author.add("time", {{"value", signed_at_}});
    doctor(author.add("assignedAuthor"), who);
  }
  void signer(CdaElement signer, const Clinician& who) const {
    signer.add("time", {{"value", signed_at_}});
    signer.add("signatureCode", {{"code", "S"}});
    doctor(signer.add("assignedEntity"), who);
  }

  /// Only in profile tlr does ORC-12 name the doctor who is responsible for the hospital's report.
  void participants(CdaElement root) const {
    const bool has_responsible = feed_.cda_pdf && feed_.profile == FeedProfile::tlr &&
                                 !payload_.orc12.empty() && !payload_.requester.family.empty();
    author(root.add("author"), content_.reader);
    for (const Clinician& colleague : content_.co_authors) author(root.add("author"), colleague);
    if (has_responsible) author(root.add("author"), payload_.requester);
    organisation(root.add("custodian").add("assignedCustodian"),
                 "representedCustodianOrganization");
    signer(root.add("legalAuthenticator"), has_responsible ? payload_.requester : content_.reader);
    if (has_responsible) signer(root.add("authenticator"), content_.reader);
  }

  /// The issuer that came with this number, else with another number of the exam.
  std::string accession_root(std::string_view accession) const {
    constexpr std::size_t issuers_max = 16;
    std::string_view found;
    for (const std::string_view line :
         split(payload_.imaging.accession_issuers, '\n', issuers_max)) {
      const auto parts = split(line, ' ', 2);
      if (is_oid(parts.front()) && (found.empty() || parts.back() == accession))
        found = parts.front();
    }
    return feed_.cda_pdf && !found.empty() ? std::string(found)
                                           : oid_of("accession numbers of " + hospital_.finess);
  }

  /// The order by its own number, once for each accession number.
  void orders(CdaElement root) const {
    const std::string& raw = payload_.orc2.empty() ? payload_.obr2 : payload_.orc2;
    const auto part = [&](int n) { return unescape(piece(raw, '^', n), Separators{}); };
    const std::string number = part(1), authority = part(3);
    const std::string issuer =
        is_oid(authority) ? authority : oid_of("orders of " + part(2) + hospital_.finess);
    const auto add_order = [&] {
      CdaElement order = root.add("inFulfillmentOf").add("order");
      number.empty() ? order.add("id", {{"nullFlavor", "UNK"}})
                     : order.add("id", {{"root", issuer}, {"extension", number}});
      return order;
    };
    for (const std::string& accession : document_.accessions) {
      add_order().add("ps3-20:accessionNumber",
                      {{"root", accession_root(accession)}, {"extension", accession}});
    }
    if (document_.accessions.empty() && !number.empty()) add_order();
  }

  void act(CdaElement root, std::string_view study) const {
    CdaElement event = root.add("documentationOf").add("serviceEvent");
    if (!study.empty()) event.add("id", {{"root", study}});
    CdaElement code = add_procedure_code(event, "code", procedure());
    add_modality_code(code, document_.modality);
    CdaElement period = event.add("effectiveTime");
    period.add("low", {{"value", timestamp(done_at_)}});
    if (feed_.cda_pdf) {
      add_region_codes(code, payload_.imaging.regions, document_.region);
      const LocalTime end = document_.images_at.utc > done_at_.utc ? document_.images_at : done_at_;
      period.add("high", {{"value", timestamp(end)}});
    }
    doctor(event.add("performer", {{"typeCode", "PRF"}}).add("assignedEntity"), content_.reader);
  }

  void acts(CdaElement root) const {
    bool has_study = false;
    for (const std::string& study : content_.studies) {
      if (!is_oid(study)) continue;
      act(root, study);
      has_study = true;
    }
    if (!has_study) act(root, {});
  }

  void encounter(CdaElement encounter) const {
    struct Stay {
      std::string_view patient_class, code, display, system;
    };
    constexpr Stay stays[] = {
        {"E", "EMER", "Passage aux urgences (établissement)", "2.16.840.1.113883.5.4"},
        {"I", "IMP", "Hospitalisation (établissement, y compris HAD)", "2.16.840.1.113883.5.4"},
        {"O", "EXTERNE", "Acte et consultation externe (établissement)",
         "1.2.250.1.213.1.1.4.2.291"}};
    for (const Stay& stay : stays) {
      if (piece(payload_.pv1, '|', 3) != stay.patient_class) continue;
      encounter.add(
          "code",
          {{"code", stay.code}, {"displayName", stay.display}, {"codeSystem", stay.system}});
    }
    encounter.add("effectiveTime").add("low", {{"value", timestamp(done_at_)}});
    encounter.add("location")
        .add("healthCareFacility")
        .add("code", {{"code", "SA43"},
                      {"displayName", "Secteur non défini"},
                      {"codeSystem", "1.2.250.1.71.4.2.4"}});
  }

  /// What the PDF has below the signature, for the text that replaces it when rendering fails.
  std::string details() const {
    if (!feed_.cda_pdf || content_.event == ReportEvent::withdrawn) return {};
    std::string out = "\n";
    for (const ExamDetail& detail :
         exam_details(payload_, document_.modality, document_.dose, id_of(version()))) {
      out += "\n" + detail.label + " : " + detail.text;
    }
    return out;
  }

  void body(CdaElement body, std::string_view text) const {
    const bool is_pdf = feed_.cda_pdf && !document_.pdf.empty();
    const std::string bytes =
        is_pdf ? document_.pdf : decode(std::string(text) + details(), Charset::utf8).text;
    body.add_text(
        "text", support::to_base64(bytes),
        {{"mediaType", is_pdf ? "application/pdf" : "text/plain"}, {"representation", "B64"}});
  }

  const Sealed& payload_;
  const ReportContent& content_;
  const ReportDocument& document_;
  const Feed& feed_;
  Organisation hospital_;
  std::string signed_at_;
  LocalTime done_at_;
};

}  // namespace

std::string document_id(std::string_view series, int version) {
  return oid_of("document " + std::string(series) + " version " + std::to_string(version));
}

Organisation hospital_of(const Sealed& sealed, const ReportContent& content, const Feed& feed) {
  Organisation out;
  for (const std::string* raw : {&sealed.orc21, &sealed.sending_facility}) {
    if (out.name.empty()) {
      out.name = unescape(piece(*raw, '^', 1), Separators{});
    }
  }
  const ReportDocument& document = content.document;
  if (out.name.empty()) out.name = document.hospital_name;
  out.finess = document.hospital_finess;
  for (const FeedEstablishment& known : feed.establishments) {
    if (known.id != document.hospital) continue;
    if (document.hospital_name.empty() && !known.finess.empty()) out.finess = known.finess.front();
    if (out.finess.empty()) out.finess = known.feed_finess;
    if (out.name.empty() && !known.aliases.empty()) out.name = known.aliases.front();
  }
  return out;
}

bool can_have_document(const Sealed& sealed) { return !bearer_of(sealed).birth_date.empty(); }

std::string cda_document(const Sealed& sealed, const ReportContent& content, const Feed& feed,
                         std::string_view text) {
  return CdaWriter(sealed, content, feed).write(text);
}

}  // namespace vigie::hl7
