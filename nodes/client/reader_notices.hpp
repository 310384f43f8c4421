// What a Reader has yet to tell its caller: the library's own notices, then the room's events.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <string>

#include "nodes/client/reader.hpp"
#include "nodes/client/signed_texts.hpp"

namespace vigie::presentation {
class EventAlerts;
}

namespace vigie::client {

inline constexpr const char* only_on_workstation =
    "no centre answers, so the text is only on this workstation; phone the hospital";

class ReaderNotices {
 public:
  /// Starts with the notices that an earlier run did not fetch.
  ReaderNotices(const SignedTexts& texts, PersonId person);
  ~ReaderNotices();

  void add_event(const Event& event);
  void add_queued(const Command& text);
  void add_answer(const Command& text, const Answer& answer);
  /// Asks the node once a minute, because the key may have been extended.
  void watch_key(Client& client);
  void learn_number(ExamId exam, const std::string& number);

  bool is_empty() const { return own_.empty() && events_.empty(); }
  Notice take();

 private:
  std::string number_of(ExamId exam) const;
  void add(std::string kind, std::string alert, std::string said, const Command* text);

  const SignedTexts& texts_;
  std::unique_ptr<presentation::EventAlerts> alerts_;
  std::deque<Notice> own_, events_;
  std::map<SiteId, std::string> prefixes_;  ///< of exam numbers
  std::string key_warning_;
  std::optional<BootTime> key_due_ = BootTime{};  ///< none while the query is under way
};

}  // namespace vigie::client
