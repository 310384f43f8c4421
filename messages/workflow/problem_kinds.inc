// Every kind of problem. The names are stable: alert rules select them in the metric vigie_problem.
//
//   PROBLEM(kind, severity, role to call, who sees the repair, next step, runbook, English, French)
//
// A runbook is a page of ops/docs, or a section of runbook-alerts.md. {0} is the subject, and {1} a detail.

// The service and the centres.
PROBLEM(no_service, page, both, centre, restore, "vigienoleader",
  "NO SERVICE at {0}{1}, and its view may be outdated", "{0} : SERVICE INTERROMPU ; cette liste peut être périmée")
PROBLEM(list_incomplete, ticket, engineer, all, log, "first-steps",
  "{0} did not send its incidents: problems may be missing", "{0} n’a pas transmis ses incidents : liste incomplète")
PROBLEM(node_down, page, engineer, all, start, "vigienodedown",
  "{0}: out of service: unreachable", "{0} : centre injoignable")
PROBLEM(cut_off, page, engineer, all, network, "vigiecutoff",
  "{0}: out of service: {1}", "{0} : centre hors service, coupé des autres")
PROBLEM(quarantined, page, engineer, all, rejoin, "runbook-rejoin.md",
  "{0}: out of service: quarantined{1}", "{0} : centre en quarantaine")
PROBLEM(halted, page, engineer, all, log, "runbook-apply-halted.md",
  "{0}: out of service: halted at log index {1}", "{0} : nœud arrêté sur l’entrée {1} du journal")
PROBLEM(members_wait, ticket, engineer, all, start, "runbook-rejoin.md",
  "a membership change is waiting for more voters to be running: {1}", "un changement de centres attend des votants")
PROBLEM(archive_incomplete, ticket, engineer, centre, runbook, "runbook-rejoin.md",
  "{0}: still copying closed exams", "{0} : copie des examens clos en cours")
PROBLEM(degraded, ticket, site_lead, all, runbook, "runbook-duty.md",
  "{0}: in degraded mode: its readers are offered exams last", "{0} : mode dégradé")
PROBLEM(posts_closed, ticket, site_lead, all, runbook, "runbook-duty.md",
  "{0}: posts closed: {1}", "{0} : postes fermés : {1}")
PROBLEM(draining, warning, engineer, all, runbook, "runbook-new-centre.md",
  "{0}: draining", "{0} : en cours de retrait")
PROBLEM(link_relayed, warning, engineer, all, network, "vigielinkrelayed",
  "{0}: relayed through {1} because a link is broken; do not stop {1}", "{0} : relayé par {1}, à ne pas arrêter")
PROBLEM(peer_refused, warning, engineer, all, runbook, "vigieremovedcentreruns",
  "a refused node keeps connecting (centre: {0})", "un nœud refusé tente de se connecter (centre : {0})")

// Working alone. The command line adds the local room's contents to the first five.
PROBLEM(awaits_confirmation, page, both, centre, alone, "vigieawaitsconfirmation",
  "{0}: cut off, and waiting for a confirmation to work alone", "{0} : centre isolé, autonomie à confirmer")
PROBLEM(works_alone, page, both, centre, alone, "vigieworksalone",
  "{0}: working alone", "{0} : centre en autonomie")
PROBLEM(returning, page, engineer, centre, hand_over, "vigiereturnstuck",
  "{0}: local work not handed over", "{0} : examens locaux non transférés")
PROBLEM(local_room_frozen, page, both, centre, rejoin, "vigiequarantined",
  "{0}: a quarantine has frozen its local exams", "{0} : examens locaux bloqués par la quarantaine")
PROBLEM(local_room_closing, warning, engineer, centre, runbook, "runbook-working-alone.md",
  "{0}: its empty local room will close", "{0} : sa salle locale, vide, va fermer")
PROBLEM(local_room_unusable, page, both, centre, log, "vigielocalroomunusable",
  "{0}: the journal of its local room cannot be used", "{0} : salle locale illisible, ses examens ne sont pas lus")
