// The role's screen keeps running while another section is shown, so that it keeps its session, its
// alarms and its unsent texts. Its shortcuts and dialogs are suspended meanwhile.

import {createContext, useContext} from 'react';

export const VisibilityContext = createContext(true);
/** True while the whole workspace is out of the document. */
export const DetachedContext = createContext(false);

export function useIsVisible() {
  const isDetached = useContext(DetachedContext);
  return useContext(VisibilityContext) && !isDetached;
}
