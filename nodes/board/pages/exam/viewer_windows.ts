// The viewer's two windows. One follows the exam that is being read. The other shows a prior or a
// consulted exam, and closes with it.
//
// A window can escape: a viewer with Cross-Origin-Opener-Policy looks closed, a desktop viewer leaves
// its window blank, and other tabs have their own. So localStorage lists each exam that was given to a
// viewer, until this page has seen its images go or the user says that they have.

import {useContext, useEffect} from 'react';

import {randomId} from '../common/link';
import {onWindow, Signal, useSignal} from '../common/signal';
import {DetachedContext} from '../common/visibility';

type Images = {exam: string; url: string};

const prefix = 'vigie.viewer.';
const changed = new Signal();
const listedMax = 5;
const pollMs = 100;
const leavingPollsMax = 20;
let opener: HTMLIFrameElement | undefined;

/** A window may navigate the page that opened it, but not the page around a frame that did. */
function openBlankWindow() {
  opener ??= document.body.appendChild(Object.assign(document.createElement('iframe'), {hidden: true}));
  return opener.contentWindow?.open('') ?? null;
}

/** Without `key`, for a window that the browser opens and this page cannot steer. */
export function noteViewed(exam: string, key = prefix + exam) {
  localStorage.setItem(key, exam);
  changed.emit();
}

class ViewerWindow {
  private handle: Window | null = null;
  private id = '';
  private timer = 0;
  private leaving: {hadLoaded: boolean; polls: number} | null = null;
  /** The exam whose images were last sent to it. */
  exam = '';

  isOpen = () => !!this.handle && !this.handle.closed;
  /** A viewer can ask the user whether to leave its page, and stay. */
  isSteered = () => this.isOpen() && (this.leaving?.polls ?? 0) < leavingPollsMax;
  key = () => `${prefix}${this.id}.${this.exam}`;

  private isBlank() {
    try {
      return this.handle?.location.href === 'about:blank';
    } catch {
      return false; // it has the viewer's origin
    }
  }

  /** @returns false: the browser has blocked it */
  open(images: Images) {
    if (!this.isOpen()) {
      this.release(false);
      this.handle = openBlankWindow();
      this.id = randomId();
    }
    if (!this.isSteered()) this.leaving = null;
    this.show(images);
    this.handle?.focus();
    return this.isOpen();
  }

  /** Goes through a blank page, because a browser shows the old page until the new one answers. */
  show(images?: Images) {
    clearTimeout(this.timer);
    const {handle} = this;
    if (!handle || handle.closed) return this.release(false);
    if (!this.leaving && (this.exam || !this.isBlank())) {
      this.leaving = {hadLoaded: !this.isBlank(), polls: 0};
      handle.location.replace('about:blank');
    }
    if (!this.isBlank()) {
      if (this.leaving && ++this.leaving.polls === leavingPollsMax) changed.emit();
      this.timer = window.setTimeout(() => this.show(images), pollMs);
      return;
    }
    this.release(!!this.leaving?.hadLoaded);
    handle.document.documentElement?.style.setProperty('background', 'black');
    if (!images) return;
    this.exam = images.exam;
    noteViewed(images.exam, this.key());
    handle.location.replace(images.url);
  }

  close() {
    const hadLoaded = this.isOpen() && (this.leaving?.hadLoaded || !this.isBlank());
    this.handle?.close();
    this.release(hadLoaded && !this.isOpen());
  }

  private release(areImagesGone: boolean) {
    if (areImagesGone) localStorage.removeItem(this.key());
    this.exam = '';
    this.leaving = null;
    changed.emit();
  }
}

const [following, consulting] = [new ViewerWindow(), new ViewerWindow()];
const windows = [following, consulting];
let examBeingRead = '';

/** Call it on a click. @returns false: it is blocked */
export function openViewer(exam: string, url: string, isPrior = false) {
  return (exam === examBeingRead && !isPrior ? following : consulting).open({exam, url});
}

/** For the exam that is being read. @param url empty while it has no images */
export function useFollowingViewer(exam: string, url: string) {
  useEffect(() => {
    examBeingRead = exam;
    consulting.close();
    return () => {
      examBeingRead = '';
      following.show();
      consulting.close();
    };
  }, [exam]);
  // A further study does not reload the viewer during the reading: the reader is asked to.
  useEffect(() => following.show(url ? {exam, url} : undefined), [exam, !url]);
}

/** Closes both windows, or only a consulted exam's, at a lock or reload, and when the component goes. */
export function useViewerClosing(consulted?: string) {
  const isLocked = useContext(DetachedContext);
  useEffect(() => {
    const close = () => {
      if (!consulted) following.close();
      if (!consulted || consulting.exam === consulted) consulting.close();
    };
    const stopListening = onWindow(['pagehide'], close);
    return () => {
      stopListening();
      close();
    };
  }, [consulted, isLocked]);
}

/**
 * The other exams that a viewer may be showing.
 * @returns `escaped`: those in windows that this page cannot steer, which `dismiss` forgets
 */
export function useOtherViewed(exam: string) {
  useSignal(changed);
  useEffect(() => onWindow(['storage'], ({key}) => key?.startsWith(prefix) && changed.emit()), []);
  const examOf = (key: string) => localStorage.getItem(key) ?? '';
  const all = Object.keys(localStorage).filter((key) => key.startsWith(prefix) && examOf(key) !== exam);
  const escaped = all.filter((key) => !windows.some((one) => one.isSteered() && one.key() === key));
  const listed = (keys: string[]) => [...new Set(keys.map(examOf))].sort().slice(-listedMax).join(', ');
  const dismiss = () => {
    escaped.forEach((key) => localStorage.removeItem(key));
    changed.emit();
  };
  return {all: listed(all), escaped: listed(escaped), dismiss};
}
