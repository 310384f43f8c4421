// vigie acquire: the desk of a technologist. Examinations begin, images arrive, are complete.
#include <fmt/core.h>

#include <CLI/CLI.hpp>
#include <charconv>
#include <map>
#include <optional>
#include <sstream>
#include <utility>

#include "messages/types/exam_number.hpp"
#include "messages/workflow/order_view.hpp"
#include "nodes/vigie/console/desk.hpp"
#include "nodes/vigie/console/words.hpp"
#include "nodes/vigie/text/checklist_text.hpp"
#include "nodes/vigie/text/hospital_text.hpp"
#include "nodes/vigie/text/message_text.hpp"
#include "nodes/vigie/text/offer.hpp"
#include "nodes/vigie/text/sayings.hpp"

namespace vigie::cli {
namespace {

class Technologists : public Console {
 public:
  using Console::Console;

 private:
  Result<void> begin() override {
    if (const auto found = need_directory("the hospitals"); !found) return found;
    open_technologists();
    client_->subscribe(Desk::all, {}, [this](bool gap, LogIndex, const std::vector<Event>& events) {
      if (gap) return look();
      for (const Event& event : events) happened(event);
    });
    emit_commands();
    return {};
  }

  CommandTable commands() override {
    const CommandTable own = {
        {"liste", "les examens à réaliser", [this](auto&) { list(); }},
        step_command(ActionName::ack_protocol, [this](auto& line) { acknowledge(line); }),
        step_command(ActionName::acquisition_started, [this](auto& line) { start(line); }),
        step_command(ActionName::images_progress, [this](auto& line) { report_progress(line); }),
        step_command(ActionName::acquisition_complete, [this](auto& line) { complete(line); }),
        {"messages", messages_help, [this] { list_messages(Role::technologist, true); }}};
    return concatenated({own, plain_actions(Role::technologist)});
  }

  bool run_command(const TypedLine& line) override {
    if (!session_ && line.word != "liste" && line.text != "messages") {
      emit_usage("aucun hôpital pour cette personne");
      return true;
    }
    std::string text = line.text;  // this console also accepts a tab after the command's name
    if (const auto tab = line.word.find('\t'); tab != std::string::npos) text[tab] = ' ';
    return Console::run_command(TypedLine(text));
  }

  void on_shown(const replies::ExamDetail& exam) override {
    open_instructions(exam, Role::technologist);
  }

  /// Those of the exams that are not on the list to perform, such as one on hold.
  void list_other_instructions(bool is_asked) {
    for (const bool has_ended : {false, true}) {
      const auto show = [this, is_asked, has_ended](const auto& reply) {
        for (const replies::ExamRow& row : reply.exams) {
          if (has_ended != (is_final(row.state) || is_ended_unread(row.state))) continue;
          if (!waiting_.contains(row.id)) show_instructions(row, Role::technologist, is_asked);
        }
      };
      query_quietly<replies::ExamList>(has_ended ? "tasks" : "open", show);
    }
  }

  /// What was protocolled before this began, and the questions of before.
  void look() {
    list_messages(Role::technologist, false);
    each_to_acquire([this](ExamId exam, EstablishmentId from) { schedule(exam, from); });
    list_other_instructions(false);
    const std::string filter(name_of(ExamState::needs_info));
    query_quietly<replies::ExamList>(filter, [this](const auto& reply) {
      for (const replies::ExamRow& row : reply.exams) heard(question_event(row.id));
    });
  }

