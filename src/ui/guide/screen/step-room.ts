/** The room that a step's picture needs. It is estimated when the step starts, so that nothing jumps during it. */
import { useEffect, useRef } from 'react';
import type { Lab, LabStep } from '../../../labs/index.ts';
import { dockerCallsIn } from '../../../labs/commands/lesson-words.ts';
import { resourcesOf, type ClusterModel } from '../../../model/index.ts';
import { isBusy, useLab } from '../../lab-state/lab-store.ts';
import { currentModel, useCluster, useModel } from '../../state/cluster-store.ts';
import { countFrom, keepRoom, type Room } from '../../state/screen-store.ts';
import { stepTopics, topicCall, typedIn } from './lab-screen.ts';
import { chaosOf } from './step-offer.ts';

/** With more nodes than this, the boxes are narrow, and need all the height that they can get. */
const MAX_NODES = 6;
/** The tasks that a stack is assumed to put on each node, because its file may not be written yet. */
const STACK_TILES = 2;

type Cluster = Pick<ClusterModel, 'nodes' | 'services'>;

const callsOf = (step: LabStep) =>
  typedIn(step)
    .flatMap(dockerCallsIn)
    .map(({ name, args }) => topicCall(name, args));

/** The most tasks and containers that one node is likely to hold during the step. */
// untranslated: commands
function tilesPerNode(step: LabStep, { nodes, services }: Cluster): number {
  const counts = new Map(services.map(({ name, desired }) => [name, desired]));
  const raise = (name = '', count = 0) =>
    counts.set(name, Math.max(counts.get(name) ?? 0, count || 0));
  let sharing = nodes.filter(({ power }) => power !== 'off').length;
  let least = 0;
  for (const { command, flags, args } of callsOf(step)) {
    const { name, replicas, mode, availability } = Object.fromEntries(flags);
    if (command === 'service create')
      raise(name, mode === 'global' ? nodes.length : Number(replicas ?? 1));
    else if (command === 'service update') raise(args.at(-1), Number(replicas));
    else if (command === 'service scale')
      for (const [service, count] of args.map((arg) => arg.split('=')))
        raise(service, Number(count));
    else if (command === 'stack deploy') least = STACK_TILES;
    else if (command === 'container run' || command.startsWith('compose')) least ||= 1;
    else if (availability === 'drain') sharing--;
  }
  sharing -= chaosOf(step).filter(([verb]) => verb === 'crash' || verb === 'stop').length;
  const tasks = [...counts.values()].reduce((sum, count) => sum + count, 0);
  const present = nodes.map(
    ({ engine }) =>
      engine?.containers.filter(({ state, taskId }) => state === 'running' || !taskId).length ?? 0,
  );
  return Math.max(least, Math.ceil(tasks / Math.max(1, sharing)), ...present);
}

/** Undefined unless the Overview shows a row of nodes. */
// untranslated: commands
export function stepRoom(lab: Lab, step: LabStep, model: ClusterModel): Room | undefined {
  const { nodes, network, requests } = model;
  if (nodes.length < 2 || nodes.length > MAX_NODES) return undefined;
  const topics = stepTopics(lab, step);
  const created = callsOf(step).filter(({ command }) =>
    ['network create', 'stack deploy'].includes(command),
  );
  const overlays = resourcesOf(model).filter(({ type }) => type === 'network');
  const verbs = chaosOf(step).map(([verb]) => verb);
  return {
    tiles: tilesPerNode(step, model),
    hasLoad: topics.includes('load'),
    hasSettings: topics.some((topic) => topic !== 'load'),
    networks: Math.max(overlays.length, created.length),
    hasIslands: network.faulty.length > 0 || verbs.includes('partition') || verbs.includes('cut'),
    hasTraffic: (requests?.report.rate ?? 0) > 0,
  };
}

/** Sets the step's room and start time. Both are final once the lab has prepared the step. */
export function useStepRoom(lab: Lab, step: LabStep | undefined): void {
  const isWaiting = useLab(isBusy);
  const hasNodes = useModel(({ nodes }) => nodes.length > 0);
  const startedAt = useLab(({ starts, progress }) => starts[progress.step]?.at);
  const settled = useRef<LabStep>(undefined);
  useEffect(() => {
    if (!step || !hasNodes || settled.current === step) return;
    if (!isWaiting) settled.current = step;
    const room = stepRoom(lab, step, currentModel());
    keepRoom(room);
    countFrom(useCluster.getState().clock.now);
  }, [lab, step, isWaiting, hasNodes]);
  // A run that can be rewound knows when the step started, also after a reload.
  useEffect(() => {
    if (startedAt !== undefined) countFrom(startedAt);
  }, [startedAt, step, isWaiting, hasNodes]);
}
