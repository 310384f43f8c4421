// The duty screen's forecast for the next hour, with and without one more reader.

import type {CapacityForecast, CapacityOutcome} from '../common/api_types';
import {tr} from '../common/labels';
import type {Link} from '../common/link';
import {usePolling, useReply} from '../common/queries';
import {clock} from '../common/time';
import {Panel} from '../design/layout';
import {numeric, Table} from '../design/table';
import {rangeText} from './figures';
import {Estimate} from './range_chart';

export const CAPACITY_ROLES = ['duty_head', 'site_lead', 'administrator'];
const REFRESH_MS = 30_000;

function NextHour({forecast}: {forecast: CapacityForecast}) {
  const {next_hour: hour, history} = forecast;
  if (!hour) return null;
  return (
    <>
      <p className="capacity-note">
        {tr('capacity_forecast_basis', forecast.waiting, forecast.readers, rangeText(hour.arrivals))}
      </p>
      <Table<[keyof CapacityOutcome, string]>
        caption={tr('capacity_forecast')}
        rows={[
          ['waiting', tr('capacity_outcome_waiting')],
          ['delayed', tr('capacity_delayed')],
          ['longest_wait_minutes', tr('capacity_outcome_longest')],
        ]}
        keyOf={([key]) => key}
        columns={[
          {title: tr('capacity_in_an_hour'), cell: ([, text]) => text},
          numeric(tr('capacity_as_staffed'), ([key]) => <Estimate range={hour.as_staffed[key]} />),
          numeric(tr('capacity_extra_reader', forecast.call_in_minutes), ([key]) => (
            <Estimate range={hour.with_extra_reader[key]} />
          )),
        ]}
      />
      {!history.complete && <p className="capacity-note">{tr('capacity_forecast_rough')}</p>}
      {forecast.omitted > 0 && <p className="capacity-note">{tr('capacity_forecast_omitted')}</p>}
    </>
  );
}

export function ForecastPanel({link}: {link: Link}) {
  const isShown = CAPACITY_ROLES.includes(link.role);
  const path = isShown ? 'capacity/forecast' : '';
  const [reply, again, refusal] = useReply(link, path, () => false);
  usePolling(again, REFRESH_MS);
  const hasHistory = !!reply?.next_hour && reply.history.quality !== 'insufficient';
  if (!isShown || !hasHistory) return null;
  const forecast = refusal ? null : reply;
  return (
    <Panel
      title={tr('capacity_forecast')}
      region="forecast"
      actions={forecast && <span className="soft">{tr('capacity_forecast_at', clock(forecast.at))}</span>}>
      {forecast ? (
        <NextHour forecast={forecast} />
      ) : (
        <p className="capacity-note">{tr('capacity_forecast_failed')}</p>
      )}
    </Panel>
  );
}
