/**
 * A module hook that resolves our own relative imports. tsx finds their extensions by trial and error, which takes
 * a quarter of the time that the simulator needs to load from source.
 */
import { existsSync } from 'node:fs';

const found = new Map();

export function resolve(specifier, context, next) {
  if (!specifier.startsWith('.') || !context.parentURL?.endsWith('.ts'))
    return next(specifier, context);
  const base = new URL(specifier, context.parentURL).href.replace(/\/$/, '');
  if (!found.has(base))
    found.set(
      base,
      [`${base}.ts`, `${base}/index.ts`].find((url) => existsSync(new URL(url))),
    );
  const url = found.get(base);
  return url ? { url, format: 'module', shortCircuit: true } : next(specifier, context);
}
