// What the user sees of the other boards.

import {useEffect, useState} from 'react';

import {download} from '../common/address';
import {boardChanged, currentBoard, movedAt, otherBoards} from '../common/boards';
import {addTexts, placeName, tr} from '../common/labels';
import {call} from '../common/link';
import {onWindow, useSignal} from '../common/signal';
import {Button, useAction} from '../design/controls';

const texts = addTexts({
  moved_to: ['Vous travaillez maintenant sur le tableau de {0}.', 'You are now working on the board at {0}.'],
  moved_others: ['Autres tableaux :', 'Other boards:'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

const api = '/api/v1/';
type FilePath = `exports/${string}` | `exams/${string}/report.pdf` | 'service-report.xlsx';
const openedFileMs = 600_000;

async function fetchLink({pathname, search, target}: HTMLAnchorElement) {
  const file = await call((pathname.slice(api.length) + search) as FilePath);
  const url = URL.createObjectURL(file);
  setTimeout(() => URL.revokeObjectURL(url), openedFileMs);
  if (!target || !window.open(url, target)) download(file.name, file.type, file);
}

/** Says where the page has moved. A link cannot carry the login there, so it also fetches the API's links. */
export function MovedBanner() {
  useSignal(boardChanged);
  const [closed, setClosed] = useState(0);
  const [state, run] = useAction();
  const {site, url} = currentBoard();
  useEffect(() =>
    onWindow(['click', 'auxclick'], (event) => {
      const link = url && (event.target as Element).closest<HTMLAnchorElement>(`a[href^="${api}"]`);
      if (!link || event.defaultPrevented || event.button > 1) return;
      event.preventDefault();
      run(() => fetchLink(link)).then((isDone) => isDone || setClosed(0));
    }),
  );
  if (!url || movedAt() <= closed) return null;
  return (
    <div className="banner calm moved" role="status" data-region="moved">
      {tr('moved_to', placeName(site))}
      <Button label={tr('close')} isSmall onClick={() => setClosed(movedAt())} />
      {state.text}
    </div>
  );
}

/** Without a login the page cannot move, but it remembers where else the user can log in. */
export function OtherBoardLinks() {
  const boards = otherBoards().filter(({url}) => url);
  if (boards.length === 0) return null;
  return (
    <p className="other-boards soft">
      {tr('moved_others')}
      {boards.map(({site, url}) => (
        <a key={site} href={url}>
          {placeName(site)}
        </a>
      ))}
    </p>
  );
}
