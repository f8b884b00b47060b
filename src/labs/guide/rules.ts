/**
 * The rules that decide whether the learner has done a line of a step. The first rule with an answer decides,
 * and the result names it. rules.test.ts plays each rule's example.
 * Untranslated: the strings are names and commands.
 */
import type { CommandFacts } from '../../model/commands/facts.ts';
import type { Action } from '../effects/actions.ts';
import { entriesIn, isKind } from '../effects/object-id.ts';
import { UNKNOWN } from '../effects/specs.ts';
import { isAboutTerminal } from '../format/check.ts';
import { attemptAt } from '../progress/command-attempts.ts';
import { areMet, commandsAfter, questionAt } from '../progress/progress.ts';
import { isLook, type Deeds, type Match } from './deeds.ts';
import { changedBy, isVital, type Line } from './expected.ts';
import type { Comparison, Objects } from './objects.ts';
import type { Result, Results, Seen } from './observation.ts';

/** What a rule knows about a line. */
export interface Evidence {
  readonly seen: Seen;
  readonly line: Line;
  readonly index: number;
  /** The time of the learner's latest change above the line. */
  readonly since: number;
  /** The time of their latest command for a line above that changes one of the same objects. */
  readonly readyAt: number;
  /** Whether the work that the line depends on is done. */
  readonly isDue: boolean;
  /** Whether the learner has run the line's command only on another object (mix-up.ts). */
  readonly isMixedUp: boolean;
  /** The learner's actions that do what the line's do. */
  readonly match: Match | undefined;
  /** The indexes of the lines whose commands test an open prediction. */
  readonly tests: readonly number[];
  readonly objects: Objects;
  readonly deeds: Deeds;
  readonly results: Results;
}

type Answer = Omit<Result, 'rule'> | undefined;

export interface Rule {
  readonly name: Result['rule'];
  /** A step's blocks as `[KIND, TEXT]`, and a command with which a learner does its first line by this rule. */
  readonly example: {
    readonly step: readonly (readonly [string, string])[];
    readonly typed: string;
  };
  /** Set if the rule reads the results of later lines, so that it is applied after all others. */
  readonly looksAhead?: true;
  readonly apply: (evidence: Evidence) => Answer;
}

export const RULES: readonly Rule[] = [
  {
    name: 'printed command',
    example: { step: [['run', 'docker ps']], typed: 'docker ps' },
    apply: printedCommand,
  },
  {
    name: 'same actions',
    example: { step: [['run', 'docker ps']], typed: 'docker container ls -q' },
    apply: sameActions,
  },
  {
    name: 'unreadable file',
    example: { step: [['file large.txt', 'text '.repeat(2000)]], typed: 'true' },
    apply: unreadableFile,
  },
  {
    name: 'same objects',
    example: {
      step: [['run', 'docker volume create data']],
      typed: 'docker create -v data:/d alpine',
    },
    apply: sameObjects,
  },
  {
    name: 'goals met',
    example: {
      step: [
        ['check', 'container web is running on node1'],
        ['solution', 'node1$ docker run -d --name web nginx'],
      ],
      typed: 'docker create --name web nginx; docker start web',
    },
    apply: goalsMet,
  },
  {
    name: 'claim holds',
    example: {
      step: [
        ['predict', 'Which Linux?\n= Alpine\nexpect: node1 printed "Alpine Linux"'],
        ['run', 'docker run --rm alpine cat /etc/os-release'],
      ],
      typed: 'docker run --rm nginx:alpine cat /etc/os-release',
    },
    apply: claimHolds,
  },
  {
    name: 'look skipped',
    example: {
      step: [
        ['run', 'docker ps'],
        ['run', 'docker volume create data'],
      ],
      typed: 'docker volume create data',
    },
    looksAhead: true,
    apply: lookSkipped,
  },
];

/** A trace doesn't show the writing of files, so any program but a client may have changed something. */
export const latestChange = (commands: readonly CommandFacts[]): CommandFacts | undefined =>
  commands.findLast(
    ({ changeCount, mayWrite, changesHost, docker, requests }) =>
      changeCount > 0 || mayWrite || changesHost || docker.length + requests.length === 0,
  );

