/** Errors in a file whose structure is right: a value that Docker can't use, or a name that isn't declared. */
import { RESTART_POLICIES } from '../../../api/index.ts';
import { nearest } from '../../../lib/base/index.ts';
import type { Remark } from './mistake.ts';
import type { Objection, RefusedVerdict } from './project.ts';
import type { Repair, Suspect } from './repair.ts';
import {
  childNamed,
  childrenOf,
  endOf,
  isOpen,
  lineage,
  nameOf,
  neighbor,
  newRow,
  ownerOf,
  rewritten,
  shown,
  stepOf,
  parentOf,
  rowsAt,
  keyAt,
  type Rows,
} from './rows.ts';
import { shapeInside, shapeUnder } from './shapes.ts';
import { quoted, unquoted, withValue } from './spelling.ts';

/** The newest format that every simulated release of `docker stack` reads. */
// untranslated: YAML
const STACK_VERSION = 'version: "3.9"';

const ERROR_MAX = 140;

const wordsOf = (text: string): string[] => text.toLowerCase().match(/\w+|[^\0-~]/g) ?? [];
const namesOf = (text: string): string[] => text.match(/[\w./-]+/g) ?? [];

const MEMORY_KEYS = ['memory', 'mem_limit', 'mem_reservation'];
/** A smaller number of bytes was meant in another unit. */
const UNITLESS_MAX = 100_000;

/** The rows that an error may be about, with the number of its words that each has in its text and its path. */
export function rowsLike(rows: Rows, error: string) {
  const said = new Set(wordsOf(error));
  const own = rows.map(({ body }) => wordsOf(body).filter((word) => said.has(word)));
  return own.flatMap((words, at) => {
    if (words.length === 0) return [];
    const path = lineage(rows, at);
    return { at, score: new Set(path.flatMap((each) => own[each] ?? [])).size, depth: path.length };
  });
}

/**
 * The rows that an objection may be about. A row scores for its words in the message, then for those of its keys,
 * and then for its depth, so that a value comes before the block that it is in.
 */
export function settingsLike(rows: Rows, { service, message }: Objection) {
  const partsOf = (text: string): string[] => text.toLowerCase().match(/[a-z]+|\d+/g) ?? [];
  const said = partsOf(message.replace(/(?<=[a-z])(?=[A-Z])/g, ' '));
  const isSaid = (part: string) =>
    said.some((word) => word === part || (part.length > 2 && word.startsWith(part)));
  const counts = rows.map(({ body }) => partsOf(body).filter(isSaid).length);
  return rows.flatMap((row, at) => {
    const path = lineage(rows, at).reverse();
    const [section, name] = path.map((each) => keyAt(rows, each));
    if (!row.body || row.key === '<<' || path.length < (section === 'services' ? 3 : 2)) return [];
    const mentions = path.slice(1).reduce((sum, each) => sum + (counts[each] ?? 0), 0);
    const own = isOpen(row) ? 0 : 2 * (counts[at] ?? 0);
    const score = (name === service ? 100 : 0) + own + mentions + path.length / 100;
    // The value of an alias is in its anchor.
    return { at, score: row.value.startsWith('*') ? 0 : score, isMentioned: mentions > 0 };
  });
}

/** The file without some rows and their blocks, and without the keys that this leaves empty. */
export function without(rows: Rows, removed: readonly number[]): Rows {
  const gone = new Set<number>();
  for (const start of removed)
    for (const at of lineage(rows, start)) {
      if (at !== start && !childrenOf(rows, at).every((each) => gone.has(each))) break;
      for (let each = endOf(rows, at) - 1; each >= at; each--) gone.add(each);
    }
  return rows.filter((_, at) => !gone.has(at));
}

function shapeAt({ rows, at, row, schema }: Suspect) {
  const { isItem, key } = row;
  const shape = shapeInside(schema, rows, at);
  return isItem && key ? shapeUnder(shape, key) : shape;
}

/** A dependency has a `restart` too, but that one is a Boolean. */
const isInDependency = ({ rows, at }: Suspect) =>
  lineage(rows, at).some((each) => keyAt(rows, each) === 'depends_on');

/** A service's restart policy that was indented into one of its dependencies. */
export const isStrayPolicy = (suspect: Suspect): boolean =>
  suspect.row.key === 'restart' &&
  isInDependency(suspect) &&
  RESTART_POLICIES.some((policy) => unquoted(suspect.row.value).startsWith(policy));

/** The only values that the row takes. The schemas leave restart policies to the daemon. */
const choicesAt = (suspect: Suspect) =>
  suspect.row.key === 'restart' && !isInDependency(suspect)
    ? RESTART_POLICIES
    : shapeAt(suspect)?.words;

