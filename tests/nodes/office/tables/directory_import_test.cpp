// People and hospitals.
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
  for (const std::string separator : {", ", " ; ", " / ", " + ", "\n"}) {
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
