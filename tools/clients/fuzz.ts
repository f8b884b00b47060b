/**
 * Differential fuzzer: runs plausible commands with the real client against a served node, and with our own
 * client on an identical node. The real client's output can be recorded: `e2e/recordings/typed` is replayed
 * without it (`typed.ts`).
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { brotliCompressSync, constants } from 'node:zlib';
import { RandomStream, takeFaults } from '../../src/lib/base/index.ts';
import { CLIENT_PLUGINS, valueIn } from '../../src/api/versions/index.ts';
import { SESSION, playSession } from './compose/session.ts';
import { listen } from '../../src/bin/serve/listen.ts';
import { Lockstep } from './lockstep.ts';
import { plausibleLine } from './plausible.ts';
import {
  callClient,
  environmentIn,
  socketIn,
  writeFiles,
  type Answer,
  type Reference,
} from './real-client.ts';
import { FILES, NODE, type Ids, type SceneName } from './scene.ts';
import { compareRound, typedMachine, type TypedRound, type TypedStep } from './typed.ts';

/** Number of commands run on one pair of nodes. */
const ROUND = 50;
/** Pause between two commands, so that work started by the first can finish. */
const PAUSE_US = 5_000_000;
/** Number of rounds that run concurrently, so that one can run while another waits for its client to start. */
const AT_ONCE = 4;

/** Matches Go heap addresses in output, which newer Go versions randomize. */
const HEAP = /\b0x[\da-f]{4,6}([\da-f]{6})\b/g;

const shellWord = (text: string) =>
  /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", `'"'"'`)}'`;

/** Builds use the classic builder, because the client has no buildx plugin. */
const environmentOf = (words: readonly string[]): Readonly<Record<string, string>> =>
  words[0] === 'build' ? { DOCKER_BUILDKIT: '0' } : {};

function commandOf(words: readonly string[]): string {
  const settings = Object.entries(environmentOf(words)).map(([name, value]) => `${name}=${value}`);
  return [...settings, 'docker', ...words.map(shellWord)].join(' ');
}

/** Applies the two fixes that came between docker 29.5, which can be installed, and 29.7, which is simulated. */
function asSimulated(words: readonly string[], answer: Answer): Answer {
  const isForced = /^(container )?(rm|remove) (.* )?(-f|--force)( |$)/.test(words.join(' '));
  const { stdout, stderr, exit } = answer;
  return {
    stdout: stdout.replace('"|missing"', '"missing"'),
    stderr: isForced ? stderr.replace(/^.*: No such container: .*\n/gm, '') : stderr,
    exit,
  };
}

/** The real client, with its own home folder, connected to one served node. */
class RealClient {
  private readonly reference: Reference;
  private readonly ids: Ids;
  readonly folder = mkdtempSync(join(tmpdir(), 'drydock-typed-'));

  constructor(reference: Reference, ids: Ids) {
    this.reference = reference;
    this.ids = ids;
    writeFiles(this.folder, FILES);
    // Install fake CLI plugins. The help text lists them, and nothing else uses them.
    const plugins = join(this.folder, '.docker/cli-plugins');
    mkdirSync(plugins, { recursive: true });
    for (const { Name, ...about } of valueIn(reference.release, CLIENT_PLUGINS)) {
      const script = `#!/bin/sh\necho '${JSON.stringify(about)}'\n`;
      writeFileSync(join(plugins, `docker-${Name}`), script, { mode: 0o755 });
    }
  }

  close(): void {
    rmSync(this.folder, { recursive: true });
  }

  async type(words: readonly string[], at: number, lockstep: Lockstep): Promise<TypedStep> {
    const { folder, ids } = this;
    const { program, release } = this.reference;
    const env = { ...environmentIn(folder), ...environmentOf(words) };
    const call = { program, words: words.map((word) => ids.fill(word)), folder, env };
    const answer = await callClient(call, at, lockstep);
    const { stdout, stderr, exit } = release === '29' ? asSimulated(words, answer) : answer;
    const cmd = commandOf(words);
    // Replace the real client's home directory with /root, which is the simulated client's.
    const seen = (text: string) =>
      ids.blank(cmd, text.replaceAll(folder, '/root')).replace(HEAP, '0xc000$1');
    return { node: NODE, cmd, at, stdout: seen(stdout), stderr: seen(stderr), exit };
  }
}

type Line = readonly string[];

/** Runs the commands in order against a new node. */
export async function typeAtReal(
  reference: Reference,
  scene: SceneName,
  lines: readonly Line[],
): Promise<TypedStep[]> {
  const { host: served, ids } = await typedMachine(reference.release, scene);
  const client = new RealClient(reference, ids);
  const server = await listen(served, NODE, socketIn(client.folder));
  const lockstep = new Lockstep(served, server);
  const typed: TypedStep[] = [];
  try {
    for (const words of lines) {
      await served.runTo((await served.clock()).now + PAUSE_US);
      const { now } = await served.clock();
      typed.push(await client.type(words, now, lockstep));
    }
  } finally {
    server.close();
    server.closeAllConnections();
    await served.stop();
    client.close();
  }
  return typed;
}

