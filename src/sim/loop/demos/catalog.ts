/** The built-in failure demos. The build compiles them from the Markdown files in `content`. */
import compiled from './compiled.json' with { type: 'json' };
import type { Demo } from './demo.ts';

export const DEMOS = compiled as readonly Demo[];

export const demoNamed = (name: string): Demo | undefined =>
  DEMOS.find((demo) => demo.name === name);

/** The built-in demos, grouped by the heading that they are listed under. */
export const demoGroups = (): (readonly [title: string, demos: readonly Demo[]])[] =>
  [...new Set(DEMOS.map(({ group }) => group))].map((title) => [
    title,
    DEMOS.filter(({ group }) => group === title),
  ]);
