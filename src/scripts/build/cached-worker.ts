/**
 * Makes the simulator's worker load its code with `import()`. In a worker, Chromium caches the compiled code of
 * dynamic imports, but compiles static imports again on every visit.
 */
import { normalizePath, type Plugin } from 'vite';

const IMPORT = /^import \{([^}]*)\} from ("[^"]*");$/gm;
/**
 * Code that queues the worker's incoming events until the imports have loaded and the worker has set its event
 * handlers. Without the queue, those events would be lost.
 */
const HOLD_EVENTS =
  'const $held = []; self.onmessage = self.onconnect = (event) => $held.push(event);';
const PASS_EVENTS = 'for (const event of $held.splice(0)) self["on" + event.type](event);';

export const cachedWorker = (): Plugin => ({
  name: 'drydock-cached-worker',
  apply: 'build',
  renderChunk(code, { facadeModuleId }) {
    if (!normalizePath(facadeModuleId ?? '').endsWith('/workers/cluster.ts')) return undefined;
    const dynamic = code.replace(
      IMPORT,
      (_, names: string, file: string) =>
        `const {${names.replaceAll(' as ', ': ')}} = await import(${file});`,
    );
    if (dynamic === code) this.error("the worker's entry point has no import to rewrite");
    return { code: [HOLD_EVENTS, dynamic, PASS_EVENTS].join('\n'), map: null };
  },
});
