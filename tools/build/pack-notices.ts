/**
 * The third-party list's entries for the packs: the npm packages and CPython's files that simulated nodes load.
 */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { readTar } from '../../src/lib/go-compat/tar-reader.ts';
import { BUILD_NAMES } from '../../src/host/node/releases.ts';
import { listsOfRelease } from '../simulator-builds/packing.ts';
import {
  LIST,
  PYTHON_LIST,
  fileOf,
  isMissing,
  packagesIn,
  type PackedPackage,
} from '../packs/paths.ts';

/** The text files of a pack whose paths match. */
function filesIn(pack: string, wanted: (path: string) => boolean): Map<string, string> {
  const archive = gunzipSync(readFileSync(fileOf(pack)));
  const entries = readTar(archive).filter(({ name }) => wanted(name));
  return new Map(entries.map(({ name, data }) => [name, new TextDecoder().decode(data)]));
}

/** Old packages have a `licenses` array instead of a `license` field. A few have only a license file. */
function licenseOf({ name, version, pack, license }: PackedPackage): string {
  if (license !== undefined) return license;
  if (isMissing(pack)) return 'see its license file';
  const [about] = filesIn(pack, (path) => path === `${name}@${version}/package.json`).values();
  const { licenses } = JSON.parse(about!) as { readonly licenses?: readonly { type: string }[] };
  return licenses?.map(({ type }) => type).join(' OR ') ?? 'see its license file';
}

function cpythonNotice({ version, pack }: PackedPackage): string {
  if (isMissing(pack))
    return `CPython ${version} (PSF-2.0)\n\nThe modules and their license are in packs/${pack}.pack.`;
  const files = filesIn(pack, () => true);
  const modules = [...files.keys()].filter((name) => name !== 'LICENSE');
  return `CPython ${version} (PSF-2.0)\n\n${modules.join('\n')}\n\n${files.get('LICENSE')!.trim()}`;
}

/** Lists the contents of the packs of this and every earlier release, or only of the packs in `only`. */
export function packNotices(only?: readonly string[]): string[] {
  const lists = [
    ...[LIST, PYTHON_LIST].map((file) => readFileSync(file, 'utf8')),
    ...BUILD_NAMES.flatMap(listsOfRelease),
  ];
  const all = lists.flatMap(packagesIn).filter(({ pack }) => only?.includes(pack) ?? true);
  const isPython = ({ name }: PackedPackage) => name === 'cpython';
  const python = new Map(all.filter(isPython).map((each) => [each.pack, each]));
  const npm = new Map(
    all.filter((each) => !isPython(each)).map((each) => [`${each.name} ${each.version}`, each]),
  );
  const lines = [...npm].map(([title, each]) => `${title} (${licenseOf(each)})`).sort();
  const head = `The ${lines.length} npm packages that simulated nodes can install. Each is unchanged, and includes any license file that it was published with.`;
  return [...[...python.values()].map(cpythonNotice), `${head}\n\n${lines.join('\n')}`];
}