PROBLEM(cannot_work_alone, ticket, engineer, centre, network, "vigiecutoff",
  "{0}: it cannot work alone: its data is below level 12, and rises once a quorum runs 0.4.0 or later",
  "{0} : autonomie impossible, ses données attendent le niveau 12 (il faut une majorité en version 0.4.0 ou ultérieure)")

// Disks, clocks and expiries.
PROBLEM(disk_full, page, engineer, centre, disk, "runbook-disk-full.md",
  "{0}: disk full: it refuses new requests", "{0} : disque plein, les demandes sont refusées")
PROBLEM(disk_stalled, page, engineer, all, runbook, "vigiediskstalled",
  "{0}: out of service: its disk has stalled", "{0} : centre hors service, son disque ne répond plus")
PROBLEM(snapshot_unreadable, ticket, engineer, centre, log, "vigiesnapshotunreadable",
  "{0}: its new snapshots cannot be loaded, so its log keeps growing", "{0} : instantané illisible, le journal grossit")
PROBLEM(audit_failing, page, engineer, centre, disk, "vigieauditfailing",
  "{0}: its audit trail cannot be written", "{0} : le journal d’audit ne s’écrit plus")
PROBLEM(archive_damaged, page, engineer, centre, rejoin, "vigiearchivedamaged",
  "{0}: an archive file is damaged", "{0} : archive endommagée")
PROBLEM(records_damaged, warning, engineer, centre, runbook, "vigiediskdamaged",
  "{0}: damaged archive records are not repaired yet", "{0} : des examens archivés sont endommagés")
PROBLEM(disk_slow, ticket, engineer, centre, log, "runbook-damage.md",
  "{0}: slow disk: it avoids becoming the leader", "{0} : disque lent")
PROBLEM(disk_filling, warning, engineer, centre, disk, "runbook-disk-full.md",
  "{0}: the disk is almost full", "{0} : disque presque plein")
PROBLEM(backup_disk_filling, warning, engineer, centre, runbook, "vigiediskfilling",
  "{0}: the disk of its backups is almost full", "{0} : disque des sauvegardes presque plein")
PROBLEM(audit_disk_filling, warning, engineer, centre, disk, "vigiediskfilling",
  "{0}: the disk of its audit trail is almost full", "{0} : disque du journal d’audit presque plein")
PROBLEM(board_disk_filling, warning, engineer, centre, disk, "vigiediskfilling",
  "{0}: the disk of its board's drafts is almost full", "{0} : disque des brouillons presque plein")
PROBLEM(time_wrong, page, engineer, all, clocks, "vigietimewrong",
  "the federation's time is {1} most centres' clocks: see `vigie clock`", "l’heure de la fédération est fausse")
PROBLEM(time_unconfirmed, page, engineer, all, clocks, "vigietimewrong",
  "the federation's time is unconfirmed: check the centres' clocks", "l’heure de la fédération n’est pas confirmée")
PROBLEM(retention_suspended, ticket, engineer, all, clocks, "vigietimewrong",
  "retention is suspended until most clocks show the federation's time", "purge suspendue à cause des horloges")
PROBLEM(clock_wrong, ticket, engineer, all, clocks, "vigieclockwrong",
  "{0}: its clock is {1} the other centres", "{0} : horloge décalée")
PROBLEM(clocks_differ, ticket, engineer, all, clocks, "vigieclockwrong",
  "the clocks of {1}; check both", "les horloges des centres divergent")
PROBLEM(calendars_end, ticket, engineer, all, log, "vigiecalendarsend",
  "the guard calendars end in {1} days", "les calendriers de garde finissent dans {1} jours")
PROBLEM(key_ends, warning, engineer, all, extend, "vigiekeyends",
  "renew: {1}", "à renouveler : {1}")
PROBLEM(right_ends, warning, engineer, all, extend, "vigierightends",
  "renew: {1}", "à renouveler : {1}")
PROBLEM(agreement_ends, warning, engineer, all, extend, "vigierightends",
  "renew: {1}", "à renouveler : {1}")
PROBLEM(roster_ends, warning, duty_head, all, roster, "vigierosterends",
  "renew: {1}", "à renouveler : {1}")
PROBLEM(expiry_ahead, warning, engineer, all, extend, "runbook-expiries.md",
  "review: {1}", "à revoir : {1}")
