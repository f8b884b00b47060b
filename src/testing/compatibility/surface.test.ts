/**
 * Compatibility tests of the names that stored files and links contain: lab addresses, URL options, check
 * sentences, `chaos` commands, demos, puzzles, warnings and API routes. `testdata` lists them for each release.
 * Saved runs have stricter tests (saved-runs.test.ts).
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { ENGINE_ROUTES } from '../../docker/engine/index.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { LANGUAGES, PSEUDO } from '../../i18n/index.ts';
import { readCollection } from '../../labs/format/collection.ts';
import { readLab } from '../../labs/format/read-lab.ts';
import { allLabs } from '../../labs/built-in/every-lab.ts';
import { SEQUELS } from '../../labs/progress/sequels.ts';
import { parseLab, readDemo } from '../../labs/texts.ts';
import { WARNING_KINDS } from '../../model/stack/warnings/warning.ts';
import { PUZZLES } from '../../sim/experiments/puzzles/index.ts';
import { DEFAULT_SCENARIO, DEMOS, LocalCluster } from '../../sim/loop/index.ts';
import { createToyMachine } from '../../sim/loop/testdata/toy-machine.ts';
import { SWARM_ROUTES } from '../../cluster/swarm/index.ts';
import { embedOptions } from '../../ui/embed/options.ts';
import { optionsFromAddress, type SessionOptions } from '../../ui/state/cluster.ts';
import { readGolden } from './golden.ts';
import fifth from './testdata/490d5d50.json' with { type: 'json' };
import sixth from './testdata/5835c5859.json' with { type: 'json' };
import fourth from './testdata/7b020bd7.json' with { type: 'json' };
import seventh from './testdata/ad7eff32e.json' with { type: 'json' };
import eighth from './testdata/4c6615744.json' with { type: 'json' };
import ninth from './testdata/1cfe2aefe.json' with { type: 'json' };
import tenth from './testdata/8a0520fe3.json' with { type: 'json' };

interface Offered {
  /**
   * Sequences of `chaos` commands. The last command of each worked in the earlier release, and still must.
   */
  readonly chaos: readonly (readonly string[])[];
  readonly demonstrations: readonly string[];
  readonly routes: readonly string[];
  readonly addresses: Readonly<Record<string, SessionOptions>>;
  readonly labs: Readonly<Record<string, object>>;
}

const fileOf = (name: string) => readFileSync(join(import.meta.dirname, 'testdata', name), 'utf8');
const offered = JSON.parse(fileOf('752ef0b.json')) as Offered;

const second = JSON.parse(fileOf('332bc3f9.json')) as Readonly<
  Record<'demonstrations' | 'routes' | 'labs', readonly string[]>
>;

const third = JSON.parse(fileOf('7d17cb3f.json')) as Readonly<
  Record<'demonstrations' | 'labs' | 'chaos', readonly string[]> & {
    addresses: Record<string, Partial<SessionOptions>>;
    /** The new name of each renamed view, and its old one. */
    views: Record<string, string>;
  }
>;

it('every lab address', () => {
  const ids = allLabs().map(({ id }) => id);
  expect(ids).toEqual(
    expect.arrayContaining([
      ...second.labs,
      ...third.labs,
      ...fifth.labs,
      ...seventh.labs,
      ...eighth.labs,
      ...tenth.labs,
    ]),
  );
});

it('a catalog of 332bc3f9 lists both its labs', () => {
  const catalog = JSON.stringify(readCollection(readGolden('332bc3f9', 'own-lab/catalogue.md')));
  expect(catalog).toMatch(/"every-feature\.md".*"folder\/"/);
});

it('every route of the Engine API', () => {
  const today = [...ENGINE_ROUTES, ...SWARM_ROUTES];
  const gone = [...offered.routes, ...second.routes].filter((line) => {
    const [method, path = ''] = line.split(' ');
    const asked = path.replace(/\{[^}]*\}/g, 'x');
    return !today.some((route) => route.method === method && route.pattern.test(asked));
  });
  expect(offered.routes.length).toBeGreaterThan(90);
  expect(gone).toEqual([]);
});

/** These need something to hit: a task on node3, and a manager. */
const hasTarget = (lines: readonly string[]) => /^(kill|oom|campaign) /.test(lines[0]!);

