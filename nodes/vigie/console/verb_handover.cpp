// vigie handover: the end of a guard, and the beginning of the next.
#include "nodes/vigie/console/organiser.hpp"

namespace vigie::cli {

void add_handover(CLI::App& app, Globals& globals, int& code) {
  Plan plan;
  plan.role = Role::duty_head;
  plan.shows_sheet = true;
  add_organiser(app, globals, code, "handover",
                "Hand over at the end of a shift: list the exams without a report\nThe next duty "
                "head takes the duty. An exam that is unread when its hospital's on-call period "
                "ends is either kept or given to the hospital's day service; that hospital's "
                "requester can also give it. Type `aide` for the commands.",
                plan);
}

}  // namespace vigie::cli
