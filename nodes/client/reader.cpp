#include "nodes/client/reader.hpp"

#include <sstream>

#include "messages/types/base/holds.hpp"
#include "nodes/client/reader_link.hpp"

namespace vigie::client {
namespace {

/// Kind `done`: the room shows no change that the caller has yet to acknowledge.
Outcome change_in(const ReaderState& state, const AssignmentRecord& record) {
  if (state.exam() != record.seen->exam) return {};
  const ExamCard& now = *state.card;
  const bool is_marked = has(now.flags, ExamFlag::unacked_change) && !record.is_acknowledged;
  if (is_same_request(now, *record.seen) && !is_marked) return {};
  std::string names;
  for (const Concern one : list_of(now.unacked))
    names.append(names.empty() ? ": " : ", ").append(name_of(one));
  return {Outcome::changed, "the request has changed" + names, Errc::stale, state.card};
}

std::string loss_text(const AssignmentRecord& record) {
  const std::string cause(record.lost_by == EventKind::none ? "" : name_of(record.lost_by));
  return "the exam is no longer yours" + (cause.empty() ? "" : " (" + cause + ")");
}

Outcome outcome_of(const Answer& answer, const AssignmentRecord& record) {
  const Errc code = answer.code;
  const Why why = answer.reason.why;
  if (code == Errc::ok && why == Why::none) return {};
  const std::string text = text_of(Error{code, answer.text, answer.reason}, Language::english);
  if (code == Errc::ok) return {Outcome::done, text};
  if (code == Errc::kept) return {Outcome::stored, text + "; phone the hospital", code};
  if (code == Errc::timeout) return {Outcome::queued, only_on_workstation, code};
  if (code == Errc::wrong_state && (why == Why::kept_preliminary || why == Why::filed_late))
    return {Outcome::awaits_review, text, code};
  // The reader has another exam by now. A program that waits and signs in a loop must stop.
  if (code == Errc::not_holder && why == Why::kept_preliminary && !record.has_waited)
    return {Outcome::awaits_review, text, code};
  if (why == Why::reviewed_text_changed) return {Outcome::refused, text, code};
  const bool is_lost = code == Errc::stale || code == Errc::not_holder || code == Errc::moved ||
                       code == Errc::already_final || code == Errc::unknown_exam ||
                       code == Errc::erased;
  if (!is_lost) return {Outcome::refused, text, code};
  return {Outcome::taken_away, loss_text(record) + ": " + text, code};
}

/// A repeated signature gets the answer to the first, unless that was refused.
Answer send_signature(ReaderLink& link, ReaderLink::Lock& held, AssignmentRecord& record,
                      const Command& sign, Millis timeout) {
  OutgoingPtr text = record.signature;
  const bool is_repeated =
      text && text->answer && is_forwarded(*text->answer) && is_same_text(text->command, sign);
  if (!is_repeated) record.signature = text = link.add_text(sign);
  return link.wait_for_answer(held, text, timeout);
}

/// Sends one step of a reading, with the assignment's exam and epoch.
template <class Step>
Outcome send_step(ReaderLink& link, ReaderLink::Lock& held, AssignmentRecord& record, Step step,
                  Millis timeout = no_timeout) {
  step.exam = record.seen->exam;
  const auto is_shown = [&] { return link.state().exam() == step.exam; };
  step.epoch = is_shown() && record.is_open ? link.state().card->epoch : record.epoch;
  const AssignmentRecord sent = record;  // another thread may acknowledge a change meanwhile
  record.is_sending = true;
  const Answer answer = std::is_same_v<Step, Sign>
                            ? send_signature(link, held, record, step, timeout)
                            : link.send(held, step, timeout);
  record.is_sending = false;
  Outcome outcome = outcome_of(answer, record);
  outcome.why = answer.reason.why;
  const bool is_on_its_way = outcome.kind == Outcome::stored || outcome.kind == Outcome::queued;
  record.note_own_step();
  if (outcome.kind != Outcome::done && !is_on_its_way) record.note_refusal();
  if (answer.reason.why == Why::request_changed) {  // the state may follow the answer
    const auto is_known = [&] { return change_in(link.state(), sent).kind == Outcome::changed; };
    (void)link.wait(held, timeout, [&] { return is_known() || !is_shown(); });
    if (is_known()) return change_in(link.state(), sent);
    record.is_open = false;  // if the reader still has it, next_offer() returns it again
    return outcome;
  }
  const bool is_last = !holds_any<AcceptOffer, Preliminary>(Command{step});
  if (outcome.kind == Outcome::taken_away || (is_last && outcome.kind == Outcome::done)) {
    record.is_open = false;
    if (!is_shown() || link.state().card->epoch == step.epoch) link.finish(step.exam, step.epoch);
  }
  if (link.end() || (is_last && is_on_its_way)) record.is_open = false;
  return outcome;
}

template <class Report>
Outcome send_text(ReaderLink& link, AssignmentRecord& record, Report report, Millis timeout) {
  auto held = link.lock();
  if (report.text.find_first_not_of(" \t\r\n") == std::string::npos) {
    record.note_refusal();
    return {Outcome::refused, "the report is empty", Errc::bad_value};
  }
  report.exam = record.seen->exam;
  report.report = ReportId{draw_id()};
  report.revision = record.seen->revision;
  Outcome change = change_in(link.state(), record);
  if (change.kind != Outcome::changed) return send_step(link, held, record, report, timeout);
  link.texts().on_refused(report);
  record.note_refusal();
  return change;
}

/// Adds what the author has confirmed. The node checks that the token is this text's.
template <class Text>
Text with_read_back(Text text, const SignOptions& options) {
  if (!options.confirmed || options.confirmed->exam != text.exam) return text;
  text.side_check.confirmed = options.confirmed->token;
  if constexpr (requires { text.seen; }) text.seen = options.confirmed->seen;
  return text;
}

Sign signature_of(ExamId exam, std::string text, std::string critical, const SignOptions& options) {
  return with_read_back(Sign{exam, {}, {}, std::move(text), std::move(critical)}, options);
}

/// For a command about a signed exam, which has no assignment to lose.
Outcome outcome_of(const Answer& answer) {
  Outcome outcome = outcome_of(answer, {});
  outcome.why = answer.reason.why;
  if (outcome.kind != Outcome::taken_away) return outcome;
  outcome.kind = Outcome::refused;
  outcome.message = text_of(Error{answer.code, answer.text, answer.reason}, Language::english);
  return outcome;
}

}  // namespace

ExamCard Assignment::request() const {
  const auto held = link_->lock();
  return *record_->seen;
}

bool Assignment::is_offer() const {
  const auto held = link_->lock();
  return !record_->is_accepted;
}

bool Assignment::is_open() const {
  const auto held = link_->lock();
  return record_->is_open;
}

std::string Assignment::unsent_text() const {
  const auto held = link_->lock();
  return link_->texts().unsent(record_->seen->exam);
}

Outcome Assignment::check() const {
  const auto held = link_->lock();
  if (const auto& end = link_->end()) return {Outcome::taken_away, end->what, end->code};
  const ReaderState& state = link_->state();
  const ExamId exam = record_->seen->exam;
  const bool is_held = state.exam() == exam || state.set_aside == exam || record_->is_sending;
  Outcome outcome = is_held ? change_in(state, *record_)
                            : Outcome{Outcome::taken_away, loss_text(*record_), Errc::stale};
  if (outcome.kind != Outcome::done) record_->note_own_step();
  return outcome;
}

Outcome Assignment::accept() {
  auto held = link_->lock();
  if (record_->is_accepted) return {};
  Outcome outcome = send_step(*link_, held, *record_, AcceptOffer{});
  record_->is_open = record_->is_accepted = outcome.kind == Outcome::done;
  return outcome;
}

Outcome Assignment::decline(DeclineReason reason) {
  auto held = link_->lock();
  return send_step(*link_, held, *record_, DeclineOffer{{}, {}, reason});
}

Outcome Assignment::release(std::string reason) {
  auto held = link_->lock();
  return send_step(*link_, held, *record_, Release{{}, {}, std::move(reason)});
}

/// It does not wait, so that a text can be signed and stored while the centre has no quorum.
void Assignment::acknowledge(const Outcome& change) {
  const auto held = link_->lock();
  if (!change.request || change.request->exam != record_->seen->exam) return;
  const ExamCard& card = *(record_->seen = change.request);
  record_->is_acknowledged = true;
  record_->note_own_step();
  link_->post(AckChange{{card.exam, {}}, card.modality, card.side, card.procedure, card.revision});
}

Outcome Assignment::countersign(const Draft& draft, std::string text, std::string critical,
                                const SignOptions& options) {
  if (!draft.index) return {Outcome::refused, "take the draft from details()", Errc::bad_value};
  Sign sign = signature_of(request().exam, std::move(text), std::move(critical), options);
  sign.countersigns = draft.index;
  return send_text(*link_, *record_, std::move(sign), options.timeout);
}

Outcome Assignment::approve(const Draft& draft, const SignOptions& options) {
  return countersign(draft, draft.text, draft.critical, options);
}

Outcome Assignment::sign(std::string text, std::string critical, const SignOptions& options) {
  Sign sign = signature_of(request().exam, std::move(text), std::move(critical), options);
  return send_text(*link_, *record_, std::move(sign), options.timeout);
}

Outcome Assignment::send_preliminary(std::string text, std::string critical, Millis timeout) {
  return send_preliminary(std::move(text), std::move(critical), SignOptions{{}, timeout});
}

Outcome Assignment::send_preliminary(std::string text, std::string critical,
                                     const SignOptions& options) {
  Preliminary report{request().exam, {}, {}, std::move(text), std::move(critical)};
  return send_text(*link_, *record_, with_read_back(std::move(report), options), options.timeout);
}

bool Assignment::wait_for_review(Millis timeout) {
  auto held = link_->lock();
  record_->has_waited = true;
  const auto waited =
      link_->wait(held, timeout, [&] { return !link_->awaits_colleague(record_->seen->exam); });
  return waited || link_->end();
}

Result<Reader> Reader::open(const std::filesystem::path& client_file) {
  const auto file = settings::load_client(client_file);
  auto client = file ? options_from(*file) : file.error();
  if (!client) return client.error();
  return open(ReaderOptions{std::move(*client), file->post});
}

Result<Reader> Reader::open(ReaderOptions options) {
  const PersonId person = options.client.person;
  auto texts = SignedTexts::open(options.state_folder, options.client.keys.public_key, person);
  const auto unanswered = texts ? texts->unanswered() : texts.error();
  auto client = unanswered ? Client::make(std::move(options.client)) : unanswered.error();
  if (!client) return client.error();
  auto link = std::make_shared<ReaderLink>(std::move(*client), person, options.post, *texts);
  auto held = link->lock();
  if (const auto in = link->wait_for_login(held, options.open_timeout); !in) return in.error();
  link->resume_texts(held, *unanswered, options.open_timeout);
  if (link->state().off_duty != OffDuty::set_away) {
    if (const auto set = link->set_mode(held, options.mode); !set) return set.error();
  }
  held.unlock();
  return Reader(link);
}

Result<Assignment> Reader::next_offer(Millis timeout) {
  auto held = link_->lock();
  const auto record = link_->next_offer(held, timeout, true);
  if (!record) return record.error();
  return Assignment(link_, *record);
}

Result<Assignment> Reader::next_exam(Millis timeout) {
  auto held = link_->lock();
  const auto record = link_->next_offer(held, timeout, false);
  if (!record) return record.error();
  return Assignment(link_, *record);
}

Result<Notice> Reader::next_notice(Millis timeout) {
  auto held = link_->lock();
  return link_->next_notice(held, timeout);
}

Result<Event> Reader::next_event(Millis timeout) {
  const auto notice = next_notice(timeout);
  if (!notice) return notice.error();
  return notice->event;
}

Outcome Reader::confirm_report(const Details& shown, Millis timeout) {
  const Answer answer = send(ConfirmReport{shown.id, shown.revision}, timeout);
  if (answer.code != Errc::timeout) return outcome_of(answer);
  return {Outcome::queued, "no centre answers, so the report is not confirmed yet", answer.code};
}

Outcome Reader::revise(const Details& shown, ReportKind kind, std::string text,
                       std::string critical, const SignOptions& options) {
  ReviseReport revision{shown.id, ReportId{draw_id()}, kind, std::move(text), std::move(critical)};
  revision.revision = shown.revision;
  return outcome_of(send(with_read_back(std::move(revision), options), options.timeout));
}

ReaderState Reader::state() const {
  const auto held = link_->lock();
  return link_->state();
}

Millis Reader::lease_left() const {
  const auto held = link_->lock();
  return link_->lease_left();
}

Result<void> Reader::set_mode(ReaderMode mode) {
  auto held = link_->lock();
  return link_->set_mode(held, mode);
}

Answer Reader::send(const Command& command, Millis timeout) {
  auto held = link_->lock();
  return link_->send(held, command, timeout);
}

void Reader::close() {
  if (link_) link_->close();
}

std::vector<std::string> payload_values(const ExamCard& request, std::string_view key) {
  const std::string prefix = std::string(key) + '=';
  std::vector<std::string> values;
  std::istringstream lines(request.sealed);
  for (std::string line; std::getline(lines, line);) {
    if (!line.starts_with(prefix)) continue;
    std::string& value = values.emplace_back();
    for (std::size_t i = prefix.size(); i < line.size(); ++i) {
      const bool is_escape = line[i] == '\\' && i + 1 < line.size();
      if (is_escape) ++i;
      value += is_escape && line[i] == 'n' ? '\n' : line[i];
    }
  }
  return values;
}

}  // namespace vigie::client
