/**
 * The lesson player of the page and of `drydock labs --type`. It gives each command that a lab shows a verdict.
 */
import { RELEASES, releaseOf, versionNamed } from '../../api/versions/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { fencesIn } from '../format/fences.ts';
import {
  fileOf,
  type Lab,
  type LabAct,
  type LabCommand,
  type LabStep,
  type SolutionLine,
} from '../lab/lab.ts';
import { isOnNode } from '../lab/place.ts';
import { Reader, type Played } from './reader.ts';
import { Typist, type LessonCluster } from './typist.ts';

/** Starts a new cluster with this Docker version. */
type Start = (version: string) => Promise<LessonCluster & { stop?(): Promise<void> }>;

export const commandsOf = ({ parts }: LabStep): LabCommand[] =>
  parts.flatMap((part) => (part.kind === 'command' ? part.command : []));

/** Yields all results so far after each command. Failures are then tried on the other Docker releases. */
export async function* playLesson(
  lab: Lab,
  version: string,
  start: Start,
): AsyncGenerator<readonly Played[]> {
  let results: readonly Played[] = [];
  for await (const played of playOnce(lab, version, start)) yield (results = [...results, played]);
  // A saved run brings its own Docker version.
  if (lab.run !== undefined) return;
  for (const release of RELEASES.filter((each) => each !== releaseOf(version)).reverse()) {
    const last = results.findLast(mayDependOnVersion);
    if (!last) return;
    let hasDiverged = false;
    for await (const other of playOnce(lab, versionNamed(release)!, start)) {
      const own = results.find(({ command }) => command === other.command);
      if (own && own.verdict.kind !== 'works' && other.verdict.kind === 'works') {
        // After the first difference, a failure without a cause may only follow from that one.
        if (mayDependOnVersion(own) && (own.verdict.kind === 'fails' || !hasDiverged)) {
          const verdict = { reason: undefined, ...own.verdict, kind: 'fails' } as const;
          const revised = { ...own, verdict: { ...verdict, worksOn: release } };
          results = results.with(results.indexOf(own), revised);
        }
        hasDiverged ||= other.facts?.isAction !== false;
      }
      yield results;
      if (other.command === last.command) break;
    }
  }
}

/** A request or a missing object may also differ between two runs by timing, or by where a task was placed. */
function mayDependOnVersion({ verdict, facts }: Played): boolean {
  if (verdict.kind === 'unknown' && verdict.reason?.kind === 'leftover') return false;
  if (verdict.kind === 'fails') return !verdict.worksOn;
  if (verdict.kind !== 'unknown' || !facts || facts.requests.length > 0) return false;
  const isAboutState = facts.apiErrors.some(
    ({ status, object }) => status === 503 || (status === 404 && /container|task/.test(object)),
  );
  const isRefused = facts.docker.some(
    (call) => call.status && call.usage?.kind !== 'argument-count',
  );
  return facts.notFound.some(([name]) => name === 'docker-compose') || (isRefused && !isAboutState);
}

const bare = (text: string): string => text.replace(/\s/g, '');

async function* playOnce(lab: Lab, version: string, start: Start): AsyncGenerator<Played> {
  const cluster = await start(version);
  try {
    const typist = new Typist(cluster);
    const reader = new Reader(lab, cluster, typist);
    await cluster.runFor(SECOND_US);
    yield* setUp(lab.setup, typist);
    for (const step of lab.steps) yield* playStep(step, typist, reader);
  } finally {
    await cluster.stop?.();
  }
}

async function* setUp(acts: readonly LabAct[], typist: Typist): AsyncGenerator<Played> {
  for (const act of acts) {
    const printed = await typist.prepare(act);
    if (act.kind === 'script' && printed !== undefined)
      yield { command: act, end: 'setup', printed, verdict: { kind: 'unknown' } };
  }
}

/** The typist leaves a prompt by itself, when it knows that one is open. */
function isWayOut(line: SolutionLine, next: SolutionLine | undefined): boolean {
  if (next?.kind !== 'command' || !isOnNode(next.command)) return false;
  if (line.kind === 'keys') return line.keys[0] === '\u0004';
  return (
    line.kind === 'command' && line.typed === 'program' && line.command.text.includes('/.dockerenv')
  );
}

async function* playStep(step: LabStep, typist: Typist, reader: Reader): AsyncGenerator<Played> {
  yield* setUp(step.setup, typist);
  const shown = commandsOf(step);
  const waiting = commandsOf(step);
  const hinted = step.hints
    .flatMap((hint) => fencesIn(hint))
    .filter(({ info }) => info === '')
    .map(({ lines }) => bare(lines.join('')));
  const lines = step.solution.filter((line, i) => !isWayOut(line, step.solution[i + 1]));
  for (const [i, line] of lines.entries()) {
    if (line.kind === 'write') await typist.prepare({ kind: 'file', file: fileOf(step, line)! });
    if (line.kind === 'keys' && !reader.hasWithheld) await typist.press(line, line.keys);
    if (line.kind !== 'command') continue;
    const text = bare(line.command.text);
    const isSame = (command: LabCommand) => !command.isSkipped && bare(command.text) === text;
    const passed = waiting.splice(0, waiting.findIndex(isSame) + 1);
    const part = passed.pop();
    for (const offered of passed) yield await reader.tryOffered(offered, step);
    const next = lines[i + 1];
    const isAnswered =
      next?.kind === 'keys' || (next?.kind === 'command' && next.typed === 'program');
    const command = part?.source ? part : line.command;
    const withheld = await reader.withhold(command);
    if (withheld) {
      yield withheld;
      continue;
    }
    // The answers and keys that follow a withheld command would go to the wrong program.
    if (line.typed === 'program' && reader.hasWithheld) continue;
    const typed = await typist.type(command, isAnswered, line.typed === 'program');
    const isInHint = hinted.includes(text);
    // A command that is only in the lab's solution isn't reported.
    if (!isInHint && !shown.some(isSame)) continue;
    yield await reader.assess({ ...typed, command: part ?? line.command }, step);
  }
  for (const command of waiting) yield await reader.tryOffered(command, step);
}
