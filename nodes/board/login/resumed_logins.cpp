#include "nodes/board/login/resumed_logins.hpp"

#include <algorithm>
#include <utility>

#include "nodes/board/json/timestamps.hpp"

namespace vigie::board {
namespace {

constexpr Millis resume_timeout{5'000};

WebAnswer undecided_refusal(const WebRequest& request) {
  return refusal(request, 503, "unreachable",
                 "this board cannot check the login yet: try again, or use another board",
                 "ce tableau ne peut pas encore vérifier la connexion : réessayez, ou utilisez un "
                 "autre tableau");
}

}  // namespace

std::string ResumedLogins::cause_against_ticket(const Ticket& ticket) {
  // It has no second factor and never locks, so only a demonstration's board accepts it.
  if (ticket.login.kind == LoginKind::link && !context_.users().has_login_links())
    return "bad_ticket";
  if (ticket.until() <= utc_now()) return "expired";
  return lifecycle_.cause_against(ticket.login, ticket.keys.public_key);
}

User& ResumedLogins::open_user(const Ticket& ticket) {
  const std::string link_name = ticket.login.kind == LoginKind::link ? ticket.name : "";
  User& user = context_.users().open(link::to_z85(ticket.keys.public_key) + link_name, ticket.name,
                                     ticket.keys);
  user.connection->set_post(ticket.login.post);
  if (!user.connection->client()) user.connection->connect(resume_timeout, [](const auto&) {});
  return user;
}

void ResumedLogins::check_ticket(const std::function<std::optional<Ticket>()>& open,
                                 const OnVerdict& then) {
  // Connects now, so that the board's connection and the user's skip a silent node together.
  if (const auto early = open(); early && cause_against_ticket(*early).empty()) open_user(*early);
  const auto is_fresh = [this, sent = context_.sync().queries_sent()] {
    return context_.sync().queries_read() > sent;
  };
  const auto is_settled = [this, is_fresh] {
    if (is_fresh() || context_.sync().is_refused()) return true;
    context_.sync().query();
    return false;
  };
  context_.wait_for(is_settled, resume_timeout, [this, is_fresh, open, then] {
    const auto ticket = open();
    if (!ticket)
      return then(nullptr, is_fresh() && context_.sync().is_synced() ? "bad_ticket" : "");
    const std::string cause = cause_against_ticket(*ticket);
    if (!cause.empty()) return then(nullptr, cause);
    if (!is_fresh()) return then(nullptr, "");  // a logout at another board may be unknown
    const bool lacks_account =
        ticket->login.kind != LoginKind::link && !context_.accounts().find(ticket->keys.public_key);
    if (lacks_account) return then(nullptr, "");  // its password may have changed
    context_.users().connect(
        open_user(*ticket), resume_timeout, [this, ticket, then](Result<User*> user) {
          const bool is_refused = !user && user.error().reason.why == Why::key_revoked;
          const std::string late_cause = is_refused ? "key_revoked" : cause_against_ticket(*ticket);
          then(user && late_cause.empty() ? &*ticket : nullptr, late_cause);
        });
  });
}

Login& ResumedLogins::adopt(const Ticket& ticket, const std::string& secret,
                            const WebRequest& request, std::string_view method) {
  const BootTime now = client::boot_now();
  const auto local = [now, utc = utc_now()](UtcTime at) { return now - std::max(utc - at, 0_ms); };
  Login copy = ticket.login;
  copy.person = open_user(ticket).account;
  copy.address = request.from;
  copy.secret = secret;
  copy.begun = local(copy.begun_at);
  copy.active = local(ticket.active_at);
  if (!logins_.find(cookie_key(secret), now)) {
    ++resume_count_;
    context_.record(copy, request.from, "login", "ok", method);
  }
  context_.sync().marks().add(ticket.keys.public_key, MarkKind::login, lock_mark(copy),
                              ticket.locked_at);
  context_.sync().save_marks();
  lifecycle_.notify();
  return logins_.merge(cookie_key(secret), copy, records_.locked_at(copy), now);
}

void ResumedLogins::resume(const WebRequest& request, const std::string& text, const Reply& reply) {
  if (!records_.tickets()) return reply(log_in_refusal(request, "bad_ticket"));
  const auto open = [this, text] { return records_.tickets()->open(text); };
  check_ticket(open, [this, request, reply, open](const Ticket* ticket, const std::string& cause) {
    if (ticket) return reply(finish_resume(request, *ticket));
    if (cause.empty()) return reply(undecided_refusal(request));
    // Anybody can send a bad ticket, or repeat an old one, so refusals must not flood the trail.
    if (client::boot_now() >= refusal_record_due_) {
      refusal_record_due_ = client::boot_now() + 1_s;
      const auto refused = open();
      const KnownAccount* known =
          refused ? context_.accounts().find(refused->keys.public_key) : nullptr;
      context_.audit().record({"login", cause, request.from, known ? known->person : PersonId{},
                               known ? known->key_id : KeyId{}, "resume"});
    }
    reply(log_in_refusal(request, cause));
  });
}

WebAnswer ResumedLogins::finish_resume(const WebRequest& request, const Ticket& ticket) {
  // Two people have logged in on this browser, at different boards. The later login stays.
  const Login* other = requests_.any_login(request);
  if (other && context_.user_of(*other)->keys != ticket.keys) {
    if (other->begun_at > ticket.login.begun_at) {
      records_.add_mark(ticket, logout_mark(ticket.login));
      return log_in_refusal(request, "other_person");
    }
    lifecycle_.end_browser(*std::exchange(other, nullptr), "other_person");
  }
  const Login& login = adopt(ticket, records_.tickets()->secret_of(ticket), request, "resume");
  WebAnswer answer = good({{"code", "ok"},
                           {"login", login.secret},
                           {"locked", login.is_locked},
                           {"site", context_.settings().site}});
  const bool keeps_cookie =
      other && other->browser == login.browser && other->begun_at >= login.begun_at;
  if (!keeps_cookie) requests_.send_secret(answer, request, login.secret);
  return answer;
}

bool ResumedLogins::is_board_key_refused() const {
  if (context_.sync().is_refused()) return true;
  // Nodes do not answer a key that they do not know, while they do answer a user's.
  return context_.sync().queries_read() == 0 && context_.users().most_recent();
}

void ResumedLogins::restore(const WebRequest& request, const Reply& refuse,
                            const std::function<void()>& then) {
  const auto saved = requests_.any_login(request) ? std::nullopt : records_.saved_login(request);
  if (!saved) return then();
  const std::string path = request.path.substr(request.path.rfind('/') + 1);
  const bool needs_no_login =
      request.method == "POST" && (path == "logout" || path == "lock" || ignores_login(path));
  const auto decide = [=, this](const Ticket* ticket, const std::string& cause) {
    const std::string secret = requests_.secret_in(request);
    if (ticket) {
      adopt(*ticket, secret, request, "restart");
    } else if (!cause.empty()) {
      logins_.note_end(cookie_key(secret), cause, client::boot_now());
      records_.remove_saved(secret);
    } else if (needs_no_login) {  // these must work, and hold, without a node
      if (path == "lock") records_.add_mark(*saved, lock_mark(saved->login));
      if (path == "logout") records_.add_mark(*saved, logout_mark(saved->login));
    } else if (!is_board_key_refused()) {  // otherwise, 401 leads to a login by password
      return refuse(undecided_refusal(request));
    }
    then();
  };
  check_ticket([saved] { return saved; }, decide);
}

}  // namespace vigie::board
