// Prints audit records one at a time, so that an export of any size needs little memory.
#pragma once

#include <ostream>
#include <string>
#include <vector>

#include "nodes/audit/line.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

enum class AuditFormat : std::uint8_t { table, json, csv, fhir };

class AuditOutput {
 public:
  /// @param directory Gives the names of people and hospitals, and the exams' numbers.
  AuditOutput(std::ostream& out, AuditFormat format, std::string federation,
              const Directory& directory);

  void add(const std::string& centre, const audit::Line& line);
  /// Prints the rows so far as a table of their own, while a long search goes on.
  void flush_table();
  /// @param missing The centres whose records are absent or incomplete.
  /// @param has_more There is another page.
  void finish(const std::vector<std::string>& missing, bool has_more);

 private:
  void add_element(const Json& element);

  std::ostream& out_;
  AuditFormat format_;
  std::string federation_;
  const Directory& directory_;
  bool is_empty_ = true;
  std::vector<std::vector<std::string>> table_;
};

}  // namespace vigie::cli
