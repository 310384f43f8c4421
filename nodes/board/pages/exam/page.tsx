import type {SectionProps} from '../shell/sections';

export function ExamPage(_: SectionProps) {
  return null;
}
