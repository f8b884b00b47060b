/** Configuration that nginx doesn't use: changed since it was read, never included, or behind the default site. */
import { baseOf } from '../../../lib/go-compat';
import type { Finding } from '../finding';
import { explainStaleMount, moveFix } from '../host/files';
import { commandFix, copyOf, originOf } from '../host/fixes';
import {
  buildAt,
  causeAt,
  evidenceAt,
  hostPathOf,
  inside,
  isWithin,
  mountAt,
  shortName,
  statOf,
  type ContainerSite,
} from '../host/site';
import { commandLine } from '../recreate';
import { endsIn, type Unapplied } from './change';

const SITES = '/etc/nginx/conf.d';
const DEFAULT_SITE = `${SITES}/default.conf`;
const DEFAULT_ROOT = '/usr/share/nginx/html';
/** The failures that a site's configuration decides. */
const OF_SITE =
  /^(server-answered|file-(missing|elsewhere)|no-index|not-in-mount|wrong-(port|mapping))/;

export async function skippedByNginx(site: ContainerSite): Promise<Unapplied[]> {
  const { q, node, container } = site;
  const loaded = (await evidenceAt(site, 'config-loaded')).at(-1)?.fact;
  if (!loaded || container.State.Status !== 'running') return [];
  const own = await ownSites(site);
  const isOwnFailure = (failure: Finding) => endsIn(failure, site, OF_SITE);
  const reload = inside(site, 'nginx', '-s', 'reload');
  const added = own
    .map(({ file }) => file)
    .filter((file) => isWithin(file, SITES) && file.endsWith('.conf'));
  for (const file of new Set([...loaded.files, ...added])) {
    const path = hostPathOf(container, file);
    if (!path) continue;
    const fact = { kind: 'not-reloaded', path, name: shortName(container) } as const;
    const isNewer = ((await statOf(site, path))?.mtimeUs ?? 0) > loaded.unixUs!;
    const found =
      (await explainStaleMount(site, file)) ??
      (isNewer && causeAt(site, fact, commandLine(['stat', path]), commandFix(site, [reload])));
    const text = (await q.file(node, path)) ?? '';
    if (found)
      return [
        {
          found,
          bearsOn: (failure) => isOwnFailure(failure) || asksFormerUpstream(failure, site, text),
        },
      ];
  }
  const shows = `${inside(site, 'nginx', '-T')} | grep '^# configuration file'`;
  const used = own.find(({ file }) => loaded.files.includes(file));
  const { file } = used ?? own[0] ?? {};
  if (!file) return [];
  // Beside a site that is in use, an unread file is a backup or a disabled site.
  if (!used) {
    const found = causeAt(
      site,
      { kind: 'config-unread', path: file },
      shows,
      await asDefaultSite(site, file, reload),
    );
    return [{ found, bearsOn: isOwnFailure }];
  }
  const hasStockSite =
    loaded.files.includes(DEFAULT_SITE) &&
    own.every((each) => each.file !== DEFAULT_SITE && !each.text.includes(DEFAULT_ROOT));
  if (!hasStockSite || !site.probe) return [];
  const found = causeAt(
    site,
    { kind: 'default-site', path: file },
    shows,
    await asDefaultSite(site, file, reload),
  );
  return [
    {
      found,
      bearsOn: ({ links }) =>
        links.some(
          ({ fact }) => fact.kind === 'file-missing' && isWithin(String(fact.path), DEFAULT_ROOT),
        ),
    },
  ];
}

/** Whether nginx failed to reach an address that the file no longer has. */
const asksFormerUpstream = ({ links }: Finding, { container }: ContainerSite, text: string) =>
  links.some(
    ({ fact, about }) =>
      fact.kind === 'request-failed' &&
      about?.name === shortName(container) &&
      !text.includes(fact.target.replace(/:80$/, '')),
  );

/** The files with a `server` block that the user mounted or copied into nginx's directory. */
async function ownSites(site: ContainerSite) {
  const { q, node, container } = site;
  const files: string[] = [];
  for (const { Source, Destination } of container.Mounts) {
    const entries = await q.folder(node, Source);
    files.push(...(entries?.map(({ name }) => `${Destination}/${name}`) ?? [Destination]));
  }
  for (const place of (await buildAt(site))?.dockerfile ?? []) {
    const { target, sources = [] } = copyOf(place) ?? {};
    if (target) files.push(target.endsWith('/') ? target + baseOf(sources[0] ?? '') : target);
  }
  const sites: { file: string; text: string }[] = [];
  for (const path of files.filter((each) => isWithin(each, '/etc/nginx'))) {
    const origin = await originOf(site, path);
    const text = origin && (await q.file(node, origin.path));
    // The image's entrypoint renders templates into conf.d.
    const file = path.replace(/^\/etc\/nginx\/templates(\/.*)\.template$/, `${SITES}$1`);
    if (text && /^\s*server\s*\{/m.test(text)) sites.push({ file, text });
  }
  return sites;
}

async function asDefaultSite(site: ContainerSite, file: string, reload: string) {
  const folder = mountAt(site.container, file)?.Destination ?? file;
  if (folder === file) return moveFix(site, file, DEFAULT_SITE);
  if (folder !== SITES) return moveFix(site, folder, SITES);
  const path = hostPathOf(site.container, file)!;
  return commandFix(site, [commandLine(['mv', '-n', path, `${path}.conf`]), reload]);
}
