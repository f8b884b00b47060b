/**
 * Lines that must not compile in the page, because a supported browser (tools/build/browsers.ts) can't run them.
 * If one does compile, `lib` or `target` is too new, or a library has pulled in newer types.
 */

export const tooNew = [
  // @ts-expect-error ES2024
  Promise.withResolvers(),
  // @ts-expect-error ES2024
  Object.groupBy([], String),
  // @ts-expect-error ES2024
  Map.groupBy([], String),
  // @ts-expect-error ES2024
  new ArrayBuffer(0).transfer(),
  // @ts-expect-error ES2025
  new Set().union(new Set()),
  // @ts-expect-error ES2025
  [].values().toArray(),
  // @ts-expect-error ES2025
  /(?i:a)/,
  // @ts-expect-error ES2025
  RegExp.escape(''),
  // @ts-expect-error ES2025, which Node's types pull in
  Math.f16round(0),
  // @ts-expect-error ES2026
  Array.fromAsync([]),
  // @ts-expect-error needed by `using`, and pulled in by Node's types
  Symbol.dispose,
  // @ts-expect-error ES2023, but only since Firefox 146
  new WeakSet([Symbol()]),
  // @ts-expect-error no Node
  process,
];
