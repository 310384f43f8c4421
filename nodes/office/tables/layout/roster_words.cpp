#include "nodes/office/tables/layout/roster_words.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <string_view>
#include <utility>

namespace vigie::tables {
namespace {

/// Folded; a plural in -s is found too.
constexpr std::pair<Term, std::string_view> roster_terms[] = {
    {Term::night, "nuit|night|nocturne|overnight"},
    {Term::daytime, "jour|journee|day|daytime"},
    {Term::evening, "soir|soiree|evening|debut de nuit"},
    {Term::deep_night, "nuit profonde|deep night|fin de nuit"},
    {Term::whole_day, "24h|24 h|h24|24 heures|24 hours"},
    {Term::vague_hours, "matin|matinee|midi|minuit|morning|afternoon|demi|partie|moitie|half"},
    {Term::weekend, "we|w e|week end|weekend"},
    {Term::week, "semaine|sem|s|week"},
    {Term::utc, "utc|gmt"},
    {Term::guard,
     "garde|guard|shift|roster|rota|ligne|line|poste|renfort|on call|pdses|permanence"},
    {Term::reader,
     "nom|name|radiologue|teleradiologue|lecteur|medecin|praticien|docteur|reader|radiologist|"
     "doctor"},
    {Term::absence,
     "conge|absence|absent|absente|indisponibilite|indisponible|indispo|disponibilite|"
     "disponible|dispo|repos|recup|recuperation|rtt|vacances|formation|congres|maladie|souhait|"
     "voeux|"
     "desiderata|annule|annulee|annulation|leave|holidays|off|unavailable|unavailability|"
     "availability|"
     "wishes|contrainte|empechement|ne pouvant|ne peut|cancelled|pas de garde"},
    {Term::old_version,
     "ancien|ancienne|old|brouillon|draft|copie|copy|archive|obsolete|modele|template|sauvegarde|"
     "backup"},
    {Term::total,
     "total|totaux|nombre|nb|nbre|recap|recapitulatif|compteur|decompte|bilan|count|summary"},
    {Term::other_subject,
     "remarque|commentaire|observation|note|comment|remark|remplace|remplacant|"
     "suppleant|echange|valide|saisi|regulateur|regulation|regulator|chef|cadre|manipulateur|manip|"
     "secretaire|responsable|contact|tel|telephone|phone"},
    {Term::neutral,
     "de|du|d|le|la|l|au|a|b|c|et|en|pour|n|e|er|ere|eme|of|the|and|for|from|to|planning|"
     "tableau|liste|calendrier|schedule|demande|centre|center|site|date|mois|month|annee|"
     "trimestre|t|periode|period|feuil|feuille|sheet|page|sous|jour ferie|jours "
     "ferie|ferie|horaire|"
     "teleradiologie|radiologie|imagerie|senior|junior|titulaire|premier|premiere|second|seconde|"
     "deuxieme|vacances de|vacances d|vacances "
     "scolaire|neuro|neuroradiologie|pediatrie|pediatrique|general|generale|scanner|tdm|irm|"
     "urgence"}};

constexpr std::string_view unfilled_texts =
    "a pourvoir|poste a pourvoir|non pourvu|non pourvue|vacant|vacante|poste vacant|a definir|"
    "a determiner|a confirmer|a completer|a attribuer|non attribue|en attente|libre|personne|aucun|"
    "neant|ferme|ferie|pas de garde|n a|x|xx|xxx|0|tbd|tbc|unfilled|open|none|nobody|closed";

std::optional<Term> term_named(std::string_view words) {
  static const auto terms = [] {
    std::map<std::string, Term, std::less<>> all;
    for (const auto& [term, list] : roster_terms) {
      for (const std::string& one : split(list, "|")) all.insert({{one, term}, {one + 's', term}});
    }
    return all;
  }();
  const auto found = terms.find(words);
  return found == terms.end() ? std::nullopt : std::optional(found->second);
}

class LabelParser {
 public:
  LabelParser(std::string text, const NameIndex& centres) : centres_(centres) {
    label_.hours = take_hours(text);
    const std::string plain = folded(text);
    const bool is_blank = text.find_first_not_of("-–—?/._ ") == std::string::npos;
    if (label_.hours.empty() && (is_blank || is_listed(plain, unfilled_texts))) {
      label_.terms.insert(Term::unfilled);
    }
    words_ = split(plain, " ");
  }

  Label parse() {
    while (at_ < words_.size()) {
      // What follows is the date of an edition, not that of the roster.
      is_edition_ |= is_listed(
          words_[at_], "mis|mise|maj|version|edite|imprime|modifie|fait|valide|updated|printed");
      if (words_[at_] == "le" && number(at_ + 1)) {  // "Lyon, le 15 décembre"
        is_edition_ = true;
        label_.unknown_words.push_back(words_[at_]);
      }
      if (!take_date() && !take_phrase()) take_word();
    }
    return std::move(label_);
  }

 private:
  /// 0: that word is not a number.
  int number(std::size_t at) const {
    if (at >= words_.size() || words_[at].size() > 4) return 0;
    const std::string& word = words_[at];
    return word == "1er" || word.find_first_not_of("0123456789") == std::string::npos
               ? std::stoi(word)
               : 0;
  }
  bool is_year(std::size_t at) const { return number(at) >= 2000 && number(at) < 2100; }
  bool follows(std::string_view any_of) const {
    return at_ > 0 && is_listed(words_[at_ - 1], any_of);
  }

