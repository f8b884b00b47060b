/**
 * Makes the simulator's worker load its code with `import()`. In a worker, Chromium caches the compiled code of
 * dynamic imports, but compiles static imports again on every visit. Chromium writes that cache on the
 * second visit, and uses it from the third. The `allFunctionsCalledOnLoad` hint would cache every function,
 * but it costs the first two visits more than it saves on a later one.
 */
import { normalizePath, type Plugin } from 'vite';

const IMPORT = /^import \{([^}]*)\} from ("[^"]*");$/gm;
/**
 * Code that queues the worker's incoming events until the imports have loaded and the worker has set its event
 * handlers. Without the queue, those events would be lost.
 *
 * It also queues the messages on the ports that those events bring. The nodes then boot in the same task as the
 * imports, so the code that boots them is already compiled when Chromium writes its cache. The reply
 * to the page's first message triggers `onWorkerStart` (host/create.ts).
 */
const HOLD_EVENTS = `const $held = [];
  if (!self.document) self.onmessage = self.onconnect = function hold(event) {
    $held.push([this, event]);
    for (const port of event.ports) port.onmessage = hold;
    if (event.data?.control) self.postMessage?.('started');
  };`;
const PASS_EVENTS = `for (const [target, event] of $held.splice(0)) {
    for (const port of event.ports) port.onmessage = null;
    target.dispatchEvent(event);
  }`;

const isEntry = (id: string | null) => normalizePath(id ?? '').endsWith('/workers/cluster.ts');

export const cachedWorker = (): Plugin => ({
  name: 'drydock-cached-worker',
  apply: 'build',
  renderChunk(code, { facadeModuleId }) {
    if (!isEntry(facadeModuleId)) return undefined;
    const dynamic = code.replace(
      IMPORT,
      (_, names: string, file: string) =>
        `const {${names.replaceAll(' as ', ': ')}} = await import(${file});`,
    );
    if (dynamic === code) this.error("the worker's entry point has no import to rewrite");
    return { code: [HOLD_EVENTS, dynamic, PASS_EVENTS].join('\n'), map: null };
  },
  // Safari runs a worker's entry point again if another script imports it, which discards the worker's nodes.
  generateBundle(_, bundle) {
    const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
    const entry = chunks.find(({ facadeModuleId }) => isEntry(facadeModuleId));
    const importer = entry && chunks.find(({ imports }) => imports.includes(entry.fileName));
    if (importer) this.error(`${importer.fileName} imports the worker's entry point`);
  },
});
