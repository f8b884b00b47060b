/** Types for the hazards that a stack file shows by itself. */
import type { KeyPath } from '../refusal.ts';

/** Worst first. These names are public: the JSON report prints them, and `accept` takes them. */
export const WARNING_KINDS = [
  'missing-tag',
  'local-bind-mount',
  'start-first-database',
  'replicas-share-folder',
  'services-share-folder',
  'data-outside-volume',
  'database-file-outside-volume',
  'separate-databases',
  'postgres-18',
  'health-check-port',
  'published-port',
  'proxy-port',
  'called-port',
  'container-name',
  'shared-alias',
  'removed-image',
  'old-docker-api',
  'traefik-labels',
  'traefik-container-labels',
  'traefik-one-node',
  'separate-files',
  'local-image',
  'needs-manager',
  'traefik-network',
] as const;
export type WarningKind = (typeof WARNING_KINDS)[number];

/** `setting` is the variable that names the port, `command`, or empty for the image's default. */
export interface Listening {
  readonly port: number;
  readonly setting: string;
}

export type Hazard = { readonly service: string } & Readonly<
  | { kind: 'start-first-database' | 'replicas-share-folder' | 'separate-files'; path: string }
  | { kind: 'local-bind-mount'; path: string }
  | { kind: 'services-share-folder'; other: string; volume: string }
  | { kind: 'data-outside-volume'; path: string; mounted: readonly string[] }
  | { kind: 'database-file-outside-volume'; path: string; variable: string }
  | { kind: 'separate-databases'; replicas: number | 'global' }
  | { kind: 'health-check-port'; port: number; expected: number }
  | { kind: 'published-port' | 'proxy-port'; port: number; listening: Listening }
  | { kind: 'called-port'; other: string; port: number; expected: number }
  | { kind: 'removed-image' | 'old-docker-api'; image: string; replacement: string }
  | { kind: 'container-name' | 'shared-alias'; other: string; host: string }
  | { kind: 'local-image' | 'missing-tag'; image: string }
  | { kind: 'traefik-labels'; error: string }
  | { kind: 'traefik-one-node'; other: string }
  | { kind: 'postgres-18' | 'needs-manager' | 'traefik-network' | 'traefik-container-labels' }
>;

/** A hazard, and the path of the setting that causes it within its service. */
export type Located = Hazard & { readonly at: KeyPath };

export type StackWarning = Hazard & { readonly line: number };
