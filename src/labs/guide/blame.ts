/** The command behind each difference that arises in a step, which is the one that Undo takes back. */
import { joinLines } from '../../lib/base/index.ts';
import { failureOf, flagValues, type CommandFacts } from '../../model/commands/facts.ts';
import type { LabView } from '../../sim/conditions/index.ts';
import { actionsOf, covers, nameOf, type Action } from '../effects/actions.ts';
import { isKind, objectOf } from '../effects/object-id.ts';
import { textOf, type LabStep } from '../lab/lab.ts';
import { isSameCommand } from '../progress/command-attempts.ts';
import { isLook } from './deeds.ts';
import { isBlocking, keyOf, type Difference, type Trouble } from './difference.ts';
import type { Blame, GuideState, Results, Seen } from './observation.ts';

/** A command as it was typed. A fault from the mouse gets the words of its `chaos` command. */
export const commandText = ({ lines, faults }: CommandFacts): string =>
  lines.length > 0
    ? lines.map(({ text }) => joinLines(text).trim()).join('; ')
    : faults.map(({ verb, args }) => ['chaos', verb, ...args].join(' ')).join('; ');

/** Whether the learner changed the cluster with a command. A step's own faults look like clicks. */
export function isOwnChange(command: CommandFacts, { setup }: LabStep): boolean {
  const { isTyped, changeCount, changesHost, mayWrite, faults } = command;
  const isPlanned = (act: LabStep['setup'][number]) =>
    act.kind === 'chaos' && isSameCommand(`chaos ${act.line}`, commandText(command));
  if (!isTyped && setup.some(isPlanned)) return false;
  return changeCount + faults.length > 0 || changesHost || (mayWrite && !failureOf(command));
}

/** A trace doesn't show the writing of files, so any program that does more than look may have. */
export function mayWriteFiles(command: CommandFacts, all: readonly CommandFacts[], view: LabView) {
  const isWork = (action: Action) =>
    !isLook(action) && !action.failure && action.verb !== 'request';
  // The shell itself writes a redirection.
  return /(?<!2)>/.test(commandText(command)) || actionsOf(command, all, view).some(isWork);
}

/** The commands that the step didn't ask for, or not yet, or not again. */
function strayCommands(seen: Seen, results: Results): CommandFacts[] {
  const { commands, lines, view } = seen;
  const stray = new Set(commands);
  for (const [i, { line, effect }] of lines.entries()) {
    if (results[i]?.kind !== 'same' || line.kind === 'write') continue;
    const { actions: wanted = [] } = effect;
    const isIt = (command: CommandFacts) => {
      const given = actionsOf(command, commands, view);
      return wanted.length > 0
        ? wanted.every((action) => given.some((each) => covers(each, action)))
        : isSameCommand(commandText(command), textOf(line));
    };
    stray.delete([...stray].find(isIt)!);
  }
  return [...stray];
}

/** The requests and faults with which a command acted on an object, by their verbs. */
function actsOn(command: CommandFacts, { id }: Difference, { view }: Seen): string[] {
  const { kind, name, node } = objectOf(id);
  const faults = command.faults.filter(({ verb, args, nodes }) =>
    kind === 'traffic' ? verb === kind : kind === 'host' && [...nodes, ...args].includes(name),
  );
  const writes = command.writes.filter((write) => {
    if (kind === 'node' && write.object === 'swarm') return write.node === name;
    if (write.object !== kind || (node && write.node !== node)) return false;
    const named = nameOf(write.name, write.node, view);
    // The ID of an object that is gone can't be looked up.
    return named === name || /^([\da-f]{12,}|[\da-z]{25})?$/.test(named) || name.startsWith(':');
  });
  return [...faults.map(({ verb }) => verb), ...writes.map(({ action }) => action)];
}

/** What a command is known to have done to cause a difference. */
function deedOf(command: CommandFacts, difference: Difference, seen: Seen): Blame['did'] {
  const { id, aspect, own, version } = difference;
  const acts = actsOn(command, difference, seen);
  const did = (verb: RegExp) => acts.some((act) => verb.test(act));
  if (aspect === 'power' && acts.length > 0) return own === 'on' ? 'powered-on' : 'powered-off';
  if (aspect === 'member' && did(/^leave$/) && own === 'no') return 'left';
  if (aspect === 'member' && did(/^init$/)) return own === 'elsewhere' ? 'new-swarm' : 'swarm';
  if (aspect === 'member' && did(/^join$/) && own === 'yes') return 'joined';
  // The client passes Ctrl-C on as a signal.
  const isRun = command.docker.length === 1 && command.docker[0]!.command === 'container run';
  if (aspect === 'state' && own === 'exited' && isRun && did(/^kill$/)) return 'interrupted';
  if (aspect === 'state' && own === 'exited' && did(/^(stop|kill)$/)) return 'stopped';
  if (aspect === 'state' && own === 'paused' && did(/^pause$/)) return 'paused';
  if (aspect === 'state' && own === 'running' && did(/start$/)) return 'started';
  if (aspect !== 'exists' || own) return undefined;
  if (isKind(id, 'traffic')) return acts.length > 0 ? 'no-traffic' : undefined;
  if (!did(/^(remove|prune)$/)) return undefined;
  const wasRunning = version?.facts?.['state'] === 'running' && !did(/^(stop|kill)$/);
  const isForced = command.docker.some((call) => flagValues(call, 'force').includes('true'));
  return wasRunning && isForced ? 'forced' : 'removed';
}

