/** Data that is gone: a comparison of a container with the ones that came before it. */
import type { ContainerDetails, MountPoint, StorageXray } from '../../../api/index.ts';
import { parseRfc3339 } from '../../../lib/go-compat/index.ts';
import { because } from '../finding.ts';
import { explainLeftOut } from '../history/copies.ts';
import { movedFolder } from '../history/leftovers.ts';
import type { Inspected } from '../inquiry.ts';
import { isAnonymous, projectOf } from '../recreate.ts';
import { firstFor, firstOf, rule, type Answer } from '../rule.ts';
import {
  callText,
  causeAt,
  hasContainer,
  inspect,
  isWithin,
  mountAt,
  sourceName,
  statOf,
  type ContainerSite,
  type Site,
} from './site.ts';

const MAX_SIBLINGS = 4;
const SWARM_SERVICE = 'com.docker.swarm.service.name';

export const storageOf = ({ q, node }: Site, id: string) =>
  q.json<StorageXray>(node, `/xray/storage/${id}`);

/** The `docker` command line that was running at a time, under an input's ID. */
export function commandAt(
  { q }: Site,
  entry: { readonly cause: number; readonly at: number },
): string | undefined {
  const call = q.commandWith(entry.cause)?.docker.findLast(({ at }) => at <= entry.at);
  return call && callText(call);
}

/** The daemon recorded the removal of the volume. */
export const explainVolume = rule(
  'volume was deleted',
  async (site: Site, name: string, since: number = 0): Answer => {
    const entry = (await site.q.evidenceOf(site.node, 'volume-removed')).findLast(
      ({ fact, at }) => fact.name === name && at >= since,
    );
    if (!entry) return undefined;
    const command = commandAt(site, entry);
    return causeAt(
      { ...site, at: entry.at },
      command ? { kind: 'volume-deleted-by', name, command } : { kind: 'volume-deleted', name },
      'docker events --since 24h --until 0s -f type=volume',
    );
  },
);

/** Removed and stopped containers of the same name, image or Swarm service, newest first. */
async function predecessors(site: Site, container: Inspected) {
  const { q, node } = site;
  const created = ({ Created }: ContainerDetails) => parseRfc3339(Created) ?? 0;
  const own = container.Config.Labels?.[SWARM_SERVICE];
  const isSameService = (labels: ContainerDetails['Config']['Labels']) =>
    own !== undefined && labels?.[SWARM_SERVICE] === own;
  const found = (await q.evidenceOf(node, 'container-removed')).map(({ fact, at }) => ({
    details: fact.details,
    written: fact.written,
    removedAt: at as number | undefined,
  }));
  const stopped = (await q.containers(node)).filter(
    ({ State, ImageID, Labels }) =>
      State === 'exited' && (ImageID === container.Image || isSameService(Labels)),
  );
  for (const { Id } of stopped.slice(0, MAX_SIBLINGS)) {
    const details = await q.container(node, Id);
    if (details)
      found.push({
        details,
        written: (await storageOf(site, Id))?.written ?? [],
        removedAt: undefined,
      });
  }
  const service = ({ Config }: ContainerDetails) => Config.Labels?.['com.docker.compose.service'];
  return found
    .filter(
      ({ details }) =>
        created(details) < created(container) && service(details) === service(container),
    )
    .filter(
      ({ details }) =>
        details.Name === container.Name ||
        details.Config.Image === container.Config.Image ||
        isSameService(details.Config.Labels),
    )
    .sort((a, b) => created(b.details) - created(a.details));
}

/** Without a path, looks for anything that the previous container had. */
export async function explainLostData(site: Site, wanted?: string): Answer {
  if (!hasContainer(site)) return undefined;
  const leftOut = await explainLeftOut(site, wanted);
  if (leftOut) return leftOut;
  const earlier = await predecessors(site, site.container);
  return firstFor(wanted ? earlier : earlier.slice(0, 1), (each) =>
    // A volume is where data is meant to be.
    firstOf([inVolumes, inLayer], { ...each, site, wanted }),
  );
}

