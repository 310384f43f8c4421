// The files and options of an import, and the plan that its steps fill in.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "messages/types/directory.hpp"
#include "nodes/office/sheets/problem.hpp"
#include "nodes/office/tables/cells/dates.hpp"
#include "nodes/office/tables/cells/headings.hpp"

namespace vigie::tables {

inline constexpr std::size_t import_files_max = 8;

struct ImportFile {
  std::string name, bytes;
};

enum class Subject : std::uint8_t {
  directory,  ///< people and hospitals: removes only people marked as having left
  roster      ///< replaces the shifts of the centres and days that the files cover
};

struct ImportOptions {
  Subject subject = Subject::directory;
  UtcTime now;
  Role role = Role::administrator;  ///< for a roster also duty_head or site_lead
  SiteId own_centre = {};           ///< of a site lead, who may change no other
  bool only_adds = false;           ///< removes no shift
  bool discards_swaps = false;      ///< the files override the changes made with SetShift
  /// The days whose shifts are replaced. Nothing: the files state them, or their rows imply them.
  std::optional<DayRange> period = {};
  bool replaces_all_centres = false;  ///< also those without a row in the files
  bool allows_renames = false;        ///< a known number may get a wholly different name
  /// As typed: the centres whose shifts are replaced, and the sheets or blocks to read.
  /// Empty: the files decide.
  std::vector<std::string> centres = {}, blocks = {};
  bool is_offline = false;  ///< into a directory file, and not into a running federation
};

struct Change {
  enum class Action : std::uint8_t {
    added,
    changed,
    removed,
    kept  ///< a swap that the files would have undone
  };
  Action action = Action::added;
  TableKind table = TableKind::people;
  std::string subject;  ///< the name of a hospital, or person_label()
  sheets::Message detail;
};

/// As replies::ImportEntry.
struct CalendarEntry {
  std::string kind, centre, hours;
  sheets::Message text;
};

/// As replies::ImportBlock.
struct BlockAccount {
  std::string id, place;
  bool is_chosen = false;
  std::vector<sheets::Message> used = {}, unused = {};
};

struct ImportPlan {
  std::vector<sheets::Problem> problems;  ///< by file and row; with any, there are no changes
  std::vector<sheets::Problem> warnings;
  std::vector<Change> changes;
  std::size_t unchanged = 0;             ///< rows
  std::vector<sheets::Message> periods;  ///< whose shifts the files replace
  Directory directory;                   ///< the next version, if has_effect()
  /// Unless it is 0, the caller needs the user's explicit consent before it applies the plan.
  std::size_t removals_to_confirm = 0;
  std::vector<sheets::Problem> removal_warnings, gaps;       ///< the preview's first warnings
  std::map<LocalTime, std::vector<CalendarEntry>> calendar;  ///< the days of whole weeks
  std::vector<BlockAccount> blocks;                          ///< also if there are problems
  /// Finished shifts that `directory` lacks, because the room drops them by itself.
  std::vector<Shift> expired;

  bool has_effect() const;
};

}  // namespace vigie::tables
