/**
 * The errors of apt, apk and yum for archived releases and removed packages (api/retired.ts).
 *
 * Known differences: an archive is recognized by its subdomain or path. With a source for another release, a
 * PPA, MySQL or Java, every package exists. CentOS works once no repository uses a mirror list.
 */
import {
  ARCHIVED_RELEASES,
  REMOVED_PACKAGES,
  REMOVED_PROGRAMS,
  isAfterClusterDate,
  rejection,
} from '../../api/index.ts';
import { english } from '../../lib/base/index.ts';
import { sys, type Sys } from '../../linux/kernel/index.ts';
import { readIfThere } from '../builders/stand-in.ts';
import { pathsIn } from './package-caches.ts';

interface Source {
  readonly url: string;
  readonly suite: string;
}

const ARCHIVES = {
  debian: /\/\/(archive|snapshot)\.|\/debian-archive\b/,
  ubuntu: /\/\/(old-releases|snapshot)\.|\/(ubuntu-)?old-?(releases|ubuntu)\b/,
};

/** Clusters on earlier engines keep their earlier date. */
function* isCurrent(): Sys<boolean> {
  return (yield* sys.service({ action: 'show' })).isCurrent === true;
}

function* releaseField(name: string): Sys<string> {
  const text = (yield* readIfThere('/etc/os-release')) ?? '';
  return new RegExp(`^${name}="?([^"\\n]*)`, 'm').exec(text)?.[1] ?? '';
}

/** Reads one-line entries and deb822 stanzas. */
function sourcesIn(text: string): Source[] {
  const lines = [...text.matchAll(/^\s*deb(?:-src)?\s+(?:\[.*?\]\s*)?(\S+)\s+(\S+)/gm)];
  const stanzas = text.split(/\n\s*\n/).flatMap((stanza) => {
    const field = (name: string) =>
      new RegExp(`^${name}:(.*)`, 'im').exec(stanza)?.[1]!.match(/\S+/g) ?? [];
    if (field('Enabled')[0] === 'no') return [];
    return field('URIs').flatMap((url) => field('Suites').map((suite) => ({ url, suite })));
  });
  return [...lines.map(([, url = '', suite = '']) => ({ url, suite })), ...stanzas];
}

function* aptSources(): Sys<Source[]> {
  const paths = (yield* pathsIn('/etc/apt/sources.list.d')).filter((path) =>
    /\.(list|sources)$/.test(path),
  );
  const sources: Source[] = [];
  for (const path of ['/etc/apt/sources.list', ...paths])
    sources.push(...sourcesIn((yield* readIfThere(path)) ?? ''));
  return sources.map(({ url, suite }) => ({ url: url.replace(/\/+$/, ''), suite }));
}

/** Whether a source is a mirror of the distribution, instead of a vendor's repository. */
const isOfficial = ({ url }: Source, id: string) =>
  new RegExp(`^\\w+://([^/]*\\.${id}\\.[^/]*(/|$)|[^/]*mirror[^/]*/(.*/)?${id})`).test(url);

function* missingSources() {
  const id = yield* releaseField('ID');
  if (id !== 'debian' && id !== 'ubuntu') return [];
  const old = (yield* aptSources()).flatMap((source) => {
    const row = ARCHIVED_RELEASES.find((each) => each.id === id && each.suites.test(source.suite));
    return row && isOfficial(source, id)
      ? { ...source, row, isArchive: ARCHIVES[id].test(source.url) }
      : [];
  });
  if (old.length === 0 || !(yield* isCurrent())) return [];
  if (old.some(({ row, isArchive }) => isArchive && row.isExpired))
    yield* sys.notice(
      'apt',
      english`The signing keys of this release have expired, but Drydock doesn't check signatures.`,
    );
  const missing = old.filter(({ suite, row, isArchive }) => !isArchive || row.lost?.test(suite));
  const later = missing.find(({ row }) => isAfterClusterDate(row));
  if (later)
    yield* sys.notice(
      'apt',
      english`Support for ${later.suite} ended after this cluster's date, so real installations may fail. Use ${later.row.replacement} instead.`,
    );
  return missing.filter(({ row }) => !isAfterClusterDate(row));
}

