/** Secrets that a RUN mounts, requested from the client one at a time (moby/buildkit `session/secrets`). */
import {
  CHECK_AGENT,
  GET_SECRET,
  GRPC_NOT_FOUND,
  GRPC_OK,
  ProtoWriter,
  readProto,
  type GrpcStatus,
} from '../../../../api/index.ts';
import { NO_BYTES } from '../../../../lib/base/index.ts';
import type { ExecMount, ExecOperation } from './llb.ts';
import type { BuildSession, SessionCaller } from './client-sessions.ts';
import type { Vertex } from './vertex.ts';
import type { StepHost } from './step-host.ts';
import { DOCKERFILE_FRONTEND } from '../../../../api/versions/index.ts';

export interface FetchedSecret {
  readonly mount: ExecMount;
  readonly data: Uint8Array;
}

/** The RUN that waits for its secrets. */
export interface SecretTaker {
  readonly op: ExecOperation;
  readonly vertex: Vertex;
  readonly solver: StepHost;
  /** Receives all the secrets, or the error for a required one that is missing. */
  secretsFetched(secrets: readonly FetchedSecret[] | string): void;
}

export class SecretFetch implements SessionCaller {
  private readonly exec: SecretTaker;
  private readonly mounts: readonly ExecMount[];
  private readonly got: FetchedSecret[] = [];
  private at = 0;
  private data: Uint8Array = NO_BYTES;

  constructor(exec: SecretTaker) {
    this.exec = exec;
    const { mounts } = exec.op;
    this.mounts = mounts.filter(({ kind }) => kind === 'secret' || kind === 'ssh');
  }

  begin(): void {
    this.next();
  }

  private get session(): BuildSession | undefined {
    for (const job of this.exec.vertex.jobs) if (job.session) return job.session;
    return undefined;
  }

  private next(): void {
    const mount = this.mounts[this.at];
    if (!mount) return this.exec.secretsFetched(this.got);
    const method = mount.kind === 'secret' ? GET_SECRET : CHECK_AGENT;
    const { session } = this;
    if (!session?.offers(method)) return this.absent(mount);
    this.data = NO_BYTES;
    const stream = session.call(method, [], this);
    session.sendLast(stream, new ProtoWriter().text(1, mount.id).finish());
  }

  private absent(mount: ExecMount): void {
    if (mount.required) {
      const id = JSON.stringify(mount.id);
      const { isModern } = this.exec.solver.core.inRelease(DOCKERFILE_FRONTEND);
      const noKey = `no SSH key ${id} forwarded from the client`;
      return this.exec.secretsFetched(
        mount.kind === 'ssh'
          ? noKey
          : `secret ${mount.id}${isModern ? '' : ' not found'}: not found`,
      );
    }
    this.at++;
    this.next();
  }

  answered(_stream: number, message: Uint8Array): void {
    for (const field of readProto(message) ?? []) if (field.field === 1) this.data = field.bytes;
  }

  ended(_stream: number, { code, message }: GrpcStatus): void {
    const mount = this.mounts[this.at]!;
    if (code === GRPC_NOT_FOUND) return this.absent(mount);
    if (code !== GRPC_OK)
      return this.exec.secretsFetched(`rpc error: code = Unknown desc = ${message}`);
    if (mount.kind === 'secret') this.got.push({ mount, data: this.data });
    this.at++;
    this.next();
  }
}
