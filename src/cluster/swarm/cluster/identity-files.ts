/**
 * A node's identity as files: the two state files and the certificates (moby `daemon/cluster/utils.go`, swarmkit
 * `node/node.go` loadSecurityConfig). The errors are those of `e2e/recordings/swarm-folder`.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { SWARM_FILES, type SwarmFile, type SwarmFileFault } from '../../../api/index.ts';
import { encodeUtf8, toBase64, type RandomStream } from '../../../lib/base/index.ts';
import { compareText, decodeWholeJson, isJsonFailure } from '../../../lib/go-compat/index.ts';
import {
  encryptedPem,
  isIssuedBy,
  newKey,
  privatePem,
  publicInfo,
  readCertificates,
  readPrivateKey,
  samePublicKey,
  type Certificate,
} from '../../../lib/pki/index.ts';
import { certificateHash, issuerOf, makeRoot, signNode } from '../ca/index.ts';
import { splitHostPort } from '../rpc/index.ts';
import { newId } from '../store/index.ts';
import type { NodeIdentity } from './identity.ts';
import { UNKNOWN_AUTHORITY } from './validity.ts';

export type IdentityFiles = Partial<Record<SwarmFile, string>>;

/** The unlock key of a node whose private key was read from an encrypted file. It equals no real key. */
const NOT_KNOWN = '?';
const EXPIRY_NS = 90 * 24 * 3_600_000_000_000;

export function stateFiles(identity: NodeIdentity): IdentityFiles {
  const { advertiseAddress, joinAddress = '', isDetected, remotes } = identity;
  const settings = {
    LocalAddr: joinAddress === '' ? splitHostPort(advertiseAddress)[0] : '',
    RemoteAddr: joinAddress,
    ListenAddr: identity.listenAddress,
    AdvertiseAddr: isDetected ? '' : advertiseAddress,
    DataPathAddr: identity.dataPathAddress ?? '',
    DefaultAddressPool: null,
    SubnetSize: 0,
    DataPathPort: 0,
    JoinInProgress: false,
  };
  const managers = remotes
    .toSorted((a, b) => compareText(a.nodeId, b.nodeId))
    .map(({ nodeId, address }) => ({ node_id: nodeId || undefined, addr: address }));
  const list = managers.length > 0 && { managers: JSON.stringify(managers) };
  return { settings: JSON.stringify(settings), ...list };
}

/** The key that encrypts a manager's Raft files. It lasts as long as the node's ID. */
export const raftKeyOf = ({ raftKey, nodeId }: NodeIdentity): string =>
  raftKey ?? toBase64(sha256(encodeUtf8(nodeId)));

export function certificateFiles(identity: NodeIdentity): IdentityFiles {
  const { certificate, root, unlockKey, role } = identity;
  const key = readPrivateKey(certificate?.keyPem ?? '');
  if (!certificate || typeof key === 'string') return {};
  const isManager = role === 'manager';
  const text = isManager && unlockKey !== '' ? encryptedPem(key, unlockKey) : certificate.keyPem;
  const headers = `kek-version: 0\n${isManager ? `raft-dek: ${raftKeyOf(identity)}\n` : ''}`;
  const keyFile = text.replace('\n', `\n${headers}\n`);
  return { certificate: certificate.pem, key: keyFile, root: root.CACert };
}

/** Whether this is the node's unlock key. If so, the node's private key is readable afterward. */
export function unlockWith(identity: NodeIdentity, unlockKey: string): boolean {
  if (identity.unlockKey !== NOT_KNOWN) return identity.unlockKey === unlockKey;
  const key = readPrivateKey(identity.certificate!.keyPem, unlockKey);
  if (typeof key === 'string') return false;
  identity.certificate = { ...identity.certificate!, keyPem: privatePem(key) };
  identity.unlockKey = unlockKey;
  return true;
}

type State = Omit<NodeIdentity, keyof Credentials>;
type Credentials = Pick<
  NodeIdentity,
  'nodeId' | 'role' | 'root' | 'certificate' | 'unlockKey' | 'raftKey'
>;

/** Parses the state files. `address` is the node's own, for settings that name none. */
export function readStateFiles(files: IdentityFiles, address: string): State | SwarmFileFault {
  const values: unknown[] = [];
  for (const [file, empty, type] of [
    ['settings', '{}', 'cluster.nodeStartConfig'],
    ['managers', '[]', '[]api.Peer'],
  ] as const) {
    const parsed = decodeWholeJson(files[file] ?? empty);
    const error = isJsonFailure(parsed) ? parsed.message : typeError(parsed.value, type);
    if (error) return { file, problem: 'damaged', effect: 'exit', error };
    values.push((parsed as { value: unknown }).value ?? []);
  }
  const [settings, managers] = values as [unknown, unknown[]];
  const listenAddress = textIn(settings, 'ListenAddr') || '0.0.0.0:2377';
  const advertised = textIn(settings, 'AdvertiseAddr');
  const detected = `${textIn(settings, 'LocalAddr') || address}:${splitHostPort(listenAddress)[1]}`;
  return {
    listenAddress,
    advertiseAddress: advertised || detected,
    isDetected: advertised === '',
    joinAddress: textIn(settings, 'RemoteAddr'),
    dataPathAddress: textIn(settings, 'DataPathAddr'),
    availability: 'active',
    remotes: managers
      .map((each) => ({ nodeId: textIn(each, 'node_id'), address: textIn(each, 'addr') }))
      .filter((each) => each.address !== ''),
  };
}