PROBLEM(expired, warning, engineer, all, extend, "runbook-expiries.md",
  "review: {1}", "à revoir : {1}")
PROBLEM(certificate_ending, ticket, engineer, centre, renew, "vigiecertificateends",
  "{1}: a certificate of feed {0} has under 14 days left", "{1} : un certificat du flux {0} est à renouveler")

// Boards and gateways.
PROBLEM(board_down, page, engineer, centre, board, "vigieboarddown",
  "{0}: its board is down or reaches no node", "{0} : tableau arrêté ou sans liaison")
PROBLEM(board_certificate_expired, page, engineer, centre, renew, "vigieboardcertificateexpired",
  "{0}: its board's certificate has expired", "{0} : le certificat du tableau a expiré")
PROBLEM(board_certificate_ending, ticket, engineer, centre, renew, "vigiecertificateends",
  "{0}: its board's certificate expires within 14 days", "{0} : le certificat du tableau expire sous 14 jours")
PROBLEM(gateway_down, ticket, engineer, centre, images, "vigiepacsgatewayfails",
  "{0}: its PACS gateway is down or reaches no node", "{0} : passerelle PACS arrêtée ou sans liaison")
PROBLEM(pacs_not_watched, page, both, all, images, "vigiepacsnotwatched",
  "PACS {0}: no gateway reports its images", "PACS {0} : aucune passerelle ne signale ses images")
PROBLEM(pacs_silent, page, both, all, images, "vigiepacssilent",
  "PACS {0}: its searches fail", "PACS {0} : les recherches échouent")
PROBLEM(pacs_unknown_hospital, page, engineer, all, images, "vigiepacsunknownhospital",
  "PACS {0}: some studies fit no enabled hospital", "PACS {0} : des images ne relèvent d’aucun hôpital activé")
PROBLEM(table_filling, ticket, engineer, all, runbook, "bounds.md",
  "the table {0} is filling up: {1}", "la table {0} se remplit : {1}")

// Hospitals and other senders.
PROBLEM(urgent_undelivered, page, both, centre, result, "vigieurgentreportundelivered",
  "{0} has not received an urgent report{1}", "{0} n’a pas reçu un compte rendu urgent")
PROBLEM(report_undelivered, page, engineer, centre, link, "vigiereportundelivered",
  "{0} has not received a report{1}", "{0} n’a pas reçu un compte rendu")
PROBLEM(hospital_stranded, ticket, engineer, all, runbook, "runbook-new-centre.md",
  "{0}: all its centres were removed, so it gets no reports",
  "{0} : plus aucun centre ne lui envoie ses comptes rendus")
PROBLEM(history_incomplete, ticket, engineer, all, runbook, "runbook-history.md",
  "{0}: hazards were dropped early, so its orders may lack an allergy",
  "{0} : des risques ont été oubliés, une allergie peut manquer sur ses demandes")
PROBLEM(feed_silent, page, engineer, all, link, "vigiefeedsilent",
  "HL7 link with {0} {1}", "liaison HL7 avec {0} {1}")
PROBLEM(link_fails, ticket, engineer, all, link, "vigielinkfails",
  "HL7 link with {0} {1}", "liaison HL7 avec {0} {1}")
PROBLEM(hospital_certificate_ending, warning, engineer, all, link, "vigielinkfails",
  "HL7 link with {0} {1}", "liaison HL7 avec {0} {1}")
PROBLEM(orders_not_accepted, warning, duty_head, centre, phone, "vigiecutoff",
  "{1}: phone the hospital", "des demandes de {0} n’ont pas pu être acceptées")
PROBLEM(key_slowed, warning, engineer, centre, runbook, "client-budgets.md",
  "{1}: its program asks for more than its budget; see client-budgets.md", "{0} : programme ralenti, trop de requêtes")
PROBLEM(hospital_slowed, warning, engineer, centre, runbook, "client-budgets.md",
  "hospital {0} is slowed at {1}: its new orders may wait behind its backlog", "{0} : flux HL7 engorgé à {1}")

