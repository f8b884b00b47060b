/** The row above the nodes: the services and a lab's goals, the clients, and the toolbar. */
import type { CSSProperties, Ref } from 'react';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { useIsLarge } from '../../state/cluster-store.ts';
import { useScreen } from '../../state/screen-store.ts';
import type { SceneModel } from '../swarm/model.ts';
import { ClientsBar } from './ClientsBar.tsx';
import { ClusterTools } from './ClusterTools.tsx';
import type { Point } from './layout.ts';
import type { useTopRow } from './use-top-row.ts';

const ServiceBar = lazyPart(() => import('./ServiceBar.tsx').then((m) => m.ServiceBar));
const GoalBar = lazyPart(() => import('./GoalBar.tsx').then((m) => m.GoalBar));

interface Props {
  readonly ref: Ref<HTMLDivElement>;
  readonly scene: SceneModel;
  readonly row: ReturnType<typeof useTopRow>;
  readonly width: number;
  /** Set while one node is shown from inside: the unused room around it. The toolbar stays in its corner. */
  readonly slack: Point | undefined;
}

export function TopBar({ ref, scene, row, width, slack }: Props) {
  const { contents, servicesWidth, isBelow, clients, maxWidth } = row;
  const goals = useScreen((s) => s.goals);
  const isLarge = useIsLarge();
  const hasClients = !slack && contents.hasClients;
  const style: CSSProperties = { maxWidth: hasClients && !isBelow ? servicesWidth : undefined };
  return (
    <div
      ref={ref}
      className="swarm-top"
      data-clients={hasClients && (isBelow ? 'below' : 'beside')}
      style={{ marginInline: slack?.x, marginTop: slack?.y }}
    >
      <div className="swarm-services" style={style}>
        {!slack && scene.services.length > 0 && <ServiceBar width={servicesWidth} />}
        {!slack && goals.length > 0 && <GoalBar goals={goals} />}
      </div>
      {hasClients && (
        <ClientsBar
          scene={scene}
          contents={contents}
          place={clients}
          maxWidth={maxWidth}
          rowWidth={width}
        />
      )}
      <ClusterTools isInside={isLarge || (slack !== undefined && scene.nodes.length > 1)} />
    </div>
  );
}
