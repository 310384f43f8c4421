// Logins that outlive one board's process: issuing tickets, resuming from a ticket or from the
// board's disk, and the marks by which a lock or a logout reaches every copy of a login.
#include <algorithm>
#include <utility>

#include "nodes/board/json/timestamps.hpp"
#include "nodes/board/login/login_routes.hpp"

namespace vigie::board {
namespace {

constexpr Millis resume_timeout{5'000}, store_timeout{2'000}, check_interval{10};

WebAnswer undecided_refusal(const WebRequest& request) {
  return refusal(request, 503, "unreachable",
                 "this board cannot check the login yet: try again, or use another board",
                 "ce tableau ne peut pas encore vérifier la connexion : réessayez, ou utilisez un "
                 "autre tableau");
}

}  // namespace

void LoginService::wait_for(std::function<bool()> is_done, Millis timeout,
                            std::function<void()> then) {
  if (timeout <= 0_ms || is_done()) return then();
  timeouts_.start(check_interval, [this, is_done, then, end = client::boot_now() + timeout] {
    wait_for(is_done, end - client::boot_now(), then);
  });
}

// Tickets, files and marks.

Ticket LoginService::ticket_of(const Login& login) {
  const User& user = *user_of(login);
  // Rounded down, so that passing a ticket back and forth cannot postpone the idle lock.
  const UtcTime active_at = utc_now() - (client::boot_now() - login.active) - 2_ms;
  return {user.keys, user.name, login, login.is_locked ? UtcTime{} : active_at, locked_at(login)};
}

void LoginService::add_ticket(Json& reply, const Login& login) {
  if (login.has_ticket()) reply["ticket"] = tickets_->encrypt(ticket_of(login));
}

UtcTime LoginService::locked_at(const Login& login) {
  return sync_.marks().find(user_of(login)->keys.public_key, MarkKind::login, lock_mark(login));
}

void LoginService::add_mark(const Ticket& ticket, Mark mark) {
  const UtcTime at = std::max({utc_now(), ticket.login.begun_at, ticket.login.unlocked_at});
  sync_.marks().add(ticket.keys.public_key, MarkKind::login, mark, at);
  sync_.save_marks();
}

void LoginService::save_logins() {
  logins_.for_each([this](Login& login) {
    const bool is_saved =
        login.saved_active && login.active - *login.saved_active < login.lock_after / 10;
    if (is_saved || !login.has_ticket()) return;
    login.saved_active = login.active;
    saved_.put(hash_name(login.secret), encrypt_saved_login(ticket_of(login), login.secret));
  });
  saved_.flush();
}

void LoginService::expire_records() {
  if (client::boot_now() < expiry_due_) return;
  expiry_due_ = client::boot_now() + 10_min;
  sync_.marks().expire(utc_now());
  // Without its key the board sets no marks, so saved logins could outlive their logout.
  for (const auto& [name, saved] : RecordFolder::Records(saved_.records())) {
    if (!tickets_ || saved_login_until(saved) <= utc_now()) saved_.put(name, {});
  }
}

Reply LoginService::once_stored(Reply reply) {
  if (!tickets_) return reply;
  return [this, reply](const WebAnswer& answer) {
    save_logins();
    wait_for([this] { return !saved_.is_writing() && !sync_.is_saving_marks(); }, store_timeout,
             [reply, answer] { reply(answer); });
  };
}

// Resuming.

std::string LoginService::cause_against(const Ticket& ticket) {
  // It has no second factor and never locks, so only a demonstration's board accepts it.
  if (ticket.login.kind == LoginKind::link && !has_login_links()) return "bad_ticket";
  return ticket.until() <= utc_now() ? "expired"
                                     : cause_against(ticket.login, ticket.keys.public_key);
}

User& LoginService::open_user(const Ticket& ticket) {
  const std::string link_name = ticket.login.kind == LoginKind::link ? ticket.name : "";
  User& user =
      users_.open(link::to_z85(ticket.keys.public_key) + link_name, ticket.name, ticket.keys);
  user.connection->set_post(ticket.login.post);
  if (!user.connection->client()) user.connection->connect(resume_timeout, [](const auto&) {});
  return user;
}

void LoginService::check_ticket(const std::function<std::optional<Ticket>()>& open,
                                const OnVerdict& then) {
  // Connects now, so that the board's connection and the user's skip a silent node together.
  if (const auto early = open(); early && cause_against(*early).empty()) open_user(*early);
  const auto is_fresh = [this, sent = sync_.queries_sent()] { return sync_.queries_read() > sent; };
  const auto is_settled = [this, is_fresh] {
    if (is_fresh() || sync_.is_refused()) return true;
    sync_.query();
    return false;
  };
  wait_for(is_settled, resume_timeout, [this, is_fresh, open, then] {
    const auto ticket = open();
    if (!ticket) return then(nullptr, is_fresh() && sync_.stores_marks() ? "bad_ticket" : "");
    const std::string cause = cause_against(*ticket);
    const bool can_decide = is_fresh() && (ticket->login.kind == LoginKind::link ||
                                           accounts_.find(ticket->keys.public_key));
    if (!cause.empty() || !can_decide) return then(nullptr, cause);
    users_.connect(open_user(*ticket), resume_timeout, [this, ticket, then](Result<User*> user) {
      const bool is_refused = !user && user.error().reason.why == Why::key_revoked;
      const std::string late_cause = is_refused ? "key_revoked" : cause_against(*ticket);
      then(user && late_cause.empty() ? &*ticket : nullptr, late_cause);
    });
  });
}

Login& LoginService::adopt(const Ticket& ticket, const std::string& secret,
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
    record(copy, request.from, "login", "ok", method);
  }
  sync_.marks().add(ticket.keys.public_key, MarkKind::login, lock_mark(copy), ticket.locked_at);
  sync_.save_marks();
  notify();
  return logins_.merge(cookie_key(secret), copy, locked_at(copy), now);
}

