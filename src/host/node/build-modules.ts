/**
 * Module hooks that load an earlier simulator build's scripts from `releases/`, as if they were among the
 * page's files.
 */
import { registerHooks } from 'node:module';
import { PAGE } from './page-folder.ts';

const FOLDER = new URL('machines/', PAGE).href;

/** Installs the hooks on this thread, if its entry file belongs to such a build. */
export async function loadFromArchives(entry: string): Promise<void> {
  if (!entry.startsWith(FOLDER)) return;
  const { releasedFile } = await import('./releases.ts');
  registerHooks({
    resolve(specifier, context, next) {
      const url = URL.parse(specifier, context.parentURL)?.href;
      return url?.startsWith(FOLDER) ? { url, shortCircuit: true } : next(specifier, context);
    },
    load(url, context, next) {
      const source = url.startsWith(FOLDER) && releasedFile(url.slice(PAGE.href.length));
      return source ? { format: 'module', source, shortCircuit: true } : next(url, context);
    },
  });
}
