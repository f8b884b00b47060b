/**
 * The leader's certificate authority (swarmkit `ca/server.go`). It issues a certificate in exchange for a
 * join token, which creates the node object, and renews it with the role that the role manager assigned.
 */
import type { NodeAvailability, NodeRole } from '../../../api/index.ts';
import type { RpcResponder } from '../rpc/index.ts';
import {
  invalidArgument,
  rpcError,
  type RpcError,
  type StoredNode,
  type Transaction,
  type WriteView,
} from '../store/index.ts';
import type { ManagerContext } from '../leader.ts';
import { crossSign, signNode } from './certificates.ts';
import { signerOf } from './root.ts';

/** The default lifetime of a node certificate (swarmkit's `DefaultNodeCertExpiration`). */
const DEFAULT_EXPIRY_NS = 90 * 24 * 3_600_000_000_000;

export interface IssueRequest {
  readonly token: string;
  readonly availability: NodeAvailability;
  /** The certificate's public key, as base64-encoded DER. */
  readonly publicKey: string;
}
export type RenewRequest = Pick<IssueRequest, 'publicKey'> & { readonly nodeId: string };
export interface IssuedCertificate {
  readonly nodeId: string;
  readonly role: NodeRole;
  /** The node's certificate in PEM format. `issuer` is the root that signed it. */
  readonly certificate: string;
  readonly issuer: string;
}

export const ERR_TOKEN = invalidArgument({ rule: 'token-refused' });

/** Handles a node's request for a certificate, like swarmkit's `IssueNodeCertificate`. */
export function issueCertificate(
  context: ManagerContext,
  request: IssueRequest,
  responder: RpcResponder,
): void {
  const [cluster] = context.store.all('cluster');
  const tokens = cluster?.RootCA.JoinTokens;
  const role: NodeRole | undefined =
    request.token === tokens?.Manager
      ? 'manager'
      : request.token === tokens?.Worker
        ? 'worker'
        : undefined;
  if (!role) return responder.fail(ERR_TOKEN);
  context.store.update(new CreateNode(context, context.newId(), role, request, responder));
}

/** Signs a certificate for a node that already has the given role in the store. */
export function issueFor(
  context: Pick<ManagerContext, 'store' | 'runtime' | 'clock'>,
  nodeId: string,
  role: NodeRole,
  publicKey: string,
): IssuedCertificate {
  const cluster = context.store.all('cluster')[0]!;
  const signer = signerOf(cluster);
  const random = context.runtime.random('ca/serial');
  const expiry = cluster.Spec.CAConfig.NodeCertExpiry || DEFAULT_EXPIRY_NS;
  const names = { nodeId, role, clusterId: cluster.ID };
  const unixUs = context.clock.localUs();
  const own = signNode(signer, names, publicKey, random, unixUs, expiry);
  const certificate = cluster.RootCA.RootRotation ? own + crossSign(signer, cluster.RootCA) : own;
  return { nodeId, role, certificate, issuer: signer.CACert };
}

/**
 * Creates the store's record for a joining node. Its hostname and platform stay empty until it reports
 * them.
 */
export function newNode(id: string, role: NodeRole, availability: NodeAvailability): StoredNode {
  return {
    ID: id,
    Version: { Index: 0 },
    CreatedAt: '',
    UpdatedAt: '',
    Spec: { Labels: {}, Role: role, Availability: availability },
    Description: {
      Hostname: '',
      Platform: { Architecture: '', OS: '' },
      Resources: {},
      Engine: { EngineVersion: '', Plugins: [] },
    },
    Status: { State: 'unknown', Addr: '' },
    Role: role,
    Certificate: { Status: 'issued', Role: role },
  };
}

class CreateNode implements Transaction {
  private readonly context: ManagerContext;
  private readonly id: string;
  private readonly role: NodeRole;
  private readonly request: IssueRequest;
  private readonly responder: RpcResponder;
  readonly summary: string;
  constructor(
    context: ManagerContext,
    id: string,
    role: NodeRole,
    request: IssueRequest,
    responder: RpcResponder,
  ) {
    this.context = context;
    this.id = id;
    this.role = role;
    this.request = request;
    this.responder = responder;
    this.summary = `node ${id} joins as ${role}`;
  }
  run(tx: WriteView): RpcError | undefined {
    return tx.create('node', newNode(this.id, this.role, this.request.availability));
  }
  committed(): void {
    const { context, id, role, request } = this;
    this.responder.answer(issueFor(context, id, role, request.publicKey));
  }
  refused(error: RpcError): void {
    this.responder.fail(error);
  }
}

/** Renews a certificate, with the node's current role. */
export function renewCertificate(
  context: ManagerContext,
  { nodeId, publicKey }: RenewRequest,
  responder: RpcResponder,
): void {
  if (!context.store.get('node', nodeId))
    return responder.fail(rpcError('NotFound', `node ${nodeId} not found`));
  context.store.update(new RenewNode(context, nodeId, publicKey, responder));
}

class RenewNode implements Transaction {
  private readonly context: ManagerContext;
  private readonly id: string;
  private readonly publicKey: string;
  private readonly responder: RpcResponder;
  readonly summary: string;
  private role: NodeRole = 'worker';
  constructor(context: ManagerContext, id: string, publicKey: string, responder: RpcResponder) {
    this.context = context;
    this.id = id;
    this.publicKey = publicKey;
    this.responder = responder;
    this.summary = `node ${id} renews its certificate`;
  }
  run(tx: WriteView): RpcError | undefined {
    const node = tx.get('node', this.id);
    if (!node) return rpcError('NotFound', `node ${this.id} not found`);
    this.role = node.Role;
    if (node.Certificate.Status === 'issued' && node.Certificate.Role === node.Role)
      return undefined;
    return tx.update('node', { ...node, Certificate: { Status: 'issued', Role: node.Role } });
  }
  committed(): void {
    this.responder.answer(issueFor(this.context, this.id, this.role, this.publicKey));
  }
  refused(error: RpcError): void {
    this.responder.fail(error);
  }
}