void LoginService::resume(const WebRequest& request, const std::string& text, const Reply& reply) {
  if (!tickets_) return reply(log_in_refusal(request, "bad_ticket"));
  const auto open = [this, text] { return tickets_->open(text); };
  check_ticket(open, [this, request, reply, open](const Ticket* ticket, const std::string& cause) {
    if (ticket) return reply(finish_resume(request, *ticket));
    if (cause.empty()) return reply(undecided_refusal(request));
    // Anybody can send a bad ticket, or repeat an old one, so refusals must not flood the trail.
    if (client::boot_now() >= refusal_record_due_) {
      refusal_record_due_ = client::boot_now() + 1_s;
      const auto refused = open();
      const KnownAccount* known = refused ? accounts_.find(refused->keys.public_key) : nullptr;
      audit_.record({"login", cause, request.from, known ? known->person : PersonId{},
                     known ? known->key_id : KeyId{}, "resume"});
    }
    reply(log_in_refusal(request, cause));
  });
}

WebAnswer LoginService::finish_resume(const WebRequest& request, const Ticket& ticket) {
  // Two people have logged in on this browser, at different boards. The later login stays.
  const Login* other = any_login(request);
  if (other && user_of(*other)->keys != ticket.keys) {
    if (other->begun_at > ticket.login.begun_at) {
      add_mark(ticket, logout_mark(ticket.login));
      return log_in_refusal(request, "other_person");
    }
    end_browser(*std::exchange(other, nullptr), "other_person");
  }
  const Login& login = adopt(ticket, tickets_->secret_of(ticket), request, "resume");
  WebAnswer answer = good({{"code", "ok"},
                           {"login", login.secret},
                           {"locked", login.is_locked},
                           {"site", settings_.site}});
  if (!other || other->browser != login.browser) send_secret(answer, request, login.secret);
  return answer;
}

std::optional<Ticket> LoginService::saved_login(const WebRequest& request) const {
  const std::string secret = secret_in(request);
  const auto saved = saved_.records().find(hash_name(secret));
  if (!tickets_ || saved == saved_.records().end()) return std::nullopt;
  return open_saved_login(saved->second, secret);
}

void LoginService::restore(const WebRequest& request, const Reply& refuse,
                           const std::function<void()>& then) {
  const auto saved = any_login(request) ? std::nullopt : saved_login(request);
  if (!saved) return then();
  const std::string path = request.path.substr(request.path.rfind('/') + 1);
  const bool needs_no_login =
      request.method == "POST" && (path == "logout" || path == "lock" || ignores_login(path));
  const auto decide = [=, this](const Ticket* ticket, const std::string& cause) {
    const std::string secret = secret_in(request);
    if (ticket) {
      adopt(*ticket, secret, request, "restart");
    } else if (!cause.empty()) {
      logins_.note_end(cookie_key(secret), cause, client::boot_now());
      saved_.put(hash_name(secret), {});
    } else if (needs_no_login) {  // these must work, and hold, without a node
      if (path == "lock") add_mark(*saved, lock_mark(saved->login));
      if (path == "logout") add_mark(*saved, logout_mark(saved->login));
    } else if (!sync_.is_refused() && (sync_.queries_read() > 0 || !users_.most_recent())) {
      // If the nodes turn only the board's own key away, 401 leads to a login by password.
      return refuse(undecided_refusal(request));
    }
    then();
  };
  check_ticket([saved] { return saved; }, decide);
}

}  // namespace vigie::board
