import type {SectionProps} from '../shell/sections';

export function Federation(_: SectionProps) {
  return null;
}
