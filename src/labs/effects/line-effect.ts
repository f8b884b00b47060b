/**
 * The effect of one played line, from its traces and the change of state. What the line did only on the
 * way, such as pulling an image or looking up an ID, isn't its own.
 * Untranslated: the strings are commands.
 */
import { isGeneratedName } from '../../api/index.ts';
import type { ApiWrite, CommandFacts } from '../../model/commands/facts.ts';
import type { LabView } from '../../sim/conditions/view.ts';
import { actionsOf, nameOf, refusalsIn, type Action, type TracedAction } from './actions.ts';
import type { LineSyntax } from './line-syntax.ts';
import type { Effect } from './rehearsal.ts';
import { UNKNOWN, type Facts } from './specs.ts';
import { entriesIn, idOf, idsIn, isKind, objectOf, type ObjectId } from './object-id.ts';
import type { State } from './state.ts';

function mainActions({ commands, words }: LineSyntax, all: readonly TracedAction[]): Action[] {
  const hasLookups = commands.some(({ isInSubshell }) => isInSubshell);
  const preferring = (some: readonly TracedAction[], isMain: (action: TracedAction) => unknown) =>
    some.some(isMain) ? some.filter(isMain) : some;
  const isLookup = ({ source, verb }: TracedAction) =>
    source === 'docker' && hasLookups && /(ls|ps|inspect)$/.test(verb);
  const isImplied = ({ verb }: Action) =>
    verb === 'container restart' && !words.includes('restart');
  const meant = preferring(all, (action) => !isLookup(action) && !isImplied(action));
  const traced = preferring(
    meant,
    ({ source, verb }) => source !== 'program' || verb === 'systemctl',
  );
  // Later programs filter the first one's output, or are its children.
  const main = traced[0]?.source === 'program' ? traced.slice(0, 1) : traced;
  // A client may retry, or try another address first.
  const last = new Map(main.map((action) => [[action.verb, ...action.terms].join(' '), action]));
  return [...last.values()].map(({ verb, terms, failure, isChange }) => ({
    verb,
    // Every swarm has other tokens, so a join is recognized by the state that it leads to.
    terms: terms.map((term) => term.replace(/SWMTKN.*/, '')),
    failure,
    isChange,
  }));
}

/** Whether a line asked for a change to this object. Its other changes are side effects. */
function isOwn(id: ObjectId, played: Played, actions: readonly Action[]) {
  const { kind, node, name } = objectOf(id);
  const { commands, syntax } = played;
  const writes = commands.flatMap((each) => each.writes);
  const wrote = (objects: RegExp) =>
    writes.some((write) => objects.test(write.object) && (!node || write.node === node));
  if (kind === 'file') return played.mayWriteFiles;
  if (kind === 'host' || kind === 'traffic')
    return commands.some(({ faults, changesHost }) => faults.length > 0 || changesHost);
  if (!node) return wrote(/service|secret|config|network|node|swarm/);
  // A task's images and volumes depend on its placement.
  if (actions.every(({ verb }) => /^(service|stack) /.test(verb))) return false;
  if (kind === 'image') {
    const isMade = ({ verb, terms }: Action) =>
      /^image |commit$|^compose/.test(verb) &&
      (verb.startsWith('compose') || terms.some((term) => term.replace('--tag=', '') === name));
    return played.changed[id] ? actions.some(isMade) : wrote(/image|build|container/);
  }
  // A container that another command's `exec` or request ends has exited by itself.
  const isHit = ({ object, action }: ApiWrite) =>
    object === 'container' ? action !== 'exec' : action.endsWith('connect');
  if (kind === 'container' && !writes.some(isHit)) return false;
  return (
    wrote(/container|network|volume/) && (!isGeneratedName(name) || syntax.words.includes(name))
  );
}

