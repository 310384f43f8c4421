// The hospitals' feeds, and the reports that they have not received.

import {useState} from 'react';

import type {Values} from '../actions/actions';
import {FormDialog, reasonField, type Option} from '../actions/form_dialog';
import type {DeliveryIncident, FeedRow} from '../common/api_types';
import {placeName, tr, trCount} from '../common/labels';
import {command, Refused} from '../common/link';
import {usePolling, useReply} from '../common/queries';
import {dayAndTime} from '../common/time';
import {Button} from '../design/controls';
import {Badge, Panel, type Tone} from '../design/layout';
import {numeric, type Column} from '../design/table';
import {messageName} from '../exam/brief';
import {Urgency} from '../exam/context';
import {ExamLink} from '../worklist/columns';
import {Filters, Pending, Rows, useStep, type TabProps} from './parts';
import {matches, tabRoles} from './rules';

const tones: Record<FeedRow['state'], Tone> = {
  failed: 'bad',
  no_centre: 'bad',
  late: 'warn',
  sending: 'info',
  delivered: 'good',
  idle: 'neutral',
};

const canResend = ({state, kind}: DeliveryIncident) =>
  state === 'failed' && kind !== 'protocol' && kind !== 'not_cancelled';

interface ResendProps {
  /** Empty: the user types an exam's number. */
  exams: string[];
  role: string;
  onClose: () => void;
  onDone: (text: string) => void;
}

function ResendDialog({exams, role, onClose, onDone}: ResendProps) {
  const [sent, setSent] = useState<string[]>([]);
  // After a refusal, another attempt skips the exams that were queued.
  const resend = async ({typed, reason}: Values) => {
    const wanted = exams.length ? exams : [typed.toUpperCase()];
    const refusals = [];
    for (const exam of wanted.filter((one) => !sent.includes(one))) {
      try {
        await command('resend_report', role, {exam, reason});
        setSent((before) => [...before, exam]);
      } catch (error) {
        if (!(error instanceof Refused) || error.code === 'unreachable') throw error;
        refusals.push(`${exam} : ${error.message}`);
      }
    }
    if (refusals.length) throw new Refused('refused', refusals.join(' ; '));
    onDone(tr('admin_resent', wanted.join(', ')));
  };
  const number = exams.length ? [] : [{key: 'typed', label: tr('admin_exam_number')}];
  return (
    <FormDialog
      title={tr('action_resend_report')}
      text={exams.length ? tr('admin_resend_failed', exams.join(', ')) : tr('admin_resend_any')}
      fields={[...number, {...reasonField(), hint: tr('admin_resend_reason')}]}
      confirm={tr('admin_do_resend')}
      onConfirm={resend}
      onClose={onClose}
    />
  );
}

function hospitalCell(name: string, phone?: string) {
  return (
    <>
      {placeName(name)}
      <small className="number">{phone}</small>
    </>
  );
}

function deliveryColumns(resend: (exams: string[]) => void): Column<DeliveryIncident>[] {
  return [
    {
      title: tr('exam'),
      cell: (row) => (
        <>
          <ExamLink exam={row.exam} />
          <small>{messageName(row)}</small>
        </>
      ),
    },
    {
      title: tr('field_urgency'),
      from: 'tablet',
      cell: (row) => row.urgency && <Urgency value={row.urgency} />,
    },
    {title: tr('admin_hospital'), from: 'tablet', cell: (row) => hospitalCell(row.establishment, row.phone)},
    {title: tr('admin_feed'), from: 'laptop', cell: (row) => <code>{row.recipient}</code>},
    {
      title: tr('admin_problem'),
      cell: (row) => (
        <>
          <span className={row.state === 'failed' ? 'bad' : 'warn'}>
            {tr(`admin_delivery_${row.state === 'failed' ? 'failed' : row.reason}`)}
          </span>
          {row.detail && <small>{tr('admin_hospital_answer', row.detail)}</small>}
        </>
      ),
    },
    {title: tr('admin_since'), from: 'tablet', cell: (row) => dayAndTime(row.since)},
    numeric(tr('admin_actions'), (row) => (
      <>
        {canResend(row) && (
          <Button label={tr('admin_do_resend')} isSmall onClick={() => resend([row.exam])} />
        )}
        {(row.state !== 'failed' || row.retrying) && <small>{tr('admin_retried')}</small>}
      </>
    )),
  ];
}

