#include "nodes/pacs/cfind/identifier.hpp"

#include <dcmtk/dcmdata/dcdatset.h>
#include <dcmtk/dcmdata/dcdeftag.h>
#include <dcmtk/dcmdata/dcspchrs.h>
#include <fmt/format.h>

#include <sstream>

#include "messages/encoding/encoding.hpp"
#include "messages/hl7/text/charset.hpp"

namespace vigie::pacs {
namespace {

DcmTagKey key_of(imaging::Tag tag) {
  return {static_cast<Uint16>(tag >> 16), static_cast<Uint16>(tag)};
}

/// Declares a character set only if needed, and prefers Latin-1, because an older PACS lacks UTF-8.
bool put_text(DcmDataset& identifier, const DcmTagKey& key, std::string text) {
  const std::string latin1 = hl7::encode(text, encoding::Charset::latin1);
  if (latin1 != text) {
    const bool is_latin1 = encoding::decode(latin1, encoding::Charset::latin1).text == text;
    identifier.putAndInsertString(DCM_SpecificCharacterSet,
                                  is_latin1 ? "ISO_IR 100" : "ISO_IR 192");
    if (is_latin1) text = latin1;
  }
  return identifier.putAndInsertOFStringArray(key, text).good();
}

std::string utf8_of(const std::string& bytes, DcmDataset& response, const char* delimiters) {
  constexpr char escape = '\x1b';  // switches between the sets of ISO 2022
  if (is_utf8(bytes) && !bytes.contains(escape)) return bytes;
  std::string declared, text;
  response.findAndGetOFStringArray(DCM_SpecificCharacterSet, declared);
  // DCMTK 3.6.7 lacks Latin-9, and senders of "Latin-1" use the Windows code of the letter Œ.
  if (declared.ends_with("IR 203")) return encoding::decode(bytes, encoding::Charset::latin9).text;
  DcmSpecificCharacterSet converter;
  const bool is_converted = declared != "ISO_IR 100" &&
                            converter.selectCharacterSet(declared).good() &&
                            converter.convertString(bytes, text, delimiters).good();
  return is_converted ? text : encoding::decode(bytes, encoding::Charset::windows1252).text;
}

}  // namespace

bool write_identifier(const imaging::PageQuery& query, DcmDataset& identifier) {
  using enum imaging::SearchKind;
  for (const imaging::Tag tag : imaging::attributes_of(query.kind)) {
    identifier.insertEmptyElement(key_of(tag));
  }
  if (!query.dates.empty()) put_text(identifier, DCM_StudyDate, query.dates);
  if (query.kind == instances) {
    return put_text(identifier, DCM_QueryRetrieveLevel, "IMAGE") &&
           put_text(identifier, DCM_StudyInstanceUID, query.values.front()) &&
           put_text(identifier, DCM_SeriesInstanceUID, query.values.back());
  }
  const DcmTagKey key = query.kind == accessions ? DCM_AccessionNumber
                        : query.kind == patient  ? DCM_PatientID
                        : query.kind == dates    ? DCM_StudyDate
                                                 : DCM_StudyInstanceUID;
  const char* separator = query.kind == dates ? "-" : "\\";
  return put_text(identifier, DCM_QueryRetrieveLevel, query.kind == series ? "SERIES" : "STUDY") &&
         put_text(identifier, key, fmt::format("{}", fmt::join(query.values, separator)));
}

std::vector<std::string> values_in(DcmDataset& response, imaging::Tag tag) {
  std::string bytes;
  response.findAndGetOFStringArray(key_of(tag), bytes);
  const bool is_name = key_of(tag) == DCM_PatientName;
  std::istringstream text(utf8_of(bytes, response, is_name ? "\\^=" : "\\"));
  std::vector<std::string> values;
  for (std::string value; std::getline(text, value, '\\');) {
    values.push_back(is_name ? value.substr(0, value.find('=')) : value);  // its alphabetic form
  }
  return values;
}

}  // namespace vigie::pacs
