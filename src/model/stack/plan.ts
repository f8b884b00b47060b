/** Types for a user's stack, and for the plan that deploys it on a simulated swarm. All are plain data. */
import type { AppBehavior, ServiceSpec } from '../../api/index.ts';
import type { Release } from '../../api/versions/index.ts';
import type { ComposeChange } from './compose-words.ts';
import type { StackWarning, WarningKind } from './warnings/warning.ts';
import type { StackAssumption, StackQuestion } from './words.ts';

/** Facts about a service that Drydock can't read from Docker's settings. They are the keys of `x-drydock`. */
export interface ServiceFacts {
  /** The time from the start of the container until the app listens. */
  readonly startUs?: number | undefined;
  readonly sigterm?: AppBehavior['sigterm'] | undefined;
  /** The services that the app calls, by their names in the file. */
  readonly needs?: readonly string[] | undefined;
  readonly port?: number | undefined;
  /** The path that requests ask for, and the status that counts as success. */
  readonly path?: string | undefined;
  readonly status?: number | undefined;
  /** Whether a placeholder replaces the image even though Drydock simulates it. */
  readonly placeholder?: boolean | undefined;
  readonly job?: boolean | undefined;
  /** Whether the service's volumes are on one node, on shared storage, or hold nothing worth keeping. */
  readonly data?: 'local' | 'shared' | 'none' | undefined;
  /** How long a client waits, how long the app works on a request, and whether clients reuse connections. */
  readonly timeoutUs?: number | undefined;
  readonly slowUs?: number | undefined;
  readonly keepAlive?: boolean | undefined;
  /** The warnings that the owner has checked, and doesn't want to see again. */
  readonly accept?: readonly WarningKind[] | undefined;
}

export interface StackInput {
  /** The stack file and the files around it, by relative path. */
  readonly files: Readonly<Record<string, string>>;
  /** The path of the stack file, or of the output of `docker service inspect`. */
  readonly main: string;
  readonly name?: string | undefined;
  /** The Docker release of the swarm and its client. The default is the newest. */
  readonly engine?: Release | undefined;
  readonly nodes?: number | undefined;
  readonly managers?: number | undefined;
  readonly variables?: Readonly<Record<string, string>> | undefined;
  /** Corrections by service. They override `x-drydock`. */
  readonly facts?: Readonly<Record<string, ServiceFacts>> | undefined;
}

export interface Dependency {
  readonly service: string;
  /** The name that the app looks up. */
  readonly host: string;
  readonly port: number;
  readonly protocol: 'http' | 'tcp';
}

/** A writable volume or host folder. */
export interface DataMount {
  readonly type: 'volume' | 'bind';
  /** The volume's name in the swarm, or the host path. Empty for an anonymous volume. */
  readonly source: string;
  readonly target: string;
  /** Whether all nodes see the same data, as with NFS. */
  readonly isShared: boolean;
}

export interface PlannedService {
  /** The name in the file. `spec.Name` is the name in the swarm. */
  readonly name: string;
  readonly line: number;
  readonly image: string;
  readonly spec: ServiceSpec;
  /** An `app` is the owner's code. A `store` is a database, cache or queue. A `job` is expected to exit. */
  readonly role: 'app' | 'store' | 'proxy' | 'job';
  readonly isPlaceholder: boolean;
  /** Whether it only observes or manages other services. Reports list these last. */
  readonly isMonitor: boolean;
  /** The nodes that its constraints allow. Unknown for a service that is already deployed. */
  readonly nodes?: readonly string[];
  /** Undefined if unknown. */
  readonly startUs: number | undefined;
  readonly sigterm: ServiceFacts['sigterm'];
  /** The TCP ports that the service listens on, main port first. Empty for a background worker. */
  readonly ports: readonly number[];
  readonly protocol: 'http' | 'tcp';
  readonly needs: readonly Dependency[];
  readonly data: readonly DataMount[];
}

/** A destination for traffic. */
export interface StackTarget extends Pick<
  ServiceFacts,
  'status' | 'timeoutUs' | 'slowUs' | 'keepAlive'
> {
  readonly service: string;
  /** An `internal` port isn't published: clients reach it by the service's name on `network`. */
  readonly via: 'ingress' | 'host' | 'internal';
  readonly network?: string | undefined;
  /** Whether users reach this target, directly or through a proxy outside the file. */
  readonly isPublic: boolean;
  readonly port: number;
  readonly protocol: 'http' | 'https' | 'tcp';
  /** The service that publishes the port, if it is a proxy in front of `service`. */
  readonly proxy?: string | undefined;
  /** The Host header. */
  readonly host?: string | undefined;
  readonly path: string;
}

export interface StackPlan {
  readonly name: string;
  /** The input, with `docker service inspect` output converted to a stack file. Edits apply to this. */
  readonly input: StackInput;
  readonly engine: Release;
  /** The managers are the first nodes. */
  readonly cluster: {
    readonly nodes: number;
    readonly managers: number;
    readonly cpus: number;
    readonly memoryBytes: number;
  };
  /** Files to write before `setup`, by absolute path. */
  readonly files: readonly {
    readonly node: string;
    readonly path: string;
    readonly text: string;
  }[];
  /** Shell commands to run once the swarm has formed. */
  readonly setup: readonly { readonly node: string; readonly command: string }[];
  /** The shell command that deploys the stack on node1. */
  readonly deploy: string;
  readonly services: readonly PlannedService[];
  readonly targets: readonly StackTarget[];
  readonly assumptions: readonly StackAssumption[];
  /** Worst first, and those of monitoring last. */
  readonly warnings: readonly StackWarning[];
  /** The warnings that apply if a cluster's registry turns out to lack their images' tags. */
  readonly tagChecks: readonly (StackWarning & { readonly image: string })[];
}

/** A copy of a Compose file for Swarm, and how it differs. Some files need more than Drydock can do. */
export interface Conversion {
  readonly changes: readonly ComposeChange[];
  readonly text: string | undefined;
}

export interface StackError {
  readonly file: string;
  readonly line: number | undefined;
  /** Docker's own message, unless the error concerns a limit or `x-drydock`. */
  readonly message: string;
}

export type StackReading =
  | { readonly kind: 'plan'; readonly plan: StackPlan }
  | { readonly kind: 'questions'; readonly questions: readonly StackQuestion[] }
  | { readonly kind: 'error'; readonly error: StackError; readonly conversion?: Conversion };

export type EditValue =
  | string
  | number
  | boolean
  | readonly EditValue[]
  | { readonly [key: string]: EditValue };

/** Sets the value at a path of keys, such as `services.api.deploy.replicas`. Undefined removes the key. */
export interface StackEdit {
  readonly path: readonly string[];
  readonly value: EditValue | undefined;
  /** Adds the items of `value` to the list at `path`. */
  readonly appends?: boolean;
}
