// The technologist's screen: the current exam in large type, the next ones, and cancelled ones.

import {useEffect, useState} from 'react';

import {useKeys} from '../common/keys';
import {addTexts, tr} from '../common/labels';
import {useDirectory, useTicks} from '../common/queries';
import {Button} from '../design/controls';
import {Urgency} from '../exam/context';
import {protocolText} from '../exam/facts';
import {CutNote} from '../exam/lists';
import {PendingList} from '../shell/outage';
import type {ScreenProps} from '../shell/sections';
import {Needs, Who} from './action_items';
import {OpenExam, useShownExam} from './actions';
import {Top, useRinging, useTold, type Alarm} from './alarm';
import {isToMake, moreOf, Now} from './current_exam';
import {because, isGiven, nameOf, questionOf, since, useExams, useSeen, type HospitalExam} from './exams';
import {useGuardPhone} from './urgency';

addTexts({
  making_now: ['À réaliser', 'To perform'],
  making_next: ['Ensuite', 'Next'],
  making_none: [
    'Rien à réaliser. Le prochain examen sonnera ici.',
    'No exam to perform. The next one will ring here.',
  ],
  making_none_next: ['Rien d’autre', 'Nothing else'],
  making_protocol: ['Protocole', 'Protocol'],
  making_changed: ['PROTOCOLE CHANGÉ, version {0}', 'PROTOCOL CHANGED, version {0}'],
  making_seen: ['Protocole vu', 'Acknowledge the protocol'],
  making_begin: ['Commencer l’examen', 'Start the exam'],
  making_begun: ['Commencé à {0}', 'Started at {0}'],
  making_images: ['Nombre d’images', 'Number of images'],
  making_accession: ['N° d’accession', 'Accession number'],
  making_complete: ['Images complètes', 'Images complete'],
  making_complete_how: [
    'Toutes les images sont là : l’examen part aux radiologues.',
    'All images have been sent: the exam goes to the radiologists.',
  ],
  making_so_far: ['{0} images reçues', '{0} images received'],
  making_so_far_one: ['{0} image reçue', '{0} image received'],
  making_count: ['un nombre, s’il vous plaît', 'enter a number'],
  making_more: ['UN RADIOLOGUE ATTEND DES IMAGES', 'A RADIOLOGIST IS WAITING FOR IMAGES'],
  making_unreadable: [
    'Images illisibles ou absentes à la lecture ({0}) : renvoyez-les, puis « Images complètes »',
    'The radiologist found images missing or unreadable ({0}). Send them again, then press “Images complete”.',
  ],
  making_stop: ['NE PAS RÉALISER', 'DO NOT PERFORM'],
  making_still: ['À RÉALISER QUAND MÊME, lu par {0}', 'PERFORM ANYWAY, to be read by {0}'],
  making_day: ['le service de jour', 'the day service'],
  making_understood: ['Compris', 'Understood'],
  making_cancel_asked: [
    'ANNULATION DEMANDÉE : la garde répond, attendez si vous le pouvez',
    'CANCELLATION REQUESTED: wait for the on-call service’s answer if you can',
  ],
  making_urgent: ['Plus urgent : {0}', 'More urgent: {0}'],
  making_look: ['Le prendre', 'Switch to it'],
  making_sent: [
    '{0} : images complètes, parti aux radiologues',
    '{0}: images complete, sent to the radiologists',
  ],
  making_whole: ['Tout l’examen', 'Full record'],
  making_changed_request: ['DEMANDE MODIFIÉE', 'REQUEST CHANGED'],
  making_ack_first: [
    'Prenez connaissance de la modification avant de continuer.',
    'Acknowledge the change before you continue.',
  ],
  making_over: ['Cet examen n’est plus à réaliser : {0}', 'This exam is no longer to be performed: {0}'],
  making_go_on: ['Examen suivant', 'Next exam'],
});

const recent = 2 * 3600 * 1000;

/** Accepted, and then stopped: somebody may be about to make it. */
function isStopped(exam: HospitalExam, now: number) {
  const isOff = exam.state === 'CANCELLED' || exam.state === 'HELD';
  return isOff && !!exam.protocol && exam.reason !== 'joined' && now - Date.parse(since(exam)) < recent;
}

const lastEntry = (exam: HospitalExam) => Math.max(0, ...(exam.timeline || []).map((one) => one.index));

