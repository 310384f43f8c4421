#include "nodes/pdf/program/pdfa.hpp"

#include <ft2build.h>
#include FT_FREETYPE_H
#include <glib.h>

// This file uses only qpdf's C API. Its header also includes the C++ one, which does not compile as
// C++23 in qpdf 12.2 (Debian 13). Defining that header's include guard leaves it out.
#define QPDF_HH
class QPDF;
#include <qpdf/qpdf-c.h>

#include <cstdlib>
#include <pugixml.hpp>
#include <sstream>

#include "storage/files/files.hpp"

namespace vigie::pdf {
namespace {

constexpr char srgb_profile[] = "/usr/share/color/icc/sRGB.icc";
constexpr char producer[] = "Vigie";

/// "20260314130500+0100" in the two forms that a PDF/A file needs.
struct CreationTime {
  explicit CreationTime(std::string ts) {
    if (ts.size() != 19) ts = "19700101000000+0000";
    info = "D:" + ts.substr(0, 17) + "'" + ts.substr(17) + "'";
    xmp = ts.substr(0, 4) + "-" + ts.substr(4, 2) + "-" + ts.substr(6, 2) + "T" + ts.substr(8, 2) +
          ":" + ts.substr(10, 2) + ":" + ts.substr(12, 5) + ":" + ts.substr(17);
  }
  std::string info, xmp;
};

std::string xmp_of(const std::string& title, const CreationTime& created) {
  pugi::xml_document xml;
  xml.append_child(pugi::node_pi).set_name("xpacket");
  xml.last_child().set_value("begin=\"\xEF\xBB\xBF\" id=\"W5M0MpCehiHzreSzNTczkc9d\"");
  pugi::xml_node meta = xml.append_child("x:xmpmeta");
  meta.append_attribute("xmlns:x") = "adobe:ns:meta/";
  pugi::xml_node rdf = meta.append_child("rdf:RDF");
  rdf.append_attribute("xmlns:rdf") = "http://www.w3.org/1999/02/22-rdf-syntax-ns#";
  const auto schema = [&](const char* prefix, const char* address) {
    pugi::xml_node description = rdf.append_child("rdf:Description");
    description.append_attribute("rdf:about") = "";
    description.append_attribute(prefix) = address;
    return description;
  };
  pugi::xml_node level = schema("xmlns:pdfaid", "http://www.aiim.org/pdfa/ns/id/");
  level.append_child("pdfaid:part").text() = "1";
  level.append_child("pdfaid:conformance").text() = "B";
  pugi::xml_node core = schema("xmlns:dc", "http://purl.org/dc/elements/1.1/");
  pugi::xml_node name =
      core.append_child("dc:title").append_child("rdf:Alt").append_child("rdf:li");
  name.append_attribute("xml:lang") = "x-default";
  name.text() = title.c_str();
  schema("xmlns:xmp", "http://ns.adobe.com/xap/1.0/").append_child("xmp:CreateDate").text() =
      created.xmp.c_str();
  schema("xmlns:pdf", "http://ns.adobe.com/pdf/1.3/").append_child("pdf:Producer").text() =
      producer;
  xml.append_child(pugi::node_pi).set_name("xpacket");
  xml.last_child().set_value("end=\"r\"");
  std::ostringstream out;
  xml.save(out, "", pugi::format_no_declaration | pugi::format_indent);
  return out.str();
}

/// "/A/B/eacute", of an embedded Type 1 or CFF font.
std::string glyph_names(const unsigned char* font, std::size_t size) {
  std::string out;
  FT_Library library = nullptr;
  FT_Face face = nullptr;
  if (FT_Init_FreeType(&library) != 0) return out;
  if (FT_New_Memory_Face(library, font, static_cast<FT_Long>(size), 0, &face) == 0) {
    for (FT_UInt glyph = 1; glyph < face->num_glyphs; ++glyph) {
      char name[128];
      if (FT_Get_Glyph_Name(face, glyph, name, sizeof name) == 0) (out += '/') += name;
    }
  }
  FT_Done_FreeType(library);
  return out;
}

/// A failed qpdf call returns a null object, and write() reports it.
class PdfFile {
 public:
  explicit PdfFile(const std::string& bytes) {
    qpdf_silence_errors(pdf_);
    qpdf_read_memory(pdf_, "report", bytes.data(), bytes.size(), nullptr);
  }
  ~PdfFile() { qpdf_cleanup(&pdf_); }
  PdfFile(const PdfFile&) = delete;
  PdfFile& operator=(const PdfFile&) = delete;

