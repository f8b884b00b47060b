/** The tests that a change affects, for `npm run check`. */
import { posix } from 'node:path';
import { testsReaching, unitTests } from './unit-tests.ts';

/** Files that are read instead of imported, and the modules that read them. */
const READERS: readonly (readonly [files: RegExp, reader: string])[] = [
  [/^src\/labs\/content\/.*/, 'src/labs/built-in/lab.test.ts'],
  [/^src\/labs\/courses\/.*/, 'src/bin/course/read-course.test.ts'],
  [/^src\/sim\/loop\/demos\/content\/.*/, 'src/host/inline/demos.test.ts'],
  [/^(src\/guests\/\w+)\/library\/.*/, '$1/texts.json'],
  [/^(src\/guests\/\w+\/packages)\/.*/, '$1/texts.json'],
  [/.*[.]po$/, 'tools/translations/status.ts'],
  [/^(docs\/.*|[^/]*)[.]md$/, 'tools/manual/sources.ts'],
  [/^e2e\/golden\/.*/, 'src/testing/compatibility/golden.ts'],
  [/^e2e\/packages\/.*/, 'tools/packages/examples.test.ts'],
  [/^e2e\/projects\/.*/, 'tools/projects/projects.test.ts'],
  [/^e2e\/recordings\/compose\/.*/, 'tools/compose/config.test.ts'],
  [/^e2e\/recordings\/typed\/.*/, 'tools/clients/typed.test.ts'],
  [/^e2e\/recordings\/load\/.*/, 'tools/conformance/recorded-load.test.ts'],
  [/^e2e\/recordings\/waiting\/.*/, 'tools/conformance/recorded-waiting.test.ts'],
  [/^e2e\/recordings\/overlayfs\/.*/, 'src/docker/engine/files/union-fs.recorded.test.ts'],
  [
    /^e2e\/recordings\/(?!compose|typed|load|waiting|overlayfs).*/,
    'tools/conformance/recordings.ts',
  ],
  [/^e2e\/support\/.*/, 'src/testing/support/options.test.ts'],
  [/^src\/.*[.](tsx?|mjs|css)$/, 'src/tidy.test.ts'],
];

export interface Affected {
  readonly unit: readonly string[];
  readonly browser: readonly string[];
  /** The folders of built-in labs. */
  readonly labs: readonly string[];
  readonly transcripts: readonly string[];
}

export function affectedBy(changed: readonly string[]): Affected {
  const matches = (pattern: RegExp) => [
    ...new Set(changed.flatMap((file) => pattern.exec(file)?.[0] ?? [])),
  ];
  const readers = READERS.flatMap(([pattern, reader]) =>
    matches(pattern).map((file) => file.replace(pattern, reader)),
  );
  const withNewData = matches(/^src\/.*(?=\/testdata\/.*(?<![.]ts)$)/);
  const nextToData = unitTests().filter((test) => withNewData.includes(posix.dirname(test)));
  return {
    unit: testsReaching([...changed, ...readers, ...nextToData]),
    browser: matches(/^e2e\/(?!real\/|pictures\/).*[.]spec[.]ts$/),
    labs: matches(/^src\/labs\/content\/[^/]+\/[^/]+(?=\/)/),
    transcripts: matches(/^e2e\/transcripts\/.*[.]txt$/),
  };
}