export function Making({me, link}: ScreenProps) {
  useTicks(10000);
  const [all, list] = useExams(link, me.establishment);
  const [isSeen, see] = useSeen();
  // The exam on screen changes only by the technologist's own action, whatever becomes of it.
  const [current, choose] = useShownExam(all);
  const [shown, setShown] = useShownExam(all);
  const [done, setDone] = useState<HospitalExam | null>(null);
  const [told, setTold] = useTold();
  const phone = useGuardPhone(me.site);
  // An exam that was just finished stays listed until the news of it arrives.
  const isStale = (exam: HospitalExam) =>
    !!done && done.exam === exam.exam && lastEntry(done) === lastEntry(exam);
  const queue = all.filter((exam) => isToMake(exam) && !isStale(exam));
  useEffect(() => {
    if (!current && queue.length) choose(queue[0]);
  }, [current, queue[0]]);
  const goOn = () => {
    setDone(current);
    choose(null);
  };
  const stopped = all.filter((exam) => isStopped(exam, link.now()) && !isSeen(stopKey(exam)));
  const questions = all
    .filter((exam) => exam.timeline && questionOf(exam))
    .map((exam) => ({
      kind: 'question' as 'question',
      key: `${exam.exam} question ${(exam.answers || []).length}`,
      exam,
    }));
  const alarms = stopped
    .map((exam) => alarm(exam, stopKey(exam), stopText(exam)))
    .concat(queue.flatMap(alarmsOf))
    .concat(questions.map((one) => alarm(one.exam, one.key, tr('hospital_need_question'))));
  const [ringing, hear] = useRinging(alarms);
  const first = queue[0];
  const isLess = !!current && !!first && first.urgency < current.urgency;
  const rest = queue.filter((exam) => !current || exam.exam !== current.exam);
  return (
    <>
      <Top ringing={ringing} onHeard={hear} told={told} />
      <div className="hospital-needs">
        {stopped.map((exam) => (
          <Stopped key={exam.exam} exam={exam} onSeen={() => see(stopKey(exam))} />
        ))}
      </div>
      {isLess && (
        <p className="hospital-ring vital" role="alert">
          {tr('making_urgent', nameOf(first))} <Urgency value={first.urgency} />{' '}
          <Button label={tr('making_look')} onClick={() => choose(first)} />
        </p>
      )}
      <CutNote lists={[list]} />
      {!list.isLoaded && <PendingList link={link} />}
      {list.isLoaded && (
        <div className="hospital-making">
          {current ? (
            <Now
              key={current.exam}
              link={link}
              exam={current}
              isSeen={isSeen}
              see={see}
              onHeard={hear}
              onOpen={() => setShown(current)}
              onTell={setTold}
              onNext={goOn}
            />
          ) : (
            <section className="panel empty">
              <p className="big">{tr('making_none')}</p>
              <Silence hear={hear} />
            </section>
          )}
          <div>
            <Needs
              link={link}
              needs={questions}
              phone=""
              onSeen={see}
              onOpen={(need: any) => setShown(need.exam)}
            />
            <Next exams={rest} onChoose={choose} />
          </div>
        </div>
      )}
      {shown && (
        <OpenExam
          key={shown.exam}
          link={link}
          exam={shown}
          phone={phone}
          onTell={setTold}
          onClose={() => setShown(null)}
        />
      )}
    </>
  );
}

/** An exam that the day service reads is made all the same. */
function stopText(exam: HospitalExam) {
  if (!isGiven(exam)) return tr('making_stop');
  return tr('making_still', exam.given_to || tr('making_day'));
}

function stopKey(exam: HospitalExam) {
  return `${exam.exam} stopped ${since(exam)}`;
}

function alarm(exam: HospitalExam, key: string, what: string): Alarm {
  const isVital = exam.alert === 'alarm';
  return {key, title: what, patient: nameOf(exam), isVital};
}

/** What rings of an exam that is to be made: itself, another protocol, another urgency, more images. */
function alarmsOf(exam: HospitalExam): Alarm[] {
  if (exam.flags.includes('unacked_change')) {
    const values = [exam.modality, exam.side, exam.procedure].join(' ');
    return [alarm(exam, `${exam.exam} changed ${values}`, tr('making_changed_request'))];
  }
  if (exam.flags.includes('cancel_asked'))
    return [alarm(exam, `${exam.exam} cancel asked`, tr('making_cancel_asked'))];
  const more = moreOf(exam);
  if (more) return [alarm(exam, `${exam.exam} ${more}`, tr('making_more'))];
  const version = exam.protocol_version || 0;
  const key = `${exam.exam} make ${exam.urgency} ${version}`;
  return exam.state === 'PROTOCOLLED' && version > 0 ? [alarm(exam, key, tr('making_now'))] : [];
}

/** Only the key: the button is in the bar that says what rings. */
function Silence({hear}: {hear: () => void}) {
  useKeys([{key: 's', label: tr('hospital_heard'), run: hear}]);
  return null;
}

function Stopped({exam, onSeen}: {exam: HospitalExam; onSeen: () => void}) {
  return (
    <article className="panel hospital-need cancelled" role="alert" data-exam={exam.exam}>
      <header>
        <h2>{stopText(exam)}</h2>
        <Who exam={exam} />
        <Button label={tr('making_understood')} onClick={onSeen} />
      </header>
      <p className="hospital-question">
        {isGiven(exam) ? '' : `${tr('state_' + exam.state)} : ${because(exam.reason)}`}
      </p>
    </article>
  );
}

function Next({exams, onChoose}: {exams: HospitalExam[]; onChoose: (exam: HospitalExam) => void}) {
  const directory = useDirectory();
  return (
    <section className="panel">
      <h2>{`${tr('making_next')} · ${exams.length}`}</h2>
      {exams.length === 0 && <p className="soft">{tr('making_none_next')}</p>}
      <ul className="hospital-list">
        {exams.map((exam) => (
          <li key={exam.exam} data-exam={exam.exam}>
            <button type="button" className="hospital-row" onClick={() => onChoose(exam)}>
              <Who exam={exam} />
              <Urgency value={exam.urgency} />
              <span className="hospital-stand">
                {protocolText(exam.protocol, directory)}{' '}
                {exam.flags.includes('unacked_change') && (
                  <b className="warn">{tr('making_changed_request') + ' '}</b>
                )}
                {moreOf(exam) && <b className="warn">{tr('making_more')}</b>}
                {exam.state === 'ACQUIRING' && !moreOf(exam) && (
                  <span className="soft">{tr('state_ACQUIRING')}</span>
                )}
              </span>
            </button>
          </li>
        ))}
      </ul>
    </section>
  );
}
