// The context of every query reply: the room's state, with ids resolved to the directory's names.
// JSON keys are English and stable; times are ISO 8601 in UTC.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "actors/core/room/state/state.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/node/identities.hpp"
#include "messages/types/person_label.hpp"

namespace vigie::views {

using Json = nlohmann::ordered_json;

struct View {
  const room::State& state;
  const Directory& directory;
  FedTime now;  ///< also when nothing has happened for long
  // What the node knows, and the room does not.
  std::vector<SiteId> silent = {};    ///< centres that it does not hear
  std::vector<FileReport> kept = {};  ///< what its readers wrote while nobody led
  UtcTime key_time = {};              ///< for the dates of the client's key, if that is not `now`
  std::vector<room::StoredLink> own_links = {};  ///< newer than the room's

  LogIndex as_of() const { return state.scalars().index; }
  UtcTime utc(FedTime at) const { return at ? state.utc(at) : UtcTime{}; }
  std::string site(SiteId id) const {
    const Site* found = directory.site(id);
    return found ? found->name : std::string{};
  }
  std::string person(PersonId id) const {
    const Person* found = directory.person(id);
    return found ? person_label(directory, *found) : std::string{};
  }
  std::string establishment(EstablishmentId id) const {
    const Establishment* found = directory.establishment(id);
    return found ? found->name : identity_of(directory, id, directory.revision()).name;
  }
  /// The name that the report was signed with.
  std::string signer(const Report& report) const {
    const std::string name = identity_of(directory, report.author, report.revision).name;
    const Person* today = directory.person(report.author);
    return today && today->name == name ? person(report.author) : name;
  }
};

}  // namespace vigie::views
