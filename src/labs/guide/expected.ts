/**
 * What the lab's own run says about each step: the objects that it concerns, and every version that they go
 * through. Only what a lab shows is prescribed. An exercise leaves the details of its objects to the learner.
 */
import { isContents, textFacts } from '../effects/files.ts';
import { partsOfLines, playedLines } from '../effects/rehearsal.ts';
import type { Effect, Rehearsal, StepRehearsal } from '../effects/rehearsal.ts';
import { UNKNOWN, type Facts } from '../effects/specs.ts';
import { entriesIn, idOf, idsIn, isKind, objectOf, type ObjectId } from '../effects/object-id.ts';
import { innerPortsOf, mismatches, portsOf, type State } from '../effects/state.ts';
import { fileOf, isChallenge, textOf } from '../lab/lab.ts';
import type { Lab, LabStep, SolutionLine } from '../lab/lab.ts';

export interface Version {
  /** The index of the line that leads to it, or -1 at the start of the step. */
  readonly line: number;
  /** Null if the object doesn't exist. Undefined if anything goes. */
  readonly facts: Facts | null | undefined;
  /** The lines that made and changed the object. */
  readonly recipe: readonly SolutionLine[];
  /** Whether the recipe's first line alone would make the object again as it is now. */
  readonly isPristine: boolean;
}

export interface Line {
  readonly line: SolutionLine;
  /** The index of the step's command that shows it, or -1. */
  readonly part: number;
  readonly isShown: boolean;
  readonly effect: Effect;
}

export interface Expected {
  readonly lines: readonly Line[];
  /** The versions of the objects that the step concerns, oldest first. */
  readonly objects: ReadonlyMap<ObjectId, readonly Version[]>;
  /** All objects that exist at the start of the step. */
  readonly existing: readonly ObjectId[];
}

export const changedBy = ({ effect }: Line): ObjectId[] => idsIn(effect.changes);

const LOOSE: Facts = { '*': UNKNOWN };
const ABSENT: Version = { line: -1, facts: null, recipe: [], isPristine: false };
/** By lab, because a choice of nodes also changes what is expected of the later steps that don't name them. */
const derivedFor = new WeakMap<Lab, WeakMap<StepRehearsal | LabStep, Expected>>();

export function expectedOf(lab: Lab, rehearsal: Rehearsal, index: number): Expected {
  const step = lab.steps[index]!;
  const played = rehearsal[index];
  const derived = derivedFor.get(lab) ?? new WeakMap<StepRehearsal | LabStep, Expected>();
  derivedFor.set(lab, derived);
  if (!played && !derived.has(step)) derived.set(step, unrehearsed(step));
  if (played && !derived.has(played)) {
    const ledger = new Ledger(lab);
    for (const [i, each] of rehearsal.entries()) {
      const expected = ledger.play(lab.steps[i]!, each);
      if (!derived.has(each)) derived.set(each, expected);
    }
  }
  return derived.get(played ?? step)!;
}

function linesOf(step: LabStep, effects: readonly Effect[]): Line[] {
  const parts = partsOfLines(step);
  return playedLines(step).map((line, i) => ({
    line,
    part: parts[i]!,
    isShown: parts[i]! >= 0 || line.kind === 'write',
    effect: effects[i] ?? {},
  }));
}

/** Without a rehearsal, only the step's files are known. */
function unrehearsed(step: LabStep): Expected {
  const objects = new Map<ObjectId, Version[]>();
  const effects = playedLines(step).map((line, i): Effect => {
    if (line.kind !== 'write') return {};
    const { node, path, text } = fileOf(step, line)!;
    const id = idOf('file', node, path);
    const facts = textFacts(path, text);
    objects.set(id, [...(objects.get(id) ?? [ABSENT]), { ...ABSENT, line: i, facts }]);
    return { changes: { [id]: facts }, isChange: true };
  });
  return { lines: linesOf(step, effects), objects, existing: [] };
}

/** The step's text that names objects: commands, files, goals, highlights, exercises and code in its prose. */
function shownText({ parts, checks, show }: LabStep): string {
  const texts = parts.flatMap((part) => {
    if (part.kind === 'command') return part.command.text;
    if (part.kind === 'file') return part.file.text;
    if (part.kind === 'task') return part.markdown;
    if (part.kind === 'prose') return part.markdown.match(/`[^`]+`/g) ?? [];
    if (!('question' in part)) return [];
    const { ask, asks, expect } = part.question;
    return [...(ask.match(/`[^`]+`/g) ?? []), asks?.text, expect?.sentence];
  });
  const goals = checks.map(({ script, sentence }) => script?.text ?? sentence);
  return [...texts, ...goals, ...(show?.highlight ?? [])].join('\n');
}

/** The names in a text, and the ports of some lines' requests, which their commands may leave out. */
export function wordsIn(text: string, lines: readonly Pick<Line, 'effect'>[] = []): Set<string> {
  const requests = lines
    .flatMap(({ effect }) => effect.actions ?? [])
    .flatMap(({ verb, terms }) => (verb === 'request' ? [verb, ...terms] : []));
  const whole = [text, ...requests].join(' ').match(/[\w.]([\w./:-]*\w)?/g) ?? [];
  return new Set([...whole, ...whole.flatMap((word) => word.split(/[/:]/))]);
}