  void describe(const std::string& title, const CreationTime& created) {
    const qpdf_oh info = qpdf_make_indirect_object(pdf_, parse("<<>>"));
    set(info, "/Title", qpdf_oh_new_unicode_string(pdf_, title.c_str()));
    set(info, "/Producer", qpdf_oh_new_string(pdf_, producer));
    set(info, "/CreationDate", qpdf_oh_new_string(pdf_, created.info.c_str()));
    set(qpdf_get_trailer(pdf_), "/Info", info);
    const qpdf_oh xmp = stream(xmp_of(title, created));
    set(qpdf_oh_get_dict(pdf_, xmp), "/Type", parse("/Metadata"));
    set(qpdf_oh_get_dict(pdf_, xmp), "/Subtype", parse("/XML"));
    set(qpdf_get_root(pdf_), "/Metadata", xmp);
    set(qpdf_get_root(pdf_), "/Lang", parse("(fr-FR)"));
  }

  void set_output_intent(const std::string& profile) {
    const qpdf_oh colours = stream(profile);
    set(qpdf_oh_get_dict(pdf_, colours), "/N", parse("3"));
    const qpdf_oh intents =
        parse("[<< /Type /OutputIntent /S /GTS_PDFA1 /OutputConditionIdentifier (sRGB) >>]");
    set(qpdf_oh_get_array_item(pdf_, intents, 0), "/DestOutputProfile", colours);
    set(qpdf_get_root(pdf_), "/OutputIntents", intents);
  }

  void complete_pages() {
    for (int i = 0; i < qpdf_get_num_pages(pdf_); ++i) {
      const qpdf_oh page = qpdf_get_page_n(pdf_, static_cast<std::size_t>(i));
      qpdf_oh_remove_key(pdf_, page, "/Group");  // Cairo declares transparency on every page
      const qpdf_oh fonts = get(get(page, "/Resources"), "/Font");
      if (!qpdf_oh_is_dictionary(pdf_, fonts)) continue;
      qpdf_oh_begin_dict_key_iter(pdf_, fonts);
      while (qpdf_oh_dict_more_keys(pdf_)) complete_font(get(fonts, qpdf_oh_dict_next_key(pdf_)));
    }
  }

  void add_link(const PageLink& link) {
    const qpdf_oh annotation =
        parse("<< /Type /Annot /Subtype /Link /F 4 /Border [0 0 0] /Rect [] /A << /S /URI >> >>");
    for (const double edge : {link.left, link.bottom, link.right, link.top}) {
      qpdf_oh_append_item(pdf_, get(annotation, "/Rect"),
                          qpdf_oh_new_real_from_double(pdf_, edge, 2));
    }
    char* ascii = g_uri_escape_string(link.address.c_str(), "%:/?#[]@!$&'()*+,;=", FALSE);
    set(get(annotation, "/A"), "/URI", qpdf_oh_new_string(pdf_, ascii));
    g_free(ascii);
    const qpdf_oh page = qpdf_get_page_n(pdf_, link.page);
    if (!qpdf_oh_has_key(pdf_, page, "/Annots")) set(page, "/Annots", parse("[]"));
    qpdf_oh_append_item(pdf_, get(page, "/Annots"), qpdf_make_indirect_object(pdf_, annotation));
  }

