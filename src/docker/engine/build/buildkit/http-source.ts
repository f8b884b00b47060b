/**
 * Sources other than the client's files: request body uploads and URLs (moby/buildkit `source/http`). The
 * simulation has no git repositories, and reports that with real BuildKit's error.
 */
import { MILLISECOND_US, encodeUtf8, NO_BYTES, type Wakeable } from '../../../../lib/base/index.ts';
import { refuseGitFetch, type ApiError } from '../../../../api/index.ts';
import { digestOf, LayerBuilder } from '../../../content/index.ts';
import { newId } from '../../ids.ts';
import { Download, type DownloadEnd } from '../../registry/download.ts';
import type { HttpAnswer } from '../../registry/http-exchange.ts';
import type { Operation } from './llb.ts';
import type { StepHost } from './step-host.ts';
import { EMPTY_RESULT, type StepWork, type Vertex } from './vertex.ts';
import { skipDownload } from '../../placeholders/build-steps.ts';

const REFUSED_US = 3 * MILLISECOND_US;
const READ_US = 6 * MILLISECOND_US;

type Remote = Extract<Operation, { kind: 'http' | 'git' | 'upload' }>;

export class HttpWork implements StepWork, Wakeable, DownloadEnd {
  private readonly solver: StepHost;
  private readonly vertex: Vertex;
  private readonly op: Remote;
  private download: Download | undefined;

  constructor(solver: StepHost, vertex: Vertex, op: Remote) {
    this.solver = solver;
    this.vertex = vertex;
    this.op = op;
  }

  begin(): void {
    const { solver, vertex, op } = this;
    vertex.phase = 'running';
    vertex.work = this;
    solver.started(vertex);
    if (op.kind === 'http') {
      this.download = new Download(solver.core, op.url, this);
      return this.download.begin();
    }
    solver.core.runtime.setTimer(op.kind === 'upload' ? READ_US : REFUSED_US, this, 'end');
  }

  wake(): void {
    const { vertex, op } = this;
    if (vertex.work !== this) return;
    if (op.kind === 'upload') return this.finishUpload(op.url);
    this.refuseGit(op.url);
  }

  downloaded(answer: HttpAnswer | ApiError): void {
    const { solver, vertex, op } = this;
    if (vertex.work !== this || op.kind !== 'http') return;
    if (!('message' in answer)) {
      const digest = digestOf(answer.body);
      const { checksum = '' } = op;
      if (checksum === '' || checksum === digest)
        return this.finish(digest, op.filename, answer.body);
      const words = `digest mismatch ${digest}: ${checksum}`;
      return solver.fail(vertex, words, 'failed to load cache key: ');
    }
    const note = skipDownload(solver.core, op.url);
    if (note) return this.finish(digestOf(note), op.filename, NO_BYTES, [note]);
    const status = / with status (\d+) /.exec(answer.message)?.[1];
    const message = status === undefined ? answer.message : `invalid response status ${status}`;
    solver.fail(vertex, message, 'failed to load cache key: ');
  }

  /** Stores the request body as a single file named "context". */
  private finishUpload(url: string): void {
    const body = [...this.vertex.jobs].map((job) => job.uploaded).find((data) => data);
    this.finish(digestOf(url), 'context', body ?? new Uint8Array(0));
  }

  /** Completes the download step. Its result is a directory that contains only the downloaded file. */
  private finish(key: string, name: string, data: Uint8Array, notes: readonly string[] = []): void {
    const tree = new LayerBuilder(0).build();
    const file = { type: 'file', mode: 0o600, uid: 0, gid: 0, mtimeUs: 0, data } as const;
    const children = new Map([[name, Object.freeze(file)]]);
    this.vertex.key = key;
    const root = Object.freeze({ ...tree, children });
    this.solver.completeSource(this.vertex, { ...EMPTY_RESULT, tree: root, notes });
  }

  private refuseGit(url: string): void {
    const { solver, vertex } = this;
    const fail = (message: string) => solver.fail(vertex, message, 'failed to load cache key: ');
    if (/#[^:]*:./.test(url)) return fail('subdir not supported yet');
    const folder = `/var/lib/docker/overlay2/${newId(solver.core.ids).slice(0, 25)}/diff/`;
    solver.log(vertex, 1, encodeUtf8(`Initialized empty Git repository in ${folder}\n`));
    if (url.startsWith('git@'))
      return fail('rpc error: code = Unimplemented desc = unknown service moby.sshforward.v1.SSH');
    const { remote, words } = refuseGitFetch(url);
    solver.log(vertex, 2, encodeUtf8(words));
    fail(`failed to fetch remote ${remote}: exit status 128`);
  }

  cancel(): void {
    this.download?.abandon();
  }
}
