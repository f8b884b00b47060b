/** Placeholder output for the bundlers that aren't simulated: a labeled page and the project's static files. */
import { wordTable, english } from '../../lib/base/index.ts';
import { sha256Hex } from '../../docker/content/index.ts';
import { sys, type Sys } from '../../linux/kernel/index.ts';
import { copyFolder, err, filesBelow, readIfThere, writeText } from './stand-in.ts';

export interface PageTool {
  /** The folder of static files. */
  readonly files: string;
  /** Where the result goes, if no settings say so. */
  readonly output: string;
  readonly scripts: string;
  /** Of its own server while somebody works on the page. */
  readonly port: number;
}

export const PAGE_TOOLS: Readonly<Record<string, PageTool>> = wordTable({
  'vue-cli-service': tool('public', 'dist', 'js/app.', 8080),
  'react-app-rewired': tool('public', 'build', 'static/js/main.', 3000),
  craco: tool('public', 'build', 'static/js/main.', 3000),
  ng: tool('src/assets', 'dist', 'main.', 4200),
  parcel: tool('public', 'dist', 'index.', 1234),
  astro: tool('public', 'dist', '_astro/page.', 4321),
  gatsby: tool('static', 'public', 'app-', 8000),
  next: tool('public', '.next', 'static/chunks/main-', 3000),
  nuxt: tool('public', '.output', 'public/_nuxt/entry.', 3000),
  webpack: tool('public', 'dist', 'main.', 8080),
  rollup: tool('public', 'dist', 'bundle.', 8080),
  esbuild: tool('public', 'dist', 'bundle.', 8080),
});

function tool(files: string, output: string, scripts: string, port: number): PageTool {
  return { files, output, scripts, port };
}

/** Reports that `missing` isn't simulated, and returns a page that says so. */
export function* placeholderPage(name: string, missing: string): Sys<string> {
  const why = english`Drydock doesn't simulate ${missing}, so a placeholder page replaces the output of ${name}.`;
  yield* err(`placeholder: ${why}`);
  yield* sys.notice(name, why);
  return `<!doctype html>
<html><head><meta name="drydock-placeholder" content="${name}"><title>Placeholder</title></head>
<body><h1>Placeholder for your front end</h1><p>${why.replaceAll('<', '&lt;')}</p></body></html>\n`;
}

export function* buildPage(name: string, { files, scripts, ...made }: PageTool): Sys<number> {
  // Angular's application builder writes to a subfolder.
  const isNested = (yield* readIfThere('angular.json'))?.includes(':application"');
  const output = ((yield* outputOf(name)) ?? made.output) + (isNested ? '/browser' : '');
  yield* copyFolder(files, files === 'src/assets' ? `${output}/assets` : output);
  const sources = yield* filesBelow('src', /\.[jt]sx?$|\.vue$|\.svelte$/);
  const script = `${scripts}${sha256Hex(sources.join(' ')).slice(0, 8)}.js`;
  yield* writeText(`${output}/index.html`, yield* placeholderPage(name, 'this bundler'));
  const code = `console.error('${name}: not simulated: its build output');\nglobalThis.process?.exit(125);\n`;
  const server = { next: 'standalone/server.js', nuxt: 'server/index.mjs' }[name];
  for (const file of [script, server]) if (file) yield* writeText(`${output}/${file}`, code);
  return 0;
}

/** Where settings say that the result goes. */
function* outputOf(name: string): Sys<string | undefined> {
  const settings: Readonly<Record<string, readonly [RegExp, RegExp]>> = {
    ng: [/^angular\.json$/, /"outputPath":\s*"([^"]+)"/],
    'vue-cli-service': [/^vue\.config\.js$/, /outputDir:\s*['"]([^'"]+)/],
    webpack: [/^webpack\.config\.\w+$/, /path:.*['"]\.?\/?([\w/-]+)['"]\)/],
  };
  const [file, pattern] = settings[name] ?? [];
  const found = file === undefined ? [] : yield* filesBelow('.', file, 1);
  const text = found[0] === undefined ? undefined : yield* readIfThere(found[0]);
  return text === undefined ? undefined : pattern!.exec(text)?.[1];
}
