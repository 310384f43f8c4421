#include "nodes/audit/search.hpp"

#include <algorithm>
#include <utility>

#include "messages/support/text.hpp"

namespace vigie::audit {
namespace {

std::optional<std::vector<std::uint64_t>> numbers_in(const std::string& text) {
  std::vector<std::uint64_t> numbers;
  if (text.empty()) return numbers;
  for (const std::string& part : support::split(text, ".-")) {
    const auto number = number_in(part);
    if (!number) return std::nullopt;
    numbers.push_back(*number);
  }
  return numbers.empty() ? std::nullopt : std::optional(numbers);
}

}  // namespace

void sort_newest_first(std::vector<FoundLine>& lines) {
  std::ranges::stable_sort(lines, std::greater{}, &FoundLine::time);
}

Search::Search(PageRequest filters, const std::vector<SiteId>& sites, LineFilter is_wanted)
    : filters_(std::move(filters)), is_wanted_(std::move(is_wanted)) {
  for (const SiteId site : sites) listing_[site];
  if (!filters_.order.empty()) by_order_ = listing_;
}

/// "SITE.FILE.OFFSET.LINE" for each centre that may have more lines, joined by '-'.
std::string Search::text_of(const Pass& pass) {
  std::vector<std::string> centres;
  for (const auto& [site, reader] : pass) {
    if (reader.is_at_end && reader.lines.empty()) continue;
    const Position& at = reader.lines.empty() ? reader.unread : reader.lines.front().first;
    centres.push_back(std::to_string(site.value) + '.' + std::to_string(at.cursor.file) + '.' +
                      std::to_string(at.cursor.offset) + '.' + std::to_string(at.line));
  }
  return support::join(centres, "-");
}

bool Search::resume(Pass& pass, const std::string& text) {
  const auto numbers = numbers_in(text);
  if (!numbers || numbers->size() % 4 != 0) return false;
  const Pass known = std::exchange(pass, {});
  for (auto at = numbers->begin(); at != numbers->end(); at += 4) {
    const SiteId site{static_cast<SiteId::rep>(at[0])};
    if (site.value != at[0]) return false;
    if (known.contains(site)) pass[site].unread = {{at[1], at[2]}, at[3]};
  }
  return true;
}

/// "[n]LISTING[_BY-ORDER_EXAMS]", where n is for newest first.
std::string Search::bookmark() const {
  std::string text = (is_newest_first() ? "n" : "") + text_of(listing_);
  if (filters_.order.empty()) return text;
  std::vector<std::string> exams;
  for (const ExamId exam : exams_) exams.push_back(std::to_string(exam.value));
  return text + '_' + text_of(by_order_) + '_' + support::join(exams, ".");
}

bool Search::resume(const std::string& text) {
  filters_.newest_first = text.starts_with('n');
  const std::size_t start = is_newest_first() ? 1 : 0;
  const std::size_t first = text.find('_'), last = text.rfind('_');
  if (first == last) return resume(listing_, text.substr(start));
  const auto exams = numbers_in(text.substr(last + 1));
  if (!exams || filters_.order.empty()) return false;
  for (const std::uint64_t exam : *exams) note_exam(ExamId{exam});
  return resume(listing_, text.substr(start, first - start)) &&
         resume(by_order_, text.substr(first + 1, last - first - 1));
}

bool Search::needs_page(SiteId site, const Reader& reader) const {
  return reader.lines.empty() && !reader.is_at_end && !failures_.contains(site);
}

std::optional<PageRequest> Search::request(SiteId site) const {
  const auto at = pass().find(site);
  if (at == pass().end() || !needs_page(site, at->second)) return std::nullopt;
  PageRequest request = filters_;
  if (is_by_order()) {  // anybody's line, of any time, can name one of its exams
    request = {
        .order = filters_.order, .hospital = filters_.hospital, .newest_first = is_newest_first()};
  } else if (!exams_.empty()) {
    request.exams = exams_;
    request.order.clear();
  }
  request.cursor = at->second.unread.cursor;
  return request;
}

void Search::take(SiteId site, const Result<Page>& page) {
  Reader& reader = pass().at(site);
  if (!page) {
    failures_.emplace(site, page.error());
  } else if (!page->is_last && cursor_after(*page) == reader.unread.cursor) {
    failures_.emplace(site, Error{Errc::malformed, "its pages do not advance"});
  } else {
    take_lines(site, reader, *page);
  }
  end_first_pass_if_done();
}

void Search::take_lines(SiteId site, Reader& reader, const Page& page) {
  Position& unread = reader.unread;
  for (auto i = is_newest_first() ? 0 : std::exchange(unread.line, 0); i < page.lines.size(); ++i) {
    const auto line = parse_line(page.lines[i]);
    if (!line || (unread.line != 0 && line->sequence > unread.line)) continue;
    unread.line = 0;
    if (is_by_order()) note_exam(line->exam);
    if (!is_given(*line)) continue;
    reader.lines.emplace_back(Position{unread.cursor, is_newest_first() ? line->sequence : i},
                              FoundLine{site, std::string(line->time), page.lines[i]});
  }
  unread.cursor = cursor_after(page);
  reader.is_at_end = page.is_last;
  if (is_newest_first() && !page.first_time.empty()) reader.unread_until = page.first_time;
  if (page.damaged > 0) damaged_.insert(site);
}

void Search::note_exam(ExamId exam) {
  if (!exam || std::ranges::contains(exams_, exam)) return;
  is_too_broad_ = exams_.size() == PageRequest::exams_max;
  if (!is_too_broad_) exams_.push_back(exam);
}

bool Search::is_given(const Line& line) const {
  if (is_wanted_ && !is_wanted_(line)) return false;
  if (filters_.order.empty()) return true;
  const bool is_of_first_pass = is_newest_first() && LineMatcher(filters_).matches(line);
  return is_of_first_pass == is_by_order();
}

void Search::end_first_pass_if_done() {
  if (!is_by_order() || !is_done()) return;
  by_order_.clear();
  if (is_newest_first() && exams_.empty()) listing_.clear();
}

const FoundLine* Search::front() const {
  const FoundLine* first = nullptr;
  std::string_view unread_until;
  for (const auto& [site, reader] : pass()) {
    if (needs_page(site, reader))
      unread_until = std::max<std::string_view>(unread_until, reader.unread_until);
    if (reader.lines.empty()) continue;
    const FoundLine& line = reader.lines.front().second;
    if (!first || (is_newest_first() ? line.time > first->time : line.time < first->time))
      first = &line;
  }
  return first && first->time > unread_until ? first : nullptr;
}

FoundLine Search::pop() {
  const FoundLine* first = front();
  VIGIE_ASSERT(first != nullptr);
  FoundLine line = *first;
  pass().at(line.site).lines.pop_front();
  end_first_pass_if_done();
  return line;
}

bool Search::is_done() const {
  return std::ranges::all_of(pass(), [this](const auto& one) {
    return one.second.lines.empty() && !needs_page(one.first, one.second);
  });
}

std::optional<Error> Search::error(SiteId site) const {
  if (const auto at = failures_.find(site); at != failures_.end()) return at->second;
  if (!damaged_.contains(site)) return std::nullopt;
  return Error{Errc::corrupt, "some of its lines are damaged: run `vigie audit verify`"};
}

}  // namespace vigie::audit
