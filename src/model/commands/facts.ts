/** Facts about one command, from its trace. A pasted block of lines is one command. */
import type {
  SwarmRefusal,
  ApiTarget,
  CommandEvent,
  CommandTrace,
  DockerLine,
  HopRecord,
  PushedLayers,
  TracedEvent,
} from '../../api/index.ts';
import { wasReset } from '../../api/index.ts';
import { oncePer } from '../../lib/base/index.ts';

interface Located {
  readonly at: number;
  readonly node: string;
}

export interface ShellLine extends Located {
  readonly text: string;
  /** The shell's working directory. A real node doesn't report it. */
  readonly directory?: string | undefined;
  /** The exit status; undefined while the line is running. */
  readonly status: number | undefined;
  /** The last output on stderr, for display. It is '' unless the line failed. */
  readonly error: string;
}

export interface DockerCall extends DockerLine, Located {
  readonly endedAt?: number | undefined;
  /** Undefined while the client is running, or if a signal ended it. */
  readonly status: number | undefined;
  readonly error: string;
}

export interface ApiWrite extends ApiTarget, Located {}

/** An error response. Clients expect some, such as the 404 before a pull, so also check the exit status. */
export interface ApiFailure extends ApiWrite {
  readonly status: number;
  readonly message: string;
  /** Real nodes and older simulator builds don't report it. */
  readonly refusal?: SwarmRefusal;
}

/** A connection that the command's own processes opened. */
export interface CommandRequest extends Located {
  readonly flow: string;
  readonly program: string;
  readonly to: string;
  readonly port: number;
  readonly outcome: 'pending' | 'accept' | 'refused' | 'timeout';
  /** Only docker-proxy accepted the connection. */
  readonly isReset?: true;
  /** The node that accepted the connection. */
  readonly reached?: string | undefined;
  /** The hop that decided the outcome. */
  readonly hop?: HopRecord;
  /** Set if the server has sent anything but an HTTP error. */
  readonly isAnswered?: true;
  /** Set if the first response was an HTTP error. */
  readonly httpError?: { readonly at: number; readonly status: number };
}

/** A `chaos` command that changed something. */
export type CommandFault = Omit<CommandEvent & { kind: 'fault' }, 'kind'> & { readonly at: number };

export interface CommandFacts extends Located {
  /** The input's ID, which the command's effects carry as their cause. */
  readonly id: number;
  /** The command that opened the shell, such as `ssh node2` or `docker exec -it web sh`. */
  readonly within: number | undefined;
  /** Whether a shell read it at a prompt, unlike a lab's setup or a fault that was injected by mouse. */
  readonly isTyped: boolean;
  readonly lines: readonly ShellLine[];
  /** The last line's exit status, error output and end. Undefined while it runs, and without a shell. */
  readonly status: number | undefined;
  readonly error: string;
  readonly endedAt: number | undefined;
  readonly hasOpenQuote: boolean;
  /** The last time that the user pressed Ctrl-C at the prompt of a shell that this command opened. */
  readonly promptInterruptAt: number | undefined;
  /** The arguments of the first programs that ran, and of those that the shell couldn't find. */
  readonly programs: readonly (readonly string[])[];
  readonly notFound: readonly (readonly string[])[];
  readonly docker: readonly DockerCall[];
  readonly writes: readonly ApiWrite[];
  readonly apiErrors: readonly ApiFailure[];
  readonly requests: readonly CommandRequest[];
  readonly faults: readonly CommandFault[];
  readonly pushes: readonly (PushedLayers & Located)[];
  /** The number of `docker` and `chaos` commands that changed something. */
  readonly changeCount: number;
  /** Whether the command changed something, asked the engine to, or sent a request. */
  readonly isAction: boolean;
  /** Whether it may have sent a write. In real mode, that is all that is known of its writes. */
  readonly mayWrite: boolean;
  /** Whether it changed a host outside of Docker, as `systemctl`, `iptables` and `kill` do. */
  readonly changesHost: boolean;
}

type Kind = TracedEvent['event']['kind'];
type Traced<K extends Kind> = TracedEvent & { readonly event: { readonly kind: K } };

const ACTIONS = new Set<Kind>(['change', 'fault', 'attempt', 'api-write', 'hop', 'probe']);

