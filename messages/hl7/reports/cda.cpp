#include "messages/hl7/reports/cda.hpp"

#include <utility>

#include "messages/hl7/reports/document_subject.hpp"
#include "messages/hl7/reports/oid.hpp"
#include "messages/hl7/reports/report_order.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/hl7/text/base64.hpp"
#include "messages/hl7/text/charset.hpp"
#include "messages/hl7/text/xml.hpp"

namespace vigie::hl7 {
namespace {

constexpr std::string_view people_oid = "1.2.250.1.71.4.2.1";
constexpr std::string_view structures_oid = "1.2.250.1.71.4.2.2";
constexpr std::string_view loinc_oid = "2.16.840.1.113883.6.1";
constexpr std::string_view dicom_oid = "1.2.840.10008.2.16.4";
constexpr std::string_view unknown_person = "INCONNU";

std::string display_of(Modality modality) {
  constexpr std::pair<Modality, std::string_view> names[] = {
      {Modality::ct, "Tomodensitométrie"},
      {Modality::mr, "Résonance magnétique"},
      {Modality::cr, "Radiographie assistée par ordinateur"},
      {Modality::dx, "Radiographie numérique"},
      {Modality::us, "Échographie"},
      {Modality::xa, "Angiographie X-Ray"},
      {Modality::nm, "Médecine nucléaire"},
      {Modality::pt, "TEP : Tomographie par émission de positons"},
      {Modality::mg, "Mammographie"}};
  for (const auto& [known, name] : names) {
    if (known == modality) {
      return std::string(name);
    }
  }
  return {};
}

/// Writes one document. Lives as long as its inputs.
class CdaWriter {
 public:
  CdaWriter(const Sealed& sealed, const ReportContent& content, const Feed& feed)
      : sealed_(sealed),
        content_(content),
        hospital_(hospital_of(sealed, content, feed)),
        signed_at_(timestamp(content.signed_at)),
        done_at_(content.exam_time.utc ? timestamp(content.exam_time) : signed_at_) {}

  std::string write(std::string_view text) const {
    const std::string all = header() + patient() + author() + custodian() + authenticator() +
                            orders() + acts() + replaced() + encounter() + body(text);
    return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n" +
           xml_element("ClinicalDocument",
                       {{"xmlns", "urn:hl7-org:v3"}, {"xmlns:ps3-20", "urn:dicom-org:ps3-20"}},
                       all) +
           "\n";
  }

 private:
  /// A withdrawn report takes back the document that it was.
  int version() const {
    const ReportDocument& document = content_.document;
    return content_.event == ReportEvent::withdrawn ? document.replaces : document.version;
  }
  std::string id_of(int version) const {
    return oid_of("document " + content_.document.series + " version " + std::to_string(version));
  }

  std::string header() const {
    const std::string asked = piece(sealed_.procedure, '^', 2).empty()
                                  ? sealed_.procedure
                                  : std::string(piece(sealed_.procedure, '^', 2));
    std::string title = "CR d'imagerie médicale" + (asked.empty() ? "" : " - " + asked);
    if (content_.side != Side::none) title += " - " + std::string(side_words(content_.side));
    return xml_element("realmCode", {{"code", "FR"}}) +
           xml_element("typeId",
                       {{"root", "2.16.840.1.113883.1.3"}, {"extension", "POCD_HD000040"}}) +
           xml_element("templateId", {{"root", "2.16.840.1.113883.2.8.2.1"}}) +
           xml_element("templateId", {{"root", "1.2.250.1.213.1.1.1.1"}}) +
           xml_element("templateId", {{"root", "1.3.6.1.4.1.19376.1.2.20"}}) +
           xml_element("id", {{"root", id_of(version())}}) +
           xml_element("code", {{"code", "18748-4"},
                                {"displayName", "CR d'imagerie médicale"},
                                {"codeSystem", loinc_oid},
                                {"codeSystemName", "LOINC"}}) +
           xml_element("title", {}, xml_text(title)) +
           xml_element("effectiveTime", {{"value", signed_at_}}) +
           xml_element("confidentialityCode", {{"code", "N"},
                                               {"displayName", "Normal"},
                                               {"codeSystem", "2.16.840.1.113883.5.25"}}) +
           xml_element("languageCode", {{"code", "fr-FR"}}) +
           xml_element("setId", {{"root", oid_of("document " + content_.document.series)}}) +
           xml_element("versionNumber", {{"value", std::to_string(version())}});
  }

