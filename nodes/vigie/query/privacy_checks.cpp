#include "nodes/vigie/query/privacy_checks.hpp"

#include <string>

#include "config/settings/board_file.hpp"
#include "nodes/link/curve.hpp"

namespace vigie::cli {
namespace {

/// Empty if the key is valid, and is for the role `board` alone.
std::string board_key_fault(const PublicKey& bytes, const Directory& directory, UtcTime now) {
  const Key* key = directory.key_with(bytes);
  if (!key) return "is not in the directory";
  if (!key->is_good(now)) return "is revoked or outside its dates";
  const Person* person = directory.person(key->person);
  const bool is_board = person && person->roles == Set<Role>::of(Role::board);
  return is_board ? "" : "must belong to a person whose only role is board";
}

}  // namespace

std::vector<StatusProblem> privacy_rule_warnings(const Rules& rules) {
  std::vector<StatusProblem> all;
  if (!rules.need_to_know) {
    all.push_back(
        {"need_to_know is off: every reader, administrator and observer can see every "
         "patient",
         "ops/docs/runbook-upgrade.md#turn-on-need-to-know-access"});
  }
  if (rules.keep_closed == 0) {
    all.push_back({"keep_closed is not set: closed exams are kept for ever",
                   "ops/docs/runbook-upgrade.md#set-a-retention-period"});
  }
  if (!rules.second_factor) {
    all.push_back({"second_factor is off: a password is enough to log in at a board",
                   "ops/docs/runbook-upgrade.md#require-a-second-factor"});
  }
  return all;
}

std::optional<StatusProblem> encryption_warning(const std::filesystem::path& data_dir,
                                                DeviceEncryption encryption) {
  if (encryption == DeviceEncryption::encrypted) return std::nullopt;
  const char* finding = encryption == DeviceEncryption::plain
                            ? " is not on an encrypted device (dm-crypt)"
                            : " may not be on an encrypted device: it has no block device to check";
  return StatusProblem{data_dir.string() + finding + ", and it holds patient data unencrypted",
                       "ops/docs/install.md#encrypt-the-data-device"};
}

std::optional<StatusProblem> board_key_warning(const std::filesystem::path& board_file,
                                               const Directory* directory, UtcTime now) {
  const auto warning = [](std::string what) {
    return StatusProblem{std::move(what), "ops/docs/runbook-upgrade.md#give-each-board-a-key"};
  };
  const auto board = settings::load_board(board_file);
  if (!board) return warning("cannot check the board's key: " + board.error().what);
  if (board->key_file.empty()) {
    return warning(board_file.string() +
                   " has no key_file: accounts exist on this board only, and its logins are not in "
                   "the audit trail");
  }
  const auto key = link::read_public_key_file(board->key_file.string());
  if (!key) return warning("cannot check the board's key: " + key.error().what);
  const std::string fault = directory ? board_key_fault(*key, *directory, now) : "";
  if (fault.empty()) return std::nullopt;
  return warning("the board's key " + board->key_file.string() + ' ' + fault);
}

}  // namespace vigie::cli
