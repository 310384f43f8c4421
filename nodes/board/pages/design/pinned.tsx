// A strip that stays in view while the page scrolls. The patient's banner stops below it.

import {useLayoutEffect, useRef, type ComponentProps} from 'react';

/** A hidden screen's strip has no height. */
function measure() {
  const heights = [...document.querySelectorAll('.pinned')].map((one) => one.getBoundingClientRect().height);
  document.documentElement.style.setProperty('--pinned', Math.max(0, ...heights) + 'px');
}

/** A screen has at most one. */
export function Pinned(props: ComponentProps<'div'>) {
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const observer = new ResizeObserver(measure);
    observer.observe(box.current as Element);
    return () => {
      observer.disconnect();
      requestAnimationFrame(measure);
    };
  }, []);
  return <div {...props} className="pinned" ref={box} />;
}
