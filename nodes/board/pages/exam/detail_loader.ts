// Loads the details of a list's exams.

import {call, withReason} from '../common/link';
import type {Exam} from '../common/types';

const requestsMax = 4;
const repeatPauseMs = 500;

/** Loads exams a few at a time, and pauses between two requests for the same exam. */
export class DetailLoader {
  private wanted = new Set<string>();
  private readonly paused = new Set<string>();
  private requests = 0;

  constructor(
    private readonly role: string,
    private readonly onLoaded: (exam: Exam) => void,
    private readonly reason = '',
  ) {}

  loadUnlessRecent(number: string) {
    if (!this.paused.has(number)) this.load(number);
  }

  /** @param isUrgent It goes before the backlog of a long list. */
  load(number: string, isUrgent = false) {
    this.wanted = isUrgent ? new Set([number, ...this.wanted]) : this.wanted.add(number);
    this.next();
  }

  private next() {
    const number = [...this.wanted].find((one) => !this.paused.has(one));
    if (!number || this.requests >= requestsMax) return;
    this.wanted.delete(number);
    this.paused.add(number);
    this.requests += 1;
    const finish = () => {
      this.requests -= 1;
      setTimeout(() => {
        this.paused.delete(number);
        this.next();
      }, repeatPauseMs);
      this.next();
    };
    call(withReason(`exams/${number}?role=${this.role}`, this.reason))
      .then(this.onLoaded)
      .then(finish, finish);
    this.next();
  }
}
