// The board's accounts: one file for each person who has enrolled here, holding their key
// encrypted with their password.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

#include "messages/types/result.hpp"
#include "nodes/board/json/schema_json.hpp"
#include "nodes/board/store/vault.hpp"

namespace vigie::board {

struct Account {
  std::string name;  ///< as they typed it first
  SealedKey key;
  bool is_confirmed = false;  ///< a node has let it in
};

class Accounts {
 public:
  /// Makes the folder. @errors io_error.
  static Result<Accounts> open(const std::filesystem::path& folder);

  /// By the name, however it is typed in small or large letters.
  std::optional<Account> find(std::string_view name) const;
  /// @errors io_error.
  Result<void> keep(const Account& account) const;

  /// The same for one name, however it is typed.
  static std::string plain(std::string_view name);

 private:
  explicit Accounts(std::filesystem::path folder) : folder_(std::move(folder)) {}
  std::filesystem::path folder_;
};

}  // namespace vigie::board
