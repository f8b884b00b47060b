/** The manual's page of benchmarks, from the results in `figures.json`. */
import { readFileSync } from 'node:fs';
import { FIGURES, type FigureName } from '../bench/figures.ts';
import { generatedPage, pathOf, type Files } from './generator.ts';

export type Results = Partial<Record<FigureName, { value: string; machine: string }>>;

const RESULTS = 'tools/committed/figures.json';
export const FIGURE_NAMES = Object.keys(FIGURES) as FigureName[];

const HEAD = `# Benchmarks

Each result comes from a benchmark, which you can run in a checkout of Drydock. The page is
measured in headless Chromium, and the rest in Node.js. A result with a range in parentheses is a
median. Times vary with the computer and its load.

For accuracy, and for the size of a real-mode server, see [Evidence](evidence.md).
`;

export const readResults = () => JSON.parse(readFileSync(pathOf(RESULTS), 'utf8')) as Results;

/** Renders one table for each machine, because results from different machines aren't comparable. */
function figuresPage(results: Results): string {
  const captionOf = (name: FigureName) =>
    results[name] ? `Measured on ${results[name].machine}:` : 'Not measured yet:';
  const tables = [...new Set(FIGURE_NAMES.map(captionOf))].map((caption) => {
    const rows = FIGURE_NAMES.filter((name) => captionOf(name) === caption).map((name) => {
      const { what, benchmark } = FIGURES[name];
      return `| ${what} | ${results[name]?.value ?? ''} | \`npm run bench -- ${benchmark}\` |\n`;
    });
    return `${caption}\n\n| Measurement | Result | Command |\n|---|---|---|\n${rows.join('')}`;
  });
  return [HEAD, ...tables].join('\n');
}

export function figuresFiles(results: Results): Files {
  // Sort the results as on the page, and drop those of figures that no longer exist.
  const listed = Object.fromEntries(FIGURE_NAMES.map((name) => [name, results[name]]));
  return {
    [RESULTS]: `${JSON.stringify(listed, null, 2)}\n`,
    'docs/benchmarks.md': generatedPage('gen:figures', figuresPage(results)),
  };
}
