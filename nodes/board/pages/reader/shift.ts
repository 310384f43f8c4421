// A reader's counts for the current shift, from their signed reports.

interface Read {
  urgency: string;
  signed_at: string;
  turnaround_ms?: number | null;
}

/** A longer time without a signature separates two shifts. */
const shiftGapMs = 6 * 3_600_000;

export function shiftCounts(reads: Read[], now: number) {
  const signed = reads.filter((one) => one.signed_at).sort((a, b) => b.signed_at.localeCompare(a.signed_at));
  const times = [now, ...signed.map((one) => Date.parse(one.signed_at))];
  const gap = signed.findIndex((_, i) => times[i] - times[i + 1] > shiftGapMs);
  const shift = gap < 0 ? signed : signed.slice(0, gap);
  const delays = shift.flatMap((one) => one.turnaround_ms ?? []).sort((a, b) => a - b);
  const middle = (delays.length - 1) / 2;
  return {
    count: shift.length,
    urgentCount: shift.filter((one) => one.urgency === 'p0' || one.urgency === 'p1').length,
    medianMs: delays.length > 0 ? (delays[Math.floor(middle)] + delays[Math.ceil(middle)]) / 2 : null,
    /** The first signature; empty if there is none. */
    since: shift[shift.length - 1]?.signed_at ?? '',
    /** No earlier shift is among the reads, so this one may have begun before them. */
    isOpenEnded: gap < 0,
  };
}
