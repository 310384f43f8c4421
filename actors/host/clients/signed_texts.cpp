#include "actors/host/clients/signed_texts.hpp"

#include <variant>

#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/levels.hpp"
#include "messages/workflow/side_check.hpp"
#include "ops/telemetry/exception_boundary.hpp"

namespace vigie::actors {
namespace {

/// Also under the number that it had in a local room.
const Exam* exam_named(const room::State& state, ExamId id) {
  return state.exams().find(state.resolve(id));
}

void check_side_of(const room::State& state, auto& report) {
  SideCheck& check = report.side_check;
  check.is_open = false;
  if (!room::levels::requires_read_back(state.scalars().level)) return;
  if constexpr (requires { report.kind; }) {
    if (report.kind == ReportKind::withdrawal) return;
  }
  const Exam* exam = exam_named(state, report.exam);
  if (!exam) return;
  const auto analyse = [&] {
    check.is_open = presentation::is_side_unconfirmed(exam->request, report.text, check.confirmed);
  };
  // A read-back would fail in the same way, so the text is sent, and a person checks its side.
  if (!telemetry::completes("side_check", analyse)) check.is_open = check.is_queued = true;
}

template <class Text, class Variant>
bool holds_same_text(const Variant& other, Text text) {
  const Text* same = std::get_if<Text>(&other);
  if (!same) return false;
  text.side_check = same->side_check;
  text.revision = same->revision;  // see state_revision()
  return text == *same;
}

}  // namespace

void check_side(const room::State& state, Command& command) {
  if (auto* sign = std::get_if<Sign>(&command)) check_side_of(state, *sign);
  if (auto* preliminary = std::get_if<Preliminary>(&command)) check_side_of(state, *preliminary);
  if (auto* revision = std::get_if<ReviseReport>(&command)) check_side_of(state, *revision);
}

void check_side(const room::State& state, FileReport& stored) {
  if (!exam_named(state, exam_of(stored))) return;
  std::visit([&](auto& report) { check_side_of(state, report); }, stored.report);
}

bool lacks_order_of(const room::State& state, const Command& report) {
  const Exam* exam = exam_named(state, exam_of(report));
  if (!exam) return true;
  const auto is_newer = [&](const auto* text) {
    return text && text->revision > exam->stops.revision();
  };
  return is_newer(std::get_if<Sign>(&report)) || is_newer(std::get_if<Preliminary>(&report)) ||
         is_newer(std::get_if<ReviseReport>(&report));
}

std::uint32_t images_of(const room::State& state, ExamId id) {
  const Exam* exam = exam_named(state, id);
  return exam ? exam->images : 0;
}

void state_revision(const room::State& state, FileReport& stored) {
  const Exam* exam = exam_named(state, exam_of(stored));
  if (!exam || !room::levels::binds_texts(state.scalars().level)) return;
  const auto fill = [&](auto& text) {
    if (text.revision == 0) text.revision = room::revision_shown_to(*exam, stored.author);
  };
  std::visit(fill, stored.report);
}

bool is_same_text(const FileReport& stored, const Command& command) {
  return std::visit([&](const auto& text) { return holds_same_text(command, text); },
                    stored.report);
}

bool is_same_text(const FileReport& one, const FileReport& other) {
  return report_of(one) == report_of(other) &&
         std::visit([&](const auto& text) { return holds_same_text(other.report, text); },
                    one.report);
}

}  // namespace vigie::actors
