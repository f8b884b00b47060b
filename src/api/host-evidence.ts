/** Evidence about processes, files, servers, containers and builds. Messages and output are only for display. */
import type { ContainerLoad } from './load.ts';
import type { CacheMissCause } from './build-xray.ts';
import type { ContainerDetails } from './container-details.ts';

type Words = readonly string[];

/** A path as a process saw it when a call failed. The kernel fills it in. */
export interface PathFacts {
  /** The absolute path. */
  readonly path: string;
  readonly cwd: string;
  readonly uid: number;
  /** The target of a symlink in the path that leads nowhere. */
  readonly brokenLink?: string | undefined;
  /** The longest part of the path that the process can reach. */
  readonly reached: {
    readonly path: string;
    readonly type: string;
    readonly mode: number;
    readonly uid: number;
  };
}

export interface FileFailure {
  readonly kind: 'file-failed';
  readonly path: string;
  readonly errno: string;
  readonly call?: string | undefined;
  readonly file?: PathFacts | undefined;
}

export interface ExecFailure {
  readonly kind: 'exec-failed';
  readonly argv: Words;
  /** Undefined for a name that isn't in PATH. */
  readonly file?: PathFacts | undefined;
  /** The program on the `#!` line, or a binary's dynamic loader, if that doesn't exist. */
  readonly needs?: string | undefined;
  readonly format?: 'script' | 'text' | 'binary' | 'foreign' | undefined;
}

/** A refusal that a name or two describe. The comments say what `subject` and `other` are. */
export interface Rejection {
  readonly kind: 'rejected';
  readonly why:
    // None.
    | 'daemon-down'
    | 'socket-denied'
    | 'no-tty'
    | 'no-command'
    | 'no-gpu'
    | 'no-compose-file'
    | 'apt-unconfirmed'
    | 'no-lockfile'
    | 'stale-lockfile'
    | 'npm-in-root'
    | 'managed-python'
    | 'no-dockerfile'
    | 'no-from'
    | 'too-many-layers'
    | 'root-as-user'
    // A name, a path or an address.
    | 'remote-daemon-down'
    | 'bad-reference'
    | 'bad-volume-name'
    | 'relative-target'
    | 'no-bind-source'
    | 'no-user'
    | 'no-external-volume'
    | 'no-env-file'
    | 'no-service'
    | 'stack-no-image'
    | 'stack-file-missing'
    | 'no-health-check'
    | 'no-apt-lists'
    | 'no-npm-script'
    | 'no-stage'
    | 'own-stage'
    | 'later-stage'
    | 'stage-cycle'
    | 'blank-base'
    | 'no-copy-source'
    | 'copy-onto-file'
    | 'copy-onto-directory'
    | 'data-not-empty'
    | 'data-locked'
    | 'data-unfinished'
    | 'data-moved'
    | 'data-owner'
    | 'service-down'
    | 'no-variable'
    | 'no-context'
    | 'capability-missing'
    | 'no-password'
    | 'build-network'
    // A Compose service, and its `container_name`.
    | 'fixed-name'
    // A package that is compiled, and the system packages that this takes.
    | 'no-build-tools'
    // A container's ID.
    | 'dependency-failed'
    | 'step-failed'
    // An error message.
    | 'bad-value'
    | 'dockerfile-syntax'
    | 'daemon-config'
    // A suite, a release or a package, and its replacement.
    | 'release-archived'
    | 'suite-lost'
    | 'package-removed'
    // A UID or GID, and the account that has it.
    | 'id-taken'
    // A mount's source and target.
    | 'directory-on-file'
    | 'file-on-directory'
    // The versions of the data and of the server.
    | 'data-version';
  readonly subject: string;
  readonly other: string;
}

export const rejection = (why: Rejection['why'], subject = '', other = ''): Rejection => ({
  kind: 'rejected',
  why,
  subject,
  other,
});

export interface RegistryFailure {
  readonly kind: 'pull-failed' | 'push-failed';
  readonly why:
    | 'no-repository'
    | 'no-tag'
    | 'hub-down'
    | 'no-internet'
    | 'rate-limit'
    | 'disk-full'
    | 'no-platform'
    | 'no-login'
    | 'wrong-login'
    | 'other-account'
    | 'not-tagged';
  /** An image, or the registry that refused a login. */
  readonly image: string;
  /** Drydock lacks the image, but the real registry may have it. */
  readonly mayExist?: boolean;
}

