/**
 * The Python, JavaScript, Go, PHP and Ruby that guests run, their libraries and packages, are files that
 * interpreters and linters can read. The page, workers and tests get them as one file a language,
 * which this writes:
 *   npm run pack
 */
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const GUESTS = new URL('../guests/', import.meta.url).pathname;
export const LANGUAGES = {
  python: '.py',
  javascript: '.js',
  go: '.go',
  php: '.php',
  ruby: '.rb',
} as const;
export type Language = keyof typeof LANGUAGES;

/** Paths below the language's folder, in order. */
export function filesOf(language: Language): readonly string[] {
  const ending = LANGUAGES[language];
  const folders = language === 'php' || language === 'ruby' ? ['library'] : ['library', 'packages'];
  const paths = folders.flatMap((folder) =>
    readdirSync(join(GUESTS, language, folder), { recursive: true }).map((each) =>
      join(folder, String(each)),
    ),
  );
  return paths.filter((path) => path.endsWith(ending)).sort();
}

export const pathOf = (language: Language, file: string): string => join(GUESTS, language, file);

/** As programs see it: without what it says to us at its top. */
function guestText(language: Language, text: string): string {
  if (language === 'go' || language === 'php' || language === 'ruby') return text;
  if (language === 'javascript') return text.replace(/^\/\*\*[^]*?\*\//, '');
  const lines: string[] = [];
  for (const line of text.replace(/^(?:# .*\n)+/, '').split('\n')) {
    const [, stands] = /^#@ line (\d+)$/.exec(line) ?? [];
    if (stands === undefined) lines.push(line);
    else while (lines.length < Number(stands) - 1) lines.push('');
  }
  return lines.join('\n');
}

/** Files that hold the texts of a language, with what they have to hold. Packages are told of before any program runs. */
export function packsOf(language: Language): readonly (readonly [path: string, text: string])[] {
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

if (process.argv[1] === new URL(import.meta.url).pathname)
  for (const language of Object.keys(LANGUAGES) as Language[])
    for (const [path, text] of packsOf(language)) writeFileSync(path, text);
