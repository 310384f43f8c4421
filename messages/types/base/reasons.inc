// Every reason: REASON(number, name, "English", "French"). %1 and %2 stand for Reason::about.

// What the room refuses.
REASON(1, state, "%1", "l'examen est %1")
REASON(2, command, "%1", "")
REASON(3, order, "%1", "demande %1")
REASON(4, off_duty, "%1: you do not hold the duty", "la garde n'est pas à vous : prendre")
REASON(5, another_centre, "this concerns another centre", "c'est un autre centre")
REASON(6, reason_size, "the reason must be 1 to 128 bytes long", "motif : 1 à 128 octets")
REASON(7, key_of_node, "a node's key cannot open a session",
       "la clé d'un nœud n'ouvre pas de session")
REASON(8, key_of_another, "the key belongs to another person",
       "cette clé est celle d'une autre personne")
REASON(9, role_not_held, "the person does not have this role", "ce n'est pas votre rôle")
REASON(10, session_numbers, "session and incarnation start at 1",
       "session et incarnation comptent à partir de 1")
REASON(11, sessions_full, "there are too many sessions", "trop de sessions")
REASON(12, not_a_post, "%1 has no post of that name", "ce poste n'est pas de %1")
REASON(13, post_taken, "the post is in use", "ce poste est pris")
REASON(14, clock_step, "a clock correction is at most one second", "une seconde au plus à la fois")
REASON(15, directory_version, "the directory's version must be %1", "sa version doit être %1")
REASON(16, calendar_short, "a calendar was not expanded, so it covers no future date",
       "un calendrier ne sait rien de ce qui vient")
REASON(17, command_number, "%1", "commande %1")
REASON(18, field_long, "%1: too long", "%1 : trop long")
REASON(19, field_bad, "%1: invalid value", "%1 : pas permis")
REASON(20, orders_count, "a message must contain 1 to 16 orders",
       "un message porte 1 à 16 demandes")
REASON(21, message_id, "the message id is too long", "numéro du message")
REASON(22, no_qualification, "the regulator has no valid qualification",
       "pas de qualification de régulateur en cours")
REASON(23, question_size, "the question must be 1 to 128 bytes long", "question : 1 à 128 octets")
REASON(24, answers_full, "no more questions can be asked: phone the hospital",
       "il a assez répondu : appelez")
REASON(25, answer_empty, "the answer is empty", "la réponse est vide")
REASON(26, answer_size, "the answer exceeds 1 KiB", "réponse : 1 Kio au plus")
REASON(27, protocol, "%1", "%1")
REASON(28, relevance_missing, "the relevance code is missing", "il manque la pertinence")
REASON(29, modality_missing, "the modality must be set", "il manque la modalité")
REASON(30, modality_unknown, "without a modality, no reader can be chosen",
       "sans modalité, personne ne sait qui peut le lire")
REASON(31, protocol_version, "there is no such protocol version", "version du protocole")
REASON(32, call_back_first, "phone the requester first, and set called_back",
       "rappelez d'abord l'hôpital")
REASON(33, decline_reason, "the reason must be images, skill, conflict or other",
       "raison : images, competence, conflit ou autre")
REASON(34, off_roster, "the reader is not on the roster", "hors du tableau de garde")
REASON(35, only_p2_p3, "only a p2 or p3 exam can be set aside", "p2 ou p3 seulement")
REASON(36, one_at_a_time, "only one exam can be set aside at a time", "un seul à la fois")
REASON(37, ask_parent, "ask this on the original exam", "à demander sur l'examen d'origine")
REASON(38, report_id, "the report id is missing", "il manque le numéro du compte rendu")
REASON(39, critical_size, "the critical result's code exceeds 128 bytes",
       "code du résultat critique : 128 octets au plus")
REASON(40, report_kept, "your report is stored as a late report", "le vôtre est gardé à côté")
REASON(41, report_parked, "your report is stored, although the exam is no longer open",
       "le vôtre est gardé à côté")
REASON(42, kept_preliminary,
       "a mandatory reading is still open, so the report is stored as preliminary",
       "une lecture demandée n'est pas rendue : gardé comme préliminaire")
REASON(43, reading_open, "a mandatory reading is still open",
       "une lecture demandée n'est pas rendue")
REASON(44, filed_late, "stored as a late report, because a mandatory reading was still open",
       "gardé à côté : une lecture demandée n'était pas rendue")
REASON(45, no_late_report, "no such late report is waiting", "ce compte rendu tardif n'attend pas")
REASON(46, report_parts, "the report id, kind or text is missing",
       "il manque le numéro, la sorte ou le texte")
