/**
 * Store records: the Engine API's types plus the fields that swarmkit keeps but the API does not show
 * (`api/objects.proto`). control/ builds API responses from them and omits those fields. Every record in the
 * store is deeply frozen.
 */
import type * as Api from '../../../api/index.ts';

export interface Annotations {
  readonly Name: string;
  readonly Labels: Api.Labels;
}

/** A node's address on a network (the load balancer's endpoint there). */
export interface NodeAttachment {
  readonly NetworkID: string;
  /** The address in CIDR notation. The list has one element once the address is allocated. */
  readonly Addresses: readonly string[];
}

export interface StoredNode extends Api.Node {
  /** The node's observed role. `Spec.Role` is the desired role, and the API shows only that. */
  Role: Api.NodeRole;
  /**
   * The status of the node's certificate, as the CA sees it. After a promotion, the status returns to
   * 'issued' once the node has renewed its certificate.
   */
  Certificate: {
    Status: 'unknown' | 'pending' | 'issued' | 'renew' | 'rotate';
    Role: Api.NodeRole;
  };
  Attachments?: NodeAttachment[];
  /** Port of the networking data path; 0 for the default. */
  VXLANUDPPort?: number;
}

export interface StoredService extends Api.Service {
  /** Version of the service object when Spec was last set; compared with a task's spec version. */
  SpecVersion: Api.Version;
  PreviousSpecVersion?: Api.Version;
}

export interface StoredTask extends Api.Task {
  Spec: Api.TaskSpec;
  /** Version of the service spec that this task was created from. */
  SpecVersion?: Api.Version;
  /** The service's name and labels when the task was created. */
  ServiceAnnotations: Annotations;
  /** The service's endpoint when the task was created, with allocated ports. */
  Endpoint?: Api.Endpoint;
  /** When the leader wrote the status, and which node was leader. */
  AppliedAt?: string;
  AppliedBy?: string;
}

export interface StoredNetwork extends Api.Network {
  PendingDelete?: boolean;
}

export type StoredSecret = Api.Secret;
export type StoredConfig = Api.Config;

/**
 * A gossip encryption key. The cluster stores these keys and sends them to agents as real Docker does, but the
 * simulator encrypts nothing with them.
 */
export interface EncryptionKey {
  readonly Subsystem: string;
  readonly LamportTime: number;
  /** The key's bytes, base64-encoded. */
  readonly Key: string;
}

export interface StoredRootCa {
  /** The root CA certificate, PEM-encoded. */
  readonly CACert: string;
  readonly CAKey: string;
  /** SHA-256 of the certificate as 50 base-36 digits; part of the join tokens. */
  readonly CACertHash: string;
  readonly JoinTokens: { readonly Worker: string; readonly Manager: string };
  /** The issuer's subject as Base64-encoded DER, as in the API's `TLSInfo`. */
  readonly IssuerSubject: string;
  readonly IssuerPublicKey: string;
  /** The new root certificate and key; present only while a root CA rotation is in progress. */
  readonly RootRotation?: { readonly CACert: string; readonly CAKey: string };
  readonly LastForcedRotation: number;
}

export interface StoredCluster extends Api.Meta {
  Spec: Api.SwarmSpec;
  RootCA: StoredRootCa;
  /** The managers' unlock key ("SWMKEY-1-..." without the prefix) while autolock is on. */
  UnlockKey: string;
  NetworkBootstrapKeys: readonly EncryptionKey[];
  EncryptionKeyLamportClock: number;
  /** IDs of removed nodes, whose certificates are rejected. */
  BlacklistedCertificates: readonly string[];
  DefaultAddrPool: string[];
  SubnetSize: number;
  DataPathPort: number;
}

/** The record type of each table. */
export interface Tables {
  cluster: StoredCluster;
  node: StoredNode;
  service: StoredService;
  task: StoredTask;
  network: StoredNetwork;
  secret: StoredSecret;
  config: StoredConfig;
}

/** The name a record is looked up by, which must be unique within its table. */
export function recordName<T extends keyof Tables>(table: T, record: Tables[T]): string {
  switch (table) {
    case 'cluster':
    case 'service':
    case 'network':
    case 'secret':
    case 'config':
      return ((record as { Spec: { Name?: string } }).Spec.Name ?? '').toLowerCase();
    default:
      // Other kinds have no unique name: nodes may share a name, and a task's name is derived from its
      // service and slot.
      return '';
  }
}
