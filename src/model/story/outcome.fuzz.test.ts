/** Overlaps updates, scaling and faults at random, and compares every outcome with the model's facts. */
import { expect, test } from 'vitest';
import { statementText } from './index.ts';
import type { Beat, ClusterModel } from '../index.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { RandomStream } from '../../lib/base/index.ts';
import { sample } from '../../testing/sample.ts';
import { follow } from './testdata/audience.ts';
import { faultsOf, problemsOf, type Involved } from './testdata/truth.ts';

const SERVICES = ['web', 'api'];
const INPUTS = 10;
/** A story is checked until this many later inputs have come. */
const OVERLAP = 3;

const base = new InlineCluster({ seed: 1, nodes: 5, managers: 3 });
base.startExec('node1', 'docker service create -q --name web --replicas 4 nginx:1.28');
base.startExec('node1', 'docker service create -q --name api --replicas 2 nginx:1.28');
base.runFor(25_000_000);

type Input = Involved & { readonly line: string };

function serviceInput(random: RandomStream): Input {
  const name = random.pick(SERVICES);
  const pace = `--update-order ${random.pick(['stop-first', 'start-first'])} --update-parallelism ${random.below(3)}`;
  const action = `--update-failure-action ${random.pick(['pause', 'pause', 'rollback', 'continue'])}`;
  const update = (flags: string) => `update -d ${pace} ${action} ${flags} ${name}`;
  const line = random.pick([
    update(`--image nginx:1.29 --args ''`),
    update(`--image nginx:1.28 --args '' --force`),
    update('--image nginx:nope'),
    update(`--args "sh -c 'sleep 2; exit ${random.below(2)}'"`),
    update(`--replicas-max-per-node ${random.below(2)}`),
    `rollback -d ${name}`,
    `scale -d ${name}=${random.below(7)}`,
  ]);
  return { line: `docker service ${line}`, services: [name], nodes: [] };
}

/** Breaks a healthy node, or repairs a broken one. */
function nodeInput(random: RandomStream, { nodes, network }: ClusterModel): Input {
  const broken = nodes.filter(({ power }) => power !== 'on');
  const { name, power, record } = random.pick([...nodes, ...broken, ...broken]);
  const availability = record?.Spec.Availability === 'drain' ? 'active' : 'drain';
  const line =
    power === 'on'
      ? random.pick([
          `chaos crash ${name}`,
          `chaos freeze ${name}`,
          network.faulty.length > 0 ? 'chaos heal' : `chaos partition ${name}`,
          `docker node update --availability ${availability} ${name}`,
        ])
      : `chaos ${power === 'off' ? 'start' : 'thaw'} ${name}`;
  return { line, services: SERVICES, nodes: line.endsWith(name) ? [name] : [] };
}

const outcomeOf = (beats: readonly Beat[]) =>
  beats.flatMap((beat) => (beat.isOutcome ? { ...beat, text: statementText(beat) } : []));

function play(seed: number) {
  const random = new RandomStream(seed, 'stories');
  const cluster = base.clone();
  const { start, wait, model } = follow(cluster);
  const log: string[] = [];
  const open: { input: Input; story: () => Beat[]; isApplied: () => boolean }[] = [];
  const faults = new Map<string, string>();
  const problems = new Set<string>();
  const check = () => {
    for (const { input, story, isApplied } of open.slice(-OVERLAP)) {
      const beats = story();
      expect(beats.length).toBeLessThanOrEqual(5);
      // A command that changed nothing involves nothing, but its story must still be true.
      const involved = isApplied() ? input : { services: [], nodes: [] };
      for (const { name } of problemsOf(model(), involved)) problems.add(name);
      for (const fault of faultsOf(outcomeOf(beats), model(), involved))
        if (!faults.has(fault))
          faults.set(
            fault,
            `${input.line} => ${beats.map(statementText).join(' | ')}\n${log.join('\n')}`,
          );
    }
  };
  const watch = (seconds: number) => {
    for (let i = 0; i < seconds; i++) {
      wait(1);
      check();
    }
  };
  const run = (input: Input, seconds: number) => {
    const node = model().managers.find(({ standing }) => standing === 'commits')?.name;
    const isFault = input.line.startsWith('chaos ');
    if (!node && !isFault) return watch(seconds);
    const index = cluster.commands().length;
    const isApplied = () =>
      cluster.commands()[index]!.events.some(({ event }) => /^(api-write|fault)$/.test(event.kind));
    open.push({ input, story: start(input.line, 0, node), isApplied });
    log.push(`${cluster.now / 1e6} s: ${input.line}`);
    watch(seconds);
  };
  for (let i = 0; i < INPUTS; i++)
    run(
      random.chance(1, 2) ? serviceInput(random) : nodeInput(random, model()),
      random.pick([1, 2, 5, 12, 30]),
    );
  // An outcome that is never green would satisfy the oracle, so the run ends with a full repair.
  const { nodes, network } = model();
  if (network.faulty.length > 0 || nodes.some(({ power }) => power !== 'on'))
    run({ line: 'chaos mend', services: SERVICES, nodes: [] }, 0);
  watch(60);
  const flags = `--image nginx:1.28 --args '' --replicas 2 --replicas-max-per-node 0 --force`;
  const line = `docker node update --availability active node1; docker service update -d ${flags} web; docker service update -d ${flags} api`;
  run({ line, services: SERVICES, nodes: [] }, 40);
  return { faults, problems, last: outcomeOf(open.at(-1)!.story()), log };
}

const SEEDS = Array.from({ length: 40 }, (_, i) => i + 1);

test.each(sample(SEEDS, 42))('outcomes tell the whole truth, with seed %i', (seed) => {
  const { faults, problems, last, log } = play(seed);
  expect([...faults].map((fault) => fault.join('\n'))).toEqual([]);
  expect(problems.size).toBeGreaterThan(1);
  expect(last, log.join('\n')).toMatchObject([{ tone: 'good' }]);
});
