/**
 * `ip netns` and `ip -n`, which use the namespaces in /var/run/netns. Docker doesn't register its own there, so
 * operators add symlinks to them.
 */
import { errnoText, sys, SysError, type Sys } from '../../kernel/index.ts';
import { enterFile } from '../system/namespaces.ts';
import { becomeProgram } from '../system/running.ts';
import type { Context } from '../tool.ts';

const DIRECTORY = '/var/run/netns';

export function* runNetns(tool: Context, words: readonly string[]): Sys<number> {
  const [verb = 'list', name, ...argv] = words;
  if (['list', 'ls', 'show'].includes(verb)) {
    const entries = yield* sys.attempt(sys.readdir(DIRECTORY));
    for (const entry of entries instanceof SysError ? [] : entries)
      yield* tool.print(`${entry.name}\n`);
    return 0;
  }
  if (verb !== 'exec') return yield* tool.notSimulated(tool.args.join(' '));
  if (name === undefined || argv.length === 0) {
    yield* tool.say(`No ${name === undefined ? 'netns name' : 'command'} specified\n`);
    return 255;
  }
  const done = yield* sys.attempt(enterFile(`${DIRECTORY}/${name}`, 'net'));
  if (!(done instanceof SysError)) return yield* becomeProgram(tool, argv, tool.env);
  const what = ['EINVAL', 'EPERM'].includes(done.errno)
    ? `setting the network namespace "${name}" failed`
    : `Cannot open network namespace "${name}"`;
  yield* tool.say(`${what}: ${errnoText(done.errno)}\n`);
  return 255;
}
