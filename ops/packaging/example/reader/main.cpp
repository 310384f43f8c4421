// A reading client. It shows each exam, and signs the text that you type for it.
//   reader CLIENT.toml [--back]
#include <iostream>

#include "nodes/client/terminal.hpp"

static int fail(const vigie::Error& error) {
  std::cerr << error.what + '\n';
  return 1;
}

int main(int argc, char** argv) {
  auto reader = vigie::client::Reader::open(argc > 1 ? argv[1] : "client.toml");
  if (!reader) return fail(reader.error());
  vigie::client::Terminal terminal(*reader);  // prints alerts, such as "phone the hospital"
  if (argc > 2 && argv[2] == std::string("--back")) {
    if (const auto set = reader->set_mode(vigie::ReaderMode::free); !set) return fail(set.error());
  }
  while (true) {
    auto exam = terminal.next_exam();  // an unfinished exam comes again, also after a restart
    if (!exam) return terminal.is_open() ? fail(exam.error()) : 0;
    terminal.read(*exam);  // ignores lines that were pasted for another patient
  }
}
