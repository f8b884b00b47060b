/** The clusters that what-ifs start from, and the number that summarizes each side. */
import { english } from '../../i18n/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { FRAME_US, parseRun, serializeRun, setupCommand } from '../../host/index.ts';
import type { Demo, ForkAction, SimulatedHost } from '../../host/index.ts';
import { modelOf, type Fork, type Scene } from '../../model/index.ts';
import { hasContainers } from '../../model/scene/outage-cause.ts';
import type { Scenario } from '../../sim/loop/index.ts';
import type { Lab } from '../lab/lab.ts';
import { choicesFor } from './what-if-choices.ts';

/** The time in which seven nodes form a swarm, and their gossip settles. */
const FORMATION_US = 15 * SECOND_US;

async function restart(host: SimulatedHost, change: Partial<Scenario>) {
  const { marks: _marks, ...run } = parseRun(await host.saveRun())!;
  const scenario = { ...run.scenario, ...change };
  await host.loadRun(serializeRun({ ...run, scenario, inputs: [], until: SECOND_US }));
}

/** Replaces the cluster's run with the one that a lab's experiment starts from. */
export async function prepareExperiment(
  host: SimulatedHost,
  { experiment, containerStartUs }: Lab,
  seed: number,
): Promise<void> {
  const { nodes, managers } = experiment!;
  const scenario = {
    seed,
    nodes,
    ...(managers && { managers }),
    ...(containerStartUs && { containerStartUs }),
  };
  await restart(host, scenario);
  host.pause();
  await host.runTo(FORMATION_US);
}

/** Replaces the cluster's run with a new one, and sets up the swarm that a failure demo starts with. */
export async function prepareDemo(host: SimulatedHost, demo: Demo, seed: number): Promise<void> {
  const { managers, workers, containerStartUs } = demo;
  await restart(host, {
    seed,
    nodes: managers + workers,
    ...(containerStartUs && { containerStartUs }),
  });
  let { text } = await host.chaos(setupCommand(demo));
  while (!/^(Demo (finished|failed)|chaos:)/m.test(text)) {
    host.pause();
    await host.runTo((await host.clock()).now + SECOND_US);
    // untranslated: a command
    ({ text } = await host.chaos('demo more'));
  }
  host.pause();
  if (!text.includes('Demo finished')) throw new Error(text.trim().split('\n').at(-1));
}

/** The actions that send requests to a web server that got none at the virtual time `origin`. */
export async function trafficAt(host: SimulatedHost, origin: number): Promise<ForkAction[]> {
  const still = await host.fork({ origin, actions: [], from: 0, to: 0 });
  if (typeof still === 'string') throw new Error(still);
  const { traffic } = choicesFor(modelOf(still.reports![0]!));
  return traffic.map((line) => ({ at: 0, node: '', text: line.replace('chaos ', '') }));
}

const secondsOf = (frames: readonly unknown[]) =>
  Math.round((frames.length * FRAME_US) / SECOND_US);

export const secondsWithoutLeader = (frames: readonly Scene[]): number =>
  secondsOf(frames.filter((frame) => !frame.acceptsWrites));

/** The number used to compare what-if results. It measures what a user of that cluster would notice first. */
export function damageOf({ frames, beliefs, builds, health, app }: Fork): {
  readonly value: number;
  readonly unit: string;
} {
  const end = builds?.at(-1)?.record;
  if (end?.kind === 'build-end')
    return { value: Math.round((10 * end.us) / SECOND_US) / 10, unit: english`Seconds to build` };
  if (beliefs) {
    const { length } = beliefs.peers.filter(({ states }) => states.includes('dead'));
    return { value: length, unit: english`Nodes that declared ${beliefs.subject} dead` };
  }
  if (health) {
    // A container that recovered was a false alarm, which doesn't count as a detection.
    const { states = [] } = health.find((each) => each.states.at(-1) === 'unhealthy') ?? {};
    const wait = frames.filter((_, i) => states[i] !== 'unhealthy');
    return { value: secondsOf(wait), unit: english`Seconds until a lasting failure is detected` };
  }
  const { requests, layers } = frames.at(-1)!;
  if (layers) {
    const bytes = layers.containers.reduce((sum, each) => sum + each.bytes, 0);
    return { value: Math.round(bytes / 1e6), unit: english`Megabytes in writable layers` };
  }
  if (requests) return { value: requests.failed, unit: english`Failed requests` };
  return hasContainers(frames[0]!, app)
    ? {
        value: secondsOf(frames.filter((frame) => !hasContainers(frame, app))),
        unit: english`Seconds without a running container`,
      }
    : { value: secondsWithoutLeader(frames), unit: english`Seconds without a leader` };
}
