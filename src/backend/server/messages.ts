/** Schemas for messages from the page, which are validated before anything trusts them. */
import { z } from 'zod';
import { fromJson } from '../../lib/base/index.ts';
import type { ToCluster } from '../../host/index.ts';

const name = z.string().min(1).max(64);
const size = z.number().int().min(1).max(1000);
const bytes = z.instanceof(Uint8Array<ArrayBufferLike>);
const request = z.object({
  method: z.enum(['GET', 'HEAD', 'POST', 'PUT', 'DELETE']),
  path: z.string().startsWith('/').max(8192),
  headers: z.record(z.string().max(256), z.string().max(65_536)),
  body: bytes,
});

const toCluster = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('terminal-open'),
    node: name,
    terminal: name,
    cols: size,
    rows: size,
    purpose: z.enum(['check', 'setup']).optional(),
  }),
  z.object({ kind: z.literal('terminal-data'), node: name, terminal: name, data: z.string() }),
  z.object({
    kind: z.literal('terminal-resize'),
    node: name,
    terminal: name,
    cols: size,
    rows: size,
  }),
  z.object({ kind: z.literal('terminal-close'), node: name, terminal: name }),
  z.object({
    kind: z.literal('terminal-drawn'),
    node: name,
    terminal: name,
    length: z.number().int().min(0),
  }),
  z.object({ kind: z.literal('drawn') }),
  z.object({ kind: z.literal('api-request'), node: name, call: name, request }),
  z.object({ kind: z.literal('api-data'), node: name, call: name, data: bytes }),
  z.object({ kind: z.literal('api-close-input'), node: name, call: name }),
  z.object({ kind: z.literal('api-hang-up'), node: name, call: name }),
]);

const toBackend = z.union([
  z.object({ batch: z.array(z.unknown()).max(1000) }),
  z.object({ call: z.number().int(), name: z.string(), args: z.array(z.unknown()) }),
]);

/** The call or terminal that a message is about, extracted even if the rest can't be parsed. */
const subject = z.union([z.object({ call: name }), z.object({ terminal: name })]);
export type Subject = z.infer<typeof subject>;

/** An invalid message in a batch that the page sent. */
export interface Unreadable {
  readonly kind: 'unreadable';
  readonly about: Subject;
  readonly why: string;
}

export type PageMessage =
  | { readonly batch: readonly (ToCluster | Unreadable)[] }
  | { readonly call: number; readonly name: string; readonly args: readonly unknown[] };

/** Argument schemas for the calls that real clusters support. */
export const CALLS = {
  start: z.tuple([
    z.looseObject({
      scenario: z.looseObject({ nodes: z.number().int().min(1).max(1000) }),
      awaitsDrawing: z.boolean().default(false),
    }),
  ]),
  stop: z.tuple([]),
  resend: z.tuple([]),
  chaos: z.tuple([z.string().max(1000)]),
  addNode: z.tuple([]),
  removeNode: z.tuple([name]),
  look: z.tuple([name, request]),
  writeFile: z.tuple([name, z.string().startsWith('/').max(4096), bytes, z.number().int()]),
} as const;

/** Parses a call's arguments. If they are invalid, throws an error that says what is wrong. */
export function readArguments<N extends keyof typeof CALLS>(
  call: N,
  args: readonly unknown[],
): z.infer<(typeof CALLS)[N]> {
  const { success, data, error } = CALLS[call].safeParse(args);
  if (!success) throw new Error(`${call}: ${problem(error)}`);
  return data as z.infer<(typeof CALLS)[N]>;
}

function problem({ issues: [issue] }: z.ZodError): string {
  const session = issue!.path.join('.');
  return session === '' ? issue!.message : `${session}: ${issue!.message}`;
}

function readOne(message: unknown): ToCluster | Unreadable {
  const { success, data, error } = toCluster.safeParse(message);
  if (success) return data;
  return { kind: 'unreadable', about: subject.parse(message), why: problem(error) };
}

/** Parses a message. Returns undefined if it isn't one that our page would send. */
export function readMessage(text: string): PageMessage | undefined {
  try {
    const message = toBackend.parse(fromJson(text));
    return 'batch' in message ? { batch: message.batch.map(readOne) } : message;
  } catch {
    return undefined;
  }
}
