/** `post_start` and `pre_stop` hooks: commands run in a service's containers (pkg/compose/hook.go). */
import { SysError, sys, type Sys } from '../../../../linux/kernel';
import type { ServiceConfig, ServiceHook } from '..';
import { get, open, post } from '../../client';
import { CliError } from '../../errors';
import { FrameReader } from '../../streams';
import { environmentOf } from './container-config';
import { shortName, type Container } from './containers';
import { LineSplitter } from './lines';
import type { Session } from './session';

/** Receives a line of a hook's output. */
export type HookLog = (source: string, line: string) => Sys<void>;

interface Exec {
  readonly Running: boolean;
  readonly ExitCode: number | null;
}

const POLL_US = 100_000;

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
  const { Id: id } = yield* post<{ Id: string }>(`/containers/${container.Id}/exec`, {
    body: {
      User: hook.user ?? '',
      Privileged: hook.privileged ?? false,
      Env: environmentOf(hook),
      WorkingDir: hook.working_dir ?? '',
      Cmd: hook.command ?? [],
      AttachStdout: log !== undefined,
      AttachStderr: log !== undefined,
    },
  });
  const code = log
    ? yield* follow(id, `${shortName(container, session.separator)} ->`, log)
    : yield* waitFor(id);
  if (code !== 0) throw new CliError(`${service.name} hook exited with status ${code}`);
}

function* follow(id: string, source: string, log: HookLog): Sys<number> {
  const { fd } = yield* open('POST', `/exec/${id}/start`, {
    body: { Detach: false, Tty: false },
    headers: { upgrade: 'tcp', connection: 'Upgrade' },
    stream: true,
  });
  const frames = new FrameReader(fd);
  const lines = new LineSplitter();
  for (let some = yield* frames.some(); some.length > 0; some = yield* frames.some())
    for (const { data } of some) for (const line of lines.feed(data)) yield* log(source, line);
  for (const line of lines.end()) yield* log(source, line);
  yield* sys.attempt(sys.close(fd));
  return (yield* get<Exec>(`/exec/${id}/json`)).ExitCode ?? 0;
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
