/**
 * Types for a node's `GET /xray/projects?project=NAME&folder=PATH`: its Compose projects and, for one of
 * them, what its files declare compared with what is running. Without a query, or if the query matches
 * nothing, the first project in the list is used.
 */
import type { ContainerSummary } from './engine-wire.ts';

export interface ProjectsXray {
  readonly projects: readonly ProjectLocation[];
  readonly shown?: ProjectXray;
  /** The node's Docker installation doesn't include Compose. */
  readonly lacksCompose?: true;
}

/**
 * A Compose project's location. It comes from the labels of the project's containers or, if
 * `docker compose up` hasn't been run yet, is just the project's folder.
 */
export interface ProjectLocation {
  readonly name: string;
  readonly folder: string;
  /**
   * Absolute paths of the project's Compose files. Empty if only the folder is known, in which case Compose
   * looks there for its default file names.
   */
  readonly files: readonly string[];
  readonly envFiles: readonly string[];
  readonly containers: number;
}

/** A line (1-based) in one of the project's files. */
export interface FileLocation {
  readonly file: string;
  readonly line: number;
}

/** A service setting that has changed. */
export interface SettingChange {
  /** The setting's path, such as "image", "environment.TAG" or "ports". */
  readonly key: string;
  /** The previous value; undefined if the setting wasn't set. */
  readonly before?: string;
  readonly after?: string;
  readonly place?: FileLocation;
  /** The variables used in the setting's line, each with the file location that defines its value. */
  readonly variables?: readonly { readonly name: string; readonly place: FileLocation }[];
}

/** The reason a container differs from its service's definition. */
export type Divergence = 'settings' | 'image' | 'network' | 'volume' | 'shared';

export interface ContainerPreview {
  readonly id: string;
  /** The action that `docker compose up` would take on the container now. */
  readonly step: 'keep' | 'start' | 'restart' | 'recreate' | 'remove';
  /** The reason for recreating the container. Set only when `step` is 'recreate'. */
  readonly why?: Divergence;
  /**
   * The settings that changed, if `why` is 'settings'. Empty if the container's original settings are
   * unknown.
   */
  readonly changes: readonly SettingChange[];
  /** How this container differs from the one that it replaced. */
  readonly made?: {
    readonly changes: readonly SettingChange[];
    /** True if the container's settings are unchanged but its image is different. */
    readonly newImage: boolean;
    /** The ID of the external input (such as a typed command) that led to the replacement. */
    readonly cause: number;
  };
}

export interface ServiceNeed {
  readonly service: string;
  readonly condition: 'service_started' | 'service_healthy' | 'service_completed_successfully';
  readonly required: boolean;
}

export interface ServicePreview {
  readonly name: string;
  readonly image: string;
  readonly place?: FileLocation;
  /** True if the Compose files no longer define the service. */
  readonly isGone?: true;
  readonly needs: readonly ServiceNeed[];
  /** Set if the service's image is missing, so that `up` pulls or builds it first. */
  readonly fetches?: 'pull' | 'build';
  /**
   * Files that have changed since the service's image was built. `up` ignores these changes; `up --build`
   * doesn't.
   */
  readonly newer: readonly string[];
  /** The number of containers that `up` would create. */
  readonly missing: number;
  readonly containers: readonly ContainerPreview[];
}

/** The fields used from `GET /containers/X/json`. */
export interface ContainerStateRecord {
  readonly Id: string;
  readonly State: {
    readonly Status: string;
    readonly ExitCode: number;
    readonly Health?: { readonly Status: string; readonly FailingStreak: number } | null;
  };
  readonly Config: { readonly Healthcheck?: { readonly Retries?: number } | null };
}

export interface ProjectXray {
  readonly name: string;
  readonly folder: string;
  readonly files: readonly string[];
  /** Compose's error message if the files are invalid. */
  readonly error?: string;
  /** Names of the variables that the Compose files use but that are not set. */
  readonly unset: readonly string[];
  readonly services: readonly ServicePreview[];
  /** Networks and volumes that `up` would create or recreate. */
  readonly resources: readonly {
    readonly kind: 'network' | 'volume';
    readonly name: string;
    readonly step: 'create' | 'recreate';
  }[];
  /** True while a Compose command is working on the project. */
  readonly isWorking: boolean;
  /** The project's containers in Engine API format, read at the same instant as the other fields. */
  readonly containers: readonly ContainerSummary[];
  readonly records: readonly ContainerStateRecord[];
}
