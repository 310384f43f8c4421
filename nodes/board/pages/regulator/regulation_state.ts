// The state of the regulation screen: the requests, those that ring, and the request on screen.

import {eventLabel, tr} from '../common/labels';
import type {Event} from '../common/types';
import {applyToRequests, inState, isVital, ranked, rankOf, type Item, type Requests} from './requests';

export class RegulationState {
  readonly requests: Requests = new Map();
  readonly alerting = new Set<string>();
  /** By exam that awaits its images: the log index of its newest critical laboratory result. */
  readonly criticalAnalytes = new Map<string, string>();
  /** The last known state of the request on screen. Only the user replaces it. */
  current: Item | undefined;
  /** Why the request on screen is no longer this user's; empty while it is. */
  lost = '';
  /** False until the first message from the board has been applied. */
  isLoaded = false;
  private chosen = '';
  /** The request that was last left. The event of its decision may still be on its way. */
  private left: Item | undefined;

  constructor(private readonly user: string) {}

  /** @param exam Empty: no request is on screen. */
  choose(exam: string) {
    // A vital request that another pushes off the screen is still claimed, so no colleague sees it.
    if (exam && this.current && !this.lost && isVital(this.current)) this.alerting.add(this.current.exam);
    this.alerting.delete(exam);
    this.chosen = exam;
    this.current = undefined;
    this.lost = '';
    this.followChosen('');
  }

  leave(exam: string) {
    this.left = this.requests.get(exam);
    if (exam === this.chosen) this.choose('');
  }

  /** @param isView The events describe all requests, as they do after a reconnection. */
  apply(events: Event[], isView: boolean) {
    if (isView) this.keepOnly(new Set(events.map((event) => event.exam)));
    for (const event of events) this.applyEvent(event);
    if (isView) this.followChosen(tr('reg_gone'));
    if (!this.isLoaded && !this.chosen) {
      // After a reload, the user continues with the request that they had claimed.
      const own = inState(this.requests, 'IN_REGULATION').find((one) => one.by === this.user);
      if (own) this.choose(own.exam);
    }
    this.isLoaded = true;
  }

  /** The unclaimed requests and the user's own claims, except the one on screen; most urgent first. */
  waiting() {
    const isSetAside = (one: Item) =>
      one.state === 'IN_REGULATION' && one.by === this.user && one.exam !== this.chosen && one !== this.left;
    return ranked([...this.requests.values()].filter((one) => one.state === 'REQUESTED' || isSetAside(one)));
  }

  /** A view has each request's last event, which may not be its claim. */
  unnamedClaims() {
    return inState(this.requests, 'IN_REGULATION').filter((one) => !one.by);
  }

  /** @param item Of unnamedClaims(). It is ignored if an event has replaced it. */
  nameHolder(item: Item, holder: string) {
    if (this.requests.get(item.exam) !== item) return;
    item.by = holder;
    if (!this.chosen && holder === this.user) this.choose(item.exam);
    if (item.exam === this.chosen) this.followChosen(tr('reg_by', holder));
  }

  private keepOnly(exams: Set<string | undefined>) {
    for (const [exam, item] of this.requests) {
      if (item.state === 'IN_REGULATION') item.by = ''; // it may have changed hands
      if (exams.has(exam)) continue;
      this.requests.delete(exam);
      this.alerting.delete(exam);
    }
  }

  /** A request from before the page opened, or from a backlog, rings only if it is vital or moves up. */
  private applyEvent(event: Event) {
    const {exam = ''} = event;
    const before = this.requests.get(exam);
    const isNew = !before || event.kind === 'RegulationOverdue';
    const hasWaited = !this.isLoaded || (event.kind === 'RequestSubmitted' && event.text === 'deferred');
    if (event.kind === 'RequestAmended' && event.text === 'critical_analyte')
      this.criticalAnalytes.set(exam, String(event.index));
    if (['ExamReady', 'ExamCancelled', 'ExamRefused'].includes(event.kind))
      this.criticalAnalytes.delete(exam);
    applyToRequests(this.requests, event);
    const item = this.requests.get(exam);
    const staysClaimed = before?.state === 'IN_REGULATION' && item?.state === 'IN_REGULATION';
    if (item?.state !== 'REQUESTED') {
      if (!staysClaimed) this.alerting.delete(exam);
    } else if (before && rankOf(item) < rankOf(before)) this.alerting.add(exam);
    else if (before?.state !== 'REQUESTED' && isVital(item)) this.alerting.add(exam);
    else if (isNew && (!hasWaited || isVital(item))) this.alerting.add(exam);
    if (exam === this.chosen) this.followChosen(eventLabel(event));
  }

  /** A lost request stays on screen, with its open dialog. */
  private followChosen(cause: string) {
    const item = this.requests.get(this.chosen);
    if (item?.state === 'IN_REGULATION' && (!item.by || item.by === this.user)) {
      this.current = item;
      this.lost = '';
    } else if (this.current && !this.lost) {
      this.lost = tr('reg_lost', this.chosen, cause);
    }
  }
}