// The duty head's.
PROBLEM(side_unacknowledged, page, duty_head, centre, phone, "vigiesideunacknowledged",
  "{0}: a report may name the wrong side", "{0} : un compte rendu indique peut-être le mauvais côté")
PROBLEM(order_refused, page, duty_head, all, phone, "vigieorderrefused",
  "{0}: an order or a change was refused", "{0} : une demande ou une modification a été refusée")
PROBLEM(resend_needed, page, duty_head, all, phone, "vigieresendneeded",
  "{0} must resend the orders that {1} may have lost", "{0} doit renvoyer les demandes que {1} a pu perdre")
PROBLEM(exam_waits, page, duty_head, centre, staff, "vigieexamwaits",
  "an urgent exam is waiting too long for a reader{1}", "un examen urgent attend un radiologue{1}")
PROBLEM(request_waits, page, duty_head, centre, staff, "vigierequestwaits",
  "an urgent request is waiting too long for a regulator{1}", "une demande urgente attend un régulateur{1}")
PROBLEM(hospital_waits, page, duty_head, centre, phone, "vigiescanwaits",
  "an urgent exam is waiting too long for its hospital's answer or images{1}", "un examen urgent attend la réponse ou les images de son hôpital{1}")
PROBLEM(reading_waits, page, duty_head, centre, reader, "vigiereadingwaits",
  "the report of an urgent exam is overdue{1}", "le compte rendu d’un examen urgent est en retard{1}")
PROBLEM(call_waits, page, duty_head, centre, phone, "vigiecallwaits",
  "nobody has phoned an urgent instruction or result to its hospital{1}", "une consigne ou un résultat urgent n’a pas été téléphoné à l’hôpital{1}")
PROBLEM(critical_waits, page, duty_head, centre, result, "vigiecriticalwaits",
  "a critical result has not reached the doctor{1}", "un résultat critique n’a pas été transmis au médecin{1}")
PROBLEM(task_waits, page, duty_head, centre, decide, "vigietaskwaits",
  "a hold or a task of an urgent exam is overdue{1}", "la mise en attente ou une tâche d’un examen urgent dure trop{1}")
PROBLEM(nobody_reads, page, duty_head, all, staff, "vigienobodyreads",
  "exams are waiting, and no reader is logged in", "des examens attendent, et aucun radiologue n’est connecté")
PROBLEM(duty_lost, page, duty_head, all, duty, "vigiedutylost",
  "the duty head is unreachable and has no deputy", "le chef de garde est injoignable et sans suppléant")
PROBLEM(exams_idle, ticket, duty_head, all, runbook, "runbook-idle-exams.md",
  "idle exams: {1}", "examens sans suite : {1}")
PROBLEM(unrecognised, ticket, engineer, centre, runbook, "first-steps",
  "{0}: {1}", "{0} : {1}")

// Only Prometheus detects the rest, from its history. The board explains them when a page's link names them.
PROBLEM(node_restarts, page, engineer, all, log, "vigienoderestarts",
  "a node keeps restarting", "un nœud redémarre sans cesse")
PROBLEM(rooms_differ, page, engineer, all, log, "vigieroomsdiffer",
  "one centre may show wrong exam data", "un centre affiche peut-être des données fausses")
PROBLEM(not_replicated, page, engineer, all, network, "vigienotreplicated",
  "a centre's requests are not being committed", "les demandes d’un centre ne sont pas enregistrées")
PROBLEM(canary_fails, page, engineer, all, log, "vigiecanaryfails",
  "synthetic exams fail, and probably real ones too", "les examens de test échouent, et sans doute les vrais")
PROBLEM(stored_message_refused, page, both, all, phone, "vigiestoredmessagerefused",
  "an acknowledged HL7 message has had no effect", "un message HL7 acquitté est resté sans effet")
PROBLEM(not_watched, page, engineer, all, monitoring, "vigienotwatched",
  "a Prometheus monitors no node, and can raise no alert", "un Prometheus ne surveille aucun nœud et n’alerte plus")
PROBLEM(paging_fails, page, both, all, monitoring, "vigiepagingfails",
  "pages are not being delivered: watch this list", "les alertes ne sont plus transmises : surveillez cette liste")
