/**
 * The search for the mistakes in a project's files. It tries small edits near the first fault, and takes the
 * likeliest one after which Docker reads furthest. That edit is the explanation. It repeats until the daemon would
 * accept the files.
 */
import { CliError, yamlText } from '../../../docker/cli/stack/loader.ts';
import { encodeUtf8 } from '../../../lib/base/index.ts';
import { survey, type Fault, type Grammar } from './faults.ts';
import type { Remark, Mistake } from './mistake.ts';
import { placementRepairs, reductions } from './placement.ts';
import { verdictOn, type Objection, type Project, type Read, type Verdict } from './project.ts';
import type { Repair } from './repair.ts';
import {
  childrenOf,
  endOf,
  irregularity,
  isComplete,
  lineage,
  nameOf,
  neighbor,
  rowsOf,
  shown,
  stepOf,
  textOf,
  parentOf,
  rowsAt,
  type Rows,
  type Row,
} from './rows.ts';
import { schemaOf } from './shapes.ts';
import { spellingRepairs } from './spelling.ts';
import {
  isStrayPolicy,
  rowsLike,
  settingsLike,
  valueRemark,
  valueRepairs,
  versionRepair,
  without,
} from './values.ts';

export interface Diagnosis {
  /** Docker's error for the files as they are. */
  readonly error: string | undefined;
  readonly mistakes: readonly Mistake[];
  /** The new text of each changed file, with LF line endings. It is set only if Docker accepts the result. */
  readonly corrected?: ReadonlyMap<string, string>;
}

const FILE_BYTES_MAX = 256 * 1024;
const FILE_LINES_MAX = 5000;
const MISTAKES_MAX = 12;
/** The limit on a search's work, in lines parsed. Loading a line counts as parsing several. */
const WORK_MAX = 100_000;
const LOAD_WORK = 3;
/** Edits are compared on this many lines to each side of a fault. */
const WINDOW = 25;
const GROUPS_MAX = 6;
/** The cost of the further mistake that an edit implies if another edit gets further. */
const MISTAKE_COST = 3.5;
/** A repair that gets no further than this many lines may only have moved the fault. */
const DOUBTFUL_GAIN = 2;

type Files = ReadonlyMap<string, Rows>;

/** A mistake. `plain` is what is known without a repair. */
type Step = { readonly path: string } & (
  | { readonly plain: Remark; readonly repair: undefined }
  | { readonly plain: Remark | undefined; readonly repair: Repair }
);

/** The row that causes an error. `rest` is the error without it. */
interface Located {
  readonly path: string;
  readonly at: number;
  readonly masked: readonly number[];
  readonly rest: string | undefined;
}

/** For the paths of a verdict, which the loader has read. */
const bytesOf = (read: Read, path: string) => read(path) ?? new Uint8Array();

/** A repair counts only if the daemon accepts the result too. `objection` stays set only if it is the error. */
function withObjection(verdict: Verdict): Verdict {
  const { error, objection } = verdict;
  if (error || !objection) return { ...verdict, objection: undefined };
  return { ...verdict, error: `${objection.service}: ${objection.message}` };
}

export const isTooLarge = (bytes: Uint8Array): boolean =>
  bytes.length > FILE_BYTES_MAX || bytes.filter((byte) => byte === 10).length > FILE_LINES_MAX;

function plainRemark({ row, kind, key, owner = '', shape, twin }: Fault): Remark {
  const own = {
    line: row.line,
    remedy: 'none',
    text: shown(key || row.body || row.text.trim()),
    owner,
  } as const;
  if (kind === 'syntax' || (!owner && !key)) return { ...own, reading: 'syntax' };
  if (kind === 'unknown-key') return { ...own, reading: owner ? kind : 'unknown-top-key' };
  if (twin) return { ...own, reading: 'duplicate', other: twin.line };
  if (kind === 'empty') return { ...own, reading: kind, text: nameOf(row) };
  const { items, takesScalar } = shape ?? {};
  const remedy = takesScalar ? 'takes-value' : items ? 'takes-list' : 'takes-keys';
  return {
    ...own,
    reading: kind,
    remedy,
    text: (row.key === owner && shown(row.value)) || own.text,
  };
}

/** The rows whose slip could show as a fault at this row. */
function suspectsOf(rows: Rows, at: number): { at: number; row: Row }[] {
  const before = neighbor(rows, at, -1);
  const after = neighbor(rows, at, 1);
  // A quote that isn't closed swallows every line up to the next one.
  const unclosed = rows.slice(0, at).findLastIndex(({ value }) => /^("[^"]*|'[^']*)$/.test(value));
  const near = [at, before, after, ...lineage(rows, at), ...lineage(rows, before), unclosed];
  return [...new Set([...near, neighbor(rows, before, -1)])].flatMap((each) => {
    const row = rows[each];
    return row?.body ? { at: each, row } : [];
  });
}

