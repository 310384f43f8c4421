import type {SectionProps} from '../shell/sections';

export function Statistics(_: SectionProps) {
  return null;
}
