// vigie handover: the end of a guard, and the beginning of the next.
#include "nodes/vigie/console/organiser.hpp"

namespace vigie::cli {

void add_handover(CLI::App& app, Globals& globals, int& code) {
  Plan plan;
  plan.role = Role::duty_head;
  plan.shows_sheet = true;
  add_organiser(
      app, globals, code, "handover",
      "hand a guard over: what has no report yet, and who takes it\nThe duty goes to the next duty "
      "head; what a hospital's guard leaves unread at its end is kept, or given to its day service "
      "(also by a requester of that hospital). `aide` explains the words.",
      plan);
}

}  // namespace vigie::cli
