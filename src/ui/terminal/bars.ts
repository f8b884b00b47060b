/** The bars around the terminals' rows, and the height that they take. */
import { useNodeNames } from '../state/cluster-store.ts';
import { usePage } from '../state/page-store.ts';
import { useIsPlain } from '../state/screen-store.ts';
import { useEditor } from './editor/editor-store.ts';

/** These match terminal.css and key-row.css. */
const PX = { tabs: 28, noTabs: 6, padding: 6, paneBar: 24, keys: 44 };
/** A pane's height is a percentage, which may round down. */
const SLACK_PX = 1;

export const hasTouch = () => matchMedia('(pointer: coarse)').matches;

/** Whether the tabs are hidden, because a beginner's lab has only one. */
export function useIsBare(): boolean {
  const hasOneNode = useNodeNames().length === 1;
  const hasOneShell = usePage((s) => s.shells.more.length === 0);
  const isEditing = useEditor((s) => s.shown);
  return useIsPlain() && hasOneNode && hasOneShell && !isEditing;
}

export function useBarsHeight(): number {
  const tabs = useIsBare() ? PX.noTabs : PX.tabs;
  const paneBar = usePage((s) => (s.shells.panes.length > 1 ? PX.paneBar : 0));
  return tabs + paneBar + (hasTouch() ? PX.keys : 0) + PX.padding + SLACK_PX;
}
