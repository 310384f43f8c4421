// vigie duty: the duty head's desk.
#include "nodes/vigie/console/organiser.hpp"

namespace vigie::cli {

void add_duty(CLI::App& app, Globals& globals, int& code) {
  Plan plan;
  plan.role = Role::duty_head;
  plan.takes_free_duty = true;
  add_organiser(app, globals, code, "duty",
                "Open the duty head's console: alerts, overdue exams, the duty and the roster\nIt "
                "takes the duty if that is vacant. The duty head can hold, reassign, pin or reopen "
                "an exam, send it to the readers without a protocol, and change the roster; each "
                "action needs a reason. Type `aide` for the commands.",
                plan);
}

}  // namespace vigie::cli
