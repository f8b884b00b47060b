/**
 * Command traces: what the shell, the `docker` client, the kernel and the daemon report about a user's command.
 */
import { decodeComponent, parseQuery } from './http.ts';
import type { HopRecord } from './hops.ts';
import type { SwarmRefusal } from './refusals.ts';

/** The reason why the `docker` client didn't run a subcommand. */
export type DockerUsage =
  | { readonly kind: 'help' | 'bad-flag' | 'argument-count' }
  | { readonly kind: 'unknown-command'; readonly word: string; readonly known: readonly string[] };

/** A command line as the `docker` client parsed it. */
export interface DockerLine {
  /** The words after `docker`, after the shell's expansions. */
  readonly words: readonly string[];
  /** The full name, as far as it was understood: "container run" for `docker run`. */
  readonly command: string;
  /** The subcommand's flags, by long name. A switch has the value "true". */
  readonly flags: readonly (readonly [name: string, value: string])[];
  readonly args: readonly string[];
  /** Whether `-H`, a context or the environment selected another engine. */
  readonly isRemote: boolean;
  readonly usage?: DockerUsage | undefined;
}

const QUERIES =
  /(^| )(ls|ps|inspect|logs|top|stats|port|diff|history|events|info|df|version|search|services|config|images|join-token|show)$/;

/** Whether the `command` of a `DockerLine` only reads. */
export const isDockerQuery = (command: string): boolean => QUERIES.test(command);

/** The target of an Engine API request: `POST /containers/web/stop` is container, stop, web. */
export interface ApiTarget {
  readonly object: string;
  readonly action: string;
  /** The name or ID that the client gave; '' if the URL has none. */
  readonly name: string;
  /** The tag of a pull or a push, which clients send apart from the name. Earlier builds don't report it. */
  readonly tag?: string;
}

/** The layers of a completed push, topmost first, each as the `CreatedBy` of its history entry. */
export interface PushedLayers {
  readonly uploaded: readonly string[];
  /** The registry already had these, in this repository or in another. */
  readonly reused: readonly string[];
  /** The client lists an uploaded attestation as if it were a layer. */
  readonly hasAttestation: boolean;
  /** For each layer of the image, lowest first, whether it was uploaded. */
  readonly wasSent: readonly boolean[];
}

/** The things that the names in a `chaos` command turned out to mean. */
export interface CommandTargets {
  /** The nodes that it names. */
  readonly nodes: readonly string[];
  /** Set if it names containers, tasks or services. Earlier simulator builds don't report them. */
  readonly containers?: readonly { readonly node: string; readonly name: string }[];
}

export type CommandEvent =
  /** A shell starts a line. `within` is the command that opened this shell, such as `ssh` or `docker exec`. */
  | {
      readonly kind: 'line';
      readonly text: string;
      readonly directory?: string;
      readonly within?: number | undefined;
      readonly isExec?: true;
    }
  /** `error` is the last output on stderr, and is '' after a success. */
  | { readonly kind: 'line-end'; readonly status: number; readonly error: string }
  /** A write to the terminal. A trace joins these in its `output`, and doesn't list them. */
  | { readonly kind: 'output'; readonly text: string }
  /** The shell waits for a closing quote or parenthesis, or no longer does. */
  | { readonly kind: 'open-quote'; readonly isOpen: boolean }
  /** Ctrl-C at the prompt of a shell that the command opened. */
  | { readonly kind: 'prompt-interrupt' }
  | { readonly kind: 'program' | 'not-found'; readonly argv: readonly string[] }
  | { readonly kind: 'docker'; readonly line: DockerLine }
  | { readonly kind: 'docker-end'; readonly status: number; readonly error?: string }
  /** A process's first change to the system. */
  | { readonly kind: 'change'; readonly of: 'engine' | 'process' | 'host' | 'network' }
  /** A ping or a name lookup. */
  | { readonly kind: 'probe' }
  /** A daemon has received a write, which may yet fail or hang. */
  | { readonly kind: 'attempt' }
  | ({ readonly kind: 'api-write' } & ApiTarget)
  /** Tells a demo which services are its own. A trace doesn't list it. */
  | { readonly kind: 'service-created'; readonly id: string }
  | ({
      readonly kind: 'api-error';
      readonly status: number;
      readonly message: string;
      readonly refusal?: SwarmRefusal;
    } & ApiTarget)
  | ({ readonly kind: 'pushed' } & PushedLayers)
  /** A pull starts or ends the download of a layer. The starts come lowest first. */
  | {
      readonly kind: 'pulled';
      readonly image: string;
      readonly layer: string;
      readonly isDone: boolean;
    }
  /** A `chaos` command that changed something. */
  | ({
      readonly kind: 'fault';
      readonly verb: string;
      readonly args: readonly string[];
    } & CommandTargets)
  | HopRecord;

