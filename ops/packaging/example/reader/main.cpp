// A reading client. It prints each request, and signs the line that you type.
//   reader CLIENT.toml
#include "nodes/client/reader.hpp"

#include <iostream>

using vigie::client::Outcome;

static bool dictate(const vigie::ExamCard& request, std::string& text) {
  std::cout << request.placer_order << ' ' << request.procedure;
  if (request.side != vigie::Side::none) std::cout << ", side " << name_of(request.side);
  for (const char* key :
       {"id.usual_name", "id.birth_name", "id.given", "ctx.question", "ctx.allergy"}) {
    for (const auto& value : vigie::client::payload_values(request, key))
      std::cout << "\n  " << key << ": " << value;
  }
  std::cout << "\nReport: " << std::flush;
  return static_cast<bool>(std::getline(std::cin, text));
}

static int fail(const vigie::Error& error) {
  std::cerr << error.what << '\n';
  return 1;
}

int main(int argc, char** argv) {
  auto reader = vigie::client::Reader::open(argc == 2 ? argv[1] : "client.toml");
  if (!reader) return fail(reader.error());
  for (std::string text;;) {
    auto exam = reader->next_offer();  // first, the exam held before a restart
    if (!exam) return fail(exam.error());
    if (exam->accept().kind != Outcome::done) continue;
    while (exam->is_open()) {
      if (!dictate(exam->request(), text)) return 0;
      const Outcome outcome = exam->sign(text);
      std::cout << (outcome.kind == Outcome::done ? "Signed. " : "") << outcome.message
                << std::endl;
      if (outcome.kind == Outcome::changed) exam->acknowledge(outcome);
      if (outcome.kind == Outcome::awaits_review) exam->wait_for_review();
    }
  }
}
