// The skeleton with which a report starts.

import type {Card, Directory, Exam} from '../common/types';
import {examName, protocolText} from '../exam/facts';

/** What is looked at in each region, in the order in which it is told. Reports are in French. */
const findings: {[region: string]: string[]} = {
  head: ['Parenchyme', 'Ventricules et espaces sous-arachnoïdiens', 'Vaisseaux', 'Os et sinus'],
  neck: ['Vaisseaux', 'Voies aériennes', 'Parties molles', 'Os'],
  chest: ['Artères pulmonaires et aorte', 'Parenchyme et plèvre', 'Médiastin', 'Os'],
  abdomen_pelvis: [
    'Foie, voies biliaires, pancréas, rate',
    'Reins et voies urinaires',
    'Tube digestif et appendice',
    'Vaisseaux',
    'Pelvis',
    'Os',
  ],
  spine: ['Alignement', 'Vertèbres et disques', 'Canal et foramens', 'Parties molles'],
  limb: ['Os', 'Articulations', 'Parties molles'],
  whole_body: ['Tête et cou', 'Thorax', 'Abdomen et pelvis', 'Rachis, bassin, membres'],
};

/**
 * The side is left out on purpose: the read-back warns of a report that names only the opposite
 * side, which it could not do if the skeleton named the right one.
 */
export function template(exam: Card | Exam, directory: Directory | null) {
  const questions = ((exam.sealed && exam.sealed.context) || [])
    .filter((one) => one.code === 'question')
    .map((one) => one.text)
    .join('\n');
  const name = protocolText(exam.protocol, directory);
  const technique = name !== (exam.protocol || '') ? name : examName(exam);
  const parts = findings[exam.region || ''] || [];
  return `INDICATION :\n${questions}\n\nTECHNIQUE :\n${technique}\n\nRÉSULTATS :\n${parts
    .map((part) => `- ${part} : `)
    .join('\n')}\n\nCONCLUSION :\n`;
}

/** Where typing starts: at the end of the first line of the findings, or of a text without any. */
export function firstBlank(text: string) {
  const heading = 'RÉSULTATS :\n';
  const at = text.indexOf(heading);
  return at < 0 ? text.length : (text + '\n').indexOf('\n', at + heading.length);
}

/** Without the parts of the template that nobody filled in. */
export function filled(text: string) {
  const parts = Object.values(findings).reduce((all, some) => all.concat(some), []);
  const isEmpty = (line: string) => parts.some((part) => line.trim() === `- ${part} :`);
  return text
    .split('\n')
    .filter((line) => !isEmpty(line))
    .join('\n')
    .trim();
}

/** A template in which nobody has written anything. */
export function isBlank(text: string) {
  const results = filled(text).split(/^RÉSULTATS :/m)[1];
  return results !== undefined && !results.replace(/^CONCLUSION :/m, '').trim();
}