export function isMentioned(id: ObjectId, facts: Version['facts'], words: ReadonlySet<string>) {
  const { kind, name } = objectOf(id);
  if (kind === 'traffic') return words.has('requests') || words.has(facts?.['port'] ?? '');
  const own = kind === 'file' ? name.split('/').slice(-2) : [name.replace(/^:/, '')];
  const project = /(?:compose\.project|stack\.namespace)=(.+)/.exec(facts?.['--label'] ?? '')?.[1];
  const names = [...own, ...portsOf(facts), ...(project ? [project, 'compose'] : [])];
  return names.some((word) => word !== 'root' && words.has(word));
}

const withoutFailures = ({ actions = [], ...effect }: Effect): Effect => ({
  ...effect,
  actions: actions.map((action) => ({ ...action, failure: undefined })),
});

const readsFiles = ({ actions = [] }: Effect) =>
  actions.some(({ verb }) => /^compose | (build|deploy)$/.test(verb));

const usesCompose = (each: Line) => wordsIn(textOf(each.line)).has('compose');

/** Follows the objects through a rehearsal. */
class Ledger {
  private readonly lab: Lab;
  private readonly actual = new Map<ObjectId, Facts | null>();
  private readonly versions = new Map<ObjectId, Version>();
  /** Set once the rehearsal has left the learner's path, because a solution is withheld or has failed. */
  private isBlind = false;

  constructor(lab: Lab) {
    this.lab = lab;
  }

  play(step: LabStep, played: StepRehearsal): Expected {
    // Without the solution of an earlier exercise, a command can fail that works for the learner.
    const lines = linesOf(step, played.isSolved ? played.lines : played.lines.map(withoutFailures));
    this.setUp(step, played);
    const start = new Map(this.versions);
    const words = wordsIn(shownText(step));
    const later = lines.flatMap((line, i) => this.apply(line, i, words));
    const all = wordsIn([shownText(step), ...lines.map(({ line }) => textOf(line))].join(), lines);
    const sendsRequests = all.has('request') || all.has('traffic');
    // The 80 in `81:80` doesn't name the object that publishes port 80.
    const inner = later.flatMap(([id]) => innerPortsOf(this.actual.get(id)));
    if (!sendsRequests) for (const port of inner) all.delete(port);
    const isConcerned = ([id, { facts }]: [ObjectId, Version]) =>
      // A node that the lab hasn't put in a swarm may be in one, unless it is about to join.
      (isKind(id, 'host', 'node', 'swarm') && facts?.['member'] !== 'no') ||
      (isKind(id, 'file') && played.lines.some(readsFiles)) ||
      (isKind(id, 'file') &&
        /compose\.ya?ml$/.test(objectOf(id).name) &&
        lines.some(usesCompose)) ||
      // A request may pass through any service on an overlay network.
      (sendsRequests && isKind(id, 'service') && this.actual.get(id)?.['--network']) ||
      (!isKind(id, 'node') && isMentioned(id, facts, all));
    const isFree = step.assumesNothingElse || this.lab.isExam || isChallenge(this.lab);
    const inherited = isFree ? [] : [...start].filter(isConcerned);
    const objects = new Map<ObjectId, Version[]>();
    for (const [id] of [...inherited, ...later]) {
      const first = { ...(start.get(id) ?? ABSENT), line: -1 };
      const own = later.flatMap(([other, version]) => (other === id ? version : []));
      objects.set(id, [isFree && first.facts ? { ...first, facts: undefined } : first, ...own]);
    }
    const isWithheld = step.solution.length === 0 && step.parts.some(({ kind }) => kind === 'task');
    if (isWithheld || !played.isSolved) {
      this.isBlind = true;
      this.forget(() => true);
      for (const versions of objects.values())
        versions.push({ ...ABSENT, line: lines.length, facts: undefined });
    }
    return { lines, objects, existing: [...start].flatMap(([id, { facts }]) => (facts ? id : [])) };
  }

  private setUp(step: LabStep, { setup, lines }: StepRehearsal): void {
    const first = lines.findIndex(({ isChange, actions }) => isChange && actions);
    const end = first < 0 ? lines.length : first + 1;
    const found = lines.slice(0, end).flatMap((line) => entriesIn(line.found));
    // A file that a later line finds may be the work of an earlier command.
    for (const line of lines.slice(end)) this.drift(line.found);
    for (const [id, facts] of [...entriesIn(setup.changes), ...found]) {
      const isNew = !this.actual.get(id) && !this.isBlind;
      this.versions.set(id, { ...ABSENT, facts: this.changed(id, facts, isNew) });
    }
    this.drift(setup.drifts);
    // A container that exits by itself may do so sooner for a slow learner.
    const exits = lines.flatMap(({ drifts = {}, isDisruptive }) =>
      isDisruptive ? [] : entriesIn(drifts),
    );
    this.drift(
      Object.fromEntries(exits.filter(([id]) => isKind(id, 'container') && this.actual.get(id))),
    );
    const acts = [...(step === this.lab.steps[0] ? this.lab.setup : []), ...step.setup];
    if (acts.some((act) => act.kind === 'chaos' && act.after > 0))
      this.forget((id) => isKind(id, 'host', 'container'));
  }

