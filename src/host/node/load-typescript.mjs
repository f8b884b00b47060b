/** Lets the current thread import our TypeScript sources. A worker doesn't inherit that from its parent. */
import { registerHooks } from 'node:module';
import { register } from 'tsx/esm/api';
import { load, resolve } from './source-hooks.mjs';

/** Synchronous hooks also see `require`, for which tsx has to compile our files to CommonJS. */
const forImports = (hook) => (name, context, next) =>
  [...context.conditions].includes('import') ? hook(name, context, next) : next(name, context);

register();
registerHooks({ resolve: forImports(resolve), load: forImports(load) });