export function isChanging({ commands }: Seen): boolean {
  const { isTyped, status, changeCount = 0, mayWrite } = latestChange(commands) ?? {};
  return Boolean(isTyped && status === undefined && (changeCount > 0 || mayWrite));
}

const keepsRunning = ({ line }: Line) => line.kind === 'command' && line.typed === 'moment';

const canRead = ({ effect }: Line, objects: Objects) =>
  entriesIn(effect.changes).some(
    ([id, facts]) => objects.isRead(id) && facts?.['text'] !== UNKNOWN,
  );

/** The learner has typed the command as it is printed, and it ended as the lab's does. */
export function printedCommand({
  seen,
  line,
  since,
  readyAt,
  isDue,
}: Pick<Evidence, 'seen' | 'line' | 'since' | 'readyAt' | 'isDue'>): Answer {
  const { step, progress, commands } = seen;
  const run = progress.runs?.[line.part];
  const block = step.parts[line.part];
  if (!isDue || !run || run.basis || block?.kind !== 'command') return undefined;
  if (run.at < (line.effect.isChange ? readyAt : since)) return undefined;
  const { state } = attemptAt(block.command, {
    commands,
    after: -1,
    run,
    keepsRunning: keepsRunning(line),
  });
  return state === 'done' ? { kind: 'same', at: run.at } : undefined;
}

/** Another command has made the same calls, requests or faults. */
function sameActions({ line, match, objects }: Evidence): Answer {
  // A program's arguments don't say what it wrote, so a file is judged by its text.
  const writesFile = changedBy(line).some((id) => isKind(id, 'file'));
  if (!match || (writesFile && canRead(line, objects))) return undefined;
  return { kind: match.differences.length > 0 ? 'different' : 'same', at: match.at };
}

/** A file that Drydock can't compare holds nobody back. */
function unreadableFile({ line, since, isDue, objects }: Evidence): Answer {
  const isUnreadable = isDue && line.line.kind === 'write' && !canRead(line, objects);
  return isUnreadable ? { kind: 'assumed', at: since } : undefined;
}

/** The objects that the line changes are as it leaves them, perhaps with other settings. */
function sameObjects(evidence: Evidence): Answer {
  const { seen, line, since, isDue, objects, isMixedUp } = evidence;
  // The facts of traffic don't say which node it goes to.
  if (isMixedUp && changedBy(line).some((id) => isKind(id, 'traffic'))) return undefined;
  if (!isDue || !line.isShown || !(changesOnlyFiles(line) || hasSettled(evidence)))
    return undefined;
  const all = changedBy(line).flatMap((id) => objects.comparison(id) ?? []);
  const reached = all.filter((each) => isReached(each, evidence));
  const hasOtherSettings = reached.some(({ fresh }) => fresh.length > 0);
  const isSame = all.length > 0 && reached.length === all.length && !lacksProof(evidence);
  if (!(hasOtherSettings || isSame) || !didTracelessWork(evidence)) return undefined;
  const editedAt = changesOnlyFiles(line) ? seen.editedAt : -1;
  const at = Math.max(since, latestChange(seen.commands)?.at ?? -1, editedAt);
  return { kind: hasOtherSettings ? 'different' : 'same', at };
}

const changesOnlyFiles = (line: Line) => changedBy(line).every((id) => isKind(id, 'file'));

/** The learner has run a command, and it has finished its changes, unless the line's own never does. */
const hasSettled = ({ seen, line }: Evidence) =>
  seen.commands.length > 0 && (!isChanging(seen) || keepsRunning(line));

/** An object is as this line or a later one leaves it, in everything that matters. */
function isReached({ version, differences }: Comparison, evidence: Evidence): boolean {
  if (differences.some(({ aspect }) => isVital(aspect))) return false;
  return version.line >= evidence.index || (!!version.facts && wasReplaced(evidence));
}

