/**
 * Bundles the library sources of the simulated interpreters, such as Python, into `texts.json` files. The
 * sources are kept as ordinary files so that real interpreters and linters can read them. The simulator needs
 * the bundles because it can't read files from disk.
 */
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { replaceFileSync } from '../../src/host/node/write-file.ts';

const GUESTS = join(import.meta.dirname, '../../src/guests');
export const LANGUAGES = {
  python: '.py',
  javascript: '.js',
  go: '.go',
  php: '.php',
  ruby: '.rb',
} as const;
export type Language = keyof typeof LANGUAGES;

/** Returns the sorted paths of a language's library sources, relative to the language's folder. */
export function filesOf(language: Language): readonly string[] {
  const ending = LANGUAGES[language];
  const folders = language === 'php' || language === 'ruby' ? ['library'] : ['library', 'packages'];
  const paths = folders.flatMap((folder) =>
    readdirSync(join(GUESTS, language, folder), { recursive: true, encoding: 'utf8' }).map(
      (each) => `${folder}/${each.replaceAll('\\', '/')}`,
    ),
  );
  // Skip dot files, such as the `._NAME` files that macOS creates and editors' `.#NAME` lock files.
  return paths.filter((path) => path.endsWith(ending) && !path.includes('/.')).sort();
}

export const pathOf = (language: Language, file: string): string => join(GUESTS, language, file);

/** The source as guest programs see it, without the header comment for maintainers. */
function guestText(language: Language, text: string): string {
  if (language === 'go' || language === 'php' || language === 'ruby') return text;
  if (language === 'javascript') return text.replace(/^\/\*\*[^]*?\*\//, '');
  const lines: string[] = [];
  for (const line of text.replace(/^(?:# .*\n)+/, '').split('\n')) {
    const [, number] = /^#@ line (\d+)$/.exec(line) ?? [];
    if (number === undefined) lines.push(line);
    else while (lines.length < Number(number) - 1) lines.push('');
  }
  return lines.join('\n');
}

/**
 * Returns the JSON bundles of a language's library sources. Installable packages get their own bundle, so that
 * pip can list them without loading the interpreter.
 */
function bundlesOf(language: Language): readonly (readonly [path: string, text: string])[] {
  return (['texts.json', 'packages/texts.json'] as const).flatMap((pack, i) => {
    const files = filesOf(language).filter((file) => file.startsWith('packages') === (i === 1));
    const texts = files.map((file) => [
      file,
      guestText(language, readFileSync(pathOf(language, file), 'utf8')),
    ]);
    if (texts.length === 0) return [];
    const text = `${JSON.stringify(Object.fromEntries(texts), null, 2)}\n`;
    return [[pathOf(language, pack), text] as const];
  });
}

/** Rewrites only outdated `texts.json` files, to avoid triggering file watchers and invalidating caches. */
export function writeGuestTexts(): void {
  for (const language of Object.keys(LANGUAGES) as Language[])
    for (const [path, text] of bundlesOf(language))
      if (!existsSync(path) || readFileSync(path, 'utf8') !== text) replaceFileSync(path, text);
}
