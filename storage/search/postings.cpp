#include "storage/search/postings.hpp"

#include <rocksdb/db.h>

#include <map>
#include <memory>
#include <vector>

#include "storage/search/index_keys.hpp"
#include "storage/wal/rocks_status.hpp"

namespace vigie::storage {
namespace {

/// The union of the postings of one clause's terms. Positions are in their encoded form.
class ClausePostings {
 public:
  ClausePostings(rocksdb::DB& db, const search::Clause& clause)
      : iterator_(db.NewIterator(rocksdb::ReadOptions{})) {
    for (const search::Term& term : clause.terms) {
      if (clause.is_prefix) {
        add_terms_starting_with(term);
      } else {
        heads_.emplace(std::string{}, index_key::postings(term));
      }
    }
  }

  /// The first position at or after `target`; nullptr: there is none. Targets must not decrease.
  const std::string* advance_to(const std::string& target) {
    while (!heads_.empty() && heads_.begin()->first < target && status_.ok()) {
      auto head = heads_.extract(heads_.begin());
      if (!seek(head.mapped() + target, head.mapped())) continue;
      head.key() = key().substr(head.mapped().size());
      heads_.insert(std::move(head));
    }
    return heads_.empty() || !status_.ok() ? nullptr : &heads_.begin()->first;
  }
  const rocksdb::Status& status() const { return status_; }

 private:
  std::string_view key() const { return iterator_->key().ToStringView(); }

  /// Moves to the first key at or after `from`. True if that key starts with `prefix`.
  bool seek(const std::string& from, std::string_view prefix) {
    // In a dense intersection the key is one of the next few, and a step costs less than a seek.
    bool is_reached = false;
    for (int steps = 0; steps < 4 && iterator_->Valid() && key() < from; ++steps) {
      iterator_->Next();
      is_reached = iterator_->Valid() && key() >= from;
    }
    if (!is_reached) iterator_->Seek(from);
    if (status_.ok()) status_ = iterator_->status();
    return iterator_->Valid() && key().starts_with(prefix);
  }

  void add_terms_starting_with(const search::Term& start) {
    std::string prefix = index_key::postings(start);
    prefix.pop_back();
    for (std::string from = prefix; seek(from, prefix); from.back() = '\1') {
      from = key().substr(0, key().size() - index_key::position_bytes);
      heads_.emplace(key().substr(from.size()), from);
    }
  }

  std::unique_ptr<rocksdb::Iterator> iterator_;
  /// For each term that has postings left: its next position, and what its keys start with.
  std::multimap<std::string, std::string> heads_;
  rocksdb::Status status_;
};

}  // namespace

Result<void> intersect(rocksdb::DB& db, const search::Selection& selection,
                       const std::function<bool(ExamId)>& visit) {
  std::vector<ClausePostings> clauses;
  for (const search::Clause& clause : selection.clauses) clauses.emplace_back(db, clause);
  if (clauses.empty()) clauses.emplace_back(db, search::Clause{{search::Term{}}});
  const std::string last = index_key::position({selection.from, {}});
  // A position followed by a zero byte sorts right after that position.
  std::string target = (selection.below ? index_key::position(*selection.below) : "") + '\0';
  std::size_t agreeing = 0;
  for (std::size_t turn = 0;; ++turn) {
    ClausePostings& clause = clauses[turn % clauses.size()];
    const std::string* found = clause.advance_to(target);
    if (!found || *found > last) return to_result(clause.status());
    agreeing = *found == target ? agreeing + 1 : 1;
    target = *found;
    if (agreeing < clauses.size()) continue;
    if (!visit(index_key::exam_in(target))) return {};
    target += '\0';
  }
}

}  // namespace vigie::storage
