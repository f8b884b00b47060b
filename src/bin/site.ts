/**
 * `drydock site`: writes the page as static files for an existing web server, or as a single file that needs
 * none.
 */
import { cpSync, existsSync, readFileSync, readdirSync, rmSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { PAGE } from './page';

const SINGLE = fileURLToPath(new URL('../../programs/single/index.html', import.meta.url));
const USAGE = `usage: drydock site FOLDER           the page for any web server, below any path
       drydock site --single FILE    the whole page in one HTML file, which needs no server`;

export function writeSite(args: readonly string[]): void {
  try {
    const { values, positionals } = parseArgs({
      args: [...args],
      options: { single: { type: 'string' }, help: { type: 'boolean', short: 'h' } },
      allowPositionals: true,
    });
    const [folder] = positionals;
    if (values.help) console.log(USAGE);
    else if (values.single !== undefined && folder === undefined) writeFile(values.single);
    else if (folder !== undefined && positionals.length === 1 && values.single === undefined)
      writeFolder(folder);
    else throw new Error('one FOLDER, or --single and one FILE');
  } catch (error) {
    console.error(`${error instanceof Error ? error.message : String(error)}\n\n${USAGE}`);
    process.exitCode = 2;
  }
}

function writeFile(path: string): void {
  const isFolder = statSync(path, { throwIfNoEntry: false })?.isDirectory();
  const file = resolve(isFolder ? join(path, 'drydock.html') : path);
  cpSync(SINGLE, file);
  console.log(`${file}: ${megabytes(statSync(file).size)}. Any browser opens it.`);
}

function writeFolder(path: string): void {
  const folder = resolve(path);
  clear(folder);
  const isPublic = (source: string) => !source.includes('.vite', PAGE.length);
  cpSync(PAGE, folder, { recursive: true, filter: isPublic });
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) =>
    entry.isFile(),
  );
  const sizes = files.map((file) => statSync(join(file.parentPath, file.name)).size);
  const size = megabytes(sizes.reduce((sum, each) => sum + each, 0));
  console.log(`${folder}: ${files.length} files, ${size}. Any web server can serve them.`);
}

/** Removes an earlier page, including files that the new one no longer has. Unrelated files are kept. */
function clear(folder: string): void {
  if (!existsSync(folder) || readdirSync(folder).length === 0) return;
  const page = join(folder, 'index.html');
  const isOurs = existsSync(page) && readFileSync(page, 'utf8').includes('<title>Drydock</title>');
  if (!isOurs) throw new Error(`${folder} holds something else than a page of Drydock`);
  for (const part of ['assets', 'machines', 'packs'])
    rmSync(join(folder, part), { recursive: true, force: true });
}

const megabytes = (bytes: number) => `${(bytes / 1_000_000).toFixed(1)} MB`;