function centresCell({centres}: FeedRow) {
  return centres.map(({site, in_service}, i) => (
    <span key={site} className={in_service ? undefined : 'bad'}>
      {i > 0 && ', '}
      {in_service ? placeName(site) : tr('admin_centre_down', placeName(site))}
    </span>
  ));
}

function feedColumns(): Column<FeedRow>[] {
  const count = (value: number, tone: string) => <span className={value ? tone : 'soft'}>{value}</span>;
  return [
    {title: tr('admin_hospital'), cell: (row) => placeName(row.establishment)},
    {title: tr('admin_feed'), from: 'tablet', cell: (row) => <code>{row.feed}</code>},
    {
      title: tr('admin_state'),
      cell: (row) => <Badge tone={tones[row.state]}>{tr(`admin_feed_${row.state}`)}</Badge>,
    },
    {title: tr('admin_served_by'), from: 'laptop', cell: centresCell},
    {title: tr('admin_last_order'), from: 'laptop', cell: (row) => dayAndTime(row.last_order_at)},
    {title: tr('admin_last_delivery'), from: 'tablet', cell: (row) => dayAndTime(row.last_delivered_at)},
    {title: tr('admin_acked'), from: 'tablet', isNumeric: true, cell: (row) => count(row.acked, '')},
    {title: tr('admin_waiting'), from: 'tablet', isNumeric: true, cell: (row) => count(row.pending, 'warn')},
    {title: tr('admin_failed'), isNumeric: true, cell: (row) => count(row.failed, 'bad')},
  ];
}

export function FeedsTab({me, link, address}: TabProps) {
  const [list, again, refused] = useReply(link, 'feeds', (event) => /^(Delivery|Resend)/.test(event.kind));
  const {step: resent, open: resend, outcome, ...dialog} = useStep<string[]>(again);
  usePolling(again);
  if (!list) return <Pending refused={refused} />;
  const {q = '', state = ''} = address.query;
  const isListed = (hospital: string, feed: string) => matches(q, [placeName(hospital), hospital, feed]);
  const deliveries = list.deliveries.filter((row) => isListed(row.establishment, row.recipient));
  const failed = [...new Set(deliveries.filter(canResend).map((row) => row.exam))];
  const feeds = (list.feeds ?? [])
    .filter((row) => isListed(row.establishment, row.feed))
    .filter((row) => !state || ['bad', 'warn'].includes(tones[row.state]));
  const options = ['', 'trouble'].map((one): Option => [one, tr(one ? 'admin_in_trouble' : 'admin_every')]);
  const byState = {name: 'state', label: tr('admin_feeds'), options};
  const role = [link.role, ...me.roles].find((one) => tabRoles.feeds.includes(one)) ?? link.role;
  return (
    <>
      {outcome}
      <Filters address={address} label={tr('admin_filter_feeds')} choice={byState} />
      <Panel
        title={tr('admin_undelivered')}
        count={deliveries.length}
        isFlush
        region="undelivered"
        actions={
          <>
            {failed.length > 1 && (
              <Button
                label={trCount('admin_resend_all', failed.length)}
                kind="main"
                isSmall
                onClick={() => resend(failed)}
              />
            )}
            <Button label={tr('admin_resend_other')} kind="quiet" isSmall onClick={() => resend([])} />
          </>
        }>
        {deliveries.length === 0 ? (
          <p className="admin-note">
            {tr(list.deliveries.length ? 'admin_no_match' : 'admin_all_delivered')}
          </p>
        ) : (
          <Rows
            caption={tr('admin_list_of', tr('admin_undelivered'))}
            columns={deliveryColumns(resend)}
            rows={deliveries}
            keyOf={(row) => `${row.exam} ${row.recipient} ${row.version} ${row.kind}`}
          />
        )}
      </Panel>
      <Panel title={tr('admin_feeds')} count={feeds.length} isFlush region="feeds">
        <p className="admin-note">{tr('admin_feeds_scope')}</p>
        <Rows
          caption={tr('admin_list_of', tr('admin_feeds'))}
          columns={feedColumns()}
          rows={feeds}
          keyOf={(row) => `${row.establishment} ${row.feed}`}
        />
      </Panel>
      {resent && <ResendDialog exams={resent} role={role} {...dialog} />}
    </>
  );
}
