// The results of AI engines, in words. Only an explicit negative reads as "nothing found".

import type {Finding} from '../common/api_types';
import {addTexts, hasText, tr} from '../common/labels';
import type {Tone} from '../design/layout';

const texts = addTexts({
  ai_positive: ['Positif : {0}', 'Positive: {0}'],
  ai_doubt: ['Doute : {0}', 'Doubtful: {0}'],
  ai_negative: ['Négatif : pas de détection', 'Negative: nothing detected'],
  ai_negative_for: ['Négatif (recherche : {0})', 'Negative (looked for: {0})'],
  ai_unknown: ['Résultat non interprétable : voir les images', 'Result not understood: see the images'],
  ai_value: ['réponse du logiciel : « {0} »', 'the engine answered “{0}”'],
  ai_check: ['Noter ma conclusion', 'Record my conclusion'],
  ai_check_how: [
    'Revoyez les images. Si le compte rendu change, rectifiez-le et appelez l’hôpital.',
    'Review the images. If the report changes, correct it and phone the hospital.',
  ],
  ai_raised: ['a relevé l’urgence', 'raised the urgency'],
  finding_haemorrhage: ['hémorragie', 'haemorrhage'],
  finding_pulmonary_embolism: ['embolie pulmonaire', 'pulmonary embolism'],
  finding_fracture: ['fracture', 'fracture'],
  finding_pneumothorax: ['pneumothorax', 'pneumothorax'],
  finding_effusion: ['épanchement', 'effusion'],
  finding_dislocation: ['luxation', 'dislocation'],
  finding_occlusion: ['occlusion', 'occlusion'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

/** Each directory chooses its own codes, so some have no translation. */
const findingName = (code: string) =>
  hasText('finding_' + code) ? tr(`finding_${code}`) : code.replace(/_/g, ' ');

function verdictOf({verdict, finding, subject}: Finding): {text: string; tone: Tone} {
  const name = findingName(subject || finding);
  const given = finding === 'unrecognised' ? 'unknown' : verdict;
  if (given === 'positive') return {text: tr('ai_positive', name), tone: 'bad'};
  if (given === 'doubt') return {text: tr('ai_doubt', name), tone: 'warn'};
  if (given === 'negative')
    return {text: tr(name ? 'ai_negative_for' : 'ai_negative', name), tone: 'neutral'};
  return {text: tr('ai_unknown'), tone: 'warn'};
}

export function describeFinding(result: Finding) {
  const {text, tone} = verdictOf(result);
  const detail = [
    `${result.engine} ${result.version}`.trim(),
    tone === 'warn' && result.value && tr('ai_value', result.value),
    result.raised && tr('ai_raised'),
  ];
  const caveat = result.caveat ? tr(`verdict_${result.caveat}`) : '';
  return {text, tone, ...(caveat && {caveat}), detail: detail.filter(Boolean).join(' · ')};
}
