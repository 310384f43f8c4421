// The centres as discs, and the flows between them as arrows.

import {useLayoutEffect, useRef, useState} from 'react';

import {tr, trCount} from '../common/labels';
import type {FederationCentre, FederationFlow, FederationState} from '../common/api_types';
import {LegendItem} from '../design/layout';
import {
  arrowOf,
  BADGE_HEIGHT,
  curveOf,
  fitted,
  layoutOf,
  magnification,
  placeBadges,
  readerArcs,
  thicknessOf,
  type Curve,
  type Layout,
  type Place,
  type Point,
} from './geometry';
import {centreStatus, readerCount} from './status';

const READER_KINDS = ['busy', 'free', 'paused'] as const;

function CentreLabel({place, lines}: {place: Place; lines: [string, string]}) {
  const {label, anchor} = place;
  const x = label.left + label.width * {start: 0, middle: 0.5, end: 1}[anchor];
  return (
    <g textAnchor={anchor} transform={`translate(${x} ${label.top})`}>
      <text className="centre-name" y={14}>
        {fitted(lines[0], label.width, 16)}
      </text>
      <text className="centre-state" y={32}>
        {fitted(lines[1], label.width, 12)}
      </text>
    </g>
  );
}

interface CentreProps {
  state: FederationState;
  centre: FederationCentre;
  place: Place;
  radius: number;
}

function Centre({state, centre, place, radius}: CentreProps) {
  const status = centreStatus(state, centre);
  const band = radius / 7;
  const hasCaption = radius >= 50;
  const readers = readerCount(centre);
  const count = readers ? `${centre.readers.busy}/${readers}` : '0';
  const size = Math.min(radius * 0.48, (radius * 2.2) / count.length);
  return (
    <g className={'centre tone-' + status.tone} data-centre={centre.site}>
      <title>{status.name}</title>
      <g transform={`translate(${place.x} ${place.y})`}>
        <circle className="centre-disc" r={radius} />
        {readerArcs(
          READER_KINDS.map((kind) => centre.readers[kind]),
          radius - band / 2 - 4,
        ).map(({kind, path}, i) => (
          <path key={i} className={'reader-' + READER_KINDS[kind]} d={path} strokeWidth={band} />
        ))}
        <text className="centre-count" fontSize={size} y={hasCaption ? size * 0.15 : size * 0.36}>
          {count}
        </text>
        {hasCaption && (
          <text className="centre-caption" fontSize={Math.max(radius * 0.23, 10)} y={radius * 0.4}>
            {tr(readers ? 'federation_busy_of' : 'federation_no_reader')}
          </text>
        )}
      </g>
      <CentreLabel place={place} lines={[status.name, status.text]} />
    </g>
  );
}

interface DrawnFlow {
  flow: FederationFlow;
  key: string;
  className: string;
  curve: Curve;
  text: string;
  width: number;
}

function badgeText(flow: FederationFlow, isWordy: boolean) {
  if (!isWordy || flow.origin === flow.reading) return String(flow.being_read || flow.signed);
  const signed = flow.signed ? trCount('federation_signed', flow.signed) : '';
  const active = flow.being_read ? tr('federation_being_read', flow.being_read) : '';
  return [active, signed].filter(Boolean).join(' · ');
}

/** The most urgent first, then the busiest: their badges get the best places. */
function drawnFlows(state: FederationState, layout: Layout): DrawnFlow[] {
  const places = new Map(state.centres.map((centre, i) => [centre.site, layout.places[i]]));
  const rank = (flow: FederationFlow) => flow.urgency ?? 'z';
  return [...state.flows]
    .sort((a, b) => rank(a).localeCompare(rank(b)) || b.signed - a.signed)
    .flatMap((flow) => {
      const [from, to] = [places.get(flow.origin), places.get(flow.reading)];
      if (!from || !to) return [];
      const text = badgeText(flow, layout.radius >= 50);
      return {
        flow,
        key: `${flow.origin}>${flow.reading}`,
        className: flow.urgency ? 'flow active ' + flow.urgency : 'flow',
        curve: curveOf(layout, from, to),
        text,
        width: Math.max(BADGE_HEIGHT, 12 + text.length * (text.length > 5 ? 6.4 : 7.6)),
      };
    });
}

