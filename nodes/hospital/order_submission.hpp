// Sends the orders of a client (the board's form, `vigie submit`) so that none overwrites an open
// exam with the same order number.
//
// A new order is a Submit that the room refuses if its number is taken. A repeated order is merged
// into the stored one and sent as an Amend that the room refuses if the payload has changed since
// the lookup. After such a refusal the lookup is repeated. A failed lookup therefore never holds up
// a new order, and never erases an allergy.
//
// The class does no I/O: the caller carries out next() and passes the result back.
#pragma once

#include <cstddef>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "messages/types/command.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/wire.hpp"

namespace vigie::hospital {

class OrderSubmission {
 public:
  struct Lookup {
    QueryKind kind;
    std::string argument;
  };
  struct Finished {
    std::vector<Answer> answers;  ///< one for each request, in order
  };
  using Step = std::variant<Lookup, Command, Finished>;

  /// @param now For comparing the orders' timestamps, which are mainland France's if without zone.
  OrderSubmission(Submit submit, std::shared_ptr<const Directory> directory, UtcTime now);

  const Step& next() const { return next_; }
  /// After a Lookup. @param code Any error, if the query got no reply.
  void on_reply(Errc code, std::string_view json);
  /// After a Command.
  void on_answer(const Answer& answer);

 private:
  /// The `exam` query by order number returns any hospital's exam with that number. If it is
  /// another order, the list of all those exams names the right one.
  enum class Search { by_order_number, in_list, by_exam_number };
  struct Item {
    Request request;
    std::optional<Exam> stored = {};  ///< its open exam, as found in this round
    std::optional<Answer> answer = {};
  };
  struct Planned {
    Command command;
    std::vector<std::size_t> items;
  };

  void begin_round();
  void look_up_from(std::size_t item);
  void search(Search how, std::string argument);
  void plan();
  void send_next();
  bool needs_new_lookup(const Planned& sent, const Answer& answer) const;
  void finish(const Answer& for_unanswered);

  std::shared_ptr<const Directory> directory_;
  UtcTime now_;
  std::string message_id_;
  std::vector<Item> items_;
  int round_ = 0;
  std::size_t searching_ = 0;  ///< the item of the Lookup under way
  Search search_ = Search::by_order_number;
  std::deque<Planned> planned_;  ///< the first is under way
  Step next_;
};

}  // namespace vigie::hospital