REASON(47, report_author, "the report id or author is missing", "il manque le numéro ou l'auteur")
REASON(48, told_size, "the recipient must be 1 to 128 bytes long", "à qui : 1 à 128 octets")
REASON(49, no_critical, "the exam has no critical result", "il n'a pas de résultat critique")
REASON(50, no_task, "no such task is open", "cette tâche n'est pas ouverte")
REASON(51, never_read, "the exam was never read", "il n'a jamais été lu")
REASON(52, record_elsewhere, "this centre lacks the exam's archived record: ask at another centre",
       "son dossier : demandez-le à un autre centre")
REASON(53, record_damaged, "the exam's archived record is damaged", "son dossier est abîmé")
REASON(54, no_delivery, "no such delivery", "pas de tel envoi")
REASON(55, purpose, "the purpose of the reading is missing or not allowed", "quelle lecture ?")
REASON(56, region_missing, "the region is missing", "il manque la région")
REASON(57, reads_it, "that reader already has the exam", "il l'a déjà")
REASON(58, cannot_set_aside, "that reader cannot set their current exam aside",
       "il ne peut pas mettre son examen de côté")
REASON(59, only_rises, "a hospital can only raise the urgency",
       "un hôpital ne peut que relever l'urgence")
REASON(60, not_at_post, "the reader is not logged in", "il n'est pas à son poste")
REASON(61, filter, "%1", "%1")
REASON(62, he_reads, "the reader is reading an exam", "il lit")
REASON(63, centre_unknown, "unknown centre", "centre inconnu")
REASON(64, posts_fewer, "the centre has only %1 posts", "ce centre a %1 postes")
REASON(65, guard_keeps, "only the on-call service can keep an exam",
       "c'est la garde qui dit ce qu'elle garde")
REASON(66, engine_unknown, "the engine is not in the directory", "moteur inconnu de l'annuaire")
REASON(67, finding_size, "the version must be 1 to 128 bytes long, and the finding at most 128",
       "version : 1 à 128 octets ; résultat : 128 au plus")
REASON(68, same_entity, "the other exam must belong to the same legal entity",
       "le même : un examen de la même entité juridique")
REASON(69, order_entity, "the order number must belong to the same legal entity",
       "demande : un numéro de la même entité juridique")
REASON(70, has_its_order, "the exam already has an order", "il a déjà sa demande")
REASON(71, order_is_exam, "that order is already an exam", "cette demande est déjà un examen")
REASON(72, duty_is, "the duty has changed; its number is now %1",
       "la garde a changé, regardez : garde")
REASON(73, duty_is_of, "%2 now holds the duty (number %1)", "la garde est maintenant à %2")
REASON(74, duty_of, "%1 holds the duty", "la garde est à %1")
REASON(75, exams_unseen, "%1 open exam(s) were not reviewed, including %2",
       "examens ouverts pas vus : %1, dont %2 ; recommencez")
REASON(76, seen_size, "too many exams are listed", "trop d'examens à la fois")
REASON(77, deputy_self, "the deputy must be another person", "adjoint : une autre personne")
REASON(78, deputy_no_head, "the deputy must be a duty head", "adjoint : pas un chef de garde")
REASON(79, heir_self, "the duty must be offered to another person", "à une autre personne")
REASON(80, heir_no_head, "the duty must be offered to a duty head", "pas un chef de garde")
REASON(81, not_a_reader, "shift of %1: not a reader", "garde de %1 : pas un lecteur")
REASON(82, shift_site, "shift of %1: unknown site", "garde de %1 : centre inconnu")
REASON(83, shift_date, "shift of %1: a date is out of range", "garde de %1 : date impossible")
REASON(84, shift_order, "shift of %1: ends before it begins",
       "garde de %1 : finit avant de commencer")
REASON(85, shift_long, "shift of %1: longer than a day", "garde de %1 : plus d'un jour")
REASON(86, shift_twice, "shift of %1: overlaps another of their shifts",
       "garde de %1 : il en a une autre à cette heure")
REASON(87, roster_full, "the roster is limited to %1 shifts: remove past ones",
       "tableau : plus de %1 gardes ; celles qui sont finies peuvent partir")
REASON(88, shift_same, "the shift is unchanged", "rien n'est changé")
REASON(89, shift_gone, "no such shift on the roster", "le tableau a changé : regardez-le")
REASON(102, cancel_asked, "the cancellation was passed to the reader or a regulator to decide",
       "la demande d'annulation est transmise à qui le lit ou le régule")
REASON(103, not_utf8, "the text is not UTF-8; it was stored unchanged",
       "le texte n'est pas en UTF-8 : il est gardé tel quel, relisez-le")
