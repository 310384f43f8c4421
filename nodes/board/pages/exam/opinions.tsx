// The other readings of an exam: reviews, opinions and regions, each with its question and answer.

import {offers, taskClosing} from '../actions/actions';
import {addTexts, tr} from '../common/labels';
import {command, type Link} from '../common/link';
import {isOneOf} from '../common/states';
import {dayAndTime} from '../common/time';
import type {Exam, Opinion} from '../common/types';
import {Button, Trouble, useAction} from '../design/controls';
import {joined} from '../worklist/text';
import {criticalText} from './facts';
import {questionText} from './history';

const texts = addTexts({
  opinion_in_report: ['Son texte a rejoint le compte rendu.', 'Their text has joined the report.'],
  opinion_read: ['J’ai lu cet avis', 'I have read this answer'],
  opinion_read_how: [
    'Il n’est pas dans le compte rendu. S’il change le résultat, il faut un addendum ou une rectification.',
    'It is not in the report. If it changes the result, an addendum or a correction is needed.',
  ],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

export function OneOpinion({opinion, isInReport}: {opinion: Opinion; isInReport?: boolean}) {
  const {purpose, region, asked_by, question, reader, text, critical, at, state} = opinion;
  const isOver = isOneOf(state, ['CANCELLED', 'REFUSED']);
  return (
    <article>
      <h3>
        {joined(
          tr(`purpose_${purpose}`),
          region && tr(`region_${region}`),
          asked_by && tr('opinion_asked_by', asked_by),
        )}
      </h3>
      <pre>{questionText(question)}</pre>
      <p className={text ? undefined : 'soft'}>
        {text
          ? tr('opinion_answer', reader, dayAndTime(at))
          : tr(isOver ? 'opinion_ended' : 'opinion_none', tr(`state_${state}`))}
        {critical && <b className="bad">{' ' + criticalText(critical)}</b>}
      </p>
      {text &&
        (isInReport ? (
          <p className="soft">{tr('opinion_in_report')}</p>
        ) : (
          <pre className="report">{text}</pre>
        ))}
    </article>
  );
}

const unreadOf = ({opinions = []}: Exam) => opinions.filter((one) => one.unread_by);

export function UnreadAnswers({exam}: {exam: Exam}) {
  return (
    <>
      {unreadOf(exam).map((one) => (
        <OneOpinion key={one.exam} opinion={one} />
      ))}
    </>
  );
}

type OpinionsProps = {exam: Exam; link: Link};

/** A further reading lists the opinions on its parent, which are for that exam's reader. */
const hasAnswerFor = ({exam, link}: OpinionsProps) =>
  !exam.parent && unreadOf(exam).some((one) => one.unread_by === link.role);

/** The answers that the user must read, above the report. Before the signature, the read-back confirms them. */
export function NewAnswers({exam, link, onDone}: OpinionsProps & {onDone: () => void}) {
  const [state, run] = useAction();
  if (!hasAnswerFor({exam, link})) return null;
  const fields = taskClosing(exam, 'unread_answer', tr('opinion_read'));
  const mayClose = offers(exam, 'close_task') && exam.tasks.some(({task}) => task === fields.task);
  const close = () => run(() => command('close_task', link.role, fields).then(onDone));
  return (
    <div className="callout" role="alert" data-region="new-answers">
      <b>{tr('task_unread_answer')}</b>
      <UnreadAnswers exam={exam} />
      {mayClose && <p>{tr('opinion_read_how')}</p>}
      {mayClose && <Button label={tr('opinion_read')} disabled={state.isBusy} onClick={close} />}
      {state.text && <Trouble text={state.text} />}
    </div>
  );
}

/** All that `NewAnswers` does not show. */
export function Opinions({exam, link}: OpinionsProps) {
  const opinions = exam.opinions?.filter((one) => !(one.unread_by && hasAnswerFor({exam, link}))) ?? [];
  if (opinions.length === 0) return null;
  const isInReport = ({countersigned, text}: Opinion) =>
    countersigned || exam.regions?.some((one) => one.text === text);
  return (
    <div className="part" data-region="opinions">
      <h2>{tr('opinions_title')}</h2>
      {opinions.map((one) => (
        <OneOpinion key={one.exam} opinion={one} isInReport={isInReport(one)} />
      ))}
    </div>
  );
}
