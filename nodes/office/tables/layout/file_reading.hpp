// From files to rows and shifts: finds the blocks of each sheet, reads them, decides which count,
// and accounts for every cell.
#pragma once

#include <cstddef>
#include <deque>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "nodes/office/tables/layout/block_reading.hpp"

namespace vigie::tables {

class FileReading {
 public:
  /// @param stated_centre Of the shifts for which the files name none; 0: the reader's own.
  FileReading(const Directory& directory, const CentreClocks& clocks, const ImportOptions& options,
              SiteId stated_centre, Findings& findings)
      : options_(options),
        findings_(findings),
        words_(directory),
        roster_{directory, clocks, words_, stated_centre} {}

  void read(const std::vector<ImportFile>& files);

  // Of the chosen blocks. They refer to this object.
  std::vector<TableRow> people, hospitals;
  std::vector<ListedShift> shifts;

  std::vector<BlockAccount> accounts;

 private:
  struct Candidate : BlockReading {
    const sheets::Sheet* sheet = nullptr;
    std::string id;                    ///< empty: it cannot be chosen
    std::optional<Message> exclusion;  ///< why it is not imported
  };
  using Candidates = std::vector<Candidate*>;

  void read_file(const ImportFile& file);
  void read_sheet(const std::string& file, const sheets::Sheet& sheet, Candidates& found);
  void read_block(Candidate& one, SheetContext& context);
  void choose_as_asked(const Candidates& found);
  Candidates plausible_among(const Candidates& found);
  bool choose_by_default(const Candidates& found);
  void report_exclusions(const Candidates& found);
  void take(Candidate& one);

  const ImportOptions& options_;
  Findings& findings_;
  RosterWords words_;
  RosterContext roster_;
  std::deque<sheets::Workbook> books_;
  std::deque<Candidate> candidates_;
  std::size_t last_id_ = 0;
  std::set<std::string> unmatched_{options_.blocks.begin(), options_.blocks.end()};
};

}  // namespace vigie::tables
