/** Images that came from `docker commit` or `docker import`, and what they lack of their originals. */
import type { MountPoint } from '../../../api/index.ts';
import { flagValues, type DockerCall } from '../../commands/facts.ts';
import { changeFix } from '../host/fixes.ts';
import { causeAt, isWithin, mountAt, statOf, type ContainerSite, type Site } from '../host/site.ts';
import { commandLine, isAnonymous } from '../recreate.ts';
import { retryFix } from '../retry.ts';
import { rule, type Answer } from '../rule.ts';
import { resolvePath } from '../settings.ts';

/**
 * An image's origin, if it has one of these two. An archive doesn't name its container, so the
 * latest export counts.
 */
async function originOf({ q, node }: Site, name: string) {
  const image = await q.image(node, name);
  if (!image) return undefined;
  const isImported = image.Comment?.startsWith('Imported from') === true;
  const entry = (await q.allEvidence('container-copied')).findLast(
    ({ fact }) => fact.image === (isImported ? undefined : image.Id),
  );
  return { id: image.Id, isImported, copy: entry && { ...entry, ...entry.fact } };
}

/** The image is a copy of a container that kept the `wanted` path, or any volume, in a mount. */
export const explainLeftOut = rule(
  'data left in a mount',
  async (site: Site, wanted?: string): Answer => {
    const { container } = site;
    const copy = container && (await originOf(site, container.Image))?.copy;
    if (!copy) return undefined;
    const original = { ...site, node: copy.node };
    for (const mount of copy.mounts) {
      const { Source, Destination: path, Name } = mount;
      const now = mountAt(container, path);
      // A mount that the user chose would hide the image's data in any case.
      if (now && !isAnonymous(now)) continue;
      if (now?.Source === Source || (wanted ? !isWithin(wanted, path) : !Name)) continue;
      const isKept = await statOf(original, Source);
      if (isKept && wanted && !(await statOf(original, Source + wanted.slice(path.length))))
        continue;
      const fact = {
        kind: 'mount-left-out',
        command: copy.image ? 'docker commit' : 'docker export',
        name: copy.name,
        path,
      } as const;
      const fixes =
        isKept && copy.node === site.node ? await dataFix({ ...site, container }, mount) : [];
      return causeAt(site, fact, `docker history ${container.Config.Image}`, fixes);
    }
    return undefined;
  },
);

/** The container gets its own copy of a volume, because two servers can't share a data directory. */
async function dataFix(site: ContainerSite, { Name, Source, Destination }: MountPoint) {
  const { q, node, container } = site;
  const volume = `${container.name}-copy`;
  if (await q.json(node, `/volumes/${volume}`)) return [];
  const writers = (await q.containers(node))
    .filter(({ State, Mounts }) => State === 'running' && Mounts.some((each) => each.Name === Name))
    .map(({ Names }) => Names[0]?.slice(1))
    .join(' ');
  const copy = `docker run --rm -v ${Name}:/from:ro -v ${volume}:/to alpine cp -a /from/. /to`;
  const first = writers ? [`docker stop ${writers}`, copy, `docker start ${writers}`] : [copy];
  return changeFix(site, {
    first: Name ? first : [],
    run: { add: [['-v', `${Name ? volume : Source}:${Destination}`]] },
  });
}

/** The image was imported, and has `/manifest.json` but no `/etc`. */
export const explainSavedArchive = rule(
  'saved archive was imported',
  async (
    site: Site,
    image: string | undefined = site.container?.Config.Image,
    failed?: DockerCall,
  ): Answer => {
    const { q, node } = site;
    const origin = image ? await originOf(site, image) : undefined;
    if (!image || !origin?.isImported) return undefined;
    const has = async (name: string) =>
      (
        await q.json<string[]>(node, `/xray/image-paths?image=${origin.id}&suffix=${name}`)
      )?.includes(`/${name}`);
    if (!(await has('manifest.json')) || (await has('etc'))) return undefined;
    const found = causeAt(site, { kind: 'saved-then-imported', image }, `docker history ${image}`);
    const saving = q.calls.findLast(({ command }) => command === 'image save');
    const importing = q.calls.findLast(({ command }) => command === 'image import');
    if (!saving?.args[0] || !importing) return found;
    const file = importing.args[0] === '-' ? flagValues(saving, 'output')[0] : importing.args[0];
    if (!file) return found;
    const first = [
      commandLine(['docker', 'load', '-i', resolvePath(q.folderOf(importing), file)]),
      commandLine(['docker', 'tag', saving.args[0], image]),
    ];
    return {
      ...found,
      fixes: failed ? retryFix(q, failed, { first }) : await changeFix(site, { first }),
    };
  },
);

/** The image's comment says that it was imported. */
export const explainImport = rule(
  'imported image has no settings',
  async (site: Site, failed?: DockerCall): Answer => {
    const image = failed?.args[0] ?? site.container?.Config.Image;
    const origin = image ? await originOf(site, image) : undefined;
    if (!image || !origin?.isImported) return undefined;
    const fixes =
      failed &&
      origin.copy &&
      retryFix(site.q, failed, { words: [...failed.words, ...origin.copy.argv] });
    return (
      (await explainSavedArchive(site, image, failed)) ??
      causeAt(
        site,
        { kind: 'import-lacks-settings', image },
        `docker image inspect -f '{{json .Config}}' ${image}`,
        fixes,
      )
    );
  },
);
