/** Evidence about requests, networks and swarms. */
import type { DropCause } from './drop-cause.ts';
import type { SwarmRefusal } from './refusals.ts';
import type { TraefikProblem } from './traefik/index.ts';

/** A client and the address that it asked for. It travels with the first packet, so every node can cite it. */
export interface Dial {
  readonly node: string;
  readonly container: string | undefined;
  /** The name that the client looked up, or else the address. */
  readonly host: string;
  /** Empty if the lookup failed. */
  readonly address: string;
  /** 0 for a ping or a failed lookup. */
  readonly port: number;
}

/** A listening TCP socket. */
export interface Listening {
  readonly address: string;
  readonly port: number;
  readonly program: string;
  readonly container: string | undefined;
}

/** `closed`: the server closed or reset the connection without a response. `silent`: the client gave up on one. */
export type RequestOutcome =
  | 'unknown-name'
  | 'no-dns'
  /** A Unix socket's path doesn't exist. */
  | 'no-socket'
  | 'refused'
  | 'unreachable'
  | 'timeout'
  | 'closed'
  | 'silent'
  | 'not-tls'
  | 'http';

/** A failure as the client saw it. */
export interface FailedRequest {
  readonly kind: 'request-failed';
  readonly dial: Dial;
  readonly outcome: RequestOutcome;
  readonly status?: number | undefined;
  /** Set if the client sent an HTTP request. */
  readonly path?: string | undefined;
}

/** The point at which a request went wrong. */
export type Stop =
  | {
      readonly why: 'no-listener';
      /** The owner of the network namespace; undefined for the host's. */
      readonly container: string | undefined;
      readonly address: string;
      readonly port: number;
      readonly listening: readonly Listening[];
    }
  | { readonly why: 'no-neighbor' | 'isolated' | 'no-icc' | 'no-route'; readonly address: string }
  /** `namespace` is the file of a load balancer's network namespace. `setting` is the sysctl that is 0. */
  | {
      readonly why: 'no-forwarding';
      readonly namespace?: string | undefined;
      readonly setting?: string;
    }
  | { readonly why: 'no-masquerade' | 'internet' }
  | { readonly why: 'no-dns-server'; readonly server: string }
  | { readonly why: 'hung'; readonly container: string | undefined }
  | { readonly why: 'no-task'; readonly service: string }
  /** The node passed the request on to the node at `peer`, which never accepted it. */
  | { readonly why: 'unanswered'; readonly peer: string; readonly isTunnel?: boolean }
  | { readonly why: 'dropped'; readonly drop: DropCause }
  | {
      readonly why: 'http';
      readonly container: string | undefined;
      readonly status: number;
      /** A request of the server's own that failed while it handled this one. */
      readonly upstream: FailedRequest | undefined;
    };

/** With `no-callback`, the leader couldn't reach the new manager, whose address is the evidence's `remote`. */
export type JoinRefusal =
  | 'live-restore'
  | 'token'
  | 'other-swarm'
  | 'clock'
  | 'no-answer'
  | 'no-callback';

/** The reason why Traefik lacks the router that a request was meant for. */
export type RouteRefusal =
  | TraefikProblem
  | { readonly kind: 'unhealthy' | 'no-network'; readonly workload: string }
  | { readonly kind: 'no-engine'; readonly error: string }
  | { readonly kind: 'api-too-old'; readonly api: string; readonly replacement: string };

export type NetEvidence =
  | FailedRequest
  /** A placeholder will listen on these ports after its start time. */
  | { readonly kind: 'app-starting'; readonly ports: readonly number[]; readonly startUs: number }
  /** A proxy answered 404, because it had dropped the route of a service without tasks. */
  | { readonly kind: 'route-dropped'; readonly service: string }
  /** Traefik answered 404, because no router matched. `isOpen`: it needs no `traefik.enable` label. */
  | {
      readonly kind: 'no-router';
      readonly host: string;
      readonly path: string;
      readonly provider: string | undefined;
      readonly isOpen: boolean;
      readonly refusal?: RouteRefusal | undefined;
    }
  /**
   * Traefik connects to a workload's address in a network that it isn't attached to. `label` would prevent that.
   */
  | {
      readonly kind: 'route-ambiguous';
      readonly workload: string;
      readonly address: string;
      readonly network: string;
      readonly label: string;
    }
  /** A proxy learns of a swarm's tasks only at this interval. */
  | { readonly kind: 'proxy-polls'; readonly seconds: number }
  /** A connection succeeded, after a request to the same host and port had failed. */
  | { readonly kind: 'request-recovered'; readonly dial: Dial }
  /** Requests from outside the cluster have no `dial`. */
  | { readonly kind: 'request-stopped'; readonly dial: Dial | undefined; readonly stop: Stop }
  /** A firewall dropped a message of Raft, the dispatcher or gossip. */
  | { readonly kind: 'swarm-packet-dropped'; readonly peer: string; readonly drop: DropCause }
  /** Without a holder, the address isn't one of the namespace's own. */
  | {
      readonly kind: 'bind-failed' | 'publish-failed';
      readonly address: string;
      readonly port: number;
      readonly holder: Listening | undefined;
    }
  | {
      readonly kind: 'network-refused';
      readonly why: 'missing' | 'missing-external' | 'not-attachable';
      readonly network: string;
    }
  | { readonly kind: 'network-in-use'; readonly network: string; readonly users: readonly string[] }
  /** Without a subnet, the default address pools had none left. */
  | {
      readonly kind: 'subnet-refused';
      readonly network: string;
      readonly subnet: string | undefined;
      readonly overlaps: string | undefined;
    }
  /** The client applied one of swarm mode's rules itself, and sent no request. */
  | { readonly kind: 'client-refused'; readonly refusal: SwarmRefusal }
  | { readonly kind: 'subnet-full'; readonly networkId: string }
  | { readonly kind: 'join-failed'; readonly why: JoinRefusal; readonly remote: string }
  /** The node lacks a task's image, and couldn't pull it. */
  | {
      readonly kind: 'task-pull-failed';
      readonly image: string;
      readonly status: number;
      readonly hasCredentials: boolean;
    };

/** A network namespace in `GET /xray/sandboxes`: the host's, a container's, or one that was deleted recently. */
export interface SandboxXray {
  readonly container: string | undefined;
  readonly name: string;
  /** Every address that it has had. */
  readonly addresses: readonly string[];
  /** The virtual times of its creation and deletion. */
  readonly since: number;
  readonly until: number | undefined;
  readonly listening: readonly (Listening & { readonly since: number })[];
}
