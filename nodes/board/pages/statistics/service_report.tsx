// A hospital's monthly service report, to print or download. The board supplies all its texts.

import {href, navigate, type Query} from '../common/address';
import type {ServiceReportSection} from '../common/api_types';
import {language, tr} from '../common/labels';
import type {Link} from '../common/link';
import {useReply} from '../common/queries';
import {Button, Field, LinkButton} from '../design/controls';
import {EmptyPanel, PageHeader, Panel, Refusal} from '../design/layout';
import {Table} from '../design/table';
import {cellText} from './figures';
import {HospitalChoice} from './filters';
import {localDay, monthsUpTo, monthText} from './period';

const MONTHS_OFFERED = 36;

function Section({section: {name, title, note, columns, rows}}: {section: ServiceReportSection}) {
  const hasFractions = (column: number) => rows.some(({values}) => Number(values[column]) % 1 > 0);
  return (
    <Panel title={title} region={'service-report-' + name}>
      <Table<ServiceReportSection['rows'][number]>
        caption={title}
        rows={rows}
        keyOf={(row) => row.label}
        columns={columns.map((heading, i) => ({
          title: heading,
          cell: (row) => (i === 0 ? row.label : cellText(row.values[i - 1], hasFractions(i - 1) ? 1 : 0)),
          isNumeric: i > 0,
        }))}
      />
      {note && <p className="figure-note">{note}</p>}
    </Panel>
  );
}

function Choices({link, query, month}: {link: Link; query: Query; month: string}) {
  const months = [...new Set([...monthsUpTo(localDay(link.now()), MONTHS_OFFERED), month])];
  return (
    <div className="statistics-filters row inline-fields">
      {!query.own && <HospitalChoice item="report" query={query} none="–" />}
      <Field
        label={tr('statistics_month')}
        value={month}
        options={months.map((one) => [one, monthText(one, language()) || '–'])}
        onChange={(chosen) => navigate(href('statistics', 'report', {...query, month: chosen}))}
      />
    </div>
  );
}

/** `query.own` hides the choice of hospital from a person who sees only one; the node enforces that. */
export function ServiceReportPage({link, query}: {link: Link; query: Query}) {
  const parameters = new URLSearchParams({hospital: query.hospital ?? '', language: language()});
  if (query.month) parameters.set('month', query.month);
  const path = query.hospital ? (`service-report?${parameters}` as const) : '';
  const workbook = '/api/v1/service-report.xlsx?' + parameters;
  const [report, , refusal] = useReply(link, path, () => false);
  return (
    <div className="statistics service-report" data-region="service-report">
      <PageHeader title={report?.title ?? tr('statistics_report')}>
        <LinkButton
          label={tr('section_statistics')}
          icon="left"
          className="quiet"
          href={href('statistics')}
        />
        {report && (
          <>
            <LinkButton label={tr('statistics_workbook')} icon="download" href={workbook} download />
            <Button label={tr('statistics_print')} icon="print" kind="main" onClick={() => window.print()} />
          </>
        )}
      </PageHeader>
      <Choices link={link} query={query} month={query.month ?? report?.month ?? ''} />
      <Refusal error={refusal} />
      {report?.warnings.map((warning) => (
        <p key={warning} className="callout" role="status">
          {warning}
        </p>
      ))}
      {report && (
        <>
          <div className="figures panel-grid">
            {report.sections.map((section) => (
              <Section key={section.name} section={section} />
            ))}
          </div>
          <p className="figure-note">{report.period}</p>
        </>
      )}
      {!path && <EmptyPanel icon="document" title={tr('statistics_choose_hospital')} />}
      {path && !report && !refusal && <p className="empty">{tr('loading')}</p>}
    </div>
  );
}
