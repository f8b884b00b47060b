/** The Overview of a large cluster: every node as a dot that shows its tasks, or one node from inside. */
import { useMemo, type ReactNode } from 'react';
import { formatNumber, t } from '../../../i18n/index.ts';
import { dotsOf, type NodeFacts, type ServiceFacts, type Subject } from '../../../model/index.ts';
import { runCommand } from '../../lab-state/run-command.ts';
import { useCluster, useModel } from '../../state/cluster-store.ts';
import { joinAll } from '../../state/join-all.ts';
import { select, usePage } from '../../state/page-store.ts';
import { Curve } from '../spread/Curve.tsx';
import { isAborted } from '../swarm/model.ts';
import { Faults } from './Faults.tsx';
import { Frame } from './Frame.tsx';
import { FormSwarm, LabLink, WatchRumor } from './NextSteps.tsx';
import type { Drawing } from './paint.ts';
import { Wave } from './Wave.tsx';
import { hasNoSwarm, headlineOf, isUpdating } from './words.ts';

const LEGEND = ['running', 'starting', 'idle', 'manager', 'leader'] as const;

/** `inside` is the ordinary scene, which draws the open node. */
export function LargeOverview({ inside }: { readonly inside: ReactNode }) {
  const open = usePage((s) => s.openNode);
  const isInside = useCluster((s) =>
    s.model.detailed.some((n) => n.name === open && n.power === 'on'),
  );
  return isInside ? <div className="racks-inside">{inside}</div> : <AllNodes />;
}

function AllNodes() {
  const nodes = useModel((model) => model.nodes);
  const leader = useModel((model) => model.leader);
  const services = useModel((model) => model.services).toReversed();
  const isStarting = useCluster((s) => !s.ready || s.forming !== undefined);
  const hasPanel = usePage((s) => s.view === 'topology' && !s.selection);
  const dots = useModel(dotsOf);
  const drawing = useMemo((): Drawing => {
    const badges = nodes.flatMap(({ name, standing }, i) =>
      standing && name !== leader ? [[i, 'manager'] as const] : [],
    );
    return { marks: dots.map((dot, i) => (nodes[i]!.name === leader ? 'leader' : dot)), badges };
  }, [dots, nodes, leader]);
  const headline = useModel((model) => (isStarting ? t`Starting…` : headlineOf(model)));
  const updating = services.find(isUpdating);
  const isUnformed = useModel(hasNoSwarm);
  const next = suggestion(services, nodes.length);
  return (
    <Frame
      headline={headline}
      drawing={drawing}
      why={troubleIn(nodes, services)}
      legend={LEGEND}
      belowMap={updating && <Wave {...updating} />}
    >
      {hasPanel && !isStarting && (
        <>
          {isUnformed ? (
            <FormSwarm nodes={nodes.length} />
          ) : services[0] ? (
            <Rollout {...services[0]} />
          ) : (
            <p>{t`No services are running. Select a dot to see that node’s containers and terminal.`}</p>
          )}
          {services.map((counts) => (
            <ServiceLine key={counts.id} {...counts} />
          ))}
          <div className="racks-buttons">
            {leader && <WatchRumor />}
            {leader && dots.includes('outside') && (
              <button type="button" onClick={() => void joinAll()}>{t`Join all`}</button>
            )}
            {leader && next && (
              <button
                type="button"
                title={next.text}
                onClick={() => void runCommand({ node: leader, text: next.text })}
              >
                {next.label}
              </button>
            )}
          </div>
          <Faults>
            <LabLink nodes={nodes.length} />
          </Faults>
        </>
      )}
    </Frame>
  );
}

function troubleIn(
  nodes: readonly NodeFacts[],
  services: readonly ServiceFacts[],
): Subject | undefined {
  const node =
    nodes.find(({ standing }) => standing === 'no-quorum') ?? nodes.find(({ isDown }) => isDown);
  if (node) return { type: 'node', name: node.name };
  const service = services.find(({ update }) => isAborted(update));
  return service && { type: 'service', name: service.name };
}

/** A command that gives the map something to show. */
function suggestion([newest]: readonly ServiceFacts[], nodes: number) {
  if (!newest) {
    const text = `docker service create -d --name web --replicas ${nodes} nginx:1.27`;
    return { label: t`Deploy a service`, text };
  }
  const { name, image } = newest;
  if (!image.startsWith('nginx:')) return undefined;
  // untranslated: part of a command
  const flags = `--image nginx:${image === 'nginx:1.28' ? '1.27' : '1.28'} --update-parallelism ${Math.ceil(newest.desired / 10)}`;
  return { label: t`Roll out an update`, text: `docker service update -d ${flags} ${name}` };
}

/** The start times of the service's current tasks, counted from its creation or latest update. */
function Rollout({ record, tasks, desired }: ServiceFacts) {
  const { UpdateStatus, CreatedAt, Spec } = record;
  const start = Date.parse(UpdateStatus?.StartedAt ?? CreatedAt);
  const times = tasks
    .filter(({ phase, isOld }) => phase === 'running' && !isOld)
    .map((task) => (Date.parse(task.record.Status.Timestamp) - start) / 1000);
  const now = Math.max(0, ...times);
  const end = 10 * 2 ** Math.ceil(Math.log2(Math.max(1, now / 10)));
  const title = UpdateStatus ? t`Updated tasks of ${Spec.Name}` : t`Running tasks of ${Spec.Name}`;
  return (
    <Curve
      title={title}
      times={times}
      now={now}
      end={end}
      total={Math.max(desired, times.length)}
      color="--teal"
    />
  );
}

function ServiceLine({ id, name, image, running, desired }: ServiceFacts) {
  return (
    <button
      type="button"
      className="racks-service"
      data-object={`service:${name}`}
      onClick={() => select({ kind: 'service', service: id })}
    >
      <b translate="no">{name}</b> <span translate="no">{image}</span> {formatNumber(running)}/
      {formatNumber(desired)}
    </button>
  );
}
