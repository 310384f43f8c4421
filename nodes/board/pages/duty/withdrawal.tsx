// The new reading that follows a withdrawn report, as the duty head follows it.

import {addTexts, tr} from '../common/labels';
import type {Row, Task} from '../common/types';
import {Button} from '../design/controls';
import type {Desk} from './data';
import {openExam, openTask, StepButton} from './exam_actions';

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
export function Replacement({desk, row, task}: {desk: Desk; row: Row; task: Task}) {
  const children = desk.rows.filter((one) => one.parent === row.exam);
  const child = children.find((one) => one.purpose === 'replacement') || children[0];
  if (child) return <UnderWay desk={desk} child={child} />;
  if (desk.room.isCut) return <p className="warn">{tr('duty_replacement_unlisted')}</p>;
  return (
    <div className="duty-replacement">
      <p className="bad">{tr('duty_replacement_none')}</p>
      <div className="actions">
        <StepButton desk={desk} row={row} name="read" kind="main" />
        {desk.heads && <Button label={tr('duty_no_new_report')} onClick={() => openTask(desk, row, task)} />}
      </div>
    </div>
  );
}

function UnderWay({desk, child}: {desk: Desk; child: Row}) {
  const state = [tr('state_' + child.state), child.reader].filter(Boolean).join(' · ');
  return (
    <div className="duty-replacement">
      <p className="warn">{tr('duty_replacement', child.exam, state)}</p>
      <div className="actions">
        <StepButton desk={desk} row={child} name="direct" kind="main" />
        <Button label={tr('duty_replacement_see')} onClick={() => openExam(desk, child.exam)} />
      </div>
    </div>
  );
}
