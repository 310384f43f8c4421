// Builds one report from the texts of a split exam's readers (T59).
//
// Each version stores the whole text, so that every client, feed and search has all regions.
// Exam::regions has each author's current text, so that a correction by one cannot drop another's.
#include <algorithm>
#include <array>
#include <utility>

#include "actors/core/room/replay/level_12.hpp"
#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/children.hpp"
#include "actors/core/room/rules/late_reports.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/recalls.hpp"
#include "actors/core/room/rules/shared_readings.hpp"
#include "messages/types/node/region_headings.hpp"

namespace vigie::room {
namespace {

constexpr std::string_view addendum_line = "\n\nADDENDUM\n";
constexpr std::string_view discarded_text_notice =
    "Non couvert par ce compte rendu, hormis l'addendum qui suit.";

/// Two readings of one region, such as two limbs, are numbered.
std::string title_of(const Exam& exam, const RegionText& one) {
  if (!one.reading) return std::string(other_regions_title);
  const auto earlier =
      std::ranges::count(exam.regions.data(), &one, one.region, &RegionText::region);
  return region_title(one.region) + (earlier > 0 ? ' ' + std::to_string(earlier + 1) : "");
}

std::string doctor_name(const State& state, PersonId id) {
  const Person* person = state.directory().person(id);
  if (!person) return "radiologue absent de l'annuaire (RPPS inconnu)";
  return person->name + " (RPPS " + (person->rpps.empty() ? "inconnu" : person->rpps) + ')';
}

std::string region_section(const State& state, const Exam& exam, const RegionText& region) {
  std::string heading = title_of(exam, region) + std::string(region_reader_label) +
                        doctor_name(state, region.text.author);
  if (region.edited_by) heading += " - RELECTURE : " + doctor_name(state, region.edited_by);
  if (region.text.kind == ReportKind::preliminary) heading += provisional_region_label;
  if (replay::is_outdated_region(state, exam, region)) heading += outdated_region_label;
  return heading + '\n' + std::string(without_blank_ends(region.text.text));
}

std::vector<const Exam*> region_readings(const State& state, const Exam& exam) {
  std::vector<const Exam*> readings;
  for (const ExamId id : exam.children) {
    const Exam* child = state.exams().find(id);
    if (child && child->purpose == Purpose::region && !is_ended_unread(child->state))
      readings.push_back(child);
  }
  return readings;
}

/// The main text comes first, and the others in the order of their arrival.
RegionText& region_slot(Exam& exam, ExamId reading) {
  auto& all = exam.regions;
  const auto found = std::ranges::find(all, reading, &RegionText::reading);
  if (found != all.end()) return *found;
  return *all.insert(reading ? all.end() : all.begin(), RegionText{reading});
}

/// The import stores a region that was read for another patient, side or procedure as a late
/// report. A reader who finds its words still valid must copy them.
bool is_late_region(const State& state, const Exam& exam, const Report& text) {
  return std::ranges::any_of(std::array{text.id, second_id(text)}, [&](ReportId id) {
    return has_signed_text(exam, id) || state.parked().find(id);
  });
}

/// Takes in the report from before the split, and regions that were signed below level 12.
void collect_earlier_texts(const State& state, Exam& exam, ExamId except = {}) {
  if (!exam.regions.empty()) return;
  for (const Report& text : exam.reports) {
    const bool stands = is_open(exam) ? text.kind == ReportKind::preliminary && !text.settled
                                      : is_version(text.kind);
    // A local room's preliminary report can be a whole one, whose regions arrive by themselves.
    const bool is_composed =
        text.basis.is_set && is_open(exam) && region_blocks(text.text).size() > 1;
    if (!stands || is_composed) continue;
    Report& main = region_slot(exam, {}).text;
    if (text.kind == ReportKind::addendum) {
      append_addendum(main, text);
    } else {
      main = text;
    }
  }
  for (const Exam* child : region_readings(state, exam)) {
    const Report* text = answer_of(*child);
    if (!text || child->id == except || !is_open(exam)) continue;
    if (is_late_region(state, exam, *text)) continue;
    region_slot(exam, child->id) = region_text_of(state, *child, *text);
  }
}

void add_title(std::string& titles, std::string_view title) {
  (titles += titles.empty() ? "" : ", ") += title;
}

std::string regions_being_read(const State& state, const Exam& exam) {
  const RegionText* main = main_text(exam);
  const bool has_main = main && !(is_open(exam) && is_outdated(main->text, exam));
  std::string titles(has_main ? "" : other_regions_title);
  for (const Exam* child : region_readings(state, exam)) {
    if (is_open(*child) && !std::ranges::contains(exam.regions, child->id, &RegionText::reading))
      add_title(titles, region_title(child->request.region));
  }
  return titles;
}

/// T75: those whose text is outdated, and those that the main text left to a reading that ended.
std::string regions_not_covered(const State& state, const Exam& exam) {
  const RegionText* main = main_text(exam);
  Set<Region> left = main ? main->text.basis.handed_over : Set<Region>{}, covered;
  for (const RegionText& one : exam.regions) {
    if (one.reading) (is_outdated(one.text, exam) ? left : covered).add(one.region);
  }
  for (const Exam* child : region_readings(state, exam)) {
    if (is_open(*child)) covered.add(child->request.region);
  }
  const bool lacks_main = main && !is_open(exam) && is_outdated(main->text, exam);
  std::string titles(lacks_main ? other_regions_title : "");
  for (auto region = Region::head; region <= Region::whole_body;
       region = Region(std::to_underlying(region) + 1)) {
    if (left.without(covered).contains(region)) add_title(titles, region_title(region));
  }
  // One of two readings of a region, such as two limbs.
  for (const RegionText& one : exam.regions) {
    if (awaits_author(exam, one) && covered.contains(one.region))
      add_title(titles, title_of(exam, one));
  }
  return titles;
}

/// Empty if the report covers every region.
std::string notice_of_gaps(const State& state, const Exam& exam) {
  const std::string awaited = regions_being_read(state, exam),
                    lost = regions_not_covered(state, exam);
  std::string notice = awaited.empty() ? "" : std::string(incomplete_notice) + awaited + '.';
  if (lost.empty()) return notice;
  notice = notice.empty() ? std::string(incomplete_headline) : notice + ' ';
  return notice + std::string(uncovered_label) + lost + '.';
}

/// The region to which a text without a heading belongs: the author's first one that the report
/// has, or else their first outdated one.
ExamId own_reading(const Exam& exam, PersonId author) {
  for (const bool is_left_out : {false, true}) {
    for (const RegionText& one : exam.regions) {
      if (one.text.author == author && is_outdated(one.text, exam) == is_left_out)
        return one.reading;
    }
  }
  return {};
}

/// An editor that is filled from the last whole version lacks the region's addenda.
bool is_copy_of_region(const RegionText& region, std::string_view words) {
  const std::string_view current = without_blank_ends(region.text.text);
  return current == words ||
         (current.starts_with(words) && current.substr(words.size()).starts_with(addendum_line));
}

void append_paragraph(std::string& text, std::string_view more) {
  if (!text.empty() && !more.empty()) text += "\n\n";
  text += more;
}

std::string without_incomplete_notice(std::string text) {
  const std::size_t at = text.find(incomplete_notice);
  if (at == text.npos) return text;
  const std::size_t end =
      std::min(text.find_first_of(".\n", at + incomplete_notice.size()), text.size());
  return text.erase(at, end + 1 - at);
}

std::string common_findings(std::string_view one, std::string_view other) {
  std::string common;
  for (const std::string_view finding : findings_in(one)) {
    if (std::ranges::contains(findings_in(other), finding)) add_finding(common, finding);
  }
  return common;
}

void edit_region(RegionText& region, std::string_view words, const Report& by) {
  region.text.text = words;
  region.text.index = by.index;
  region.text.basis.order = by.basis.order;
  region.text.basis.images = by.basis.images;
  if (by.basis.is_set) region.text.settled = false;
  region.edited_by = by.author == region.text.author ? PersonId{} : by.author;
}

/// Applies what `text` says under the headings of other regions than `own`.
/// @return The remaining words. They include an edit that the sender may not make.
std::string distribute_blocks(Exam& exam, ExamId own, const Report& text, bool may_edit) {
  std::string words;
  std::vector<ExamId> handled = {own};
  const std::string whole = text.basis.is_set ? std::string(without_notice_line(text.text))
                                              : without_incomplete_notice(text.text);
  for (const RegionBlock& block : region_blocks(whole)) {
    const auto region = std::ranges::find_if(
        exam.regions, [&](const RegionText& one) { return title_of(exam, one) == block.title(); });
    if (region != exam.regions.end() && !std::ranges::contains(handled, region->reading)) {
      handled.push_back(region->reading);
      // A held correction must not undo a newer one by a colleague.
      if (may_edit && region->text.index > text.index) continue;
      // A correction does not inherit the mark of an outdated text, so it cannot have dropped it.
      if (may_edit && text.critical.empty() && !is_outdated(region->text, exam))
        region->text.critical.clear();
      if (block.text.empty() || is_copy_of_region(*region, block.text)) continue;
      if (may_edit) {
        edit_region(*region, block.text, text);
        region->text.critical = common_findings(region->text.critical, text.critical);
        continue;
      }
    }
    // Without its heading, a colleague's finding would stand under this author's name.
    const bool is_own =
        block.heading.empty() || (region != exam.regions.end() && region->reading == own);
    if (is_own || !text.basis.is_set) {
      append_paragraph(words, block.text);
    } else {
      append_paragraph(words, std::string(quotation_mark) + std::string(block.heading) + '\n' +
                                  std::string(block.text));
    }
  }
  return words;
}

/// The mark of a whole report repeats the findings of the other regions.
std::string own_findings(const Exam& exam, const RegionText& own, std::string_view mark) {
  std::string findings;
  for (const std::string_view finding : findings_in(mark)) {
    const auto has_it = [&](const RegionText& one) {
      return std::ranges::contains(findings_in(one.text.critical), finding);
    };
    if (has_it(own) || std::ranges::none_of(exam.regions, has_it)) add_finding(findings, finding);
  }
  return findings;
}

/// Before the first version, the exam's reader replaces the main text.
void store_main_text(Exam& exam, Report text) {
  text.text = distribute_blocks(exam, {}, text, false);
  if (text.kind == ReportKind::late) text.kind = ReportKind::final_;
  RegionText& main = region_slot(exam, {});
  // The same text must not become newer than its review, unless it confirms a changed request.
  const bool is_repeat = main.text.text == text.text && main.text.critical == text.critical &&
                         is_for_same_exam(exam, main.text, text);
  // The same words do not cover a region whose reading has been cancelled since.
  if (main.text.text == text.text)
    text.basis.handed_over = text.basis.handed_over | main.text.basis.handed_over;
  if (is_repeat && main.text.index) text.index = main.text.index;
  main = {{}, Region::unknown, std::move(text)};
}

/// A correction or a countersignature can edit any region. One that it leaves out stays.
void store_edited_report(Exam& exam, const Report& text, PersonId author) {
  const ExamId reading = own_reading(exam, author);
  const std::string words = distribute_blocks(exam, reading, text, true);
  RegionText& own = region_slot(exam, reading);
  // A correction that adds to the main text may cover what that had left out.
  if (!is_open(exam) && !words.empty() && words != own.text.text) own.text.basis.handed_over = {};
  if (!words.empty()) edit_region(own, words, text);
  own.text.critical = own_findings(exam, own, text.critical);
  own.text.kind = ReportKind::final_;
  for (RegionText& region : exam.regions) {
    const bool was_in_draft = is_open(exam) && !is_outdated(region.text, exam);
    if (was_in_draft && std::exchange(region.awaits_review, false)) region.edited_by = text.author;
  }
}

/// Later versions leave out a discarded text, and must not leave out its addendum with it.
void add_to_text(const Exam& exam, RegionText& region, const Report& addendum) {
  if (region.text.settled && is_outdated(region.text, exam)) {
    edit_region(region, discarded_text_notice, addendum);
    region.text.critical.clear();
    region.awaits_review = false;
  }
  append_addendum(region.text, addendum);
}

void store_addendum(Exam& exam, Report text, PersonId author) {
  RegionText& own = region_slot(exam, own_reading(exam, author));
  text.text = distribute_blocks(exam, own.reading, text, false);
  add_to_text(exam, own, text);
  if (text.author != own.text.author) own.edited_by = text.author;
}

}  // namespace

std::string region_title(Region region) {
  constexpr std::array names = {"",       "TÊTE",   "COU",         "THORAX", "ABDOMEN ET PELVIS",
                                "RACHIS", "MEMBRE", "CORPS ENTIER"};
  return std::string(region_title_start) + names.at(static_cast<std::size_t>(region));
}

void append_addendum(Report& text, const Report& addendum) {
  text.text += std::string(addendum_line) + addendum.text;
  add_finding(text.critical, addendum.critical);
  // Together they fit no order, until a radiologist confirms them.
  OrderBasis added = addendum.basis.order;
  added.doubts = text.basis.order.doubts;
  added.modality = text.basis.order.modality;
  if (text.basis.is_set && addendum.basis.is_set && added != text.basis.order)
    text.basis.order.unknown.add(Concern::other);
}

bool is_split(const State& state, const Exam& exam) {
  if (!exam.regions.empty()) return true;
  return levels::joins_regions(state.scalars().level) && is_open(exam) &&
         !region_readings(state, exam).empty();
}

Set<Region> regions_handed_over(const State& state, const Exam& exam) {
  Set<Region> regions;
  for (const Exam* child : region_readings(state, exam)) regions.add(child->request.region);
  return regions;
}

bool awaits_author(const Exam& exam, const RegionText& region) {
  // The reader of an open exam writes a new main text, so it needs no confirmation.
  const bool is_rewritten = !region.reading && is_open(exam);
  return !is_rewritten && !region.text.settled && is_outdated(region.text, exam);
}

void discard_outdated_regions(Exam& exam) {
  for (RegionText& region : exam.regions) {
    if (!awaits_author(exam, region)) continue;
    region.text.settled = true;
    const std::string discarded = region.text.text;
    for (const Report& sent : exam.reports) {
      const bool is_its_addendum = sent.kind == ReportKind::addendum &&
                                   discarded.contains(std::string(addendum_line) + sent.text);
      if (is_its_addendum && !is_outdated(sent, exam)) add_to_text(exam, region, sent);
    }
  }
}

bool is_for_same_exam(const Exam& exam, const Report& earlier, const Report& text) {
  if (!text.basis.is_set) return !replay::has_order_changed_since(exam, earlier);
  return earlier.basis.order == text.basis.order && earlier.basis.images == text.basis.images;
}

const RegionText* main_text(const Exam& exam) {
  return exam.regions.empty() || exam.regions.front().reading ? nullptr : &exam.regions.front();
}

RegionText region_text_of(const State& state, const Exam& child, const Report& text) {
  return {child.id, child.request.region, text, {}, is_supervised(state, child, text.author)};
}

bool store_region_text(const State& state, Exam& parent, const RegionText& region) {
  collect_earlier_texts(state, parent, region.reading);
  RegionText& slot = region_slot(parent, region.reading);
  if (region.reading && slot.text.kind == ReportKind::final_ && slot.text.at >= region.text.at)
    return false;
  slot = region;
  slot.text.text = distribute_blocks(parent, region.reading, region.text, false);
  return true;
}

bool has_words(const Report& whole, const Report& part) {
  const auto as_lines = [](std::string_view text) { return '\n' + std::string(text) + '\n'; };
  const std::string stored = without_incomplete_notice(whole.text);
  const std::string wanted = without_incomplete_notice(part.text);
  std::vector<RegionBlock> unused = region_blocks(stored);
  for (const RegionBlock& block : region_blocks(wanted)) {
    if (block.text.empty()) continue;
    const auto match = std::ranges::find_if(unused, [&](const RegionBlock& one) {
      const bool is_other_region =
          !one.heading.empty() && !block.heading.empty() && one.title() != block.title();
      return !is_other_region && as_lines(one.text).find(as_lines(block.text)) != std::string::npos;
    });
    if (match == unused.end()) return false;
    unused.erase(match);  // two regions can have the same words, such as "RAS"
  }
  return true;
}

bool lacks_own_text(const State& state, const Exam& reading, const std::string& text) {
  const bool is_region = reading.purpose == Purpose::region;
  const Exam* exam = is_region ? state.exams().find(reading.parent) : &reading;
  if (!exam || !is_open(reading) || !is_split(state, *exam)) return false;
  const ExamId own = is_region ? reading.id : ExamId{};
  const std::string whole = without_incomplete_notice(text);
  return std::ranges::all_of(region_blocks(whole), [&](const RegionBlock& block) {
    return block.text.empty() || std::ranges::any_of(exam->regions, [&](const RegionText& one) {
             return one.reading != own && title_of(*exam, one) == block.title();
           });
  });
}

bool needs_region_heading(const Exam& exam, PersonId author, std::string_view correction) {
  const auto is_theirs = [&](const RegionText& one) { return one.text.author == author; };
  return std::ranges::count_if(exam.regions, is_theirs) > 1 &&
         region_blocks(correction).size() == 1;
}

bool has_replaced_region(const Exam& exam, PersonId author, std::string_view correction) {
  for (const RegionText& region : exam.regions) {
    if (region.text.author == author || region.edited_by == author) continue;
    const std::string title = title_of(exam, region);
    const std::string_view words = words_under(title, correction);
    if (words.empty() || is_copy_of_region(region, words)) continue;
    const auto had_them = [&](const Report& earlier) {
      return words_under(title, earlier.text) == words;
    };
    if (std::ranges::any_of(exam.reports, had_them)) return true;
  }
  return false;
}

Report whole_report(const State& state, const Exam& exam, Report basis) {
  basis.text = notice_of_gaps(state, exam);
  basis.critical.clear();
  if (basis.basis.is_set) basis.basis.order = current_order(exam);  // it has only texts that fit
  basis.is_recalled = false;
  const bool is_alone =
      basis.text.empty() && exam.regions.size() == 1;  // the others were cancelled
  for (const RegionText& region : exam.regions) {
    if (is_outdated(region.text, exam)) continue;
    if (basis.basis.is_set && region.text.basis.images.count > 0)
      basis.basis.images = fewer(basis.basis.images, region.text.basis.images);
    append_paragraph(basis.text, is_alone ? region.text.text : region_section(state, exam, region));
    for (const std::string_view finding : findings_in(region.text.critical))
      add_finding(basis.critical, finding);
  }
  return basis;
}

Report with_regions(const State& state, Exam& exam, Report text, PersonId drafted_by) {
  if (!is_split(state, exam) || text.kind == ReportKind::withdrawal) return text;
  collect_earlier_texts(state, exam);
  const PersonId author = drafted_by ? drafted_by : text.author;
  if (text.kind == ReportKind::addendum) {
    store_addendum(exam, text, author);
    return text;
  }
  if (text.kind == ReportKind::correction || (drafted_by && main_text(exam))) {
    store_edited_report(exam, text, author);
  } else {
    store_main_text(exam, text);
  }
  return whole_report(state, exam, std::move(text));
}

}  // namespace vigie::room
