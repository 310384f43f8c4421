// Messages on an exam (T34), and what the model gives up for studies and AI results (T33).
#include <algorithm>
#include <string>

#include "messages/types/base/limits.hpp"
#include "tests/verify/linear/commands.hpp"

namespace vigie::linear {

Model::Exam* Commands::thread_of(ExamId id) {
  may(m.level_ < Level{9}, {Errc::unknown_command});
  Exam* exam = named(id);
  if (!exam) return nullptr;
  if (role() == Role::requester || role() == Role::technologist) of_his_house(*exam);
  may(role() == Role::reader, {Errc::not_holder});
  may((exam->may & ended) != 0, {Errc::unknown_exam});
  return exam;
}

void Commands::operator()(const PostMessage& c) {
  Exam* exam = thread_of(c.exam);
  if (!exam) return;
  exam->stopped_maybe |= m.level_ >= Level{11} && role() == Role::requester;  // T56
  const bool has_addressee = c.to == Role::requester || c.to == Role::technologist ||
                             c.to == Role::regulator || c.to == Role::reader ||
                             c.to == Role::duty_head;
  must(c.message && has_addressee && !c.text.empty() && c.text.size() <= limits::message_bytes,
       {Errc::bad_value});
  const auto is_plain = [](char sign) { return sign > ' ' && sign < 0x7f; };
  const auto is_ascii = [](char sign) { return static_cast<unsigned char>(sign) < 0x80; };
  may(std::ranges::none_of(c.text, is_plain) || !std::ranges::all_of(c.text, is_ascii),
      {Errc::bad_value});
  const auto known = exam->messages.find(c.message);
  const bool is_new = known == exam->messages.end();
  const bool is_other = !is_new && (known->second.text != c.text || known->second.to != c.to ||
                                    known->second.from != who());
  must(!is_other || !known->second.is_sure, {Errc::bad_value}, "double_effect",
       "another message has its id");
  may(is_other, {Errc::bad_value});
  may(exam->messages.size() >= limits::messages_count, {Errc::limit_reached});
  if (seen && seen->code == Errc::ok) {
    const bool is_stored_twice = !is_new && known->second.is_sure && !seen->duplicate;
    if (is_stored_twice) m.fault("double_effect", "a message was stored twice", c.exam);
    exam->messages[c.message] = {who(), c.to, c.text, true};
  } else if (!seen && out.must.empty()) {
    exam->messages.try_emplace(c.message, Model::Message{who(), c.to, c.text, false});
  }
}

void Commands::operator()(const ReadMessages& c) {
  const Exam* exam = thread_of(c.exam);
  if (!exam || !c.through) return;
  const auto known = exam->messages.find(c.through);
  must(known != exam->messages.end(), {Errc::not_found});
  may(known != exam->messages.end() && !known->second.is_sure, {Errc::not_found});
}

/// Judges an exam's first study. The margin of years allows for corrections of the clock.
void Commands::operator()(const NoteStudy& c) {
  const bool is_linked = seen && seen->code == Errc::ok && c.state != StudyState::prior;
  const Exam* exam = is_linked && m.level_ >= Level{10} ? m.find(seen->exam) : nullptr;
  if (exam && !exam->blurred && !exam->stopped_maybe) {  // a joined order may have changed it
    const std::string long_ago = std::to_string(1970 + m.at_.value / (24_h * 366).value - 3);
    const bool is_old = c.date.size() >= 8 && c.date > "1900" && c.date < long_ago;
    const Modality ordered = exam->request.modality;
    const bool is_other = (ordered == Modality::ct || ordered == Modality::mr) &&
                          c.modality != Modality::unknown && c.modality != ordered;
    if (is_other || (is_old && !exam->numbers.contains(c.study)))
      m.fault("wrong_answer", "a study was linked to an order that it does not fit", seen->exam);
  }
  imaging();
}

void Commands::imaging() {
  may(m.level_ < Level{9}, {Errc::unknown_command});
  out.predicted = !out.must.empty();
  if (out.must.empty() && (!seen || seen->code == Errc::ok)) m.take_imaging(p.command);
}

/// The model does not read patient payloads, so it cannot tell which exam a study or a result
/// matches. It blurs every exam that has one of their numbers, now or later.
void Model::take_imaging(const Command& command) {
  const auto take_numbers = [&](const auto& c) {
    for (const std::string& number : {c.accession, c.study}) {
      if (!number.empty()) imaging_numbers_.emplace(c.establishment, number);
    }
  };
  if (const auto* study = std::get_if<NoteStudy>(&command)) {
    if (study->state != StudyState::prior) take_numbers(*study);
  } else if (const auto* result = std::get_if<NoteFinding>(&command)) {
    take_numbers(*result);
    raises_[result->engine].unsure_until = at_ + 25_h;
  } else if (const auto* decision = std::get_if<SettleStudy>(&command)) {
    if (Exam* exam = find(decision->exam)) blur(decision->exam, *exam);
  } else {
    return;
  }
  for (auto& [id, exam] : exams_) blur_if_imaged(id, exam);
}

void Model::add_numbers(ExamId id, Exam& exam, const std::vector<std::string>& numbers) {
  exam.numbers.insert(numbers.begin(), numbers.end());
  blur_if_imaged(id, exam);
}

void Model::blur_if_imaged(ExamId id, Exam& exam) {
  const auto is_noted = [&](const std::string& number) {
    return imaging_numbers_.contains({exam.request.establishment, number});
  };
  if (!exam.blurred && std::ranges::any_of(exam.numbers, is_noted)) blur(id, exam);
}

}  // namespace vigie::linear
