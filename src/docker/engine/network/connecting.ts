/**
 * Connecting containers to networks and disconnecting them (moby `daemon/container_operations.go`
 * ConnectToNetwork, DisconnectFromNetwork).
 */
import { type ApiError, type EndpointSettings } from '../../../api/index.ts';
import { STAYS_ON_HOST, valueIn } from '../../../api/versions/index.ts';
import type { AttachEnd, ContainerDirectory, ContainerFace, SwarmNetworks } from './contract.ts';
import {
  CONFLICT_HOST,
  checkEndpoint,
  checkMix,
  isPredefined,
  newAttachment,
  addOwnNames,
} from './endpoint-rules.ts';
import type { ContainerState, NetworkRecord } from './records.ts';
import { type SandboxHost, joinNetwork, leaveNetwork } from './sandboxes.ts';

export interface ConnectHost extends SandboxHost {
  readonly directory: ContainerDirectory;
  readonly states: Map<string, ContainerState>;
  findNetwork(reference: string): NetworkRecord | undefined;
  networkNamed(name: string): NetworkRecord | undefined;
  ambiguity(reference: string): string | undefined;
  notFound(reference: string): ApiError;
  event(action: string, network: NetworkRecord, container?: string): void;
  refreshFiles(state: ContainerState): void;
  readonly swarm: SwarmNetworks | undefined;
  /** Whether a standalone container needs an address from a swarm manager before it can join this network. */
  isOfSwarm(state: ContainerState, reference: string): boolean;
}

function findState(
  on: ConnectHost,
  reference: string,
): { readonly face: ContainerFace; readonly state: ContainerState } | ApiError {
  if (reference === '') return { status: 400, message: 'invalid name or ID supplied: ""' };
  const face = on.directory.findContainer(reference);
  const state = face && on.states.get(face.id);
  if (!face || !state) return { status: 404, message: `No such container: ${reference}` };
  return { face, state };
}

/**
 * Asks the swarm for an address before a running container connects to a swarm network
 * (`findAndAttachNetwork`). Returns false if no such request is needed.
 */
export function attachContainer(
  on: ConnectHost,
  networkRef: string,
  containerRef: string,
  settings: Partial<EndpointSettings> | null,
  end: AttachEnd,
): boolean {
  const found = findState(on, containerRef);
  if ('status' in found || !found.face.running) return false;
  const { face, state } = found;
  if (!on.isOfSwarm(state, networkRef)) return false;
  const name = on.findNetwork(networkRef)?.name ?? networkRef;
  if (state.attachments.get(name)?.endpoint) {
    const message = `${face.name} is already attached to network ${name}`;
    end.done({ status: 403, message });
    return true;
  }
  const attachment = newAttachment(settings);
  state.attachments.set(name, attachment);
  on.swarm!.attach(name, face.id, attachment.ipv4 ?? '', new Joining(on, state, name, end));
  return true;
}

class Joining implements AttachEnd {
  private readonly on: ConnectHost;
  private readonly state: ContainerState;
  private readonly name: string;
  private readonly end: AttachEnd;

  constructor(on: ConnectHost, state: ContainerState, name: string, end: AttachEnd) {
    this.on = on;
    this.state = state;
    this.name = name;
    this.end = end;
  }

  done(error: ApiError | undefined): void {
    const { on, state, name } = this;
    const network = on.findNetwork(name);
    const attachment = state.attachments.get(name);
    const refused =
      error ??
      (network && attachment
        ? (checkMix(state, network, (other) => on.networkNamed(other)) ??
          joinNetwork(on, state, network, attachment))
        : on.notFound(name));
    if (refused) {
      state.attachments.delete(name);
      if (attachment?.granted) on.swarm!.detach(attachment.granted.taskId);
    } else {
      on.event('connect', network!, state.config.containerId);
      on.refreshFiles(state);
    }
    this.end.done(refused);
  }
}

export function connectContainer(
  on: ConnectHost,
  networkRef: string,
  containerRef: string,
  settings: Partial<EndpointSettings> | null,
): ApiError | undefined {
  const found = findState(on, containerRef);
  if ('status' in found) return found;
  const { face, state } = found;
  const several = on.ambiguity(networkRef)?.replace('based ', '');
  if (several !== undefined)
    return { status: 400, message: `network ${networkRef} is ambiguous (${several})` };
  const network = on.findNetwork(networkRef);
  if (!network) return on.notFound(networkRef);
  const mixed = checkMix(state, network, (name) => on.networkNamed(name));
  if (mixed) return mixed;
  const twice: ApiError | undefined = state.attachments.get(network.name)?.endpoint && {
    status: 403,
    message: `endpoint with name ${state.name} already exists in network ${network.name}`,
  };
  if (face.running && twice && !isPredefined(network.name)) return twice;
  const attachment = newAttachment(settings);
  const refused =
    checkEndpoint(network, attachment, false, on.release) ?? (face.running ? twice : undefined);
  if (refused) return refused;
  if (!isPredefined(network.name)) addOwnNames(attachment, state);
  const before = state.attachments.get(network.name);
  state.attachments.set(network.name, attachment);
  if (!face.running) return undefined;
  const failed = joinNetwork(on, state, network, attachment);
  if (failed) {
    leaveNetwork(on, state, attachment);
    if (before) state.attachments.set(network.name, before);
    else state.attachments.delete(network.name);
    return failed;
  }
  on.event('connect', network, face.id);
  on.refreshFiles(state);
  return undefined;
}

export function disconnectContainer(
  on: ConnectHost,
  networkRef: string,
  containerRef: string,
  force: boolean,
): ApiError | undefined {
  const found = findState(on, containerRef);
  const network = on.findNetwork(networkRef);
  if ('status' in found) {
    if (!force) return found;
    if (!network) return on.notFound(networkRef);
    return { status: 404, message: `endpoint ${containerRef} not found` };
  }
  if (!network) return on.notFound(networkRef);
  const { face, state } = found;
  if (state.config.networkMode === 'host' && network.driver === 'host')
    return valueIn(on.release, STAYS_ON_HOST) ?? CONFLICT_HOST;
  const attachment = state.attachments.get(network.name);
  if (!attachment || (face.running && !attachment.endpoint)) {
    const the = face.running ? '' : 'the ';
    const message = `container ${face.id} is not connected to ${the}network ${network.name}`;
    return { status: 500, message };
  }
  if (face.running) {
    leaveNetwork(on, state, attachment);
    on.event('disconnect', network, face.id);
  }
  state.attachments.delete(network.name);
  if (attachment.granted) on.swarm?.detach(attachment.granted.taskId);
  if (face.running) on.refreshFiles(state);
  // For a running container, this is the second `disconnect` event. The real daemon emits two as well.
  on.event('disconnect', network, face.id);
  return undefined;
}