interface Played extends Required<Pick<Effect, 'found' | 'made' | 'cycled'>> {
  readonly syntax: LineSyntax;
  readonly commands: readonly CommandFacts[];
  /** These commands and the earlier ones. */
  readonly all: readonly CommandFacts[];
  readonly before: LabView;
  /** Every object that is different after the line. */
  readonly changed: State;
  /** Whether the line writes one of the step's files, and has no command. */
  readonly isWrite: boolean;
  readonly mayWriteFiles: boolean;
}

/** Separates the changes that were asked for from the drifts. */
export function splitChanges(changed: State, isAsked: (id: ObjectId) => boolean) {
  const changes: Record<ObjectId, Facts | null> = {};
  const drifts: typeof changes = {};
  for (const [id, facts] of entriesIn(changed))
    if (isAsked(id)) changes[id] = facts;
    else drifts[id] = facts && {};
  return { changes, drifts };
}

/** The hosts that a fault may hit in another run, if its line looks the node up, as in `chaos crash $(…)`. */
function possibleTargets({ syntax, commands, before }: Played): ObjectId[] {
  const isLookedUp = syntax.commands.some(
    ({ words }) => words[0] === 'chaos' && words.includes(undefined),
  );
  const hit = commands.flatMap(({ faults }) => faults.flatMap(({ nodes }) => nodes));
  if (!isLookedUp || hit.every((node) => syntax.words.includes(node))) return [];
  return Object.keys(before.screens)
    .filter((node) => hit.includes(node) || node !== commands[0]!.node)
    .map((node) => idOf('host', '', node));
}

export function effectOf(played: Played): Effect {
  const { syntax, commands, all, before, changed } = played;
  const traced = commands.flatMap((facts) => actionsOf(facts, all, before));
  const actions = mainActions(syntax, traced);
  const writes = commands
    .flatMap((facts) => facts.writes)
    .filter(({ object, action }) => object !== 'exec' && !/^(exec|create|commit)$/.test(action))
    .map(({ object, name, node }) => `${object} ${nameOf(name, node, before)}`)
    .filter((write) => !/^(image |\w+ (\w{25}|\w{64})$)/.test(write))
    .filter((write) => !isGeneratedName(write.split(' ')[1]!));
  const isChange =
    actions.some((action) => action.isChange) ||
    traced.some((action) => action.isChange && action.verb === 'cat') ||
    syntax.outputs.length > 0 ||
    played.isWrite;
  const [first, ...others] = syntax.commands;
  const isComposite = isChange && (others.length > 0 || first?.words.includes(undefined));
  const isDisruptive =
    commands.some(({ changesHost }) => changesHost) ||
    traced.some(({ verb }) => /^(chaos (?!traffic)|p?kill|systemctl|apt-get)/.test(verb));
  const targets = possibleTargets(played);
  const isAsked = (id: ObjectId) => isChange && !targets.includes(id) && isOwn(id, played, actions);
  const { changes, drifts } = splitChanges(changed, isAsked);
  for (const id of targets) drifts[id] = {};
  // A registry's image is the same for everyone.
  if (actions.some(({ verb }) => verb === 'image pull'))
    for (const id of idsIn(changes)) if (isKind(id, 'image')) changes[id] &&= { '*': UNKNOWN };
  const hosts = commands.flatMap(({ faults, changesHost, lines }) => [
    ...faults.flatMap(({ nodes }) => nodes),
    ...(changesHost ? lines.map(({ node }) => node) : []),
  ]);
  return {
    changes,
    drifts,
    actions,
    refusals: actions.some(({ failure }) => failure)
      ? []
      : commands.flatMap((facts) => refusalsIn(facts, before)),
    writes: [...new Set(writes)],
    ...(isChange && { isChange }),
    ...(isComposite && { isComposite }),
    ...(isDisruptive && { isDisruptive }),
    found: Object.fromEntries(entriesIn(played.found).filter(([id]) => id in changes)),
    made: played.made.filter((id) => id in changes),
    cycled: [...played.cycled, ...new Set(hosts.map((name) => idOf('host', '', name)))],
  };
}
