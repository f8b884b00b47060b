/** Traefik's static configuration as flags. It comes from only one source: a file, else flags, else variables. */
import { YamlDocuments, YamlError, type YamlNode } from '../../../lib/go-compat/index.ts';
import { SysError, sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';

export const CONFIG_FILES = ['yml', 'yaml', 'toml'].flatMap((type) => [
  `/etc/traefik/traefik.${type}`,
  `/traefik.${type}`,
]);

function flagsIn({ kind, content, value }: YamlNode, path: readonly string[]): string[] {
  if (kind !== 'mapping' || content.length === 0) return [`--${path.join('.')}=${value || 'true'}`];
  return content.flatMap((key, i) =>
    i % 2 === 0 ? flagsIn(content[i + 1]!, [...path, key.value]) : [],
  );
}

/** Returns a file's path if it can't be parsed. */
export function* staticConfig(
  args: readonly string[],
  env: ProcessStart['env'],
): Sys<readonly string[] | string> {
  const named = args.flatMap((arg) => /^--configfile=(.+)/i.exec(arg)?.[1] ?? []);
  for (const path of [...named, ...CONFIG_FILES]) {
    const text = yield* sys.attempt(sys.readText(path));
    if (text instanceof SysError || text.trim() === '') continue;
    try {
      const root = path.endsWith('.toml') ? undefined : new YamlDocuments(text).next();
      return root?.kind === 'mapping' ? flagsIn(root, []) : path;
    } catch (error) {
      if (error instanceof YamlError) return path;
      throw error;
    }
  }
  if (args.length > 0) return args;
  return Object.entries(env).flatMap(([name, value]) =>
    name.startsWith('TRAEFIK_') ? `--${name.split('_').slice(1).join('.')}=${value}` : [],
  );
}