/**
 * After `docker rm -f web; docker run --name web nginx`, web looks as it did before. The only sign that the
 * learner has replaced it is that one of their commands created something.
 */
function wasReplaced({ seen, line, since }: Evidence): boolean {
  const creates = ({ at, writes }: CommandFacts) =>
    at >= since && writes.some(({ action }) => action === 'create');
  if (!line.effect.made?.length || !seen.commands.some(creates)) return false;
  const [first] = changedBy(line);
  return !!first && !!seen.objects.get(first)?.[0]?.facts;
}

/** A file with unknown text matches any other, so only the goal shows that a command has written it. */
const lacksProof = ({ seen, line }: Evidence) =>
  changesOnlyFiles(line) && line.part >= 0 && !areMet(seen.progress, line.effect.goals ?? []);

/** A `docker` or `chaos` command has a verb of several words. Only `cp` is run for the files that it writes. */
function aimsAtObjects(verb: string): boolean {
  const [, ...words] = verb.split(' ');
  return words.some((word) => word !== 'cp');
}

/** Some work leaves no trace in the objects: a request, a command that fails, or a build of the same image. */
function didTracelessWork({ line, since, deeds }: Evidence): boolean {
  const isTraceless = ({ verb, failure }: Action) =>
    verb === 'request' || failure || (changesOnlyFiles(line) && aimsAtObjects(verb));
  const rest = line.effect.actions?.filter(isTraceless) ?? [];
  const search = { since, after: -1, acceptsFailure: true, acceptsFlags: false };
  return rest.length === 0 || !!deeds.take(rest, search);
}

/** The goals vouch for the line that reaches them, and for those above it that leave nothing to compare. */
function goalsMet({ seen, line, index, since, tests, objects, isMixedUp }: Evidence): Answer {
  if (isMixedUp) return undefined;
  const { lines, progress } = seen;
  const next = lines.findIndex(({ effect }, i) => i >= index && effect.goals);
  if (tests.includes(index)) {
    // A goal doesn't show that a prediction was tested if a later line reaches it, or if it was met
    // before a repair.
    const isUnrelated = line.effect.isChange
      ? !tests.includes(next)
      : progress.voidedAt !== undefined;
    if (isUnrelated) return undefined;
  }
  const holds = ({ effect }: Line) => areMet(progress, effect.goals ?? []);
  if (next < 0 || !lines.slice(0, next + 1).every(holds)) return undefined;
  const isComparable = line.isShown && changedBy(line).some((id) => objects.isRead(id));
  if (isComparable && (next > index || isChanging(seen))) return undefined;
  return { kind: 'assumed', at: Math.max(since, 0) };
}

/** Since the learner made the prediction that the line tests, some command of theirs has shown its outcome. */
function claimHolds({ seen, line, since, isDue, isMixedUp }: Evidence): Answer {
  if (isMixedUp) return undefined;
  const { step, progress, view, commands } = seen;
  // What was printed before a repair proves nothing.
  if (!isDue || line.effect.isChange || progress.isOffTrack || progress.voidedAt) return undefined;
  // A claim that has never been false has no outcome yet.
  const at = progress.answered.find(
    (each) => progress.outcomes?.[each] && commandsAfter(step, each).includes(line.part),
  );
  const claim = at === undefined ? undefined : questionAt(step, at).expect;
  if (!claim || !isAboutTerminal(claim) || !claim.evaluate(view).done) return undefined;
  return { kind: 'assumed', at: Math.max(since, commands.at(-1)?.at ?? 0) };
}

/** Looking never holds back a learner who has gone on, and neither does a `cd` that they didn't need. */
function lookSkipped({ line: { effect }, index, tests, results }: Evidence): Answer {
  if (effect.isChange || !(effect.actions ?? []).every(isLook) || tests.includes(index))
    return undefined;
  const later = results.slice(index + 1).find((result) => result && result.kind !== 'assumed');
  return later && { kind: 'assumed', at: later.at };
}
