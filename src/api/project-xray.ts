/**
 * Types for a node's `GET /xray/projects?project=NAME&folder=PATH`: its Compose projects and, for one of
 * them, what its files declare compared with what is running. Without a query, or if the query matches
 * nothing, the first project in the list is used.
 */
import type { ContainerSummary } from './engine-wire';

export interface ProjectsXray {
  readonly projects: readonly ProjectLocation[];
  readonly shown?: ProjectXray;
  /** The node's Docker installation doesn't include Compose. */
  readonly lacksCompose?: true;
}

/** A project's location: taken from its containers' labels, or a folder where `up` hasn't been run yet. */
export interface ProjectLocation {
  readonly name: string;
  readonly folder: string;
  /** Absolute paths. Empty for a plain folder, where Compose finds the files itself. */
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
  /** "image", "environment.TAG", "ports" */
  readonly key: string;
  /** Undefined if it wasn't set before. */
  readonly before?: string;
  readonly after?: string;
  readonly place?: FileLocation;
  /** The variables used in that line, each with the file location that defines its value. */
  readonly variables?: readonly { readonly name: string; readonly place: FileLocation }[];
}

/** The reason a container differs from its service's definition. */
export type Divergence = 'settings' | 'image' | 'network' | 'volume' | 'shared';

export interface ContainerPreview {
  readonly id: string;
  /** The action that `up` would take on it now. */
  readonly step: 'keep' | 'start' | 'restart' | 'recreate' | 'remove';
  /** Set when the step is 'recreate'. */
  readonly why?: Divergence;
  /** The changes when the reason is 'settings'. Empty if the container's original settings are unknown. */
  readonly changes: readonly SettingChange[];
  /** The differences from the container that it replaced. */
  readonly made?: {
    readonly changes: readonly SettingChange[];
    /** The settings are the same, but the image changed. */
    readonly newImage: boolean;
    /** The external input that caused it. */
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
  /** The Compose files no longer define it. */
  readonly isGone?: true;
  readonly needs: readonly ServiceNeed[];
  /** Its image is missing, so `up` pulls or builds it first. */
  readonly fetches?: 'pull' | 'build';
  /** Files that have changed since its image was built. `up` ignores these changes; `up --build` doesn't. */
  readonly newer: readonly string[];
  /** Containers that `up` would create. */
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
  /** Variables without a value. */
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
  /** The containers at the same instant, in Engine API format. */
  readonly containers: readonly ContainerSummary[];
  readonly records: readonly ContainerStateRecord[];
}
