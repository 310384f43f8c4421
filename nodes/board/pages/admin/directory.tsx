// The directory's people, hospitals, centres and protocols, and the dialog for a person who leaves.

import {useState, type ReactNode} from 'react';

import {FormDialog, type Option} from '../actions/form_dialog';
import {href} from '../common/address';
import type {Directory, Establishment, Person, Protocol, Site} from '../common/api_types';
import {modalityText, placeName, tr} from '../common/labels';
import {command} from '../common/link';
import {Button} from '../design/controls';
import {Badge, Tabs} from '../design/layout';
import type {Column} from '../design/table';
import {Filters, Pending, Rows, type TabProps} from './parts';
import {matches} from './rules';

/** A column whose text the filter searches. */
interface TextColumn<T> extends Omit<Column<T>, 'cell'> {
  text: (row: T) => string | number | undefined;
  show?: (text: string, row: T) => ReactNode;
}

const asCode = (text: string) => <code>{text}</code>;
const asNumber = (text: string) => <span className="number">{text}</span>;
const roleText = (role: string) => tr(`role_${role}`);

interface ListingProps<T> {
  title: string;
  columns: TextColumn<T>[];
  rows: T[];
  filter: string;
}

function Listing<T>({title, columns, rows, filter}: ListingProps<T>) {
  const listed = rows
    .map((row, index) => ({index, texts: columns.map((column) => String(column.text(row) ?? ''))}))
    .filter(({texts}) => matches(filter, texts))
    .sort((a, b) => a.texts[0].localeCompare(b.texts[0], 'fr', {numeric: true}));
  return (
    <Rows
      caption={tr('admin_list_of', title)}
      columns={columns.map(({show, ...column}, i) => ({
        ...column,
        cell: ({texts, index}: (typeof listed)[number]) =>
          show && texts[i] ? show(texts[i], rows[index]) : texts[i],
      }))}
      rows={listed}
      keyOf={(row) => String(row.index)}
    />
  );
}

function RetireDialog({person, onClose}: {person: Person; onClose: () => void}) {
  const retire = () => command('retire_person', 'administrator', {person: String(person.id)}).then(onClose);
  return (
    <FormDialog
      title={tr('admin_retire_title', person.name, person.rpps || person.id)}
      onClose={onClose}
      confirm={tr('admin_retire_now')}
      kind="danger"
      onConfirm={retire}>
      <p className="callout alert">{tr('admin_retire_warning')}</p>
    </FormDialog>
  );
}

const retireColumn = (open: (person: Person) => void): TextColumn<Person> => ({
  title: tr('admin_actions'),
  isNumeric: true,
  text: (row) => (row.roles ? row.name : ''),
  show: (_, row) => <Button label={tr('admin_do_retire')} kind="quiet" isSmall onClick={() => open(row)} />,
});

const personColumns = (): TextColumn<Person>[] => [
  {title: tr('admin_name'), text: (row) => row.name},
  {title: tr('admin_roles'), text: (row) => row.role_names?.map(roleText).join(', ') || tr('admin_retired')},
  {title: tr('centre'), from: 'tablet', text: (row) => placeName(row.site)},
  {title: tr('admin_hospital'), from: 'tablet', text: (row) => placeName(row.establishment)},
  {title: 'RPPS', from: 'laptop', text: (row) => row.rpps, show: asNumber},
  {title: tr('number'), isNumeric: true, text: (row) => row.id},
];

const hospitalColumns = ({sites}: Directory): TextColumn<Establishment>[] => [
  {title: tr('admin_name'), text: (row) => placeName(row.name)},
  {title: tr('admin_identifier'), from: 'laptop', text: (row) => row.name, show: asCode},
  {title: 'FINESS', from: 'laptop', text: (row) => row.finess, show: asNumber},
  {title: tr('phone'), text: (row) => row.phone, show: asNumber},
  {
    title: tr('admin_served_by'),
    from: 'tablet',
    text: (row) => row.doors?.map((id) => placeName(sites.find((site) => site.id === id)?.name)).join(', '),
  },
  {title: tr('admin_feeds'), from: 'tablet', text: (row) => row.recipients?.join(', '), show: asCode},
];