it.each(
  offered.chaos
    .filter((lines) => !hasTarget(lines))
    .map((lines) => [lines.join('; '), lines] as const),
)('chaos %s', (_name, lines) => {
  const room = new LocalCluster({ ...DEFAULT_SCENARIO, nodes: 4 }, createToyMachine);
  room.runUntil(1_000);
  for (const line of lines) {
    room.loop.giveChaos(line);
    room.runUntil(room.now + 10);
    expect(room.loop.takeAnswers()[0]).toMatchObject({ exitCode: 0 });
  }
});

it('the chaos commands of 752ef0b that name a task or a manager', () => {
  const swarm = new InlineCluster({ seed: 1, nodes: 3, managers: 1 });
  swarm.exec('node1', 'docker service create --name web --constraint node.hostname==node3 nginx');
  for (const [line] of offered.chaos.filter(hasTarget))
    expect(swarm.clone().chaos(line!)).toMatchObject({ exitCode: 0 });
});

it('the chaos commands of 1cfe2aefe, which take short names', { tags: ['slow'] }, () => {
  const swarm = new InlineCluster({ seed: 1, nodes: 3, managers: 1 });
  swarm.writeFile(
    'node1',
    '/root/shop.yml',
    'services: {web: {image: nginx, deploy: {replicas: 3}}}',
  );
  swarm.exec('node1', 'docker stack deploy --detach=false -c shop.yml shop');
  for (const line of ninth.chaos) {
    const { exitCode, text } = swarm.chaos(line);
    expect.soft(exitCode, `${line}: ${text}`).toBe(0);
  }
});

it('every chaos command of 7d17cb3f, and the later traffic options', () => {
  // Racks and zones need more than 25 nodes.
  const cluster = new InlineCluster({ seed: 1, nodes: 26, hub: 'real' });
  cluster.runFor(1_000_000);
  const target =
    'traffic add a port=80 service=web protocol=http host=a.test path=/ rate=5 expect=200 timeout=2s slow=1s keep-alive';
  for (const line of [...third.chaos, target, ...seventh.chaos, ...eighth.chaos]) {
    const { exitCode, text } = cluster.chaos(line);
    expect.soft(exitCode, `${line}: ${text}`).toBe(0);
  }
});

it.each([...fourth.checks, ...sixth.checks, ...seventh.checks, ...ninth.checks])(
  'the check sentence %s',
  (sentence) => {
    const text = `---\nformat: 2\nnodes: 3\n---\n## One\n~~~check\n${sentence}\n~~~\n`;
    expect(parseLab('x', text).steps[0]!.checks).toMatchObject([{ sentence }]);
  },
);

it('the store sentences of 4c6615744', () => {
  const { steps } = parseLab('x', readGolden('4c6615744', 'own-lab/notes.md'));
  const sentences = steps.flatMap(({ checks }) => checks.map(({ sentence }) => sentence));
  expect(sentences).toEqual(expect.arrayContaining(eighth.checks));
});

it.each([...sixth.settings, ...seventh.settings])('a step shows the setting %s', (name) => {
  const text = `---\nformat: 2\n---\n## One\n~~~show\nsettings: ${name}\n~~~\n`;
  expect(parseLab('x', text).steps[0]!.show).toMatchObject({ settings: [name] });
});

it.each([
  '5835c5859/own-lab/bakery.md',
  '5835c5859/own-lab/requests.md',
  '5835c5859/lesson/converted.md',
  'ad7eff32e/own-lab/plain.md',
  'ad7eff32e/own-lab/rush.md',
  'ad7eff32e/lesson/converted.md',
  '4c6615744/own-lab/notes.md',
  '1cfe2aefe/own-lab/pantry.md',
  '1cfe2aefe/own-lab/synced.md',
  '8a0520fe3/own-lab/guestbook.md',
])('%s has no syntax error', (file) => {
  const { problems } = readLab('x', readGolden(file));
  expect(problems.filter(({ isError }) => isError)).toEqual([]);
});

it('the URL options of 7b020bd7', () => {
  const search = '?engine=29&container-start=2s';
  const options = { engineVersion: '29.7.2', containerStartUs: 2_000_000 };
  expect(optionsFromAddress(search)).toMatchObject(options);
  expect(embedOptions({ search, hash: '' }).session).toMatchObject(options);
  expect([...Object.keys(LANGUAGES), PSEUDO]).toEqual(
    expect.arrayContaining(['es', 'pt-BR', 'zh-CN', 'en-XA']),
  );
});