  Result<std::string> write() {
    if (!qpdf_has_error(pdf_) && (qpdf_init_write_memory(pdf_) & QPDF_ERRORS) == 0) {
      qpdf_set_deterministic_ID(pdf_, QPDF_TRUE);
      qpdf_set_newline_before_endstream(pdf_, QPDF_TRUE);
      qpdf_write(pdf_);
    }
    if (qpdf_has_error(pdf_)) {
      const int code = qpdf_get_error_code(pdf_, qpdf_get_error(pdf_));
      return Error{Errc::io_error, "qpdf failed with error " + std::to_string(code)};
    }
    return std::string(reinterpret_cast<const char*>(qpdf_get_buffer(pdf_)),
                       qpdf_get_buffer_length(pdf_));
  }

 private:
  qpdf_oh parse(const char* object) { return qpdf_oh_parse(pdf_, object); }
  qpdf_oh get(qpdf_oh dictionary, const char* key) {
    return qpdf_oh_get_key_if_dict(pdf_, dictionary, key);
  }
  void set(qpdf_oh dictionary, const char* key, qpdf_oh value) {
    qpdf_oh_replace_key(pdf_, dictionary, key, value);
  }
  qpdf_oh stream(const std::string& bytes) {
    const qpdf_oh out = qpdf_oh_new_stream(pdf_), none = qpdf_oh_new_null(pdf_);
    qpdf_oh_replace_stream_data(pdf_, out, reinterpret_cast<const unsigned char*>(bytes.data()),
                                bytes.size(), none, none);
    return out;
  }

  void complete_font(qpdf_oh font) {
    if (qpdf_oh_is_name_and_equals(pdf_, get(font, "/Subtype"), "/Type0")) {
      complete_cid_font(qpdf_oh_get_array_item(pdf_, get(font, "/DescendantFonts"), 0));
    } else if (qpdf_oh_is_name_and_equals(pdf_, get(font, "/Subtype"), "/Type1")) {
      complete_type1_font(get(font, "/FontDescriptor"));
    }
  }

  /// Cairo numbers the glyphs of a subset from 0, and writes their widths as [0 [w0 w1 ...]].
  void complete_cid_font(qpdf_oh font) {
    const qpdf_oh descriptor = get(font, "/FontDescriptor");
    if (qpdf_oh_has_key(pdf_, descriptor, "/CIDSet")) return;
    const int glyphs =
        qpdf_oh_get_array_n_items(pdf_, qpdf_oh_get_array_item(pdf_, get(font, "/W"), 1));
    std::string bits(static_cast<std::size_t>(glyphs / 8), '\xFF');
    if (glyphs % 8 != 0) bits += static_cast<char>(0xFF00 >> glyphs % 8);
    set(descriptor, "/CIDSet", stream(bits));
    if (qpdf_oh_is_name_and_equals(pdf_, get(font, "/Subtype"), "/CIDFontType2")) {
      set(font, "/CIDToGIDMap", parse("/Identity"));
    }
  }

  void complete_type1_font(qpdf_oh descriptor) {
    if (qpdf_oh_has_key(pdf_, descriptor, "/CharSet")) return;
    const bool is_cff = qpdf_oh_has_key(pdf_, descriptor, "/FontFile3");
    unsigned char* bytes = nullptr;
    std::size_t size = 0;
    qpdf_oh_get_stream_data(pdf_, get(descriptor, is_cff ? "/FontFile3" : "/FontFile"),
                            qpdf_dl_generalized, nullptr, &bytes, &size);
    set(descriptor, "/CharSet", qpdf_oh_new_string(pdf_, glyph_names(bytes, size).c_str()));
    std::free(bytes);
  }

  qpdf_data pdf_ = qpdf_init();
};

}  // namespace

Result<std::string> as_pdfa(const DrawnPages& pages, const delivery::PrintedItem& metadata) {
  const std::string profile = files::read(srgb_profile).value_or("");
  if (profile.empty()) {
    return Error{Errc::io_error,
                 std::string("cannot read ") + srgb_profile + ": install icc-profiles-free"};
  }
  PdfFile file(pages.pdf);
  file.describe(metadata.text, CreationTime(metadata.label));
  file.set_output_intent(profile);
  file.complete_pages();
  for (const PageLink& link : pages.links) file.add_link(link);
  return file.write();
}

}  // namespace vigie::pdf