  void happened(const Event& event) {
    if (take_message_event(event, Role::technologist)) return;
    const bool is_given = day_service_.took(event);
    if (event.kind == EventKind::exam_moved) return void(waiting_.erase(event.exam));
    if (brings_to_acquisition(event)) {
      schedule(event.exam, event.card->establishment);
    } else if (event.exam && event.state > ExamState::acquiring) {
      changes_.erase(event.exam);
      const bool was_to_do = waiting_.erase(event.exam) > 0;
      if (was_to_do) is_given ? given(event.exam) : called_off(event);
      // A cancellation can also follow a hold, which has taken the exam off the list.
      if (event.kind == EventKind::exam_cancelled ||
          (was_to_do && event.kind == EventKind::exam_held))
        fetch_exam(event.exam,
                   [this](const auto& row) { show_instructions(row, Role::technologist); });
    }
    const bool is_settled = event.card && !has(event.card->flags, ExamFlag::unacked_change);
    if (is_settled || event.kind == EventKind::change_acked) changes_.erase(event.exam);
    if (event.exam) tell_urgency(event);
    // The event follows ProcedureChanged, and also brings a new allergy or identity.
    const bool is_amended =
        event.kind == EventKind::request_amended || event.kind == EventKind::order_linked ||
        (event.kind == EventKind::exam_imported && event.card && !event.card->unacked.empty());
    if (is_amended && waiting_.contains(event.exam))
      tell_of(event.exam, true, "DEMANDE MODIFIÉE, ");
    const bool asks = event.kind == EventKind::info_requested || wants_images(event.kind) ||
                      event.kind == EventKind::protocol_revised;
    if (asks && event.exam) heard(event);
  }

  /// Of what they know already.
  void tell_urgency(const Event& event) {
    const auto at = waiting_.find(event.exam);
    if (at == waiting_.end() || at->second.empty()) return;
    const std::string urgency(name_of(event.urgency)), number = place_.exam(event.exam);
    const std::string before = std::exchange(at->second, urgency);
    if (before == urgency) return;
    emit_event(event.exam, event.kind, urgency,
               '\a' + number + " est " + urgency + " et non plus " + before);
  }

  void called_off(const Event& event) {
    const bool is_cancelled = event.kind == EventKind::exam_cancelled;
    if (!is_cancelled && event.kind != EventKind::exam_held) return;
    emit_event(event.exam, event.kind, event.text,
               std::string(is_cancelled ? "\aANNULÉ : " : "\aEN ATTENTE : ") +
                   place_.exam(event.exam) + ", ne le réalisez pas (" + noted(event) + ')');
  }

  /// Its hospital's day service reads it.
  void given(ExamId exam) {
    const std::string number = place_.exam(exam);
    const auto tell = [this, exam, number](const auto& row) {
      emit_event(exam, EventKind::exam_handed_over, row.given_to, '\a' + given_text(number, row));
    };
    query_exam_or_empty(number, tell);
  }

  static std::string bell_of(const replies::ExamDetail& exam) {
    return bell_for(presentation::exam_alert(exam, Role::technologist));
  }

  static bool wants_images(EventKind kind) {
    return kind == EventKind::images_wanted || kind == EventKind::images_stalled;
  }

  /// What is asked of its hospital.
  void heard(const Event& event) {
    const auto tell = [this, event](const auto& row) {
      const Establishment* from = hospital_named(place_, row.establishment);
      if (!from || !session_for(from->id)) return;
      const std::string number = place_.exam(event.exam);
      std::string code = event_reason(event, row), what = code, next;
      if (wants_images(event.kind)) {
        waiting_.try_emplace(event.exam);
        what = noted(event);
        next = " ; quand tout est là : complet " + number + " IMAGES";
      } else if (event.kind == EventKind::protocol_revised) {
        code = what = fmt::format("{}, version {}", row.protocol, row.protocol_version);
        what += instructions_text(row.instructions);
        if (!checklist_text(row).empty()) next = "\n  " + checklist_text(row);
      }
      emit("asked", {{"exam", number}, {"event", name_of(event.kind)}, {"text", code}},
           bell_of(row) + said(event) + ' ' + number + ' ' + what + next);
      show_instructions(row, Role::technologist);
    };
    fetch_exam(event.exam, tell);
  }

  void schedule(ExamId exam, EstablishmentId establishment) {
    if (session_for(establishment) && waiting_.try_emplace(exam).second) tell_of(exam, true);
  }

