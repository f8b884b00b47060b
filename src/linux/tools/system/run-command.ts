/** Helper that runs one command for find or xargs. */
import { sys, type Sys } from '../../kernel/index.ts';
import { statusOf } from '../../shell/index.ts';
import { cannotRun, findProgram } from './running.ts';
import type { Context } from '../tool.ts';

/** Starts a program for find or xargs. Returns its exit status if it can't be started. */
export function* startCommand(
  tool: Context,
  argv: readonly string[],
  stdin = 0,
): Sys<{ readonly pid: number } | number> {
  yield* tool.flush();
  const path = yield* findProgram(tool.env, argv[0]!);
  if (path === undefined) {
    if (tool.name === 'xargs')
      return yield* cannotRun(tool, argv[0]!, 'No such file or directory', 127);
    yield* tool.warn(
      tool.busybox
        ? `${argv[0]!}: No such file or directory`
        : `'${argv[0]!}': No such file or directory`,
    );
    return 127;
  }
  const fds: [number, number][] = [
    [0, stdin],
    [1, 1],
    [2, 2],
  ];
  return { pid: yield* sys.spawn({ path, argv, env: tool.env, fds }) };
}

export function* runCommand(tool: Context, argv: readonly string[]): Sys<number> {
  const started = yield* startCommand(tool, argv);
  return typeof started === 'number' ? started : statusOf(yield* sys.waitpid(started.pid));
}