/** A reason for which a program or an operation gives up. */
export type FatalReason =
  | FileFailure
  | ExecFailure
  | Rejection
  | RegistryFailure
  | { readonly kind: 'module-missing'; readonly language: 'python' | 'node'; readonly name: string }
  /** `isPlain`: nothing about the exception points to input or output. */
  | {
      readonly kind: 'exception';
      readonly type: string;
      readonly message: string;
      readonly isPlain: boolean;
    }
  /** A shell's status comes from its own `exit`, `false` or `test`. */
  | { readonly kind: 'script-exit'; readonly command: string; readonly line: number }
  | {
      readonly kind: 'script-crlf' | 'script-syntax';
      readonly script: string;
      readonly line: number;
    }
  /** `line` is 0 and `path` is empty where they are unknown. */
  | {
      readonly kind: 'config-invalid';
      readonly path: string;
      readonly line: number;
      readonly message: string;
      readonly input?: ComposeInput;
      /** The name of an option that the server doesn't know. */
      readonly option?: string | undefined;
    }
  /** gunicorn ends a worker that has been unresponsive for this long. */
  | { readonly kind: 'worker-timeout'; readonly seconds: number }
  | { readonly kind: 'oom-killed' };

/** The flags and variables with which a client loaded Compose or stack files. */
export interface ComposeInput {
  readonly loader: 'compose' | 'stack';
  /** Without any, `docker compose` looks for its default files. */
  readonly files: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly name?: string;
  readonly directory?: string;
  readonly envFiles?: readonly string[];
  readonly profiles?: readonly string[];
}

export interface LoginFailure {
  readonly kind: 'login-refused';
  readonly why: 'password' | 'no-password' | 'user' | 'database' | 'protected-mode' | 'too-many';
  readonly user: string;
  readonly database?: string;
  /** The client's address. */
  readonly peer: string;
  /** The password in the server's data, to compare with the container's settings. It is never shown. */
  readonly stored?: string | undefined;
  /** The client sent the right password, followed by a newline. */
  readonly hasNewline?: boolean;
}