  std::string patient() const {
    const Bearer who = bearer_of(sealed_);
    std::string ids;
    if (who.is_qualified()) {
      ids += xml_element("id", {{"root", who.ins_oid}, {"extension", who.ins}});
    }
    if (!who.ipp.empty()) {
      ids += xml_element("id", {{"root", who.ipp_oid}, {"extension", who.ipp}});
    }
    if (ids.empty()) {  // nobody knows who they are yet: known by the examination
      ids = xml_element("id",
                        {{"root", oid_of("examinations")}, {"extension", content_.exam_number}});
    }
    return xml_element(
        "recordTarget", {},
        xml_element("patientRole", {}, ids + xml_element("patient", {}, person(who))));
  }

  std::string person(const Bearer& who) const {
    const std::string& sex = sealed_.identity.sex;
    const bool is_known = sex == "F" || sex == "M";
    std::string out = xml_element("name", {}, names(who));
    out +=
        xml_element("administrativeGenderCode", {{"code", is_known ? std::string_view(sex) : "UN"},
                                                 {"displayName", sex == "F"   ? "Féminin"
                                                                 : sex == "M" ? "Masculin"
                                                                              : "Inconnu"},
                                                 {"codeSystem", "2.16.840.1.113883.5.1"}});
    out += xml_element("birthTime", {{"value", who.birth_date}});
    if (!who.birth_place.empty()) {
      const std::string county = xml_element("county", {}, xml_text(who.birth_place));
      out +=
          xml_element("birthplace", {}, xml_element("place", {}, xml_element("addr", {}, county)));
    }
    return out;
  }

  static std::string names(const Bearer& who) {
    const auto part = [](std::string_view name, std::string_view qualifier, std::string_view text) {
      return text.empty() ? std::string{}
                          : xml_element(name, {{"qualifier", qualifier}}, xml_text(text));
    };
    const bool has_name = !who.birth_name.empty() || !who.usual_name.empty();
    const std::string_view given = who.given.empty() ? unknown_person : std::string_view(who.given);
    return part("family", "BR", who.birth_name) +
           part("given", "", who.all_given.empty() ? given : std::string_view(who.all_given)) +
           part("given", "BR", who.birth_name.empty() ? "" : given) +
           part("family", "CL", has_name ? std::string_view(who.usual_name) : unknown_person) +
           part("given", "CL", who.usual_name.empty() ? "" : given);
  }

  std::string organisation(std::string_view name, std::string_view kind = {}) const {
    const std::string number = hospital_.finess.empty() ? "" : "1" + hospital_.finess;
    return xml_element(
        name, {},
        xml_element("id", {{"root", structures_oid}, {"extension", number}}) +
            (hospital_.name.empty() ? std::string{}
                                    : xml_element("name", {}, xml_text(hospital_.name))) +
            std::string(kind));
  }
  std::string its_organisation() const {
    return organisation(
        "representedOrganization",
        xml_element("standardIndustryClassCode", {{"code", "ETABLISSEMENT"},
                                                  {"displayName", "Etablissement de santé"},
                                                  {"codeSystem", "1.2.250.1.213.1.1.4.9"}}));
  }

