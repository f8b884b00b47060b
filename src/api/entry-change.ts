/** The contents of a Raft log entry, as data. Real Docker stores the same changes, but no such summary. */
import type { NodeRole } from './swarm-wire.ts';

/** A write that a client made through the Engine API. An update of one setting has its own kind. */
export type ClientWrite =
  | {
      readonly kind: 'create' | 'update' | 'remove';
      readonly object: string;
      readonly name: string;
    }
  | { readonly kind: 'update-swarm' }
  | {
      readonly kind: 'rollback' | 'promote' | 'demote' | 'drain' | 'pause' | 'active';
      readonly name: string;
    }
  | { readonly kind: 'scale'; readonly name: string; readonly replicas: number }
  | { readonly kind: 'image'; readonly name: string; readonly image: string }
  | { readonly kind: 'label'; readonly name: string; readonly key: string; readonly value: string };

/** The swarm's own work. `more` counts the other records in the entry. */
export type SwarmWrite =
  | { readonly kind: 'leader' }
  | { readonly kind: 'manager-add' | 'manager-update' | 'manager-remove'; readonly name: string }
  | { readonly kind: 'joins' | 'becomes'; readonly name: string; readonly role: NodeRole }
  | { readonly kind: 'task'; readonly name: string; readonly state: string }
  /** `service` is '' if the tasks belong to several services. */
  | {
      readonly kind: 'tasks';
      readonly service: string;
      readonly counts: readonly (readonly [state: string, count: number])[];
    }
  | {
      readonly kind: 'record';
      readonly name: string;
      readonly state: string;
      readonly more: number;
    }
  /** An earlier simulator build has only a description. */
  | { readonly kind: 'described'; readonly names: readonly string[] };

export type EntryChange =
  | (ClientWrite & { readonly isByClient: true })
  | (SwarmWrite & { readonly isByClient?: undefined });