export type HostEvidence =
  | FatalReason
  | LoginFailure
  /** A session or a command line failed. The entry names the process that the failure came from. */
  | {
      readonly kind: 'process-failed';
      readonly argv: Words;
      readonly status: number;
      readonly output: string;
      readonly reason: FatalReason | undefined;
    }
  /** A process other than PID 1 was killed or crashed, or one that accepts connections failed. */
  | {
      readonly kind: 'process-died';
      readonly status: number;
      readonly signal: string | undefined;
      readonly reason: FatalReason | undefined;
    }
  /** The kernel refused a new process at the cgroup's limit, or at the user's. */
  | { readonly kind: 'fork-refused'; readonly by: 'pids' | 'nproc'; readonly limit: number }
  /** A container's main process succeeded. `left` names the processes that were still running. */
  | { readonly kind: 'process-finished'; readonly argv: Words; readonly left: Words }
  | {
      readonly kind: 'container-exited';
      readonly status: number;
      readonly by: 'itself' | 'request' | 'daemon' | 'host';
    }
  | { readonly kind: 'start-failed'; readonly reason: FatalReason | undefined }
  /** `busyWorkers` counts the server's processes, if a request kept them from accepting a connection. */
  | { readonly kind: 'probe-failed'; readonly isTimeout: boolean; readonly busyWorkers?: number }
  | {
      readonly kind: 'stop-timeout';
      readonly signal: string;
      readonly seconds: number;
      /** PID 1's arguments, and whether it catches or ignores the signal. */
      readonly argv: Words;
      readonly hasHandler: boolean;
      readonly children: Words;
      /** The arguments of a child that PID 1 has been waiting for since before it caught the signal. */
      readonly awaited?: Words | undefined;
    }
  /** `wasStarting`: no check had passed yet. `seconds` count from the container's start. */
  | { readonly kind: 'turned-unhealthy'; readonly wasStarting: boolean; readonly seconds: number }
  /** The load of the container and of the busiest others on its node, by ID. */
  | { readonly kind: 'overloaded'; readonly loads: Readonly<Record<string, ContainerLoad>> }
  | { readonly kind: 'chaos-killed' }
  /** A program met something that isn't simulated, even if it then went on. */
  | { readonly kind: 'not-simulated'; readonly text: string }
  | { readonly kind: 'registry-plain'; readonly registry: string }
  | { readonly kind: 'init-failed' }
  /** An error ended a PHP script. PHP may still answer with status 200. `extension` is one that it lacked. */
  | { readonly kind: 'php-fatal'; readonly error: string; readonly extension: string | undefined }
  /** nginx refused a request whose body was over this limit. */
  | { readonly kind: 'body-too-large'; readonly bytes: number; readonly limit: number }
  /** php-fpm has no file at `path`. `script` is the part of it that came from the URL. */
  | { readonly kind: 'script-unknown'; readonly path: string; readonly script: string }
  | { readonly kind: 'table-missing'; readonly table: string }
  /** A database answered a query or a command with this error. */
  | { readonly kind: 'query-refused'; readonly message: string }
  | {
      readonly kind: 'build-failed';
      readonly tags: Words;
      readonly lines: readonly [first: number, last: number] | undefined;
      readonly message: string;
      readonly reason: FatalReason | undefined;
    }
  // The rest aren't failures. They keep what a later explanation couldn't find out.
  | {
      readonly kind: 'container-removed';
      readonly details: ContainerDetails;
      readonly written: Words;
    }
  /** A container that ended unasked, for the time when its daemon can't describe it. */
  | { readonly kind: 'container-ended'; readonly details: ContainerDetails }
  /** A commit, which made `image`, or an export. Neither includes the contents of the mounts. */
  | {
      readonly kind: 'container-copied';
      readonly name: string;
      readonly image: string | undefined;
      readonly argv: Words;
      readonly mounts: ContainerDetails['Mounts'];
    }
  /** The files that nginx read when it started or reloaded. The kernel fills in the time. */
  | { readonly kind: 'config-loaded'; readonly files: Words; readonly unixUs?: number }
  /** A database's client got no user or no database, and filled in this name. */
  | { readonly kind: 'login-default'; readonly part: 'user' | 'database'; readonly name: string }
  | { readonly kind: 'output-buffered' }
  /** A container ended because a manager wanted its task stopped, and not because it failed. */
  | { readonly kind: 'task-stopped'; readonly service: string; readonly task: string }
  | { readonly kind: 'volume-removed' | 'variable-unset'; readonly name: string }
  /** Docker created a missing bind source, or a database's entrypoint found data and skipped its setup. */
  | { readonly kind: 'source-created' | 'data-found'; readonly path: string }
  | {
      readonly kind: 'build-started';
      readonly tags: Words;
      readonly context: string;
      readonly dockerfile: string;
      /** The kernel fills these in. */
      readonly client?: { readonly cwd: string; readonly argv: Words; readonly unixUs: number };
    }
  | {
      readonly kind: 'image-built';
      readonly builder?: 'classic' | 'buildkit';
      readonly tags: Words;
      readonly image: string;
      /** The first files that it copied. */
      readonly files: Words;
      /** The first step that lost its cache, and the first RUN that had to run again after it. */
      readonly miss:
        | {
            readonly step: string;
            readonly cause: CacheMissCause;
            /** The previous build had the same instruction. */
            readonly wasBuilt?: boolean;
            readonly rerun: string | undefined;
          }
        | undefined;
    };

/** `GET /xray/storage/ID`: a container's files. */
export interface StorageXray {
  /** Whether the container has written to stdout. */
  readonly hasOutput: boolean;
  /** The first files in the writable layer, without caches and logs. */
  readonly written: Words;
  /** The targets of bind mounts whose source path now leads to another file or directory. */
  readonly stale: readonly { readonly target: string; readonly type: string }[];
  /** Files of the image that a mount covers with other content, or with none. At most one for each mount. */
  readonly covered: readonly { readonly path: string; readonly isMissing: boolean }[];
}