/** Returns true after reporting the sources that `apt-get update` doesn't find. */
export function* reportArchivedSources(isQuiet: boolean): Sys<boolean> {
  const missing = yield* missingSources();
  const [first] = missing;
  if (!first) return false;
  const why = first.isArchive ? 'suite-lost' : 'release-archived';
  yield* sys.evidence(rejection(why, first.suite, first.row.replacement));
  const progress = [
    ...missing.map(({ url, suite }, i) => `Ign:${i + 1} ${url} ${suite} InRelease\n`),
    ...missing.map(
      ({ url, suite }, i) =>
        `Err:${missing.length + i + 1} ${url} ${suite} Release\n  404  Not Found\n`,
    ),
  ];
  if (!isQuiet) yield* sys.write(1, `${progress.join('')}Reading package lists...\n`);
  // Before Debian 10 and Ubuntu 17.10, apt only warned, and then failed to fetch the index.
  const version = Number(yield* releaseField('VERSION_ID'));
  const isOld = version < (first.row.id === 'debian' ? 10 : 17.1);
  const errors = missing.map(
    ({ url, suite }) =>
      `${isOld ? 'W' : 'E'}: The repository '${url} ${suite} Release' does not have a Release file.`,
  );
  if (isOld)
    errors.push(
      ...missing.map(
        ({ url, suite }) =>
          `E: Failed to fetch ${url}/dists/${suite}/main/binary-amd64/Packages  404  Not Found`,
      ),
      'E: Some index files failed to download. They have been ignored, or old ones used instead.',
    );
  yield* sys.write(2, `${errors.join('\n')}\n`);
  return true;
}

const notAvailable = (
  name: string,
) => `Package ${name} is not available, but is referred to by another package.
This may mean that the package is missing, has been obsoleted, or
is only available from another source

`;

export const noSuchPackages = (names: readonly string[]): string =>
  `ERROR: unable to select packages:\n${names
    .map((name) => `  ${name} (no such package):\n    required by: world[${name}]\n`)
    .join('')}`;

export function* isRemovedProgram(name: string): Sys<boolean> {
  const row = REMOVED_PROGRAMS.find(({ names }) => names.test(name));
  if (!row?.releases.test(yield* releaseField('VERSION_CODENAME'))) return false;
  return yield* isCurrent();
}

/** Returns true after reporting the packages that the image's release no longer has. */
export function* reportRemovedPackages(names: readonly string[]): Sys<boolean> {
  const id = yield* releaseField('ID');
  const code =
    id === 'alpine'
      ? id + (yield* releaseField('VERSION_ID'))
      : yield* releaseField('VERSION_CODENAME');
  const removed = names.flatMap((name) => {
    const row = REMOVED_PACKAGES.find((each) => each.releases.test(code) && each.names.test(name));
    return row ? { name, row } : [];
  });
  const [first] = removed;
  if (!first || !(yield* isCurrent())) return false;
  // A vendor's repository has only its own software, which is rarely more than a database or Java.
  const mayHave = (source: Source) =>
    isOfficial(source, id) ? !source.suite.startsWith(code) : /mysql|jdk|ppa/.test(source.url);
  if ((yield* aptSources()).some(mayHave)) return false;
  yield* sys.evidence(
    rejection(
      'package-removed',
      first.name,
      first.name.replace(first.row.names, first.row.replacement),
    ),
  );
  if (id === 'alpine') {
    yield* sys.write(2, noSuchPackages(removed.map(({ name }) => name)));
    return true;
  }
  for (const { name, row } of removed) if (!row.isUnknown) yield* sys.write(1, notAvailable(name));
  for (const { name, row } of removed)
    yield* sys.write(
      2,
      row.isUnknown
        ? `E: Unable to locate package ${name}\n`
        : `E: Package '${name}' has no installation candidate\n`,
    );
  return true;
}

/** Returns true after reporting that the mirror list of CentOS is gone. */
export function* reportArchivedRepos(): Sys<boolean> {
  const id = yield* releaseField('ID');
  const version = yield* releaseField('VERSION_ID');
  const row = ARCHIVED_RELEASES.find((each) => each.id === id && each.suites.test(version));
  if (!row || !(yield* isCurrent())) return false;
  let text = '';
  for (const path of yield* pathsIn('/etc/yum.repos.d'))
    if (path.endsWith('.repo')) text += `${yield* sys.readText(path)}\n`;
  if (
    !text
      .split(/^(?=\[)/m)
      .some((repo) => /^mirrorlist=/m.test(repo) && !/^(baseurl=|enabled=0)/m.test(repo))
  )
    return false;
  yield* sys.evidence(rejection('release-archived', `CentOS ${version}`, row.replacement));
  yield* sys.write(
    2,
    version.startsWith('8')
      ? "Error: Failed to download metadata for repo 'appstream': Cannot prepare internal mirrorlist: Curl error (6): Couldn't resolve host name\n"
      : `Cannot find a valid baseurl for repo: base/${version}/x86_64\n`,
  );
  return true;
}
