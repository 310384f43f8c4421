// People and hospitals.
#include "messages/types/node/identities.hpp"
#include "nodes/office/tables/export.hpp"
#include "nodes/office/tables/typed_values.hpp"
#include "tests/nodes/office/tables/samples.hpp"

namespace vigie::tables {
namespace {

TEST(DirectoryImport, FoundsADirectoryFromTheSamples) {
  const ImportPlan plan =
      plan_import(centres_only(), {{"p", sample("people.csv")}, {"h", sample("hospitals.csv")}},
                  into_directory);
  EXPECT_EQ(texts_of(plan.problems), Texts{});
  EXPECT_EQ(texts_of(plan.warnings), Texts{});
  ASSERT_EQ(plan.changes.size(), 10U);
  const Directory& d = plan.directory;
  EXPECT_EQ(d.version, 2U);
  EXPECT_EQ(d.establishments[0].name, "hopital-exemple-nord");
  EXPECT_EQ(d.establishments[0].doors, (std::vector<SiteId>{{1}, {3}}));
  EXPECT_EQ(d.establishments[0].calendar, CalendarId{1});
  EXPECT_EQ(d.people[1].privileges.at(0).modalities,
            (Set<Modality>::of(Modality::ct, Modality::cr, Modality::dx)));
  EXPECT_EQ(d.people[1].privileges.at(1).ages,
            (Set<AgeClass>::of(AgeClass::child, AgeClass::infant)));
  EXPECT_EQ(d.people[2].name, d.people[3].name);
  EXPECT_EQ(d.people[3].privileges.at(0).status, PrivilegeStatus::supervised);
  EXPECT_TRUE(d.people[4].is_qualified(Role::regulator, new_year_2027));
  EXPECT_EQ(d.people[5].establishment, d.establishments[0].id);
}

TEST(DirectoryImport, IssuesNoIdAgainAfterARestore) {
  Directory backup = staffed();
  backup.keys.push_back({{1}, {1}, {1}, {}});
  const auto id_at = [&](UtcTime now) {
    return imported(backup, "Name;Roles\nnew;support\n", {Subject::directory, now})
        .people.back()
        .id;
  };
  EXPECT_GT(id_at(new_year_2027 + 1_min), id_at(new_year_2027));
}

TEST(DirectoryImport, ReadsAListAsPeopleKeepIt) {
  const Directory clean =
      imported(staffed(), "Name,RPPS,Centre,Privileges\nLéa Exemple,01234567897,lyon,\"CT, MRI\"\n",
               into_directory);
  EXPECT_EQ(clean.people.back().rpps, "01234567897");
  EXPECT_EQ(plan_of(clean, "Nom;RPPS\nLéa Exemple;1,234567897E+09\n", into_directory).unchanged,
            1U);
  EXPECT_EQ(
      imported(
          staffed(),
          "Radiologues, janvier;;\r\n\r\nMODALIT\xc9S;n\xb0 rpps;Pr\xe9nom;NOM; site \r\n;;;\r\n"
          "scanner / irm;1\xa0"
          "234\xa0"
          "567\xa0"
          "897;L\xe9"
          "a;Exemple ;LYS\r\n",
          into_directory),
      clean);
}

TEST(DirectoryImport, FindsAHospitalByAFinessThatLostItsZero) {
  const std::string number = staffed().establishments[0].finess;
  ASSERT_EQ(number[0], '0');
  const ImportPlan plan =
      plan_of(staffed(), "FINESS;Tél\n" + number.substr(1) + ";400000799\n", into_directory);
  ASSERT_EQ(plan.changes.size(), 1U);
  EXPECT_EQ(plan.changes[0].detail.french, "Téléphone : 04 00 00 07 01 → 0400000799");
}

TEST(DirectoryImport, ChangesOnlyTheColumnsThatTheFileHas) {
  Directory expected = staffed();
  expected.people[3].site = SiteId{3};
  ++expected.version;
  EXPECT_EQ(imported(staffed(), "RPPS;Centre\n" + expected.people[3].rpps + ";Marseille\n",
                     into_directory),
            expected);
}

TEST(DirectoryImport, ListsAllErrorsWithRowAndColumn) {
  const std::string known = staffed().people[0].rpps;
  expect_problems(plan_of(staffed(),
                          "Nom;RPPS;Rôles;Centre;Habilitations\n"
                          "A;9,99E+10;lecteur;paris;TDM\n"
                          "B;;lecteur;lyon;\n"
                          "\n"
                          "C;99900000011;pilote;lyon;écho\n"
                          "Radiologue homonyme;;lecteur;lyon;TDM\n"
                          "D;" +
                              known +
                              ";lecteur;lyon;TDM\n"
                              "E;" +
                              known +
                              ";lecteur;lyon;TDM\n"
                              "F;;régulateur;lyon;\n"
                              "G;;support;;;trop\n",
                          into_directory),
                  {"B2: the spreadsheet has shortened", "D2: centre \"paris\" is not",
                   "B3: a reader needs an RPPS", "E3: a reader needs privileges",
                   "C5: \"pilote\" is not one of", "E5: \"écho\" is not a modality",
                   "B6: the directory has \"Radiologue homonyme\"",
                   "A7: the number 99900070014 is that of", "B8: row 7 is already",
                   "9: a regulator needs a qualification", "F10: the row has more cells"});
}

TEST(DirectoryImport, RefusesWhatIsAmbiguous) {
  const auto expect = [](const std::string& file, const Texts& problems) {
    expect_problems(plan_of(staffed(), file, into_directory), problems);
  };
  expect("Nom;Rôles\nX;support\nX;support\n", {"A2: people may share", "A3: people may share"});
  expect("Nom;Radiologue;RPPS\n", {"B1: this column means the same as column A"});
  expect("un;deux\n1;2\n", {"0: no header"});
  expect(sample("roster.csv"), {"1: this table has shifts"});
  expect("Code;FINESS\nautre;" + staffed().establishments[1].finess + '\n',
         {"A2: this FINESS number is that of hopital-exemple-sud"});
}

TEST(DirectoryImport, AWrongDigitAddsNoSecondPersonOrHospital) {
  const auto plan = [](const std::string& file) {
    return plan_of(staffed(), file, into_directory);
  };
  const std::string person = "Nom;Centre;Habilitations;RPPS\nNEURO Radiologue;lyon;TDM;";
  expect_problems(plan(person + "99900070015"),
                  {"D2: the directory has Radiologue neuro (RPPS 99900070014), and the check"});
  expect_warnings(plan(person + "01234567897"),
                  {"D2: the directory has Radiologue neuro (RPPS 99900070014), so"});
  expect_problems(plan("Hôpital;FINESS;Centres\nHôpital exemple Sud;990070022;lyon"),
                  {"B2: the directory has Hôpital exemple Sud with the FINESS number 990070021"});
  expect_problems(plan("Hôpital;FINESS\nCH de Foix;990070021"),
                  {"A2: the number 990070021 is that of"});
  expect_warnings(plan("Hôpital;Centres;Flux des comptes rendus\nCH exemple Sud;lyon;ris"),
                  {"A2: the directory has Hôpital exemple Sud"});
}

TEST(DirectoryImport, RenamesNobodySilently) {
  const auto named = [](const std::string& name, const ImportOptions& options = into_directory) {
    return plan_of(staffed(), "RPPS;Nom\n99900070014;" + name, options);
  };
  expect_problems(named("Paul Exemple"),
                  {"B2: the number 99900070014 is that of Radiologue neuro"});
  ImportOptions renaming = into_directory;
  renaming.allows_renames = true;
  expect_warnings(named("Paul Exemple", renaming),
                  {"B2: Radiologue neuro (RPPS 99900070014) is renamed"});
  EXPECT_EQ(named("Paul Exemple", renaming).directory.people[0].name, "Paul Exemple");
  expect_warnings(named("Radiologue Exemple"),
                  {"B2: Radiologue neuro (RPPS 99900070014) is renamed"});
  for (const char* part : {"NEURO", "Dr R. Neuro"}) {
    expect_warnings(named(part), {std::string("B2: \"") + part + "\" is only a part"});
    EXPECT_FALSE(named(part, renaming).has_effect());
  }
  expect_warnings(named("Radiologue NEURO"), {});
  EXPECT_EQ(named("Radiologue homonyme").changes.at(0).subject,
            "Radiologue homonyme (99900070014)");
}

TEST(DirectoryImport, RestrictionsOfDifferentModalitiesAreNeverMerged) {
  const auto plan = [](const std::string& cell) {
    return plan_of(staffed(), "RPPS;Habilitations\n99900070014;\"" + cell + '"', into_directory);
  };
  for (const std::string separator : {", ", " ; ", " / ", " + ", " et "}) {
    expect_problems(plan("TDM, adulte" + separator + "IRM, enfant"), {"B2: "});
    expect_problems(plan("adulte, TDM" + separator + "enfant, IRM"), {"B2: "});
  }
  EXPECT_EQ(plan("TDM, adulte | IRM, enfant").directory.people[0].privileges.size(), 2U);
  expect_warnings(plan("TDM / IRM, adulte, enfant, expire le 01/07/2027"), {});
}

TEST(DirectoryImport, AWrongPrivilegeGetsAnExampleThatIsAccepted) {
  const std::string row = "RPPS;Habilitations\n99900070014;";
  const sheets::Message cause =
      plan_of(staffed(), row + "TDM, IRM enfant", into_directory).problems.at(0).cause;
  const std::string english = cause.english.substr(cause.english.find("as in \"") + 6);
  const std::string french = cause.french.substr(cause.french.rfind("« ") + 3);
  for (const std::string& example : {english, french.substr(0, french.find(" »"))}) {
    EXPECT_EQ(imported(staffed(), row + example, into_directory).people[0].privileges.size(), 2U)
        << example;
  }
}

TEST(DirectoryImport, UsualSpellingsMeanWhatTheExportWrites) {
  const auto reader = [](const std::string& column, const std::string& cell) {
    return "RPPS;" + column + "\n99900070014;\"" + cell + '"';
  };
  const std::vector<Texts> cases = {
      {"Habilitations", "Scanner et IRM", "TDM, IRM"},
      {"Habilitations", "- Scanner\n- IRM\n- Radio standard\n", "TDM, IRM, CR, DX"},
      {"Habilitations", "Scanner (supervisé)", "TDM, supervisé"},
      {"Habilitations", "Scanner (adultes, supervisé) et IRM", "TDM, adulte, supervisé | IRM"},
      {"Habilitations", "TDM\nIRM, enfant", "TDM | IRM, enfant"},
      {"Habilitations", "TDM,\nIRM, enfant", "TDM / IRM / enfant"},
      {"Habilitations", "IRM jusqu'au 30/06/2027", "IRM, expire le 01/07/2027"},
      {"Rôles", "Médecin radiologue et chef de garde\nsupport",
       "lecteur, chef de\ngarde, support"}};
  for (const Texts& one : cases) {
    EXPECT_EQ(imported(staffed(), reader(one[0], one[1]), into_directory).people[0],
              imported(staffed(), reader(one[0], one[2]), into_directory).people[0])
        << one[1];
  }
  for (const char* unclear :
       {"TDM et IRM (supervisé)", "TDM/IRM enfant", "TDM sauf enfant", "TDM\nIRM\nenfant"}) {
    expect_problems(plan_of(staffed(), reader("Habilitations", unclear), into_directory), {"B2: "});
  }
}

TEST(DirectoryImport, ANewCodeKeepsThePlaceAndAnOldCodeStays) {
  const std::vector<Texts> cases = {
      {"Centre Hospitalier de Foix", "centre-hospitalier-de-foix"},
      {"Centre Hospitalier Universitaire d'Exemple", "chu-exemple"},
      {"Centre Hospitalier Intercommunal de Val-sur-Rive", "chi-val-sur-rive"},
      {"CHU de Fictiville - Hôpital Guillaume et René Untel", "chu-fictiville-rene-untel"}};
  for (const Texts& one : cases) {
    const std::string file = "Hôpital;Centres\n" + one[0] + ";Lyon et Bordeaux";
    Directory directory = imported(staffed(), file, into_directory);
    EXPECT_EQ(std::exchange(directory.establishments.back().name, "older-code"), one[1]);
    EXPECT_EQ(imported(directory, file, into_directory), directory);
  }
}

TEST(DirectoryImport, ANamesakeAtAnotherHospitalIsNoticed) {
  const std::string file = "Nom;Rôles;Hôpital;Parti\nLéa Exemple;manip radio;hopital-exemple-";
  const Directory directory = imported(staffed(), file + "nord", into_directory);
  expect_warnings(plan_of(directory, file + "sud", into_directory), {"A2: the directory has Léa"});
  expect_problems(plan_of(directory, file + "sud;oui", into_directory),
                  {"A2: the directory has Léa"});
}

TEST(DirectoryImport, APersonMarkedAsLeftIsRetired) {
  Directory before = staffed();
  before.roster.push_back(
      {.person = {1}, .site = {1}, .from = new_year_2027 - 6_h, .until = new_year_2027 + 7_h});
  before.keys = {{KeyId{1}, PublicKey{1}, PersonId{7}, SiteId{}},
                 {KeyId{2}, PublicKey{2}, PersonId{1}, SiteId{}}};
  ASSERT_TRUE(before.normalise());
  Directory after = before;
  ASSERT_TRUE(retire_person(after, {1}, new_year_2027) && after.normalise());
  const ImportOptions options{Subject::directory, new_year_2027};
  const std::string row = "RPPS;Parti\n99900070014;";
  for (const char* mark : {"Oui", "30/12/2026"}) {
    EXPECT_EQ(imported(before, row + mark, options), after);
    EXPECT_EQ(imported(after, row + mark, options), after);
  }
  for (const char* mark : {"non", "31/12/2026", "01/02/2027"}) {
    EXPECT_EQ(imported(before, row + mark, options), before) << mark;
  }
  expect_problems(plan_of(before, row + "oui ?", options), {"B2: \"oui ?\" is not yes"});
  expect_warnings(plan_of(before, "Nom;Parti\nInconnu;x", options), {"B2: this person is not in"});
  EXPECT_FALSE(plan_of(before, "Nom;Parti\nAdministrateur du service;x", options).problems.empty());
}

TEST(DirectoryExport, ACalendarWithoutShiftsHasAComponent) {
  const std::string text = export_calendar(staffed(), {1}, new_year_2027, Language::french);
  EXPECT_NE(text.find("TZOFFSETTO:+0000\r\nEND:STANDARD\r\nEND:VTIMEZONE"), std::string::npos)
      << text;
}

TEST(TypedValues, AreReadAsPeopleSeeThem) {
  for (const char* typed : {"lyon", "Lyon", "LYS"})
    EXPECT_EQ(*typed_centre(staffed(), "--close", typed), "lyon");
  EXPECT_EQ(typed_centre(staffed(), "--close", "Lion").error().what,
            "--close: \"Lion\" is not one of the centres: lyon, bordeaux, marseille");
  for (const char* typed : {"Hôpital exemple Sud", "990070021"}) {
    EXPECT_EQ(*typed_hospital(staffed(), "--hospital", typed), "hopital-exemple-sud");
  }
  for (const char* typed : {"04/01/2027", "2027-01-04", "4 janvier 2027"}) {
    EXPECT_EQ(*typed_iso_day("--from", typed), "2027-01-04");
  }
  for (const char* typed : {"02/2027", "2027-02", "février 2027"})
    EXPECT_EQ(*typed_month("--month", typed), "2027-02");
  EXPECT_FALSE(typed_iso_day("--from", "31/02/2027"));
  EXPECT_FALSE(typed_month("--month", "2027"));
  EXPECT_FALSE(typed_days("--from", "02/01/2027", "--to", "01/01/2027"));
}

TEST(DirectoryImport, KeepsAnAdministratorAndTheReadersOfTheRoster) {
  Directory directory = imported(staffed(), sample("roster.csv"), into_roster);
  directory.keys.push_back({KeyId{1}, PublicKey{1}, PersonId{7}, SiteId{}});
  ASSERT_TRUE(directory.normalise());
  expect_problems(
      plan_of(directory, "Nom;Rôles\nAdministrateur du service;support\n", into_directory),
      {"0: no administrator would have a key"});
  expect_problems(plan_of(directory, "Nom;Rôles\nRadiologue neuro;support\n", into_directory),
                  {"B2: this person has shifts"});
}

TEST(DirectoryExport, ImportedAgainChangesNothing) {
  Directory directory = *settings::load_directory("config/samples/federation-3/directory.toml");
  directory.people[0].name = "=SOMME(1;-2)  \"x\"";
  directory.people[1].name = directory.people[2].name;
  directory.people[1].privileges.push_back(
      {Set<Modality>::of(Modality::dx), Set<Region>::of(Region::abdomen_pelvis),
       Set<AgeClass>::of(AgeClass::infant), PrivilegeStatus::trainee, new_year_2027});
  directory.establishments[0].finess = "010000008";
  directory.establishments[0].phone = "+33 4 00 00 00 00";
  Directory emptied = directory;
  emptied.people.clear();
  for (const Language language : {Language::french, Language::english}) {
    for (const sheets::Format format : {sheets::Format::csv, sheets::Format::xlsx}) {
      const ImportFile people{"p",
                              *export_tables(directory, {{TableKind::people}, format, language})};
      const ImportFile hospitals{
          "h", *export_tables(directory, {{TableKind::hospitals}, format, language})};
      const ImportPlan plan = plan_import(directory, {people, hospitals}, into_directory);
      EXPECT_EQ(texts_of(plan.problems), Texts{});
      EXPECT_EQ(plan.unchanged, directory.people.size() + directory.establishments.size());
      // The cells hold the values: they are not merely recognised as unedited.
      const Directory rebuilt = imported(emptied, people.bytes, into_directory);
      ASSERT_EQ(rebuilt.people.size(), directory.people.size());
      for (std::size_t i = 1; i < rebuilt.people.size(); ++i) {
        Person person = rebuilt.people[i];
        person.id = directory.people[i].id;
        EXPECT_EQ(person, directory.people[i]) << person.name;
      }
    }
  }
}

}  // namespace
}  // namespace vigie::tables
