// Every error code: ERRC(number, enumerator, "name", "what was wrong", "advice", "French").
ERRC(0, ok, "ok", "done", "nothing to do", "fait")
// What was sent (1..19): sending the same again cannot succeed.
ERRC(1, malformed, "malformed", "the message cannot be decoded", "fix the sending program",
     "le message ne se lit pas")
ERRC(2, too_large, "too_large", "a size limit is exceeded", "send less data", "texte trop long")
ERRC(3, wrong_version, "wrong_version", "this protocol version is not supported",
     "upgrade the older side", "cette version du protocole n'est pas parlée ici")
ERRC(4, unauthorised, "unauthorised", "this role is not allowed to do that",
     "ask the duty head, or use the right key", "ce rôle n'y a pas droit")
ERRC(5, unknown_key, "unknown_key", "the key is not in the directory",
     "ask an administrator to confirm the key", "cette clé n'est pas dans l'annuaire")
ERRC(6, wrong_federation, "wrong_federation", "the message is for another federation",
     "check `federation` in the settings", "c'est une autre fédération")
ERRC(7, unknown_command, "unknown_command", "this node does not know the command",
     "upgrade the node", "ce nœud ne connaît pas cette commande")
ERRC(8, level_too_low, "level_too_low", "the federation's level is too low for this",
     "upgrade all nodes, then raise the level",
     "la salle ne le permet pas encore : des nœuds sont à mettre à jour")
ERRC(9, bad_value, "bad_value", "a field's value is not allowed", "correct the field",
     "une valeur n'est pas permise")
ERRC(10, duplicate_site, "duplicate_site", "two nodes claim to be the same site",
     "stop the copy; every node needs its own id and key", "deux nœuds se disent le même centre")
// What the room answers (20..49): nothing was changed.
ERRC(20, stale, "stale", "the exam has changed since that epoch",
     "reload the exam; a signed report is stored as a late report", "l'examen a avancé depuis")
ERRC(21, superseded, "superseded", "another client has taken over the session", "stop this client",
     "ce bureau a été repris ailleurs")
ERRC(22, request_reused, "request_reused",
     "the request number was already used for another command",
     "fix the client; nothing was applied", "ce numéro de requête a déjà servi")
ERRC(23, old_request, "old_request", "the request is too old for its reply to be remembered",
     "check the exam's state; the request is not applied again", "cette requête est trop ancienne")
ERRC(24, retry_from, "retry_from", "request numbers must be consecutive",
     "resend from the number in the reply", "il manque une requête avant celle-ci")
ERRC(25, no_session, "no_session", "the session is unknown or has ended",
     "attach with the next incarnation", "la session est finie")
ERRC(26, unknown_exam, "unknown_exam", "no such open exam", "check the number",
     "pas d'examen ouvert de ce numéro")
ERRC(27, wrong_state, "wrong_state", "not allowed in the exam's state", "check the exam's state",
     "pas dans cet état")
ERRC(28, not_holder, "not_holder", "another person holds the exam", "no action is needed",
     "ce n'est pas à vous")
ERRC(29, not_eligible, "not_eligible", "this reader is not eligible for the exam",
     "choose another reader", "ce lecteur ne peut pas l'avoir")
ERRC(30, site_full, "site_full", "all posts of the centre are taken",
     "free a post, or log in at another centre", "tous les postes du centre sont pris")
ERRC(31, unknown_establishment, "unknown_establishment",
     "the establishment is not in the directory", "add it to the directory",
     "établissement inconnu")
ERRC(32, modality_excluded, "modality_excluded", "ultrasound is not read remotely",
     "phone the referral centre named in the reply", "une échographie ne se lit pas à distance")
ERRC(33, limit_reached, "limit_reached", "a limit has been reached", "try again later",
     "il n'y a plus de place")
ERRC(34, already_final, "already_final", "a final report already exists", "send an addendum",
     "un compte rendu est déjà signé (son auteur : completer, rectifier)")
ERRC(35, unknown_protocol, "unknown_protocol", "the protocol is not in the directory",
     "choose a protocol from the directory", "protocole inconnu")
ERRC(36, acquisition_begun, "acquisition_begun",
     "acquisition has begun, so the exam must be reported", "ask the regulator",
     "l'examen a commencé")
