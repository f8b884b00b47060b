/** Mounts that don't hold what the user meant, and their fixes. */
import type { MountPoint } from '../../../api/index.ts';
import { dirOf } from '../../../lib/go-compat/index.ts';
import { because } from '../finding.ts';
import { commandLine, isAnonymous, projectOf } from '../recreate.ts';
import { rule, type Answer } from '../rule.ts';
import { findSetting, replaceIn, rewrite, serviceKey } from '../settings.ts';
import { storageOf } from './data.ts';
import { stageAt } from './dockerfile.ts';
import { changeFix, commandFix, copyOf, dockerfileFix, optionFix } from './fixes.ts';
import {
  causeAt,
  inside,
  inspect,
  isWithin,
  mountAt,
  sourceName,
  statOf,
  type Site,
} from './site.ts';

export const tmpfsAt = ({ container }: Site, path: string) =>
  [...Object.keys(container?.HostConfig.Tmpfs ?? {}), '/dev/shm'].find((target) =>
    isWithin(path, target),
  );

/** Removes a mount, or changes the text that declares it. */
export async function mountFix(site: Site, mount: MountPoint, change?: (text: string) => string) {
  const { q, container } = site;
  const target = `:${mount.Destination}`;
  if (!container) return [];
  if (!projectOf(container)) {
    const text = `${sourceName(mount)}${target}${mount.RW ? '' : ':ro'}`;
    return changeFix(site, {
      run: { drop: (_, value) => value === text, add: change ? [['-v', change(text)]] : [] },
    });
  }
  if (!change && (await serviceKey(q, container, 'volumes'))?.value.content.length === 1)
    return optionFix(site, {}, 'volumes', undefined);
  const place = await findSetting(q, container, { key: 'volumes', text: target });
  return place
    ? changeFix(site, { edits: [change ? rewrite(place, change(place.text)) : rewrite(place)] })
    : [];
}

/** Changes the path at which a file or directory is mounted, or to which it is copied. */
export async function moveFix(site: Site, from: string, to: string) {
  const mount = mountAt(site.container, from);
  if (mount) return mountFix(site, mount, (text) => text.replace(`:${from}`, `:${to}`));
  const place = (await stageAt(site)).before.findLast((each) =>
    [from, `${dirOf(from)}/`].includes(copyOf(each)?.target ?? ''),
  );
  const target = place && copyOf(place)?.target;
  return dockerfileFix(site, target ? replaceIn(place, target, to) : undefined);
}

/** A mount whose source isn't what the user meant. */
export async function explainSource(
  site: Site,
  mount: Pick<MountPoint, 'Source' | 'Name'> | undefined,
): Answer {
  if (!mount || isAnonymous(mount)) return undefined;
  return mount.Name ? volumeForPath(site, mount.Name) : createdSource(site, mount.Source);
}

/** The user's home has a file or directory with the volume's name. */
const volumeForPath = rule('volume name meant as a path', async (site: Site, source: string) => {
  const path = `/root/${source}`;
  if (!(await statOf(site, path))) return undefined;
  return causeAt(
    site,
    { kind: 'volume-not-path', source, path },
    site.container && inspect(site.container, 'Mounts'),
  );
});

/** The daemon recorded that it created the bind mount's source, which is still empty. */
const createdSource = rule('bind source created empty', async (site: Site, source: string) => {
  const { q, node } = site;
  const isCreated = (await q.evidenceOf(node, 'source-created')).some(
    ({ fact }) => fact.path === source,
  );
  if (!isCreated || (await q.folder(node, source))?.length !== 0) return undefined;
  return causeAt(
    site,
    { kind: 'source-created', source },
    commandLine(['ls', '-l', dirOf(source)]),
  );
});

/** A bind mount's source is another inode now than the one that the container has. */
export const explainStaleMount = rule(
  'mount of a replaced source',
  async (site: Site, path?: string): Answer => {
    const { container } = site;
    const stale =
      container &&
      (await storageOf(site, container.Id))?.stale.find(({ target }) =>
        isWithin(path ?? target, target),
      );
    if (!stale) return undefined;
    const { name } = container;
    const { target, type } = stale;
    const source = mountAt(container, target)?.Source ?? target;
    const outer = commandLine(['stat', '-Lc', '%i', source]);
    const inner = inside(site, 'stat', '-c', '%i', target);
    const fixes = commandFix({ ...site, probe: `test "$(${outer})" = "$(${inner})"` }, [
      `docker restart ${name}`,
    ]);
    const kind =
      type === 'file' ? 'file-replaced' : type === 'dir' ? 'directory-replaced' : 'symlink-moved';
    return because(
      causeAt(site, { kind: 'stale-mount', name, source, target }, inspect(container, 'Mounts')),
      causeAt(site, { kind, source }, `${outer}; ${inner}`, fixes),
    );
  },
);

/** `path` is in the image, and the mount above it lacks it. */
export const explainHidden = rule(
  'mount covers a file',
  async (site: Site, path: string): Answer => {
    const { container } = site;
    const mount = mountAt(container, path);
    if (
      !container ||
      !mount ||
      (await statOf(site, mount.Source + path.slice(mount.Destination.length)))
    )
      return undefined;
    const values = { path, source: sourceName(mount), target: mount.Destination };
    const modules = /^.*?\/node_modules(?=\/|$)/.exec(path)?.[0];
    const fixes = [
      ...(modules && !mount.Name
        ? await optionFix(site, { add: [['-v', modules]] }, 'volumes', modules, 'add')
        : []),
      ...(await mountFix(site, mount)),
    ];
    return because(
      causeAt(
        site,
        { kind: mount.Name ? 'volume-outdated' : 'mount-hides', ...values },
        inspect(container, 'Mounts'),
        fixes,
      ),
      await explainSource(site, mount),
    );
  },
);