const centreColumns = (): TextColumn<Site>[] => [
  {title: tr('admin_name'), text: (row) => placeName(row.name)},
  {title: tr('admin_prefix'), from: 'tablet', text: (row) => row.code, show: asCode},
  {title: tr('phone'), text: (row) => row.phone, show: asNumber},
  {
    title: tr('admin_membership'),
    from: 'tablet',
    text: (row) => (row.membership ? tr(`admin_member_${row.membership}`) : ''),
  },
  {title: tr('admin_address'), from: 'laptop', text: (row) => row.address, show: asCode},
  {title: tr('admin_posts'), isNumeric: true, text: (row) => row.posts},
];

const protocolColumns = (): TextColumn<Protocol>[] => [
  {title: tr('admin_name'), text: (row) => row.name},
  {title: tr('admin_code'), from: 'tablet', text: (row) => row.code, show: asCode},
  {title: tr('modality'), text: (row) => modalityText(row.modality)},
  {title: tr('field_region'), from: 'tablet', text: (row) => row.region && tr(`region_${row.region}`)},
  {title: tr('admin_skill'), from: 'laptop', text: (row) => tr(`skill_${row.skill}`)},
  {
    title: tr('admin_pathway'),
    text: (row) => (row.vital ? 'P0' : ''),
    show: (text) => <Badge tone="bad">{text}</Badge>,
  },
  {
    title: tr('admin_duration'),
    from: 'tablet',
    isNumeric: true,
    text: (row) => `${row.expected_minutes} min`,
  },
];

export function DirectoryTab({me, address, directory}: TabProps) {
  const [leaving, setLeaving] = useState<Person | null>(null);
  if (!directory) return <Pending />;
  const counts = {
    people: directory.people.length,
    hospitals: directory.establishments.length,
    centres: directory.sites.length,
    protocols: directory.protocols.length,
  };
  const {q = '', role = ''} = address.query;
  const of = Object.keys(counts).find((name) => name === address.query.of) ?? 'people';
  const roles = [...new Set(directory.people.flatMap((person) => person.role_names ?? []))];
  const people = directory.people.filter((person) => !role || person.role_names?.some((one) => one === role));
  const actions = me.roles.includes('administrator') ? [retireColumn(setLeaving)] : [];
  const options = ['', ...roles].map((one): Option => [one, one ? roleText(one) : tr('admin_every')]);
  const byRole = {name: 'role', label: tr('admin_role'), options};
  const listing = {title: tr(`admin_of_${of}`), filter: q};
  return (
    <div className="panel flush" data-region="directory">
      <Tabs
        label={tr('admin_tab_directory')}
        tabs={Object.entries(counts).map(([name, count]) => ({
          label: tr(`admin_of_${name}`),
          count,
          isCurrent: name === of,
          href: href('admin', 'directory', {of: name}),
        }))}
      />
      <Filters address={address} label={tr('admin_filter')} choice={of === 'people' ? byRole : undefined} />
      {of === 'people' && <Listing {...listing} columns={[...personColumns(), ...actions]} rows={people} />}
      {leaving && <RetireDialog person={leaving} onClose={() => setLeaving(null)} />}
      {of === 'hospitals' && (
        <Listing {...listing} columns={hospitalColumns(directory)} rows={directory.establishments} />
      )}
      {of === 'centres' && <Listing {...listing} columns={centreColumns()} rows={directory.sites} />}
      {of === 'protocols' && <Listing {...listing} columns={protocolColumns()} rows={directory.protocols} />}
      <p className="admin-footer soft">
        <span>
          {tr('admin_directory_how', directory.version)} <code>vigie directory apply</code>
        </span>
      </p>
    </div>
  );
}