export const commandFacts = oncePer<CommandTrace, CommandFacts>(({ id, events, changeCount }) => {
  const all = <K extends Kind>(kind: K) =>
    events.filter((each): each is Traced<K> => each.event.kind === kind);
  const endOf = <K extends Kind>(start: TracedEvent, kind: K) =>
    events
      .slice(events.indexOf(start))
      .find(
        (each): each is Traced<K> =>
          each.event.kind === kind && each.pid === start.pid && each.node === start.node,
      );
  const last = events.at(-1)!.event;
  const starts = all('line');
  const end = starts.length > 0 ? endOf(starts.at(-1)!, 'line-end') : undefined;
  const writes = all('api-write').map(({ at, node, event }) => ({ ...event, at, node }));
  const apiErrors = all('api-error').map(({ at, node, event }) => ({ ...event, at, node }));
  const requests = requestsOf(all('hop'));
  return {
    id,
    at: events[0]!.at,
    node: events[0]!.node,
    within: starts[0]?.event.within,
    isTyped: starts.length > 0 && !starts[0]!.event.isExec,
    lines: starts.map((start) => {
      const { status, error = '' } = endOf(start, 'line-end')?.event ?? {};
      return {
        at: start.at,
        node: start.node,
        text: start.event.text,
        directory: start.event.directory,
        status,
        error,
      };
    }),
    status: end?.event.status,
    error: end?.event.error ?? '',
    endedAt: end?.at,
    hasOpenQuote: last.kind === 'open-quote' && last.isOpen,
    promptInterruptAt: all('prompt-interrupt').at(-1)?.at,
    programs: all('program').map(({ event }) => event.argv),
    notFound: all('not-found').map(({ event }) => event.argv),
    docker: all('docker').map((start) => {
      const { event, at: endedAt } = endOf(start, 'docker-end') ?? {};
      const { status, error = '' } = event ?? {};
      return { ...start.event.line, at: start.at, endedAt, node: start.node, status, error };
    }),
    writes,
    apiErrors,
    requests,
    faults: all('fault').map(({ at, event }) => ({ ...event, at })),
    pushes: all('pushed').map(({ at, node, event }) => ({ ...event, at, node })),
    // A client such as curl writes to the API without the kernel's knowledge.
    changeCount: Math.max(changeCount, Math.min(1, writes.length)),
    changesHost: all('change').some(({ event }) => event.of !== 'engine'),
    mayWrite: all('attempt').length > 0,
    isAction: events.some(({ event }) => ACTIONS.has(event.kind)),
  };
});

function requestsOf(hops: readonly Traced<'hop'>[]): CommandRequest[] {
  const requests = new Map<string, CommandRequest>();
  for (const { at, node, event: hop } of hops) {
    const { flow, step } = hop;
    const request = requests.get(flow);
    if (hop.step === 'connect') {
      const { program, to, port } = hop;
      requests.set(flow, { at, node, flow, program, to, port, outcome: 'pending' });
    } else if (request && (step === 'accept' || step === 'refused' || step === 'timeout')) {
      const reached = step === 'accept' ? node : undefined;
      requests.set(flow, { ...request, outcome: step, reached, hop });
    } else if (request && hop.step === 'answer' && hop.status) {
      requests.set(flow, { ...request, httpError: { at, status: hop.status } });
    } else if (request && step === 'answer') requests.set(flow, { ...request, isAnswered: true });
  }
  return [...requests.values()].map((request) =>
    wasReset(hops.flatMap(({ event }) => (event.flow === request.flow ? event : [])))
      ? { ...request, isReset: true }
      : request,
  );
}

/** A real shell reports neither the text of its lines, nor API writes, nor programs inside containers. */
export const isFromRealShell = ({ lines }: CommandFacts): boolean => lines[0]?.text === '';

/** The values of a flag, by its long name. */
export const flagValues = ({ flags }: DockerLine, ...names: string[]): string[] =>
  flags.flatMap(([name, value]) => (names.includes(name) ? value : []));

/** The statuses after Ctrl-C, a closed pipe and Ctrl-Z. */
const INTERRUPTED = new Set([130, 141, 148]);

/**
 * A command's first failure. A `docker` command counts even if its line succeeds, as in `docker logs x | tail`.
 */
export function failureOf({ lines, docker }: CommandFacts): ShellLine | undefined {
  const hasFailed = ({ status = 0 }: ShellLine | DockerCall) =>
    status !== 0 && !INTERRUPTED.has(status);
  const call = docker.find((each) => hasFailed(each) && each.error !== '');
  const line = call && lines.findLast(({ at }) => at <= call.at);
  return line ? { ...line, status: call.status, error: call.error } : lines.find(hasFailed);
}

/** The score of a challenge. */
export const countChanges = (commands: readonly CommandFacts[]): number =>
  commands.reduce((sum, { changeCount }) => sum + changeCount, 0);
