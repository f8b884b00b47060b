/** The row below the nodes: faults, pending tasks with their reasons, networks, secrets and configs. */
import type { ActiveFault } from '../../../api/index.ts';
import { t } from '../../../i18n/index.ts';
import { groupBy } from '../../../model/index.ts';
import { textWidth } from '../../kit/measure-text.ts';
import { useHelp } from '../../lab-state/allowed-help.ts';
import { setView } from '../../state/page-store.ts';
import { pendingBecause } from '../services/pending-words.ts';
import { WhyButton } from '../why/WhyButton.tsx';
import { FaultMark } from '../faults/FaultMark.tsx';
import { faultText, placedFaultText } from '../words/fault-words.ts';
import type { SceneModel, ServiceModel } from '../swarm/model.ts';
import type { Grid } from './layout.ts';
import { Resource } from './Resource.tsx';
import { labelOf } from './tile-shape.ts';
import { TileButton } from './TileButton.tsx';

/** More faults with the same words than this share one mark. */
const MAX_ALIKE = 4;
/** The room that a service's pending tasks take besides their name and reason. */
const PENDING_EXTRA = 100;

interface Props {
  readonly scene: SceneModel;
  readonly faults: readonly ActiveFault[];
  readonly grid: Grid;
}

export function BottomBar({ scene: { services, resources }, faults, grid }: Props) {
  const hasLines = grid.networks.length > 0;
  const waiting = services.filter(({ pending }) => pending.length > 0);
  // The reasons share one line on a laptop, and may wrap on a phone.
  const room = Math.max(grid.mesh.width, 640) / waiting.length;
  return (
    <>
      {[...groupBy(faults, faultText)].map(([text, same]) =>
        same.length > MAX_ALIKE ? (
          <FaultMark key={text} faults={same} text={`${text} ×${same.length}`} />
        ) : (
          same.map((fault) => (
            <FaultMark key={fault.mend} faults={[fault]} text={placedFaultText(fault)} />
          ))
        ),
      )}
      {resources
        .filter(({ type }) => type !== 'network' || !hasLines)
        .map((resource) => (
          <Resource
            key={`${resource.type} ${resource.name}`}
            resource={resource}
            services={services}
          />
        ))}
      {waiting.map((service) => (
        <Pending key={service.id} service={service} width={room} />
      ))}
    </>
  );
}

function Pending({ service, width }: { readonly service: ServiceModel; readonly width: number }) {
  const { name, pending, constraints } = service;
  const { error, why } = pending.find((tile) => tile.error !== '') ?? pending[0]!;
  const label = pending.length > 1 ? `${service.label} ×${pending.length}` : labelOf(pending[0]!);
  const hasReasons = useHelp('reasons');
  const reasons = hasReasons ? [pendingBecause(error, constraints), pendingBecause(error)] : [];
  const reason = reasons.find(
    (text) => textWidth(label + t`Pending` + text) + PENDING_EXTRA <= width,
  );
  return (
    <div className="pending-tasks" role="group" aria-label={t`Pending tasks of ${name}`}>
      <TileButton face={{ tiles: pending, detail: 'row', label }} />
      <button
        type="button"
        title={hasReasons ? t`Show how to fix it` : undefined}
        onClick={() => setView('services')}
      >
        <b>{t`Pending`}</b>
        {reason && `: ${reason}`}
      </button>
      <WhyButton subject={why} />
    </div>
  );
}
