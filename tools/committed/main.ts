/** `npm run gen`: writes generated files that are committed. The first argument names the generator. */
import { exitOnHelp, parseCommandLine } from '../usage.ts';
import { staleMessages, writeStale, type Files } from './generator.ts';

interface Generator {
  readonly description: string;
  /** The operands in the usage line, if the script takes any. */
  readonly operands?: string;
  /** Imports its module on demand, because some modules load the whole simulator. */
  readonly generate: (operands: readonly string[]) => Promise<Files>;
}

const GENERATORS: Readonly<Record<string, Generator>> = {
  limits: {
    description: 'Update docs/reference/not-simulated.md and the list that `chaos limits` prints.',
    generate: async () => (await import('./limits.ts')).limitsFiles(),
  },
  support: {
    description: 'Update docs/reference/support.md from the option tests in e2e/support.',
    generate: async () => (await import('./support.ts')).supportFiles(),
  },
  'engine-api': {
    description: 'Update docs/reference/engine-api.md from the API routers.',
    generate: async () => (await import('./engine-api.ts')).engineApiFiles(),
  },
  tables: {
    description: "Update the manual's tables of chaos commands and of real mode's options.",
    generate: async () => (await import('./tables.ts')).tablesFiles(),
  },
  'pip-names': {
    description: 'Update the list of bundled Python packages and their programs (own.json).',
    generate: async () => (await import('./pip-names.ts')).pipNamesFiles(),
  },
  'package-sizes': {
    description: "Update package sizes and dependencies from Debian's index. Needs Debian's apt.",
    generate: async () => (await import('./package-sizes.ts')).packageSizesFiles(),
  },
  names: {
    description: "Update the names that real runtimes have. Needs micromamba and Debian's apt.",
    operands: '[node|python|php|go|postgres...]',
    generate: async (names) => (await import('./names/lists.ts')).namesFiles(names),
  },
  counts: {
    description: "Update the README's counts of built-in labs.",
    generate: async () => (await import('./counts.ts')).countsFiles(),
  },
  rehearsals: {
    description: 'Play built-in labs (all by default), and update what their commands do.',
    operands: '[LAB...]',
    generate: async (ids) => (await import('./rehearsals.ts')).rehearsalFiles(ids),
  },
  stills: {
    description:
      'Play demos (all by default), and update the stills of the gallery and the first page.',
    operands: '[DEMO...]',
    generate: async (names) => ({
      ...(await import('./stills.ts')).stillsFiles(names),
      ...(names.length === 0 && (await (await import('./opening-still.ts')).openingFiles())),
    }),
  },
};

const [name = '', ...args] = process.argv.slice(2);
if (!Object.hasOwn(GENERATORS, name)) {
  const list = Object.entries(GENERATORS).map(
    ([each, { description }]) => `  ${each.padEnd(15)}${description}`,
  );
  const usage = ['Usage:  npm run gen -- NAME [--check]', '', 'Names:', ...list].join('\n');
  exitOnHelp(usage);
  console.error(usage);
  process.exit(2);
}
const { description, operands, generate } = GENERATORS[name]!;

const USAGE = `Usage:  npm run gen -- ${name} [--check]${operands ? ` ${operands}` : ''}

${description}

Options:
  --check   Write nothing, and fail if a file is out of date`;

const { values, positionals } = parseCommandLine(USAGE, {
  args,
  options: { check: { type: 'boolean' } },
  allowPositionals: operands !== undefined,
});

const files = await generate(positionals).catch((error: unknown) => {
  console.error(error instanceof Error ? error.message : error);
  return process.exit(1);
});
const problems = values.check ? staleMessages(name, files) : [];
if (problems.length > 0) {
  console.error(problems.join('\n'));
  process.exit(1);
}
writeStale(files);
