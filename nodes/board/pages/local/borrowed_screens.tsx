// In a local room a reader also regulates and steers. Each of those screens has its own session, so
// the reader's own screen keeps running with its exam and its text.

import {href} from '../common/address';
import {tr} from '../common/labels';
import {useLink, useLinkState} from '../common/queries';
import type {ScreenProps, SectionProps} from '../common/screen';
import {VisibilityContext} from '../common/visibility';
import {Duty} from '../duty/duty';
import {Regulator} from '../regulator/regulator';
import {worksAlone} from './mode';
import {NotAlone} from './shared_room';
import {useRequestCounting} from './waiting_requests';

function BorrowedNote() {
  return (
    <p className="soft local-borrowed">
      {tr('local_borrowed')} <a href={href('reader')}>{tr('shell_return')}</a>
    </p>
  );
}

function RegulationScreen({me, link, isShown}: ScreenProps & {isShown: boolean}) {
  useRequestCounting(link);
  return (
    <div hidden={!isShown} data-region="local-regulation">
      <BorrowedNote />
      <VisibilityContext.Provider value={isShown}>
        <Regulator me={me} link={link} />
      </VisibilityContext.Provider>
    </div>
  );
}

function RunningRegulation({me, isShown}: Pick<ScreenProps, 'me'> & {isShown: boolean}) {
  const link = useLink('regulator');
  return link && <RegulationScreen me={me} link={link} isShown={isShown} />;
}

/** It runs for as long as the centre works alone, so that a request rings on any page. */
export function LocalRegulation({me, link, isShown}: ScreenProps & {isShown: boolean}) {
  return worksAlone(useLinkState(link)) ? <RunningRegulation me={me} isShown={isShown} /> : null;
}

/** The section `regulate`, which LocalRegulation fills. */
export function RegulationSection({link}: SectionProps) {
  return worksAlone(useLinkState(link)) ? null : <NotAlone role="reader" />;
}

function RunningSteering({me}: Pick<ScreenProps, 'me'>) {
  const link = useLink('duty_head');
  if (!link) return null;
  return (
    <div data-region="local-steering">
      <BorrowedNote />
      <Duty me={me} link={link} />
    </div>
  );
}

export function SteeringSection({me, link}: SectionProps) {
  return worksAlone(useLinkState(link)) ? <RunningSteering me={me} /> : <NotAlone role="reader" />;
}