function Arrow({drawn: {flow, key, className, curve}, radius}: {drawn: DrawnFlow; radius: number}) {
  const thickness = Math.max(thicknessOf(flow.signed + flow.being_read, radius), flow.being_read ? 4 : 0);
  const {line, head} = arrowOf(curve, thickness);
  return (
    <g className={className} data-flow={key}>
      <path className="flow-line" d={line} strokeWidth={thickness} />
      {flow.being_read > 0 && <path className="flow-motion" d={line} strokeWidth={thickness} />}
      <path className="flow-head" d={head} />
    </g>
  );
}

function FlowBadge({drawn: {className, text, width}, at}: {drawn: DrawnFlow; at: Point}) {
  return (
    <g className={className} transform={`translate(${at.x} ${at.y})`}>
      <rect x={-width / 2} y={-BADGE_HEIGHT / 2} width={width} height={BADGE_HEIGHT} rx={BADGE_HEIGHT / 2} />
      <text y={4.2}>{text}</text>
    </g>
  );
}

/** The frame's width, and the height that the window leaves to it above the legend. */
function useRoom() {
  const frame = useRef<HTMLDivElement>(null);
  const [room, setRoom] = useState({width: 0, height: 0});
  const measure = () => {
    if (!frame.current?.clientWidth) return;
    const own = frame.current.getBoundingClientRect();
    const margin = parseFloat(getComputedStyle(document.documentElement).fontSize) + 2;
    const legend = (frame.current.nextElementSibling as HTMLElement).offsetHeight;
    const height = Math.floor(innerHeight - (own.top + scrollY) - legend - 2 * margin);
    const width = Math.floor(own.width);
    setRoom((old) => (old.width === width && Math.abs(old.height - height) < 2 ? old : {width, height}));
  };
  useLayoutEffect(() => {
    const observer = new ResizeObserver(measure);
    observer.observe(document.body);
    addEventListener('resize', measure);
    measure();
    return () => {
      observer.disconnect();
      removeEventListener('resize', measure);
    };
  }, []);
  return [frame, room] as const;
}

function Drawing({state, width, height}: {state: FederationState; width: number; height: number}) {
  const count = state.centres.length;
  const scale = magnification(count, width, height);
  const layout = layoutOf(count, width / scale, height / scale);
  const flows = drawnFlows(state, layout);
  // Among many centres, the numbers of past flows between them would hide the current ones.
  const isCrowded = flows.length > 16;
  const numbered = flows.filter(
    ({flow}) => !isCrowded || flow.being_read > 0 || flow.origin === flow.reading,
  );
  const badges = placeBadges(layout, numbered);
  return (
    <svg
      className={isCrowded ? 'crowded' : undefined}
      viewBox={`0 0 ${layout.width} ${layout.height}`}
      role="img"
      aria-label={tr('federation_diagram')}>
      {count <= 4 && (
        <polygon className="centre-mesh" points={layout.places.map(({x, y}) => `${x},${y}`).join(' ')} />
      )}
      {[...flows].reverse().map((drawn) => (
        <Arrow key={drawn.key} drawn={drawn} radius={layout.radius} />
      ))}
      {state.centres.map((centre, i) => (
        <Centre
          key={centre.site}
          state={state}
          centre={centre}
          place={layout.places[i]}
          radius={layout.radius}
        />
      ))}
      {badges.map((at, i) => at && <FlowBadge key={numbered[i].key} drawn={numbered[i]} at={at} />)}
    </svg>
  );
}

function Legend({state}: {state: FederationState}) {
  return (
    <div className="federation-legend">
      <ul className="legend" aria-hidden="true">
        <LegendItem className="key-line active" text={tr('federation_key_active')} />
        <LegendItem className="key-line active p1" text={tr('federation_key_including', 'P1')} />
        <LegendItem className="key-line active p0" text={tr('federation_key_including', 'P0')} />
        <LegendItem className="key-line" text={tr('federation_key_recent', state.recent_minutes)} />
        {READER_KINDS.map((kind) => (
          <LegendItem key={kind} className={'key-dot reader-' + kind} text={tr(`federation_key_${kind}`)} />
        ))}
      </ul>
      <p>{tr('federation_note')}</p>
    </div>
  );
}

export function Diagram({state}: {state: FederationState}) {
  const [frame, room] = useRoom();
  return (
    <>
      <div className="federation-diagram" ref={frame}>
        {room.width > 0 && <Drawing state={state} {...room} />}
      </div>
      <Legend state={state} />
    </>
  );
}
