/** Lets the current thread import our TypeScript sources. A worker doesn't inherit that from its parent. */
import Module from 'node:module';
import { register } from 'tsx/esm/api';
import { load, resolve } from './source-hooks.mjs';

/** Synchronous hooks also see `require`, for which tsx has to compile our files to CommonJS. */
const forImports = (hook) => (name, context, next) =>
  [...context.conditions].includes('import') ? hook(name, context, next) : next(name, context);

register();
// Node 26 deprecates `register`. Node 20 lacks its successor, which has bugs in early releases of 22 and 24.
if (parseInt(process.versions.node, 10) >= 26)
  Module.registerHooks({ resolve: forImports(resolve), load: forImports(load) });
else Module.register('./source-hooks.mjs', import.meta.url);