function typeError(value: unknown, type: string): string | undefined {
  const kind = Array.isArray(value) ? 'array' : (typeof value).replace('boolean', 'bool');
  if (value === null || kind === (type.startsWith('[]') ? 'array' : 'object')) return undefined;
  return `json: cannot unmarshal ${kind} into Go value of type ${type}`;
}

function textIn(object: unknown, name: string): string {
  const value = (object as Record<string, unknown> | null)?.[name];
  return typeof value === 'string' ? value : '';
}

const nameIn = (certificate: Certificate, attribute: string) =>
  certificate.subject.find(([name]) => name === attribute)?.[1] ?? '';

/** The ID of the swarm that the node's certificate is for. */
export function clusterIdOf({ certificate }: Pick<NodeIdentity, 'certificate'>): string {
  const [own] = readCertificates(certificate?.pem ?? '');
  return own ? nameIn(own, 'O') : '';
}

/** Loads the certificates. Returns undefined if the key or the root is missing, which Docker doesn't refuse. */
export function readCredentials(
  files: IdentityFiles,
  folder: string,
): Credentials | SwarmFileFault | undefined {
  const [root] = readCertificates(files.root ?? '');
  if (files.root !== undefined && !root) {
    const error =
      'invalid root certificates: {"code":1002,"message":"Failed to decode certificate"}';
    return { file: 'root', problem: 'damaged', effect: 'error', error };
  }
  if (!root || files.key === undefined) return undefined;
  const fault = (file: SwarmFile, problem: SwarmFileFault['problem'], text: string) => {
    const error = `error while loading TLS certificate in ${folder}/${SWARM_FILES.certificate}: ${text}`;
    return { file, problem, effect: 'error', error } as const;
  };
  const key = readPrivateKey(files.key);
  const [own, ...between] = readCertificates(files.certificate ?? '');
  if (key === 'none') return fault('key', 'damaged', 'invalid PEM-encoded private key');
  if (!own)
    return fault('certificate', 'damaged', 'tls: failed to find any PEM data in certificate input');
  if (typeof key !== 'string' && !samePublicKey(own.key, key))
    return fault('key', 'mismatched', 'tls: private key does not match public key');
  const issuer = [root, ...between.filter((each) => isIssuedBy(each, root))].find((each) =>
    isIssuedBy(own, each),
  );
  if (!issuer) return fault('root', 'mismatched', UNKNOWN_AUTHORITY);
  const keyPem = typeof key === 'string' ? files.key : privatePem(key);
  return {
    ...credentialsOf(own, files.certificate!, keyPem, issuer, files.root!),
    unlockKey: typeof key === 'string' ? NOT_KNOWN : '',
    ...raftKeyIn(files),
  };
}

function raftKeyIn({ key = '' }: IdentityFiles): { raftKey?: string } {
  const raftKey = /^raft-dek: (.+)$/m.exec(key)?.[1];
  return raftKey === undefined ? {} : { raftKey };
}

/** Without its key or its root, a node makes a new CA and signs itself a manager's certificate, with a new ID. */
export function newCredentials(
  files: IdentityFiles,
  random: RandomStream,
  unixUs: number,
): Credentials {
  const signer = makeRoot(random, unixUs);
  const key = newKey(random, 'ec');
  const names = { nodeId: newId(random), role: 'manager', clusterId: newId(random) } as const;
  const pem = signNode(signer, names, toBase64(publicInfo(key)), random, unixUs, EXPIRY_NS);
  const [own, root] = readCertificates(pem + signer.CACert);
  const made = credentialsOf(own!, pem, privatePem(key), root!, signer.CACert);
  return { ...made, unlockKey: '', ...raftKeyIn(files) };
}

function credentialsOf(
  own: Certificate,
  pem: string,
  keyPem: string,
  issuer: Certificate,
  CACert: string,
): Omit<Credentials, 'unlockKey'> {
  const { subject: IssuerSubject, publicKey: IssuerPublicKey } = issuerOf(CACert);
  return {
    nodeId: nameIn(own, 'CN'),
    role: nameIn(own, 'OU') === 'swarm-manager' ? 'manager' : 'worker',
    root: { CACert, CACertHash: certificateHash(CACert), IssuerSubject, IssuerPublicKey },
    certificate: {
      pem,
      keyPem,
      issuerSubject: toBase64(issuer.subjectBytes),
      issuerPublicKey: toBase64(publicInfo(issuer.key)),
    },
  };
}
