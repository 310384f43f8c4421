// The phone number of the on-call service.

import {tr} from '../common/labels';
import {useDirectory} from '../common/queries';
import {Icon} from '../design/icons';
import {PhoneLink} from '../worklist/columns';

/** The phone number of this board's centre. */
export function useOnCallPhone(site: string) {
  return useDirectory()?.sites.find((one) => one.name === site)?.phone ?? '';
}

export function OnCallPhone({phone}: {phone: string}) {
  if (!phone) return null;
  return (
    <span className="soft number hospital-phone">
      <Icon name="phone" /> {tr('hospital_on_call')} <PhoneLink phone={phone} />
    </span>
  );
}
