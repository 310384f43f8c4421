// The routes that set a password: enrolment, reset and change.
#include <algorithm>
#include <utility>

#include "messages/support/text.hpp"
#include "nodes/board/json/timestamps.hpp"
#include "nodes/board/login/login_routes.hpp"
#include "nodes/board/store/password_strength.hpp"

namespace vigie::board {
namespace {

/// In single quotes, as shells read them.
std::string shell_quoted(std::string_view text) {
  std::string out = "'";
  for (const char c : text) out += c == '\'' ? std::string("'\\''") : std::string(1, c);
  return out + "'";
}

std::string key_argument(const PublicKey& key) {
  return shell_quoted("public = \"" + link::to_z85(key) + '"');
}

/// @return false: the request was refused.
bool check_password_length(const LoginCall& call, const std::string& password) {
  if (has_password_length(password)) return true;
  call->refuse(400, "bad_value", "password: at least 10 characters, and at most 1,024 bytes",
               "mot de passe : au moins 10 caractères, au plus 1024 octets");
  return false;
}

void refuse_weak_password(const LoginCall& call) {
  call->refuse(400, "weak_password",
               "this password is too easy to guess: use four or more unrelated words, without "
               "your name, a date or a keyboard pattern",
               "ce mot de passe est trop facile à deviner : choisissez au moins quatre mots sans "
               "rapport entre eux, sans votre nom, ni date, ni suite de touches");
}

/// Nothing: the password is too weak. For the hashing thread.
std::optional<EncryptedKey> encrypt_if_strong(const link::KeyPair& keys,
                                              const std::string& password,
                                              const std::vector<std::string>& context,
                                              const std::string& salt) {
  if (password_bits(password, context) < password_bits_min) return std::nullopt;
  return encrypt_key(keys, password, salt);
}

/// What the hashing thread needs for an enrolment.
struct EnrolmentJob {
  std::string password, salt;
  std::vector<std::string> context;
  std::vector<EncryptedKey>
      existing;                       ///< enrolling again with the password of one returns that one
  std::optional<KnownAccount> owner;  ///< the confirmed account that keeps the name
};
struct EnrolmentOutcome {
  std::optional<PublicKey> existing;
  std::optional<EncryptedKey> fresh;
};

EnrolmentJob enrolment_job(const LoginCall& call, bool is_reset) {
  const std::string name = call->text("name");
  const settings::BoardSettings& settings = call->service.settings();
  EnrolmentJob job{call->text("password"), {}, {name, settings.federation, settings.site}, {}, {}};
  const std::vector<KnownAccount> named = call->service.accounts().named(name, utc_now());
  // Candidates share a salt, so that any number of them costs a login one Argon2id run.
  const auto candidate = std::ranges::find(named, KeyState::candidate, &KnownAccount::state);
  if (!named.empty())
    job.salt = (candidate == named.end() ? named[0] : *candidate).account.key.salt;
  for (const KnownAccount& known : named) {
    const bool is_kept = !is_reset && known.state == KeyState::confirmed;
    if (is_kept || known.state == KeyState::candidate) job.existing.push_back(known.account.key);
    if (is_kept && !job.owner && known.is_owner_of(name)) job.owner = known;
  }
  return job;
}

EnrolmentOutcome run_enrolment(const EnrolmentJob& job) {
  if (!job.existing.empty()) {
    const std::vector<link::KeyPair> opened = open_keys(job.existing, job.password);
    if (!opened.empty()) return {opened.front().public_key, std::nullopt};
  }
  if (job.owner) return {};
  return {std::nullopt,
          encrypt_if_strong(link::make_key_pair(), job.password, job.context, job.salt)};
}

void store_enrolment(const LoginCall& call, const char* event, const KnownAccount& known) {
  // A reset is recorded under the person whose account it would replace.
  const auto named = call->service.accounts().named(known.account.name, utc_now());
  const PersonId person = known.person || named.empty() ? known.person : named[0].person;
  call->service.audit().record({event, "ok", call->request.from, person, known.key_id,
                                link::to_z85(known.account.id()).substr(0, 8)});
  call->service.sync().save(known, [call, account = known.account](const auto& saved) {
    call->reply_saved(saved, {{"public", link::to_z85(account.id())},
                              {"command", confirm_command(call->service.accounts(), account)}});
  });
}

void refuse_invitation(const LoginCall& call) {
  call->service.audit().record({"enrol", "bad_invitation", call->request.from});
  call->refuse(403, "bad_invitation",
               "this link is incomplete, has expired or was already used. If you did not use it "
               "yourself, tell an administrator, who can send you another",
               "ce lien est incomplet, expiré ou déjà utilisé. Si vous ne l'avez pas utilisé "
               "vous-même, prévenez un administrateur, qui vous en enverra un autre");
}

/// The account is stored only once the waiting room has confirmed its key.
void enrol_invited(const LoginCall& call, const Account& account) {
  AcceptInvitation command{{}, account.id()};
  if (!support::from_hex(call->text("invitation"), command.invitation))
    return refuse_invitation(call);
  const bool is_sent = call->service.sync().accept(command, [call, account](Errc code) {
    if (code == Errc::not_found) return refuse_invitation(call);
    if (code != Errc::ok) return call->reply(refusal(call->request, Error{code, ""}));
    store_enrolment(call, "enrol", {account, KeyState::confirmed});
  });
  if (is_sent) return;
  const SyncState& state = call->service.sync().state();
  if (std::string_view(state.name) == "replicated") {
    return call->reply(refusal(call->request, Error{Errc::no_leader, ""}));
  }
  call->refuse(503, "unreachable", state.english, state.french);
}

bool is_invited(const LoginCall& call) { return call->body.contains("invitation"); }

void finish_enrolment(const LoginCall& call, const char* event, const EnrolmentJob& job,
                      const EnrolmentOutcome& outcome) {
  LoginService& service = call->service;
  const std::string name = call->text("name"), from = call->request.from;
  const KnownAccount* found =
      outcome.existing ? service.accounts().find(*outcome.existing) : nullptr;
  // Every other reply says that the password is not that of a confirmed account.
  const bool is_proved = found && found->state == KeyState::confirmed;
  service.checks().finish(call->password_subject(name), !job.existing.empty() && !is_proved);
  if (found && is_invited(call)) return enrol_invited(call, found->account);
  if (found) return store_enrolment(call, event, KnownAccount(*found));
  if (outcome.existing) return call->reply(busy_refusal(call->request));  // displaced meanwhile
  if (job.owner) {
    service.audit().record({event, "known", from, job.owner->person, job.owner->key_id});
    return call->refuse(
        409, "known", "this name already has an account: log in, or ask for a reset",
        "ce nom a déjà un compte : connectez-vous, ou demandez sa réinitialisation");
  }
  if (!outcome.fresh) {
    service.audit().record({event, "weak_password", from});
    return refuse_weak_password(call);
  }
  if (is_invited(call)) return enrol_invited(call, {name, *outcome.fresh, utc_now()});
  if (!service.accounts().admit_candidate(from, utc_now())) {
    service.audit().record({event, "busy", from});
    return call->refuse(503, "busy",
                        "too many accounts await confirmation: an administrator must confirm some",
                        "trop de comptes attendent leur confirmation par un administrateur");
  }
  store_enrolment(call, event, {{name, *outcome.fresh, utc_now()}, KeyState::candidate, from});
}

void enrol(const LoginCall& call, bool is_reset) {
  const std::string name = call->text("name");
  if (!is_account_name(name) || canonical_name(name).empty()) {
    return call->refuse(400, "bad_value", "name: enter it as it is in the directory",
                        "nom : comme dans l'annuaire");
  }
  if (!check_password_length(call, call->text("password"))) return;
  call->in_turn(call->password_subject(name), [call, is_reset] {
    const auto job =
        std::make_shared<const EnrolmentJob>(enrolment_job(call, is_reset || is_invited(call)));
    call->service.hashing().ask<EnrolmentOutcome>(
        [job] { return run_enrolment(*job); },
        [call, job, is_reset](EnrolmentOutcome outcome) {
          finish_enrolment(call, is_reset ? "reset" : "enrol", *job, outcome);
        });
  });
}

void store_password(const LoginCall& call, const std::optional<EncryptedKey>& encrypted_key) {
  const Login* login = call->account_login();
  if (!login) return;
  call->service.record(*login, call->request.from, "password",
                       encrypted_key ? "ok" : "weak_password");
  if (!encrypted_key) return refuse_weak_password(call);
  KnownAccount known = *call->service.account_of(*login);
  known.account.key = *encrypted_key;
  known.account.wrong_codes.clear();
  known.account.editions.password = known.account.editions.password.next(utc_now());
  call->service.lifecycle.change_credentials(
      *login, known, [call](const auto& saved) { call->reply_saved(saved); });
}

}  // namespace

std::string confirm_command(const Accounts& accounts, const Account& candidate) {
  const std::string confirm =
      "vigie key confirm " + shell_quoted(candidate.name) + ' ' + key_argument(candidate.id());
  const KnownAccount* own = accounts.find(candidate.id());
  if (own && own->state != KeyState::candidate) return confirm;
  std::string revocations;
  PersonId person;
  for (const KnownAccount& old : accounts.named(candidate.name, utc_now())) {
    if (old.state != KeyState::confirmed || !old.is_owner_of(candidate.name)) continue;
    if (person && old.person && old.person != person) return confirm;  // namesakes: which one?
    if (old.person) person = old.person;
    revocations += " && vigie key revoke " + key_argument(old.account.id());
  }
  return confirm + revocations;
}

void enrol_route(const LoginCall& call) { enrol(call, false); }
void reset_route(const LoginCall& call) { enrol(call, true); }

void password_route(const LoginCall& call) {
  const Login* login = call->account_login();
  const std::string password = call->text("new_password");
  if (!login || !check_password_length(call, password)) return;
  if (password == call->text("password")) {
    return call->refuse(400, "bad_value", "new_password: it must differ from the current one",
                        "le nouveau mot de passe doit être différent de l'actuel");
  }
  check_own_password(call, *login, "password", [call, password](Login& proved) {
    LoginService& service = call->service;
    const User& user = *service.user_of(proved);
    const Person* person = service.directory().person(user.person);
    const std::vector<std::string> context = {user.name, person ? person->name : "",
                                              service.settings().federation,
                                              service.settings().site};
    service.hashing().ask<std::optional<EncryptedKey>>(
        [keys = user.keys, password, context] {
          return encrypt_if_strong(keys, password, context, {});
        },
        [call](std::optional<EncryptedKey> encrypted_key) { store_password(call, encrypted_key); });
  });
}

}  // namespace vigie::board
