/**
 * Replays commands that the real client ran against a served node (`node tools/clients/main.ts --fuzz --write`),
 * using our own client on an identical node. Run it with `npm run test:conformance -- typed`; it needs no
 * real client.
 */
import { versionNamed, type Release } from '../../src/api/versions/index.ts';
import { createHost } from '../../src/host/create.ts';
import type { SimulatedHost } from '../../src/host/protocol/sim-host.ts';
import { compare } from '../conformance/compare/transcripts.mjs';
import type { OracleRunner } from '../../src/testing/conformance/runner.ts';
import { withoutRandomness } from './compose/random.ts';
import { Ids, NODE, setUp, typedIn, type SharedFolder, type SceneName } from './scene.ts';

/** Virtual time to wait for the node's state to settle. */
const REST_US = 30_000_000;

export interface TypedLine {
  readonly node: string;
  readonly cmd: string;
  /** The node's time when the command ran, in microseconds. */
  readonly at: number;
}
export interface TypedStep extends TypedLine {
  readonly stdout: string;
  readonly stderr: string;
  readonly exit: number;
}
export interface TypedRound {
  readonly name: string;
  /** The release of the client and the engine; 28 if omitted. */
  readonly release?: Release;
  readonly scene: SceneName;
  readonly place?: SharedFolder;
  readonly typed: readonly TypedStep[];
}

/**
 * Creates a simulated node in the initial state that `scene` names (scene.ts). The node is paused, so only the
 * caller advances its clock.
 */
export async function typedMachine(
  release: Release,
  scene: SceneName,
  place?: SharedFolder,
): Promise<{ readonly host: SimulatedHost; readonly ids: Ids }> {
  const engineVersion = versionNamed(release)!;
  const host = createHost('inline', {
    seed: 1,
    nodes: 1,
    engineVersion,
    hub: 'real',
    paused: true,
  });
  await host.start();
  await setUp(host, scene, place);
  const ids = await Ids.of(host);
  await host.runTo((await host.clock()).now + REST_US);
  return { host, ids };
}

export async function typeAtOurs(
  release: Release,
  scene: SceneName,
  lines: readonly TypedLine[],
  place?: SharedFolder,
): Promise<readonly TypedStep[]> {
  const { host, ids } = await typedMachine(release, scene, place);
  const steps: TypedStep[] = [];
  try {
    for (const { at, cmd } of lines) {
      await host.runTo(at);
      const { stdout, stderr, exitCode } = await host.exec({
        node: NODE,
        command: typedIn(place, ids.fill(cmd)),
      });
      const told = ids.blank(cmd, stdout);
      const complained = ids.blank(cmd, stderr);
      steps.push({ node: NODE, cmd, at, stdout: told, stderr: complained, exit: exitCode ?? 137 });
    }
  } finally {
    await host.stop();
  }
  return steps;
}

/**
 * Whether to compare a command's output rows as a set. The real client lists the repositories of one image in
 * Go map order, which is nondeterministic.
 */
const isUnordered = ({ cmd, stdout }: TypedStep) =>
  /^docker (images|image ls)\b/.test(cmd) && stdout.split('\n').length > 3;

export async function compareRound(
  { name, release = '28', scene, place, typed }: TypedRound,
  print: (line: string) => void,
) {
  const ours = await typeAtOurs(release, scene, typed, place);
  const steps = typed.map((step) =>
    withoutRandomness(isUnordered(step) ? { ...step, compare: 'loose' } : step),
  );
  const own = { name: 'ours', steps: ours.map(withoutRandomness) };
  return { ours, count: compare({ name, steps }, own, print) };
}

/** The recorded rounds of commands in a file; undefined if the file contains something else. */
function roundsOf(content: unknown): readonly TypedRound[] | undefined {
  const isRound = (item: unknown) => Array.isArray((item as Partial<TypedRound> | null)?.typed);
  return Array.isArray(content) && content.every(isRound) ? content : undefined;
}

export const runTypedFile: OracleRunner = async (file, content, { only, pick, write, print }) => {
  const rounds = roundsOf(content);
  if (!rounds) return undefined;
  const asked = rounds.filter(
    ({ name }) => only.length === 0 || only.some((prefix) => name.startsWith(prefix)),
  );
  let passed = 0;
  const failures: string[] = [];
  const answers: TypedRound[] = [];
  for (const round of pick(asked)) {
    const { ours, count } = await compareRound(round, print);
    passed += count.passed;
    failures.push(...count.failures.map((step) => `${round.name} ${step}`));
    answers.push({ ...round, typed: ours });
  }
  write?.(file, answers);
  return { passed, failures };
};
