/** Tests of builds as buildx requests them: over `/grpc`, with the client's files over `/session`. */
import { describe, expect, it } from 'vitest';
import {
  ApiCall,
  DIFF_COPY,
  GrpcConnection,
  ProtoWriter,
  readBuildStatus,
  readPacket,
  readProto,
  textOf,
  writePacket,
  type GrpcEvent,
  type GrpcStatus,
} from '../../../../api/index.ts';
import { NO_BYTES, encodeUtf8 } from '../../../../lib/base/index.ts';
import { TestMachine } from '../../testdata/test-machine.ts';

const SOLVE = '/moby.buildkit.v1.Control/Solve';
const STATUS = '/moby.buildkit.v1.Control/Status';
const GATEWAY = '/moby.buildkit.v1.frontend.LLBBridge/';

/** A connection that was upgraded to HTTP/2. */
class Connection {
  readonly grpc: GrpcConnection;
  readonly events: GrpcEvent[] = [];
  readonly call: ApiCall;
  status = 0;

  constructor(machine: TestMachine, path: string, role: 'client' | 'server', id: string) {
    this.grpc = new GrpcConnection(role);
    const headers = {
      upgrade: 'h2c',
      'x-docker-expose-session-uuid': id,
      'x-docker-expose-session-grpc-method': DIFF_COPY,
    };
    this.call = new ApiCall(
      { method: 'POST', path, headers, body: NO_BYTES },
      {
        head: ({ status }) => (this.status = status),
        data: (bytes) => void this.events.push(...this.grpc.receive(bytes)),
        end: () => undefined,
      },
    );
    machine.engine.handle(this.call);
  }

  flush(): boolean {
    const bytes = this.grpc.takeOutput();
    if (bytes.length > 0) this.call.receive(bytes);
    return bytes.length > 0;
  }

  ask(method: string, message: Uint8Array, build = ''): number {
    const stream = this.grpc.call(method, [['buildkit-controlapi-buildid', build]]);
    this.grpc.message(stream, message);
    this.grpc.halfClose(stream);
    this.flush();
    return stream;
  }

  statusOf(stream: number): GrpcStatus | undefined {
    const found = this.events.find((event) => event.kind === 'status' && event.stream === stream);
    return found?.kind === 'status' ? found.status : undefined;
  }

  messagesOf(stream: number): Uint8Array[] {
    return this.events.flatMap((event) =>
      event.kind === 'message' && event.stream === stream ? [event.data] : [],
    );
  }
}

/** Serves one file in response to any directory request. */
function serveFile(session: Connection, path: string, content: string): void {
  const data = encodeUtf8(content);
  const stat = {
    path,
    mode: 0o644,
    uid: 0,
    gid: 0,
    size: data.length,
    mtimeUs: 1_000_000,
    linkname: '',
    devmajor: 0,
    devminor: 0,
  };
  for (const event of session.events.splice(0)) {
    if (event.kind === 'call') {
      session.grpc.message(event.stream, writePacket({ kind: 'stat', stat }));
      session.grpc.message(event.stream, writePacket({ kind: 'stat', stat: undefined }));
    } else if (event.kind === 'message') {
      const packet = readPacket(event.data);
      if (packet?.kind === 'request')
        for (const piece of [data, NO_BYTES])
          session.grpc.message(event.stream, writePacket({ kind: 'data', id: 0, data: piece }));
      else if (packet?.kind === 'fin')
        session.grpc.message(event.stream, writePacket({ kind: 'fin' }));
    } else if (event.kind === 'half-closed')
      session.grpc.status(event.stream, { code: 0, message: '' });
  }
}

function entry(key: string, value: string): Uint8Array {
  return new ProtoWriter().text(1, key).text(2, value).finish();
}

function solveRequest(ref: string, tag: string): Uint8Array {
  const exporter = new ProtoWriter().text(1, 'moby').message(2, entry('name', tag)).finish();
  return new ProtoWriter().text(1, ref).text(5, 's1').message(13, exporter).finish();
}

function frontendRequest(attributes: Readonly<Record<string, string>>): Uint8Array {
  const writer = new ProtoWriter().text(2, 'dockerfile.v0');
  for (const [key, value] of Object.entries(attributes)) writer.message(3, entry(key, value));
  return writer.finish();
}

/** Runs a build whose session opens only after the build was requested. */
function buildx(dockerfile: string, attributes: Readonly<Record<string, string>> = {}) {
  const machine = new TestMachine('stand-in');
  const control = new Connection(machine, '/grpc', 'client', '');
  const solve = control.ask(SOLVE, solveRequest('b1', 'mine'));
  const status = control.ask(STATUS, new ProtoWriter().text(1, 'b1').finish());
  const named = control.ask(`${GATEWAY}Solve`, frontendRequest(attributes), 'b1');
  const refused = control.statusOf(named);
  const words = refused?.message ?? '';
  const error = new ProtoWriter().number(1, 2).text(2, words).finish();
  const returned = words === '' ? NO_BYTES : new ProtoWriter().message(2, error).finish();
  control.ask(`${GATEWAY}Return`, returned, 'b1');
  const session = new Connection(machine, '/session', 'server', 's1');
  for (let i = 0; i < 200 && !control.statusOf(solve); i++) {
    serveFile(session, 'Dockerfile', dockerfile);
    session.flush();
    control.flush();
    machine.run(50_000);
  }
  return { machine, control, solve, status };
}

describe('the control service', () => {
  it('builds an image and reports its steps', () => {
    const { machine, control, solve, status } = buildx('FROM scratch\nCOPY Dockerfile /here\n');
    expect(control.status).toBe(101);
    expect(control.statusOf(solve)).toEqual({ code: 0, message: '' });
    expect(control.statusOf(status)).toEqual({ code: 0, message: '' });
    const steps = control.messagesOf(status).flatMap((part) => readBuildStatus(part)!.vertexes);
    expect(steps.map(({ name }) => name)).toContain('[1/1] COPY Dockerfile /here');
    const answer = readProto(control.messagesOf(solve)[0]!)!.map(({ bytes }) =>
      readProto(bytes)!.map(textOf),
    );
    const { value } = machine.json('GET', '/images/mine/json');
    const { Id, RepoTags } = value as { Id: string; RepoTags: string[] };
    expect(RepoTags).toEqual(['mine:latest']);
    expect(answer).toContainEqual(['containerimage.digest', Id]);
  });

  it('reports why a build failed', () => {
    const { control, solve } = buildx('FROM scratch\nCOPY nosuch /here\n');
    expect(control.statusOf(solve)).toMatchObject({ code: 2 });
    expect(control.statusOf(solve)!.message).toContain('nosuch');
  });

  it('reports what it does not simulate', () => {
    const { control, solve } = buildx('FROM scratch\n', { 'context:base': 'oci-layout://x' });
    const message = 'not simulated: additional build context base';
    expect(control.statusOf(solve)).toEqual({ code: 2, message });
    const stat = control.ask('/moby.buildkit.v1.frontend.LLBBridge/StatFile', NO_BYTES);
    expect(control.statusOf(stat)?.code).toBe(12);
  });
});
