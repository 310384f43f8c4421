// The demonstration's button that has ops/story/failure.py kill the centre that serves this screen. Only a
// board with --enter, and with that script's file among its --pages, has the route.

import './labels';

import {useEffect, useState} from 'react';

import {callAt, currentBoard} from '../common/boards';
import {placeName, tr} from '../common/labels';
import {Button} from '../design/controls';
import {Badge} from '../design/layout';

/** `failing` is the centre that a scene is about to kill, or has killed. */
type Scene = {failing: string};

export function FailCentre() {
  const [scene, setScene] = useState<Scene>();
  useEffect(() => {
    if (location.hostname !== '127.0.0.1') return undefined;
    const load = () =>
      callAt(currentBoard(), 'demonstration').then(
        setScene,
        ({code}) => code === 'not_found' && clearInterval(timer),
      );
    const timer = setInterval(load, 1000);
    return () => clearInterval(timer);
  }, []);
  if (!scene) return null;
  // The cursor stays in the text that the visitor is typing, even if a double click ends on the badge.
  return (
    <span data-region="fail-centre" onMouseDown={(event) => event.preventDefault()}>
      {scene.failing ? (
        <Badge tone="bad">{tr('start_failing', placeName(scene.failing))}</Badge>
      ) : (
        <Button
          label={tr('start_fail')}
          title={tr('start_fail_how')}
          kind="danger"
          isSmall
          onClick={() => callAt(currentBoard(), 'demonstration', {}).catch(() => null)}
        />
      )}
    </span>
  );
}