/** Returns a function that cuts a version of a large file down to the surroundings of a row. */
function windowAt(rows: Rows, at: number): (version: Rows) => Rows {
  const center = rows[at];
  if (!center || rows.length <= 4 * WINDOW) return (version) => version;
  const start = neighbor(rows, Math.max(0, at - WINDOW) - 1, 1);
  const outer = new Set(rowsAt(rows, lineage(rows, start)).map(({ line }) => line));
  const first = rows[start]?.line ?? 0;
  const last = center.line + WINDOW;
  return (version) =>
    version
      .filter(({ line }) => (line >= first && line <= last) || outer.has(line))
      // The anchor of an alias may be outside, and a tagged value isn't checked.
      .map((row) => ({
        ...row,
        text: row.text.replace(/([:,[-] *)\*(?=[a-z])([\w.-]+)/gi, '$1!$2 '),
      }));
}

class Search {
  private readonly project: Project;
  private readonly read: Read;
  public verdict: Verdict;
  private work = 0;
  private readonly files = new Map<string, Rows>();
  readonly changed = new Map<string, Rows>();

  constructor(project: Project, read: Read, verdict: Verdict) {
    this.project = project;
    this.read = read;
    this.verdict = verdict;
  }

  private rowsIn(path: string): Rows {
    const rows = this.files.get(path) ?? rowsOf(yamlText(bytesOf(this.read, path)));
    this.files.set(path, rows);
    return this.changed.get(path) ?? rows;
  }

  private grammar(path: string): Grammar {
    return { schema: schemaOf(this.project.loader), isOverride: path !== this.verdict.paths[0] };
  }

  private survey(path: string, rows: Rows, isCut = false) {
    this.work += rows.length;
    return survey(rows, this.grammar(path), isCut);
  }

  private load(versions: Files): Verdict {
    const verdict = verdictOn(this.project, (path) => {
      const rows = versions.get(path) ?? this.changed.get(path);
      return rows ? encodeUtf8(textOf(rows)) : this.read(path);
    });
    for (const rows of this.files.values()) this.work += LOAD_WORK * rows.length;
    return withObjection(verdict);
  }

  private errorWith(path: string, rows: Rows): string | undefined {
    return this.load(new Map([[path, rows]])).error;
  }

  /** Only the loader chooses between keys. Another key that takes a refused value has another meaning. */
  private loadsWith(path: string, rows: Rows): boolean {
    const { error, objection } = this.load(new Map([[path, rows]]));
    return !error || objection !== undefined;
  }

  private get isSpent(): boolean {
    return this.work > WORK_MAX;
  }

  apply(path: string, { rows }: Repair): void {
    this.changed.set(path, rows);
    this.verdict = this.load(new Map());
  }

  /** Undefined if no line accounts for Docker's error. */
  next(error: string): Step | undefined {
    const { paths } = this.verdict;
    for (const path of paths) {
      const plain = unreadable(bytesOf(this.read, path));
      if (plain) return { path, plain, repair: undefined };
      const { fault } = this.survey(path, this.rowsIn(path));
      if (fault) return { path, plain: plainRemark(fault), repair: this.repairFault(path, fault) };
    }
    return this.repairValue(error);
  }

  /** The repairs, likeliest first, each with the part of the file that shows its effect. */
  private ranked(rows: Rows, at: number, repairs: readonly Repair[]) {
    const cut = windowAt(rows, at);
    const step = stepOf(rows);
    this.work += (repairs.length * rows.length) / 100;
    return repairs
      .map((repair) => {
        const part = cut(repair.rows);
        return { repair, part, cost: repair.cost + irregularity(part, step) };
      })
      .sort((a, b) => a.cost - b.cost);
  }

  private repairFault(path: string, fault: Fault): Repair | undefined {
    const rows = this.rowsIn(path);
    const { schema } = this.grammar(path);
    const at = rows.indexOf(fault.row);
    const merged = fault.kind === 'unknown-key' ? fault.shape : undefined;
    const repairs = suspectsOf(rows, at)
      .map((each) => ({
        rows,
        ...each,
        schema,
        until: at,
        merged: each.at === at ? merged : undefined,
      }))
      .flatMap((suspect) => [...spellingRepairs(suspect), ...placementRepairs(suspect)]);
    repairs.push(...reductions({ rows, at, row: fault.row, schema }, fault, plainRemark(fault)));
    const passed: { repair: Repair; cost: number; reach: number }[] = [];
    for (const { repair, part, cost } of this.ranked(rows, at, repairs)) {
      if (this.isSpent) break;
      const { fault: next, folded } = this.survey(path, part, part !== repair.rows);
      const reach = next?.row.line ?? Infinity;
      if (reach <= fault.row.line) continue;
      passed.push({ repair, reach, cost: cost + 3 * folded });
      // The usual case: the likeliest edit that passes is the whole correction.
      const isFirst = passed.filter((each) => each.reach === Infinity).length === 1;
      const isLikeliest = isFirst && cost <= (passed[0]?.cost ?? cost) + MISTAKE_COST;
      if (!next && isLikeliest && folded === 0 && this.loadsWith(path, repair.rows)) return repair;
    }
    const furthest = Math.max(...passed.map(({ reach }) => reach));
    for (const each of passed) if (each.reach < furthest) each.cost += MISTAKE_COST;
    passed.sort((a, b) => a.cost - b.cost);
    const lowest = passed[0]?.cost ?? 0;
    let best: Repair | undefined;
    for (const { repair, cost } of passed) {
      // A much less likely edit that loads has probably hidden a second mistake.
      if (this.isSpent || (best && cost > lowest + 1)) break;
      const next = this.survey(path, repair.rows).fault;
      if (next && next.row.line <= fault.row.line) continue;
      if (next) return best ?? repair;
      if (this.loadsWith(path, repair.rows)) return repair;
      best ??= repair;
    }
    return best;
  }

  /** Bisects for the shortest run of these rows whose removal changes the error. The last of them causes it. */
  private culpritAmong(path: string, group: readonly number[], masked: readonly number[] = []) {
    const rows = this.rowsIn(path);
    // Removing an item renumbers the later ones in an error.
    const gist = (error: string | undefined) => error?.replace(/\.\d+\b/g, '');
    let found: { at: number; masked: number[]; rest: string | undefined } | undefined;
    for (let low = 1, high = group.length; low <= high && !this.isSpent;) {
      const count = found ? (low + high) >> 1 : high;
      const removed = [...masked, ...group.slice(0, count)];
      const rest = this.errorWith(path, without(rows, removed));
      if (gist(rest) === gist(this.verdict.error)) low = count + 1;
      else
        [high, found] = [
          count - 1,
          { at: removed.at(-1) ?? -1, masked: removed.slice(0, -1), rest },
        ];
    }
    return found;
  }

  /**
   * Docker's other errors name no line. Their row is one that has their words, and whose removal changes them.
   * Several rows can cause the same error, so equally likely ones stay removed as `masked`.
   */
  private locate(error: string): Located | undefined {
    const { paths } = this.verdict;
    const likely = paths
      .toReversed()
      .flatMap((path) => rowsLike(this.rowsIn(path), error).map((each) => ({ ...each, path })))
      .sort((a, b) => b.score - a.score || a.depth - b.depth);
    const groups = new Map<string, { path: string; group: number[] }>();
    for (const { path, score, depth, at } of likely) {
      const key = `${score} ${depth} ${path}`;
      const entry = groups.get(key) ?? { path, group: [] };
      entry.group.push(at);
      groups.set(key, entry);
    }
    for (const { path, group } of [...groups.values()].slice(0, GROUPS_MAX)) {
      const found = this.culpritAmong(path, group);
      if (!found) continue;
      const rows = this.rowsIn(path);
      const items = childrenOf(rows, found.at).filter((each) => rows[each]?.isItem);
      return { path, ...(this.culpritAmong(path, items, found.masked) ?? found) };
    }
    return undefined;
  }

  /**
   * The daemon speaks of the API's fields, which only resemble the file's keys. Its row is the likeliest one
   * without which the service passes or, if it has a second bad value, meets another objection.
   */
  private locateRefused(objection: Objection): Located | undefined {
    const likely = this.verdict.paths
      .toReversed()
      .flatMap((path) =>
        settingsLike(this.rowsIn(path), objection).map((each) => ({ ...each, path })),
      )
      .sort((a, b) => b.score - a.score);
    let second: Located | undefined;
    for (const { path, at, isMentioned } of likely) {
      if (this.isSpent || (second && !isMentioned)) break;
      const after = this.load(new Map([[path, without(this.rowsIn(path), [at])]]));
      if (after.error === this.verdict.error || (after.error && !after.objection)) continue;
      const found = { path, at, masked: [], rest: after.error };
      if (after.objection?.service !== objection.service) return found;
      if (isMentioned) second ??= found;
    }
    return second;
  }

  private repairValue(error: string): Step | undefined {
    const { objection } = this.verdict;
    const found = objection ? this.locateRefused(objection) : this.locate(error);
    const path = found?.path ?? this.verdict.paths[0];
    if (!path) return undefined;
    const rows = this.rowsIn(path);
    const { schema } = this.grammar(path);
    const { at = 0, masked = [], rest } = found ?? {};
    const row = found && rows[at];
    const plain = row && valueRemark({ rows, at, row, schema }, { ...this.verdict, error });
    if (plain?.reading === 'unset') return { path, plain, repair: undefined };
    const repairs = this.project.loader === 'stack' ? [versionRepair(rows)] : [];
    if (row && plain) {
      repairs.push(...valueRepairs({ rows, at, row, schema }, error, plain));
      for (let each = at; each < Math.min(endOf(rows, at), at + WINDOW); each++) {
        const inner = rows[each];
        if (!inner?.body) continue;
        const suspect = { rows, at: each, row: inner, schema };
        const outer = rows[parentOf(rows, each)];
        const isMisplaced =
          plain.reading === 'no-image' || (outer && isComplete(outer)) || isStrayPolicy(suspect);
        repairs.push(
          ...spellingRepairs(suspect),
          ...(isMisplaced ? placementRepairs(suspect) : []),
        );
      }
    }
    const cut = windowAt(rows, at)(rows);
    const { folded } = this.survey(path, cut, true);
    const lines = new Set(rowsAt(rows, masked).map(({ line }) => line));
    for (const { repair, part } of this.ranked(rows, at, repairs)) {
      if (this.isSpent) break;
      const after = this.survey(path, part, part !== repair.rows);
      if (after.fault || after.folded > folded) continue;
      const twins = repair.rows.flatMap(({ line }, i) => (lines.has(line) ? i : []));
      const next = this.errorWith(path, without(repair.rows, twins));
      const isDeclared = plain?.reading === 'undeclared' && repair.rows.length > rows.length;
      if (!next || next === rest || (isDeclared && next !== error)) return { path, plain, repair };
    }
    return plain && { path, plain, repair: undefined };
  }
}

/** The first line with bytes that YAML doesn't allow, as in a file that was saved as Windows-1252. */
function unreadable(bytes: Uint8Array): Remark | undefined {
  const fails = (part: Uint8Array) => {
    try {
      return yamlText(part) === undefined;
    } catch (error) {
      if (error instanceof CliError) return true;
      throw error;
    }
  };
  if (!fails(bytes)) return undefined;
  let line = 1;
  for (let from = 0, to; (to = bytes.indexOf(10, from)) >= 0; from = to + 1, line++)
    if (fails(bytes.subarray(from, to))) break;
  return { line, reading: 'encoding', remedy: 'none', text: '' };
}

/** Takes back the last repairs if each only led to a nearby fault that has no repair. */
function withoutDoubtful(steps: readonly Step[]): readonly Step[] {
  const last = steps.at(-1);
  const { path, plain } = steps.at(-2) ?? {};
  if (!last || last.repair || !plain || path !== last.path) return steps;
  if (Math.abs(last.plain.line - plain.line) > DOUBTFUL_GAIN) return steps;
  return withoutDoubtful([...steps.slice(0, -2), { path, plain, repair: undefined }]);
}

export function diagnose(
  project: Project,
  read: Read,
  loaded = verdictOn(project, read),
): Diagnosis {
  const verdict = withObjection(loaded);
  const { error, paths } = verdict;
  if (!error || paths.some((path) => isTooLarge(bytesOf(read, path))))
    return { error, mistakes: [] };
  const search = new Search(project, read, verdict);
  const steps: Step[] = [];
  while (search.verdict.error && steps.length < MISTAKES_MAX) {
    const step = search.next(search.verdict.error);
    if (step) steps.push(step);
    if (!step?.repair) break;
    search.apply(step.path, step.repair);
  }
  const mistakes = withoutDoubtful(steps)
    .map(({ path, plain, repair }) => ({ ...(repair ? repair.remark() : plain), path }))
    .sort((a, b) => paths.indexOf(a.path) - paths.indexOf(b.path) || a.line - b.line);
  if (search.verdict.error) return { error, mistakes };
  const texts = [...search.changed].map(([path, rows]) => [path, textOf(rows)] as const);
  return { error, mistakes, corrected: new Map(texts) };
}
