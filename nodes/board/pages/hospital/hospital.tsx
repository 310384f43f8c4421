// The requester's screen: items that need action, exams in progress and reports.

import '../worklist/worklist.css';
import './hospital.css';
import './labels';

import {useEffect, useState} from 'react';

import {useKeys} from '../common/keys';
import {placeName, tr} from '../common/labels';
import type {ScreenProps} from '../common/screen';
import {Button} from '../design/controls';
import {Notices} from '../design/notices';
import {CutNote} from '../exam/lists';
import {PendingList} from '../shell/outage';
import {Confirmation, useConfirmation} from '../worklist/confirmation';
import {ExamRecord, useOpenedExam} from './actions';
import {AlarmBar, useRinging, type Alarm} from './alarm';
import {isOver, nameOf, since, type HospitalExam} from './exam_state';
import {formOf, type Form} from './form';
import {NeedCards} from './need_cards';
import {needsOf, reportKey, type Need} from './needs';
import {RequestForm, useRequestDraft} from './request';
import {sentRequestId} from './sent_requests';
import {InProgress, NewReports, Reports} from './tables';
import {Technologist} from './technologist';
import {OnCallPhone, useOnCallPhone} from './urgency';
import {useExams, useSeen} from './use_exams';

export function Hospital(props: ScreenProps) {
  return props.link.role === 'technologist' ? <Technologist {...props} /> : <Requester {...props} />;
}

/** @param openedAt Reports from before the page was opened do not chime. */
function alarmsOf({kind, key, exam, isNoted}: Need, openedAt: number): Alarm[] {
  const isArrival = kind === 'report' || kind === 'second';
  if (isNoted || (isArrival && Date.parse(since(exam)) < openedAt)) return [];
  const title = tr('hospital_need_' + kind);
  const isOnce = exam.alert === 'chime' && kind !== 'outdated';
  return [{key, title, patient: nameOf(exam), isVital: exam.alert === 'alarm', isOnce}];
}

/** A request from another system or computer is completed there, or by a message. */
function canAddTo(exam: HospitalExam) {
  return !isOver(exam) && !exam.isBeforeCut && !exam.parent && !!exam.sealed && !!sentRequestId(exam.exam);
}

function focusFirstNeed() {
  const selector = '.hospital-need :is(input, button), [data-region=new-reports] .row-opener';
  document.querySelector<HTMLElement>(selector)?.focus();
}

function Requester({me, link}: ScreenProps) {
  const [exams, list] = useExams(link, me.establishment);
  const [isSeen, markSeen] = useSeen();
  const [opened, open] = useOpenedExam(link, exams, list);
  const [confirmation, confirm] = useConfirmation();
  // `known` is the request that the form adds to.
  const [form, setForm] = useState<{known?: Form} | null>(null);
  const draft = useRequestDraft();
  const phone = useOnCallPhone(me.site);
  const [pageOpenedAt] = useState(link.now());
  const needs = needsOf(exams, isSeen, me.name);
  const newReports = needs.filter((need) => need.kind === 'report');
  const alarms = useRinging(needs.flatMap((need) => alarmsOf(need, pageOpenedAt)));
  const openForm = () => setForm((before) => before ?? {});
  useKeys([
    {key: 'n', label: tr('hospital_new'), run: openForm},
    {key: 'a', label: tr('hospital_go'), run: focusFirstNeed},
    {key: 's', label: tr('hospital_heard'), run: alarms.silence},
  ]);
  useEffect(() => {
    // A reload opens the request that was being written.
    if (draft.isLoaded && draft.value.id && document.activeElement === document.body) openForm();
  }, [draft.isLoaded]);
  useEffect(() => {
    // The report that is on screen when the details arrive counts as read; a later one does not.
    if (opened) markSeen(reportKey(opened));
  }, [opened?.timeline && opened.exam]);

  const addTo = (exam: HospitalExam) => {
    open(null);
    setForm({known: formOf(exam, sentRequestId(exam.exam))});
  };
  const onSent = (text: string) => {
    confirm(text);
    setForm(null);
  };
  return (
    <>
      <AlarmBar {...alarms} />
      <div className="toolbar">
        <h2>{placeName(me.establishment)}</h2>
        {!form && <Button label={tr('hospital_new')} hint="n" kind="main" icon="plus" onClick={openForm} />}
        {!form && draft.value.id && (
          <span className="warn">{tr('hospital_draft', draft.value.name || tr('unknown'))}</span>
        )}
        <Notices count={1} />
        <OnCallPhone phone={phone} />
      </div>
      <NeedCards
        link={link}
        needs={needs.filter((need) => need.kind !== 'report')}
        phone={phone}
        onSeen={markSeen}
        onOpen={open}
      />
      {form && (
        <RequestForm
          key={form.known?.exam ?? ''}
          hospital={me.establishment}
          exams={exams}
          known={form.known}
          onSent={onSent}
          onClose={() => setForm(null)}
        />
      )}
      <CutNote lists={[list]} />
      {list.isLoaded ? (
        <div className="stack hospital-list">
          <NewReports
            exams={newReports.map((need) => need.exam)}
            onOpen={open}
            onAllSeen={() => markSeen(...newReports.map((need) => need.key))}
          />
          <InProgress link={link} exams={exams} list={list} phone={phone} onOpen={open} />
          <Reports exams={exams} isSeen={isSeen} onOpen={open} />
        </div>
      ) : (
        <PendingList link={link} />
      )}
      <Confirmation text={confirmation} />
      {opened && (
        <ExamRecord
          key={opened.exam}
          link={link}
          exam={opened}
          phone={phone}
          onConfirmed={confirm}
          onClose={() => open(null)}
          onAdd={canAddTo(opened) ? () => addTo(opened) : undefined}
        />
      )}
    </>
  );
}
