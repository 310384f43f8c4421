// The staffing page: the readers needed, the understaffed nights, and what a change would do to them.

import {useEffect, useState} from 'react';

import {href, type Query} from '../common/address';
import type {CapacityPlan, CapacityStudy} from '../common/api_types';
import {placeName, tr, trCount} from '../common/labels';
import type {Link} from '../common/link';
import {useDirectory, useReply} from '../common/queries';
import {navigate} from '../common/router';
import type {SectionProps} from '../common/screen';
import {Field} from '../design/controls';
import {Empty, PageHeader, Stat} from '../design/layout';
import {countNights, nightText, numberText, scenarioOf} from './figures';
import {HoursPanel, NightsPanel, ReadingTimesPanel, ServicePanel} from './panels';

/** Asks again while the board computes. @param path empty: no request */
function useStudy(link: Link, path: string) {
  const [reply, again, refusal] = useReply<{state: string; study?: CapacityStudy}>(link, path, () => false);
  useEffect(() => {
    if (reply?.state === 'computing') again();
  }, [reply, again]);
  return {study: refusal ? undefined : reply?.study, refusal};
}

/** Only a whole date starts a study: a year is typed digit by digit. */
function FirstDay({query}: {query: Query}) {
  const [typed, setTyped] = useState(query.from ?? '');
  useEffect(() => setTyped(query.from ?? ''), [query.from]);
  const change = (from: string) => {
    setTyped(from);
    if (!from || from >= '2000') navigate(href('capacity', '', {...query, from}));
  };
  return <Field label={tr('capacity_from')} type="date" value={typed} onChange={change} />;
}

function ScenarioForm({query}: {query: Query}) {
  const directory = useDirectory();
  const choice = (name: string, label: string, none: string, options: [string, string][]) => (
    <Field
      label={label}
      value={query[name] ?? ''}
      options={[['', none], ...options]}
      onChange={(value) => navigate(href('capacity', '', {...query, [name]: value}))}
    />
  );
  const places = (list: {name: string}[] = [], text = (name: string) => name) =>
    list
      .map(({name}): [string, string] => [name, text(placeName(name))])
      .sort((a, b) => a[1].localeCompare(b[1]));
  const growths = [-20, -10, 10, 20, 30, 50].map((percent): [string, string] => [
    String(percent),
    `${percent > 0 ? '+' : '−'}${Math.abs(percent)} %`,
  ]);
  const hospitals = places(directory?.establishments, (name) => tr('capacity_join_like', name));
  return (
    <div className="capacity-scenario">
      <FirstDay query={query} />
      {choice('growth', tr('capacity_growth'), tr('capacity_unchanged'), growths)}
      {choice('join_like', tr('capacity_join'), tr('capacity_none'), hospitals)}
      {choice('close', tr('capacity_close'), tr('capacity_none'), places(directory?.sites))}
    </div>
  );
}

function historyText(key: string, {history}: CapacityStudy) {
  return tr(key, history.days, history.readings, history.days_wanted, history.readings_wanted);
}

function Warnings({study, plan}: {study: CapacityStudy; plan: CapacityPlan}) {
  const unread = plan.service.unread.mean;
  const warnings = [
    study.history.complete && study.history.quality === 'limited' && historyText('capacity_limited', study),
    plan.staffing === 'history' && tr('capacity_no_roster'),
    !plan.targets_met && tr('capacity_not_met'),
    plan.readers_peak > plan.posts && tr('capacity_posts', plan.readers_peak, plan.posts),
    unread >= 1 && tr('capacity_unread', numberText(unread)),
  ];
  return (
    <>
      {warnings.filter(Boolean).map((text) => (
        <p key={String(text)} className="callout">
          {text}
        </p>
      ))}
      {plan.roster_continues_to && (
        <p className="callout calm">{tr('capacity_roster_continues', nightText(plan.roster_continues_to))}</p>
      )}
    </>
  );
}

function Totals({plan, baseline, exams}: {plan: CapacityPlan; baseline?: CapacityPlan; exams: number}) {
  const stat = (label: string, value: (of: CapacityPlan) => string, detail: string, isBad = false) => (
    <Stat
      label={label}
      value={value(plan)}
      tone={isBad ? 'bad' : 'neutral'}
      detail={
        <>
          {detail}
          {baseline && (
            <span className="capacity-baseline">{tr('capacity_without_change', value(baseline))}</span>
          )}
        </>
      }
    />
  );
  const {low, high} = plan.service.turnaround_minutes;
  return (
    <div className="stats" data-region="capacity-totals">
      {stat(
        tr('capacity_short_nights'),
        (of) => (of.staffing === 'roster' ? String(countNights(of, 'understaffed')) : '–'),
        plan.staffing === 'roster'
          ? tr('capacity_of_nights', plan.nights.length, countNights(plan, 'borderline'))
          : tr('capacity_verdict_no_roster'),
        countNights(plan, 'understaffed') > 0,
      )}
      {stat(
        tr('capacity_turnaround'),
        (of) => `${numberText(of.service.turnaround_minutes.mean, 1)} min`,
        tr('capacity_between', numberText(low, 1), numberText(high, 1)),
      )}
      {stat(
        tr('capacity_reader_hours'),
        (of) => numberText(of.reader_hours_per_week),
        trCount('capacity_peak', plan.readers_peak),
      )}
      {stat(
        tr('capacity_per_day'),
        (of) => numberText(of.exams_per_day),
        tr('capacity_measured', numberText(exams)),
      )}
    </div>
  );
}

function Results({study, baseline}: {study: CapacityStudy; baseline?: CapacityPlan}) {
  const {plan, history, tolerance_percent: tolerance} = study;
  if (!plan) {
    return (
      <div className="panel">
        <Empty icon="chart" title={tr('capacity_insufficient')}>
          <p>{historyText('capacity_insufficient_hint', study)}</p>
        </Empty>
      </div>
    );
  }
  return (
    <>
      <Warnings study={study} plan={plan} />
      <Totals plan={plan} baseline={baseline} exams={history.exams} />
      <div className="capacity-panels">
        <NightsPanel plan={plan} tolerance={tolerance} />
        <HoursPanel plan={plan} tolerance={tolerance} />
        <ServicePanel plan={plan} />
        <ReadingTimesPanel history={history} />
      </div>
    </>
  );
}

export function Capacity({link, address: {query}}: SectionProps) {
  const scenario = scenarioOf(query);
  const days = scenarioOf({from: query.from});
  const isChanged = scenario !== days;
  const today = useStudy(link, days ? 'capacity?' + days : 'capacity');
  const changed = useStudy(link, isChanged ? 'capacity?' + scenario : '');
  const {study, refusal} = isChanged ? changed : today;
  const plan = study?.plan;
  return (
    <div className="capacity" data-region="capacity">
      <PageHeader
        title={tr('capacity_title')}
        detail={
          study &&
          plan &&
          tr('capacity_detail', nightText(plan.from), nightText(plan.to), study.history.days, study.zone)
        }
      />
      {(scenario || today.study?.plan) && <ScenarioForm query={query} />}
      {refusal && (
        <p className="callout alert" role="alert">
          {refusal.message}
        </p>
      )}
      {study && !study.history.complete && <p className="callout">{tr('capacity_incomplete')}</p>}
      {study && <Results study={study} baseline={isChanged ? today.study?.plan : undefined} />}
      {!study && !refusal && (
        <div className="panel" role="status">
          <Empty icon="clock" title={tr('capacity_computing')}>
            <p>{tr('capacity_computing_hint')}</p>
          </Empty>
        </div>
      )}
    </div>
  );
}
