/** Evidence about a container on a node that records none, inferred from what the Engine API still shows. */
import type { Evidence, EvidenceFact, ExecFailure } from '../../../api/index.ts';
import { decodeUtf8 } from '../../../lib/base/index.ts';
import type { Inquiry, Inspected } from '../inquiry.ts';

/** The runtime's and a shell's messages for a program that isn't in PATH. */
const NOT_FOUND = [
  /exec: \\?"([^"/]+?)\\?": executable file not found/,
  /^\S*sh: (?:line )?(?:\d+: )?(?:exec: )?([\w.-]+): (?:command )?not found$/m,
];
/** A health check's exit code if it timed out or didn't start. */
const NO_EXIT = -1;

export function missingIn(message: string): ExecFailure | undefined {
  const program = NOT_FOUND.map((pattern) => pattern.exec(message)?.[1]).find(Boolean);
  return program === undefined ? undefined : { kind: 'exec-failed', argv: [program] };
}

function failureOf(argv: readonly string[], status: number, printed: string): EvidenceFact {
  const output = printed.trim().split('\n').at(-1) ?? '';
  const reason = status === 127 || status === NO_EXIT ? missingIn(output) : undefined;
  return { kind: 'process-failed', argv, status, output, reason };
}

export async function inferredEvidence(q: Inquiry, container: Inspected): Promise<Evidence[]> {
  const entry = (session: number) => (fact: EvidenceFact) =>
    ({ fact, container: container.Id, session, at: 0, firstAt: 0, count: 1, cause: 0 }) as const;
  return [...(await mainFacts(q, container)).map(entry(1)), ...probeFacts(container).map(entry(2))];
}

async function mainFacts(q: Inquiry, container: Inspected): Promise<EvidenceFact[]> {
  const { node, Id, State, Path, Args } = container;
  const { Status, ExitCode: status } = State;
  if (Status === 'running' || Status === 'paused') return [];
  if (State.Error) return [{ kind: 'start-failed', reason: missingIn(State.Error) }];
  const events = await eventsOfLastRun(q, container);
  // The engine keeps only its latest events, and none from before a restart.
  if (!events.includes('start')) return [];
  if (events.includes('kill')) return [{ kind: 'container-exited', status, by: 'request' }];
  const exit = { kind: 'container-exited', status, by: 'itself' } as const;
  const argv = [Path, ...Args];
  if (status === 0) return [exit, { kind: 'process-finished', argv, left: [] }];
  const log = await q.bytes(node, `/containers/${Id}/logs?stdout=1&stderr=1&tail=1`);
  // Without a terminal, each line has an eight-byte header.
  return [exit, failureOf(argv, status, decodeUtf8(log.subarray(container.Config.Tty ? 0 : 8)))];
}

async function eventsOfLastRun(q: Inquiry, { node, Id, State }: Inspected): Promise<string[]> {
  const finishedMs = Date.parse(State.FinishedAt);
  if (!(finishedMs > 0)) return [];
  const filters = encodeURIComponent(JSON.stringify({ container: [Id], event: ['start', 'kill'] }));
  // The start of a very short run may be reported after its end.
  const until = (finishedMs / 1000 + 0.5).toFixed(3);
  const text = decodeUtf8(await q.bytes(node, `/events?since=1&until=${until}&filters=${filters}`));
  const actions = (text.match(/.+/g) ?? []).map(
    (line) => (JSON.parse(line) as { Action: string }).Action,
  );
  return actions.slice(Math.max(0, actions.lastIndexOf('start')));
}

/** The latest check or, for a task, the one that made it unhealthy. Later ones ran while Swarm was stopping it. */
export function decisiveCheck({ State: { Health: health }, Config }: Inspected) {
  const log = health?.Log ?? [];
  const surplus = (health?.FailingStreak ?? 0) - (Config.Healthcheck?.Retries || 3);
  const late = Config.Labels?.['com.docker.swarm.task.id'] ? Math.max(0, surplus) : 0;
  return log[Math.max(0, log.length - 1 - late)];
}

function probeFacts(container: Inspected): EvidenceFact[] {
  const { Config } = container;
  const { ExitCode: status = 0, Output: output = '' } = decisiveCheck(container) ?? {};
  if (status === 0) return [];
  const isTimeout = status === NO_EXIT && output.includes('exceeded timeout');
  const [form, ...test] = Config.Healthcheck?.Test ?? [];
  const argv = form === 'CMD' ? test : ['/bin/sh', '-c', ...test];
  return [{ kind: 'probe-failed', isTimeout }, failureOf(argv, status, output)];
}