/** A container, compared with one that came before it. */
type Comparison = Awaited<ReturnType<typeof predecessors>>[number] & {
  readonly site: ContainerSite;
  readonly wanted: string | undefined;
};

function inVolumes(comparison: Comparison): Answer {
  const { site, details, wanted, removedAt } = comparison;
  // A container that failed by itself may never have had data.
  const hasFailed = details.State.ExitCode > 0 && details.State.ExitCode <= 128;
  return firstFor(hasFailed ? [] : details.Mounts, async (before) => {
    if (!before.Name || (wanted && mountAt(details, wanted) !== before)) return undefined;
    const now = mountAt(site.container, before.Destination);
    const found =
      now?.Name === before.Name
        ? removedAt !== undefined && (await explainVolume(site, before.Name, removedAt))
        : now && (await otherVolume(comparison, before, now));
    return found ? because(dataGone(site, before.Destination), found) : undefined;
  });
}

/** An earlier container had data at the path, and this one doesn't. */
const dataGone = rule('data of a predecessor gone', (site: ContainerSite, path: string) =>
  causeAt(
    site,
    { kind: 'data-gone', name: site.container.name, path },
    inspect(site.container, 'Mounts'),
  ),
);

/** The earlier container had another volume there, named or anonymous, which isn't known to lack the data. */
const otherVolume = rule(
  'data in an earlier volume',
  async ({ site, details, wanted }: Comparison, before: MountPoint, now: MountPoint): Answer => {
    const { Source, Destination: path } = before;
    if ((await site.q.folder(site.node, Source))?.length === 0) return undefined;
    if (
      wanted &&
      (await statOf(site, Source)) &&
      !(await statOf(site, Source + wanted.slice(path.length)))
    )
      return undefined;
    const volume = sourceName(before);
    const earlier = projectOf(details);
    const folder = projectOf(site.container)?.folder;
    if (!isAnonymous(before))
      return because(
        causeAt(
          site,
          { kind: 'other-volume', before: volume, source: sourceName(now) },
          'docker volume ls',
        ),
        earlier && folder ? await movedFolder(site, earlier, folder) : undefined,
      );
    return because(
      causeAt(site, { kind: 'anonymous-volume', volume }, 'docker volume ls'),
      await misplacedMount(site, path),
    );
  },
);

/** The earlier container wrote the file to its own layer. */
const inLayer = rule(
  'data in an earlier layer',
  async ({ site, details, written, removedAt, wanted }: Comparison): Answer => {
    const { container } = site;
    const own = (await storageOf(site, container.Id))?.written ?? [];
    const path = wanted
      ? written.find((each) => isWithin(each, wanted))
      : (written.find((each) => !own.includes(each)) ??
        (details.Name === container.Name ? written[0] : undefined));
    if (!path) return undefined;
    const name = details.Name.slice(1);
    const layer =
      removedAt === undefined
        ? causeAt(site, { kind: 'layer-of-other', name }, `docker diff ${name}`)
        : causeAt(site, { kind: 'layer-removed', name }, inspect(container, 'Mounts'));
    const found = because(layer, await misplacedMount(site, path));
    return wanted ? found : because(dataGone(site, path), found);
  },
);

/** A writable mount is empty, or holds only the mount point of the data at `path`. */
const misplacedMount = rule(
  'mount at the wrong path',
  async (site: ContainerSite, path: string): Answer => {
    const { container } = site;
    for (const mount of container.Mounts) {
      if (isAnonymous(mount) || !mount.RW || mount === mountAt(container, path)) continue;
      const entries = await site.q.folder(site.node, mount.Source);
      if (entries?.every(({ name }) => isWithin(path, `${mount.Destination}/${name}`)))
        return causeAt(
          site,
          { kind: 'wrong-mount-path', source: sourceName(mount), target: mount.Destination, path },
          inspect(container, 'Mounts'),
        );
    }
    return undefined;
  },
);
