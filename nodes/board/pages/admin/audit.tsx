// The audit trail of all centres. The nodes record each query, so this tab never polls.

import {useEffect, useMemo, useRef, useState} from 'react';

import {href, navigate, type Query} from '../common/address';
import type {AuditPage, AuditRecord, Directory} from '../common/api_types';
import {addTexts, hasText, placeName, placeOptions, tr, type LabelKey} from '../common/labels';
import {call, type Refused} from '../common/link';
import {dateText} from '../common/time';
import {Button, Check, Field, submitting} from '../design/controls';
import {Empty, Panel} from '../design/layout';
import {Table, type Column} from '../design/table';
import {joined} from '../worklist/text';
import {Pending, personOptions, type TabProps} from './parts';
import {auditCriteria, auditFilters, auditKinds} from './rules';

const texts = addTexts({
  admin_order_number: ['N° de demande de l’hôpital', 'Hospital’s order number'],
  admin_anybody: ['Toutes', 'Anybody'],
  admin_with_reason: ['Ouverts avec un motif', 'Opened with a reason'],
  admin_audit_confined: ['Seulement les examens et le personnel de {0}.', 'Only the exams and staff of {0}.'],
  admin_from_day: ['Du', 'From'],
  admin_until_day: ['Au', 'To'],
  admin_search: ['Interroger', 'Query'],
  admin_records: ['Enregistrements', 'Records'],
  admin_audit_scope: [
    'Tous les centres, du plus récent au plus ancien. Votre consultation est elle-même enregistrée.',
    'All centres, newest first. Your query is itself recorded.',
  ],
  admin_searching: ['La recherche continue…', 'Still searching…'],
  admin_time: ['Heure', 'Time'],
  admin_action: ['Action', 'Action'],
  admin_detail: ['Détail technique', 'Technical detail'],
  admin_line: ['ligne {0}', 'line {0}'],
  admin_system: ['système', 'system'],
  admin_former_person: ['personne n° {0}', 'person {0}'],
  admin_stated_reason: ['motif : {0}', 'reason: {0}'],
  admin_incomplete: ['Liste incomplète.', 'The list is incomplete.'],
  admin_missing_unreachable: ['{0} ne répond pas.', '{0} does not answer.'],
  admin_missing_not_listed: [
    '{0} manque dans la configuration de ce tableau.',
    '{0} is not in this board’s configuration.',
  ],
  admin_missing_removed: [
    '{0} a quitté la fédération : son journal se lit en ligne de commande.',
    '{0} has left the federation: read its trail on the command line.',
  ],
  admin_missing_refused: ['{0} ne reconnaît pas votre rôle.', '{0} does not accept your role.'],
  admin_missing_unreadable: ['{0} ne peut pas lire son journal.', '{0} cannot read its trail.'],
  admin_missing_damaged: [
    'Des lignes du journal de {0} sont endommagées : faites-le vérifier.',
    'Some lines of the trail of {0} are damaged: have it verified.',
  ],
  admin_missing_order_too_broad: [
    '{0} n’a pas pu retrouver tous les examens de cette demande : cherchez par n° d’examen.',
    '{0} could not find all exams of this order: search by exam number.',
  ],
  admin_audit_read: ['Consultation', 'Read'],
  admin_audit_command: ['Modification', 'Change'],
  admin_audit_login: ['Connexion', 'Login'],
  admin_audit_attach: ['Session', 'Session'],
  admin_audit_delivery: ['Envoi à l’hôpital', 'Delivery'],
  admin_audit_audit: ['Audit', 'Audit'],
  admin_audit_witness: ['Contrôle entre centres', 'Check between centres'],
  admin_audit_trail: ['Tenue du journal', 'Trail maintenance'],
  admin_what_exam: ['dossier de l’examen', 'exam record'],
  admin_what_exam_download: ['compte rendu téléchargé (PDF)', 'report downloaded (PDF)'],
  admin_what_directory_download: ['liste du personnel téléchargée', 'list of people downloaded'],
  admin_what_research_export: ['export pour la recherche', 'research export'],
  admin_what_set_objection: ['opposition à la recherche', 'objection to research'],
  admin_what_rule_changed: ['règle d’accès ou de conservation modifiée', 'access or retention rule changed'],
  admin_what_exams: ['liste d’examens', 'exam list'],
  admin_what_why: ['explication de l’attribution', 'routing explanation'],
  admin_what_search: ['recherche', 'search'],
  admin_what_card: ['fiche affichée', 'card shown'],
  admin_what_event: ['notification affichée', 'event shown'],
  admin_what_incidents: ['incidents', 'incidents'],
  admin_what_studies: ['images sans demande', 'unmatched studies'],
  admin_what_statistics: ['statistiques', 'statistics'],
  admin_what_aggregates: ['chiffres d’activité', 'figures'],
  admin_what_status: ['état du service', 'service status'],
  admin_what_directory: ['annuaire', 'directory'],
  admin_what_readers: ['liste des lecteurs', 'list of readers'],
  admin_what_roster: ['tableau de garde', 'roster'],
  admin_what_kept: ['comptes rendus en attente', 'stored reports'],
  admin_what_audit: ['journal d’audit', 'audit trail'],
  admin_what_patient_find: ['recherche d’un patient', 'patient lookup'],
  admin_what_patient_export: ['export des données d’un patient', 'patient export'],
  admin_what_attach: ['ouverture de session', 'session opened'],
  admin_what_login: ['connexion', 'login'],
  admin_what_logout: ['déconnexion', 'logout'],
  admin_what_lock: ['verrouillage', 'lock'],
  admin_what_unlock: ['déverrouillage', 'unlock'],
  admin_what_enrol: ['demande de compte', 'enrolment'],
  admin_what_reset: ['demande de réinitialisation', 'reset request'],
  admin_what_password: ['changement de mot de passe', 'password change'],
  admin_what_second_factor: ['second facteur', 'second factor'],
  admin_what_second_factor_lock: ['blocage du second facteur', 'second factor locked'],
  admin_what_second_factor_reset: ['réinitialisation du second facteur', 'second factor reset'],
  admin_what_report: ['compte rendu', 'report'],
  admin_what_preliminary: ['compte rendu préliminaire', 'preliminary report'],
  admin_what_ending: ['avis de refus ou d’annulation', 'notice of refusal or cancellation'],
  admin_what_notice: ['avis d’avancement', 'status notice'],
  admin_what_list: ['lecture du journal', 'trail query'],
  admin_what_verify: ['vérification du journal', 'trail verification'],
  admin_what_amend: ['demande modifiée', 'order changed'],
  admin_what_amend_closed: ['patient d’un examen clos modifié', 'patient of a closed exam changed'],
  admin_what_ack_report: ['compte rendu ouvert', 'report opened'],
  admin_what_pin: ['priorité manuelle', 'pinned or unpinned'],
  admin_what_answer_cancel: ['réponse à une annulation', 'answer to a cancellation'],
  admin_what_revise_report: ['compte rendu révisé', 'report revised'],
  admin_what_hand_over: ['décision de fin de garde', 'hand-over'],
  admin_what_add_finding: ['résultat d’IA', 'AI result'],
  admin_what_note_finding: ['résultat d’IA', 'AI result'],
  admin_what_note_study: ['images signalées', 'study reported'],
  admin_what_file_report: ['compte rendu transmis après coupure', 'stored report forwarded'],
  admin_what_notify_sender: ['réponse à envoyer à l’hôpital', 'answer queued for the hospital'],
  admin_what_delivery_result: ['résultat d’un envoi', 'delivery result'],
  admin_what_apply_directory: ['annuaire modifié', 'directory changed'],
  admin_what_publish_roster: ['tableau de garde importé', 'roster imported'],
  admin_what_read_here: ['examen repris dans la salle locale', 'taken into the local room'],
  admin_what_import_exams: ['reçu d’une salle locale', 'imported from a local room'],
  admin_what_accept_invitation: ['invitation utilisée', 'invitation used'],
  admin_what_change_key: ['clé confirmée ou révoquée', 'key confirmed or revoked'],
  admin_what_change_site: ['centre modifié', 'centre changed'],
  admin_what_move_site: ['adresse d’un centre modifiée', 'centre moved'],
  admin_what_set_level: ['niveau relevé', 'level raised'],
  admin_what_forget: ['effacement de données', 'erasure'],
  admin_what_own: ['point de contrôle du centre', 'own checkpoint'],
  admin_what_other: ['point de contrôle d’un autre centre', 'another centre’s checkpoint'],
  admin_what_checkpoint: ['point de contrôle', 'checkpoint'],
  admin_what_file: ['nouveau fichier', 'new file'],
  admin_what_start: ['démarrage', 'start'],
  admin_what_stop: ['arrêt', 'stop'],
  admin_what_expired: ['fichiers expirés', 'files expired'],
  admin_what_lost: ['lignes perdues', 'lines lost'],
  admin_what_snapshot: ['rattrapage par instantané', 'caught up by snapshot'],
  admin_outcome_queued: ['en cours d’envoi', 'queued'],
  admin_outcome_withdrawn: ['retiré', 'withdrawn'],
  admin_outcome_refused: ['refusé', 'refused'],
  admin_outcome_wrong_password: ['mot de passe incorrect', 'wrong password'],
  admin_outcome_bad_invitation: ['invitation non valable', 'invalid invitation'],
  admin_outcome_weak_password: ['mot de passe trop faible', 'weak password'],
  admin_outcome_wrong_code: ['code incorrect', 'wrong code'],
  admin_outcome_codes_locked: ['trop de codes incorrects', 'too many wrong codes'],
  admin_outcome_code_used: ['code déjà utilisé', 'code already used'],
  admin_outcome_second_factor: ['second facteur demandé', 'second factor asked for'],
  admin_outcome_unconfirmed: ['compte non confirmé', 'account not confirmed'],
  admin_outcome_key_revoked: ['clé révoquée ou expirée', 'key revoked or expired'],
  admin_outcome_known: ['compte déjà existant', 'account exists'],
  admin_outcome_provider_refused: [
    'refusé par le fournisseur d’identité',
    'refused by the identity provider',
  ],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

interface Found extends AuditPage {
  isBusy: boolean;
  failure: string;
}
const nothingYet: Found = {records: [], next: '', missing: [], isBusy: true, failure: ''};
const recordsPerLoad = 100;

function withPage(before: Found, {records, next, missing}: AuditPage): Found {
  const earlier = before.missing.filter((old) => !missing.some((one) => one.centre === old.centre));
  const all = [...before.records, ...records].sort((a, b) => Date.parse(b.time) - Date.parse(a.time));
  return {...before, records: all, next, missing: [...earlier, ...missing]};
}

/**
 * The records so far, and a function that loads more from a page on; the empty page starts again.
 * A long search comes in several replies, each of which is shown at once.
 */
function useAudit(filters: Query): [Found, (page: string) => void] {
  const [found, setFound] = useState(nothingYet);
  const latest = useRef(0);
  const load = async (page: string) => {
    const number = ++latest.current;
    let shown = page ? {...found, isBusy: true, failure: ''} : nothingYet;
    const wanted = shown.records.length + recordsPerLoad;
    try {
      do {
        setFound(shown);
        shown = withPage(shown, await call('audit', auditCriteria(filters, shown.next)));
      } while (number === latest.current && shown.next && shown.records.length < wanted);
    } catch (error) {
      shown = {...shown, failure: (error as Refused).message || tr('unreachable')};
    }
    if (number === latest.current) setFound({...shown, isBusy: false});
  };
  useEffect(() => {
    load('');
    return () => {
      latest.current++;
    };
  }, [filters]);
  return [found, load];
}

interface AuditFormProps {
  filters: Query;
  directory: Directory | null;
  ownHospital: string;
  onSearch: (typed: Query) => void;
}

function AuditForm({filters, directory, ownHospital, onSearch}: AuditFormProps) {
  const [typed, setTyped] = useState(filters);
  useEffect(() => setTyped(filters), [filters]);
  const field = (name: string) => ({
    value: typed[name],
    onChange: (value: string) => setTyped({...typed, [name]: value}),
  });
  const choice = (
    name: string,
    label: LabelKey,
    options: [string, string][],
    any: LabelKey = 'admin_every',
  ) => <Field label={tr(label)} options={[['', tr(any)], ...options]} {...field(name)} />;
  const kinds = auditKinds.map((kind): [string, string] => [kind, tr(`admin_audit_${kind}`)]);
  return (
    <form className="admin-filters admin-criteria" onSubmit={submitting(() => onSearch(typed))}>
      <Field label={tr('admin_exam_number')} {...field('exam')} />
      <Field label={tr('admin_order_number')} {...field('order')} />
      {choice('person', 'person', personOptions(directory), 'admin_anybody')}
      {!ownHospital && choice('hospital', 'admin_hospital', placeOptions(directory?.establishments))}
      {choice('kind', 'admin_type', kinds)}
      <Field label={tr('admin_from_day')} type="date" {...field('from')} />
      <Field label={tr('admin_until_day')} type="date" {...field('until')} />
      <Check
        label={tr('admin_with_reason')}
        isOn={!!typed.stated}
        onChange={(isOn) => setTyped({...typed, stated: isOn ? '1' : ''})}
      />
      <Button label={tr('admin_search')} kind="main" />
    </form>
  );
}

function whatText({what, what_text}: AuditRecord) {
  if (hasText('admin_what_' + what)) return tr(`admin_what_${what}`);
  return what_text || what.replace(/_/g, ' ');
}

function outcomeText({outcome, outcome_text}: AuditRecord) {
  return hasText('admin_outcome_' + outcome) ? tr(`admin_outcome_${outcome}`) : outcome_text || outcome;
}

function auditColumns(): Column<AuditRecord>[] {
  const twoLines = (first: string, second: string) => (
    <>
      {first}
      <small>{second}</small>
    </>
  );
  const time = (at: string) => (
    <span className="number">{twoLines(new Date(at).toLocaleTimeString('fr-FR'), dateText(at))}</span>
  );
  const person = (row: AuditRecord) =>
    row.name ||
    (row.person
      ? tr('admin_former_person', row.person)
      : tr(row.kind === 'login' ? 'unknown' : 'admin_system'));
  return [
    {title: tr('admin_time'), cell: (row) => time(row.time)},
    {title: tr('person'), cell: (row) => twoLines(person(row), row.role && tr(`role_${row.role}`))},
    {
      title: tr('admin_action'),
      cell: (row) => (
        <>
          {whatText(row)}
          {row.outcome !== 'ok' && (
            <span className={row.outcome === 'queued' ? 'soft' : 'warn'}> — {outcomeText(row)}</span>
          )}
          <small>
            {joined(tr(`admin_audit_${row.kind}`), row.reason && tr('admin_stated_reason', row.reason))}
          </small>
        </>
      ),
    },
    {
      title: tr('exam'),
      cell: (row) =>
        row.exam && (
          <a className="number" href={href('admin', 'audit', {exam: row.exam})}>
            {row.exam}
          </a>
        ),
    },
    {
      title: tr('admin_hospital'),
      from: 'tablet',
      cell: (row) => twoLines(placeName(row.hospital), row.order),
    },
    {
      title: tr('centre'),
      from: 'tablet',
      cell: (row) => twoLines(placeName(row.centre), tr('admin_line', row.sequence)),
    },
    {
      title: tr('admin_detail'),
      from: 'laptop',
      cell: (row) => <code className="soft">{[row.post, row.detail].filter(Boolean).join(' ')}</code>,
    },
  ];
}

export function AuditTab({me, link, address, directory}: TabProps) {
  const filters = useMemo(() => auditFilters(address.query, link.now()), [JSON.stringify(address.query)]);
  const [found, load] = useAudit(filters);
  const search = (typed: Query) => {
    const target = href('admin', 'audit', typed);
    if (target === location.hash) load('');
    else navigate(target);
  };
  const {records, missing, isBusy, failure, next} = found;
  return (
    <>
      <AuditForm filters={filters} directory={directory} ownHospital={me.establishment} onSearch={search} />
      <div role="alert">
        {failure && <p className="callout alert">{failure}</p>}
        {missing.length > 0 && (
          <p className="callout alert">
            <b>{tr('admin_incomplete')}</b>{' '}
            {missing.map(({centre, why}) => tr(`admin_missing_${why}`, placeName(centre))).join(' ')}
          </p>
        )}
      </div>
      <Panel title={tr('admin_records')} count={records.length} isFlush region="audit">
        <p className="admin-note">
          {me.establishment && tr('admin_audit_confined', placeName(me.establishment))}{' '}
          {tr('admin_audit_scope')} {isBusy && next && <b>{tr('admin_searching')}</b>}
        </p>
        {records.length > 0 && (
          <Table
            caption={tr('admin_list_of', tr('admin_records'))}
            columns={auditColumns()}
            rows={records}
            keyOf={(row) => `${row.centre} ${row.sequence} ${row.time}`}
          />
        )}
        {records.length === 0 && isBusy && <Pending />}
        {records.length === 0 && !isBusy && !failure && <Empty icon="search" title={tr('admin_no_match')} />}
        {next && (
          <div className="admin-footer">
            <Button label={tr('show_more')} disabled={isBusy} onClick={() => load(next)} />
          </div>
        )}
      </Panel>
    </>
  );
}