  /// Who read and signed, as an element of that name.
  std::string reader(std::string_view name) const {
    const Clinician& who = content_.reader;
    const bool has_number = !who.rpps.empty();
    const std::string id =
        xml_element("id", {{"nullFlavor", has_number ? "" : "UNK"},
                           {"root", has_number ? people_oid : std::string_view{}},
                           {"extension", has_number ? "8" + who.rpps : std::string{}}});
    const std::string code =
        xml_element("code", {{"code", "G15_10/SM44"},
                             {"displayName", "Médecin - Radio-diagnostic (SM)"},
                             {"codeSystem", "1.2.250.1.213.1.1.4.5"}});
    const std::string given =
        who.given.empty() ? std::string{} : xml_element("given", {}, xml_text(who.given));
    const std::string family = xml_element(
        "family", {}, xml_text(who.family.empty() ? unknown_person : std::string_view(who.family)));
    const std::string person =
        xml_element("assignedPerson", {}, xml_element("name", {}, given + family));
    return xml_element(name, {}, id + code + person + its_organisation());
  }

  std::string author() const {
    return xml_element("author", {},
                       xml_element("time", {{"value", signed_at_}}) + reader("assignedAuthor"));
  }
  std::string custodian() const {
    return xml_element(
        "custodian", {},
        xml_element("assignedCustodian", {}, organisation("representedCustodianOrganization")));
  }
  std::string authenticator() const {
    return xml_element("legalAuthenticator", {},
                       xml_element("time", {{"value", signed_at_}}) +
                           xml_element("signatureCode", {{"code", "S"}}) +
                           reader("assignedEntity"));
  }

  /// The order by its own number, once for each accession number.
  std::string orders() const {
    const std::string& raw = sealed_.orc2.empty() ? sealed_.obr2 : sealed_.orc2;
    const auto part = [&](int n) { return unescape(piece(raw, '^', n), Separators{}); };
    const std::string number = part(1), authority = part(3);
    const std::string root =
        is_oid(authority) ? authority : oid_of("orders of " + part(2) + hospital_.finess);
    const std::string id = number.empty()
                               ? xml_element("id", {{"nullFlavor", "UNK"}})
                               : xml_element("id", {{"root", root}, {"extension", number}});
    std::string out;
    for (const std::string& accession : content_.document.accessions) {
      const std::string place = oid_of("accession numbers of " + hospital_.finess);
      out +=
          xml_element("inFulfillmentOf", {},
                      xml_element("order", {},
                                  id + xml_element("ps3-20:accessionNumber",
                                                   {{"root", place}, {"extension", accession}})));
    }
    return out.empty() && !number.empty()
               ? xml_element("inFulfillmentOf", {}, xml_element("order", {}, id))
               : out;
  }

  std::string modality() const {
    const Modality modality = content_.document.modality;
    const std::string display = display_of(modality);
    if (display.empty()) {
      return {};
    }
    const std::string kind = xml_element("name", {{"code", "121139"},
                                                  {"displayName", "Modalité d'imagerie"},
                                                  {"codeSystem", dicom_oid},
                                                  {"codeSystemName", "DCM"}});
    return xml_element("translation",
                       {{"code", name_of(modality)},
                        {"displayName", display},
                        {"codeSystem", dicom_oid},
                        {"codeSystemName", "DCM"}},
                       xml_element("qualifier", {}, kind));
  }

  /// What was done: a code that the country knows, else the hospital's words.
  std::string procedure() const {
    const std::string_view asked = sealed_.procedure;
    const std::string_view code = piece(asked, '^', 1), text = piece(asked, '^', 2),
                           scheme = piece(asked, '^', 3);
    const std::string_view oid = scheme == "LN"     ? loinc_oid
                                 : scheme == "CCAM" ? "1.2.250.1.215.300.1"
                                                    : std::string_view{};
    if (!oid.empty() && !code.empty()) {
      return xml_element("code", {{"code", code}, {"displayName", text}, {"codeSystem", oid}},
                         modality());
    }
    const std::string_view words = text.empty() ? code : text;
    return xml_element(
        "code", {{"nullFlavor", "OTH"}},
        (words.empty() ? std::string{} : xml_element("originalText", {}, xml_text(words))) +
            modality());
  }

