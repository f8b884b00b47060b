/**
 * X-ray records: what a machine reports besides its present state, for views that explain. They are
 * events, in virtual time, and the page keeps only the last of them.
 */
import type { FaultRecord } from '../lib/base';
import type { BuildXrayRecord } from './build-xray';

/**
 * What happened to a connection on one machine. `in` is the network namespace that saw it, as its stack calls
 * it ("node1", "web.2"); '' where a real kernel does not tell.
 */
export type HopStep =
  | {
      readonly step: 'dns';
      readonly in: string;
      readonly server: string;
      readonly name: string;
      /** Empty for a name without a record of that type, undefined for no such name. */
      readonly addresses: readonly string[] | undefined;
    }
  | {
      readonly step: 'connect';
      readonly in: string;
      /** '' where it is not known. */
      readonly program: string;
      readonly to: string;
      readonly port: number;
    }
  /** A port of the node leads elsewhere: by a rule in one of Docker's chains, or by its proxy. */
  | {
      readonly step: 'published-port';
      readonly by: 'DOCKER-INGRESS' | 'DOCKER' | 'docker-proxy' | 'iptables';
      readonly port: number;
      /** '' where a real proxy does not tell. */
      readonly to: string;
      readonly toPort: number;
    }
  | {
      readonly step: 'ingress-sandbox';
      readonly in: string;
      readonly port: number;
      /** Mark of the firewall by which IPVS knows the service; undefined where a real kernel does not tell. */
      readonly mark: number | undefined;
    }
  | {
      readonly step: 'ipvs';
      readonly service: string;
      readonly to: string;
      /** How many there were to choose from. */
      readonly of: number;
    }
  | {
      readonly step: 'vxlan';
      readonly vni: number;
      /** LAN address of the node that the packet is sent to. */
      readonly via: string;
      readonly to: string;
    }
  | {
      readonly step: 'bridge';
      readonly bridge: string;
      readonly to: string;
      readonly into: string;
      readonly container: string | undefined;
    }
  | {
      readonly step: 'accept';
      readonly in: string;
      readonly to: string;
      readonly port: number;
      /** Address that the server sees; '' where a real kernel does not tell. */
      readonly from: string;
      readonly container: string | undefined;
    }
  | {
      readonly step: 'refused';
      readonly why: 'no-listener';
      readonly to: string;
      readonly port: number;
    }
  | { readonly step: 'refused'; readonly why: 'no-destination'; readonly mark: number }
  | {
      readonly step: 'timeout' | 'answer';
      readonly in: string;
      readonly to: string;
      readonly port: number;
    };

/** One hop of a connection on its way; a request is followed by `flow`. */
export type HopRecord = HopStep & {
  readonly kind: 'hop';
  /** Id of the connection, the same on every machine it passes. */
  readonly flow: string;
};
export interface ElectionRecord {
  readonly kind: 'election';
  readonly event: 'timeout' | 'vote' | 'refusal' | 'won' | 'stepped-down';
  readonly term: number;
  readonly text: string;
}
/** A task changed its state on its node or by a decision of the leader. */
export interface TaskRecord {
  readonly kind: 'task';
  readonly task: string;
  readonly service: string;
  readonly state: string;
  readonly text: string;
}
/** A file of a container went from a read-only layer to the container's own before it was changed. */
export interface CopyUpRecord {
  readonly kind: 'copy-up';
  /** Container, '' for none. */
  readonly container: string;
  /** Within the container. */
  readonly path: string;
  readonly type: 'file' | 'dir' | 'other';
  readonly bytes: number;
  /** Virtual time that it took. */
  readonly us: number;
}
/** Anything else worth a line in the story of the cluster. */
export interface NoteRecord {
  readonly kind: 'note';
  readonly topic: 'raft' | 'swarm' | 'engine' | 'network' | 'power';
  readonly text: string;
}
export type DemoLine =
  | { readonly kind: 'said' | 'answer'; readonly text: string }
  | {
      readonly kind: 'typed';
      /** '' for what is done to the room. */
      readonly node: string;
      readonly text: string;
      /** What is waited for, of a command that is asked again and again; '' for others. */
      readonly until: string;
    };
/** A demonstration went on: what was typed and answered since the last record. */
export interface DemoRecord {
  readonly kind: 'demo';
  readonly name: string;
  readonly lines: readonly DemoLine[];
  readonly state: 'running' | 'done' | 'failed' | 'stopped';
}
export type XrayRecord =
  | DemoRecord
  | FaultRecord
  | HopRecord
  | ElectionRecord
  | TaskRecord
  | CopyUpRecord
  | NoteRecord
  | BuildXrayRecord;
