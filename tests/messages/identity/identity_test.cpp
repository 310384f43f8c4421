// These verdicts are part of apply(): once a level is released, a different one needs a new level.
#include "messages/identity/identity.hpp"

#include <gtest/gtest.h>

#include <sstream>

namespace vigie::identity {
namespace {

/// @param names "family/given/birth date/sex/visit".
Patient recorded(const std::string& numbers, const std::string& names,
                 const std::string& more = {}) {
  std::string payload = "vigie-sealed 1\npid=PID|1||" + numbers + '\n' + more;
  if (const auto all = patient_numbers(numbers); !all.empty())
    payload += "id.ipp=" + all[0].number + '\n';
  std::istringstream parts(names);
  for (const std::string key : {"birth_name", "given", "birth_date", "sex", "visit"}) {
    if (std::string part; std::getline(parts, part, '/'))
      payload += "id." + key + '=' + part + '\n';
  }
  return patient_of({1}, payload);
}

char verdict(Patient one, Patient other, const char* order = "") {
  one.order = other.order = order;
  EXPECT_EQ(compare(one, other), compare(other, one));
  return "OPS"[static_cast<int>(compare(one, other))];
}

const std::string helene = "LEBŒUF/Hélène/19590403/F";

TEST(Identity, FollowsTheTableOfTheManual) {
  const std::string columns[] = {
      helene,        "LEBŒUF/Helena/19590403/F", "MOREL/Hélène/19590403/F", "///",
      "INCONNU/X//", "LEBŒUF/Hélène/19590430/F", "LEBŒUF/Odile/19590403/F"};
  const struct {
    const char *numbers, *visit, *order, *verdicts;
  } rows[] = {{"71", "", "", "SPSSPPP"},        {"71", "", "A", "SSSSSPP"},
              {"71", "V1", "", "SPSSSPP"},      {"71", "V2", "", "SPSSOPP"},
              {"60", "", "", "SPSSPPP"},        {"259^^^^INS", "", "", "SPSSPPP"},
              {"", "V1", "", "SPSSSPP"},        {"9", "", "", "SPSPPPO"},
              {"0071", "", "", "SPSPPPO"},      {"71^^^SUD", "", "", "SPSPPPO"},
              {"71^^^^VN", "", "", "SPSPPPO"},  {"", "", "A", "SPPPPPO"},
              {"", "", "", "PPOOOOO"},          {"71~258^^^^INS", "", "", "SPPPPPP"},
              {"72^^^LABO", "", "", "PPOOOOO"}, {"72", "V1", "A", "POOOOOO"},
              {"8342", "V1", "A", "OOOOOOO"},   {"72^^^NORD~9^^^NORD", "", "", "OOOOOOO"},
              {"258^^^^INS", "", "", "OOOOOOO"}};
  const Patient known =
      recorded("71^^^NORD^PI~9^^^NORD^PI~259^^^^INS", helene + "/V1", "id.former=60\n");
  for (const auto& row : rows) {
    std::string verdicts;
    for (const std::string& names : columns)
      verdicts += verdict(known, recorded(row.numbers, names + '/' + row.visit), row.order);
    EXPECT_EQ(verdicts, row.verdicts) << row.numbers << ' ' << row.visit << ' ' << row.order;
  }
  Patient elsewhere = known;
  elsewhere.hospital = {2};
  EXPECT_EQ(verdict(known, elsewhere, "A"), 'O');
}

TEST(Identity, AnAccountNumberProvesNothingAboutAVisitExceptAtLevelEleven) {
  const auto with_account = [](const std::string& number, const std::string& account) {
    return recorded(number + "^^^NORD^PI^" + std::string(15, '|') + account,
                    "INCONNU/X///" + account);
  };
  const Patient visiting = recorded("71", "INCONNU/X///V1");
  EXPECT_EQ(verdict(visiting, with_account("71", "S1")), 'P');
  EXPECT_EQ(verdict(visiting, with_account("71", "V1")), 'P');
  EXPECT_EQ(verdict(visiting, with_account("", "V1")), 'P');
  EXPECT_EQ(verdict(with_account("71", "S1"), with_account("71", "S1")), 'S');
  EXPECT_EQ(verdict(with_account("71", "S1"), with_account("71", "S2")), 'O');
  EXPECT_EQ(compare_at_level_11(visiting, with_account("71", "S1")), Match::other);
}

TEST(Identity, NamesakesShareHazardsUnlessTheirHospitalOrQualifiedInsDiffers) {
  const Patient known = recorded("71^^^NORD", helene, "id.ins=259\n");
  Patient namesake = recorded("8342^^^NORD", helene);
  EXPECT_EQ(compare_for_hazards(known, namesake), Match::possibly);
  EXPECT_EQ(compare_for_hazards(known, recorded("8342^^^NORD", helene, "id.ins=258\n")),
            Match::other);
  namesake.hospital = {2};
  EXPECT_EQ(compare_for_hazards(known, namesake), Match::other);
}

TEST(Identity, RecognisesTheNamesThatScannersWrite) {
  for (const char* names :
       {"LEBOEUF/HELENE", "LEBOEUF HELENE", "LEBOEUF/H/1959", "LEB?UF/H?l?ne/19590403/O",
        "LEBOEUF/HÃ©lÃ¨ne", "LEBOEUF/H\uFFFDl\uFFFDne", "LEBOEUF/He\u0301le\u0300ne",
        "LEBOEUF/HELEN", "HELENE/LEBOEUF", "LE BOEUF/HELENE MARIE", "山田/花子/19590403",
        "LEBOEUF/H\xE9l\xE8ne"}) {
    EXPECT_EQ(verdict(recorded("71^^^NORD^PI", helene), recorded("71", names)), 'S') << names;
  }
}

TEST(Identity, APhonedNameMayBeSpeltByEarOrLackTheGivenName) {
  const auto by_name = [](const std::string& spoken, const std::string& written) {
    return verdict(recorded("", spoken + "/19590403"), recorded("71", written + "/19590403"));
  };
  for (const auto& pair : {std::pair{"REY/Sara", "REY/Sarah"},
                           {"REY/Erik", "REY/Éric"},
                           {"REY/Yan", "REY/Yann"},
                           {"REI/Léa", "REY/Léa"},
                           {"REY/", "REY/Léa"}})
    EXPECT_EQ(by_name(pair.first, pair.second), 'P') << pair.first;
  EXPECT_EQ(by_name("REY/Léo", "REY/Léa"), 'O');
}

TEST(Identity, TwinsAndTheirMotherAreNotTheSameUnderOneNumber) {
  for (const auto& pair : {std::pair{"Bébé A/20260313", "Bébé B/20260313"},
                           {"Amira/20260313/F", "Amina/20260313/F"},
                           {"Jumeau1/20260313", "Jumeau2/20260313"},
                           {"Louis/20260313/M", "Louise/20260313/F"},
                           {"Julie/19950101", "Julie/20260313"}}) {
    const std::string family = "MARTY/";
    EXPECT_EQ(verdict(recorded("9", family + pair.first), recorded("9", family + pair.second)), 'P')
        << pair.first;
  }
}

TEST(Identity, AFormerPlaceholderFitsOnlyItsOwnOrderOrStay) {
  const Patient named =
      recorded("71", helene + "/V1", "id.former=0\nid.former_names=INCONNU^^X^19000101^^^\n");
  EXPECT_EQ(verdict(named, recorded("0", "INCONNU/X/19000101"), "A"), 'S');
  EXPECT_EQ(verdict(named, recorded("0", "INCONNU/X/19000101//V1")), 'S');
  EXPECT_EQ(verdict(named, recorded("0", "INCONNU/X/19000101")), 'P');
  EXPECT_EQ(verdict(named, recorded("0", "INCONNU/X/19000101//V2")), 'O');
  EXPECT_EQ(verdict(named, recorded("0", "")), 'P');
  EXPECT_EQ(verdict(named, recorded("0", "ROUX/Noé///V1"), "A"), 'P');
}

TEST(Identity, SomePlaceholdersAreRealNamesWithARealBirthDate) {
  EXPECT_TRUE(has_real_name(recorded("", "SANS/Odile/19590403").who));
  for (const char* names : {"DOE/Jane/19600101", "SANS/NOM/19590403", "PATIENT/12"})
    EXPECT_FALSE(has_real_name(recorded("", names).who)) << names;
}

TEST(Identity, KeepsTheFirstAndTheLatestFormerNames) {
  std::string list;
  for (const char* name : {"A", "B", "C", "D", "E~", "D", "Leboeuf"})
    add_former_name(list, recorded("", name).who, recorded("", helene).who);
  EXPECT_EQ(list, "A^^^^^^~C^^^^^^~D^^^^^^~E ^^^^^^");
}

}  // namespace
}  // namespace vigie::identity