REASON(104, highest_of_hospital, "a hospital cannot set a higher urgency: phone the regulator",
       "un hôpital ne peut pas demander plus : c'est vital ? Téléphonez à la régulation")
REASON(105, guard_not_over, "the hospital's on-call period has not ended",
       "la garde n'est pas finie à l'hôpital")
REASON(106, key_early, "this key is not valid yet", "cette clé n'est pas encore valable")
REASON(107, key_ended, "this key has expired: ask an administrator to confirm it again",
       "cette clé n'est plus valable : un administrateur la confirme de nouveau")
REASON(108, changed_again, "the order has changed again: read it once more",
       "la demande a encore changé : relisez-la")
REASON(109, no_recipient, "the hospital has no recipient in the directory",
       "l'hôpital n'a aucun destinataire dans l'annuaire")
REASON(110, no_such_version, "the report has no version %1",
       "le compte rendu n'a pas de version %1")
REASON(111, rich_text, "the text is RTF: paste or save it as plain text",
       "ce texte est au format RTF : collez-le ou enregistrez-le en texte brut")
REASON(112, needs_level_9,
       "%1 needs level 9, and the level is %2: upgrade every node, then check `vigie level`",
       "%1 demande le niveau 9, et le niveau est %2 : mettez tous les nœuds à jour")
REASON(113, role_not_carried, "a concentrator's key cannot act as %1: use that person's own key",
       "la clé d'un concentrateur ne peut pas agir comme %1 : utilisez la clé personnelle")
REASON(114, key_limited, "this key is limited to the role %1", "cette clé est limitée au rôle %1")
REASON(115, retention_changed, "the directory's keep_closed is not %1 days",
       "la durée de conservation de l'annuaire n'est pas de %1 jours")
REASON(116, forget_scope,
       "an auditor erases exams or a hospital, and a node erases up to an earlier index",
       "indiquez des examens ou un établissement à effacer")
REASON(117, exam_not_closed, "exam %1 is not closed yet: try again once it is",
       "l'examen %1 n'est pas encore clos : recommencez après sa clôture")
REASON(118, late_report_open, "exam %1 has a late report that the duty head must settle first",
       "l'examen %1 a un compte rendu tardif, à régler d'abord par le chef de garde")
REASON(119, closed_again, "exam %1 has changed since the list was made: review it again",
       "l'examen %1 a changé depuis l'établissement de la liste : vérifiez-le à nouveau")
REASON(120, forgotten_full,
       "too many erasures are listed: set or shorten keep_closed in the directory",
       "trop d'effacements sont enregistrés : fixez ou réduisez keep_closed dans l'annuaire")
REASON(121, account_key, "an account needs a person's key that is not revoked",
       "un compte demande une clé personnelle non révoquée")
REASON(122, account_changed, "the account has changed: read it again",
       "le compte a changé entre-temps : recommencez")
REASON(123, message_id_missing, "the message id is missing", "il manque l'identifiant du message")
REASON(124, message_id_taken, "another message has this id",
       "un autre message porte cet identifiant")
REASON(125, message_size, "the message must be 1 to 1,024 bytes of UTF-8 text",
       "message : 1 à 1 024 octets de texte")
REASON(126, addressee, "a message goes to requester, technologist, regulator, reader or duty_head",
       "destinataire : demandeur, manipulateur, régulateur, radiologue ou chef de garde")
REASON(127, messages_full, "the exam has 64 messages: use the phone",
       "l'examen a déjà 64 messages : téléphonez")
REASON(128, no_such_message, "the exam has no such message", "l'examen n'a pas ce message")
REASON(129, instructions_size, "the instructions exceed 1,024 bytes",
       "consignes : 1 024 octets au plus")
REASON(130, dose_size, "the dose exceeds 256 bytes", "dose : 256 octets au plus")
REASON(131, study_changed, "the study has changed since the PACS was asked: ask again",
       "l'étude a changé entre-temps : interrogez de nouveau le PACS")
REASON(132, study_unknown, "no such study waits for a decision",
       "cette étude n'attend pas de décision")
REASON(133, study_not_linked, "the study is not linked to this exam",
       "cette étude n'est pas rattachée à cet examen")
REASON(134, study_is_linked, "the study is linked to exam %1: unlink it first",
       "cette étude est rattachée à l'examen %1 : détachez-la d'abord")
REASON(135, studies_full, "the exam has 16 studies", "l'examen a déjà 16 études")
REASON(136, unmatched_full, "too many studies or results of this hospital wait for an exam",
       "trop d'études ou de résultats de cet établissement attendent un examen")
