/** The hops of a connection, as the nodes report them. */
import type { DropCause } from './drop-cause.ts';

/**
 * One event in a connection's path through a node. `in` names the network namespace where it happened
 * ("node1", "web.2"), or is '' if a real kernel doesn't expose the namespace.
 */
export type HopStep =
  | {
      readonly step: 'dns';
      readonly in: string;
      readonly server: string;
      readonly name: string;
      /**
       * The resolved addresses. Empty if the name has no record of the requested type; undefined if the name
       * doesn't exist.
       */
      readonly addresses: readonly string[] | undefined;
    }
  | {
      readonly step: 'connect';
      readonly in: string;
      /** The name of the program that connects; '' if unknown. */
      readonly program: string;
      /** Whether a user's command connects, rather than a server or a health probe. */
      readonly isByCommand?: boolean | undefined;
      readonly to: string;
      readonly port: number;
    }
  /**
   * Traffic to a published port is forwarded, either by a rule in one of Docker's iptables chains or by
   * docker-proxy.
   */
  | {
      readonly step: 'published-port';
      readonly by: 'DOCKER-INGRESS' | 'DOCKER' | 'docker-proxy' | 'iptables';
      readonly port: number;
      /** The address that the port is forwarded to; '' if a real docker-proxy doesn't expose it. */
      readonly to: string;
      readonly toPort: number;
    }
  | {
      readonly step: 'ingress-sandbox';
      readonly in: string;
      readonly port: number;
      /**
       * The firewall mark that identifies the service to IPVS; undefined if a real kernel doesn't expose it.
       */
      readonly mark: number | undefined;
    }
  | {
      readonly step: 'ipvs';
      readonly service: string;
      readonly to: string;
      /** The number of backends that IPVS could choose from. */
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
      /** The source address that the server sees; '' if a real kernel doesn't expose it. */
      readonly from: string;
      readonly container: string | undefined;
      /** The container's image; reported only for the requests of `chaos traffic`. */
      readonly image?: string | undefined;
    }
  | {
      readonly step: 'refused';
      readonly why: 'no-listener';
      readonly to: string;
      readonly port: number;
    }
  | { readonly step: 'refused'; readonly why: 'no-destination'; readonly mark: number }
  | ({ readonly step: 'dropped' } & DropCause)
  | {
      readonly step: 'timeout' | 'answer';
      /** Set if the answer is an HTTP error. */
      readonly status?: number;
      readonly in: string;
      readonly to: string;
      readonly port: number;
    };

/** One hop of a connection. Use `flow` to follow a request across hops. */
export type HopRecord = HopStep & {
  readonly kind: 'hop';
  /** The connection's ID, the same on every node that it passes through. */
  readonly flow: string;
};

/** docker-proxy accepts a connection, and resets it if the container then refuses it. */
export function wasReset(hops: readonly HopStep[]): boolean {
  // A client may try several addresses, and reports the last.
  const attempt = hops.slice(hops.findLastIndex(({ step }) => step === 'connect') + 1);
  return (
    attempt.some(({ step }) => step === 'refused') &&
    attempt.some((hop) => hop.step === 'accept' || ('by' in hop && hop.by === 'docker-proxy'))
  );
}
