/** The package lists and download caches of apt and apk, and the settings that decide whether they are kept. */
import { SysError, sys, type Sys } from '../../linux/kernel/index.ts';
import { readIfThere } from '../builders/stand-in.ts';
import { ALPINE_INDEX_BYTES } from '../sizes/alpine.ts';
import { ALPINE, debianOf } from '../sizes/distributions.ts';
import { writeStub } from '../sizes/table.ts';

export const APT_LISTS = '/var/lib/apt/lists';
const APT_CACHE = '/var/cache/apt';
/** An estimate. Ubuntu's images enable more archives than Debian's. */
const UBUNTU_LIST_BYTES = 50_000_000;
/** The databases and logs of dpkg and debconf, which every installation copies up. */
const DATABASE_BYTES = 950_000;

export function* pathsIn(folder: string): Sys<string[]> {
  const entries = yield* sys.attempt(sys.readdir(folder));
  if (entries instanceof SysError) return [];
  return entries.flatMap(({ name, type }) => (type === 'dir' ? [] : `${folder}/${name}`)).sort();
}

function* removeFiles(folder: string, suffix = ''): Sys<void> {
  for (const path of yield* pathsIn(folder)) if (path.endsWith(suffix)) yield* sys.unlink(path);
}

/** Reads the release's size table, and apt's settings from its files and command line. */
export function* readApt(argv: readonly string[]) {
  const release = (yield* readIfThere('/etc/os-release')) ?? '';
  let text = '';
  for (const path of [...(yield* pathsIn('/etc/apt/apt.conf.d')), '/etc/apt/apt.conf'])
    text += `${(yield* readIfThere(path)) ?? ''}\n`.replace(/^[ \t]*(#|\/\/).*/gm, '');
  text += argv
    .join('\n')
    .replaceAll('--no-install-recommends', 'Install-Recommends=no')
    .replaceAll('--install-recommends', 'Install-Recommends=yes');
  const isOn = (name: string, fallback: boolean) => {
    const value = [...text.matchAll(new RegExp(`${name}[ \t="]+(\\w+)`, 'gi'))].at(-1)?.[1];
    return value === undefined ? fallback : !/^(0|false|no|off)$/i.test(value);
  };
  // The docker-clean hook of the official images.
  const cleansItself = text.includes(`rm -f ${APT_CACHE}/archives/*.deb`);
  return {
    ...debianOf(release),
    ...(/^ID=ubuntu/m.test(release) && { listBytes: UBUNTU_LIST_BYTES }),
    withRecommends: isOn('Install-Recommends', true),
    cleansItself,
    keepsDownloads: isOn('Keep-Downloaded-Packages', argv[0]!.endsWith('apt-get')),
  };
}
export type Apt = ReturnType<typeof readApt> extends Sys<infer Result> ? Result : never;

function* writeBinaryCaches({ cleansItself, cacheBytes }: Apt): Sys<void> {
  if (cleansItself) return;
  for (const name of ['pkgcache', 'srcpkgcache'])
    yield* writeStub(`${APT_CACHE}/${name}.bin`, cacheBytes, cacheBytes * 0.35);
}

/** Lists that are current aren't downloaded again, so a second update adds nothing to a layer. */
export function* keepAptLists(apt: Apt, source: string): Sys<void> {
  const list = `${APT_LISTS}/${source}_main_binary-amd64_Packages.lz4`;
  if (!(yield* sys.exists(list))) yield* writeStub(list, apt.listBytes, apt.listBytes * 0.77);
  yield* sys.writeFile(`${APT_LISTS}/${source}_InRelease`, '', 0o644);
  yield* writeBinaryCaches(apt);
}

/** Writes what an installation leaves behind besides the packages. */
export function* keepAptDownloads(apt: Apt, added: readonly string[]): Sys<void> {
  if (added.length === 0) return;
  yield* writeStub('/var/cache/debconf/templates.dat', DATABASE_BYTES, DATABASE_BYTES / 4);
  yield* writeBinaryCaches(apt);
  if (apt.cleansItself || !apt.keepsDownloads) return;
  for (const name of added) {
    const bytes = apt.table.get(name)?.download;
    if (bytes) yield* writeStub(`${APT_CACHE}/archives/${name}_amd64.deb`, bytes);
  }
}

/** `apt-get clean`. `distclean` also deletes the package lists. */
export function* cleanApt(withLists: boolean): Sys<number> {
  yield* removeFiles(`${APT_CACHE}/archives`, '.deb');
  yield* removeFiles(APT_CACHE, '.bin');
  if (withLists) yield* removeFiles(APT_LISTS);
  return 0;
}

/** apk keeps its indexes unless told not to, and keeps packages only if this directory exists. */
const APK_CACHE = '/etc/apk/cache';

export function* keepApkDownloads(added: readonly string[]): Sys<void> {
  const keepsPackages = yield* sys.exists(APK_CACHE);
  for (const [name, bytes] of Object.entries(ALPINE_INDEX_BYTES)) {
    const path = `${keepsPackages ? APK_CACHE : '/var/cache/apk'}/APKINDEX.${name}.tar.gz`;
    if (!(yield* sys.exists(path))) yield* writeStub(path, bytes);
  }
  for (const name of keepsPackages ? added : []) {
    const bytes = ALPINE.table.get(name)?.download;
    if (bytes) yield* writeStub(`${APK_CACHE}/${name}.apk`, bytes);
  }
}
