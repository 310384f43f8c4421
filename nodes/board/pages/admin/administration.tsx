import type {SectionProps} from '../shell/sections';

export function Administration(_: SectionProps) {
  return null;
}
