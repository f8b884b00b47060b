/**
 * The picture while a lab hides its cause. It shows only what a monitoring dashboard would: the status of nodes,
 * services and containers. It replaces the views instead of filtering them, so no view can give away the cause.
 */
import { inContext, t } from '../../../i18n/index.ts';
import type { ClusterModel, NodeFacts } from '../../../model/index.ts';
import { isSettingUp, useLab } from '../../lab-state/lab-store.ts';
import { useModel } from '../../state/cluster-store.ts';
import './incident.css';

const SERVICE_LABEL = 'com.docker.swarm.service.name';

export function StatusBoard() {
  const nodes = useModel((model) => model.detailed);
  const services = useModel((model) => model.services);
  // The setup's intermediate states would show what it breaks.
  const isWaiting = useLab(isSettingUp);
  const hasHints = useLab((s) => s.lab.steps[s.progress.step]?.hints.length !== 0);
  const isExam = useLab((s) => s.lab.isExam);
  const hasSwarm = useModel((model) => model.records !== undefined);
  return (
    <div className="status-board" role="region" aria-label={t`Monitoring`} tabIndex={0}>
      <header>
        <h2>{t`Monitoring`}</h2>
        <p>
          {isExam
            ? t`This exam hides the full picture.`
            : hasHints
              ? t`The full picture appears when you solve the problem or ask for a hint.`
              : t`The full picture appears when you solve the problem.`}
        </p>
      </header>
      {isWaiting ? (
        <p>{t`Waiting for data…`}</p>
      ) : (
        <div className="status-board-cards">
          {services.length > 0 && <Services services={services} />}
          {nodes.map((node) => (
            <NodeCard key={node.name} node={node} hasSwarm={hasSwarm} />
          ))}
        </div>
      )}
    </div>
  );
}

function Services({ services }: Pick<ClusterModel, 'services'>) {
  const rows = services.map(({ name, believedRunning, desired }) => ({
    name,
    status: `${believedRunning}/${desired}`,
    isOk: believedRunning >= desired,
  }));
  return (
    <div className="status-board-card">
      <h3>{t`Services, as Swarm counts`}</h3>
      <Rows rows={rows} />
    </div>
  );
}

function NodeCard({ node, hasSwarm }: { readonly node: NodeFacts; readonly hasSwarm: boolean }) {
  const { name, engine, record, swarm } = node;
  const containers = engine?.containers ?? [];
  const listed = swarm === undefined ? undefined : record?.Status.State;
  const status = !engine
    ? t`not responding`
    : hasSwarm
      ? (listed ?? t`not in the swarm`)
      : inContext('host status')`up`;
  const isOk = !!engine && (!hasSwarm || listed === 'ready');
  const running = containers.flatMap(
    (each) => (each.state === 'running' && each.record.Labels[SERVICE_LABEL]) || [],
  );
  const tasks = [...new Set(running)].map((service) => {
    const count = running.filter((each) => each === service).length;
    return { name: service, status: t`${count} running`, isOk: true };
  });
  const standalone = containers
    .filter(({ taskId }) => taskId === undefined)
    .map((container) => {
      const shown = container.health === 'unhealthy' ? container.health : container.state;
      return { name: container.name, status: shown, isOk: shown === 'running' };
    });
  return (
    <div className="status-board-card">
      <h3>
        {name}{' '}
        <span data-ok={isOk} translate={status === listed ? 'no' : undefined}>
          {status}
        </span>
      </h3>
      {engine ? <Rows rows={[...tasks, ...standalone]} /> : <p>{t`No data`}</p>}
    </div>
  );
}

interface Row {
  readonly name: string;
  readonly status: string;
  readonly isOk: boolean;
}

/** Problems come first, because a long list may not fit. */
function Rows({ rows }: { readonly rows: readonly Row[] }) {
  if (rows.length === 0) return <p>{t`No containers`}</p>;
  const sorted = rows.toSorted(
    (a, b) => Number(a.isOk) - Number(b.isOk) || a.name.localeCompare(b.name),
  );
  return (
    <ul>
      {sorted.map(({ name, status, isOk }, i) => (
        <li key={i} translate="no">
          {name} <span data-ok={isOk}>{status}</span>
        </li>
      ))}
    </ul>
  );
}
