// The new reading that follows a withdrawn report, as the duty head follows it.

import {addTexts, tr} from '../common/labels';
import type {Row, Task} from '../common/types';
import {Button} from '../design/controls';
import {openTaskClosing, StepButton} from './exam_actions';
import {ViewExam} from './parts';
import type {ViewProps} from './view';

addTexts({
  duty_replacement: ['Nouvelle lecture {0} : {1}', 'New reading {0}: {1}'],
  duty_replacement_see: ['Voir la nouvelle lecture', 'View the new reading'],
  duty_replacement_none: ['AUCUNE NOUVELLE LECTURE EN COURS', 'NO NEW READING IS IN PROGRESS'],
  duty_replacement_unlisted: [
    'La nouvelle lecture n’est pas dans la liste affichée.',
    'The new reading is not in the list shown.',
  ],
});

/**
 * The task can be closed by hand only when no reading is under way.
 * @param props row: of the withdrawn report
 */
export function Replacement({view, row, task}: ViewProps & {row: Row; task: Task}) {
  const children = view.room.rows.filter((one) => one.parent === row.exam);
  const child = children.find((one) => one.purpose === 'replacement') ?? children[0];
  if (child) return <UnderWay view={view} child={child} />;
  if (view.room.isCut) return <p className="warn">{tr('duty_replacement_unlisted')}</p>;
  return (
    <div className="duty-line">
      <span className="bad">{tr('duty_replacement_none')}</span>
      <StepButton view={view} row={row} name="read" isMain />
      {view.heads && (
        <Button label={tr('duty_no_new_report')} isSmall onClick={() => openTaskClosing(view, row, task)} />
      )}
    </div>
  );
}

function UnderWay({view, child}: ViewProps & {child: Row}) {
  const state = [tr('state_' + child.state), child.reader].filter(Boolean).join(' · ');
  return (
    <div className="duty-line">
      <span className="warn">{tr('duty_replacement', child.exam, state)}</span>
      <StepButton view={view} row={child} name="direct" isMain />
      <ViewExam exam={child.exam} label={tr('duty_replacement_see')} />
    </div>
  );
}
