/**
 * `GET /xray/projects?project=NAME&folder=PATH` of a machine: its Compose projects, and of one of them what its files
 * say beside what runs. Without a query, or with one that fits nothing, it is the first one of the list.
 */
import type { ContainerSummary } from './engine-wire';

export interface ProjectsXray {
  readonly projects: readonly ProjectLocation[];
  readonly shown?: ProjectXray;
  /** The machine's Docker came without it. */
  readonly lacksCompose?: true;
}

/** Where a project is: told by the labels of its containers, or a folder in which nobody has typed `up` yet. */
export interface ProjectLocation {
  readonly name: string;
  readonly folder: string;
  /** Absolute; none of a folder, where Compose looks for them. */
  readonly files: readonly string[];
  readonly envFiles: readonly string[];
  readonly containers: number;
}

/** A line, from 1 on, in a file of the project. */
export interface FileLocation {
  readonly file: string;
  readonly line: number;
}

/** A setting of a service that is not what it was. */
export interface SettingChange {
  /** "image", "environment.TAG", "ports" */
  readonly key: string;
  /** Undefined where there was none. */
  readonly before?: string;
  readonly after?: string;
  readonly place?: FileLocation;
  /** Variables in that line, with the places in files that give them their values. */
  readonly variables?: readonly { readonly name: string; readonly place: FileLocation }[];
}

/** Why a container is not what its service asks for. */
export type Divergence = 'settings' | 'image' | 'network' | 'volume' | 'shared';

export interface ContainerPreview {
  readonly id: string;
  /** What `up` would do with it now. */
  readonly step: 'keep' | 'start' | 'restart' | 'recreate' | 'remove';
  /** Of 'recreate'. */
  readonly why?: Divergence;
  /** Of 'settings'; empty where nobody knows from what it was made. */
  readonly changes: readonly SettingChange[];
  /** How it differed from the container whose place it took. */
  readonly made?: {
    readonly changes: readonly SettingChange[];
    /** The settings are the same, the image is another one. */
    readonly newImage: boolean;
    /** Outside input that led to it. */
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
  /** The files do not have it any more. */
  readonly isGone?: true;
  readonly needs: readonly ServiceNeed[];
  /** Its image is not there: `up` gets it first. */
  readonly fetches?: 'pull' | 'build';
  /** Files that have changed since its image was built. `up` leaves that be, `up --build` does not. */
  readonly newer: readonly string[];
  /** Containers that `up` would create. */
  readonly missing: number;
  readonly containers: readonly ContainerPreview[];
}

/** What is taken of `GET /containers/X/json`. */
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
  /** In Compose's words, why the files cannot be used. */
  readonly error?: string;
  /** Variables without a value. */
  readonly unset: readonly string[];
  readonly services: readonly ServicePreview[];
  /** Networks and volumes that `up` would make, or make anew. */
  readonly resources: readonly {
    readonly kind: 'network' | 'volume';
    readonly name: string;
    readonly step: 'create' | 'recreate';
  }[];
  /** A command of Compose that is at work on it. */
  readonly isWorking: boolean;
  /** Of the same instant, as the Engine API has them. */
  readonly containers: readonly ContainerSummary[];
  readonly records: readonly ContainerStateRecord[];
}
