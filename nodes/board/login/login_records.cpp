#include "nodes/board/login/login_records.hpp"

#include <algorithm>

#include "nodes/board/json/timestamps.hpp"

namespace vigie::board {
namespace {

constexpr Millis store_timeout{2'000};

}  // namespace

Ticket LoginRecords::ticket_of(const Login& login) {
  const User& user = *context_.user_of(login);
  // Rounded down, so that passing a ticket back and forth cannot postpone the idle lock.
  const UtcTime active_at = utc_now() - (client::boot_now() - login.active) - 2_ms;
  return {user.keys, user.name, login, login.is_locked ? UtcTime{} : active_at, locked_at(login)};
}

void LoginRecords::add_ticket(Json& reply, const Login& login) {
  if (login.has_ticket()) reply["ticket"] = tickets_->encrypt(ticket_of(login));
}

UtcTime LoginRecords::locked_at(const Login& login) {
  return context_.sync().marks().find(context_.user_of(login)->keys.public_key, MarkKind::login,
                                      lock_mark(login));
}

void LoginRecords::add_mark(const Ticket& ticket, Mark mark) {
  const UtcTime at = std::max({utc_now(), ticket.login.begun_at, ticket.login.unlocked_at});
  context_.sync().marks().add(ticket.keys.public_key, MarkKind::login, mark, at);
  context_.sync().save_marks();
}

std::optional<Ticket> LoginRecords::saved_login(const WebRequest& request) const {
  const std::string secret = requests_.secret_in(request);
  const auto saved = saved_.records().find(hash_name(secret));
  if (!tickets_ || saved == saved_.records().end()) return std::nullopt;
  return open_saved_login(saved->second, secret);
}

void LoginRecords::save_logins() {
  logins_.for_each([this](Login& login) {
    const bool is_saved =
        login.saved_active && login.active - *login.saved_active < login.lock_after / 10;
    if (is_saved || !login.has_ticket()) return;
    login.saved_active = login.active;
    saved_.put(hash_name(login.secret), encrypt_saved_login(ticket_of(login), login.secret));
  });
  saved_.flush();
}

void LoginRecords::expire_records() {
  if (client::boot_now() < expiry_due_) return;
  expiry_due_ = client::boot_now() + 10_min;
  context_.sync().marks().expire(utc_now());
  // Without its key the board sets no marks, so saved logins could outlive their logout.
  for (const auto& [name, saved] : RecordFolder::Records(saved_.records())) {
    if (!tickets_ || saved_login_until(saved) <= utc_now()) saved_.put(name, {});
  }
}

Reply LoginRecords::once_stored(Reply reply) {
  if (!tickets_) return reply;
  return [this, reply](const WebAnswer& answer) {
    save_logins();
    context_.wait_for([this] { return !saved_.is_writing() && !context_.sync().is_saving_marks(); },
                      store_timeout, [reply, answer] { reply(answer); });
  };
}

}  // namespace vigie::board