async function playRound(reference: Reference, seed: number): Promise<TypedRound> {
  const { release } = reference;
  const random = new RandomStream(seed, 'typed');
  const scene = random.chance(1, 5) ? 'alone' : 'swarm';
  const lines = Array.from({ length: ROUND }, () => plausibleLine(random, release));
  return { name: `seed ${seed}`, release, scene, typed: await typeAtReal(reference, scene, lines) };
}

export interface FuzzOptions {
  readonly lines: number;
  readonly seed: number;
  /** Folder for recording the real client's output. */
  readonly write?: string;
}
interface Count {
  readonly passed: number;
  readonly failed: number;
}

/** The client under test. */
interface Typist {
  /** Number of commands in one round of fuzzing, all of which run on the same pair of nodes. */
  readonly round: number;
  readonly play: (reference: Reference, seed: number) => Promise<TypedRound>;
  /** Name prefix of the file in which the client's output is recorded. */
  readonly prefix: string;
}
export const TYPISTS = {
  docker: { round: ROUND, play: playRound, prefix: '' },
  compose: { round: SESSION, play: playSession, prefix: 'compose-' },
} as const satisfies Readonly<Record<string, Typist>>;

/**
 * Creates a fuzzer client that runs the commands in `text`, one per line, instead of random ones. Arguments
 * are separated by spaces or single-quoted; lines that start with `#` are comments.
 */
export function readerOf(name: string, text: string): Typist & { readonly lines: number } {
  const lines = text
    .split('\n')
    .filter((line) => /^[^#]/.test(line))
    .map((line) =>
      Array.from(line.matchAll(/'([^']*)'|(\S+)/g), ([word, quoted]) => quoted ?? word),
    );
  return {
    lines: lines.length,
    round: ROUND,
    prefix: `${name}-`,
    async play(reference, part) {
      const own = lines.slice((part - 1) * ROUND, part * ROUND);
      const typed = await typeAtReal(reference, 'swarm', own);
      return { name: `${name} ${part}`, release: reference.release, scene: 'swarm', typed };
    },
  };
}

/**
 * Compresses a recording. Brotli's window is set to 16 MB, because the same help and error text repeats
 * throughout.
 */
function packed(text: string): Uint8Array {
  const { BROTLI_PARAM_LGWIN: window, BROTLI_PARAM_SIZE_HINT: size } = constants;
  return brotliCompressSync(text, { params: { [window]: 24, [size]: text.length } });
}

/**
 * Returns how many commands gave matching output; an internal simulator error counts as a mismatch even if it
 * was caught.
 */
export async function compareTyped(
  { play, prefix, round: length }: Typist,
  reference: Reference,
  { lines, seed, write }: FuzzOptions,
): Promise<Count> {
  let passed = 0;
  let failed = 0;
  const kept = new Map<number, TypedRound>();
  const rounds = Array.from({ length: Math.ceil(lines / length) }, (_, i) => seed + i);
  /**
   * Runs one round. Returns the differences, and the internal simulator errors caught meanwhile, which may
   * come from another round.
   */
  const typeRound = async (round: number) => {
    const real = await play(reference, round);
    const said: string[] = [];
    const { count } = await compareRound(real, (line) => said.push(line));
    const { faults, count: contained } = takeFaults();
    for (const { scope, where, message, stack } of faults)
      said.push(`FAULT in ${scope} ${where}: ${message}\n${stack}`);
    return { real, said, count, contained };
  };
  const work = async () => {
    for (let round = rounds.shift(); round !== undefined; round = rounds.shift()) {
      let played = await typeRound(round);
      // Retry a failed round once. On a busy computer, the real client may give up waiting for the engine's
      // version after two seconds and then behave differently. A true mismatch fails the retry too.
      if (played.count.failed > 0 && played.contained === 0) played = await typeRound(round);
      const { real, said, count, contained } = played;
      passed += count.passed;
      failed += count.failed + contained;
      if (said.length > 0) console.log(said.join('\n'));
      // `docker search` is not recorded, because its results change whenever images are added to the
      // simulated Hub.
      const typed = real.typed.filter(({ cmd }) => !cmd.startsWith('docker search '));
      if (write !== undefined) kept.set(round, { ...real, typed });
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, work));
  if (write !== undefined) {
    mkdirSync(write, { recursive: true });
    const inOrder = [...kept.keys()].sort((a, b) => a - b).map((round) => kept.get(round)!);
    writeFileSync(join(write, `${prefix}${seed}.json.br`), packed(JSON.stringify(inOrder)));
  }
  return { passed, failed };
}
