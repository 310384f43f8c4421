#include "nodes/board/routes/command_reply.hpp"

#include "messages/types/exam_number.hpp"

namespace vigie::board {
namespace {

constexpr Millis command_timeout{20'000};

WebAnswer command_reply(const WebRequest& request, const Directory& names, const Answer& answer) {
  Json more = Json::object();
  if (answer.exam) more["exam"] = exam_number(names, answer.exam);
  for (const ExamId exam : answer.exams) more["exams"].push_back(exam_number(names, exam));
  more["index"] = answer.index.value;
  more["duplicate"] = answer.duplicate;
  if (answer.code != Errc::ok)
    return refusal(request, {answer.code, answer.text, answer.reason}, more);
  Json body = {{"code", "ok"}};
  const std::string words = vigie::text_of(answer.reason, language_of(request));
  if (!answer.text.empty()) body["text"] = words.empty() ? answer.text : words;
  if (answer.reason.why != Why::none) {
    body["why"] = vigie::name_of(answer.reason.why);
    body["about"] = answer.reason.about;
  }
  body.update(more);
  return good(body);
}

}  // namespace

/// Only the first of the three replies is sent: see api_reply() in board.cpp.
void reply_when_answered(const Call& call, const Sending& start) {
  call.board.timeouts.start(command_timeout, [request = call.kept, reply = call.reply] {
    reply(refusal(*request, 503, "on_its_way",
                  "no answer yet: the command may still be executed when a centre is back in "
                  "service. If it is urgent, phone",
                  "pas encore de réponse : ce sera peut-être enregistré au retour du service. Si "
                  "c'est urgent, téléphonez"));
  });
  start(
      [call](const Answer& answer) {
        call.reply(command_reply(call.request, call.directory(), answer));
      },
      [call] {
        call.refuse({Errc::kept, ""});
      });
}

}  // namespace vigie::board
