import type {SectionProps} from '../shell/sections';
import {SearchButton} from './search';

export function ExamList({link}: SectionProps) {
  return <SearchButton link={link} />;
}
