/** Requests from programs to a node's system services: systemd, its journal and the clock. */
import type { LogFields, LogLevel } from '../../lib/base/index.ts';

export type HostRequest =
  | ServiceRequest
  | ({ readonly action: 'clock' } & ClockRequest)
  | { readonly action: 'journal'; readonly after: number };

/** Steps the clock, or turns NTP on or off. An empty request only reads the state. */
export interface ClockRequest {
  readonly stepUs?: number;
  readonly ntp?: boolean;
}

export interface ClockState {
  /** The clock's offset from the true time. */
  readonly skewUs: number;
  readonly ntp: boolean;
}

/**
 * A request to the node's service manager about its only unit, docker.service. The action `run` starts dockerd
 * with `args`, as if from a shell, and `wait` returns when dockerd has exited.
 */
export type ServiceRequest =
  | { readonly action: 'start' | 'stop' | 'restart' | 'reload-files' | 'show' | 'wait' }
  | { readonly action: 'reload' | 'dump-stacks' | 'enable' | 'disable' | 'reset-failed' }
  | { readonly action: 'run'; readonly args: readonly string[] }
  | {
      readonly action: 'install';
      readonly program: 'engine' | 'client';
      readonly version: string;
    };

/** The state of the docker.service unit after a request. */
export interface ServiceState {
  /** True if the requested action succeeded. */
  readonly done: boolean;
  readonly active: 'active' | 'inactive' | 'failed';
  /** Why the unit last failed. */
  readonly result: 'exit-code' | 'resources';
  /** Unix time in microseconds. */
  readonly sinceUs: number;
  /** Version of the installed engine. */
  readonly version: string;
  /** True if the cluster has current Docker packages (api/versions/calendar.ts). */
  readonly isCurrent?: boolean | undefined;
  /** True if unit files have changed and have not been reloaded. */
  readonly stale: boolean;
  readonly enabled: boolean;
  /** dockerd's process ID; 0 if it isn't running. */
  readonly pid: number;
  /** The unit file, followed by its drop-ins. */
  readonly files: readonly string[];
  /** The values of `ExecStart=`. A valid unit has exactly one. */
  readonly commands: readonly string[];
  readonly environment: readonly string[];
  /** The output of a `dockerd` that exited without starting a daemon. */
  readonly exitText?: string;
  readonly journal: readonly JournalLine[];
}

export interface JournalLine {
  readonly unixUs: number;
  readonly program: 'systemd' | 'dockerd' | 'kernel';
  /** A kernel message's syslog priority. */
  readonly priority?: number | undefined;
  readonly text: string;
  readonly seq: number;
  readonly boot: number;
  /** dockerd's process ID. */
  readonly pid: number;
  /** Set if `text` is the message of a structured log record. */
  readonly record:
    | {
        readonly level: LogLevel;
        readonly fields: LogFields | undefined;
        readonly nodeId: string | undefined;
        readonly isJson: boolean;
      }
    | undefined;
}
