/**
 * The split of the workers' build into startup code and deferred code. A comment after an import selects it:
 *
 * - `// deferred` moves the imported code to the deferred chunk. Use the names only inside functions.
 * - `// precomputed` replaces the imported constants with their values, which must be JSON data.
 *
 * See docs/develop/internals.md#startup.
 */
import { globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { build, normalizePath, transformWithOxc, type Plugin, type Rolldown } from 'vite';

const SOURCE = join(import.meta.dirname, '../../src');
const GROUPS = ['lib', 'api', 'linux', 'cluster', 'docker', 'guests', 'sim'];
const MARKED = /^import \{([^}]*)\} from '([^']*)'; \/\/ (deferred|precomputed)$/gm;
const MARK = /; \/\/ (?:deferred|precomputed)$/m;

const STARTUP = {
  name: 'startup',
  tags: ['$initial' as const],
  test: (id: string) => !/workers[\\/]\w+\.ts$/.test(id),
};
const DEFERRED_ROOT = /[\\/]sim[\\/]node[\\/]deferred-code\.ts$/;
/** Includes the modules that on-demand parts use too, which would otherwise become many small files. */
const DEFERRED = { name: 'deferred-code', test: DEFERRED_ROOT };

const quotedPath = (...parts: string[]) => JSON.stringify(normalizePath(join(...parts)));

/**
 * The marked imports of a file, one for each imported value. `from` is an absolute path or a package, in quotes.
 */
function markedIn(file: string, text: string) {
  return [...text.matchAll(MARKED)].flatMap(([, names, path, mark]) =>
    names!
      .split(',')
      .map((name) => name.trim())
      .filter((name) => name !== '' && !name.startsWith('type '))
      .map((specifier) => {
        const [name = '', local = name] = specifier.split(' as ');
        const from = quotedPath(path!.startsWith('.') ? dirname(file) : '', path!);
        return { name, local, mark, from };
      }),
  );
}

type Marked = ReturnType<typeof markedIn>[number];

function allMarked(): Marked[] {
  return GROUPS.flatMap((group) =>
    globSync(`${group}/**/*.ts`, { cwd: SOURCE })
      .map((file) => normalizePath(join(SOURCE, file)))
      .sort()
      .flatMap((file) => markedIn(file, readFileSync(file, 'utf8'))),
  );
}

/** The source of a module whose export `code` is an array of the imported values. */
const moduleOf = (imports: readonly Marked[]) =>
  imports.map(({ name, from }, i) => `import { ${name} as value${i} } from ${from};\n`).join('') +
  `export const code = [${imports.map((_, i) => `value${i}`).join()}];`;

async function evaluate(imports: readonly Marked[]): Promise<readonly unknown[]> {
  const entry = '\0precomputed';
  const provide: Plugin = {
    name: 'drydock-precomputed',
    resolveId: { filter: { id: /^precomputed$/ }, handler: () => entry },
    load: { filter: { id: /precomputed$/ }, handler: () => moduleOf(imports) },
  };
  const result = await build({
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    plugins: [provide],
    ssr: { noExternal: true },
    build: { ssr: true, write: false, rolldownOptions: { input: 'precomputed' } },
  });
  const [{ output }] = [result].flat() as [Rolldown.RolldownOutput];
  const url = `data:text/javascript;base64,${Buffer.from(output[0].code).toString('base64')}`;
  return ((await import(url)) as { readonly code: readonly unknown[] }).code;
}

/** Whether this syntax tree reads deferred code as soon as its module is evaluated. */
function usesOnLoad(node: unknown): boolean {
  if (typeof node !== 'object' || node === null) return false;
  const {
    type = '',
    name,
    static: isStatic,
  } = node as { type?: string; name?: string; static?: boolean };
  if (type.includes('Function') || (type === 'PropertyDefinition' && !isStatic)) return false;
  return name === '$deferred' || Object.values(node).some(usesOnLoad);
}

export function deferredImports(): Plugin {
  let isSimulator = false;
  let deferred: Marked[] = [];
  let precomputed: Marked[] = [];
  let values: readonly unknown[] = [];
  const indexIn = (list: readonly Marked[], { name, from }: Marked) =>
    list.findIndex((each) => each.name === name && each.from === from);
  return {
    name: 'drydock-deferred-imports',
    apply: 'build',
    enforce: 'pre',
    async buildStart({ input }) {
      // Split only the simulator's worker. Other workers share modules with it, but can't load deferred code.
      isSimulator = Object.values(input).some((file) => /workers[\\/]cluster\.ts$/.test(file));
      if (!isSimulator) return;
      const all = allMarked();
      deferred = all.filter(({ mark }) => mark === 'deferred');
      precomputed = all.filter(({ mark }) => mark === 'precomputed');
      values = await evaluate(precomputed);
    },
    // Bundle the startup code and the deferred code into one file each. Keep the entry point separate, so that
    // no lazy chunk has to import it.
    outputOptions: (options) => ({ ...options, codeSplitting: { groups: [STARTUP, DEFERRED] } }),
    load: { filter: { id: DEFERRED_ROOT }, handler: () => moduleOf(deferred) },
    transform: {
      filter: { id: /\.ts$/, code: MARK },
      async handler(text, file) {
        if (!isSimulator) return undefined;
        const define: Record<string, string> = {};
        let constants = '';
        for (const each of markedIn(file, text)) {
          const at = indexIn(each.mark === 'deferred' ? deferred : precomputed, each);
          if (at < 0) this.error(`only ${GROUPS.join(', ')} can have ${each.mark} imports`);
          if (each.mark === 'deferred') define[each.local] = `$deferred.code[${at}]`;
          else constants += `const ${each.local} = ${JSON.stringify(values[at])};`;
        }
        const rest = text.replace(MARKED, '');
        if (MARK.test(rest)) this.error('only named imports can be marked');
        const { code, map = null } = await transformWithOxc(constants + rest, file, { define });
        if (usesOnLoad(this.parse(code)))
          this.error('a deferred import is used outside a function');
        const base = quotedPath(SOURCE, 'lib/base/deferred.ts');
        return { code: `${code}\nimport { deferred as $deferred } from ${base};`, map };
      },
    },
  };
}
