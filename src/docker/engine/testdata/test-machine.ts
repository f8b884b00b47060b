/** A test host with a Docker engine, and helpers that call its API and wait for the response. */
import { BACKGROUND_PROGRAM, background } from '../background-program.ts';
import { guestPrograms } from '../../../guests/index.ts';
import { provideAll } from '../../../guests/whole.ts';
import { Runtime, decodeUtf8, encodeUtf8 } from '../../../lib/base/index.ts';
import {
  ApiCall,
  answerBeforeRoutes,
  answerNotFound,
  type ApiHead,
  type ApiRequest,
} from '../../../api/index.ts';
import {
  Kernel,
  NetworkStack,
  type Program,
  type ProgramTable,
} from '../../../linux/kernel/index.ts';
import { Engine, EngineDisk, NetworkController, hashHere, type HubName } from '../index.ts';

provideAll();

function answerTo(job: object): unknown {
  if ('source' in job) return { missing: 'source', why: 'there is no snapshot of it' };
  return 'load' in job ? true : hashHere(job);
}

export interface Answer {
  head: ApiHead | undefined;
  text: string;
  ended: boolean;
}

export class TestMachine {
  readonly runtime = new Runtime(7, 'node1');
  readonly kernel: Kernel;
  readonly stack: NetworkStack;
  readonly engine: Engine;
  readonly answers: { call: ApiCall; answer: Answer }[] = [];

  constructor(
    hub: HubName,
    extra: readonly (readonly [string, Program])[] = [],
    disk = new EngineDisk(),
  ) {
    const { runtime } = this;
    const programs: ProgramTable = new Map([
      ...guestPrograms,
      [BACKGROUND_PROGRAM, background] as const,
      ...extra,
    ]);
    this.stack = new NetworkStack({
      runtime,
      lan: { send: () => undefined, claim: () => undefined },
      hostNamespaceId: 4026531992,
      name: 'node1',
      address: '192.168.0.11/24',
      gateway: '192.168.0.1',
    });
    this.kernel = new Kernel(runtime, {
      hostname: 'node1',
      epochUs: 1_795_468_000_000_000,
      cpus: 2,
      memoryBytes: 4 * 2 ** 30,
      programs,
      outside: {
        openApi: () => undefined,
        chaos: () => undefined,
        service: () => undefined,
        compute: (job, token) => this.kernel.answer(token, answerTo(job as object)),
      },
      network: this.stack,
      networkNamespace: this.stack.host,
    });
    const { stack, kernel } = this;
    this.engine = new Engine(
      runtime,
      kernel,
      {
        name: 'node1',
        hub,
        engineVersion: '20.10.24',
        stack,
        swarm: undefined,
        makeNetworks: (containers, events) =>
          new NetworkController({
            runtime,
            stack,
            clock: kernel.wallClock,
            containers,
            events,
            address: '192.168.0.11',
            host: { resolvConf: 'nameserver 192.168.0.100\n' },
            disk: disk.networks,
          }),
      },
      disk,
    );
    this.engine.boot();
  }

  /** Advances virtual time by `us` microseconds. */
  run(us: number): void {
    const end = this.runtime.now + us;
    for (let at = this.runtime.nextAt(); at <= end; at = this.runtime.nextAt()) {
      this.runtime.now = at;
      this.runtime.fireOne();
    }
    this.runtime.now = end;
  }

  /** Starts a request. A byte array body is sent as an archive, and any other body as JSON. */
  open(method: string, path: string, body?: unknown): Answer {
    const answer: Answer = { head: undefined, text: '', ended: false };
    const isArchive = body instanceof Uint8Array;
    const type = isArchive ? 'application/x-tar' : 'application/json';
    const bytes = isArchive ? body : encodeUtf8(JSON.stringify(body ?? null));
    const request: ApiRequest = {
      method,
      path,
      headers: body === undefined ? {} : { 'content-type': type },
      body: body === undefined ? new Uint8Array(0) : bytes,
    };
    const call = new ApiCall(request, {
      head: (head) => (answer.head = head),
      data: (bytes) => (answer.text += decodeUtf8(bytes)),
      end: () => (answer.ended = true),
    });
    if (!answerBeforeRoutes(call) && !this.engine.handle(call)) answerNotFound(call);
    this.answers.push({ call, answer });
    return answer;
  }

  /** Sends a request and waits up to a minute of virtual time for the complete response. */
  call(method: string, path: string, body?: unknown): Answer {
    const answer = this.open(method, path, body);
    const limit = this.runtime.now + 60_000_000;
    while (!answer.ended && this.runtime.nextAt() <= limit) {
      this.runtime.now = this.runtime.nextAt();
      this.runtime.fireOne();
    }
    return answer;
  }

  /** Sends a request and returns the response's status and parsed JSON body. */
  json(method: string, path: string, body?: unknown): { status: number; value: unknown } {
    const answer = this.call(method, path, body);
    const value: unknown = answer.text.trim() === '' ? undefined : JSON.parse(answer.text);
    return { status: answer.head?.status ?? 0, value };
  }
}
