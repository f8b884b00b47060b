/** Extracts the text files of labs from a zip file or a git bundle. */
import { unzipSync } from 'fflate';
// Not labs/texts, which only Vite can load: `npm run labs` imports this file too.
import { INDEX_FILE, isScenarioIndex, LAB_FILE, plainPath } from '../../../labs/markdown.ts';
import { decodeTextFile, isText } from '../../../labs/files/index.ts';
import { publishedPages } from '../../../labs/import/index.ts';
import { readBundle } from './git-bundle.ts';

const FILE_MAX = 4 << 20;
const FILES_MAX = 5000;

export const isPacked = (name: string): boolean => /\.(zip|bundle)$/i.test(name);

/** Throws an error for the user if the archive is invalid. */
export function unpackTexts(name: string, bytes: Uint8Array): Map<string, string> {
  let count = 0;
  const files = name.toLowerCase().endsWith('.zip')
    ? new Map(
        Object.entries(
          unzipSync(bytes, {
            filter: ({ originalSize }) => originalSize <= FILE_MAX && ++count <= FILES_MAX,
          }),
        ),
      )
    : readBundle(bytes);
  // Windows PowerShell's Compress-Archive writes backslashes.
  const texts = [...files].filter(([path, body]) => !/[/\\]$/.test(path) && isText(body));
  return new Map(texts.map(([path, body]) => [plainPath(path), decodeTextFile(body)]));
}

/** The folders that are labs, each with its files; or, where there is none, the published Markdown files. */
export function labFolders(files: ReadonlyMap<string, string>): Map<string, Map<string, string>> {
  const labs = new Map<string, Map<string, string>>();
  for (const [path, text] of files) {
    const folder = path.slice(0, path.lastIndexOf('/') + 1);
    const name = path.slice(folder.length).toLowerCase();
    if (name !== LAB_FILE && !(name === INDEX_FILE && isScenarioIndex(text))) continue;
    const own = [...files].filter(([other]) => other.startsWith(folder));
    labs.set(folder, new Map(own.map(([other, body]) => [other.slice(folder.length), body])));
  }
  if (labs.size > 0) return labs;
  const pages = [...publishedPages(files).files].filter(
    ([path]) => /\.(md|markdown)$/i.test(path) && !/readme/i.test(path),
  );
  return new Map(pages.map(([path, text]) => [path, new Map([[path, text]])]));
}