  bool take_date() {
    const int value = number(at_);
    int month = month_named(words_[at_]);
    if (!value && !month) return false;
    if (is_edition_) return ++at_, true;
    if (is_year(at_) && is_year(at_ + 1)) {
      ++at_;  // "2026-2027" states neither
    } else if (is_year(at_)) {
      if (!label_.year) label_.year = value - int{label_.last_month < label_.month};
    } else if (value && value <= 31 && follows("du|from|of") && !label_.month) {
      label_.day = value;
    } else if (value && value < label_.day && follows("au|to") && !label_.month) {
      begins_month_before_ = true;  // "du 29 au 4 avril"
    } else if (value && value <= 12 && !follows("semaine|sem|s|week|trimestre|ligne") &&
               (is_year(at_ + 1) || is_year(at_ - 1) || (label_.day && number(at_ - 1)))) {
      month = value;
    } else if (value > 24 && value < 38 && words_.size() == 2 && label_.month) {
      label_.year = 2000 + value;  // "janv.-27"
    } else if (value && number(at_ - 1) && !label_.month) {
      label_.terms.insert(Term::vague_hours);  // "8-20"
    }
    if (month) label_.last_month = month;
    if (month && !label_.month) label_.month = begins_month_before_ ? (month + 10) % 12 + 1 : month;
    const bool is_whole_day = value == 24 && take_phrase();
    if (!is_whole_day) ++at_;
    return true;
  }

  /// The longest run of words that is a term or a centre.
  bool take_phrase() {
    for (std::size_t end = std::min(at_ + 6, words_.size()); end > at_; --end) {
      std::string phrase = words_[at_];
      for (std::size_t i = at_ + 1; i < end; ++i) phrase += ' ' + words_[i];
      const auto term = term_named(phrase);
      const auto& centres = centres_.matches(phrase);
      const bool is_preposition = phrase == "par" && at_ > 0 && end < words_.size();  // not a code
      if (!term && (centres.empty() || is_preposition)) continue;
      if (!term) {
        for (const std::uint32_t id : centres)
          label_.centres.insert({static_cast<SiteId::rep>(id)});
      } else if (!is_edition_ || *term != Term::daytime) {
        add(*term, phrase);
      }
      return at_ = end, true;
    }
    return false;
  }

  /// "Gardes des vacances" and "Merci de poser vos congés" are not lists of absences.
  void add(Term term, const std::string& phrase) {
    const bool is_aside = follows("hors|sauf|sans") || label_.unknown_words.size() > 1 ||
                          (label_.has(Term::guard) && !phrase.starts_with("annul"));
    if (term == Term::absence && is_aside) return label_.unknown_words.push_back(phrase);
    if (term != Term::utc || !number(at_ + 1)) label_.terms.insert(term);  // "UTC+1" is local time
  }

  void take_word() {
    const std::string& word = words_[at_++];
    std::string letters = word;
    std::erase_if(letters, [](char c) { return c >= '0' && c <= '9'; });
    if (const auto term =
            letters == "h" || word == "00" ? Term::vague_hours : term_named(letters)) {
      label_.terms.insert(*term);
    } else if (!letters.empty()) {
      label_.unknown_words.push_back(word);
    }
  }

  const NameIndex& centres_;
  std::vector<std::string> words_;
  std::size_t at_ = 0;
  bool is_edition_ = false;
  bool begins_month_before_ = false;
  Label label_;
};

/// A longer text is a remark.
constexpr std::size_t label_bytes_max = 300;

}  // namespace

void Label::complete_from(const Label& outer) {
  if (centres.empty()) centres = outer.centres;
  const bool had_hours = has_hours();
  const bool is_overnight = outer.hours.size() == 1 && outer.hours[0].until < outer.hours[0].from;
  const bool is_same_part = std::ranges::all_of(terms, [&](Term one) {
    return one > Term::vague_hours || outer.has(one) || (one == Term::night && is_overnight);
  });
  if (hours.empty() && is_same_part) hours = outer.hours;
  for (const Term term : outer.terms) {
    if (!had_hours || term > Term::vague_hours) terms.insert(term);
  }
}

const Label& RosterWords::label(const std::string& text) {
  const auto [at, is_new] = labels_.try_emplace(text);
  if (is_new)
    at->second = LabelParser(text.size() > label_bytes_max ? excerpt(text) : text, centres).parse();
  return at->second;
}

bool RosterWords::has_reader(const Source& source) {
  if (!source || source.cell->number || source.text().size() > label_bytes_max) return false;
  const auto [at, is_new] = has_reader_.try_emplace(source.text());
  if (is_new) {
    at->second = std::ranges::any_of(readers.names_in(*source.cell), [&](const NamedReader& one) {
      return !readers.meant_by(one.name).empty();
    });
  }
  return at->second;
}

bool RosterWords::is_surely_reader(const Source& source) {
  return has_reader(source) &&
         (!label(source.text()).is_understood() || !readers.matches(source.text()).empty());
}

const WrittenDay& RosterWords::day(const Source& source) {
  const auto [at, is_new] = days_.try_emplace(source.text());
  if (is_new) at->second = written_day_in(*source.cell);
  return at->second;
}

}  // namespace vigie::tables
