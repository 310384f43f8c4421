"""The reader's screen and the pages' shared code in Chromium, with its normal autoplay policy.

VIGIE_PICTURES=DIR keeps screenshots there."""
import base64
import glob
import json
import os
import random
import re
import shlex
import tomllib

import pytest
from selenium.webdriver import ActionChains, Keys

from federation import kill
from federation.board import Board, Refused
from support.board.reader_screen import (COLLEAGUE, ENGINE, HEAD, HOSPITAL, READER, REGULATOR, SUPPORT,
                                         TECHNOLOGIST, TIMEOUT, ReaderRig)
from support.board.three_boards import PASSWORD
from support.programs import ROOT


class ReaderScreen(ReaderRig):
    @pytest.mark.short
    def test_an_offer_is_never_silent(self):
        page = self.use_full_browser()
        page.driver.execute_cdp_cmd("Browser.grantPermissions", {"permissions": ["notifications"]})
        page.driver.refresh()
        page.reads_in("sound-blocked", "activer le son")
        page.run("""window.notified = [];
                    window.Notification = class extends Notification {
                      constructor(...all) { super(...all); notified.push(all); } };""")
        self.api(READER).do("set_reader", mode="free")
        self.order("SILENCE")
        page.wait("the tab's title", lambda: "Examen proposé" in page.driver.title)
        page.reads_in("sound-missed", "N’A PAS SONNÉ")
        page.snapshot("offer")
        notified = json.dumps(page.run("return notified"), ensure_ascii=False)
        self.assertIn("Examen proposé P2", notified)
        self.assertNotIn("SILENCE", notified + page.driver.title)
        self.assertIn("vigie.screen", json.dumps(page.wait_for("navigator.locks.query()")["held"]))
        page.press("Accepter")
        page.wait("the banner to go", lambda: not page.has("[data-region^=sound-]"))
        page.wait("the title to be calm", lambda: "proposé" not in page.driver.title)

    def set_offer_timeout(self, timeout):
        with open(self.nodes.path("changed.toml"), "w", encoding="utf-8") as file:
            file.write(self.nodes.vigie("directory", "show"))
        self.nodes.edit("changed.toml", (r"(?m)^offer_timeout = .*", f'offer_timeout = "{timeout}"'))
        self.nodes.vigie("directory", "apply", file.name)

    def test_a_missed_offer_alerts_until_the_reader_responds_even_after_a_reload(self):
        page = self.page
        self.set_offer_timeout("300 ms")
        try:
            self.api(READER).do("set_reader", mode="free")
            exam = self.order("ENDORMI")
            page.reads("VOUS AVEZ MANQUÉ")
        finally:
            self.set_offer_timeout("120 s")
        page.driver.refresh()
        page.wait("the tab's title", lambda: "MANQUÉ" in page.driver.title)
        page.snapshot("missed-offer")
        page.press("Pause")
        page.reads("En pause")
        page.wait("the title to be calm", lambda: "MANQUÉ" not in page.driver.title)
        self.accept(exam)
        self.assertEqual(page.run(
            "return [...document.querySelectorAll('[data-notice]')].map((one) => one.innerText)"), [])

    def test_the_regulator_sees_images_declined_as_incomplete_until_they_are_complete(self):
        self.enter(REGULATOR)
        self.api(READER).do("set_reader", mode="away")
        reader, exam = self.api(COLLEAGUE), self.order("INCOMPLET")
        reader.do("set_reader", mode="free")
        self.page.wait("the offer", lambda: self.detail(exam)["state"] == "OFFERED")
        reader.do("decline_offer", exam=exam, epoch=self.detail(exam)["epoch"], reason="images")
        reader.do("set_reader", mode="away")
        self.page.reads_in("images_stalled", exam, "Images incomplètes", "n’a pas pu les lire")
        self.api(TECHNOLOGIST).do("acquisition_complete", exam=exam, images=20)
        self.order("SUIVANT")  # the screen reloads its lists at once
        self.page.wait("the task to go",
                       lambda: not self.page.has("[data-notice], [data-region=images_stalled]"))

    def test_a_dialogs_text_stays_with_its_exam(self):
        page = self.page
        first = self.accept(self.order("PREMIER"))
        page.press("Résultat dit au téléphone")
        page.write("told", "Dr Roux : hématome" + Keys.CONTROL + Keys.ENTER)
        page.reads("Dit au téléphone")
        page.press("Demander un avis")
        page.write("opinion", "question en suspens")
        page.snapshot("reader-opinion")
        page.press("Retour")
        self.sign("Hématome.")
        page.reads_in("drafts", "question en suspens")
        second = self.accept(self.order("SECOND"))
        for label, purpose in (("Résultat dit", "told"), ("Demander un avis", "opinion")):
            page.press(label)
            self.assertEqual(page.value(purpose), "")
            page.press("Retour")
        self.assertNotIn("suspens", page.shown())
        self.assertNotIn("hématome", self.drafts(first).lower())
        self.assertEqual(self.drafts(second), "[]")

    def test_an_offer_leaves_an_addendum_alone(self):
        page = self.page
        first = self.accept(self.order("ADDENDUM"))
        self.sign("Pas de saignement.")
        page.show(first)
        page.press("Compléter")
        page.write("addendum", "Dissection ")
        second = self.order("SUIVANT")
        page.element(f"[data-region=offer][data-exam='{second}']")
        page.keys("aortique, à adresser")
        page.snapshot("addendum-under-offer")
        self.assertEqual(page.value("addendum"), "Dissection aortique, à adresser")
        self.assertEqual(self.detail(second)["state"], "OFFERED")
        self.assertIn("Examen proposé", page.element("dialog[open]").text)

        page.saved("addendum")
        page.driver.refresh()
        page.element(f"article[data-exam='{first}'][data-purpose=addendum] button:first-child").click()
        page.press("Relire")
        page.press("Résultat critique")
        page.press("Signer et envoyer")
        page.reads_in("reports", "Dissection aortique, à adresser")
        page.reads_in("exam-dialog", "EN ATTENTE")
        self.api(HOSPITAL).do("ack_critical", exam=first)
        page.reads_in("exam-dialog", "Accusé de réception : urgentiste ch-gap")
        page.reads_in("timeline", "Compte rendu signé")
        page.snapshot("exam-dialog")
        self.assertEqual(re.findall(r"[A-Z][a-z]+[A-Z]\w+|undefined", page.shown()), [])
        page.press("Compléter")
        self.assertEqual(page.value("addendum"), "")

    def test_a_lost_exam_stays_open_and_the_next_reader_sees_what_was_said(self):
        page = self.page
        exam = self.accept(self.order("REPRIS"))
        self.api(READER).do("tell_result", exam=exam, to="Dr Roux", text="hématome extradural")
        page.write("report", "Lentille ")
        self.api(HEAD).do("take_over", "duty_head", exam=exam, reason="injoignable")
        page.element("[data-region=late]")
        other = self.order("AUTRE")
        page.element(f"[data-region=offer][data-exam='{other}']")
        page.keys("biconvexe à droite.")
        page.snapshot("late-under-offer")
        self.assertNotIn("AUTRE", page.shown())
        self.api(HEAD).do("hold", "duty_head", exam=other, reason="plus tard")
        self.assertEqual(page.value("report"), "Lentille biconvexe à droite.")
        page.press("Relire et signer")
        colleague, event_stream = self.sit_down("lyon", COLLEAGUE)
        event_stream.wait_for("ReadOffered", TIMEOUT, exam=exam)
        colleague.do("accept_offer", exam=exam)
        page.press("Signer et envoyer")
        page.reads("NON ENVOYÉ")
        self.enter(COLLEAGUE)
        page.reads_in("reading", "hématome extradural", "Lentille biconvexe à droite.", "injoignable")
        page.snapshot("second-reader")
        page.write("report", "Normal.")
        page.press("Relire et signer")
        page.reads_in("read-back", "hématome extradural", "Lentille biconvexe à droite.")
        colleague.do("set_reader", mode="away")

    @pytest.mark.short
    def test_two_tabs_keep_both_texts(self):
        page = self.page
        exam = self.accept(self.order("ONGLETS"))
        page.write("report", "Début.")
        page.saved("report")
        # Another tab saves while this one keeps the focus, as in two windows side by side.
        other = self.api(READER)
        revision = other.ask("drafts/" + exam)["revision"]
        other.ask(f"drafts/{exam}?revision={revision}", {"text": "Début. Fracture du rocher."}, "PUT")
        page.keys(" Pneumencéphalie.")
        page.reads_in("other-version", "Fracture du rocher.")
        page.saved("report")
        page.snapshot("two-tabs")
        for text in ("Fracture du rocher.", "Pneumencéphalie."):
            self.assertIn(text, self.drafts(exam))
        page.press("Relire et signer")
        page.element("[data-confirm=other_version]")
        page.press("Retour")
        page.press("Ajouter à mon texte")
        page.press("Relire et signer")
        page.press("Signer et envoyer")
        page.reads("signé et envoyé")
        self.assertRegex(self.detail(exam)["reports"][0]["text"], "(?s)Pneumencéphalie.*Fracture du rocher")
        page.wait("the draft to go", lambda: self.drafts(exam) == "[]")

    def test_two_real_tabs_lose_no_word_in_any_order(self):
        page, driver = self.page, self.page.driver
        exam = self.accept(self.order("ALTERNANCE"))
        tabs = [driver.current_window_handle]
        driver.switch_to.new_window("tab")
        tabs.append(driver.current_window_handle)
        self.addCleanup(lambda: (driver.switch_to.window(tabs[1]), driver.close(),
                                 driver.switch_to.window(tabs[0])))
        page.open(self.address("lyon"))
        words, chance = [f"mot{i}x" for i in range(10)], random.Random(1)
        for word in words:
            driver.switch_to.window(chance.choice(tabs))
            page.field("report").send_keys(" " + word)
            if chance.random() < 0.5:
                page.saved("report")
        page.wait("every word to be stored", lambda: all(word in self.drafts(exam) for word in words))
        for tab in tabs:
            driver.switch_to.window(tab)
            page.saved("report")
            page.open("about:blank")
        self.assertEqual([word for word in words if word not in self.drafts(exam)], [])

    def test_typing_outside_a_field_does_not_answer_an_offer(self):
        page = self.page
        self.api(READER).do("set_reader", mode="free")
        exam = self.order("CLAVIER")
        page.reads("encore 11")  # the offer's keys are live by now
        page.keys("la radio de la rate")
        self.assertEqual(self.detail(exam)["state"], "OFFERED")
        self.assertFalse(page.has("dialog"))
        ActionChains(page.driver).key_down(Keys.ALT).send_keys("a").key_up(Keys.ALT).perform()
        page.element("[data-region=reading]")

    def test_a_draft_of_the_previous_release_opens(self):
        exam = self.order("ANCIEN")
        self.api(READER).ask("drafts/" + exam, {
            "text": "Texte d'hier.", "report": "77", "epoch": {}, "about": "ANCIEN", "version": 12}, "PUT")
        self.accept(exam)
        self.assertEqual(self.page.value("report"), "Texte d'hier.")
        self.page.keys(" Suite.")
        self.page.wait("it to be saved", lambda: "Texte d'hier. Suite." in self.drafts(exam))

    def test_the_next_login_sees_nothing_and_unsaved_text_waits_for_its_author(self):
        page = self.use_full_browser()
        support = {"name": "support technique", "password": PASSWORD}
        self.nodes.vigie(*shlex.split(Board(self.address("lyon")).ask("enrol", support)["command"])[1:])
        exam = self.accept(self.order("CONFIDENTIEL"))
        kill(self.nodes.running.pop("board-lyon"))
        page.write("report", "Texte secret")
        page.element("[data-draft=report][data-state=unsaved]")
        page.wait("the browser's copy", lambda: "unsaved" in page.run("return JSON.stringify(localStorage)"))
        # A board without a key of its own has forgotten the login.
        self.nodes.edit("lyon/board.toml", (r"(?m)^key_file", "#key_file"))
        self.login_links["lyon"] = self.serve("lyon")
        self.nodes.edit("lyon/board.toml", (r"(?m)^#key_file", "key_file"))
        page.type("Nom", support["name"])
        page.type("Mot de passe", support["password"])
        self.assertNotRegex(page.driver.page_source, "CONFIDENTIEL|secret")
        page.press("Entrer")
        page.element("body[data-person='support technique']")
        storage = page.run("return JSON.stringify([localStorage, sessionStorage])")
        self.assertNotRegex(page.driver.page_source + storage, "CONFIDENTIEL|secret")
        self.assertEqual(self.drafts(exam, SUPPORT), "[]")
        page.run("location.hash = arguments[0]", "#exam/" + exam)
        page.reads_in("exam-page", "non visible pour votre rôle", "Déroulé")
        page.run("window.trace = true")
        page.press("Menu")
        page.press("Se déconnecter")
        page.wait("a new page", lambda: page.run("return !window.trace") and "Connexion" in page.shown())
        self.enter(READER)
        page.wait("the text to be saved", lambda: "Texte secret" in self.drafts(exam))
        page.wait("the browser's copy to go", lambda: "unsaved" not in page.run(
            "return JSON.stringify(localStorage)"))

    @pytest.mark.short
    def test_a_changed_side_is_acknowledged_and_the_read_back_is_what_is_sent(self):
        page = self.page
        exam = self.accept(self.order("CÔTÉ", side="left", allergy="Iode : choc", creatinine="310",
                                      creatinine_unit="µmol/L", implant="Stimulateur cardiaque"))
        page.reads_in("safety", "Iode : choc", "310 µmol/L", "Stimulateur cardiaque")
        self.assertIn("TECHNIQUE :\nTDM crâne sans injection\n", page.value("report"))
        page.write("report", "RÉSULTATS :\nLe\u0301sion du rocher gauche." + "\n." * 30 + "\nCONCLUSION :")
        self.api(HOSPITAL).ask("requests", {**self.form, "side": "right"})
        page.reads_in("ack-change", "GAUCHE → DROIT")
        page.driver.refresh()
        page.element("[data-side=right]")
        page.reads_in("ack-change", "J’ai pris connaissance")
        page.snapshot("changed-side")
        self.assertLessEqual(page.width_on_a_phone(), 390)
        self.assertFalse(page.is_enabled("Relire et signer"))
        page.press("J’ai pris connaissance")
        page.press("Relire et signer")
        shown = page.element("dialog pre.report").get_property("textContent")
        page.snapshot("read-back")
        self.assertEqual(page.element(".dialog-body").get_property("scrollTop"), 0)
        for warning in ("opposite_side", "empty_conclusion"):
            self.assertFalse(page.is_enabled("Signer et envoyer"))
            page.element(f"[data-confirm={warning}]").click()
        page.press("Signer et envoyer")
        page.reads("signé et envoyé")
        signed = self.detail(exam)["reports"][0]["text"]
        self.assertEqual(self.api(READER).ask(f"exams/{exam}/read-back", {"text": signed})["text"], shown)
        self.assertIn("Lésion", shown)  # composed, unlike what was typed

    def test_a_correction_starts_from_the_report_and_a_withdrawal_gets_a_new_reading(self):
        page = self.page
        exam = self.accept(self.order("RECTIFIÉ"))
        self.sign("Embolie. VD/VG 1,4.")
        self.api(READER).do("revise_report", exam=exam, kind="addendum", text="Infarctus.")
        self.api(READER).do("set_reader", mode="away")
        page.show(exam)
        page.reads_in("reports", "Infarctus.")
        page.press("Rectifier")
        self.assertRegex(page.value("correction"), r"(?s)^Embolie. VD/VG 1,4.*Infarctus.$")
        self.assertFalse(page.is_enabled("Relire"))
        page.write("correction", "Embolie. VD/VG 1,2.")
        page.press("Relire")
        page.reads_in("read-back", "RECTIFIÉ", "REMPLACE TOUT", "VD/VG 1,2.")
        page.press("Signer et envoyer")
        page.press("Retirer")
        page.write("withdrawal", "Images d'un autre patient")
        page.press("Retirer")
        page.reads_in("reports", "RETIRÉ")

        self.enter(COLLEAGUE)
        self.accept(self.detail(exam)["children"][0], COLLEAGUE)
        page.reads_in("reading", "Nouvelle lecture après retrait", "Images d'un autre patient")
        page.snapshot("replacement")
        self.assertNotIn("VD/VG 1,2", page.shown())
        self.sign("Examen normal.")
        newest = self.detail(exam)["reports"][-1]
        self.assertEqual((newest["kind"], newest["text"]), ("correction", "Examen normal."))
        self.api(COLLEAGUE).do("set_reader", mode="away")

    def test_an_opinion_reaches_both_ends(self):
        page = self.page
        exam = self.accept(self.order("AVIS"))
        self.api(HOSPITAL).do("set_urgency", exam=exam, urgency="p1", reason="Glasgow 7")
        page.reads_in("reading", "Glasgow 7")
        page.write("report", "Infarctus veineux.")
        page.press("Relire, envoyer en préliminaire")
        page.press("Résultat critique")
        page.press("Envoyer en préliminaire")
        page.reads_in("critical-line", "RÉSULTAT CRITIQUE", "EN ATTENTE")
        self.api(HOSPITAL).do("ack_critical", exam=exam)
        page.reads("l’hôpital est prévenu")
        page.press("Demander un avis")
        page.write("opinion", "Thrombose du sinus ?" + Keys.CONTROL + Keys.ENTER)
        page.reads_in("opinions", "Thrombose du sinus ?", "Pas de réponse")
        self.addCleanup(self.api(READER).listen("reader").close)  # the asker stays connected

        self.enter(COLLEAGUE)
        self.accept(self.detail(exam)["children"][0], COLLEAGUE)
        page.reads_in("question", "Thrombose du sinus ?", "lecteur neuro Lyon")
        page.write("report", "Sinus perméable.")
        page.press("Relire et signer")
        page.reads_in("read-back", "ne devient pas le compte rendu")
        page.press("Signer et envoyer")
        page.reads("transmise au demandeur")
        self.api(COLLEAGUE).do("set_reader", mode="away")
        self.enter(READER)
        page.reads_in("new-answers", "Thrombose du sinus ?", "Sinus perméable.", "lecteur neuro Bordeaux")
        page.snapshot("opinion-answered")

    @pytest.mark.short
    def test_every_sample_protocol_has_its_own_normal_report(self):
        with open(ROOT / "nodes/board/pages/reader/normal_reports.ts", encoding="utf-8") as file:
            known = re.findall(r"protocols: \['(.+)'\],\s+modality: '(\w+)',\s+region: '(\w+)'", file.read())
        protocols = set()
        for path in ROOT.glob("config/samples/*/directory.toml"):
            with open(path, "rb") as file:
                protocols |= {(one["code"].rpartition(" v")[0], one["modality"], one["region"])
                              for one in tomllib.load(file).get("protocol", [])}
        self.assertEqual(protocols, set(known))

    def test_the_normal_report_is_asked_for_can_be_undone_and_overwrites_nothing(self):
        page = self.page
        exam = self.accept(self.order("NORMAL"))
        start = page.value("report")
        self.assertNotIn("hémorragie", start)
        page.press("Compte rendu normal")
        self.assertIn("CONCLUSION :\nPas d'anomalie", page.value("report"))
        page.chord(Keys.CONTROL, "z")
        self.assertEqual(page.value("report"), start)
        page.chord(Keys.CONTROL, Keys.HOME)
        page.keys(Keys.TAB + Keys.TAB + "hématome")
        page.press("Le reste est normal")
        page.keys("HSD.")
        page.keys(Keys.TAB)
        self.assertIsNone(page.selection(), "after the last stop, Tab leaves the field")
        page.press("Relire et signer")
        page.press("Signer et envoyer")
        page.reads("signé et envoyé")
        self.assertRegex(self.detail(exam)["reports"][0]["text"],
                         "(?s)Parenchyme : pas d.*péricérébraux : hématome\n.*malie.\n\nCONCLUSION :\nHSD.$")

    @pytest.mark.short
    def test_four_keys_lead_from_an_offer_to_a_signed_normal_report(self):
        page = self.page
        self.api(READER).do("set_reader", mode="free")
        exam = self.order("QUATRE")
        page.element(f"[data-region=offer][data-exam='{exam}']")
        page.chord(Keys.ALT, "a")
        page.field("report")
        page.chord(Keys.ALT, "n")
        page.chord(Keys.CONTROL, Keys.ENTER)
        page.wait("the read-back", lambda: page.is_enabled("Signer et envoyer"))
        page.chord(Keys.CONTROL, Keys.ENTER)
        page.reads("signé et envoyé")
        self.assertIn("CONCLUSION :\nPas d'anomalie", self.detail(exam)["reports"][0]["text"])

    def test_a_finding_added_to_the_normal_report_replaces_its_denials_by_default(self):
        page = self.page
        exam = self.accept(self.order("AJOUT"))
        page.press("Compte rendu normal")
        page.run("""const area = document.activeElement;
                    area.setSelectionRange(area.value.lastIndexOf('\\n') + 1, area.value.length)""")
        page.keys("Hématome sous-dural avec engagement.")
        page.chord(Keys.CONTROL, Keys.ENTER)
        page.reads("Elles peuvent contredire")
        page.snapshot("leftovers")
        page.chord(Keys.CONTROL, Keys.ENTER)
        page.press("Signer et envoyer")
        page.reads("signé et envoyé")
        self.assertRegex(self.detail(exam)["reports"][0]["text"],
                         "RÉSULTATS :\n(- .* : pas d'autre anomalie.\n)+\nCONCLUSION :\nHématome sous-dural")

    def test_the_read_back_asks_about_the_conclusion_a_message_and_the_critical_mark(self):
        page = self.page
        exam = self.accept(self.order("RELECTURE"))
        page.press("Compte rendu normal")
        page.chord(Keys.CONTROL, Keys.HOME)
        page.run("""const area = document.activeElement, at = area.value.indexOf('aérés');
                    area.setSelectionRange(at, at + 5)""")
        page.keys("comblés")
        self.api(TECHNOLOGIST).do("post_message", exam=exam, message="1", to="reader", text="Patient agité")
        page.press("Relire et signer")
        page.press("Elles sont exactes")
        page.reads_in("read-back", "« Sinus et mastoïdes comblés »", "Message non lu de", "Patient agité")
        page.press("Résultat critique")
        page.snapshot("read-back-questions")
        for warning in ("normal_conclusion", "unread_message"):
            page.chord(Keys.CONTROL, Keys.ENTER)
            page.element(f"[data-confirm={warning}]").click()
        page.press("Signer et envoyer")
        page.reads("signé et envoyé")
        self.assertFalse(self.detail(exam)["messages"][0]["unread"])
        page.show(exam)
        for text, is_kept in (("Mastoïdite.", True), ("Artefact.", False)):
            page.press("Rectifier")
            page.snapshot("correction")
            page.write("correction", text)
            page.chord(Keys.CONTROL, Keys.ENTER)
            page.element("[data-region=read-back] input:checked")
            if not is_kept:
                page.press("Résultat critique : l")
                page.element("[data-confirm=critical_lost]").click()
            page.press("Signer et envoyer")
            page.wait("the editor to close", lambda: not page.has("[data-region=revision]"))
            self.assertEqual(bool(self.detail(exam)["reports"][-1]["critical"]), is_kept)

    def test_a_personal_phrase_expands_and_its_unfilled_field_needs_a_confirmation(self):
        page, own = self.page, self.api(READER)
        self.accept(self.order("PHRASE"))
        page.press("Modèles et phrases")
        page.press("Nouvelle phrase")
        page.type("Abréviation", "hsd")
        page.type("Texte", "Collection [côté] de [taille] mm.")
        page.press("Enregistrer")
        page.reads_in("phrases", "Insérer")
        page.press("Nouveau modèle")
        page.type("Nom du modèle", "Mon crâne")
        page.type("Texte", "Lame de [siège].")
        page.press("Enregistrer")
        page.wait("the form to close", lambda: not page.has("[data-region=phrase]"))
        page.snapshot("phrases")
        stored = own.ask("phrases")
        self.assertEqual(stored["templates"][0]["protocol"], "CRANE-TDM v2")
        self.assertEqual(self.api(COLLEAGUE).ask("phrases")["phrases"], [])
        with self.assertRaises(Refused) as refused:
            own.ask("phrases?revision=0", {"phrases": [], "templates": []}, "PUT")
        self.assertEqual(refused.exception.status, 409)
        (path,) = glob.glob(self.nodes.path("lyon", "board", "phrases", "*", "*"))
        with open(path, "rb") as file:
            self.assertNotIn(b"Collection", file.read())

        page.driver.refresh()
        page.press("Mon crâne")
        self.assertEqual(page.selection(), "[siège]")
        page.chord(Keys.CONTROL, "z")
        page.chord(Keys.ALT, "m")
        page.run("""[...document.querySelectorAll('dialog li')]
            .find((one) => one.innerText.includes('Mon crâne')).querySelector('button').focus()""")
        page.keys(Keys.ENTER)
        self.assertEqual(page.selection(), "[siège]")
        page.keys("la faux" + Keys.TAB + "hsd")
        page.reads_in("editor-hint", "Tab insère : Collection")
        page.keys(Keys.TAB + Keys.TAB)
        self.assertEqual(page.selection(), "[taille]")
        page.chord(Keys.SHIFT, Keys.TAB)
        page.keys("gauche" + Keys.ESCAPE + Keys.TAB)
        self.assertIsNone(page.selection(), "after Escape, Tab leaves the field")
        page.press("Relire et signer")
        page.reads_in("read-back", "Lame de la faux.", "Collection gauche de", "non rempli : [taille]")
        self.assertFalse(page.is_enabled("Signer et envoyer"))

    def test_the_whole_file_is_beside_the_editor_and_the_history_leads_back_to_it(self):
        page = self.page
        earlier = self.accept(self.order("DOSSIER", "424242"))
        self.sign("Méningiome de 12 mm.")
        page.reads_in("own-reports", "DOSSIER", earlier)
        page.reads_in("shift", "Signés pendant cette garde")
        exam = self.order("DOSSIER", "424242", allergy="Iode : choc", side="left")
        study = "2.25." + self.form["order"]
        self.api(ENGINE).do("add_finding", "gateway", exam=exam, engine="aidoc", version="3",
                            finding="haemorrhage")
        page.element("[data-region=offer]")
        page.snapshot("home")
        self.accept(exam)
        page.reads_in("patient-banner", "DOSSIER", "IPP 424242", "GAUCHE", "Iode : choc", "À signer dans")
        page.reads_in("reading", "Positif : hémorragie", "Coupes fines", "PDL 850 mGy.cm")
        page.reads_in("priors", f"Autre examen · {earlier} du ", "Méningiome de 12 mm.")
        self.assertNotIn("Méningiome", page.value("report"))
        self.assertEqual(page.element(".patient-banner .viewer-link").get_attribute("href"),
                         "https://pacs.example/view?studies=" + study)

        page.keys("stable")
        self.api(HOSPITAL).do("post_message", exam=earlier, message="1", to="reader", text="Merci")
        self.addCleanup(self.api(READER).do, "read_messages", exam=earlier)
        page.reads_in("notice-strip", earlier)
        self.assertNotIn("(!)", page.driver.title)
        self.api(HOSPITAL).do("post_message", exam=exam, message="2", to="reader", text="Pupille en mydriase")
        self.api(TECHNOLOGIST).do("images_progress", exam=exam, received=40)
        page.reads_in("images-changed", "40 en tout", "Recharger la visionneuse")
        page.keys(".")
        self.assertIn("Parenchyme : stable.", page.value("report"))
        page.snapshot("workplace")
        self.assertLessEqual(page.run("return document.documentElement.scrollHeight"), 768)
        editor = page.element(".editor")
        self.assertLessEqual(editor.get_property("scrollHeight"), editor.get_property("clientHeight"),
                             "the button that signs is in view")
        page.press("Messages")
        page.reads_in("messages", "Pupille en mydriase")
        page.press("Déroulé")
        page.reads_in("why", "Pourquoi moi ?", "Personne d’autre ne pouvait le lire")
        page.press("Relire et signer")
        page.element("[data-confirm=images_changed]")
        page.press("Retour")
        page.press("J’ai rechargé")
        self.assertFalse(page.has("[data-region=images-changed]"))

        page.press("Mes lectures")
        page.element(f"dialog button[data-exam='{earlier}']").click()
        pdf = page.element("[data-region=reports] a[download]").get_attribute("href")
        self.assertIn(f"{earlier}/report.pdf?version=1", pdf)
        self.assertEqual(page.wait_for(f"fetch('{pdf}').then((reply) => reply.text())")[:5], "%PDF-")
        page.press("Pleine page")
        page.reads_in("exam-page", "DOSSIER", "Méningiome de 12 mm.", "Merci")
        page.snapshot("exam-page")
        page.driver.back()
        page.wait("the editor", lambda: page.field("report").is_displayed())
        self.assertIn("Parenchyme : stable.", page.value("report"))

    def printed_pages(self, name):
        pdf = base64.b64decode(self.page.driver.execute_cdp_cmd("Page.printToPDF", {})["data"])
        if folder := os.environ.get("VIGIE_PICTURES"):
            with open(os.path.join(folder, name + ".pdf"), "wb") as file:
                file.write(pdf)
        return len(re.findall(rb"/Type /Page\b", pdf))

    def test_printing_never_cuts_a_report(self):
        page = self.page
        exam = self.order("IMPRIMÉ")
        text = "".join(f"Ligne {i}\n" for i in range(240))  # at most 60 lines fit on a sheet
        self.api(READER).ask("drafts/" + exam, {"text": text, "report": "78"}, "PUT")
        self.accept(exam)
        self.assertGreaterEqual(self.printed_pages("editor"), 5)
        page.press("Relire et signer")
        page.reads_in("read-back", "Ligne 239")
        self.assertGreaterEqual(self.printed_pages("read-back"), 5)
        page.press("Signer et envoyer")
        page.show(exam)
        page.reads_in("reports", "Ligne 239")
        self.assertGreaterEqual(self.printed_pages("signed"), 5)
