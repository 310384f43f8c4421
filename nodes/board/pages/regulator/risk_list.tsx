// The risks of a protocol for one patient, as the regulator sees them before accepting.

import type {Protocol} from '../common/api_types';
import {tr} from '../common/labels';
import {Icon} from '../design/icons';
import {mayUseContrast, type Risk} from './risks';

interface RisksProps {
  protocol: Protocol;
  risks: Risk[];
}

function titleOf(protocol: Protocol) {
  return tr(mayUseContrast(protocol) ? 'reg_risks_contrast' : 'reg_risks', protocol.name);
}

export function RiskSummary({protocol, risks}: RisksProps) {
  if (risks.length === 0) return null;
  return (
    <p className="reg-risk-summary" data-region="risks">
      <Icon name="alert" /> <b>{titleOf(protocol)}</b>
      {' · '}
      {[...new Set(risks.map((one) => tr('context_' + one.code)))].join(', ')}
    </p>
  );
}

export function RiskList({protocol, risks}: RisksProps) {
  if (risks.length === 0) return null;
  return (
    <div className="callout reg-risks" data-region="risks">
      <b>{titleOf(protocol)}</b>
      {risks.map((one, i) => (
        <p key={i}>
          {`${tr('context_' + one.code)} : `}
          <b className="warn">{one.text}</b>
        </p>
      ))}
    </div>
  );
}
