// What each role can open: its own screen, and the sections that the roles share.

import type {ComponentType} from 'react';

import {Administration} from '../admin/administration';
import {Capacity} from '../capacity/capacity';
import {CAPACITY_ROLES} from '../capacity/forecast';
import type {ScreenProps, SectionProps} from '../common/screen';
import type {IconName} from '../design/icons';
import {Duty} from '../duty/duty';
import {ExamPage} from '../exam/page';
import {Federation} from '../federation/federation';
import {Hospital} from '../hospital/hospital';
import {RegulationSection, SteeringSection} from '../local/borrowed_screens';
import {SharedRoom} from '../local/shared_room';
import {Reader} from '../reader/reader';
import {Regulator} from '../regulator/regulator';
import {ExamList} from '../search/exam_list';
import {Statistics} from '../statistics/statistics';

export interface Section {
  /** Its address is `#NAME`, and its title the text `section_NAME`. */
  name: string;
  Page: ComponentType<SectionProps>;
  /** A section without an icon is not in the navigation bar. */
  icon?: IconName;
  roles: string[];
}

/** In order of preference, for a person with several roles. A role without a screen has only sections. */
export const screens = new Map<string, ComponentType<ScreenProps> | null>([
  ['duty_head', Duty],
  ['reader', Reader],
  ['regulator', Regulator],
  ['assistant', Regulator],
  ['requester', Hospital],
  ['technologist', Hospital],
  ['site_lead', Duty],
  ['observer', Duty],
  ['support', Duty],
  ['administrator', Duty],
  ['auditor', null],
  ['agency', null],
]);

const withScreen = [...screens.keys()].filter((role) => screens.get(role));

/** The nodes enforce access. These lists only keep out of view what a role would be refused. */
export const sections: Section[] = [
  {name: 'exams', Page: ExamList, icon: 'search', roles: withScreen},
  {name: 'exam', Page: ExamPage, roles: withScreen},
  {
    name: 'statistics',
    Page: Statistics,
    icon: 'chart',
    roles: ['duty_head', 'site_lead', 'observer', 'administrator', 'requester', 'technologist', 'agency'],
  },
  {name: 'capacity', Page: Capacity, icon: 'clock', roles: CAPACITY_ROLES},
  {
    name: 'admin',
    Page: Administration,
    icon: 'settings',
    roles: ['administrator', 'support', 'duty_head', 'site_lead', 'auditor'],
  },
  {name: 'federation', Page: Federation, icon: 'network', roles: [...withScreen, 'auditor']},
  {name: 'shared', Page: SharedRoom, roles: withScreen},
  {name: 'regulate', Page: RegulationSection, roles: ['reader']},
  {name: 'steer', Page: SteeringSection, roles: ['reader']},
];
