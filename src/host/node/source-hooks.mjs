/**
 * Module hooks that load our own TypeScript files, and leave everything else to tsx. tsx finds extensions by trial
 * and error, and it renames every closure when the closure is created, which slows the simulator down by a quarter.
 * Sucrase only removes the types and keeps every line in place, so stack traces need no source maps.
 */
import { createHash, randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';

const ROOT = new URL('../../../', import.meta.url).href;
/** `npm ci` empties this folder, so its files never come from another version of Sucrase. */
const CACHE = new URL('node_modules/.cache/without-types/', ROOT);
const OPTIONS = { transforms: ['typescript'], disableESTransforms: true, keepUnusedImports: true };

const require = createRequire(import.meta.url);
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

export function load(url, context, next) {
  if (!url.startsWith(ROOT) || !url.endsWith('.ts')) return next(url, context);
  return { format: 'module', source: withoutTypes(url), shortCircuit: true };
}

function withoutTypes(url) {
  const source = readFileSync(new URL(url), 'utf8');
  const cached = new URL(createHash('sha256').update(source).digest('hex'), CACHE);
  if (existsSync(cached)) return readFileSync(cached, 'utf8');
  const { code } = require('sucrase').transform(source, { ...OPTIONS, filePath: url });
  try {
    // Write to a temporary file first, so that other threads never read a partly written cache file.
    const draft = new URL(randomUUID(), CACHE);
    mkdirSync(CACHE, { recursive: true });
    writeFileSync(draft, code);
    renameSync(draft, cached);
  } catch {
    // A read-only checkout works without the cache.
  }
  return code;
}
