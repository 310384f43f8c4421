// vigie lead: a site lead's desk.
#include "nodes/vigie/console/organiser.hpp"

namespace vigie::cli {

void add_lead(CLI::App& app, Globals& globals, int& code) {
  Plan plan;
  plan.role = Role::site_lead;
  add_organiser(app, globals, code, "lead",
                "be a site lead: posts, readers and roster of one centre\nPosts are closed and "
                "opened, the centre is declared degraded, readers are marked away, its part of the "
                "roster is changed. `aide` explains the words.",
                plan);
}

}  // namespace vigie::cli
