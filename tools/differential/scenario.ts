/** Seeded scenarios for the differential fuzzer: one service, and a few changes to it or to its nodes. */
import { RandomStream } from '../../src/lib/base/index.ts';
import { nodeAddress, nodeName } from '../../src/sim/loop/index.ts';
import { IMAGE, SERVER, SETTINGS, flagsOf, namesOf, stackFileOf } from './settings.ts';
import type { SettingName, Settings } from './settings.ts';

/** A shell command on a node, or a `chaos` command. */
export type Command = { readonly node: string; readonly line: string } | { readonly chaos: string };

export type Step = { readonly settings: Settings } | Command;

export interface Scenario {
  /** The first node is the only manager. */
  readonly nodes: number;
  /** Whether settings are applied with `stack deploy`, instead of `service create` and `service update`. */
  readonly stack: boolean;
  /** The first step has the settings that the service is created with. */
  readonly steps: readonly Step[];
}

export const MANAGER = 'node1';
export const SERVICE = 'app_web';

const onManager = (line: string): Command => ({ node: MANAGER, line });

const CHANGEABLE = namesOf(SETTINGS).filter((name) => name !== 'mode');
/** Every update changes one of these, so that most updates affect tasks. */
const MAIN_CHANGES: readonly SettingName[] = [
  'entrypoint',
  'entrypoint',
  'entrypoint',
  'entrypoint',
  'image',
  'health-cmd',
  'user',
  'env',
  'replicas',
  'constraint',
];

function pickValues(
  random: RandomStream,
  names: readonly SettingName[],
  global: boolean,
): Settings {
  const allowed = names.filter((name) => !global || !name.startsWith('replicas'));
  return Object.fromEntries(allowed.map((name) => [name, random.pick(SETTINGS[name].values)]));
}

/** A change to a node, and the command that reverts it. */
function nodeChange(random: RandomStream, nodes: number): readonly [Command, Command] {
  const node = nodeName(random.between(1, nodes));
  if (node !== MANAGER && random.chance(1, 2)) {
    return random.pick([
      [{ chaos: `crash ${node}` }, { chaos: `start ${node}` }],
      [{ chaos: `partition ${node}` }, { chaos: 'heal' }],
    ] as const);
  }
  const update = (flag: string) => onManager(`docker node update ${flag} ${node}`);
  return random.pick([
    [update('--availability drain'), update('--availability active')],
    [update('--availability pause'), update('--availability active')],
    [update('--label-add zone=a'), update('--label-rm zone')],
  ] as const);
}

export function generate(seed: number): Scenario {
  const random = new RandomStream(seed, 'differential');
  const nodes = random.pick([1, 2, 2, 3]);
  const names = namesOf(SETTINGS).filter((name) => random.chance(SETTINGS[name].percent, 100));
  const global = names.includes('mode');
  const steps: Step[] = [{ settings: pickValues(random, names, global) }];
  let revert: Command | undefined;
  for (let left = random.between(2, 3); left > 0; left--) {
    const roll = random.below(100);
    if (roll < 50) {
      const changed = [random.pick(MAIN_CHANGES), random.pick(CHANGEABLE)];
      steps.push({ settings: pickValues(random, changed, global) });
    } else if (roll < 70) {
      const line = random.pick([
        `docker service rollback -d ${SERVICE}`,
        `docker service update -d --force ${SERVICE}`,
        'docker ps -q | xargs -r docker kill',
      ]);
      steps.push(onManager(line));
    } else {
      const [change, undo] = revert ? [revert] : nodeChange(random, nodes);
      steps.push(change);
      revert = undo;
    }
  }
  return { nodes, stack: random.chance(1, 3), steps };
}

/** The commands that create the swarm. */
export function setupOf({ nodes }: Scenario): Command[] {
  const line = `docker swarm join --token {worker-token} ${nodeAddress(1)}:2377`;
  const joins = Array.from({ length: nodes - 1 }, (_, at) => ({ node: nodeName(at + 2), line }));
  return [onManager('docker swarm init --advertise-addr eth0'), ...joins];
}

/** One command for each step. */
export function commandsOf({ stack, steps }: Scenario): Command[] {
  let all: Settings = { image: IMAGE, entrypoint: SERVER };
  return steps.map((step, at) => {
    if (!('settings' in step)) return step;
    all = { ...all, ...step.settings };
    if (stack) return onManager(`echo '${stackFileOf(all)}' | docker stack deploy -c - app`);
    const { image, ...rest } = all;
    const words =
      at === 0
        ? ['create -d --name', SERVICE, ...flagsOf(rest, 'create'), image]
        : ['update -d', ...flagsOf(step.settings, 'update'), SERVICE];
    return onManager(`docker service ${words.join(' ')}`);
  });
}
