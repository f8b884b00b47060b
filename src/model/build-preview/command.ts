/** The command that a preview runs: the one that last built the Dockerfile, or a plain `docker build`. */
import type { Evidence } from '../../api/index.ts';
import { baseOf, dirOf } from '../../lib/go-compat/index.ts';
import { shortTag } from '../cluster/names.ts';
import { commandLine, inFolder } from '../why/recreate.ts';
import { resolvePath } from '../why/settings.ts';

export interface BuildCommand {
  readonly text: string;
  readonly context: string;
  /** Picks the build, if the command starts several. */
  readonly tag?: string | undefined;
}

/** Flags that say nothing about the next build. */
const ONE_OFF = /^--(no-cache|push|pull|check|quiet)(=|$)|^-q$/;

export function commandFor(path: string, evidence: readonly Evidence[]): BuildCommand {
  for (const { fact, container } of evidence.toReversed()) {
    if (fact.kind !== 'build-started' || !fact.client || container) continue;
    const { cwd, argv } = fact.client;
    const context = resolvePath(cwd, fact.context);
    if (resolvePath(cwd, fact.dockerfile || `${context}/Dockerfile`) !== path) continue;
    if (fact.context === '-' || argv.some((word) => word.startsWith('--call'))) continue;
    const verb = argv.findIndex((word) => /^(build|bake|up|run|create|watch)$/.test(word));
    const words =
      verb < 0 || /^(build|bake)$/.test(argv[verb]!)
        ? argv.filter((word) => !ONE_OFF.test(word))
        : [...argv.slice(0, verb), 'build'];
    return { text: inFolder(cwd, commandLine(words)), context, tag: shortTag(fact.tags) };
  }
  const context = dirOf(path);
  const name = baseOf(path);
  const file = name === 'Dockerfile' ? [] : ['-f', name];
  return { text: inFolder(context, commandLine(['docker', 'build', ...file, '.'])), context };
}