REASON(137, not_in_local_room,
       "%1 is not possible in a local room: wait until the centre has rejoined the federation",
       "%1 : impossible tant que le centre fonctionne en autonomie")
REASON(138, no_local_room, "this centre does not work alone",
       "ce centre ne fonctionne pas en autonomie")
REASON(139, sent_preliminary,
       "the report goes out as preliminary, because another centre may read this exam too: phone the hospital",
       "le compte rendu part comme préliminaire, car un autre centre peut aussi lire cet examen : téléphonez à l'hôpital")
REASON(140, not_readable_here, "the last known shared room has no such exam that awaits a report",
       "la dernière copie de la salle commune n'a pas cet examen en attente de compte rendu")
REASON(141, objections_full, "too many objections to research use are recorded",
       "trop d'oppositions à la recherche sont enregistrées")
REASON(142, needs_level_10,
       "%1 needs level 10, and the level is %2: upgrade every node, then check `vigie level`",
       "%1 demande le niveau 10, et le niveau est %2 : mettez tous les nœuds à jour")
REASON(143, paragraph_size, "the text must be 1 to %1 bytes long", "texte : 1 à %1 octets")
REASON(144, change_unacked, "the order changed after the protocol: acknowledge the change first",
       "la demande a changé après le protocole : prenez-en d'abord connaissance")
REASON(145, order_changed, "the order has changed since it was shown: read it again",
       "la demande a changé depuis son affichage : relisez-la")
REASON(146, last_administrator, "no administrator would have a key that stays valid",
       "plus aucun administrateur n'aurait de clé qui reste valide")
REASON(147, id_reused,
       "%1: id %2 is already issued (%3) and is never reused: add a new entry, with an id such as %4",
       "%1 : le numéro %2 est déjà attribué (%3) et ne resservira pas : créez une autre fiche, par exemple sous le numéro %4")
REASON(148, another_hospital, "you act for %1 only, and this is not known to be of that hospital",
       "vous n'agissez que pour %1, et ceci ne lui est pas rattaché")
REASON(149, reason_unclear, "a reason needs a word or a reference",
       "le motif doit contenir un mot ou une référence")
REASON(150, request_changed,
       "the request has changed since it was shown (%2): your text is stored, and was not sent",
       "la demande a changé depuis son affichage (%2) : votre texte est conservé, NON ENVOYÉ")
REASON(151, awaits_review,
       "your text is stored, and was not sent: send it again after its review, and phone an urgent result now",
       "votre texte est conservé, NON ENVOYÉ : renvoyez-le après sa relecture s'il n'est pas contresigné, et téléphonez tout de suite un résultat urgent")
REASON(152, report_withdrawn,
       "the report is withdrawn: only a correction with the whole text can follow",
       "le compte rendu est retiré : seule une rectification complète peut le remplacer")
REASON(153, no_images, "the exam has no image to read", "l'examen n'a aucune image à lire")
REASON(154, no_radiation, "this modality has no radiation dose",
       "cette modalité n'a pas de dose de rayonnement")
REASON(155, dose_only, "the dose is recorded, and the exam still waits for its images",
       "la dose est enregistrée, et l'examen attend toujours ses images")
REASON(156, follows_parent, "the original exam waits for this reading: lower its urgency instead",
       "l'examen d'origine attend cette lecture : abaissez plutôt son urgence")
REASON(157, reading_continues, "the exam has no valid report, so its new reading continues",
       "l'examen n'a pas de compte rendu valable : sa nouvelle lecture continue")
REASON(158, needs_level_11,
       "%1 needs level 11, and the level is %2: upgrade every node, then check `vigie level`",
       "%1 demande le niveau 11, et le niveau est %2 : mettez tous les nœuds à jour")
REASON(159, deferral_length, "this exam's waits can be deferred by 1 to %1 minutes",
       "pour cet examen, le report est de 1 à %1 minutes")
REASON(160, no_such_wait, "the exam has no wait named %1",
       "l'examen n'a pas d'attente nommée %1")
REASON(161, callee_size, "say who answered the call, in 1 to 128 bytes",
       "indiquez qui a répondu, en 1 à 128 octets")
REASON(162, deferred_before, "a reader can defer a wait only once: ask the duty head",
       "un lecteur ne reporte une alerte qu'une fois : demandez au chef de garde")
REASON(163, newer_result,
       "this is recorded, but the doctor has yet to learn of another result: open the exam again",
       "c'est noté, mais un autre résultat reste à transmettre au médecin : rouvrez l'examen")
REASON(164, reviewed_text_changed,
       "a colleague's text has changed, so yours was not sent: read it, then sign again",
       "le texte d'un confrère a changé, le vôtre est NON ENVOYÉ : relisez-le, puis signez de nouveau")