it('every puzzle and warning', () => {
  expect(PUZZLES.map(({ name }) => name)).toEqual(expect.arrayContaining(fifth.puzzles));
  expect(WARNING_KINDS).toEqual(
    expect.arrayContaining([...fifth.warnings, ...seventh.warnings, ...ninth.warnings]),
  );
});

it.each(['Election experiment', 'Gossip experiments', ...ninth.views])(
  'a practice task shows the %s',
  (view) => {
    const text = `---\nformat: 2\npath: practice\n---\n## One\n~~~show\nview: ${view}\n~~~\n`;
    expect(parseLab('x', text)).toMatchObject({ path: 'practice', steps: [{ show: { view } }] });
  },
);

it.each([
  ['Gossip', 'node:node1', 'node1 lists node4 as suspect'],
  ['Layers', 'container:web', 'the indirect probe from node2 to node4 is answered'],
  ['Layers', 'image:web:1', 'node1 lists node4 as alive'],
])('a demo shows %s, highlights %s, and waits until %s', (view, highlight, condition) => {
  const beat = `## One\n~~~show\nhighlight: ${highlight}\n~~~\n~~~play\nnode1$ docker run -d --name web web:1\nwait ${condition}\n~~~\n`;
  const text = `---\nformat: 2\ntype: demo\ntitle: X\nmanagers: 1\nworkers: 3\nview: ${view}\n---\n${beat}`;
  expect(readDemo('x', text)).toMatchObject({ problems: [], demo: { beats: [{ highlight }] } });
});

it('every ready-made failure', () => {
  const names = DEMOS.map(({ name }) => name);
  expect(names).toEqual(
    expect.arrayContaining([
      ...offered.demonstrations,
      ...second.demonstrations,
      ...third.demonstrations,
      ...fifth.demonstrations,
      ...seventh.demonstrations,
      ...ninth.demonstrations,
    ]),
  );
});

it.each(Object.entries(offered.labs))('the lab format: %s', (id, lab) => {
  expect(parseLab(id, fileOf(`${id}.md`))).toMatchObject(lab);
  expect(allLabs().map((each) => each.id)).toContain(id);
});

/**
 * The step titles of every lab in its first edition (commit 4365c99b). Saved progress that names no edition
 * refers to these steps by number.
 */
const firstEdition = JSON.parse(fileOf('first-edition-steps.json')) as Record<string, string[]>;

it.each(Object.keys(offered.labs))(
  'every step of %s is in the first edition or its sequel',
  (id) => {
    const { steps } = parseLab(id, fileOf(`${id}.md`));
    const titles = [id, SEQUELS.get(id)?.id ?? ''].flatMap((name) => firstEdition[name] ?? []);
    expect(titles).toEqual(steps.map(({ title }) => title));
  },
);

it('every step of the first edition is mapped to a current step', () => {
  const mapped = allLabs().flatMap(({ id, renumbered }) =>
    renumbered ? [[id, renumbered.length]] : [],
  );
  const counts = Object.entries(firstEdition).map(([id, titles]) => [id, titles.length]);
  expect(Object.fromEntries(mapped)).toEqual(Object.fromEntries(counts));
  for (const [id, { after }] of SEQUELS)
    if (after) expect(firstEdition[id], id).toHaveLength(after);
});

beforeAll(() => vi.stubGlobal('document', { documentElement: { dataset: {} } }));
afterAll(() => vi.unstubAllGlobals());

it("a lab's URL opens the cluster that it is verified on; the first labs use seed 1", () => {
  for (const { id, nodes, seed } of allLabs()) {
    expect(optionsFromAddress(`?lab=${id}`), id).toMatchObject({ nodes, seed });
    if (id in offered.labs) expect(seed, id).toBe(1);
  }
});

it.each(Object.entries(offered.addresses))('the URL %j', (search, { kind, ...options }) => {
  const today = optionsFromAddress(search);
  expect(today).toMatchObject(options);
  // Without `host=` in the URL, the page chooses the kind of host itself.
  if (search.includes(`host=${kind}`)) expect(today.kind).toBe(kind);
});

it.each(Object.entries(third.addresses))('the URL %j', (search, options) => {
  expect(optionsFromAddress(search)).toMatchObject(options);
});

it.each(Object.entries(third.views))('an embed takes the view %s, also as %s', (name, oldName) => {
  const viewOf = (word: string) => embedOptions({ search: `?view=${word}`, hash: '' }).view;
  expect(viewOf(name)).toBeDefined();
  expect(viewOf(oldName)).toBe(viewOf(name));
});
