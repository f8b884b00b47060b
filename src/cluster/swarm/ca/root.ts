/** The root CA part of the cluster object (`ca.CreateRootCA`), and changes to it. */
import type { TlsInfo } from '../../../api/index.ts';
import type { RandomStream } from '../../../lib/base/index.ts';
import type { StoredCluster, StoredRootCa } from '../store/index.ts';
import { issuerOf, makeRoot, type Signer } from './certificates.ts';
import { certificateHash, newJoinToken } from './tokens.ts';

export function newRootCa(random: RandomStream, unixUs: number): StoredRootCa {
  return rootOf(makeRoot(random, unixUs), random, 0);
}

function rootOf(signer: Signer, random: RandomStream, rotation: number): StoredRootCa {
  const hash = certificateHash(signer.CACert);
  const { subject, publicKey } = issuerOf(signer.CACert);
  return {
    CACert: signer.CACert,
    CAKey: signer.CAKey,
    CACertHash: hash,
    JoinTokens: { Worker: newJoinToken(random, hash), Manager: newJoinToken(random, hash) },
    IssuerSubject: subject,
    IssuerPublicKey: publicKey,
    LastForcedRotation: rotation,
  };
}

/**
 * Replaces the old root with the new one and generates new tokens. Called once all nodes have certificates
 * from the new root.
 */
export function finishRotation(root: StoredRootCa, random: RandomStream): StoredRootCa {
  return root.RootRotation ? rootOf(root.RootRotation, random, root.LastForcedRotation) : root;
}

/** The current signer. During a rotation, that is the new root. */
export function signerOf({ RootCA }: StoredCluster): Signer {
  return RootCA.RootRotation ?? RootCA;
}

/** The part of the root CA that a node stores. */
export type PublicRoot = Pick<
  StoredRootCa,
  'CACert' | 'CACertHash' | 'IssuerSubject' | 'IssuerPublicKey'
>;

export function publicRoot({ RootCA }: StoredCluster): PublicRoot {
  const { CACert, CACertHash, IssuerSubject, IssuerPublicKey } = RootCA;
  return { CACert, CACertHash, IssuerSubject, IssuerPublicKey };
}

export function tlsInfo(root: StoredRootCa): TlsInfo {
  const { subject, publicKey } = root.RootRotation
    ? issuerOf(root.RootRotation.CACert)
    : { subject: root.IssuerSubject, publicKey: root.IssuerPublicKey };
  return {
    TrustRoot: root.CACert,
    CertIssuerSubject: subject,
    CertIssuerPublicKey: publicKey,
  };
}
