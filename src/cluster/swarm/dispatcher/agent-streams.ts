/**
 * The leader's ends of all agent connections (its gRPC server in real Docker). Incoming messages go to the
 * dispatcher and the log broker. Their responses are sent in order and retransmitted if lost.
 */
import type { AgentRoute, LeaderComponent, ManagerContext } from '../leader.ts';
import { Stream, type StreamFrame, type StreamPort } from './stream.ts';
import type { ManagerMessage } from './protocol.ts';

const SERVICES = ['dispatcher', 'logbroker'] as const;

interface Connection {
  readonly route: AgentRoute;
  readonly stream: Stream;
}

export class AgentStreams implements LeaderComponent, StreamPort {
  private readonly context: ManagerContext;
  readonly name = 'agent-streams';
  /** Connections by node. An agent has one at a time. */
  private readonly connections = new Map<string, Connection>();

  constructor(context: ManagerContext) {
    this.context = context;
  }

  start(): void {}

  stop(): void {
    for (const { stream } of this.connections.values()) stream.close();
    this.connections.clear();
  }

  receiveFromAgent(route: AgentRoute, message: unknown): boolean {
    const frame = message as StreamFrame;
    let connection = this.connections.get(route.nodeId);
    // Ignore a late frame from a connection that the agent has since replaced.
    if (connection && frame.session < connection.stream.session) return true;
    if (!connection || frame.session > connection.stream.session) {
      if (frame.seq !== 1) {
        this.reset(route, frame.session);
        return true;
      }
      connection?.stream.close();
      const stream = new Stream(this.context.runtime, this, route.nodeId, frame.session);
      connection = { route, stream };
      this.connections.set(route.nodeId, connection);
    }
    connection.stream.receive(frame);
    return true;
  }

  /**
   * Sends a message to an agent. Does nothing if the message belongs to a session other than the agent's
   * current one.
   */
  send(route: AgentRoute, label: string, message: ManagerMessage): void {
    const connection = this.connections.get(route.nodeId);
    if (connection?.stream.session === message.session) connection.stream.send(label, message);
  }

  // --- sending and receiving on agent streams (StreamPort interface)
  transmit(stream: Stream, label: string, frame: StreamFrame): void {
    const connection = this.connections.get(stream.nodeId);
    if (connection?.stream === stream) this.context.sendToAgent(connection.route, label, frame);
  }

  deliver(stream: Stream, body: unknown): void {
    const connection = this.connections.get(stream.nodeId);
    if (connection?.stream !== stream) return;
    for (const name of SERVICES)
      if (this.context.part(name)?.receiveFromAgent?.(connection.route, body)) return;
  }

  givenUp(stream: Stream): void {
    if (this.connections.get(stream.nodeId)?.stream === stream)
      this.connections.delete(stream.nodeId);
  }

  private reset(route: AgentRoute, session: number): void {
    const frame: StreamFrame = { session, seq: 0, ack: 0, reset: 'node not registered' };
    this.context.sendToAgent(route, 'reset', frame);
  }
}

/** Sends a message to an agent over the leader's stream to that agent. */
export function sendOnStream(
  context: ManagerContext,
  route: AgentRoute,
  label: string,
  message: ManagerMessage,
): void {
  (context.part('agent-streams') as AgentStreams | undefined)?.send(route, label, message);
}
