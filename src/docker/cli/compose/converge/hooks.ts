/** `post_start` and `pre_stop` hooks: commands run in a service's containers (pkg/compose/hook.go). */
import { SysError, sys, type Sys } from '../../../../linux/kernel/index.ts';
import type { ServiceConfig, ServiceHook } from '../index.ts';
import { get, open, post } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { FrameReader } from '../../streams.ts';
import { environmentOf } from './container-config.ts';
import { shortName, type Container } from './containers.ts';
import { LineSplitter } from './lines.ts';
import type { Session } from './session.ts';

/** Receives a line of a hook's output. */
export type HookLog = (source: string, line: string) => Sys<void>;

interface Exec {
  readonly Running: boolean;
  readonly ExitCode: number | null;
}

const POLL_US = 100_000;
const TAIL_LINES = 10;
const TAIL_LENGTH = 2048;

export function* runHooks(
  session: Session,
  container: Container,
  service: ServiceConfig | undefined,
  hooks: readonly ServiceHook[] = [],
  log?: HookLog,
): Sys<void> {
  for (const hook of hooks) yield* runHook(session, container, service!, hook, log);
}

function* runHook(
  session: Session,
  container: Container,
  service: ServiceConfig,
  hook: ServiceHook,
  log: HookLog | undefined,
): Sys<void> {
  const { quotesHooks } = session.compose;
  const isAttached = quotesHooks || log !== undefined;
  const { Id: id } = yield* post<{ Id: string }>(`/containers/${container.Id}/exec`, {
    body: {
      User: hook.user ?? '',
      Privileged: hook.privileged ?? false,
      Env: environmentOf(hook),
      WorkingDir: hook.working_dir ?? '',
      Cmd: hook.command ?? [],
      AttachStdout: isAttached,
      AttachStderr: isAttached,
    },
  });
  const { code, tail } = isAttached
    ? yield* follow(id, `${shortName(container, session.separator)} ->`, log)
    : { code: yield* waitFor(id), tail: '' };
  if (code !== 0)
    throw new CliError(`${service.name} hook exited with status ${code}${quotesHooks ? tail : ''}`);
}

function* follow(id: string, source: string, log: HookLog | undefined) {
  const { fd } = yield* open('POST', `/exec/${id}/start`, {
    body: { Detach: false, Tty: false },
    headers: { upgrade: 'tcp', connection: 'Upgrade' },
    stream: true,
  });
  const tail = yield* readHookOutput(fd, source, log);
  return { code: (yield* get<Exec>(`/exec/${id}/json`)).ExitCode ?? 0, tail };
}

/** Logs a hook's output. Returns the suffix for its error: the last lines of stderr, or else of stdout. */
export function* readHookOutput(fd: number, source: string, log: HookLog | undefined): Sys<string> {
  const frames = new FrameReader(fd);
  const splitter = new LineSplitter();
  const tails = { out: [] as string[], err: [] as string[] };
  let tail = tails.out;
  function* take(lines: readonly string[]): Sys<void> {
    for (const line of lines) {
      if (line.trim() !== '') tail.push(line);
      if (tail.length > TAIL_LINES) tail.shift();
      if (log) yield* log(source, line);
    }
  }
  for (let some = yield* frames.some(); some.length > 0; some = yield* frames.some())
    for (const { stream, data } of some) {
      tail = stream === 2 ? tails.err : tails.out;
      yield* take(splitter.feed(data));
    }
  yield* take(splitter.end());
  yield* sys.attempt(sys.close(fd));
  const text = (tails.err.join('\n') || tails.out.join('\n')).trim();
  return text && `: ${text.slice(-TAIL_LENGTH)}`;
}

/** Polls until an exec exits, because the API has no wait endpoint for execs. */
function* waitFor(id: string): Sys<number> {
  const begun = yield* sys.attempt(
    post(`/exec/${id}/start`, { body: { Detach: true, Tty: false } }),
  );
  if (begun instanceof SysError) return 0;
  for (;;) {
    yield* sys.sleep(POLL_US);
    const { Running, ExitCode } = yield* get<Exec>(`/exec/${id}/json`);
    if (!Running) return ExitCode ?? 0;
  }
}
