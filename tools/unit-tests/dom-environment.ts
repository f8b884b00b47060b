/**
 * The Vitest environment of component tests: happy-dom, with a window that lasts as long as its process.
 * In a browser, a timer or a request that outlives its component still has a window. Vitest removes it a moment
 * before it ends a file's process, and a reply that arrived in that moment would fail the run.
 */
import { builtinEnvironments, type Environment } from 'vitest/runtime';

const happyDom = builtinEnvironments['happy-dom'];

const environment: Environment = {
  name: 'lasting-happy-dom',
  viteEnvironment: 'client',
  async setup(global, options) {
    await happyDom.setup(global, options);
    return { teardown() {} };
  },
};

export default environment;
