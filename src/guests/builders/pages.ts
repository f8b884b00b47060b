/**
 * What bundlers make of a page's sources: its HTML with the names of scripts that stand for the bundled ones,
 * and the files that are taken over as they are.
 */
import { wordTable } from '../../lib/base';
import { sha256Hex } from '../../docker/content';
import type { Sys } from '../../linux/kernel';
import { copyFolder, err, filesBelow, note, readIfThere, writeText } from './stand-in';

export interface PageTool {
  /** Where its HTML lies, and the files to take over. */
  readonly page: string;
  readonly files: string;
  /** Where the result goes, if no settings say so. */
  readonly output: string;
  readonly scripts: string;
  /** Of its own server while somebody works on the page. */
  readonly port: number;
}

export const PAGE_TOOLS: Readonly<Record<string, PageTool>> = wordTable({
  'react-scripts': tool('public/index.html', 'public', 'build', 'static/js/main.', 3000),
  vite: tool('index.html', 'public', 'dist', 'assets/index-', 5173),
  'vue-cli-service': tool('public/index.html', 'public', 'dist', 'js/app.', 8080),
  ng: tool('src/index.html', 'src/assets', 'dist', 'main.', 4200),
  parcel: tool('src/index.html', 'public', 'dist', 'index.', 1234),
  astro: tool('index.html', 'public', 'dist', '_astro/page.', 4321),
  gatsby: tool('index.html', 'static', 'public', 'app-', 8000),
  next: tool('index.html', 'public', '.next', 'static/chunks/main-', 3000),
  nuxt: tool('index.html', 'public', '.output', 'public/_nuxt/entry.', 3000),
  webpack: tool('src/index.html', 'public', 'dist', 'main.', 8080),
  rollup: tool('src/index.html', 'public', 'dist', 'bundle.', 8080),
  esbuild: tool('src/index.html', 'public', 'dist', 'bundle.', 8080),
});

function tool(
  page: string,
  files: string,
  output: string,
  scripts: string,
  port: number,
): PageTool {
  return { page, files, output, scripts, port };
}

const BARE = '<!doctype html>\n<html>\n  <head></head>\n  <body></body>\n</html>\n';

export function* buildPage(name: string, made: PageTool, target?: string): Sys<number> {
  const { page, files, scripts } = made;
  const html = yield* readIfThere(page);
  if (html === undefined && name === 'react-scripts') {
    yield* err('Could not find a required file.\n  Name: index.html\n  Searched in: public');
    return 1;
  }
  const output = target ?? (yield* outputOf(name)) ?? made.output;
  yield* copyFolder(files, files === 'src/assets' ? `${output}/assets` : output);
  const sources = yield* filesBelow('src', /\.[jt]sx?$|\.vue$|\.svelte$/);
  const script = `${scripts}${sha256Hex(sources.join(' ')).slice(0, 8)}.js`;
  const own = /<script type="module"[^>]*src="\/src\/[^"]*"[^>]*><\/script>\s*/g;
  const text = (html ?? BARE)
    .replace(own, '')
    .replace(/%PUBLIC_URL%|<%= BASE_URL %>\/?/g, '')
    .replace('</head>', `<script defer="defer" src="/${script}"></script></head>`);
  yield* writeText(`${output}/index.html`, text);
  const says = JSON.stringify(`not simulated: the build output of ${name}`);
  yield* writeText(`${output}/${script}`, `throw new Error(${says});\n`);
  yield* note(name, `${output}/${script}`);
  return 0;
}

/** Where settings say that the result goes. */
function* outputOf(name: string): Sys<string | undefined> {
  const settings: Readonly<Record<string, readonly [RegExp, RegExp]>> = {
    ng: [/^angular\.json$/, /"outputPath":\s*"([^"]+)"/],
    vite: [/^vite\.config\.\w+$/, /outDir:\s*['"]([^'"]+)/],
    'vue-cli-service': [/^vue\.config\.js$/, /outputDir:\s*['"]([^'"]+)/],
    webpack: [/^webpack\.config\.\w+$/, /path:.*['"]\.?\/?([\w/-]+)['"]\)/],
  };
  const [file, pattern] = settings[name] ?? [];
  const found = file === undefined ? [] : yield* filesBelow('.', file, 1);
  const text = found[0] === undefined ? undefined : yield* readIfThere(found[0]);
  return text === undefined ? undefined : pattern!.exec(text)?.[1];
}
