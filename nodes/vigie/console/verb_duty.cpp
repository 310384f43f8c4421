// vigie duty: the duty head's desk.
#include "nodes/vigie/console/organiser.hpp"

namespace vigie::cli {

void add_duty(CLI::App& app, Globals& globals, int& code) {
  Plan plan;
  plan.role = Role::duty_head;
  plan.takes_free_duty = true;
  add_organiser(app, globals, code, "duty",
                "be the duty head: what nobody solved in time, the duty, the roster\nA duty that "
                "nobody has is taken. What rings is told, and who did not come; exams are held, "
                "taken over, directed, pinned, read without a protocol, opened once more, the "
                "roster is changed: always with a reason. `aide` explains the words.",
                plan);
}

}  // namespace vigie::cli
