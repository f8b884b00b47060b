/** A rehearsal's record of the cluster's objects, which finds what each line has changed. */
import { isGeneratedName, isLarge, type ContainerDetails } from '../../api/index.ts';
import { isEqual } from '../../model/index.ts';
import { textOf, type Lab } from '../lab/lab.ts';
import type { Look } from './files.ts';
import { playedLines } from './rehearsal.ts';
import { UNKNOWN, type Facts } from './specs.ts';
import { entriesIn, idsIn, isByPort, isKind, objectOf, type ObjectId } from './object-id.ts';
import { containerOf, listed, read, survey, volumesOf } from './state.ts';
import type { Scene, State } from './state.ts';

const wordsIn = (text: string) => text.match(/\w+/g) ?? [];

/** What can't be read for a while, such as a node's role without a leader, hasn't changed. */
function filled(id: ObjectId, facts: Facts | null, before: Facts | null | undefined): Facts | null {
  if (!facts || !before || isKind(id, 'file')) return facts;
  const known = Object.entries(facts).flatMap(([aspect, value]) =>
    aspect === '*'
      ? []
      : [[aspect, value === UNKNOWN ? (before[aspect] ?? value) : value] as const],
  );
  return { ...(facts['*'] && before), ...Object.fromEntries(known) };
}

export class Records {
  private readonly lab: Lab;
  private readonly scene: () => Scene;
  private readonly look: Look;
  private state: Record<ObjectId, Facts | null> = {};
  /** For each container, its ID and the time of its latest start. */
  private lives = new Map<ObjectId, readonly [container: string, startedAt: string]>();
  private readonly files = new Set<ObjectId>();
  /** The files that the current line may change, and whose earlier contents nothing has recorded. */
  private candidates: State = {};
  /** The values that another run may not repeat, such as a date. */
  private readonly chance = new Set<string>();
  private readonly words: ReadonlySet<string>;

  constructor(lab: Lab, scene: () => Scene, look: Look) {
    this.lab = lab;
    this.scene = scene;
    this.look = look;
    const blocks = [lab.setup, ...lab.steps.flatMap(({ setup, parts }) => [setup, parts])].flat();
    const texts = [
      ...blocks.map((block) => ('file' in block ? block.file.text : 'text' in block && block.text)),
      ...lab.steps.flatMap(playedLines).map(textOf),
    ];
    // An escape such as \n in `printf` ends a word.
    const text = texts.join(' ');
    this.words = new Set(['root', text, text.replace(/\\[nt]/g, ' ')].flatMap(wordsIn));
  }

  /** Starts to watch files. Resolves to the new ones that already exist. */
  async watch(ids: readonly ObjectId[]): Promise<State> {
    const fresh = ids.filter((id) => !this.files.has(id));
    this.candidates = await survey(fresh, this.scene(), this.look);
    const found = entriesIn(this.candidates).filter(([, facts]) => facts);
    return Object.fromEntries(found.map(([id, facts]) => [id, this.masked(id, facts, true)]));
  }

  /** Records the files that a setup has written. */
  keep(ids: readonly ObjectId[]): void {
    for (const id of ids) this.files.add(id);
  }

  /** The changes since the last call. `mayVary` is set after a line that expands a command's output. */
  async update(mayVary: boolean) {
    const { state, candidates } = this;
    const before = { ...candidates, ...state };
    const seen = entriesIn(await survey(await this.ids(), this.scene(), this.look));
    const now = Object.fromEntries(seen.map(([id, facts]) => [id, filled(id, facts, before[id])]));
    const ids = idsIn(now).filter((id) => !isEqual(now[id], before[id] ?? null));
    const lives = await this.readLives(now);
    const livesAnew = (part: 0 | 1) =>
      idsIn(now).filter((id) => lives.get(id)?.[part] !== this.lives.get(id)?.[part]);
    const made = [...ids.filter((id) => !before[id]), ...livesAnew(0)].filter((id) => now[id]);
    const cycled = livesAnew(1).filter((id) => !made.includes(id) && now[id]);
    for (const id of ids) state[id] = now[id]!;
    this.keep(ids.filter((id) => isKind(id, 'file')));
    this.lives = new Map([...this.lives].filter(([id]) => !(id in now)).concat([...lives]));
    this.candidates = {};
    const changed = [...new Set([...ids, ...made])].map(
      (id) => [id, this.masked(id, now[id]!, mayVary)] as const,
    );
    return { changed: Object.fromEntries(changed), made: [...new Set(made)], cycled };
  }

  /** A container that the lab doesn't name is known by its port. */
  private async ids(): Promise<ObjectId[]> {
    const scene = this.scene();
    const all = listed(scene);
    // The page knows only some nodes of a large cluster.
    if (isLarge(this.lab.nodes))
      return idsIn({ ...all, ...this.state }).filter((id) => isKind(id, 'service'));
    const named = idsIn(all).filter((id) => {
      const object = objectOf(id);
      if (object.kind !== 'container') return true;
      const isUnnamed = isGeneratedName(containerOf(scene, object)!.Names[0]!);
      return isByPort(id) === isUnnamed;
    });
    const known = [...this.files, ...idsIn({ ...this.state, ...this.candidates })];
    return [...new Set([...known, ...named, ...(await volumesOf(scene, this.look))])];
  }

  private async readLives(state: State) {
    const lives = new Map<ObjectId, readonly [string, string]>();
    for (const id of idsIn(state).filter((each) => isKind(each, 'container'))) {
      const object = objectOf(id);
      const path = `/containers/${containerOf(this.scene(), object)?.Id}/json`;
      const details = await read<ContainerDetails>(this.look, object.node, path);
      if (details) lives.set(id, [details.Id, details.State.StartedAt]);
    }
    return lives;
  }

  /** A file's text, or a number from an expansion, is certain only if the lab's own text has it. */
  private masked(id: ObjectId, facts: Facts | null, mayVary: boolean): Facts | null {
    const entries = Object.entries(facts ?? {}).map(([aspect, value]) => {
      const key = `${id} ${aspect} ${value}`;
      const foreign = wordsIn(value).filter((word) => !this.words.has(word));
      const isExpanded =
        mayVary && /^(--(?!image)|command)/.test(aspect) && /\d/.test(foreign.join());
      if (isExpanded || (/^(text|meaning|Data)$/.test(aspect) && foreign.length > 0))
        this.chance.add(key);
      return [aspect, this.chance.has(key) ? UNKNOWN : value] as const;
    });
    return facts && Object.fromEntries(entries);
  }
}
