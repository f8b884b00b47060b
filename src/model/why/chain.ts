/** An explanation: the chain of facts from a symptom to its cause. */
import type { ActiveFault } from '../../api/index.ts';
import type { Message } from '../../lib/base/index.ts';

export const SUBJECT_TYPES = [
  'container',
  'service',
  'task',
  'node',
  'volume',
  'request',
  'command',
  'build',
] as const;

/** The object of a question, written as `container:web` or `container:web@node2`. */
export interface Subject {
  readonly type: (typeof SUBJECT_TYPES)[number];
  /** A name or an ID. Without one, the question is about the latest failure of this type. */
  readonly name?: string | undefined;
  readonly node?: string | undefined;
}

/** A response header, and the value that it must allow for CORS. */
export interface CorsNeed {
  readonly header: string;
  readonly value: string;
}

/** A failed request of the built-in browser, which `curl` sent on `node`. */
export interface BrowserRequest {
  readonly node: string;
  readonly method: string;
  readonly url: string;
  /** 0 if there was no response. */
  readonly status: number;
  readonly startedAt: number;
  readonly endedAt: number;
  /** Set if the browser refused the response. Without `need`, it refused a preflight's status. */
  readonly cors?: {
    /** The request's CORS headers. */
    readonly headers: readonly (readonly [name: string, value: string])[];
    readonly need: CorsNeed | undefined;
  };
}

export interface NodeCommand {
  readonly node: string;
  readonly command: string;
}

export interface Link<Fact extends Message = Message> {
  readonly fact: Fact;
  /**
   * How the previous link relates to this one: `because` for an established cause, `after` for a mere
   * sequence, `and` for a further cause of the same thing, and `evidence` for a fact that may or may not matter.
   */
  readonly relation: 'symptom' | 'because' | 'after' | 'and' | 'evidence';
  /** The name of the rule that made the link. The rule adds it when it returns. */
  readonly rule?: string;
  /** The real command that shows the fact. */
  readonly shownBy: NodeCommand;
  /** The object to highlight in the picture. */
  readonly about?: Subject | undefined;
  /** The virtual time at which it happened. */
  readonly at?: number | undefined;
}

/** A change to a text file: the lines `before`, from `line` on (counted from 1), become `after`. */
export interface Edit {
  readonly node: string;
  readonly path: string;
  readonly line: number;
  readonly before: readonly string[];
  readonly after: readonly string[];
}

/**
 * Something that a fix removes for good. For `swarm` and `managers`, the name is a node's. For `unused` and
 * `volumes-of`, it is the command.
 */
export interface Erasure {
  readonly kind: 'erases';
  readonly type:
    | 'swarm'
    | 'managers'
    | 'stack'
    | 'service'
    | 'secret'
    | 'config'
    | 'volume'
    | 'volumes-of'
    | 'unused'
    | 'files'
    | 'container';
  readonly name: string;
}

/** A lasting cost of a fix that no trial shows: a larger image, a safeguard less, or a privilege more. */
export interface Price {
  readonly kind: 'price';
  readonly type:
    | 'layer'
    | 'second-copy'
    | 'reservation'
    | 'constraint'
    | 'attempts'
    | 'capability'
    | 'root-step'
    | 'image-user'
    | 'writable'
    | 'readable'
    | 'owner'
    | 'manager-socket'
    | 'unprotected'
    | 'undone'
    | 'undoes';
  readonly name: string;
}

/** The user's own symptom, in a form that a copy of the cluster can show. */
export interface Symptom {
  /** A command that fails as long as the symptom lasts. */
  readonly probe: NodeCommand;
  /** The cure waits for a server that takes long to start. */
  readonly isSlow?: boolean;
  /** The requests of `chaos traffic` in periods of `seconds` decide, instead of `probe`. */
  readonly traffic?: {
    readonly target: string | undefined;
    readonly seconds: number;
    readonly rate: number;
  };
}

/** A change that follows from the cause. It is a candidate until `tryFixes` has tried it. */
export interface Fix extends Symptom {
  readonly edits: readonly Edit[];
  /** The commands that the user would type after making the edits. */
  readonly commands: readonly NodeCommand[];
  /** The last command replaces the one that failed. `probe` is that command in a form that needs no terminal. */
  readonly isRetry?: boolean;
  /** The user asked for something that can't be had without stopping what runs, such as removing its image. */
  readonly isDisruptive?: boolean;
  /** The service or container that gets a higher memory limit. The trial watches whether it keeps growing. */
  readonly addsMemoryTo?: string;
  /** `explain` derives this from the commands, so that no rule can forget it. */
  readonly erases?: readonly Erasure[];
  readonly prices?: readonly Price[];
  /** The error to end: the times of the chain's facts, and the user's action if it can be repeated. */
  readonly ends?: { readonly times: readonly number[]; readonly action: NodeCommand | undefined };
}

export interface Chain<Fact extends Message = Message> {
  readonly subject: Subject;
  /** `cause`: the last link is the established cause. `unknown`: the links are only evidence. */
  readonly verdict: 'cause' | 'unknown' | 'no-failure';
  /** The verdict is `unknown` only because the last link is the error itself, which the user may not have seen. */
  readonly isQuote?: true;
  readonly links: readonly Link<Fact>[];
  /** Untried candidates, best first. Those that erase something come last. */
  readonly fixes: readonly Fix[];
  /** The active faults, which `withExperiment` ends on a copy to see whether the symptom goes. */
  readonly suspects?: Symptom & { readonly faults: readonly ActiveFault[] };
}
