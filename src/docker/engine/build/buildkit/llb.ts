/**
 * LLB, BuildKit's low-level build definition (moby/buildkit `solver/pb/ops.proto`): a graph of operations and
 * their inputs. A node's digest covers all its inputs recursively, so identical subgraphs become one step.
 */
import type { HostConfig } from '../../containers/host-config.ts';
import { descend, down, type Descent } from '../../../../lib/base/index.ts';
import { digestOf } from '../../../content/index.ts';
import type { LineRange } from '../dockerfile/failure.ts';

export interface CopyAction {
  readonly kind: 'copy';
  /** The input to copy from, as an index into the node's inputs; -1 for none. */
  readonly from: number;
  readonly src: string;
  readonly dest: string;
  /** The `--chown` value; '' means root. */
  readonly owner: string;
  /** Permission bits, or a symbolic mode such as `a+x`. */
  readonly mode: number | string | undefined;
  /** Whether `src` may contain wildcards. False for a file downloaded from a URL. */
  readonly wildcard: boolean;
  readonly unpack: boolean;
  /** Exclude patterns. */
  readonly excludes?: readonly string[];
  /** For `--parents`: the directory below which each source keeps its path. */
  readonly parentsFrom?: string;
}
export interface MkdirAction {
  readonly kind: 'mkdir';
  readonly path: string;
  readonly mode: number;
  readonly owner: string;
}
/** Creates a file whose contents are inline in the Dockerfile. */
export interface MkfileAction {
  readonly kind: 'mkfile';
  readonly path: string;
  readonly mode: number;
  readonly text: string;
  readonly owner: string;
}
export type FileAction = CopyAction | MkdirAction | MkfileAction;

export interface ExecMount {
  readonly kind: 'bind' | 'cache' | 'tmpfs' | 'secret' | 'ssh';
  readonly target: string;
  /** The input to mount, as an index into the node's inputs; -1 for none. */
  readonly from: number;
  /** The path to mount, within the input that `from` selects. */
  readonly source: string;
  readonly readOnly: boolean;
  /** The cache or secret ID. */
  readonly id: string;
  readonly sharing: 'shared' | 'private' | 'locked';
  readonly required: boolean;
  readonly uid: number;
  readonly gid: number;
  readonly mode: number;
  /** The variable that gets a secret. Such a secret is also a file only if it has a target. */
  readonly env?: string;
  /** The size of a tmpfs, in bytes. */
  readonly size?: number;
}

export type Operation =
  | {
      readonly kind: 'image';
      /** The fully qualified image name, with its tag or digest. */
      readonly reference: string;
      readonly forcePull: boolean;
      /** Set in a build for several platforms, each of which has its own step. */
      readonly platform?: string;
    }
  | {
      readonly kind: 'local';
      readonly name: string;
      readonly session: string;
      readonly sharedKeyHint: string;
      /** The paths to transfer from the client; undefined means the whole context. */
      readonly followPaths: readonly string[] | undefined;
      readonly excludes: readonly string[];
    }
  | {
      readonly kind: 'http';
      readonly url: string;
      readonly filename: string;
      /** The digest that the downloaded file must have. */
      readonly checksum?: string;
    }
  /** A context uploaded in the request body. */
  | { readonly kind: 'upload'; readonly url: string }
  | { readonly kind: 'git'; readonly url: string }
  | {
      readonly kind: 'exec';
      readonly args: readonly string[];
      readonly env: readonly string[];
      readonly cwd: string;
      readonly user: string;
      readonly network: string;
      /** Extra /etc/hosts entries, each as "name:address". */
      readonly extraHosts: readonly string[];
      readonly resources?: StepResources;
      readonly mounts: readonly ExecMount[];
      /** The platform to run on; set only if it differs from the host's platform. */
      readonly platform?: string;
      /** Proxy variables, which the program sees but the cache key ignores. */
      readonly proxy: readonly string[];
    }
  /** With `isLinked`, a merge uses the result, and only that merge is shown as a step. */
  | { readonly kind: 'file'; readonly actions: readonly FileAction[]; readonly isLinked?: true }
  /** Puts the second input's only layer on top of the first input. */
  | { readonly kind: 'merge' };
export type ExecOperation = Extract<Operation, { kind: 'exec' }>;

export interface LlbNode {
  readonly op: Operation;
  /**
   * The nodes that this operation reads. For exec and file operations, the first input is the root
   * filesystem. An undefined input is an empty filesystem.
   */
  readonly inputs: readonly (LlbNode | undefined)[];
  /** The display name. */
  readonly name: string;
  readonly ignoreCache: boolean;
  readonly digest: string;
  /** Identifies the Dockerfile stage and instruction that this node came from, for the UI's build reports. */
  readonly step: string;
  readonly lines: LineRange | undefined;
}

export const isLinked = ({ op }: LlbNode): boolean => op.kind === 'file' && op.isLinked === true;

export function llbNode(
  op: Operation,
  inputs: readonly (LlbNode | undefined)[],
  more: {
    readonly name: string;
    readonly ignoreCache?: boolean;
    readonly step?: string;
    readonly lines?: LineRange | undefined;
  },
): LlbNode {
  const ignoreCache = more.ignoreCache ?? false;
  const below = inputs.map((input) => input?.digest ?? '');
  const digest = digestOf(JSON.stringify([op, below, ignoreCache, shownPart(op, more.name)]));
  const { name, step = '', lines } = more;
  return { op, inputs, name, ignoreCache, digest, step, lines };
}

/**
 * Returns the name to include in a build step's digest. Steps with equal digests are merged, so transfers
 * of the client's files include their names in order to stay separate. Other steps include none.
 */
function shownPart(op: Operation, name: string): string {
  return op.kind === 'local' ? name : '';
}

/**
 * Returns the given build graph nodes and everything they depend on, dependencies first and without
 * duplicates. If several nodes have the same digest, the last one's name is used.
 */
export function nodesOf(...tops: readonly LlbNode[]): LlbNode[] {
  const visited = new Set<LlbNode>();
  const nodes = new Map<string, LlbNode>();
  const visit = function* (node: LlbNode): Descent<void> {
    visited.add(node);
    for (const input of node.inputs) if (input && !visited.has(input)) yield* down(visit(input));
    nodes.set(node.digest, node);
  };
  for (const top of tops) if (!visited.has(top)) descend(visit(top));
  return [...nodes.values()];
}

/** The values of `--shm-size` and `--ulimit` for a RUN step. */
export type StepResources = Partial<Pick<HostConfig, 'ShmSize' | 'Ulimits'>>;
