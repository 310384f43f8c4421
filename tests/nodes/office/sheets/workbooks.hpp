// Minimal XLSX files.
#pragma once

#include <zip.h>

#include <map>
#include <string>

namespace vigie::sheets {

inline std::string zipped(const std::map<std::string, std::string>& parts) {
  zip_source_t* buffer = zip_source_buffer_create(nullptr, 0, 0, nullptr);
  zip_source_keep(buffer);
  zip_t* archive = zip_open_from_source(buffer, ZIP_TRUNCATE, nullptr);
  for (const auto& [name, bytes] : parts) {
    zip_file_add(archive, name.c_str(), zip_source_buffer(archive, bytes.data(), bytes.size(), 0),
                 0);
  }
  zip_close(archive);
  std::string bytes(1 << 20, '\0');
  zip_source_open(buffer);
  bytes.resize(static_cast<std::size_t>(zip_source_read(buffer, bytes.data(), bytes.size())));
  zip_source_close(buffer);
  zip_source_free(buffer);
  return bytes;
}

inline std::string workbook_with(const std::string& worksheet, const std::string& properties = "",
                                 const std::string& comments = "") {
  return zipped(
      {{"xl/workbook.xml",
        "<workbook>" + properties + R"(<sheets><sheet name="S" r:id="1"/></sheets></workbook>)"},
       {"xl/_rels/workbook.xml.rels",
        R"(<r><Relationship Id="1" Type="x/worksheet" Target="/xl/s.xml"/></r>)"},
       {"xl/_rels/s.xml.rels", R"(<r><Relationship Type="x/comments" Target="c.xml"/></r>)"},
       {"xl/c.xml", "<comments><commentList>" + comments + "</commentList></comments>"},
       {"xl/s.xml", "<worksheet>" + worksheet + "</worksheet>"}});
}

}  // namespace vigie::sheets
