// Invites a person of the directory or a new one of any role, and shows the link.

import {useState} from 'react';

import {FormDialog, type FormField, type Option} from '../actions/form_dialog';
import type {Directory, Invitation} from '../common/api_types';
import {addTexts, placeName, tr} from '../common/labels';
import {call, Refused} from '../common/link';
import {dayAndTime} from '../common/time';
import {personOptions} from './parts';

const texts = addTexts({
  invite: ['Inviter une personne', 'Invite a person'],
  invite_new: ['Nouvelle personne : {0}', 'New person: {0}'],
  invite_hospital: ['Hôpital', 'Hospital'],
  invite_any_hospital: ['Tous les hôpitaux', 'All hospitals'],
  invite_area: ['Territoire', 'Area'],
  invite_further_role: ['Autre rôle', 'Further role'],
  invite_wrong_hospital: ['Choisissez l’hôpital.', 'Choose the hospital.'],
  invite_wrong_area: ['Choisissez le territoire.', 'Choose the area.'],
  invite_person: ['Prénom et nom', 'Full name'],
  invite_rpps: ['Numéro RPPS', 'RPPS number'],
  invite_centre: ['Centre', 'Centre'],
  invite_modalities: ['Habilitations', 'Privileges'],
  invite_all: ['TDM, IRM et radiographie', 'CT, MRI and X-ray'],
  invite_no_mri: ['TDM et radiographie', 'CT and X-ray'],
  invite_regulator_until: ['Qualifié pour la régulation jusqu’au', 'Qualified as a regulator until'],
  invite_wrong_person: [
    'Ce nom est invalide ou déjà dans l’annuaire. Choisissez la personne dans la liste, ou distinguez les homonymes.',
    'This name is invalid or already in the directory. Choose the person from the list, or make a namesake’s name differ.',
  ],
  invite_wrong_rpps: [
    'Ce numéro RPPS est erroné, ou figure déjà dans l’annuaire.',
    'This RPPS number is mistyped, or is already in the directory.',
  ],
  invite_wrong_centre: ['Ce centre n’a pas de poste de lecture.', 'This centre has no reading post.'],
  invite_wrong_regulator_until: ['La date doit être dans le futur.', 'The date must be in the future.'],
  invite_create: ['Créer le lien', 'Create the link'],
  invite_copy: ['Copier le lien', 'Copy the link'],
  invite_how: [
    'Envoyez ce lien uniquement à {0} : il donne ses accès. Il sert une seule fois et ne sera plus affiché. Expiration : {1}.',
    'Send this link to {0} only: it gives their access. It works once and will not be shown again. It expires: {1}.',
  ],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

/** What each role is asked besides a name. `?` marks an optional field. */
const fieldsOfRole: Record<string, string[]> = {
  reader: ['rpps', 'centre', 'modalities', 'regulator_until?', 'further_role?'],
  requester: ['hospital', 'rpps?'],
  technologist: ['hospital', 'rpps?'],
  regulator: ['centre', 'regulator_until', 'rpps?'],
  assistant: ['centre?', 'hospital?'],
  duty_head: ['centre?'],
  site_lead: ['centre'],
  administrator: [],
  support: [],
  auditor: ['hospital?'],
  observer: ['hospital?'],
  agency: ['area'],
};

/** The first field holds a new person's role, or a known person's id. No hospital is preselected. */
function inviteFields(directory: Directory): FormField[] {
  const places = (list: {name?: string}[] = []) =>
    list.map(({name = ''}): Option => [name, placeName(name)]).sort((a, b) => a[1].localeCompare(b[1], 'fr'));
  const choices: Record<string, Option[]> = {
    centre: directory.sites.map(({name}) => [name, placeName(name)]),
    hospital: places(directory.establishments),
    area: places(directory.areas),
    modalities: [
      ['CT,MR,CR,DX', tr('invite_all')],
      ['CT,CR,DX', tr('invite_no_mri')],
    ],
    further_role: ['duty_head', 'site_lead', 'administrator'].map((role) => [role, tr(`role_${role}`)]),
  };
  const fieldOf = (role: string, name: string): FormField => {
    const key = name.replace('?', '');
    const isOptional = key !== name;
    const field = {
      key: `${role}.${key}`,
      label: tr(`invite_${key}`),
      isOptional,
      when: {key: 'id', value: role},
    };
    const options = choices[key];
    if (key === 'person') return {...field, key}; // the name survives a change of role
    if (!options) return {...field, type: key === 'regulator_until' ? 'date' : undefined};
    if (isOptional)
      return {...field, options: [['', key === 'hospital' ? tr('invite_any_hospital') : '–'], ...options]};
    if (key === 'hospital' || key === 'area')
      return {...field, options: [['', tr('admin_choose')], ...options]};
    return {...field, options, value: options[0][0]};
  };
  const roles = Object.keys(fieldsOfRole);
  const newPeople = roles.map((role): Option => [role, tr('invite_new', tr(`role_${role}`))]);
  return [
    {key: 'id', label: tr('person'), value: 'reader', options: [...newPeople, ...personOptions(directory)]},
    ...roles.flatMap((role) => ['person', ...fieldsOfRole[role]].map((name) => fieldOf(role, name))),
  ];
}

function inviteeOf({id, ...values}: Record<string, string>) {
  if (!(id in fieldsOfRole)) return {person: id};
  const {further_role: further = '', ...details} = Object.fromEntries(
    Object.entries(values).map(([key, value]) => [key.replace(id + '.', ''), value]),
  );
  return {...details, roles: `${id} ${further}`};
}

export function InviteDialog({directory, onClose}: {directory: Directory; onClose: () => void}) {
  const [made, setMade] = useState<Invitation | null>(null);
  const dialog = {title: tr('invite'), onClose};
  if (made) {
    const link = location.origin + made.path;
    const copy = () => navigator.clipboard.writeText(link).then(onClose);
    return (
      <FormDialog key="link" {...dialog} confirm={tr('invite_copy')} onConfirm={copy}>
        <p className="callout">{tr('invite_how', made.person, dayAndTime(made.until))}</p>
        <code className="admin-command">{link}</code>
      </FormDialog>
    );
  }
  const invite = (values: Record<string, string>) =>
    call('keys/invite', inviteeOf(values)).then(setMade, (error) => {
      throw error.body?.field ? new Refused(error.code, tr(`invite_wrong_${error.body.field}`)) : error;
    });
  return (
    <FormDialog
      {...dialog}
      fields={inviteFields(directory)}
      confirm={tr('invite_create')}
      onConfirm={invite}
    />
  );
}
