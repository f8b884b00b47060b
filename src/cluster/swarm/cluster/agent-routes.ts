/**
 * Message routing between agents and the leader's components, on the 'dispatcher' channel. An agent talks to
 * one manager. If that manager isn't the leader, it forwards the messages (swarmkit's Raft proxies for the
 * dispatcher and the log broker) and tells the agent when it can't.
 */
import type { AgentMessage } from '../dispatcher/protocol.ts';
import type { StreamFrame } from '../dispatcher/stream.ts';
import type { AgentRoute } from '../leader.ts';
import type { Handshake } from './validity.ts';

/** Messages on the 'dispatcher' channel. `origin` is the LAN address of the agent's node. */
export type AgentWire =
  | {
      readonly way: 'up';
      readonly origin: string;
      readonly nodeId: string;
      /** The forwarding manager; '' if the message comes directly from the agent. */
      readonly via: string;
      /** Set on the first message of a connection. Certificates aren't verified again after that. */
      readonly tls?: Handshake;
      readonly label: string;
      readonly body: unknown;
    }
  | {
      readonly way: 'down';
      readonly origin: string;
      readonly label: string;
      readonly body: unknown;
    }
  /** Tells an agent that its session through the sending manager has ended. */
  | { readonly way: 'lost'; readonly origin: string; readonly reason: string };

/** Whether a message on the 'dispatcher' channel is an agent's heartbeat. */
export function isHeartbeat(message: unknown): boolean {
  const wire = message as AgentWire;
  if (wire.way !== 'up') return false;
  const { body } = wire.body as StreamFrame;
  return (body as AgentMessage | undefined)?.kind === 'heartbeat';
}

export interface AgentWireSender {
  sendAgentWire(address: string, label: string, wire: AgentWire): void;
}

/**
 * A manager's table of connected agents: those whose messages it forwards to the leader, and those it serves
 * as the leader.
 */
export class AgentRoutes {
  private readonly ownAddress: string;
  private readonly sender: AgentWireSender;
  /**
   * The agents whose messages this manager forwards. Maps each agent's address to the leader that receives the
   * messages.
   */
  private readonly passed = new Map<string, string>();
  /** Routes to the agents that this node handles as the leader, by agent address. */
  private readonly served = new Map<string, AgentRoute>();

  constructor(ownAddress: string, sender: AgentWireSender) {
    this.ownAddress = ownAddress;
    this.sender = sender;
  }

  serve(wire: AgentWire & { way: 'up' }): AgentRoute {
    const route: AgentRoute = { address: wire.origin, via: wire.via, nodeId: wire.nodeId };
    this.served.set(wire.origin, route);
    this.passed.delete(wire.origin);
    return route;
  }

  passOn(wire: AgentWire & { way: 'up' }, leaderAddress: string): void {
    this.passed.set(wire.origin, leaderAddress);
    this.sender.sendAgentWire(leaderAddress, wire.label, { ...wire, via: this.ownAddress });
  }

  /** Forwards a response from the leader to an agent. */
  passDown(wire: AgentWire): void {
    this.sender.sendAgentWire(wire.origin, wire.way === 'down' ? wire.label : 'lost', wire);
  }

  sendDown(route: AgentRoute, label: string, body: unknown): void {
    const to = route.via === '' ? route.address : route.via;
    this.sender.sendAgentWire(to, label, { way: 'down', origin: route.address, label, body });
  }

  refuse(origin: string, reason: string): void {
    this.sender.sendAgentWire(origin, 'lost', { way: 'lost', origin, reason });
  }

  /**
   * Ends the agent sessions that we forwarded to a leader that has stopped or lost leadership. Sessions
   * forwarded to the address `stillLeading` are kept.
   */
  leaderLost(stillLeading: string | undefined, reason: string): void {
    for (const [origin, leader] of Array.from(this.passed)) {
      if (leader === stillLeading) continue;
      this.passed.delete(origin);
      this.refuse(origin, reason);
    }
  }

  /** Ends the streams of the agents that we served, because we are no longer the leader. */
  stopServing(reason: string): void {
    for (const route of this.served.values()) {
      const to = route.via === '' ? route.address : route.via;
      this.sender.sendAgentWire(to, 'lost', { way: 'lost', origin: route.address, reason });
    }
    this.served.clear();
  }
}
