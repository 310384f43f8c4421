// Asks, before the read-back, about the normal sentences that remain beside the reader's own findings.

import {buttonOf, submitKey, useKeys} from '../common/keys';
import {addTexts, tr} from '../common/labels';
import type {Card, Exam} from '../common/types';
import {Button, Dialog} from '../design/controls';
import {ExamLine} from '../exam/brief';

const texts = addTexts({
  leftovers_title: ['Il reste des phrases du compte rendu normal', 'Sentences of the normal report remain'],
  leftovers_how: [
    'Elles peuvent contredire ce que vous avez écrit :',
    'They may contradict what you have written:',
  ],
  leftovers_replace: ['Remplacer par « pas d’autre anomalie »', 'Replace with “pas d’autre anomalie”'],
  leftovers_keep: ['Elles sont exactes', 'They are correct'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

interface LeftoversProps {
  exam: Card | Exam;
  sentences: string[];
  onReplace: () => void;
  onKeep: () => void;
  onClose: () => void;
}

export function LeftoversDialog({exam, sentences, onReplace, onKeep, onClose}: LeftoversProps) {
  const replace = {key: submitKey, label: tr('leftovers_replace'), run: onReplace};
  const keep = {key: 'g', label: tr('leftovers_keep'), run: onKeep};
  useKeys([replace, keep]);
  const actions = (
    <>
      <Button {...buttonOf(replace)} kind="main" />
      <Button {...buttonOf(keep)} hint="Alt+g" />
    </>
  );
  return (
    <Dialog title={tr('leftovers_title')} exam={exam.exam} onClose={onClose} isWide actions={actions}>
      <ExamLine exam={exam} />
      <p className="warn">{tr('leftovers_how')}</p>
      <ul lang="fr">
        {sentences.map((one, i) => (
          <li key={i}>{one}</li>
        ))}
      </ul>
    </Dialog>
  );
}