  /** Returns the versions that a line leads to. */
  private apply({ line, isShown, effect }: Line, index: number, words: ReadonlySet<string>) {
    const { changes = {}, made = [], writes = [], directory } = effect;
    const own = wordsIn(textOf(line), [{ effect }]);
    // A service that is created again wouldn't have the placement that a drain or a crash left.
    const movesTasks = idsIn(changes).some((id) => isKind(id, 'host', 'node'));
    for (const [id, version] of this.versions) {
      const { kind, name } = objectOf(id);
      const isStale = kind !== 'file' && (line.kind === 'write' || directory || own.has('build'));
      const isWritten = effect.isChange && (writes.includes(`${kind} ${name}`) || id in changes);
      const isEntered =
        effect.isChange && effect.actions?.some((a) => a.terms.includes(`in ${name}`));
      const isAltered = (isWritten || isEntered) && version.recipe.length > 0;
      const recipe = isAltered ? [...version.recipe, line] : version.recipe;
      const isMoved = movesTasks && kind === 'service';
      if (isStale || isMoved || isAltered || isMentioned(id, version.facts, own))
        this.versions.set(id, { ...version, recipe, isPristine: false });
    }
    const hasOwnFiles = () =>
      [...this.versions].some(([id, { facts }]) => isKind(id, 'file') && facts?.['*']);
    const isOpen = this.isBlind || (readsFiles(effect) && hasOwnFiles());
    const versions = entriesIn(changes).map(([id, facts]): [ObjectId, Version] => {
      const isMade = made.includes(id) || isKind(id, 'file');
      const recipe = isMade ? [line] : (this.versions.get(id)?.recipe ?? []);
      const isPristine = isMade && !effect.isComposite && !readsFiles(effect);
      const earlier = isMade ? undefined : this.versions.get(id)?.facts;
      const exact = this.changed(id, facts, made.includes(id) || line.kind === 'write');
      const isNamed = isShown || isKind(id, 'file') || isMentioned(id, facts, words);
      const kept = isShown && !isOpen ? exact : isNamed ? loosened(facts, earlier) : undefined;
      // In an exercise, the learner may pick another node.
      if (!isNamed && isKind(id, 'host', 'node'))
        this.forget((other) => isKind(other, 'host', 'node'));
      this.versions.set(id, { line: index, facts: kept, recipe, isPristine });
      return [id, { line: index, facts: isShown ? kept : undefined, recipe, isPristine }];
    });
    const drifted = this.drift(effect.drifts).map((id): [ObjectId, Version] => [
      id,
      { ...this.versions.get(id)!, line: index },
    ]);
    return [...versions, ...drifted];
  }

  /** An object's facts after a change. What was unknown stays so, unless the object is new. */
  private changed(id: ObjectId, facts: Facts | null, isNew: boolean): Facts | null {
    const before = this.actual.get(id);
    const known = this.versions.get(id)?.facts;
    this.actual.set(id, facts);
    if (!facts || isNew) return facts;
    const aspects = before ? mismatches(facts, before) : [];
    if (aspects.some(isContents))
      aspects.push(...Object.keys({ ...before, ...facts }).filter(isContents));
    const unknown = Object.keys(facts).filter((aspect) => facts[aspect] === UNKNOWN);
    const delta = [...aspects, ...unknown].map((aspect) => [aspect, facts[aspect] ?? ''] as const);
    return { ...(known ?? LOOSE), ...Object.fromEntries(delta) };
  }

  /** Returns the objects of which less is known than before. */
  private drift(drifts: State = {}): ObjectId[] {
    return entriesIn(drifts).flatMap(([id, exists]) => {
      const version = this.versions.get(id);
      const { facts } = version ?? {};
      // What changes by itself is still there: a container with its settings, and a service with any.
      const kept = { container: { ...facts, state: UNKNOWN }, service: LOOSE };
      const left = exists && facts ? kept[objectOf(id).kind as keyof typeof kept] : undefined;
      this.versions.set(id, { ...(version ?? ABSENT), facts: left });
      return facts ? id : [];
    });
  }

  private forget(isGone: (id: ObjectId) => boolean): void {
    for (const [id, version] of this.versions)
      if (isGone(id)) this.versions.set(id, { ...version, facts: undefined });
  }
}

/** The aspects that say whether an object is there and at work, unlike its settings. */
export const isVital = (aspect: string): boolean => /^(exists|state|power|member)$/.test(aspect);

/**
 * After an exercise, only the object's state is prescribed, and the earlier settings that the
 * solution leaves alone.
 */
function loosened(facts: Facts | null, earlier: Version['facts']): Facts | null {
  const kept = Object.entries(facts ?? {}).filter(
    ([aspect, value]) => isVital(aspect) || earlier?.[aspect] === value,
  );
  return facts && { ...LOOSE, ...Object.fromEntries(kept) };
}
