/** The ledger: the objects that a lab has made up to some point of its rehearsal, and what is certain of each. */
import { parseCheck } from '../check';
import type { Effect } from '../effects/rehearsal';
import { idOf, plainImage, readKey, type LabObject } from '../effects/state';
import type { Check, LabFile, SolutionLine } from '../lab';
import { checkOf, fileExists, topicOf } from './facts';

export interface Entry extends LabObject {
  /** By aspect: "exists", "state", "port 80". A fact keeps its identity for as long as it holds. */
  readonly facts: Map<string, Check>;
  /** The words by which a step can refer to the object, such as its name and its ports. */
  readonly words: Set<string>;
  /** The lines that made and changed the object. */
  recipe: readonly SolutionLine[];
  /** Whether the recipe's first line alone would make the object again as it is now. */
  isPristine: boolean;
  /** Whether a container is meant to keep running. Others may exit by themselves at any time. */
  isServer?: boolean;
}

/** Whether the lab prescribes this name or number. In an exercise, the learner chooses the others. */
type Prescribes = (word: string) => boolean;

export class Ledger {
  private readonly entries = new Map<string, Entry>();
  /** Whether the lab has injected a fault, after which the swarm may be meant to have no leader. */
  hasFaults = false;

  all(): Entry[] {
    return [...this.entries.values()];
  }

  /** The objects that have facts. A container is identified by its port only if the lab doesn't name it. */
  known(): Entry[] {
    const all = this.all().filter(({ facts }) => facts.size > 0);
    const isNamed = ({ name, node }: Entry) =>
      all.some((e) => e.name !== name && e.node === node && e.facts.has(`port ${name.slice(1)}`));
    return all.filter((entry) => !(entry.name.startsWith(':') && isNamed(entry)));
  }

  entry({ kind, name, node }: LabObject): Entry {
    const id = idOf({ kind, name, node });
    const words = new Set([name]);
    const fresh = { kind, name, node, facts: new Map(), words, recipe: [], isPristine: false };
    return this.entries.get(id) ?? this.entries.set(id, fresh).get(id)!;
  }

  forget(isGone: (entry: Entry, aspect: string, check: Check) => unknown): void {
    for (const entry of this.all())
      for (const [aspect, check] of entry.facts)
        if (isGone(entry, aspect, check)) entry.facts.delete(aspect);
  }

  /** `line` is undefined for a setup script, which can't be repeated in part. */
  apply(effect: Effect, prescribes: Prescribes, line?: SolutionLine): void {
    const { changes = {}, writes = [], actions = [], isDisruptive, removesFiles } = effect;
    const keys = Object.keys(changes).map(readKey);
    const movesTasks =
      isDisruptive ||
      keys.some(({ kind }) => kind === 'node') ||
      writes.some((write) => /^(node|swarm) /.test(write));
    const mayCommitLater = actions.some((a) => a.failure === '500' && a.verb === 'service scale');
    const isCompose = actions.some(({ verb, isChange }) => isChange && verb.startsWith('compose'));
    this.hasFaults ||= isDisruptive === true;
    this.forget(({ kind, name }, aspect) => {
      if (kind === 'file') return removesFiles;
      if (mayCommitLater && /^(replicas|tasks)/.test(aspect)) return true;
      if (kind === 'volume') return writes.includes(`volume ${name}`) || writes.includes('volume ');
      if (kind === 'project')
        return isDisruptive || isCompose || writes.some((w) => w.startsWith('container '));
      return (
        aspect.startsWith('tasks') && (movesTasks || writes.some((w) => w.endsWith(` ${name}`)))
      );
    });
    const isRestart = actions.some(({ verb }) => /^(systemctl|apt-get|service|reboot)$/.test(verb));
    for (const entry of this.all()) {
      const isWritten = writes.includes(`${entry.kind} ${entry.name}`);
      const isUsed = actions.some(({ terms }) => terms.includes(`in ${entry.name}`));
      if (line && entry.recipe.length > 0 && (isWritten || (isUsed && effect.isChange)))
        entry.recipe = [...entry.recipe, line];
      // These facts hold again afterward, but maybe not in between.
      const mayStop = entry.kind === 'container' && (isWritten || isDisruptive || isCompose);
      for (const [aspect, check] of entry.facts)
        if (isRestart ? entry.kind !== 'file' : mayStop && (isCompose || aspect !== 'exists'))
          entry.facts.set(aspect, { ...check });
    }
    for (const [key, value] of Object.entries(changes)) this.change(key, value, prescribes, line);
    // A node's report lists a volume only while it's mounted.
    for (const { verb, terms, isChange } of actions)
      if (verb === 'volume create' && isChange && line?.kind === 'command')
        this.change(`volume|${line.command.node}|${terms[0]}|exists`, 'true', prescribes, line);
  }

  private change(key: string, value: string, prescribes: Prescribes, line?: SolutionLine): void {
    const { aspect, ...object } = readKey(key);
    const entry = this.entry(object);
    const isBirth = aspect === 'exists' || object.kind === 'traffic' || object.name.startsWith(':');
    if (aspect === 'exists') entry.facts.clear();
    entry.facts.delete(aspect);
    if (isBirth) Object.assign(entry, { recipe: line ? [line] : [], isPristine: Boolean(line) });
    const volume = value && /^mount (\w.*)/.exec(aspect)?.[1];
    if (volume && this.entry({ ...object, kind: 'volume', name: volume }).facts.size === 0)
      this.change(`volume|${object.node}|${volume}|exists`, value, prescribes);
    const [check, ...words] = (value !== '' && checkOf(key, value)) || [];
    if (check && words.every(prescribes)) this.know(entry, aspect, check);
    // The learner's run may hit another node.
    else if (aspect === 'power') this.forget(({ kind }) => kind === 'host');
  }

  noteFile({ node, path }: LabFile, line?: SolutionLine): void {
    if (!/^[\w./-]+$/.test(path)) return;
    const entry = this.entry({ kind: 'file', name: path, node });
    this.know(entry, 'exists', fileExists(path, node));
    for (const word of path.split('/').slice(-2)) if (word !== 'root') entry.words.add(word);
    Object.assign(entry, { recipe: line ? [line] : [], isPristine: Boolean(line) });
  }

  /** Records a goal that still holds at the end of its step. */
  noteGoal(check: Check): void {
    const [kind, name = '', aspect = '', node = ''] = topicOf(check) ?? [];
    const values = check.statement?.values.slice(1) ?? [];
    if (!kind || values.some((value) => /^(is gone.*|gone|no)$/.test(value))) return;
    const entry = this.entry({ kind, name: plainImage(name), node });
    entry.words.add(kind === 'project' ? 'compose' : name.split('_')[0]!);
    entry.isServer = true;
    // Health changes without any command, and a proviso is about another object.
    if (!values[0]?.endsWith('healthy'))
      this.know(entry, aspect, parseCheck(check.sentence.split(' while ')[0]!)!);
  }

  private know(entry: Entry, aspect: string, check: Check): void {
    if (entry.facts.get(aspect)?.sentence !== check.sentence) entry.facts.set(aspect, check);
    if (entry.kind === 'traffic') entry.words.add('requests');
    if (!aspect.startsWith('port ')) return;
    entry.words.add(aspect.slice('port '.length));
    entry.isServer = true;
  }
}
