#include "nodes/board/routes/command_reply.hpp"

#include <memory>
#include <utility>

#include "messages/types/exam_number.hpp"

namespace vigie::board {
namespace {

constexpr Millis command_timeout{20'000};

}  // namespace

void reply_when_answered(const Call& call, const Sending& start) {
  const auto request = call.kept;
  const auto told = std::make_shared<bool>(false);
  const auto done = [&board = call.board, request, told, reply = call.reply](const Answer& answer) {
    if (std::exchange(*told, true)) return;
    const Directory& names = *board.names.directory();
    const bool is_done = answer.code == Errc::ok;
    WebAnswer out = is_done ? good(Json::object())
                            : refusal(*request, Error{answer.code, answer.text, answer.reason});
    Json body = Json::parse(out.body);
    if (is_done) body = {{"code", "ok"}};
    const std::string words = vigie::text_of(answer.reason, language_of(*request));
    if (is_done && !answer.text.empty()) body["text"] = words.empty() ? answer.text : words;
    if (is_done && answer.reason.why != Why::none) {
      body["why"] = vigie::name_of(answer.reason.why);
      body["about"] = answer.reason.about;
    }
    if (answer.exam) body["exam"] = exam_number(names, answer.exam);
    for (const ExamId exam : answer.exams) body["exams"].push_back(exam_number(names, exam));
    body["index"] = answer.index.value;
    body["duplicate"] = answer.duplicate;
    out.body = dumped(body);
    reply(std::move(out));
  };
  const auto late = [request, told, reply = call.reply] {
    if (std::exchange(*told, true)) return;
    reply(refusal(*request, 503, "on_its_way",
                  "no answer yet: the command may still be executed when a centre is back in "
                  "service. If it is urgent, phone",
                  "pas encore de réponse : ce sera peut-être enregistré au retour du service. Si "
                  "c'est urgent, téléphonez"));
  };
  call.board.timeouts.start(command_timeout, late);
  start(done, [request, told, reply = call.reply] {
    if (std::exchange(*told, true)) return;
    reply(refusal(*request, Error{Errc::kept, ""}));
  });
}

}  // namespace vigie::board
