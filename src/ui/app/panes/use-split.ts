/** Applies the split between the picture and the terminals, and follows the divider. */
import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import type { GroupImperativeHandle, GroupProps } from 'react-resizable-panels';
import { useHelp } from '../../lab-state/allowed-help.ts';
import { useLab } from '../../lab-state/lab-store.ts';
import { enlargeTerminal, usePage } from '../../state/page-store.ts';
import { rememberDivider, useRooms } from '../../state/room-store.ts';
import { useOffer, useRoom, useScreen } from '../../state/screen-store.ts';
import { useBarsHeight } from '../../terminal/bars.ts';
import { useProgram } from '../../terminal/use-work.ts';
import { useHasChart } from '../../views/load/use-load.ts';
import { overviewHeight } from '../../views/overview/room.ts';
import {
  CHART_PX,
  fittedHeight,
  heightOf,
  needsWholeHeight,
  ROWS,
  terminalsHeight,
  type Frame,
  type Work,
} from './split.ts';

/** A lower picture folds away. This matches App.css. */
const FOLDED_PX = 150;
/** The height that Monitoring has use for. */
const MONITORING_PX = 280;

export function useFrame(height: number): Frame {
  const { rowPx, timelinePx, divider, needs } = useRooms();
  const barsPx = useBarsHeight();
  const split = useScreen((s) => s.split);
  const hasViews = useHelp('views');
  const hasChart = useHasChart();
  const offer = useOffer();
  const room = useRoom();
  const showsNodes = usePage((s) => s.view === 'topology' && s.openNode === undefined);
  const step = showsNodes && offer && room && fittedHeight(room, offer);
  const fitted = hasViews ? step || undefined : MONITORING_PX;
  // Queues are unreadable in the room that their chart would leave.
  const queues = hasChart && room ? overviewHeight(room, false) : 0;
  const view = Math.max(queues, ...needs.map(({ px }) => px));
  const needed = view > 0 && hasChart ? view + CHART_PX : view;
  return { height, rowPx, barsPx, timelinePx, needed, split, fitted, divider };
}

/** Enlarges the terminals for as long as `isDue`, unless the user has done so already. */
function useEnlarging(isDue: boolean): void {
  useLayoutEffect(() => {
    if (!isDue || usePage.getState().isTerminalLarge) return undefined;
    enlargeTerminal(true);
    return () => enlargeTerminal(false);
  }, [isDue]);
  // The next step has its own picture to show.
  useEffect(
    () =>
      useLab.subscribe((now, then) => {
        if (!isDue && now.progress.step !== then.progress.step) enlargeTerminal(false);
      }),
    [isDue],
  );
}

/** Returns the properties of the panes' group, and the terminals' least height. */
export function useSplit(frame: Frame, hasFileAbove: boolean) {
  const groupRef = useRef<GroupImperativeHandle>(null);
  const isLarge = usePage((s) => s.isTerminalLarge);
  const program = useProgram();
  const above = usePage((s) => (s.brokenRunOpen ? 'diagram' : hasFileAbove ? 'file' : undefined));
  const work: Work = program === 'full' ? program : (above ?? program);
  useEnlarging(work === 'full' && needsWholeHeight(frame));
  // A file that opens must be seen.
  useLayoutEffect(() => {
    if (hasFileAbove) enlargeTerminal(false);
  }, [hasFileAbove]);
  // A drag during some work lasts only as long as that work.
  const [held, setHeld] = useState<{ work: Work; px: number }>();
  if (held && held.work !== work) setHeld(undefined);
  const { height, timelinePx, needed } = frame;
  const px = isLarge ? height - timelinePx : (held?.px ?? terminalsHeight(frame, work));
  const layoutOf = (share: number) => ({ picture: 100 - share, terminals: share });
  const share = Math.min(100, (100 * px) / height);
  const [defaultLayout] = useState(() => layoutOf(share));
  const [drags, setDrags] = useState(0);
  useLayoutEffect(() => void groupRef.current?.setLayout(layoutOf(share)), [share, drags]);

  const onLayoutChanged: GroupProps['onLayoutChanged'] = (layout, { isUserInteraction }) => {
    if (!isUserInteraction) return;
    const terminals = Math.round((layout['terminals']! * height) / 100);
    const picture = height - terminals;
    enlargeTerminal(picture < FOLDED_PX);
    setDrags(drags + 1);
    if (picture < FOLDED_PX) return;
    if (work) setHeld({ work, px: terminals });
    else rememberDivider({ terminals, picture, needed });
  };
  const least = heightOf(ROWS.least, frame);
  return { group: { groupRef, defaultLayout, onLayoutChanged }, least };
}
