/** Tests that runs saved with an earlier release replay exactly on that release's simulator build. */
import { readdirSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { decodeUtf8, NO_BYTES, SECOND_US } from '../../lib/base/index.ts';
import { explainOn } from '../../bin/serve/why.ts';
import { createHost } from '../../host/create.ts';
import { installWorkers } from '../../host/node/worker-threads.ts';
import builds from '../../../releases/builds.json' with { type: 'json' };
import type { SimulatedHost } from '../../host/protocol/sim-host.ts';
import { readRun } from '../../ui/state/run/read-run.ts';
import type { SharedRun } from '../../ui/state/run/run-link.ts';
import { IS_GATE } from '../sample.ts';
import { expectedOf, goldenPath, readGolden, runsOf } from './golden.ts';

type Lists = Readonly<Record<string, readonly string[]>>;
interface Expected {
  readonly traceHash: string;
  readonly state: Readonly<Record<string, Lists>>;
}

installWorkers();

/** Everything that a terminal printed. A node's terminals are numbered from 1 in the order they were opened. */
function printedIn(host: SimulatedHost, node: string): Promise<string> {
  const nothing = () => undefined;
  return new Promise((resolve) => {
    host.openTerminal(node, 100, 30, { data: nothing, closed: nothing, rewound: resolve });
  });
}

async function listed<T>(host: SimulatedHost, node: string, path: string): Promise<readonly T[]> {
  const request = { method: 'GET', path: `/v1.41${path}`, headers: {}, body: NO_BYTES };
  const { status, body } = await host.look(node, request);
  const answer = status === 200 ? (JSON.parse(decodeUtf8(body)) as T[] | { Volumes: T[] }) : [];
  return Array.isArray(answer) ? answer : (answer.Volumes ?? []);
}

/**
 * Runs a new command after the end of the saved run and returns its output lines. From then on, the run
 * differs from the saved one.
 */
async function asked(host: SimulatedHost, node: string, command: string): Promise<string[]> {
  const { stdout, stderr } = await host.exec({ node, command, timeoutUs: 20_000_000 });
  return `${stdout}${stderr}`.trimEnd().split('\n');
}

interface Container {
  readonly Names: readonly string[];
  readonly Image: string;
  readonly State: string;
}
interface Image {
  readonly Id: string;
  readonly RepoTags: readonly string[] | null;
  readonly RepoDigests: readonly string[] | null;
}

async function stateOf(host: SimulatedHost, node: string): Promise<Lists> {
  const containers = await listed<Container>(host, node, '/containers/json?all=1');
  const images = await listed<Image>(host, node, '/images/json');
  const volumes = await listed<{ Name: string }>(host, node, '/volumes');
  const table = (what: string, ...columns: string[]) =>
    asked(
      host,
      node,
      `docker ${what} ls --format "${columns.map((column) => `{{.${column}}}`).join(' ')}" | sort`,
    );
  return {
    containers: containers.map((each) => `${each.Names[0]} ${each.Image} ${each.State}`).sort(),
    images: images
      .map(({ Id, RepoTags, RepoDigests }) => (RepoTags ?? RepoDigests ?? [Id]).join(' '))
      .sort(),
    volumes: volumes.map(({ Name }) => Name).sort(),
    networks: await table('network', 'Name', 'Driver'),
    nodes: await table('node', 'Hostname', 'Status', 'Availability', 'ManagerStatus'),
    services: await table('service', 'Name', 'Image', 'Mode'),
  };
}

/**
 * Details that the first release's simulator build reported only within message text, and that the page now
 * receives as separate fields.
 */
const EXPECTED_DETAILS: Readonly<Record<string, readonly string[]>> = {
  '02-failures': [
    'message heartbeat',
    'message vote-granted',
    'message health-check',
    'input keys',
    'input return',
    'input chaos',
    'input room',
    'input other',
    'demo said',
  ],
  '04-programs': ['connect', 'published-port', 'ipvs', 'accept', 'vxlan', 'dns'].map(
    (step) => `hop ${step}`,
  ),
};

function toldBy(host: SimulatedHost): ReadonlySet<string> {
  const told = new Set<string>();
  host.subscribe(({ flights, inputs, xray }) => {
    for (const { kind } of flights) told.add(`message ${kind}`);
    for (const { kind } of inputs) told.add(`input ${kind}`);
    for (const { record } of xray) {
      if (record.kind === 'hop') told.add(`hop ${record.step}`);
      if (record.kind === 'demo') for (const { kind } of record.lines) told.add(`demo ${kind}`);
    }
  });
  return told;
}

/** An update holds only the latest 300 messages, so a longer step could skip some. */
const STEP_US = 4 * SECOND_US;

/** Updates follow the wall clock, so the one for the new time can arrive after the seek has returned. */
async function seekAndHear(host: SimulatedHost, at: number): Promise<void> {
  await host.seek(at);
  const { now } = await host.clock();
  let unsubscribe: (() => void) | undefined;
  await new Promise<void>((resolve) => {
    unsubscribe = host.subscribe(({ clock }) => {
      if (clock.now === now) resolve();
    });
  });
  unsubscribe?.();
}

async function open(link: string) {
  const host = createHost('inline', { seed: 1, nodes: 1, hub: 'real', speed: 0, paused: true });
  onTestFinished(() => host.stop());
  await host.start();
  expect(await host.loadRun((readRun(link) as SharedRun).run)).toBe(true);
  expect(host.isOlder).toBe(true);
  return host;
}

/** The gate replays only the cheapest run of each release. */
const CHEAPEST: Readonly<Record<string, string>> = {
  '752ef0b': '06-archive-and-api',
  '332bc3f9': '06-moment-with-caption',
  '7d17cb3f': '02-lab-with-answers',
  '7b020bd7': '03-slow-start-and-hang',
  '490d5d50': '01-raft-message-moves',
  '5835c5859': '02-lesson-clone',
  ad7eff32e: '02-article-take-over',
  '4c6615744': '01-break-it-lost-write',
  '1cfe2aefe': '04-lab-branch',
  '8a0520fe3': '03-wrong-platform',
};
const runsToReplay = (release: string) => (IS_GATE ? [CHEAPEST[release]!] : runsOf(release));

test('every archived simulator build has a saved run', () => {
  expect(Object.values(builds).map(({ commit }) => commit)).toEqual(
    Object.keys(CHEAPEST).map((release): unknown => expect.stringMatching(`^${release}`)),
  );
});

test.each(runsToReplay('752ef0b'))('752ef0b: %s', async (name) => {
  const host = await open(readGolden('752ef0b', name, 'link.txt'));
  const { state, traceHash } = JSON.parse(readGolden('752ef0b', name, 'expected.json')) as Expected;
  expect(await host.traceHash()).toBe(traceHash);
  const files = readdirSync(goldenPath('752ef0b', name));
  for (const file of files.filter((each) => each.endsWith('.screen')).sort())
    expect(await printedIn(host, file.split('.')[0]!), file).toBe(
      readGolden('752ef0b', name, file),
    );
  for (const [node, lists] of Object.entries(state))
    expect(await stateOf(host, node), node).toEqual(lists);
});

test.each(Object.entries(EXPECTED_DETAILS))(
  '752ef0b: the details of %s',
  { tags: ['slow'] },
  async (name, details) => {
    const host = await open(readGolden('752ef0b', name, 'link.txt'));
    const { now: end } = await host.clock();
    await seekAndHear(host, 0);
    const told = toldBy(host);
    for (let at = 0; at < end; at += STEP_US) await seekAndHear(host, Math.min(end, at + STEP_US));
    expect([...told]).toEqual(expect.arrayContaining([...details]));
  },
);

/** The exports of My runs, and the runs that they show. */
const EXPORTED: Readonly<Record<string, string>> = {
  '332bc3f9': '05-lab-half-done',
  '7d17cb3f': '02-lab-with-answers',
};

for (const release of Object.keys(CHEAPEST).slice(1)) {
  const exported = !IS_GATE && EXPORTED[release];
  const links = [
    ...runsToReplay(release).map((name) => [`${name}/link.txt`, name] as const),
    ...(exported ? [['browser/my-runs-export.txt', exported] as const] : []),
  ];
  test.each(links)(`${release}: %s`, async (file, name) => {
    const host = await open(readGolden(release, file));
    const { shows, traceHash } = expectedOf(release, name);
    expect(await host.traceHash()).toBe(traceHash);
    for (const [node, lines] of Object.entries(shows)) {
      const screen = stripVTControlCharacters(await printedIn(host, node));
      for (const line of lines) expect(screen).toContain(line);
    }
  });
}

test.each(Object.keys(CHEAPEST).slice(2))(
  '%s: a long resume reports its progress, and ends as a plain load does',
  { tags: ['slow'] },
  async (release) => {
    const { run } = readRun(readGolden(release, CHEAPEST[release]!, 'link.txt')) as SharedRun;
    const until = 900 * SECOND_US;
    const long = JSON.stringify({ ...(JSON.parse(run) as object), until });
    const load = async (at?: number) => {
      const host = createHost('inline', { seed: 1, nodes: 1, hub: 'real', awaitsRun: true });
      onTestFinished(() => host.stop());
      const starts: number[] = [];
      const progress: number[] = [];
      const times: number[] = [];
      host.paceBy(() => Promise.resolve());
      host.onSeek({ rewound: (to) => starts.push(to), progressed: (to) => progress.push(to) });
      host.subscribe(({ clock }) => times.push(clock.now));
      await host.start();
      await host.loadRun(long, at);
      await expect.poll(() => times).not.toEqual([]);
      const hash = await host.traceHash();
      const text = host.hasUnopened('node1') && (await printedIn(host, 'node1'));
      return { progress, end: { starts, first: times[0], text, hash } };
    };
    const resumed = await load(until);
    const plain = await load();
    expect(resumed.end).toEqual(plain.end);
    expect(resumed.progress.filter((at) => at > 0 && at < until)).not.toEqual([]);
  },
);

test(
  "a fix for an earlier release's run is untried, and has its costs",
  { tags: ['slow'] },
  async () => {
    const host = await open(readGolden('5835c5859', '02-lesson-clone/link.txt'));
    await asked(host, 'node1', 'docker run -d --name db postgres; sleep 3');
    expect(await explainOn(host, { type: 'container', name: 'db' })).toMatchObject({
      untriedFix: { commands: expect.any(Array), costs: expect.any(Array) },
    });
  },
);
