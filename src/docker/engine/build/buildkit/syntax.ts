/**
 * `# syntax=IMAGE` (buildkit `dockerfile2llb/directives.go`, `frontend/gateway`). That image's frontend
 * reads the Dockerfile, so the image is looked up and pulled first.
 *
 * Known difference: only Docker's own frontends are known, and they run inside the simulator.
 */
import { MILLISECOND_US, decodeUtf8, type Wakeable } from '../../../../lib/base/index.ts';
import {
  fullName,
  isReferenceError,
  parseReference,
  withDefaultTag,
} from '../../../../api/index.ts';
import { BuildFailure } from '../dockerfile/failure.ts';
import { findImage, type FoundImage } from './image-source.ts';
import type { Pseudo, RunningBuild } from './running-build.ts';
import { llbNode } from './llb.ts';
import type { Vertex } from './vertex.ts';
import type { Language } from '../dockerfile/dialect.ts';

/**
 * A listener that waits for the frontend named by `# syntax=`, and reads the Dockerfile once that frontend is
 * available.
 */
export interface FrontendWaiter {
  /** Called when the Dockerfile frontend's image has to be pulled before the Dockerfile can be read. */
  awaitFrontend(vertex: Vertex, text: string): void;
  frontendFetched(result: Language | BuildFailure): void;
}

const RESOLVE_US = 560 * MILLISECOND_US;
const DIRECTIVE = /^#\s*([a-zA-Z][a-zA-Z0-9]*)\s*=\s*(.+?)\s*$/;

/**
 * Returns the image named by the `# syntax=` directive at the top of a Dockerfile. If there are several, the
 * last one wins.
 */
export function detectSyntax(dockerfile: Uint8Array): string | undefined {
  let found: string | undefined;
  for (const line of decodeUtf8(dockerfile)
    .replace(/^\ufeff/, '')
    .split('\n')) {
    const match = DIRECTIVE.exec(line.replace(/\r$/, ''));
    if (!match) break;
    if (match[1]!.toLowerCase() === 'syntax') found = match[2]!.split(' ')[0];
  }
  return found;
}

export function fetchFrontend(job: RunningBuild, text: string, frontend: FrontendWaiter): void {
  new SyntaxFetch(job, text, frontend).begin();
}

class SyntaxFetch implements Wakeable {
  private readonly job: RunningBuild;
  private readonly text: string;
  private readonly frontend: FrontendWaiter;
  private name = '';
  private pseudo: Pseudo | undefined;
  private found: FoundImage | BuildFailure | undefined;

  constructor(job: RunningBuild, text: string, frontend: FrontendWaiter) {
    this.job = job;
    this.text = text;
    this.frontend = frontend;
  }

  begin(): void {
    const reference = parseReference(this.text, this.job.core);
    if (isReferenceError(reference))
      return this.frontend.frontendFetched(new BuildFailure(reference.referenceError));
    const { tag, digest } = withDefaultTag(reference);
    this.name = `${fullName(reference)}${digest === undefined ? `:${tag}` : `@${digest}`}`;
    this.pseudo = this.job.beginPseudo(`resolve image config for ${this.name}`);
    this.found = findImage(this.job.core, this.name, false);
    this.job.core.runtime.setTimer(RESOLVE_US, this, 'resolved');
  }

  wake(): void {
    const { job, found } = this;
    if (job.isOver) return;
    if (found instanceof BuildFailure) {
      job.endPseudo(this.pseudo!, found.message);
      return this.frontend.frontendFetched(found);
    }
    job.endPseudo(this.pseudo!);
    const digest = found?.manifest ? `@${found.manifest.digest}` : '';
    const node = llbNode({ kind: 'image', reference: this.name, forcePull: false }, [], {
      name: `docker-image://${this.name}${digest}`,
    });
    this.frontend.awaitFrontend(job.solver.request(job, node), this.text);
  }
}
