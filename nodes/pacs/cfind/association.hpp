// One DICOM association that can only search. Its calls block, and one thread at a time makes them.
#pragma once

#include <atomic>
#include <cstddef>

#include "config/settings/pacs/pacs_file.hpp"
#include "nodes/pacs/cfind/transport.hpp"
#include "nodes/pacs/tracker/source.hpp"

struct T_ASC_Association;
struct T_ASC_Network;

namespace vigie::pacs {

/// What the thread of a search shares with the thread that watches its timeout.
struct FindProgress {
  std::atomic<std::size_t> rows = 0;
  int repeats = 0;  ///< read once the search has ended
  std::atomic<bool> is_sent = false, is_abandoned = false;
};

class Association {
 public:
  /// @param access Has `dicom`.
  explicit Association(settings::PacsAccess access);
  ~Association();

  /// Connects if necessary. @errors As in imaging::PageReply.
  Result<imaging::Page> find(const imaging::PageQuery& query, FindProgress& progress);
  void release();

  // Any thread may call these two.
  bool is_open() const { return is_open_; }
  void interrupt() { transport_.shut_down(); }

 private:
  Result<void> open();
  Result<imaging::Page> exchange(const imaging::PageQuery& query, FindProgress& progress);
  void drop();

  const settings::PacsAccess access_;
  Transport transport_;
  T_ASC_Network* network_ = nullptr;
  T_ASC_Association* association_ = nullptr;
  std::atomic<bool> is_open_ = false;
  /// A strict PACS refuses to return each series' issuer.
  bool asks_issuer_ = true, has_taken_issuer_ = false;
};

}  // namespace vigie::pacs
