// The parts from which every screen is laid out.

import {useId, type ComponentProps, type ReactNode} from 'react';

import {Icon, type IconName} from './icons';

interface PageHeaderProps {
  title: string;
  detail?: ReactNode;
  /** Buttons and links, at the end of the line. */
  children?: ReactNode;
}

export function PageHeader({title, detail, children}: PageHeaderProps) {
  return (
    <div className="page-header row">
      <h2>{title}</h2>
      {detail && <span className="soft">{detail}</span>}
      {children && <div className="page-actions">{children}</div>}
    </div>
  );
}

interface PanelProps {
  title: string;
  count?: number;
  actions?: ReactNode;
  /** The content reaches the panel's edges, as a table does. */
  isFlush?: boolean;
  region?: string;
  children?: ReactNode;
}

export function Panel({title, count, actions, isFlush, region, children}: PanelProps) {
  const id = useId();
  return (
    <section className={isFlush ? 'panel flush' : 'panel'} aria-labelledby={id} data-region={region}>
      <div className="panel-header row">
        <h2 id={id}>{title}</h2>
        {count !== undefined && <span className="count">{count}</span>}
        {actions && <div className="page-actions">{actions}</div>}
      </div>
      {children}
    </section>
  );
}

export interface Tab {
  label: string;
  isCurrent: boolean;
  count?: number;
  /** A tab that has its own URL is a link; any other needs `onSelect`. */
  href?: string;
  onSelect?: () => void;
}

export function Tabs({label, tabs}: {label: string; tabs: Tab[]}) {
  return (
    <nav className="tabs" aria-label={label}>
      {tabs.map(({label: text, isCurrent, count, href, onSelect}) => {
        const content = (
          <>
            {text}
            {!!count && <span className="count">{count}</span>}
          </>
        );
        return href ? (
          <a key={text} href={href} aria-current={isCurrent ? 'page' : undefined}>
            {content}
          </a>
        ) : (
          <button key={text} type="button" aria-current={isCurrent || undefined} onClick={onSelect}>
            {content}
          </button>
        );
      })}
    </nav>
  );
}

export type Tone = 'neutral' | 'info' | 'good' | 'warn' | 'bad';

export function Badge({tone = 'neutral', children}: {tone?: Tone; children: ReactNode}) {
  return <span className={'badge tone-' + tone}>{children}</span>;
}

interface StatProps {
  label: ReactNode;
  value: ReactNode;
  detail?: ReactNode;
  tone?: Tone;
}

/** One large figure. Put several in an element of the class `stats`. */
export function Stat({label, value, detail, tone = 'neutral'}: StatProps) {
  return (
    <div className={'stat tone-' + tone}>
      <span className="stat-label">{label}</span>
      <b>{value}</b>
      {detail && <small>{detail}</small>}
    </div>
  );
}

interface EmptyProps {
  icon?: IconName;
  title: string;
  hint?: string;
  children?: ReactNode;
}

/** Stands in for an empty list, and says what will fill it. */
export function Empty({icon = 'inbox', title, hint, children}: EmptyProps) {
  return (
    <div className="empty">
      <Icon name={icon} />
      <p className="empty-title">{title}</p>
      {hint && <p>{hint}</p>}
      {children}
    </div>
  );
}

export function EmptyPanel({role, ...empty}: EmptyProps & {role?: string}) {
  return (
    <div className="panel" role={role}>
      <Empty {...empty} />
    </div>
  );
}

/** An item of a chart's legend. The other properties style its swatch. */
export function LegendItem({text, ...swatch}: ComponentProps<'i'> & {text: string}) {
  return (
    <li>
      <i {...swatch} />
      {text}
    </li>
  );
}

/** A row of a description list. */
export function Line({label, children}: {label: string; children?: ReactNode}) {
  return (
    <div className="line">
      <dt>{label}</dt>
      <dd>{children}</dd>
    </div>
  );
}

/** Why the board refused a page's query. */
export function Refusal({error}: {error: Error | null}) {
  return (
    error && (
      <p className="callout alert" role="alert">
        {error.message}
      </p>
    )
  );
}
