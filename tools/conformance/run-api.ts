/** `npm run test:conformance -- api`: raw exchanges with the Engine API, compared with a real engine's. */
import { STATUS_CODES } from 'node:http';
import type { ApiRequest } from '../../src/api/index.ts';
import { compareRecordings } from './compare/exchanges.mjs';
import { Driver, type OpenExchange } from './driver.ts';
import { recordAnswer, pick, type Answer } from './exchange.ts';
import type { OracleRunner } from '../../src/testing/conformance/runner.ts';
import { waitFor } from '../../src/bin/serve/conditions.ts';

interface RecordedRequest {
  readonly method: string;
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: unknown;
  readonly text?: string;
  readonly base64?: string;
  readonly bodyFrom?: string;
  readonly fill?: { readonly key: string; readonly text: string; readonly times: number };
  readonly stdin?: readonly (string | number)[];
}
interface Step {
  readonly node?: string;
  readonly request?: RecordedRequest;
  readonly save?: Readonly<Record<string, string>>;
  readonly as?: string;
  readonly take?: { readonly lines?: number; readonly frames?: number };
  readonly ms?: number;
  readonly during?: { readonly after?: number; readonly requests: readonly RecordedRequest[] };
  readonly wait?: string;
  readonly timeout?: number;
  readonly power?: 'off' | 'on' | 'stop' | 'start';
}
interface Recording {
  readonly name: string;
  readonly nodes: number;
  /** The recorded engine's version. */
  readonly engine?: string;
  readonly steps: readonly Step[];
}

function isRecording(value: unknown): value is Recording {
  const v = value as Partial<Recording> | null;
  return (
    typeof v?.nodes === 'number' &&
    Array.isArray(v.steps) &&
    v.steps.some((step) => typeof step === 'object' && step !== null && 'request' in step)
  );
}

/**
 * Default delay between a step's main request and its concurrent (`during`) requests, as in the recordings.
 */
const DURING_AFTER_MS = 700;
/** Client timeout, in virtual seconds. */
const GIVE_UP_SECONDS = 90;

class Replay {
  private readonly driver: Driver;
  private readonly print: (line: string) => void;
  private readonly saved = new Map<string, string | Uint8Array>();

  constructor(driver: Driver, print: (line: string) => void) {
    this.driver = driver;
    this.print = print;
  }

  perform(step: Step): Step & { response?: unknown } {
    if (step.wait !== undefined) {
      if (!waitFor(this.driver, step.node ?? 'node1', step.wait, step.timeout)) {
        this.print(`  wait failed: ${step.wait}`);
      }
    } else if (step.power) {
      this.driver.power(step.node!, step.power);
      if (step.power !== 'off') this.driver.runSeconds(1);
    } else if (step.request) return { ...step, response: this.exchange(step, step.request) };
    return { ...step };
  }

  private exchange(step: Step, request: RecordedRequest): Answer {
    const { driver } = this;
    // Pause briefly, since a real engine also needs a moment to finish work started by the previous request.
    driver.runSeconds(0.002);
    const open = driver.openApi(step.node!, this.build(request));
    const started = driver.nowSeconds;
    if (step.during) {
      driver.runSeconds((step.during.after ?? DURING_AFTER_MS) / 1000);
      for (const other of step.during.requests) {
        const side = driver.openApi(step.node!, this.build(other));
        driver.runUntil(() => side.ended, GIVE_UP_SECONDS);
      }
    }
    if (request.stdin) this.feed(open, request.stdin);
    const limit = (step.ms ?? GIVE_UP_SECONDS * 1000) / 1000 - (driver.nowSeconds - started);
    const done = () => open.ended || enough(open.pieces, step.take);
    const inTime = driver.runUntil(done, Math.max(limit, 0));
    const cut = !inTime || !open.ended;
    if (cut) open.hangUp();
    // If the client disconnects after reading a given number of lines, drop any later chunks, even those that
    // arrived at the same instant.
    const { pieces } = open;
    while (step.take && pieces.length > 1 && enough(pieces.slice(0, -1), step.take)) pieces.pop();
    const answer = recordAnswer(open, request.method, step.as, cut, STATUS_CODES);
    for (const [name, path] of Object.entries(step.save ?? {})) {
      const value = pick(open, answer, path);
      // A missing value is saved as the string "undefined", as it was when the recording was made.
      this.saved.set(name, value ?? 'undefined');
    }
    return answer;
  }

  private feed(open: OpenExchange, stdin: readonly (string | number)[]): void {
    this.driver.runUntil(() => open.head !== undefined || open.ended, GIVE_UP_SECONDS);
    for (const item of stdin) {
      if (typeof item === 'number') this.driver.runSeconds(item / 1000);
      else open.send(Buffer.from(item));
    }
    open.closeInput();
  }

  private build(request: RecordedRequest): ApiRequest {
    const headers: Record<string, string> = { host: 'docker' };
    for (const [name, value] of Object.entries(request.headers ?? {})) {
      headers[name.toLowerCase()] = this.fill(value);
    }
    return {
      method: request.method,
      path: this.fill(request.path),
      headers,
      body: this.body(request),
    };
  }

  private body(request: RecordedRequest): Uint8Array {
    if (request.bodyFrom !== undefined) {
      const saved = this.saved.get(request.bodyFrom);
      return typeof saved === 'string' || saved === undefined ? Buffer.from(saved ?? '') : saved;
    }
    if (request.base64 !== undefined) return Buffer.from(request.base64, 'base64');
    if (request.text !== undefined) return Buffer.from(this.fill(request.text));
    if (request.body === undefined) return new Uint8Array(0);
    let body = request.body;
    if (request.fill) {
      const { key, text, times } = request.fill;
      const data = Buffer.from(text.repeat(times)).toString('base64');
      body = { ...(body as object), [key]: data };
    }
    return Buffer.from(this.fill(JSON.stringify(body)));
  }

  private fill(text: string): string {
    return text.replace(/@([A-Z][A-Z0-9_]*)@/g, (whole, name: string) => {
      const value = this.saved.get(name);
      return typeof value === 'string' ? value : whole;
    });
  }
}

function enough(pieces: readonly Uint8Array[], take: Step['take']): boolean {
  if (!take) return false;
  const bytes = Buffer.concat(pieces);
  if (take.lines !== undefined) return bytes.toString().split('\n').length - 1 >= take.lines;
  let count = 0;
  for (let at = 0; at + 8 <= bytes.length; at += 8 + bytes.readUInt32BE(at + 4)) {
    if (at + 8 + bytes.readUInt32BE(at + 4) <= bytes.length) count++;
  }
  return count >= (take.frames ?? 0);
}

export const runApiFile: OracleRunner = (file, content, options, excuses) => {
  if (!isRecording(content)) return undefined;
  if (options.only.length > 0 && !options.only.some((p) => content.name.startsWith(p))) {
    return { passed: 0, failures: [] };
  }
  const replay = new Replay(new Driver(content.nodes, 1, content.engine), options.print);
  const steps = content.steps.map((step) => replay.perform(step));
  const simulated = { ...content, steps };
  options.write?.(file, simulated);
  return compareRecordings(content, simulated, options.print, excuses);
};
