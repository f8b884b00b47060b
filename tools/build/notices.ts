/**
 * Writes NOTICE and the licenses of everything in a build to one file next to it. Packages are identified from
 * the modules and files that were actually bundled, including those of workers.
 */
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Plugin, Rolldown } from 'vite';

/** The name of the license file in the built page's folder. */
export const NOTICES = 'notices.txt';
const LICENCE = /^(licen[cs]e|copying|notice|ofl)/i;
const RULE = '-'.repeat(80);

export interface Notices {
  /** The plugin that writes the license file. */
  readonly write: () => Plugin;
  /** The plugin that records which packages a nested build (such as a worker's) bundles, for the license file. */
  readonly collect: () => Plugin;
}

/** `others` returns the entries for the third-party files that the build ships without bundling them. */
export function notices(others: () => readonly string[] = () => []): Notices {
  const folders = new Set<string>();
  const take = (file: string) => {
    const folder = packageOf(file);
    if (folder !== undefined) folders.add(folder);
  };
  const takeAll = (bundle: Rolldown.OutputBundle) => {
    for (const built of Object.values(bundle)) {
      const files = built.type === 'chunk' ? built.moduleIds : built.originalFileNames;
      for (const file of files) take(file);
    }
  };
  return {
    collect: () => ({
      name: 'drydock-collect-notices',
      apply: 'build',
      generateBundle: (_options, bundle) => takeAll(bundle),
    }),
    write: () => ({
      name: 'drydock-write-notices',
      apply: 'build',
      generateBundle(_options, bundle) {
        takeAll(bundle);
        const source = noticesOf([...folders], others());
        this.emitFile({ type: 'asset', fileName: NOTICES, source });
      },
    }),
  };
}

/** Folder of the package that a module belongs to; undefined for the project's own modules. */
function packageOf(module: string): string | undefined {
  const path = module.replace(/^\0/, '').replace(/[?].*/, '');
  const found = /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(path.replaceAll('\\', '/'))?.[0];
  return found === undefined ? undefined : resolve(found);
}

interface About {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
}

function noticesOf(folders: readonly string[], others: readonly string[]): string {
  const parts = folders.flatMap((folder) => {
    if (!existsSync(join(folder, 'package.json'))) return [];
    const about = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as About;
    const { name, version, license = '' } = about;
    const texts = readdirSync(folder)
      .filter((file) => LICENCE.test(file))
      .map((file) => readFileSync(join(folder, file), 'utf8').trim());
    if (texts.length === 0 && license === '') throw new Error(`${name} has no license file`);
    return [`${name} ${version} (${license})\n\n${texts.join('\n\n')}`.trim()];
  });
  const own = (file: string) => readFileSync(join(import.meta.dirname, '../..', file), 'utf8');
  const head =
    'Drydock is licensed under the Apache License 2.0, which is included at the end. It contains these packages:';
  const all = [...parts.toSorted(), ...others, `Drydock\n\n${own('LICENSE').trim()}`];
  return [own('NOTICE').trim(), head, ...all].join(`\n\n${RULE}\n`) + '\n';
}
