/** The harm that a change does: what no longer works after it, and the data that it loses. */
import { t } from '../../i18n/index.ts';
import { word, type Wording } from '../../lib/base/index.ts';
import type { Erasure, Fix } from './chain.ts';
import { names } from './net/values.ts';
import { PRICE_WORDS } from './prices.ts';
import { isAnonymous } from './recreate.ts';
import type { Store, Vitals, Working } from './vitals.ts';

type Damage = { readonly name: string; readonly node: string | undefined } & (
  | { readonly kind: 'breaks'; readonly type: Working['type'] }
  | { readonly kind: 'deletes'; readonly path: string }
  /** A volume still exists, but the container that had it now runs without it. */
  | { readonly kind: 'detaches'; readonly container: string }
  /** The fix won't last. `mebibytes` is the growth of memory in a minute. */
  | { readonly kind: 'grows'; readonly mebibytes: number }
);

export type Harm = Damage | Erasure;

/** Whether data, or the cure itself, is lost. That weighs more than any interruption. */
export const isLoss = ({ kind }: Harm): boolean => kind !== 'breaks';

/** Files that a server removes when it stops. */
const TRANSIENT = /\.(pid|lock|sock)$/;

export function harmBetween(before: Vitals, after: Vitals): Harm[] {
  const gained = after.working.filter((each) => !worksIn(before, each));
  // A corrected port mapping replaces the old one on purpose.
  const isMoved = ({ type, owner }: Working) =>
    owner && gained.some((each) => each.type === type && each.owner === owner);
  const broken = before.working.filter((each) => !worksIn(after, each) && !isMoved(each));
  const erased = before.objects.filter(({ id }) => !after.objects.some((each) => each.id === id));
  return [
    ...erased.map(({ type, name }): Harm => ({ kind: 'erases', type, name })),
    ...broken.map(({ type, name, node }): Harm => ({ kind: 'breaks', type, name, node })),
    ...before.stores.flatMap((store) => lossOf(store, after) ?? []),
  ];
}

export const worksIn = ({ working }: Vitals, { type, name, node, count = 1 }: Working): boolean =>
  working.some(
    (each) =>
      each.type === type && each.name === name && each.node === node && (each.count ?? 1) >= count,
  );

function lossOf(store: Store, after: Vitals): Harm | undefined {
  const { node, type, id } = store;
  const stores = after.stores.filter((each) => each.node === node);
  const now = stores.find((each) => each.id === id);
  const files = store.files.filter((file) => !TRANSIENT.test(file));
  // Nothing is known of a directory that is no longer mounted, or of a node that is down.
  const isUnknown =
    !now && (type === 'bind' || !worksIn(after, { type: 'node', name: node, node }));
  if (files.length === 0 || isUnknown) return undefined;
  const name = isAnonymous({ Name: store.name }) ? store.name.slice(0, 12) : store.name;
  const path = files.find((file) => !now?.files.includes(file));
  if (path !== undefined) return { kind: 'deletes', name, node, path };
  const container = store.users.find(
    (user) =>
      !now?.users.includes(user) &&
      after.stores.some((each) => each.type === 'layer' && each.name === user),
  );
  return type === 'volume' && container ? { kind: 'detaches', name, node, container } : undefined;
}

const WORDS: Wording<Damage> = {
  breaks: ({ type, name }) => {
    if (type === 'port' || type === 'http') return t`Port ${name} stops answering.`;
    if (type === 'service') return t`\`${name}\` loses replicas.`;
    return type === 'manager'
      ? t`\`${name}\` no longer manages its swarm.`
      : t`\`${name}\` no longer runs.`;
  },
  grows: ({ name, mebibytes }) =>
    t`The memory of \`${name}\` still grew steadily during the trial, by about ${mebibytes} MiB per minute. A higher limit only delays the kill.`,
  deletes: ({ name, path }) => t`Files in \`${name}\` are lost, such as \`${path}\`.`,
  detaches: ({ name, container }) =>
    t`\`${container}\` no longer has the data in the volume \`${name}\`.`,
};

/** Each takes a list of names. The gravest come first. */
const ERASURES: Readonly<Record<Erasure['type'], (list: string) => string>> = {
  swarm: (list) =>
    t`This erases all services, secrets and configs of the swarm for good, because ${list} is its only manager.`,
  managers: (list) =>
    t`This keeps only the state that ${list} has. The other managers stop being managers, and any change that only they have is lost.`,
  stack: (list) => t`Removed stacks lose their services, secrets and configs: ${list}.`,
  service: (list) => t`Removed services lose their specs, tasks and logs: ${list}.`,
  secret: (list) => t`Removed secrets can't be recovered: ${list}.`,
  config: (list) => t`Removed configs can't be recovered: ${list}.`,
  volume: (list) => t`Removed volumes lose all their data: ${list}.`,
  'volumes-of': (list) => t`${list} also erases volumes, with all their data.`,
  unused: (list) =>
    t`${list} removes everything of its kind that isn't in use right now, even if you need it later.`,
  files: (list) => t`This deletes ${list} for good.`,
  container: (list) =>
    t`Removed containers lose the files that they wrote outside of volumes: ${list}.`,
};

/** One sentence for each distinct effect, with losses first. */
export function harmTexts(harms: readonly Harm[]): string[] {
  const erasures = Object.entries(ERASURES).flatMap(([type, text]) => {
    const erased = harms.filter((each) => each.kind === 'erases' && each.type === type);
    return erased.length > 0 ? text(names([...new Set(erased.map(({ name }) => name))])) : [];
  });
  const damage = harms
    .filter((each) => each.kind !== 'erases')
    .toSorted((a, b) => Number(isLoss(b)) - Number(isLoss(a)));
  return [...new Set([...erasures, ...damage.map((harm) => word(WORDS, harm))])];
}

type Costly = Fix & { readonly costs?: readonly Harm[] };

/** All that a fix costs: its prices, and its harm or, without a trial, what it erases. */
export const costTexts = ({ erases = [], costs = erases, prices = [] }: Costly): string[] => [
  ...new Set(prices.map(({ type, name }) => PRICE_WORDS[type](name))),
  ...harmTexts(costs),
];

/** The prices and losses that must be shown before a fix's commands; '' if there are none. */
export const warningOf = (fix: Costly): string =>
  costTexts({ ...fix, costs: (fix.costs ?? fix.erases ?? []).filter(isLoss) }).join(' ');