  /// With the protocol as it stands; where all images are there already nothing is to be done.
  void tell_of(ExamId exam, bool is_news, const std::string& heading = {}) {
    query<replies::ExamDetail>(place_.exam(exam), [this, exam, is_news, heading](const auto& row) {
      if (row.state != ExamState::protocolled && row.state != ExamState::acquiring) return;
      if (const auto at = waiting_.find(exam); at != waiting_.end()) {
        at->second = name_of(row.urgency);
      }
      const auto context = context_of(row);
      const bool rings = is_news && (heading.empty() || !row.only_new_text);
      const std::string checklist = checklist_text(row);
      emit(heading.empty() ? "to_acquire" : "amended",
           {{"exam", place_.exam(exam)},
            {"protocol", row.protocol},
            {"instructions", row.instructions},
            {"procedure", row.procedure},
            {"side", name_of(row.side)},
            {"context", context_json(context)}},
           (rings ? bell_of(row) : "") + heading + to_acquire_text(row) +
               side_text(name_of(row.side)) + clinical_text(presentation::order_view(row)) +
               (checklist.empty() ? "" : "\n  " + checklist));
      show_instructions(row, Role::technologist, !is_news);
      note_change(exam, row);
    });
  }

  /// Remembers the values that were just shown, so that `vu` acknowledges exactly those.
  void note_change(ExamId exam, const replies::ExamDetail& row) {
    if (!row.has(ExamFlag::unacked_change)) return void(changes_.erase(exam));
    changes_[exam] = row;
    ask_for_acknowledgement(exam);
  }

  void ask_for_acknowledgement(ExamId exam) const {
    const replies::ExamDetail& row = changes_.at(exam);
    std::string text =
        row.only_new_text
            ? " : " + in_french(Group::check, "new_text") + ", à lire"
            : " A ÉTÉ MODIFIÉ APRÈS LE PROTOCOLE : vérifiez l'examen, le côté et les risques";
    text += ", puis vu " + row.exam;
    for (const std::string& line : row.new_texts) text += "\n  + " + on_one_line(line);
    if (row.only_new_text && row.new_texts.empty())
      text += "\n  " + in_french(Group::check, "no_text");
    emit("unacked_change", {{"exam", row.exam}}, row.exam + text);
  }

  void list() {
    for (const auto& [exam, urgency] : waiting_) tell_of(exam, false);
    list_other_instructions(true);
    if (!waiting_.empty()) return;
    emit_staleness();
    emit("empty", {}, "rien à réaliser");
  }

  struct Arguments {
    ExamId exam;
    std::vector<std::uint32_t> counts;  ///< 0 where an optional one was left out
  };

  /// Reads an exam's number and `least` to `most` counts, or prints what is wrong.
  std::optional<Arguments> arguments_of(const TypedLine& line, std::size_t least,
                                        std::size_t most) const {
    std::istringstream words(line.rest);
    std::string number;
    words >> number;
    const auto exam = typed_exam_number(*place_.directory, number);
    auto counts = counts_in(words);
    if (!exam || !counts || counts->size() < least || counts->size() > most) {
      emit_usage(line.word + (exam ? " : des nombres suivent le numéro (aide)"
                                   : " N : pas un numéro d'examen : " + number));
      return std::nullopt;
    }
    counts->resize(most);
    return Arguments{*exam, *counts};
  }

  /// An unacknowledged change stops a person. A program gets the room's answer.
  bool may_proceed(ExamId exam) const {
    if (!changes_.contains(exam)) return true;
    ask_for_acknowledgement(exam);
    return !is_interactive();
  }

  /// A hazard is printed again, but does not delay images that exist.
  bool may_report_images(ExamId exam) const {
    if (may_proceed(exam)) return true;
    const replies::ExamDetail& row = changes_.at(exam);
    return row.only_new_text || row.unacked == std::vector{Concern::hazard};
  }

  void start(const TypedLine& line) {
    const auto typed = arguments_of(line, 0, 0);
    if (!typed || !may_proceed(typed->exam)) return;
    send_and_report(*session_, AcquisitionStarted{{typed->exam, {}}});
  }

  void report_progress(const TypedLine& line) {
    const auto typed = arguments_of(line, 1, 2);
    if (!typed || !may_report_images(typed->exam)) return;
    send_and_report(*session_,
                    ImagesProgress{{typed->exam, {}}, typed->counts[0], typed->counts[1]});
  }

