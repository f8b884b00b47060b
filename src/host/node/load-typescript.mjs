/** Lets the current thread import our TypeScript sources. A worker doesn't inherit that from its parent. */
import Module from 'node:module';
import satisfies from 'semver/functions/satisfies.js';
import { register } from 'tsx/esm/api';
import { load, resolve } from './source-hooks.mjs';

/** Synchronous hooks also see `require`, for which tsx has to compile our files to CommonJS. */
const forImports = (hook) => (name, context, next) =>
  [...context.conditions].includes('import') ? hook(name, context, next) : next(name, context);

register();
// Use the same kind of hooks as tsx does, or its hooks would run before ours. Node 26 deprecates the older kind.
if (satisfies(process.versions.node, '^22.22.3 || ^24.11.1 || >=25.1'))
  Module.registerHooks({ resolve: forImports(resolve), load: forImports(load) });
else Module.register('./source-hooks.mjs', import.meta.url);
