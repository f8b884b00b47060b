/** Grouping and counting for a crowded host. Containers are grouped only with others on the same networks. */
import { countOf } from '../words/terms.ts';
import { form, formatNumber, plural, t } from '../../../i18n/index.ts';
import { groupBy } from '../../../model/index.ts';
import {
  isRemoved,
  type Attachment,
  type HostContainer,
  type HostModel,
  type Item,
} from '../../../model/host/index.ts';

/** A container, or a pile of similar ones, which has the key and the state of its first. */
export interface Card extends HostContainer {
  readonly pile?: readonly HostContainer[];
}

export interface Shown extends HostModel {
  readonly containers: readonly Card[];
}

/** `alike`: piles of containers that differ only in name. `loose`: also in image, ports and mounts. */
export type Piling = 'none' | 'alike' | 'loose';

const MIN_PILE = 3;
const MAX_PORTS = 3;

const MORE = {
  image: (n: number) =>
    plural(n, form`${formatNumber(n)} more image`, form`${formatNumber(n)} more images`),
  mount: (n: number) =>
    plural(n, form`${formatNumber(n)} more mount`, form`${formatNumber(n)} more mounts`),
  port: (n: number) =>
    plural(n, form`${formatNumber(n)} more port`, form`${formatNumber(n)} more ports`),
};

/** "app-* ×23", or "23 containers" if their names have nothing in common. */
function pileLabel(pile: readonly HostContainer[]): string {
  const [stem, ...others] = new Set(pile.map(({ label }) => label.replace(/\d+$/, '')));
  return others.length === 0 ? `${stem}* ×${pile.length}` : countOf(pile.length, 'container');
}

const isAnonymous = ({ name }: Item) => /^[\da-f]{64}$/.test(name);

/** `kept`: the keys of the objects that must stay visible by themselves. */
export function withPiles(model: HostModel, piling: Piling, kept: ReadonlySet<string>): Shown {
  if (piling === 'none') return model;
  const attachments = [...model.ports, ...model.mounts].filter(
    (item) => kept.has(item.key) || (piling === 'alike' && !isAnonymous(item)),
  );
  const needed = new Set(model.containers.flatMap(({ needs }) => needs.map(({ on }) => on)));
  const likeness = (c: HostContainer) =>
    JSON.stringify([
      (kept.has(c.key) || needed.has(c.key)) && c.key,
      [c.group, c.state, c.networks.toSorted(), c.needs, isRemoved(c)],
      // The services of a project have different jobs, even if they share an image.
      piling === 'alike' && [c.image, c.group && c.label.replace(/\d+$/, '')],
      attachments.filter(({ members }) => members.includes(c.key)).map(({ key }) => key),
    ]);
  const containers = [...groupBy(model.containers, likeness).values()].flatMap((pile): Card[] => {
    if (pile.length < MIN_PILE) return pile;
    const first = pile[0]!;
    const image = pile.every((c) => c.image === first.image) ? first.image : '';
    return [
      {
        ...first,
        pile,
        image,
        label: pileLabel(pile),
        command: '',
        exposed: undefined,
        reason: undefined,
      },
    ];
  });
  if (containers.length === model.containers.length) return model;
  // Anything that only a part of a pile uses is counted instead of drawn.
  const isWhole = ({ members }: Attachment) =>
    containers.every(
      ({ pile = [] }) => new Set(pile.map(({ key }) => members.includes(key))).size < 2,
    );
  return {
    ...model,
    containers,
    ports: model.ports.filter(isWhole),
    mounts: model.mounts.filter(isWhole),
  };
}

/** A range of published ports is represented by its first few. */
export function withFewPorts(model: HostModel, kept: ReadonlySet<string>): HostModel {
  const ports = [...groupBy(model.ports, ({ key, members }) => members[0] ?? key).values()].flatMap(
    (own) => own.filter(({ key }, i) => i < MAX_PORTS || kept.has(key)),
  );
  return { ...model, ports };
}

/** Leaves out the images, which the cards name, and unused mounts. `onlyShared`: also those of one container. */
export function withFewStored(model: Shown, kept: ReadonlySet<string>, onlyShared: boolean): Shown {
  return {
    ...model,
    images: model.images.filter(({ key }) => kept.has(key)),
    mounts: model.mounts.filter(
      (mount) =>
        kept.has(mount.key) || mount.members.length > (onlyShared || isAnonymous(mount) ? 1 : 0),
    ),
  };
}

/** The number of objects of each kind that aren't drawn, such as "4 images" and "2 more mounts". */
export function countsOf(whole: HostModel, shown: HostModel): string[] {
  const counts = (['image', 'mount', 'port'] as const).flatMap((kind) => {
    const count = (model: HostModel) => model[`${kind}s`].filter((item) => !isRemoved(item)).length;
    const rest = count(whole) - count(shown);
    if (rest === 0) return [];
    return count(shown) > 0 ? MORE[kind](rest) : countOf(rest, kind);
  });
  return whole.hasUnknownVolumes ? [...counts, t`volumes unknown`] : counts;
}
