/** The learner's objects beside the lab's: the version that each has reached, and the differences that count. */
import { UNKNOWN, type Facts } from '../effects/specs.ts';
import {
  entriesIn,
  idOf,
  isByPort,
  isKind,
  KINDS,
  objectOf,
  ownerOf,
  type ObjectId,
} from '../effects/object-id.ts';
import { listed, mismatches, portsOf } from '../effects/state.ts';
import { textOf } from '../lab/lab.ts';
import { commandsAfter, openPredictions } from '../progress/progress.ts';
import { isBlocking, keyOf, type Difference } from './difference.ts';
import { flagDifferences, type Deeds } from './deeds.ts';
import { changedBy, isMentioned, isVital, wordsIn, type Line, type Version } from './expected.ts';
import type { Results, Seen } from './observation.ts';

const HOST = idOf('host', '', 'node1');

export interface Comparison {
  readonly version: Version;
  readonly differences: readonly Difference[];
  /** The differences that weren't there before the learner began the step. */
  readonly fresh: readonly Difference[];
}

const valueOf = (facts: Facts | null, aspect: string) =>
  aspect === 'exists' ? (facts ? 'yes' : '') : (facts?.[aspect] ?? '');

const isKnown = (facts: Version['facts'], aspect: string) =>
  (facts?.[aspect] ?? facts?.['*']) !== UNKNOWN;

/** The first of the versions that match, unless a later one matches in an aspect that the first leaves open. */
function surest([first, ...later]: readonly Comparison[]): Comparison | undefined {
  const knowsMore = ({ version: { facts } }: Comparison) =>
    Object.keys(facts ?? {}).some(
      (each) => isKnown(facts, each) && !isKnown(first!.version.facts, each),
    );
  return later.find(knowsMore) ?? first;
}

/** Only a swarm's member has a role, labels and an availability, so these say nothing more than the membership. */
function withoutImplied(differences: readonly Difference[]): readonly Difference[] {
  const membership = differences.find(({ aspect }) => aspect === 'member');
  return membership ? [membership] : differences;
}

/** A bind mount of a missing file makes a directory there. The file is still missing, and not empty. */
function isDirectoryInstead(own: Facts | null, versions: readonly Version[]): boolean {
  const known = versions.flatMap(({ facts }) => (facts ? [facts] : []));
  const isFile = known.length > 0 && known.every((facts) => 'text' in facts);
  return isFile && own !== null && Object.keys(own).length === 0;
}

export class Objects {
  private readonly seen: Seen;
  private readonly inherited: readonly string[];
  private readonly results: Results;
  private readonly deeds: Deeds;

  /** `results` grows while the step's lines are judged. */
  constructor(seen: Seen, inherited: readonly string[], results: Results, deeds: Deeds) {
    this.seen = seen;
    this.inherited = inherited;
    this.results = results;
    this.deeds = deeds;
  }

  isRead(id: ObjectId): boolean {
    return this.seen.survey?.objects[id] !== undefined;
  }

  /** The version that the learner's object is, or is an attempt at. Undefined if it can't be read now. */
  comparison(id: ObjectId): Comparison | undefined {
    const found = this.seen.survey?.objects[id];
    const all = this.seen.objects.get(id);
    if (found === undefined || !all) return undefined;
    const own = isDirectoryInstead(found, all) ? null : found;
    const from = all.findLastIndex(({ line }) => line < 0 || this.results[line]?.kind === 'same');
    const last = this.lastLineFor(id);
    const current = this.compare(id, own, all[from]!);
    const due = all.slice(from + 1).filter(({ line }) => line <= last);
    const later = due.map((version) => this.compare(id, own, version));
    const known = [current, ...later].filter(({ version }) => version.facts !== undefined);
    const same =
      surest(known.filter(({ differences }) => differences.length === 0)) ??
      surest(known.filter(({ fresh }) => fresh.length === 0));
    if (same && same !== current) return same;
    const isBroken = current.differences.some((d) => isBlocking(d) && !current.fresh.includes(d));
    const free = later.find(({ version }) => this.isFree(id, own, version));
    if (free && !isBroken) return same?.differences.length === 0 ? same : free;
    const { facts } = current.version;
    // Where the settings so far were the learner's own choice, only their command shows an attempt.
    if (same && facts?.['*'] && known[1] && this.isTried(id, known[1].version)) return known[1];
    if (same || facts === undefined) return current;
    // The learner has tried the next change if they have touched something that it changes.
    const attempts = known.slice(1).filter(({ version }) => !version.facts === !own);
    const tried = attempts.filter(({ version }) =>
      current.fresh.some(({ aspect }) => mismatches(version.facts!, facts).includes(aspect)),
    );
    return tried.toSorted((a, b) => a.differences.length - b.differences.length)[0] ?? current;
  }

