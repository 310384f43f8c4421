// What the shell passes to a role's screen, and to a section.

import type {Address} from './address';
import type {Link} from './link';
import type {Me} from './types';

export interface ScreenProps {
  me: Me;
  link: Link;
}

export interface SectionProps extends ScreenProps {
  address: Address;
}