/** A node's report of one event. `pid` is 0 for the daemon and for `chaos`. */
export interface CommandReport {
  readonly kind: 'command';
  readonly pid: number;
  readonly event: CommandEvent;
}

export interface TracedEvent extends Omit<CommandReport, 'kind'> {
  readonly at: number;
  readonly node: string;
}

/** The events under one input's ID. A long trace keeps its first and its latest events. */
export interface CommandTrace {
  readonly id: number;
  readonly events: readonly TracedEvent[];
  /** The number of faults and changes of an engine, including dropped ones. */
  readonly changeCount: number;
  /** The start of what the command wrote to its terminal. Earlier simulator builds don't report it. */
  readonly output?: string;
}

/** The number of characters of output that a trace keeps. */
export const MAX_TRACED_OUTPUT = 16_000;

/** The number of traces that a run keeps. */
export const MAX_TRACES = 400;

const COLLECTION =
  /^\/(container|image|network|volume|service|task|node|secret|config|plugin|exec|swarm|build)s?(?:\/(.*))?$/;
/** Routes that read something other than the object's description. */
const READS = /\/(json|logs|top|stats|changes|export|archive|history|get)$/;
/** POST routes that change nothing. */
const PASSIVE = new Set(['attach', 'wait', 'resize', 'copy', 'cancel']);

/** Undefined for a route that isn't about a Docker object, such as `/_ping`. */
export function apiTarget(method: string, url: string): ApiTarget | undefined {
  const [path = '', search = ''] = url.replace(/^\/v[\d.]+/, '').split('?');
  const query = parseQuery(search);
  if (path === '/commit')
    return { object: 'container', action: 'commit', name: query.get('container') ?? '' };
  if (path === '/auth') return { object: 'registry', action: 'login', name: '' };
  const [, object, encoded = ''] = COLLECTION.exec(path) ?? [];
  if (object === undefined) return undefined;
  const rest = decodeComponent(encoded);
  if (method === 'DELETE') return { object, action: 'remove', name: rest };
  if (method === 'GET' || method === 'HEAD')
    return { object, action: 'read', name: `/${rest}`.replace(READS, '').slice(1) };
  if (path === '/build') return { object: 'image', action: 'build', name: query.get('t') ?? '' };
  const tag = query.get('tag');
  // A pull sends a digest in the same parameter.
  const tagged = tag && !tag.includes(':') && { tag };
  if (query.has('fromImage'))
    return { object, action: 'pull', name: query.get('fromImage')!, ...tagged };
  const slash = rest.lastIndexOf('/');
  const name = slash < 0 ? (query.get('name') ?? '') : rest.slice(0, slash);
  const action = rest.slice(slash + 1);
  return { object, action, name, ...(action === 'push' && tagged) };
}

export const isApiWrite = (target: ApiTarget | undefined): boolean =>
  target !== undefined && target.action !== 'read' && !PASSIVE.has(target.action);
