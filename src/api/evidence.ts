/** Evidence: the failures that a node has recorded, as `GET /xray/evidence` returns them, oldest first. */
import type { LogEntry, Runtime, Witness } from '../lib/base/index.ts';
import type { HostEvidence } from './host-evidence.ts';
import type { NetEvidence } from './net-evidence.ts';

export type EvidenceFact = HostEvidence | NetEvidence;
export type Evidence<Fact extends EvidenceFact = EvidenceFact> = LogEntry<Fact>;
export type EvidenceOf<Kind extends EvidenceFact['kind']> = Evidence<
  EvidenceFact & { readonly kind: Kind }
>;

/** Records a failure. Equal facts are merged, so leave out values that differ each time. */
export function recordEvidence(runtime: Runtime, fact: EvidenceFact, witness: Witness = {}): void {
  runtime.evidence.add(fact, witness, runtime.now, runtime.cause);
}
