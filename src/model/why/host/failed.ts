/** A failed command under examination. */
import type { Evidence, EvidenceOf } from '../../../api/index.ts';
import type { CommandFacts, DockerCall } from '../../commands/facts.ts';
import type { Finding } from '../finding.ts';
import type { Site } from './site.ts';

/** A failed command, with the evidence that it caused. */
interface Failed {
  readonly site: Site;
  readonly symptom: Finding;
  readonly command: CommandFacts;
  /** The first line of its error output. */
  readonly output: string;
  readonly isOwn: (entry: Evidence) => boolean;
  /** A refusal by the client or by the daemon. */
  readonly rejected: EvidenceOf<'rejected' | 'config-invalid'> | undefined;
}

export interface FailedCall extends Failed {
  readonly call: DockerCall;
}