REASON(165, cannot_countersign,
       "this exam has no text that can be countersigned now: sign yours as an ordinary answer",
       "cet examen n'a pas de texte à contresigner pour l'instant : signez le vôtre comme un avis")
REASON(167, no_proposed_identity,
       "there is no identity to apply: ask the hospital to correct or merge the record",
       "aucune identité à appliquer : demander à l'hôpital de corriger ou de fusionner le dossier")
REASON(166, countersigned, "a reviewer has edited and signed this report",
       "un senior a modifié et signé ce compte rendu")
REASON(173, report_outdated,
       "the report was written for another order, and is not sent: confirm it for this one (confirm_report), correct it or withdraw it",
       "le compte rendu a été rédigé pour une autre demande, il est SUSPENDU : confirmez-le, rectifiez-le ou retirez-le")
REASON(174, needs_radiologist,
       "only an autonomous radiologist can confirm a text for this change",
       "seul un radiologue senior peut confirmer un texte pour cette modification")
REASON(175, withdrawal_needs_senior,
       "a senior has signed this report, so it is not withdrawn yet: phone them or the duty head now",
       "un senior a signé ce compte rendu, il n'est PAS ENCORE RETIRÉ : appelez-le tout de suite, ou le chef de garde")
REASON(176, side_unconfirmed,
       "your text names only the side opposite to the request: it is stored, and was not sent; correct it, or confirm its read-back",
       "votre texte ne cite que le côté opposé à la demande : il est conservé, NON ENVOYÉ ; corrigez-le, ou confirmez sa relecture")
REASON(177, revision_needed,
       "the order has changed in a way that this command does not cover: read it, and give its revision",
       "la demande a changé, et cette commande ne le couvre pas : relisez-la, et indiquez sa révision")
REASON(178, newer_item,
       "this is recorded for the oldest item only, and a newer one is still open: open the exam again",
       "c'est noté pour le plus ancien élément seulement, un autre reste à voir : rouvrez l'examen")
REASON(179, task_has_new_item,
       "something new has been added to this task: open the exam again, and check it first",
       "un nouvel élément s'est ajouté à cette tâche : rouvrez l'examen, et vérifiez-le d'abord")
REASON(168, heading_needed,
       "you have read several regions: write each corrected text under its heading line in the report",
       "vous avez lu plusieurs régions : écrivez chaque texte rectifié sous sa ligne de titre du compte rendu")
REASON(172, own_text_needed,
       "this text has nothing for your own region: write your findings above any copied region",
       "ce texte ne dit rien de votre région : écrivez votre lecture avant toute région recopiée")

// What a search refuses of what people type.
REASON(169, search_words, "type 1 to %1 words or numbers", "tapez de 1 à %1 mots ou numéros")
REASON(170, search_birth_date,
       "the date of birth is not recognised: type 03/04/1959, 03041959 or a year",
       "date de naissance non reconnue : tapez 03/04/1959, 03041959 ou une année")
REASON(171, period_reversed, "the period ends before it begins", "la période finit avant de commencer")

// Why a client left a node.
REASON(90, no_answer, "no answer; is the node up, and this key in the directory?",
       "pas de réponse ; le nœud tourne-t-il, cette clé est-elle dans l'annuaire ?")
REASON(91, node_silent, "the node stopped replying", "le nœud ne dit plus rien")
REASON(92, nobody_listens, "no node listens there, or its key differs from the client file's",
       "personne n'y écoute, ou pas le nœud de cette clé")
REASON(93, key_revoked,
       "this key was revoked or has expired: ask an administrator to confirm a new one",
       "cette clé a été révoquée, ou n'est plus valable : un administrateur en confirme une autre")
REASON(94, connection_lost, "connection lost", "liaison perdue")
REASON(95, node_garbled, "the node's message cannot be decoded: %1",
       "ce que le nœud envoie ne se lit pas : %1")
REASON(96, node_quarantined, "the node is quarantined", "le nœud est mis à l'écart")
REASON(97, node_stopping, "the node is stopping", "le nœud s'arrête")
REASON(98, node_stuck, "the node's requests do not commit", "le nœud n'aboutit à rien")
REASON(99, node_halted, "the node has halted and applies no more entries",
       "le nœud n'applique plus rien")
REASON(100, node_leaderless, "the node has no leader", "le nœud n'a pas de majorité")
REASON(101, not_tried, "not tried yet", "pas encore essayé")
REASON(180, node_too_old, "the node runs a release before 0.4.0, and must be upgraded",
       "le nœud a une version antérieure à la 0.4.0 : il faut le mettre à jour")
