/** Configuration that nginx doesn't use: changed since it was read, never included, or behind the default site. */
import type { EvidenceOf } from '../../../api/index.ts';
import { baseOf } from '../../../lib/go-compat/index.ts';
import type { Finding } from '../finding.ts';
import { commandFix, copyOf, originOf } from '../host/fixes.ts';
import { explainStaleMount, moveFix } from '../host/mounts.ts';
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
} from '../host/site.ts';
import { commandLine } from '../recreate.ts';
import { rule } from '../rule.ts';
import { endsIn, suspectsOf, type Suspect } from './change.ts';
import type { Kinds } from './kinds.ts';

const SITES = '/etc/nginx/conf.d';
const DEFAULT_SITE = `${SITES}/default.conf`;
const DEFAULT_ROOT = '/usr/share/nginx/html';
/** The failures that a site's configuration decides. */
const OF_SITE: Kinds = [
  'server-answered',
  'file-missing',
  'file-elsewhere',
  'no-index',
  'not-in-mount',
  'wrong-port',
  'wrong-mapping',
];

interface Nginx {
  readonly site: ContainerSite;
  readonly loaded: EvidenceOf<'config-loaded'>['fact'];
  readonly own: readonly { readonly file: string; readonly text: string }[];
}

export async function skippedByNginx(site: ContainerSite): Promise<Suspect[]> {
  const loaded = (await evidenceAt(site, 'config-loaded')).at(-1)?.fact;
  if (!loaded || site.container.State.Status !== 'running') return [];
  const nginx = { site, loaded, own: await ownSites(site) };
  // A site that was added since the last load is unread too, but only needs a reload.
  return (await suspectsOf([notReloaded, unreadSite, behindDefaultSite], nginx)).slice(0, 1);
}

/** A mounted file that nginx reads, or would include, is newer than its last load. */
const notReloaded = rule(
  'nginx not reloaded',
  async ({ site, loaded, own }: Nginx): Promise<Suspect[]> => {
    const { q, node, container } = site;
    const added = own
      .map(({ file }) => file)
      .filter((file) => isWithin(file, SITES) && file.endsWith('.conf'));
    for (const file of new Set([...loaded.files, ...added])) {
      const path = hostPathOf(container, file);
      if (!path) continue;
      const fact = { kind: 'not-reloaded', path, name: shortName(container) } as const;
      const isNewer = ((await statOf(site, path))?.mtimeUs ?? 0) > (loaded.unixUs ?? Infinity);
      const found =
        (await explainStaleMount(site, file)) ??
        (isNewer &&
          causeAt(site, fact, commandLine(['stat', path]), commandFix(site, [reload(site)])));
      if (!found) continue;
      const text = (await q.file(node, path)) ?? '';
      const bearsOn = (failure: Finding) =>
        endsIn(failure, site, OF_SITE) || asksFormerUpstream(failure, site, text);
      return [{ ...found, bearsOn }];
    }
    return [];
  },
);

/** nginx loaded none of the user's sites. Beside one that is in use, an unread file is a backup. */
const unreadSite = rule(
  'nginx site never read',
  async ({ site, loaded, own }: Nginx): Promise<Suspect[]> => {
    if (!own[0] || own.some(({ file }) => loaded.files.includes(file))) return [];
    const found = await unusedSite(site, 'config-unread', own[0].file);
    return [{ ...found, bearsOn: (failure) => endsIn(failure, site, OF_SITE) }];
  },
);

/** nginx loaded the image's default site beside the user's, and looked for a file in the default root. */
const behindDefaultSite = rule(
  'nginx default site answers',
  async ({ site, loaded, own }: Nginx): Promise<Suspect[]> => {
    const used = own.find(({ file }) => loaded.files.includes(file));
    const hasStockSite =
      loaded.files.includes(DEFAULT_SITE) &&
      own.every((each) => each.file !== DEFAULT_SITE && !each.text.includes(DEFAULT_ROOT));
    if (!used || !hasStockSite || !site.probe) return [];
    const bearsOn = ({ links }: Finding) =>
      links.some(
        ({ fact }) => fact.kind === 'file-missing' && isWithin(String(fact.path), DEFAULT_ROOT),
      );
    return [{ ...(await unusedSite(site, 'default-site', used.file)), bearsOn }];
  },
);

const reload = (site: ContainerSite) => inside(site, 'nginx', '-s', 'reload');

async function unusedSite(
  site: ContainerSite,
  kind: 'config-unread' | 'default-site',
  path: string,
) {
  const shows = `${inside(site, 'nginx', '-T')} | grep '^# configuration file'`;
  return causeAt(site, { kind, path }, shows, await asDefaultSite(site, path));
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

async function asDefaultSite(site: ContainerSite, file: string) {
  const folder = mountAt(site.container, file)?.Destination ?? file;
  if (folder === file) return moveFix(site, file, DEFAULT_SITE);
  if (folder !== SITES) return moveFix(site, folder, SITES);
  const path = hostPathOf(site.container, file);
  return path
    ? commandFix(site, [commandLine(['mv', '-n', path, `${path}.conf`]), reload(site)])
    : [];
}
