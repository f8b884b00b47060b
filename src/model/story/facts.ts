/** The types of events and of the story that is told from them. */
import type { EntryChange, ProtocolStep } from '../../api/index.ts';
import type { Subject } from '../why/chain.ts';

/** The exit code doesn't tell an out-of-memory kill from any other. */
type Exit = { code: number | undefined; isOom?: true };
type Plain<Kind> = Kind extends string ? { readonly kind: Kind } : never;
type With<Kind, Values> = Plain<Kind> & Readonly<Values>;

export type ResourceType = 'network' | 'volume' | 'secret' | 'config' | 'image';

/** The settings of a rolling update. A parallelism of 0 means all tasks at once. */
export interface Pace {
  readonly parallelism: number;
  readonly order: string;
}

/** Something that happened to the objects that its event names. */
export type Happening =
  | ProtocolStep
  | Plain<
      | 'node-added'
      | 'node-deleted'
      | 'powered-off'
      | 'powered-on'
      | 'frozen'
      | 'thawed'
      | 'daemon-stopped'
      | 'daemon-started'
    >
  | With<'fault-set' | 'fault-cleared', { fault: string }>
  | With<'partitioned', { groups: readonly (readonly string[])[] }>
  /** `way` is set if the cut has one direction. Stories of earlier releases have only `isOneWay`. */
  | With<'links-cut', { isOneWay?: boolean; way?: Record<'from' | 'to', readonly string[]> }>
  | Plain<'links-slow' | 'links-lossy' | 'links-healed'>
  | Plain<
      | 'swarm-created'
      | 'became-manager'
      | 'became-worker'
      | 'left'
      | 'unlisted'
      | 'drain'
      | 'pause'
      | 'active'
      | 'labeled'
      | 'down'
      | 'back'
    >
  /** The term is 0 if it is unknown. `timeout` is in seconds. */
  | With<'campaigns', { term: number; timeout: number | undefined }>
  | With<'votes', { term: number; candidate: string }>
  /** `rival` is the manager whose higher term deposed it. */
  | With<'steps-down', { term: number; rival?: string | undefined; hasNoQuorum?: boolean }>
  | Plain<'commits' | 'update-ended'>
  /** A later leader's log replaced a client's write. `cause` is the input that sent the write. */
  | With<'write-discarded', { change: EntryChange; cause: number }>
  | With<'message-dropped' | 'message-delayed', { id: string; delay: string }>
  | With<'created' | 'removed', { type: ResourceType }>
  | Plain<'pulling' | 'pushing' | 'attested' | 'pushed' | 'executed' | 'copied-up'>
  | With<'steps-cached' | 'steps-run' | 'layers-reused' | 'layers-uploaded', { count: number }>
  | With<'http-error', { status: number }>
  | Plain<'built'>
  | With<'build-failed', { step: string }>
  | Plain<
      | 'container-created'
      | 'container-started'
      | 'container-restarted'
      | 'container-hung'
      | 'container-paused'
      | 'container-resumed'
      | 'container-removed'
      | 'container-changed'
      | 'healthy'
      | 'unhealthy'
    >
  | With<'container-exited' | 'container-stopped', Exit>
  | With<'connected' | 'disconnected', { network: string }>
  | Plain<'service-created' | 'service-changed' | 'service-removed' | 'rolling-back'>
  | With<'scaled', { from: number; to: number }>
  | With<'updating', { image: string | undefined }>
  | With<'tasks-replaced', Pace>
  | Plain<
      | 'task-assigned'
      | 'task-running'
      | 'task-stopped'
      | 'task-lost'
      | 'task-orphaned'
      | 'task-stale'
      | 'task-reported'
    >
  | With<'task-rejected', { reason?: 'image' | 'mount' | 'constraints' | undefined }>
  /** `by-hand`: the command stopped or killed its container. */
  | With<'task-exited', Exit & { reason?: 'unhealthy' | 'unstarted' | 'by-hand' | undefined }>
  /** A service or container has a queue because it lacks CPU time, or has worked that queue off. */
  | Plain<'falls-behind' | 'catches-up'>
  | Plain<'traffic-failing'>
  /** The total of failed requests rose between these two values. */
  | With<'traffic-failed', { from: number; to: number }>
  | With<
      | 'request-accepted'
      | 'request-refused'
      | 'request-reset'
      | 'request-timeout'
      | 'request-pending',
      { count: number; address: string }
    >;

interface Replicas {
  running: number;
  desired: number;
}