/** The step's own command that has ended badly, as it does if it comes too early. */
function failedAttempt(difference: Difference, state: GuideState, seen: Seen) {
  const isOwn = isBlocking(difference) && (difference.version?.line ?? -1) >= 0;
  // With a setting from an earlier step, a second try may end the same way.
  if (!isOwn || state.differences.some((each) => isInherited(each, state))) return undefined;
  return seen.commands.findLast(
    (each) => isOwnChange(each, seen.step) && actsOn(each, difference, seen).length > 0,
  );
}

const OUTAGE = /^(crash|stop|freeze)$/;
const RECOVERY = /^(mend|start|thaw|undo)$/;

/** A node's losses show only once it is back, so they belong to the fault that took it down. */
function outageBefore(latest: CommandFacts, suspects: CommandFacts[], difference?: Difference) {
  const { faults, docker } = latest;
  const isRecovery = faults.length > 0 && faults.every(({ verb }) => RECOVERY.test(verb));
  if (!isRecovery || docker.length > 0 || difference?.aspect === 'power') return undefined;
  const node = difference && objectOf(difference.id).node;
  return suspects.findLast((each) =>
    each.faults.some(({ verb, nodes }) => OUTAGE.test(verb) && (!node || nodes.includes(node))),
  );
}

/** Creating a swarm takes no other node out of one. The guide has only noticed late that a node never joined. */
const isInnocent = ({ writes }: CommandFacts, difference?: Difference) =>
  difference?.aspect === 'member' &&
  difference.own === 'no' &&
  writes.some(({ object, action }) => object === 'swarm' && action === 'init');

function blameFor(trouble: Trouble, stray: CommandFacts[], state: GuideState, seen: Seen) {
  const difference = 'aspect' in trouble ? trouble : undefined;
  const isAboutFiles = !difference || isKind(difference.id, 'file');
  const suspects = stray.filter(
    (each) =>
      isOwnChange(each, seen.step) ||
      (isAboutFiles && mayWriteFiles(each, seen.commands, seen.view)),
  );
  const direct = suspects.findLast((each) => difference && actsOn(each, difference, seen).length);
  // After a reload, the guide hasn't seen which command came last before the difference.
  const latest = state.blamed && suspects.at(-1);
  // A file may have been saved in the editor since.
  const isEdited = isAboutFiles && latest && latest.at < seen.editedAt;
  const attempt = difference && failedAttempt(difference, state, seen);
  const cause = latest && (outageBefore(latest, suspects, difference) ?? latest);
  const command = direct ?? attempt ?? (isEdited ? undefined : cause);
  if (!command || isInnocent(command, difference)) return undefined;
  const did = difference && deedOf(command, difference, seen);
  return { id: command.id, text: commandText(command), did };
}

const nameIn = (trouble: Trouble) => ('aspect' in trouble ? keyOf(trouble) : trouble.sentence);

/** Whether a difference or a false assumption is older than the learner's work on the step. */
const isInherited = (trouble: Trouble, { inherited, held }: GuideState): boolean =>
  'aspect' in trouble ? inherited.includes(keyOf(trouble)) : !held.includes(trouble);

/** A difference keeps the command that it was first seen after. */
export function withBlame(state: GuideState, seen: Seen, results: Results): GuideState {
  const { differences, broken, blamed: known = {} } = state;
  const entries = [...differences, ...broken].map((trouble) => {
    const name = nameIn(trouble);
    if (known[name] || isInherited(trouble, state)) return [name, known[name]] as const;
    // The trace of a command may arrive after its effect, but a later command can't be the cause.
    const stray = strayCommands(seen, results).filter(
      ({ at }) => at <= (state.seenAt?.[name] ?? Infinity),
    );
    return [name, blameFor(trouble, stray, state, seen)] as const;
  });
  const now = Math.max(seen.now, seen.survey?.at ?? 0);
  const times = entries.map(([name]) => [name, state.seenAt?.[name] ?? now] as const);
  return { ...state, blamed: Object.fromEntries(entries), seenAt: Object.fromEntries(times) };
}

/** Undefined if the step began that way, or if no command of the learner's is behind it. */
export const blameOf = (state: GuideState, trouble: Trouble | undefined): Blame | undefined =>
  trouble && state.blamed?.[nameIn(trouble)];
