// GET exams/NUMBER/report.pdf.
#include "nodes/board/routes/route.hpp"

namespace vigie::board {

void add_report_routes(Routes&, Services&) {}

}  // namespace vigie::board