  private compare(id: ObjectId, own: Facts | null, version: Version): Comparison {
    // A version without facts prescribes nothing, so the object is compared with itself.
    const { facts: lab = own } = version;
    const differences = mismatches(own, lab)
      .map((aspect) => ({
        id,
        aspect,
        version,
        own: valueOf(own, aspect),
        lab: valueOf(lab, aspect),
      }))
      .filter(this.canTell);
    const fresh = differences.filter((each) => !this.inherited.includes(keyOf(each)));
    return { version, differences, fresh };
  }

  /** Whether the learner is free to change the object, because they have come to this version's exercise. */
  private isFree(id: ObjectId, own: Facts | null, { facts, line: index }: Version): boolean {
    const { lines, isTouched } = this.seen;
    const isLacking = (line: Line, i: number) =>
      i < index && !this.results[i] && line.isShown && changedBy(line).includes(id);
    if (facts !== undefined || lines.some(isLacking)) return false;
    // An exercise that only changes an object needs it to exist.
    const isLost = own === null && !lines.some((_, i) => this.isReplacedBy(id, i));
    return (isTouched && !(isLost && lines[index])) || this.isReplacedBy(id, index);
  }

  /** Whether the learner has run a command on the object like the one that leads to this version. */
  private isTried(id: ObjectId, { facts, line }: Version): boolean {
    const actions = (facts && this.seen.lines[line]?.effect.actions) ?? [];
    return actions.some((each) => this.deeds.attemptAt(each, objectOf(id).name)?.isChange);
  }

  /** Until a prediction is tested, the objects that it is about must not be ahead of its commands. */
  lastLineFor(id: ObjectId): number {
    const { lines, objects, step, progress } = this.seen;
    const [at = Infinity] = openPredictions(step, progress);
    const part = step.parts[at];
    const parts = commandsAfter(step, at);
    const tests = lines.filter((line) => parts.includes(line.part));
    const isTested = tests.every((line) => this.results[lines.indexOf(line)]);
    if (part?.kind !== 'prediction' || isTested) return Infinity;
    const texts = [part.question.ask, ...tests.map(({ line }) => textOf(line))];
    const words = wordsIn(texts.join(), tests);
    const isAbout = objects.get(id)!.some(({ facts }) => isMentioned(id, facts, words));
    return isAbout ? lines.indexOf(tests.at(-1)!) : Infinity;
  }

  differences(): Difference[] {
    const rank = (id: ObjectId) => KINDS.indexOf(objectOf(id).kind);
    const ids = [...this.seen.objects.keys()].sort((a, b) => rank(a) - rank(b));
    const found = ids.flatMap((id) => withoutImplied(this.comparison(id)?.differences ?? []));
    const lasting = found.filter((each) => !this.isOnTheWay(each));
    return [...lasting.flatMap((each) => this.causesOf(each)), ...this.takenPorts()];
  }

