// Mutates a text of steps, lines and fields without breaking its structure. libFuzzer's own
// mutations mostly yield HL7 that the parser refuses, which never reaches the planner.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <random>
#include <string>
#include <string_view>
#include <vector>

/// Weak, because the program that replays a corpus does not link libFuzzer.
extern "C" [[gnu::weak]] std::size_t LLVMFuzzerMutate(std::uint8_t* data, std::size_t size,
                                                      std::size_t size_max);

namespace vigie::fuzz {

inline constexpr std::string_view step_separator = "\n\n";

inline std::vector<std::string> split(std::string_view text, std::string_view separator) {
  std::vector<std::string> parts;
  for (std::size_t end = 0; end != std::string_view::npos;) {
    end = text.find(separator);
    parts.emplace_back(text.substr(0, end));
    text.remove_prefix(std::min(parts.back().size() + separator.size(), text.size()));
  }
  return parts;
}

class ScriptMutator {
 public:
  ScriptMutator(std::string script, unsigned seed) : script_(std::move(script)), random_(seed) {}

  std::string mutated() {
    if (below(20) == 0) return mutated_bytes(script_, 256);
    std::vector<std::string> steps = split(script_, step_separator);
    below(5) == 0 ? rearrange(steps, any(steps)) : mutate_step(any(steps));
    return joined(steps, step_separator);
  }

 private:
  void mutate_step(std::string& step) {
    std::vector<std::string> lines = split(step, "\n");
    below(4) == 0 ? rearrange(lines, any_line("")) : mutate_line(any(lines));
    step = joined(lines, "\n");
  }

  /// A field gets new bytes, or the value that it has in another segment of the same kind.
  void mutate_line(std::string& line) {
    std::vector<std::string> fields = split(line, "|");
    std::vector<std::string> other = split(any_line(fields.front()), "|");
    std::size_t at = below(fields.size());
    for (int tries = 0; tries < 3 && fields[at].empty(); ++tries) at = below(fields.size());
    if (below(10) == 0) at = below(48);
    if (at == 0 && fields.size() > 1) at = 1;
    fields.resize(std::max(fields.size(), at + 1));
    const bool borrows = at < other.size() && other[at] != fields[at] && below(3) > 0;
    fields[at] = borrows ? other[at] : mutated_bytes(fields[at], below(30) == 0 ? 2048 : 32);
    line = joined(fields, "|");
  }

  void rearrange(std::vector<std::string>& parts, std::string added) {
    const auto at = parts.begin() + static_cast<std::ptrdiff_t>(below(parts.size()));
    const std::size_t kind = below(4);
    if (kind == 0) return void(parts.erase(at));
    if (kind == 1) return at->swap(any(parts));
    parts.insert(at + 1, std::move(added));
  }

  static std::string mutated_bytes(std::string text, std::size_t growth_max) {
    const std::size_t size = text.size();
    text.resize(size + growth_max);
    text.resize(LLVMFuzzerMutate(reinterpret_cast<std::uint8_t*>(text.data()), size, text.size()));
    return text;
  }

  static std::string joined(const std::vector<std::string>& parts, std::string_view separator) {
    std::string text;
    for (const std::string& part : parts) text.append(part).append(separator);
    text.resize(text.size() - std::min(text.size(), separator.size()));
    return text;
  }

  std::string any_line(std::string_view prefix) {
    std::vector<std::string> lines = split(script_, "\n");
    std::erase_if(lines,
                  [&](const auto& line) { return line.empty() || !line.starts_with(prefix); });
    return lines.empty() ? std::string() : any(lines);
  }
  std::string& any(std::vector<std::string>& parts) { return parts[below(parts.size())]; }
  std::size_t below(std::size_t count) { return random_() % count; }

  std::string script_;
  std::mt19937 random_;
};

}  // namespace vigie::fuzz