/** The state that a story ends in. */
export type Outcome =
  | Plain<'command-running' | 'command-done' | 'command-interrupted'>
  | With<'command-failed', { status: number }>
  /** `swarm` is set if there are several, and counts from 1. */
  | With<'no-quorum' | 'led', { reachable: number; total: number; swarm?: number }>
  | With<'uncommitted', { held: number; total: number }>
  | With<'stack-traffic', { rate: number }>
  | With<'traffic', { rate: number; port: number }>
  | Plain<'no-leader' | 'cannot-win' | 'no-heartbeats' | 'reconnecting' | 'still-down' | 'locked'>
  | With<'update-paused', { isRollback: boolean }>
  | With<'update-running', Replicas & { isRollback: boolean }>
  /** The troubles that a story has no room for. `tone` is that of the worst. */
  | With<'more-problems', { count: number; tone: Tone }>
  /** The line as a whole succeeded, as `docker run nope; sleep 1` does. */
  | With<'call-failed', { command: string }>
  /** `running` is the number that `docker service ls` prints. It includes the `lost` tasks. */
  | With<'surplus' | 'surplus-frozen' | 'tasks-frozen', Replicas & { count: number; lost?: number }>
  | With<'rolled-back', { failed: number }>
  /** `lost` counts the replaced tasks that the leader still lists as running. */
  | With<'converged', Replicas & { lost?: number }>
  | With<
      | 'converging'
      | 'restarted'
      | 'updated'
      | 'tasks-rerun'
      | 'tasks-finished'
      | 'job-done'
      | 'tasks-failing'
      | 'tasks-pending',
      Replicas
    >
  | Plain<'containers-running' | 'containers-checking' | 'crash-loop'>;

export type StoryFact = Happening | Outcome;

export interface Statement<Fact = StoryFact> {
  readonly fact: Fact;
  readonly names: readonly string[];
  /** The nodes that the named objects are on. */
  readonly nodes?: readonly string[] | undefined;
}

/** A part of a story's outcome. */
export interface Ending extends Statement {
  readonly why?: Subject | undefined;
}

/**
 * A class of events that have consequences, with the name of their node, service or task.
 * - `halt`, `fault`, `repair`: a node stopped working, was impaired, or recovered from either.
 * - `role`, `evict`, `room`: a node changed its role, had to give up tasks, or could take more.
 * - `scale`, `spec`: a service's number of replicas, or another of its settings, changed.
 * - `slot`: a task of that name was assigned, started or exited.
 * - `cure`: any fault ended, which may end a crash loop.
 * - `breakdown`, `harm`: any node or link broke, or any container changed. Either may make requests fail.
 */
export type Trigger =
  | `${'halt' | 'fault' | 'repair' | 'role' | 'evict' | 'scale' | 'spec' | 'slot'}:${string}`
  | 'room'
  | 'cure'
  | 'breakdown'
  | 'harm';

export interface Change extends Statement<Happening> {
  /** Events with the same topic belong to the same story: `container:ID`, `service:ID` or `cluster`. */
  readonly topic: string;
  /** Other names and IDs by which a command can refer to the objects. */
  readonly aliases?: readonly string[];
  /** For each name, the possible causes. The latest of them that happened counts. */
  readonly dueTo?: readonly (readonly Trigger[])[] | undefined;
  /** For links: the nodes whose link to a manager changed. */
  readonly affects?: readonly string[];
  /** For links: the nodes that weren't running at the time. */
  readonly gone?: readonly string[];
  /** Set at the start of an update or a rollback of several replicas. */
  readonly pace?: Pace | undefined;
}

/** It happened after `since`, and was visible at `at`. Both are virtual microseconds. */
export interface ClusterEvent extends Change {
  readonly since: number;
  readonly at: number;
}

export type Tone = 'plain' | 'good' | 'pending' | 'broken';

export interface Beat extends Statement {
  /** The first and the last time that it was seen. Undefined for a state whose start is unknown. */
  readonly at: number | undefined;
  readonly until: number | undefined;
  /** The clock ran so fast that it may have happened well before `at`. */
  readonly isRough: boolean;
  readonly tone: Tone;
  /** The objects in the picture, as `KIND:NAME`. */
  readonly objects: readonly string[];
  /** An outcome has a beat for each thing that is still wrong. */
  readonly isOutcome?: boolean;
  /** Set on a failure at the end of a story. */
  readonly why?: Subject | undefined;
}
