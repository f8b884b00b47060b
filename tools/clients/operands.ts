/** Operands that people pass to commands: names of objects that exist, and of some that don't. */
import type { RandomStream } from '../../src/lib/base/index.ts';
import type { Command } from '../../src/docker/cli/index.ts';
import { IDENTIFIED } from './scene.ts';
import { PROGRAMS } from './vocabulary.ts';

const OPERANDS: Readonly<Record<string, readonly string[]>> = {
  container: ['c1', 'c1', 'c2', 'done', 'web1', 'db', 'nosuch'],
  image: ['busybox', 'busybox:latest', 'me/app:1', 'nosuch', 'Bad:Name:x'],
  network: ['net1', 'bridge', 'ingress', 'new1', 'shop_back', 'nosuch'],
  volume: ['data', 'new1', 'nosuch'],
  node: ['node1', 'self', 'nosuch'],
  service: ['web', 'shop_web', 'db', 'nosuch'],
  'service-or-task': ['web', 'web.1', 'nosuch'],
  stack: ['shop', 'shop', 'nosuch', 'a b'],
  secret: ['s1', 'new1', 'nosuch'],
  config: ['cfg1', 'new1', 'nosuch'],
  object: ['c1', 'busybox', 'web', 'net1', 'data', 'nosuch'],
  'join-token': ['worker', 'manager', 'x'],
  file: ['s.txt', 'nosuch', '-'],
};
const OTHERS = ['new1', 'a=b', 'web=3', 'web=x', 's.txt', 'nosuch', '2'];
const IMAGES = ['busybox', 'busybox', 'busybox', 'busybox:latest', 'nosuch', 'busybox:nosuch'];

/**
 * Generates a placeholder for a prefix of the object's ID. Its length varies, as it does when people copy IDs.
 */
const idOf = (random: RandomStream, name: string) =>
  (IDENTIFIED as readonly string[]).includes(name)
    ? `@${name}/${random.pick([4, 6, 12, 12, 64])}@`
    : name;

/**
 * The kind of object that a command lists or inspects, as a key into the tables of sample `--format` and
 * `--filter` values.
 */
export function subjectOf(name: string): { readonly formats: string; readonly filters: string } {
  const [group = '', verb = group] = name.split(' ');
  const same = (subject: string) => ({ formats: subject, filters: subject });
  if (/ ?prune$/.test(name)) return same('prune');
  if (/^(stack|service|node) ps$/.test(name)) return same('tasks');
  if (name === 'ps') return same('containers');
  if (name === 'inspect') return same('container');
  if (verb === 'images' || name === 'search') return same(name === 'search' ? 'search' : 'images');
  if (verb === 'services') return same('services');
  if (['history', 'df', 'info', 'version', 'stats', 'events'].includes(verb)) return same(verb);
  if (verb === 'ls') return same(group === 'config' ? 'secrets' : `${group}s`);
  return same(group === 'config' ? 'secret' : group);
}

export interface Operands {
  readonly operands: readonly string[];
  /** Flags that the command needs in order to finish and print something comparable. */
  readonly always?: readonly string[] | undefined;
  /** Flags that would keep the command from finishing or printing something comparable. */
  readonly never?: RegExp;
}

type Pairs = readonly (readonly string[])[];
const COPIES: Pairs = [
  ['s.txt', 'c1:/tmp/'],
  ['s.txt', 'c1:/tmp/new'],
  ['ctx', 'c1:/tmp'],
  ['c1:/etc/hosts', 'x.txt'],
  ['c1:/etc', 'folder'],
  ['c1:/nosuch', '.'],
  ['nosuch:/a', '.'],
  ['nosuch.txt', 'c1:/'],
  ['s.txt', 'x.txt'],
  ['c1:/a', 'c2:/a'],
  ['s.txt', 'c1:/nosuch/x'],
  ['s.txt', 'c1'],
];
const TAGS: Pairs = [
  ['busybox', 'me/app:1'],
  ['busybox', 'app'],
  ['busybox:latest', 'Bad'],
  ['nosuch', 'x'],
  ['busybox', 'localhost:5000/app'],
  ['busybox', 'app:bad tag'],
];
const SCALES: Pairs = [['web=3'], ['web=1'], ['web=x'], ['web'], ['nosuch=1'], ['web=2', 'db=1']];
const DETACHED = ['-d'];

type Maker = (random: RandomStream, name: string) => Operands;

const oneOf =
  (...choices: readonly string[]): Maker =>
  (random) => ({ operands: [random.pick(choices)] });

/** Arguments for `docker stats`, which streams forever unless it gets `--no-stream`. */
const AT_ONCE: Maker = (random) => ({
  operands: [random.pick(['nosuch', 'c2'])],
  always: ['--no-stream', '--format', '{{.Name}}'],
  never: /^format$/,
});

const runs: Maker = (random) => {
  const always = random.chance(2, 5) ? DETACHED : [];
  if (always.length > 0 && random.chance(1, 2))
    return { operands: [random.pick(IMAGES), 'sleep', '100000'], always };
  return { operands: [random.pick(IMAGES), ...random.pick(PROGRAMS)], always };
};

const creates: Maker = (random) => ({
  operands: [random.pick(IMAGES), ...(random.chance(1, 2) ? random.pick(PROGRAMS) : [])],
});

