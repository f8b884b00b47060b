/** Tiles: the look and the words of the tasks and standalone containers that the scene draws. */
import { stateWord } from '../words/terms.ts';
import { workloadNames, type ActiveFault, type WorkloadNames } from '../../../api/index.ts';
import { t } from '../../../i18n/index.ts';
import type {
  ContainerFacts,
  NodeFacts,
  ServiceFacts,
  Subject,
  TaskFacts,
  TimerFacts,
} from '../../../model/index.ts';
import type { Setting } from '../../../model/host/index.ts';
import type { Selection } from '../../state/page-store.ts';

/** The color and shape of a status dot. */
type Disc = 'running' | 'pending' | 'failed' | 'stopped';

interface Look {
  readonly disc: Disc;
  readonly state: string;
  /** The state with details, for a tile that has room for them. */
  readonly longState?: string;
  readonly midState?: string | undefined;
  /** `past`: a task that failed during an update that was rolled back. `goal`: one that a lab asks for. */
  readonly mark?: 'stale' | 'replacement' | 'placeholder' | 'past' | 'goal';
}

export interface Tile extends Look {
  readonly id: string;
  readonly kind: 'task' | 'container';
  /** The name that Docker prints, such as "shop_web.3". */
  readonly name: string;
  /** The two parts of the name as drawn, such as "web" and ".3". */
  readonly stem: string;
  readonly slot: string;
  readonly image: string;
  /** The task doesn't match its service's current spec. */
  readonly isOld: boolean;
  readonly error: string;
  readonly service: string | undefined;
  readonly selection: Selection;
  readonly why: Subject | undefined;
  /** Only those that are the subject. */
  readonly settings?: readonly Setting[] | undefined;
  /** Set while its container runs. */
  readonly containerId?: string | undefined;
  /** The names by which a fault reaches its container, while that runs. */
  readonly workload?: WorkloadNames | undefined;
  readonly faults?: readonly ActiveFault[];
  /** Docker calls it running, but it does nothing. */
  readonly isHung?: boolean;
  /** The timer that acts next. */
  readonly timer?: TimerFacts | undefined;
}

const workloadOf = (container: ContainerFacts | undefined) =>
  container?.state === 'running'
    ? workloadNames(container.record.Names[0] ?? '', container.record.Labels)
    : undefined;

export function taskTile(
  task: TaskFacts,
  service: ServiceFacts,
  look = lookOf(task, service),
): Tile {
  const { id, name, image, isOld, record, phase, replaces } = task;
  const isBroken =
    (look.disc === 'failed' && task.actual !== 'off') ||
    (phase === 'complete' && service.mode !== 'job');
  const culprit = phase === 'pending' ? task : (replaces ?? (isBroken ? task : undefined));
  return {
    ...look,
    id,
    kind: 'task',
    name,
    stem: service.shortName,
    slot: record.Slot ? `.${record.Slot}` : '',
    image,
    isOld,
    error: record.Status.Err || (look.disc === 'failed' && replaces?.record.Status.Err) || '',
    service: service.id,
    containerId: task.actual === 'running' ? task.container!.id : undefined,
    workload: workloadOf(task.container),
    selection: { kind: 'task', task: id },
    why: culprit && { type: 'task', name: culprit.id },
  };
}

export const pastTile = (task: TaskFacts, service: ServiceFacts): Tile =>
  taskTile(task, service, {
    disc: 'failed',
    state: task.phase === 'failed' ? stateWord(task.believed) : t`exited`,
    longState: task.phase === 'failed' ? t`failed in the update` : t`exited in the update`,
    mark: 'past',
  });

const frozenLook = (): Look => ({ disc: 'pending', state: stateWord('frozen') });

export function lookOf(task: TaskFacts, { tasks }: ServiceFacts): Look {
  const { phase, believed, container, isWanted } = task;
  const hasTwin = (twin: TaskFacts['phase']) =>
    tasks.some((other) => other.phase === twin && other.name === task.name);
  if (task.isFrozen) return { ...frozenLook(), ...(phase === 'stale' && { mark: 'stale' }) };
  switch (phase) {
    case 'running':
      if (
        container &&
        (container.isPlaceholder ||
          container.state !== 'running' ||
          container.health === 'unhealthy')
      )
        return containerLook(container);
      return hasTwin('stale')
        ? {
            disc: 'running',
            state: t`running`,
            longState: t`running, the replacement`,
            midState: t`the replacement`,
            mark: 'replacement',
          }
        : { disc: 'running', state: t`running` };
    case 'stale': {
      const midState = hasTwin('running') ? t`running, replaced` : undefined;
      const longState = hasTwin('running')
        ? t`running, already replaced`
        : t`running, no longer wanted`;
      return { disc: 'running', state: t`still running`, longState, midState, mark: 'stale' };
    }
    case 'pending':
    case 'starting':
      return container?.health === 'starting'
        ? containerLook(container)
        : { disc: 'pending', state: stateWord(believed) };
    case 'replacing':
      return { disc: 'failed', state: t`replacing`, longState: t`replacing a failed task` };
    case 'failed':
      return { disc: 'failed', state: stateWord(believed) };
    case 'lost':
      return { disc: isWanted ? 'failed' : 'stopped', state: t`lost` };
    case 'stopping':
    case 'stopped':
    case 'complete':
    case 'unknown':
      return { disc: 'stopped', state: stateWord(phase) };
  }
}

export function containerTile({ name: node, power }: NodeFacts, container: ContainerFacts): Tile {
  const { id, name, taskId, exitCode, health, state, record } = container;
  const isBroken = Boolean(exitCode) || health === 'unhealthy' || state === 'restarting';
  return {
    ...(power === 'frozen' && state === 'running' ? frozenLook() : containerLook(container)),
    id,
    kind: taskId === undefined ? 'container' : 'task',
    name,
    stem: name,
    slot: '',
    image: record.Image,
    isOld: false,
    error: '',
    service: undefined,
    containerId: state === 'running' ? id : undefined,
    workload: workloadOf(container),
    selection: { kind: 'container', node, id },
    why: isBroken ? { type: 'container', name: id, node } : undefined,
  };
}

function containerLook({ state, health, isPlaceholder, exitCode }: ContainerFacts): Look {
  if (health === 'unhealthy') return { disc: 'failed', state: t`unhealthy` };
  if (health === 'starting')
    return { disc: 'pending', state: t`starting`, longState: t`starting, not yet healthy` };
  if (state === 'running' && isPlaceholder)
    return { disc: 'running', state: t`placeholder`, mark: 'placeholder' };
  if (state === 'running') return { disc: 'running', state: stateWord(state) };
  if (state === 'exited' && exitCode)
    return { disc: 'stopped', state: stateWord(state), longState: t`exited (${exitCode})` };
  return {
    disc: state === 'paused' || state === 'restarting' ? 'pending' : 'stopped',
    state: stateWord(state),
  };
}