ERRC(37, busy_reader, "busy_reader", "the reader is reading another exam", "finish that exam first",
     "le lecteur a un examen en main")
ERRC(38, unknown_person, "unknown_person", "the person is not in the directory",
     "add the person to the directory", "personne inconnue")
ERRC(39, gap, "gap", "the requested events are no longer retained",
     "use the full view that follows", "des événements trop anciens ne sont plus là")
ERRC(40, unknown_key_order, "unknown_order", "no open exam has this order number",
     "check the number, or send the order", "aucun examen ouvert n'a ce numéro de demande")
ERRC(41, other_patient, "other_patient", "that order number belongs to another patient",
     "check the patient; an order cannot move an exam to another patient",
     "ce numéro de demande est celui d'un autre patient")
ERRC(42, reason_required, "reason_required", "access to this exam needs a stated reason",
     "ask again with a reason (`--reason`); the access is recorded",
     "l'accès à cet examen demande un motif, qui sera enregistré")
ERRC(43, erased, "erased", "the exam's data has been erased",
     "ask the requesting hospital, which archives its reports",
     "les données de cet examen ont été effacées")
ERRC(44, moved, "moved", "the exam is being moved from the local room to the shared room",
     "repeat the command in the shared room, or take the exam back with `read_here`",
     "l'examen est en cours de transfert vers la salle commune")
ERRC(45, program_fault, "program_fault", "a fault in Vigie prevents this",
     "work by phone, and report the fault to the developers",
     "une erreur de Vigie l'empêche : téléphonez")
// Not now (50..69): try again, with the same request number.
ERRC(50, no_leader, "no_leader", "there is no quorum at the moment",
     "retry with the same request number", "pas de majorité en ce moment : recommencez")
ERRC(51, busy, "busy", "the node is overloaded", "retry later with the same request number",
     "le nœud est surchargé : recommencez")
ERRC(52, stopping, "stopping", "the node is stopping", "use another centre", "le nœud s'arrête")
ERRC(53, timeout, "timeout", "no answer in time: the outcome is unknown",
     "retry with the same request number", "pas de réponse : recommencez")
ERRC(54, unreachable, "unreachable", "no centre answers", "check the network",
     "aucun centre ne répond")
ERRC(55, kept, "kept", "stored at this centre, which forwards it once there is a quorum",
     "nothing is lost; retry with the same request number", "gardé ici, transmis dès que possible")
ERRC(56, disk_stalled, "disk_stalled", "this node's disk has stalled",
     "use another centre; repair the disk: ops/docs/runbook-alerts.md#vigiediskstalled",
     "le disque de ce centre ne répond plus")
// This machine (70..89): for the one who runs the site.
ERRC(70, disk_full, "disk_full", "the disk is full", "free some disk space", "le disque est plein")
ERRC(71, io_error, "io_error", "reading or writing failed", "check the disk",
     "lire ou écrire a échoué")
ERRC(72, corrupt, "corrupt", "stored data is damaged",
     "never repair by hand; rejoin: `vigie site rejoin SITE`, ops/docs/runbook-rejoin.md",
     "des données sont abîmées")
ERRC(73, foreign_folder, "foreign_folder", "the data directory belongs to another node",
     "set data_dir to this node's own data directory", "ce dossier est celui d'un autre nœud")
ERRC(74, locked, "locked", "another process is using it", "stop the other process",
     "un autre programme s'en sert")
ERRC(75, port_in_use, "port_in_use", "the address is already in use",
     "stop the other process or change the port", "ce port est pris")
ERRC(76, bad_configuration, "bad_configuration", "the configuration is wrong",
     "correct the named line", "la configuration est fausse")
ERRC(77, not_found, "not_found", "no such file, key or record", "check the name", "introuvable")
ERRC(78, quarantined, "quarantined", "this node is quarantined: it may have lost acknowledged data",
     "use another centre; this site must rejoin as a learner", "ce nœud est mis à l'écart")
ERRC(79, apply_halted, "apply_halted", "this node halted before a log entry that crashes it",
     "use another centre; install a fixed vigied: ops/docs/runbook-apply-halted.md",
     "ce nœud s'est arrêté avant une entrée")
