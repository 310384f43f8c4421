// vigie lead: a site lead's desk.
#include "nodes/vigie/console/organiser.hpp"

namespace vigie::cli {

void add_lead(CLI::App& app, Globals& globals, int& code) {
  Plan plan;
  plan.role = Role::site_lead;
  add_organiser(app, globals, code, "lead",
                "Open a site lead's console: workstations, readers and roster of one centre\nThe "
                "site lead can close and open workstations, declare the centre degraded, mark "
                "readers as away and change the centre's shifts. Type `aide` for the commands.",
                plan);
}

}  // namespace vigie::cli
