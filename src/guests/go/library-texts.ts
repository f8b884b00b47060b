/** The library's packages and those of other modules, as they are packed. */
import MODULES from './packages/texts.json' with { type: 'json' };
import type { PackageText } from './program.ts';
import TEXTS from './texts.json' with { type: 'json' };

const FILES: Readonly<Record<string, string>> = { ...TEXTS, ...MODULES };
const GOROOT = '/usr/local/go/src';
const GOPATH = '/go/pkg/mod';
/** The library is written for this version of the language. */
const VERSION = 26;

const folderOf = (file: string) => file.slice(file.indexOf('/') + 1, file.lastIndexOf('/'));
const PACKAGES: ReadonlyMap<string, readonly string[]> = (() => {
  const found = new Map<string, string[]>();
  for (const file of Object.keys(FILES)) {
    const path = folderOf(file);
    found.set(path, [...(found.get(path) ?? []), file]);
  }
  return found;
})();

/** Whether it is of a module of others: its path begins with a host's name. */
export const isOfModule = (path: string): boolean => path.split('/')[0]!.includes('.');

export const isLibraryFile = (path: string): boolean =>
  path.startsWith(GOROOT) || path.startsWith(GOPATH);

export function libraryPackage(path: string): PackageText | undefined {
  const root = isOfModule(path) ? GOPATH : GOROOT;
  const files = PACKAGES.get(path)?.map((file) => {
    const place = `${root}/${file.slice(file.indexOf('/') + 1)}`;
    return { name: place, path: place, text: FILES[file]! };
  });
  return files && { path, isLibrary: true, version: VERSION, files };
}