const informs: Maker = (random, name) => ({
  operands: [],
  always: ['--format', random.pick(INFORMED[name.split(' ').at(-1)!]!)],
  never: /^format$/,
});

const saves: Maker = (random) => ({
  operands: [random.pick(['busybox', 'c1', 'nosuch'])],
  always: ['-o', 'x.tar'],
});

const events: Maker = () => ({
  operands: [],
  always: ['--since', '2026-01-15T09:00:00', '--until', '2026-01-15T09:00:40'],
  never: /^(since|until)$/,
});

/**
 * Custom generators of random operands, for commands where the kind of argument (container, image, ...) isn't
 * enough to choose useful ones.
 */
const SPECIAL: Readonly<Record<string, Maker | undefined>> = {
  run: runs,
  'container run': runs,
  create: creates,
  'container create': creates,
  exec: (random) => ({
    operands: [random.pick(['c1', 'c1', 'c1', 'c2', 'done', 'nosuch']), ...random.pick(PROGRAMS)],
  }),
  start: (random) => ({
    operands: [random.pick(['c2', 'done', 'c1', 'nosuch', 'web1'])],
    never: /^(attach|interactive)$/,
  }),
  attach: oneOf('c2', 'done', 'nosuch'),
  wait: oneOf('c2', 'done', 'nosuch'),
  top: oneOf('c2', 'nosuch', 'done'),
  cp: (random) => ({ operands: random.pick(COPIES) }),
  tag: (random) => ({ operands: random.pick(TAGS) }),
  pull: oneOf(
    'busybox',
    'alpine',
    'alpine:3.20',
    'nosuch/nosuch',
    'busybox:nosuch',
    'Bad',
    'redis:7-alpine',
  ),
  push: oneOf('busybox', 'me/app:1', 'nosuch', 'localhost:5000/app'),
  search: oneOf('busybox', 'nginx', 'nosuchimage', ''),
  save: saves,
  export: saves,
  load: (random) => ({ operands: [], always: random.chance(2, 3) ? ['-i', 'x.tar'] : [] }),
  stats: AT_ONCE,
  info: informs,
  version: informs,
  events,
  // Never use `--compress`: the client prints the context's size, and Go's gzip output differs from ours.
  build: (random) => ({
    operands: [random.pick(['ctx', 'ctx', 'ctx', 'nosuch', '.'])],
    never: /^compress$/,
  }),
  'service create': (random) => ({
    operands: ['busybox', ...(random.chance(2, 3) ? ['sleep', '100000'] : [])],
    always: DETACHED,
  }),
  'service scale': (random) => ({ operands: random.pick(SCALES), always: DETACHED }),
  'stack deploy': (random) => ({
    operands: [random.pick(['shop', 'shop', 'a b', 'x'])],
    always: ['-c', random.pick(['stack.yml', 'stack.yml', 'bad.yml', 'nosuch.yml']), '-d'],
  }),
  'stack config': () => ({ operands: [], always: ['-c', 'stack.yml'] }),
  'swarm join': oneOf('1.2.3.4:2377', 'x'),
};

function special(random: RandomStream, name: string): Operands | undefined {
  const short = name.replace(/^(container|image|system) /, '');
  return (SPECIAL[name] ?? SPECIAL[short === 'create' ? name : short])?.(random, name);
}

const INFORMED: Readonly<Record<string, readonly string[]>> = {
  info: [
    '{{.ServerVersion}}',
    '{{.Swarm.LocalNodeState}}',
    '{{.Driver}} {{.CgroupVersion}}',
    '{{json .Plugins.Network}}',
    '{{.Nosuch}}',
    '{{len .SecurityOptions}}',
    '{{.Name}} {{.NCPU}} {{.Containers}}',
    '{{.Swarm.Nosuch}}',
  ],
  version: [
    '{{.Server.Version}}',
    '{{.Server.Os}}/{{.Server.Arch}}',
    '{{.Nosuch}}',
    '{{.Client.Nosuch}}',
    '{{.Server.APIVersion}} {{.Server.MinAPIVersion}}',
    '{{range .Server.Components}}{{.Name}} {{end}}',
  ],
};

export function operandsOf(random: RandomStream, name: string, command: Command): Operands {
  const { args, completes, flags } = command;
  const isOdd = random.chance(1, 12) && !name.endsWith('stats');
  const own = special(random, name);
  if (own && !isOdd) return own;
  if (own) {
    const operands = random.chance(1, 2) ? own.operands.slice(0, -1) : [...own.operands, 'x'];
    return { ...own, operands };
  }
  const usual = Math.max(args.min, Math.min(args.max, random.chance(2, 3) ? 1 : 2));
  const operands = Array.from({ length: isOdd ? random.below(4) : usual }, (_, i) => {
    const kind = completes?.[i] ?? completes?.at(-1) ?? 'none';
    return random.pick(OPERANDS[kind] ?? OTHERS);
  });
  // Detach, so that no command waits for tasks in the foreground.
  const always = flags.some((flag) => flag.name === 'detach') ? DETACHED : [];
  // Drop duplicate operands: removing the same container twice in one command is a race.
  const once = [...new Set(operands)];
  return {
    operands: once.map((name) => (random.chance(1, 6) ? idOf(random, name) : name)),
    always,
  };
}
