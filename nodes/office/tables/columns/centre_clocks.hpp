// The local time of each centre, and shifts as text in that time.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "messages/calendar/expand.hpp"
#include "messages/types/directory.hpp"
#include "nodes/office/tables/cells/dates.hpp"

namespace vigie::tables {

class CentreClocks {
 public:
  /// @errors Errc::bad_value: the system lacks a centre's time zone.
  static Result<CentreClocks> of(const Directory& directory);

  // `centre` is one of the directory's.
  const std::string& zone(SiteId centre) const { return zones_.at(centre); }
  Millis ahead(SiteId centre, UtcTime at) const;
  LocalTime local(SiteId centre, UtcTime at) const;
  /// As calendar::instants_of().
  std::vector<UtcTime> instants(SiteId centre, LocalTime shown) const;

  /// "18h00", with the UTC offset in the hour that the clocks repeat.
  std::string start_text(const Shift& shift) const;
  /// The same, after its date where the time alone would mean another day.
  std::string end_text(const Shift& shift, Language language) const;
  /// "lun. 04/01/2027 18h00 – 08h00"
  std::string hours_text(const Shift& shift, Language language) const;

 private:
  std::string clock_text(SiteId centre, UtcTime at) const;

  std::map<SiteId, std::string> zones_;
  std::map<std::string, std::vector<calendar::Offset>> offsets_;  ///< by zone
};

}  // namespace vigie::tables
