// The texts of the login page, the lock screen and the account dialog.

import {addTexts} from '../common/labels';

const texts = addTexts({
  locked_silent: [
    'Cet écran ne sonnera qu’une fois déverrouillé.',
    'This screen cannot ring until unlocked.',
  ],
  login: ['Connexion', 'Log in'],
  name: ['Nom', 'Name'],
  password: ['Mot de passe', 'Password'],
  post: ['Poste', 'Workstation'],
  post_how: [
    'Où vous êtes assis. Deux régulateurs au même poste forment un binôme.',
    'Your workstation. Two regulators at the same workstation form a pair.',
  ],
  enter: ['Entrer', 'Log in'],
  login_expired: [
    'Le délai est dépassé : saisissez de nouveau votre mot de passe.',
    'The login timed out. Enter your password again.',
  ],
  login_revoked: [
    'Votre accès a été révoqué ou a expiré. Contactez un administrateur ; pour une urgence, téléphonez à la garde.',
    'Your access was revoked or has expired. Contact an administrator. In an emergency, phone the on-call service.',
  ],

  // Enrolment and reset.
  first_time: ['Première connexion ?', 'First login?'],
  enrol: ['Créer mon compte', 'Create my account'],
  invited_how: [
    'Choisissez un mot de passe. Votre nom de connexion est « {0} ».',
    'Choose a password. Your login name is “{0}”.',
  ],
  enrol_how: [
    'Choisissez un mot de passe. Un administrateur devra ensuite confirmer votre compte.',
    'Choose a password. An administrator must then confirm your account.',
  ],
  name_how: ['Comme dans l’annuaire de la garde.', 'As it is in the directory.'],
  forgotten: ['Mot de passe oublié ?', 'Forgot your password?'],
  reset: ['Réinitialiser mon compte', 'Reset my account'],
  reset_how: [
    'Choisissez un nouveau mot de passe. Rien ne change tant qu’un administrateur n’a pas confirmé. Vos brouillons, vos phrases et votre second facteur seront alors perdus. Si seul votre téléphone est perdu, connectez-vous plutôt avec votre mot de passe.',
    'Choose a new password. Nothing changes until an administrator confirms it. Your drafts, phrases and second factor are then lost. If you only lost your phone, log in with your password instead.',
  ],
  key_fingerprint: ['Empreinte à lui lire au téléphone :', 'Fingerprint to read out by phone:'],
  confirm_key: [
    'Transmettez cette commande à un administrateur. Vous pourrez vous connecter quand il l’aura exécutée.',
    'Give this command to an administrator. You can log in once they have run it.',
  ],
  account_local: [
    'Pour l’instant, seul le tableau de ce centre en a connaissance.',
    'So far, only this centre’s board knows about this.',
  ],

  // Passwords.
  password_current: ['Mot de passe actuel', 'Current password'],
  password_new: ['Nouveau mot de passe', 'New password'],
  password_again: ['Confirmation', 'Repeat it'],
  password_how: [
    'Par exemple cinq mots sans rapport entre eux. Évitez les noms, les dates et les suites de touches.',
    'For example, five unrelated words. Avoid names, dates and keyboard sequences.',
  ],
  password_differs: ['Les deux saisies sont différentes.', 'The two entries differ.'],
  password_change: ['Changer de mot de passe', 'Change password'],
  password_changed: [
    'Mot de passe changé. Vos autres sessions sont fermées.',
    'Your password is changed. Your other logins have ended.',
  ],

  // The second factor.
  second_factor: ['Second facteur', 'Second factor'],
  factor_provider: ['S’identifier avec {0}', 'Continue with {0}'],
  factor_required: [
    'Un second facteur est exigé pour accéder aux données des patients.',
    'A second factor is required for access to patient data.',
  ],
  factor_none: [
    'Votre second facteur n’est pas disponible sur ce tableau. Utilisez celui d’un autre centre, ou un code de secours.',
    'Your second factor is not available on this board. Use another centre’s board, or a recovery code.',
  ],
  factor_lost: ['Téléphone ou carte perdus ?', 'Lost your phone or card?'],
  factor_lost_how: [
    'Sans code de secours, appelez un administrateur : il réinitialise votre second facteur, et vous gardez vos brouillons et vos phrases.',
    'Without a recovery code, call an administrator. They reset your second factor, and you keep your drafts and phrases.',
  ],
  recovery_code: ['Code de secours', 'Recovery code'],
  recovery_code_how: ['L’un de ceux que vous avez notés.', 'One of those that you wrote down.'],
  recovery_keep: [
    'Notez ces codes de secours, et gardez-les ailleurs que sur votre téléphone ou ce poste. Chacun remplace une fois votre second facteur. Ils ne seront plus affichés.',
    'Write down these recovery codes, and keep them away from your phone and this workstation. Each replaces your second factor once. They will not be shown again.',
  ],
  recovery_noted: ['J’ai noté ces codes', 'I have written them down'],
  recovery_renew: ['Créer de nouveaux codes de secours', 'Create new recovery codes'],
  recovery_renewed: [
    'Seuls les nouveaux codes de secours sont valables.',
    'Only the new recovery codes work.',
  ],
  recovery_used: [
    'Code de secours utilisé ; il en reste {0}. Si votre téléphone est perdu, changez d’application d’authentification.',
    'You used a recovery code, and have {0} left. If your phone is lost, replace the authenticator app.',
  ],
  expiry_at: ['{0} Échéance : {1}.', '{0} End: {1}.'],
  recovery_none: [
    'Créez des codes de secours, pour pouvoir vous connecter sans votre téléphone.',
    'Create recovery codes, so that you can log in without your phone.',
  ],
  totp_code: ['Code à 6 chiffres', '6-digit code'],
  totp_code_how: ['Affiché par votre application d’authentification.', 'Shown by your authenticator app.'],
  totp_check: ['Valider', 'Confirm'],
  totp_set_up: ['Configurer une application d’authentification', 'Set up an authenticator app'],
  totp_replace: ['Changer d’application d’authentification', 'Replace the authenticator app'],
  totp_scan: [
    'Scannez ce QR code avec l’application d’authentification de votre téléphone, ou saisissez-y la clé ci-dessous.',
    'Scan this QR code with the authenticator app on your phone, or type the key below into it.',
  ],
  totp_qr: ['QR code de configuration', 'Set-up QR code'],
  totp_continue: ['Continuer', 'Continue'],
  totp_ready: [
    'Application configurée. Son code vous sera demandé à la connexion.',
    'The app is set up. You will be asked for its code when you log in.',
  ],
  totp_fallback: [
    'Configurez une application d’authentification : sans elle, vous ne pourrez pas vous connecter si le fournisseur d’identité est en panne.',
    'Set up an authenticator app. Without one, you cannot log in while the identity provider is down.',
  ],
  account: ['Mon compte', 'My account'],

  // The lock screen.
  locked: ['Écran verrouillé', 'Screen locked'],
  locked_how: ['Rien de ce que vous avez écrit n’est perdu.', 'Your text is not lost.'],
  lock: ['Verrouiller l’écran', 'Lock the screen'],
  unlock: ['Déverrouiller', 'Unlock'],
  log_out: ['Se déconnecter', 'Log out'],

  // Roles that have no screen.
  no_roles: [
    'Votre clé est connue, mais l’annuaire ne vous donne aucun rôle ici.',
    'Your key is valid, but the directory gives you no role here.',
  ],
  no_screen_gateway: [
    'Le rôle de passerelle n’a pas d’écran. Un programme utilise l’API avec un jeton, qu’un administrateur crée par « vigie token create ».',
    'The gateway role has no screen. A program uses the API with a token, which an administrator creates with “vigie token create”.',
  ],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}
