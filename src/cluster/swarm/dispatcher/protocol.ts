/**
 * The protocol between agents and the leader: swarmkit's gRPC services Dispatcher and LogBroker
 * (`api/{dispatcher,logbroker}.proto`) as plain messages. `session` is the agent's number for its current
 * connection. Messages for an older one are dropped.
 */
import type { NodeDescription, TaskStatus } from '../../../api/index.ts';
import type { PublicRoot } from '../ca/index.ts';
import type { Remote } from '../leader.ts';
import type { LogLine, LogOptions } from '../seams.ts';
import type {
  EncryptionKey,
  RpcError,
  StoredConfig,
  StoredNetwork,
  StoredNode,
  StoredSecret,
  StoredTask,
} from '../store/index.ts';

export interface StatusUpdate {
  readonly taskId: string;
  readonly status: TaskStatus;
}

/** Messages from an agent to the dispatcher. */
export type DispatcherRequest =
  | {
      readonly service: 'dispatcher';
      readonly kind: 'session';
      readonly session: number;
      /** The previous session ID; '' for none. */
      readonly sessionId: string;
      readonly description: NodeDescription;
    }
  | {
      readonly service: 'dispatcher';
      readonly kind: 'heartbeat' | 'assignments';
      readonly session: number;
      readonly sessionId: string;
    }
  | {
      readonly service: 'dispatcher';
      readonly kind: 'status';
      readonly session: number;
      readonly sessionId: string;
      readonly call: number;
      readonly updates: readonly StatusUpdate[];
    }
  /** The agent closed the connection. */
  | { readonly service: 'dispatcher'; readonly kind: 'close'; readonly session: number };

/** A log subscription as sent to an agent. */
export interface LogSubscription {
  readonly id: string;
  readonly taskIds: readonly string[];
  readonly serviceIds: readonly string[];
  readonly options: LogOptions;
}

/** Messages from an agent to the log broker. */
export type LogBrokerRequest =
  | { readonly service: 'logbroker'; readonly kind: 'listen'; readonly session: number }
  | { readonly service: 'logbroker'; readonly kind: 'close'; readonly session: number }
  | {
      readonly service: 'logbroker';
      readonly kind: 'publish';
      readonly session: number;
      readonly subscription: string;
      /** The task that the lines are from; '' if there are no lines. */
      readonly taskId: string;
      readonly serviceId: string;
      readonly lines: readonly LogLine[];
      /** True if this node has no more log lines to send for the subscription. */
      readonly close: boolean;
      readonly error: string;
    };

export type AgentMessage = DispatcherRequest | LogBrokerRequest;

export interface AssignmentChange {
  readonly action: 'update' | 'remove';
  readonly item:
    | { readonly kind: 'task'; readonly id: string; readonly task?: StoredTask }
    | { readonly kind: 'secret'; readonly id: string; readonly secret?: StoredSecret }
    | { readonly kind: 'config'; readonly id: string; readonly config?: StoredConfig };
}

/** Messages from the leader to an agent. */
export type ManagerMessage =
  | {
      readonly kind: 'session';
      readonly session: number;
      readonly sessionId: string;
      readonly node: StoredNode;
      /** The networks that `node.Attachments` refers to (in swarmkit, each attachment embeds its network). */
      readonly networks: readonly StoredNetwork[];
      readonly managers: readonly Remote[];
      readonly keys: readonly EncryptionKey[];
      readonly root: PublicRoot | undefined;
      readonly dataPathPort: number | undefined;
    }
  | { readonly kind: 'heartbeat'; readonly session: number; readonly periodUs: number }
  | {
      readonly kind: 'assignments';
      readonly session: number;
      readonly type: 'complete' | 'incremental';
      readonly appliesTo: number;
      readonly resultsIn: number;
      readonly changes: readonly AssignmentChange[];
    }
  | { readonly kind: 'status'; readonly session: number; readonly call: number }
  | {
      readonly kind: 'log-subscription';
      readonly session: number;
      readonly subscription: LogSubscription;
      readonly close: boolean;
    }
  /** The session or call failed. */
  | { readonly kind: 'error'; readonly session: number; readonly error: RpcError };