  std::string acts() const {
    const std::string rest =
        procedure() + xml_element("effectiveTime", {}, xml_element("low", {{"value", done_at_}})) +
        xml_element("performer", {{"typeCode", "PRF"}}, reader("assignedEntity"));
    std::string out;
    for (const std::string& study : content_.studies) {
      if (is_oid(study)) {
        out += xml_element(
            "documentationOf", {},
            xml_element("serviceEvent", {}, xml_element("id", {{"root", study}}) + rest));
      }
    }
    return out.empty() ? xml_element("documentationOf", {}, xml_element("serviceEvent", {}, rest))
                       : out;
  }

  std::string replaced() const {
    const int before = content_.document.replaces;
    if (before == 0 || content_.event == ReportEvent::withdrawn) {
      return {};
    }
    return xml_element(
        "relatedDocument", {{"typeCode", "RPLC"}},
        xml_element("parentDocument", {}, xml_element("id", {{"root", id_of(before)}})));
  }

  std::string encounter() const {
    struct Stay {
      std::string_view patient_class, code, display, system;
    };
    constexpr Stay stays[] = {
        {"E", "EMER", "Passage aux urgences (établissement)", "2.16.840.1.113883.5.4"},
        {"I", "IMP", "Hospitalisation (établissement, y compris HAD)", "2.16.840.1.113883.5.4"},
        {"O", "EXTERNE", "Acte et consultation externe (établissement)",
         "1.2.250.1.213.1.1.4.2.291"}};
    std::string out;
    for (const Stay& stay : stays) {
      if (piece(sealed_.pv1, '|', 3) == stay.patient_class) {
        out = xml_element(
            "code",
            {{"code", stay.code}, {"displayName", stay.display}, {"codeSystem", stay.system}});
      }
    }
    out += xml_element("effectiveTime", {}, xml_element("low", {{"value", done_at_}}));
    const std::string sector = xml_element("code", {{"code", "SA43"},
                                                    {"displayName", "Secteur non défini"},
                                                    {"codeSystem", "1.2.250.1.71.4.2.4"}});
    out += xml_element("location", {}, xml_element("healthCareFacility", {}, sector));
    return xml_element("componentOf", {}, xml_element("encompassingEncounter", {}, out));
  }

  static std::string body(std::string_view text) {
    const std::string content = to_base64(decode(text, Charset::utf8).text);
    return xml_element(
        "component", {},
        xml_element("nonXMLBody", {},
                    xml_element("text", {{"mediaType", "text/plain"}, {"representation", "B64"}},
                                content)));
  }

  const Sealed& sealed_;
  const ReportContent& content_;
  Organisation hospital_;
  std::string signed_at_, done_at_;
};

}  // namespace

Organisation hospital_of(const Sealed& sealed, const ReportContent& content, const Feed& feed) {
  Organisation out;
  for (const std::string* raw : {&sealed.orc21, &sealed.sending_facility}) {
    if (out.name.empty()) {
      out.name = unescape(piece(*raw, '^', 1), Separators{});
    }
  }
  for (const FeedEstablishment& known : feed.establishments) {
    if (known.id == content.document.hospital) {
      out.finess = known.finess.empty() ? "" : known.finess.front();
      out.name = out.name.empty() && !known.aliases.empty() ? known.aliases.front() : out.name;
    }
  }
  return out;
}

bool can_have_document(const Sealed& sealed) { return !bearer_of(sealed).birth_date.empty(); }

std::string cda_document(const Sealed& sealed, const ReportContent& content, const Feed& feed,
                         std::string_view text) {
  return CdaWriter(sealed, content, feed).write(text);
}

}  // namespace vigie::hl7
