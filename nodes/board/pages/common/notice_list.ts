// The list of notices. Each source states all of its notices that are true now, so a notice goes
// when its cause ends, and returns after a reload while the cause lasts.

export interface Notice {
  /** Names the cause. Notices with one key are shown once. */
  key: string;
  text: string;
  tone: 'info' | 'good' | 'warn' | 'bad';
  /** Rings until the notice is read. */
  alarm?: {title: string; patient: string};
  /** The exam that a click opens. */
  exam?: string;
  /** Runs on a click, instead of going to the exam's page. */
  onOpen?: () => void;
}

const isImportant = (notice: Notice) => notice.tone === 'warn' || notice.tone === 'bad';

export class NoticeList {
  private readonly sources = new Map<unknown, Notice[]>();
  private dismissed = new Set<string>();

  set(source: unknown, notices: Notice[]) {
    this.sources.delete(source);
    if (notices.length > 0) this.sources.set(source, notices);
    // A cause that ends and returns is announced again.
    this.dismissed = new Set([...this.current().keys()].filter((key) => this.dismissed.has(key)));
  }

  dismiss(key: string) {
    this.dismissed.add(key);
  }

  /** Important notices come first, then the newest. */
  unread() {
    const all = [...this.current().values()].filter(({key}) => !this.dismissed.has(key)).reverse();
    return [...all.filter(isImportant), ...all.filter((one) => !isImportant(one))];
  }

  private current() {
    return new Map([...this.sources.values()].flat().map((one) => [one.key, one]));
  }
}