  /// Accession numbers and studies are what the hospital's order and its PACS say of them.
  void complete(const TypedLine& line) {
    static constexpr std::string_view dose_mark = " dose : ";
    const std::size_t dose_at = line.text.find(dose_mark);
    const auto typed = arguments_of(TypedLine(line.text.substr(0, dose_at)), 1, 1);
    if (!typed || !may_report_images(typed->exam)) return;
    AcquisitionComplete command;
    command.exam.id = typed->exam;
    command.images = typed->counts[0];
    if (dose_at != std::string::npos) command.dose = line.text.substr(dose_at + dose_mark.size());
    send(*session_, std::move(command), [this, exam = typed->exam](const Answer& answer) {
      if (answer.code != Errc::ok) return refused(AcquisitionComplete{{exam, {}}, {}, {}}, answer);
      if (answer.reason.why == Why::dose_only) {
        return emit("dose_only", {{"exam", place_.exam(exam)}},
                    "\a" + place_.exam(exam) + " : " + text_of(answer.reason, Language::french));
      }
      waiting_.erase(exam);
      print_complete(exam, answer);
    });
  }

  void acknowledge(const TypedLine& line) {
    const auto typed = arguments_of(line, 0, 1);
    if (!typed) return;
    const ExamId exam = typed->exam;
    const std::uint32_t version = typed->counts[0];  // 0: the latest
    if (version > UINT16_MAX) return emit_usage("vu : pas une version");
    if (const auto change = changes_.find(exam); change != changes_.end()) {
      const replies::ExamDetail& row = change->second;
      send_and_report(*session_,
                      AckChange{{exam, {}}, row.modality, row.side, row.procedure, row.revision});
    }
    const auto send = [this, exam](std::uint16_t seen) {
      send_and_report(*session_, AckProtocol{{exam, {}}, seen});
    };
    if (version > 0) return send(static_cast<std::uint16_t>(version));
    query<replies::ExamDetail>(place_.exam(exam), [this, send](const auto& row) {
      if (!confirm_instructions(row, Role::technologist)) return;
      const bool is_to_perform =
          row.state == ExamState::protocolled || row.state == ExamState::acquiring;
      if (is_to_perform || pending_instructions(row, Role::technologist).empty())
        send(row.protocol_version);
    });
  }

  /// The rest of a line, if it is numbers and nothing else.
  static std::optional<std::vector<std::uint32_t>> counts_in(std::istringstream& words) {
    std::vector<std::uint32_t> counts;
    for (std::string word; words >> word;) {
      std::uint32_t count = 0;
      const auto read = std::from_chars(word.data(), word.data() + word.size(), count);
      if (read.ec != std::errc{} || read.ptr != word.data() + word.size()) return std::nullopt;
      counts.push_back(count);
    }
    return counts;
  }

  std::map<ExamId, std::string> waiting_;  ///< and its urgency as they were told; empty: not yet
  std::map<ExamId, replies::ExamDetail> changes_;  ///< shown and not yet acknowledged
  DayService day_service_;
};

}  // namespace

void add_acquire(CLI::App& app, Globals& globals, int& code) {
  auto* verb = app.add_subcommand(
      "acquire",
      "Open a technologist's console: start exams and report their images complete\nIt shows the "
      "protocols, and questions from regulators and readers. With --auto it acts for all "
      "hospitals. Type `aide` for the commands.");
  auto flags = std::make_shared<ConsoleFlags>();
  add_console_flags(*verb, *flags);
  verb->add_option("--acquire-seconds", flags->seconds,
                   "With --auto: seconds from the protocol to the last image")
      ->check(CLI::Range(0.0, 36000.0))
      ->capture_default_str();
  verb->callback([&, flags] {
    const Role role =
        flags->automatic && flags->people.empty() ? Role::gateway : Role::technologist;
    code = run_all(globals, *flags, role, make_worker<Technologists>);
  });
}

}  // namespace vigie::cli