  /**
   * A setting that the lab's command makes too, and that Swarm then rolls back, isn't what the
   * learner did differently.
   */
  private causesOf(difference: Difference): Difference[] {
    const { id, aspect, own } = difference;
    const { name } = objectOf(id);
    const wanted = this.seen.lines
      .flatMap(({ isShown, effect }) => (isShown && !effect.changes?.[id] && effect.actions) || [])
      .find(({ terms }) => terms[0] === name && terms.includes(`${aspect}=${own.split(' ')[0]}`));
    const given = wanted && this.deeds.attemptAt(wanted, name);
    const flags = given ? flagDifferences(given, wanted) : [];
    return flags.length > 0 ? flags.map((flag) => ({ ...difference, ...flag, id })) : [difference];
  }

  private isReplacedBy(id: ObjectId, index: number): boolean {
    const { made = [], changes = {} } = this.seen.lines[index]?.effect ?? {};
    // A container's files go with it.
    return [id, ownerOf(id)].some((each) => made.includes(each) || changes[each] === null);
  }

  /** Another engine has other defaults than the rehearsal's, so only flags that one of the runs used count. */
  private readonly canTell = ({ id, aspect, lab }: Difference): boolean => {
    // An image's variables come from its base image, or else from its Dockerfile, which is compared.
    if (isKind(id, 'image') && aspect === '--env') return false;
    const engine = this.seen.survey?.objects[HOST]?.['docker'] ?? UNKNOWN;
    const rehearsed = this.seen.objects.get(HOST)?.map(({ facts }) => facts?.['docker']) ?? [];
    const isOther = rehearsed.length > 0 && engine !== UNKNOWN && !rehearsed.includes(engine);
    if (!(isOther || this.seen.isOtherEngine)) return true;
    if (isVital(aspect) || /^(image|text|meaning|chaos)/.test(aspect)) return true;
    const calls = this.seen.commands.flatMap(({ docker }) => docker);
    const isTyped = calls.some(({ flags }) =>
      flags.some(([name]) => `--${name}`.startsWith(aspect)),
    );
    return !isKind(id, 'image') && aspect.startsWith('--') && (lab !== '' || isTyped);
  };

  /** A route may stop or remove an object that a line has yet to stop, start or replace. */
  private isOnTheWay({ id, aspect, own, lab }: Difference): boolean {
    const { isTouched, progress } = this.seen;
    if (aspect === 'exists' ? own : !isVital(aspect) && !aspect.startsWith('chaos')) return false;
    const places = [id, idOf('host', '', objectOf(id).node)];
    return this.seen.lines.some(({ effect: { cycled = [], changes, isDisruptive } }, i) => {
      const isDown =
        isDisruptive && aspect !== 'exists' && places.some((each) => cycled.includes(each));
      if (isDown) return isTouched;
      const state = changes?.[id]?.['state'];
      // A container can be stopped from any state.
      const isCycled =
        cycled.includes(id) || (state ?? lab) !== lab || (state === 'exited' && own === 'paused');
      const isDue = this.results[i]?.kind !== 'same' && i <= this.lastLineFor(id);
      const isAsked = this.isReplacedBy(id, i) || (aspect === 'state' && isCycled);
      return isDue && isAsked && progress.cards?.hold !== 'failed';
    });
  }

  /** The learner's objects from before the step that publish a port which one of its commands needs. */
  private takenPorts(): Difference[] {
    const { seen, inherited, results } = this;
    const others = entriesIn(listed(seen.view)).filter(
      ([id]) => !seen.objects.has(id) && !seen.existing.includes(id) && !isByPort(id),
    );
    const due = seen.lines.filter(({ isShown }, i) => isShown && !results[i]);
    const made = due.flatMap(({ effect: { made: ids = [], changes } }) =>
      ids.map((id) => [id, portsOf(changes![id])] as const),
    );
    return made.flatMap(([id, ports]) =>
      others.flatMap(([holder, facts]) => {
        const lab = portsOf(facts).find((port) => ports.includes(port)) ?? '';
        const difference = { id, aspect: '--publish', own: holder, lab, holder };
        const { kind, node } = objectOf(holder);
        const isBeside = isKind(id, kind) && objectOf(id).node === node;
        const isEarlier = !seen.isTouched || inherited.includes(keyOf(difference));
        return lab && isBeside && isEarlier ? difference : [];
      }),
    );
  }
}
