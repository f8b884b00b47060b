/** The clients above the nodes, with their rate and the ports of the routing mesh. */
import { Users } from 'lucide-react';
import { t } from '../../../i18n/index.ts';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { useModel } from '../../state/cluster-store.ts';
import { PortLink } from '../../terminal/web/PortLink.tsx';
import type { SceneModel } from '../swarm/model.ts';
import { clientsWidth, portWidth, publishedPorts, type RowContents } from './top-row.ts';
import { boxStyle, type Rect } from './layout.ts';

const RateSlider = lazyPart(() => import('../load/Clients.tsx').then((m) => m.RateSlider));
const Retries = lazyPart(() => import('../load/Clients.tsx').then((m) => m.Retries));
const Shortfall = lazyPart(() => import('../load/Clients.tsx').then((m) => m.Shortfall));

/** The room that the figures of load need at least. */
const MIN_FOR_LOAD = 150;

interface Props {
  readonly scene: SceneModel;
  readonly contents: RowContents;
  readonly place: Rect;
  readonly maxWidth: number;
  readonly rowWidth: number;
}

export function ClientsBar({
  scene: { nodes, services },
  contents,
  place,
  maxWidth,
  rowWidth,
}: Props) {
  const rate = useModel(({ requests }) => requests?.report.rate ?? 0);
  const busyPort = useModel(({ requests }) => requests?.report.port);
  const listed = publishedPorts(services);
  // Traffic can always be stopped, also if no manager tells which service has its port.
  const isUnlisted =
    rate > 0 && ![...services, ...nodes].some(({ ports }) => ports.includes(busyPort!));
  const all = isUnlisted ? [{ port: busyPort!, label: '' }, ...listed] : listed;
  const hasLoad = contents.load !== undefined && rate > 0;
  const isNarrow = rowWidth < 640;
  const room =
    Math.min(place.width, maxWidth - (hasLoad ? MIN_FOR_LOAD : 0)) -
    clientsWidth(contents.hasSlider, rowWidth);
  const widthOf = (ports: typeof all, hasLabels: boolean) =>
    ports.reduce((sum, { port, label }) => sum + portWidth(port, hasLabels ? label : ''), 0);
  const hasLabels = widthOf(all, true) <= room;
  const count = Math.max(
    1,
    all.filter((_, i) => widthOf(all.slice(0, i + 1), false) <= room).length,
  );
  // The port with the traffic has the button that stops it.
  const kept = all
    .toSorted((a, b) => Number(b.port === busyPort) - Number(a.port === busyPort))
    .slice(0, count);
  return (
    <div
      className="mesh"
      style={{ ...boxStyle(place), width: 'max-content', minWidth: place.width, maxWidth }}
      role="group"
      aria-label={t`Routing mesh`}
    >
      <span className="mesh-clients">
        <Users size={13} aria-hidden /> {!(hasLoad && isNarrow) && <b>{t`Clients`}</b>}{' '}
        {contents.hasSlider && rate > 0 && <RateSlider rate={rate} />}
        {rate > 0 && t`${rate} req/s`} {hasLoad && <Retries />}
      </span>
      {hasLoad && !isNarrow && <Shortfall />}
      {all.length > 0 && rate === 0 && <span>{t`routing mesh`}</span>}
      {all.map((published) => {
        const { port, label } = published;
        const running = nodes.filter(({ isOff }) => !isOff);
        const entry = (
          running.find(({ meshPorts }) => meshPorts.includes(port)) ??
          running[0] ??
          nodes[0]
        )?.name;
        if (entry === undefined || !kept.includes(published)) return null;
        return (
          <span
            key={`${port} ${label}`}
            className="port-badge"
            data-object={`port:${entry}:${port}`}
          >
            <PortLink node={entry} port={port}>
              :{port}
            </PortLink>
            {hasLabels && label && <span translate="no">→ {label}</span>}
          </span>
        );
      })}
      {count < all.length && <span>+{all.length - count}</span>}
    </div>
  );
}
