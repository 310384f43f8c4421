// A reviewer edits and signs the author's text, or else answers the author. A text that was typed as an
// answer can never be countersigned.

import {useState} from 'react';

import {addTexts, tr} from '../common/labels';
import type {Exam} from '../common/types';
import {Button} from '../design/controls';
import type {Draft} from '../drafts/drafts';

const texts = addTexts({
  counter_sign: ['Relire et contresigner', 'Review and countersign'],
  counter_how: [
    'Texte de {0}. Corrigez-le au besoin : il part à l’hôpital sous votre signature.',
    'Text by {0}. Correct it if needed: it goes to the hospital under your signature.',
  ],
  counter_answer: ['Répondre à l’auteur', 'Answer the author'],
  counter_answer_how: [
    'Votre réponse NE VALIDE RIEN : {0} la lira, et son texte devra être relu de nouveau. Pour le valider, effacez-la et contresignez.',
    'Your answer APPROVES NOTHING: {0} will read it, and their text will need another review. To approve the text, delete your answer and countersign.',
  ],
  counter_back: ['Contresigner plutôt', 'Countersign instead'],
  counter_changed: [
    'LE TEXTE À SUPERVISER A CHANGÉ. Lisez sa nouvelle version, dans la demande.',
    'THE TEXT UNDER REVIEW HAS CHANGED. Read its new version, in the request.',
  ],
  counter_keep: ['Mon texte en tient compte', 'My text takes it into account'],
  counter_restart: ['Remplacer mon texte par le sien', 'Replace my text with theirs'],
  counter_ended: [
    'Il n’y a plus de texte à contresigner. Le vôtre ne sera qu’une réponse à l’auteur.',
    'There is no longer a text to countersign. Yours will only be an answer to the author.',
  ],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

export function useCountersigning(draft: Draft, details: Exam | null) {
  const [wantsAnswer, setWantsAnswer] = useState(false);
  const offered = details?.countersign;
  const {text, countersigns: filledFrom} = draft.content ?? {};
  const isTypedAnswer = text !== undefined && !filledFrom;
  const index = wantsAnswer || isTypedAnswer ? undefined : (filledFrom ?? offered?.index);
  const hasEnded = !!index && !!details && !offered;
  const isOn = !!index && !hasEnded;
  return {
    offered,
    /** Of the author's text from which the editor was filled. */
    index,
    isOn,
    hasEnded,
    isOutdated: isOn && !!offered && offered.index !== index,
    canSwitch: !(isTypedAnswer && text.trim()),
    toggle: () => {
      const hasOwnWords = !!text?.trim() && text !== offered?.text;
      if (!hasOwnWords) draft.clear();
      setWantsAnswer(isOn);
    },
    keepText: () => draft.edit(text, {countersigns: offered?.index, critical: undefined}),
    restart: () => draft.clear(),
  };
}

/** Says what a signature will do. */
export function CountersignNotice({review}: {review: ReturnType<typeof useCountersigning>}) {
  const {offered, isOn, isOutdated, hasEnded} = review;
  if (hasEnded) return <p className="callout">{tr('counter_ended')}</p>;
  if (!offered) return null;
  if (!isOutdated)
    return <p className="callout calm">{tr(isOn ? 'counter_how' : 'counter_answer_how', offered.author)}</p>;
  return (
    <div className="callout alert" role="alert">
      {tr('counter_changed')}
      <div className="actions">
        <Button label={tr('counter_keep')} isSmall onClick={review.keepText} />
        <Button label={tr('counter_restart')} isSmall onClick={review.restart} />
      </div>
    </div>
  );
}