/** A name in the row that the error calls undefined, and the top-level key that should declare it. */
function referenceAt({ rows, at, row, schema }: Suspect, error: string) {
  const path = lineage(rows, at).map((each) => keyAt(rows, each));
  const key = path.findLast((each) => each !== 'services' && schema.fields?.get(each)?.named);
  const name = namesOf(error.split(/\bundefined (?:build )?\w+/)[1] ?? '')[0];
  if (!name || !namesOf(row.body).includes(name)) return undefined;
  const services = key ? undefined : childNamed(rows, -1, 'services');
  const service = services === undefined ? undefined : childNamed(rows, services, name);
  const isInProfile = service !== undefined && childNamed(rows, service, 'profiles') !== undefined;
  return { name, section: key ?? 'services', isInProfile };
}

function unsetAt({ rows, at, row }: Suspect, { unset, error }: RefusedVerdict): Remark | undefined {
  const image = childNamed(rows, at, 'image');
  const { body, line } = rows[image ?? at] ?? row;
  for (const [, name = '', operator] of body.matchAll(/(?<!\$)\$\{?(\w+)(:?[-?])?/g))
    if (operator?.endsWith('?') ? namesOf(error).includes(name) : !operator && unset.has(name))
      return { line, reading: 'unset', remedy: 'none', text: name };
  return undefined;
}

/** What can be said about the row of an error without a repair. */
export function valueRemark(suspect: Suspect, verdict: RefusedVerdict): Remark {
  const { rows, at, row, schema } = suspect;
  const shape = shapeAt(suspect);
  const own = {
    line: row.line,
    remedy: 'none',
    text: nameOf(row),
    owner: ownerOf(rows, at),
  } as const;
  const unset = unsetAt(suspect, verdict);
  if (unset) return unset;
  if (verdict.objection) return withChoices(suspect, refusedRemark(suspect, verdict.objection));
  const reference = referenceAt(suspect, verdict.error);
  if (reference?.isInProfile) return { ...own, reading: 'in-profile', text: reference.name };
  // No volume's name can have a slash.
  if (reference?.section === 'volumes' && reference.name.includes('/'))
    return { ...own, reading: 'volume-name', remedy: 'bind', text: reference.name };
  if (reference) {
    const { name: text, section: owner } = reference;
    return { ...own, reading: 'undeclared', remedy: 'declare', text, owner };
  }
  const keys = [row.key, ...rowsAt(rows, childrenOf(rows, at)).map(({ key }) => key)];
  const isService = shape === schema.fields?.get('services')?.named;
  if (isService && wordsOf(verdict.error).includes('image') && !keys.includes('image'))
    return { ...own, reading: 'no-image' };
  const required = shapeInside(schema, rows, at)?.required ?? [];
  const to = required.find((key) => !keys.includes(key));
  if (to && (row.isItem ? row.key : keys.length > 1)) return { ...own, reading: 'incomplete', to };
  if (isOpen(row) && keys.length === 1) return { ...own, reading: 'empty' };
  const value = {
    ...own,
    reading: 'value',
    remedy: 'error',
    text: shown(row.isItem ? row.body.replace(/^- +/, '') : row.body),
    to: shown(verdict.error.replace(/^validating \S+ /, '').replace(/\s+/g, ' '), ERROR_MAX),
  } as const;
  return withChoices(suspect, value);
}

function withChoices(suspect: Suspect, remark: Remark): Remark {
  const choices = choicesAt(suspect);
  return choices ? { ...remark, remedy: 'choose', to: choices.join(', ') } : remark;
}

/** The row with its setting's keys from the service down, such as `deploy.update_config.order`. */
function refusedRemark({ rows, at, row }: Suspect, { message }: Objection): Remark {
  const path = rowsAt(rows, lineage(rows, at)).reverse();
  const keys = path
    .slice(path[0]?.key === 'services' ? 2 : 1)
    .flatMap(({ key, isItem }) => (key && !isItem ? key : []));
  const reason = message.replace(/^rpc error: .*? desc = |^.*runc create failed: /, '');
  return {
    line: row.line,
    reading: 'refused',
    remedy: 'error',
    text: shown(row.isItem ? row.body.replace(/^- +/, '') : row.body),
    owner: shown(keys.join('.')),
    to: shown(reason, ERROR_MAX),
  };
}

function* references(suspect: Suspect, error: string, plain: Remark): Iterable<Repair> {
  const { rows, at, row } = suspect;
  const reference = referenceAt(suspect, error);
  if (!reference || reference.isInProfile) return;
  const { name, section } = reference;
  if (plain.remedy === 'bind') {
    const bound = rewritten(row, row.body.replace(name, `./${name}`));
    yield { rows: rows.with(at, bound), cost: 1, remark: () => plain };
    return;
  }
  const home = childNamed(rows, -1, section);
  const declared = home === undefined ? [] : rowsAt(rows, childrenOf(rows, home));
  const uses = (word: string) => rows.filter(({ body }) => namesOf(body).includes(word)).length;
  // `data2` is no misspelling of `data1`, and two services rarely mean to share a volume.
  const stem = (word: string) => word.replace(/\d+$/, '');
  const others = declared
    .flatMap(({ key }) => key ?? [])
    .filter((key) => stem(key) !== stem(name) && (section !== 'volumes' || uses(key) === 1));
  const meant = nearest(name, others);
  const twin = declared.find(({ key }) => meant && key === meant);
  if (meant && twin) {
    const body = row.body.replace(/[\w.-]+/g, (word) => (word === name ? meant : word));
    const remark = { ...plain, remedy: 'similar', to: meant, other: twin.line } as const;
    yield { rows: rows.with(at, rewritten(row, body)), cost: 1, remark: () => remark };
    yield {
      rows: rows.with(rows.indexOf(twin), rewritten(twin, twin.body.replace(meant, name))),
      cost: uses(name) > uses(meant) ? 0.9 : 1.1,
      remark: () => ({ ...plain, line: twin.line, remedy: 'write', to: `${name}:` }),
    };
  }
  if (section !== 'volumes' && section !== 'networks') return;
  const entry = newRow(declared[0]?.indent ?? stepOf(rows), `${name}:`, row.line);
  const end = home === undefined ? neighbor(rows, rows.length, -1) : home;
  const added = home === undefined ? [newRow(0, `${section}:`, row.line), entry] : [entry];
  yield {
    rows: rows.toSpliced(endOf(rows, end), 0, ...added),
    cost: 2,
    remark: () => ({ ...plain, remedy: section === 'volumes' ? 'declare-or-bind' : 'declare' }),
  };
}

function* scalars(suspect: Suspect, plain: Remark): Iterable<Repair> {
  const { rows, at, row } = suspect;
  const { value, line } = row;
  const owner = ownerOf(rows, at);
  const bare = unquoted(value);
  const isTyped = /^([\d.]+|true|false|yes|no|on|off)$/i.test(bare);
  const choices = choicesAt(suspect);
  const isOff = /^(false|off|0)$/i.test(bare) && choices?.includes('no');
  const isUnitless = MEMORY_KEYS.includes(owner) && Number(bare) > 0 && Number(bare) < UNITLESS_MAX;
  // Quotes would only pass such a value on to the daemon, which refuses it.
  const needsQuotes = isTyped && !isUnitless && (!choices || choices.includes(bare));
  const isRefused = plain.reading === 'refused';
  const options: readonly (readonly [Remark['reading'], string | false | undefined])[] = [
    ['value', isOff ? quoted('no') : nearest(bare, choices ?? [])],
    ['bytes', isUnitless && bare + (Number(bare) <= 16 ? 'G' : 'M')],
    ['not-text', needsQuotes && quoted(bare)],
    ['quoted', isTyped && bare],
    ['no-unit', /^\d+$/.test(bare) && `${bare}s`],
    ['value', value.replace(/ *: */g, ':').replace(/(?<=\d) (?=[a-z]+["']?$)/i, '')],
    ['value', isRefused && value.replaceAll('_', '-')],
    ['value', isRefused && value.replace(/^([^=!]+)=(?!=)/, '$1==')],
    ['value', isRefused && /^[a-z-]+$/i.test(bare) && value.toLowerCase()],
    ['variable', /\$\{\w+["']?$/.test(value) && value.replace(/(["']?)$/, '}$1')],
    ['variable', value.replace(/\$\$|\$(?![a-z_]|\{\w+[}:?+-])/gi, () => '$$')],
  ];
  for (const [i, [reading, next]] of options.entries()) {
    if (!next || next === value) continue;
    const text = shown(value);
    const to = shown(next);
    yield {
      rows: rows.with(at, rewritten(row, withValue(row, next))),
      cost: 1 + 0.01 * i,
      remark: () =>
        isRefused && reading === 'value'
          ? { ...plain, remedy: 'write', to }
          : { line, reading, remedy: 'write', text, owner, to },
    };
  }
  const twin = rowsAt(rows, childrenOf(rows, parentOf(rows, at))).find(
    (each) => each !== row && row.isItem && !row.key && unquoted(each.value) === bare,
  );
  if (!twin) return;
  const [first, second] = rows.indexOf(twin) < at ? [twin, row] : [row, twin];
  const lines = { line: second.line, other: first.line };
  yield {
    rows: rows.filter((each) => each !== second),
    cost: 1,
    remark: () => ({ ...plain, ...lines, reading: 'duplicate', remedy: 'remove' }),
  };
}

/** A stack file's `version` limits its keys. */
export function versionRepair(rows: Rows): Repair {
  const at = childNamed(rows, -1, 'version') ?? -1;
  const version = rows[at];
  const first = Math.max(0, neighbor(rows, -1, 1));
  const { line = 1, body = '' } = version ?? rows[first] ?? {};
  return {
    rows: version
      ? rows.with(at, rewritten(version, STACK_VERSION))
      : rows.toSpliced(first, 0, newRow(0, STACK_VERSION, line)),
    cost: 3,
    remark: () => ({ line, reading: 'version', remedy: 'write', text: body, to: STACK_VERSION }),
  };
}

export const valueRepairs = (suspect: Suspect, error: string, plain: Remark): Repair[] => [
  ...references(suspect, error, plain),
  ...scalars(suspect, plain),
];
