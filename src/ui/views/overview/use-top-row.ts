/** The row above the nodes, laid out for the page's current state. */
import { useMemo } from 'react';
import { useModel } from '../../state/cluster-store.ts';
import { useOffer, useRoom } from '../../state/screen-store.ts';
import { useIsAboutLoad } from '../load/use-load.ts';
import type { SceneModel } from '../swarm/model.ts';
import type { Rect } from './layout.ts';
import { hasPorts } from './picture.ts';
import { arrangeTop, CLIENTS_HEIGHT, type RowContents } from './top-row.ts';

/** The room for the toolbar in free play, and for "Heal all" in a lab. */
const TOOLS = 160;
const LAB_TOOLS = 100;
/** This matches overview.css. */
const PADDING = 5;

/** `area` is the room of the nodes, which starts where the row ends. */
export function useTopRow(scene: SceneModel, area: Rect) {
  const hasTraffic = useModel(({ requests }) => (requests?.report.rate ?? 0) > 0);
  const isAboutLoad = useIsAboutLoad();
  const isExpected = useRoom()?.hasLoad;
  const isFree = useOffer() === undefined;
  const contents: RowContents = {
    services: scene.services,
    hasClients: hasTraffic || hasPorts(scene),
    hasSlider: isFree || isAboutLoad,
    load: isAboutLoad ? (isExpected ? 'expected' : 'shown') : undefined,
    tools: isFree ? TOOLS : LAB_TOOLS,
  };
  const { servicesWidth, clients } = arrangeTop(contents, area.width);
  const { width, maxWidth, isBelow } = clients;
  const x = area.x + clients.x;
  const y = isBelow ? area.y - CLIENTS_HEIGHT : PADDING;
  const place = useMemo(() => ({ x, y, width, height: CLIENTS_HEIGHT }), [x, y, width]);
  return { contents, servicesWidth, isBelow, maxWidth, clients: place };
}
