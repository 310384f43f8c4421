// Invites a person of the directory or a new radiologist, and shows the link.

import {useState} from 'react';

import {FormDialog, type FormField, type Option} from '../actions/form_dialog';
import type {Directory, Invitation} from '../common/api_types';
import {addTexts, placeName, tr} from '../common/labels';
import {call, Refused} from '../common/link';
import {dayAndTime} from '../common/time';
import {personOptions} from './parts';

addTexts({
  invite: ['Inviter une personne', 'Invite a person'],
  invite_new: ['Nouveau radiologue', 'New radiologist'],
  invite_person: ['Prénom et nom', 'Full name'],
  invite_rpps: ['Numéro RPPS', 'RPPS number'],
  invite_centre: ['Centre', 'Centre'],
  invite_modalities: ['Habilitations', 'Privileges'],
  invite_all: ['TDM, IRM et radiographie', 'CT, MRI and X-ray'],
  invite_no_mri: ['TDM et radiographie', 'CT and X-ray'],
  invite_regulator_until: ['Qualifié pour la régulation jusqu’au', 'Qualified as a regulator until'],
  invite_wrong_person: ['Vérifiez le nom.', 'Check the name.'],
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

function inviteFields(directory: Directory): FormField[] {
  const ofNew = (key: string, more: Partial<FormField> = {}) => ({
    key,
    label: tr('invite_' + key),
    when: {key: 'id', value: 'new'},
    ...more,
  });
  const people: Option[] = [['new', tr('invite_new')], ...personOptions(directory)];
  const centres = directory.sites.map(({name}): Option => [name, placeName(name)]);
  const modalities: Option[] = [
    ['CT,MR,CR,DX', tr('invite_all')],
    ['CT,CR,DX', tr('invite_no_mri')],
  ];
  return [
    {key: 'id', label: tr('person'), value: 'new', options: people},
    ofNew('person'),
    ofNew('rpps'),
    ofNew('centre', {options: centres, value: centres[0][0]}),
    ofNew('modalities', {options: modalities, value: modalities[0][0]}),
    ofNew('regulator_until', {type: 'date', isOptional: true}),
  ];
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
  const invite = ({id, ...radiologist}: Record<string, string>) =>
    call<Invitation>('keys/invite', id === 'new' ? radiologist : {person: id}).then(setMade, (error) => {
      throw error.body?.field ? new Refused(error.code, tr('invite_wrong_' + error.body.field)) : error;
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
