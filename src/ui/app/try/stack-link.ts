/** A stack in a link's fragment, which no server sees, and in the tab's storage, which survives a reload. */
import * as z from 'zod/mini';
import { SIGTERM_BEHAVIORS } from '../../../api/index.ts';
import { IMPLIED, NEWEST, RELEASES } from '../../../api/versions/index.ts';
import { packText, unpackText } from '../../../labs/files/index.ts';
import { WARNING_KINDS, type StackInput } from '../../../model/stack/index.ts';

export const LINK = '#stack=';
const STORED = 'drydock.stack';
const MAX_BYTES = 8 << 20;
export const MAX_START_SECONDS = 300;

const TEXTS = z.record(z.string(), z.string());
const FACTS = z.partial(
  z.object({
    startUs: z.number().check(z.gte(0), z.lte(MAX_START_SECONDS * 1e6)),
    sigterm: z.enum(SIGTERM_BEHAVIORS),
    needs: z.array(z.string()),
    port: z.int(),
    placeholder: z.boolean(),
    accept: z.array(z.enum(WARNING_KINDS)),
  }),
);
const INPUT = z.object({
  files: TEXTS,
  main: z.string(),
  name: z.optional(z.string()),
  engine: z._default(z.enum(RELEASES), IMPLIED),
  nodes: z.optional(z.int()),
  managers: z.optional(z.int()),
  variables: z.optional(TEXTS),
  facts: z.optional(z.record(z.string(), FACTS)),
});

/** Always records the engine, so that the link keeps its verdicts when the default changes. */
export const packStack = (input: StackInput): string =>
  packText(JSON.stringify({ ...input, engine: input.engine ?? NEWEST }));

/** Undefined if the text is damaged. */
export function unpackStack(packed: string): StackInput | undefined {
  const unpacked = unpackText(packed, MAX_BYTES);
  try {
    return typeof unpacked === 'string' ? undefined : INPUT.parse(JSON.parse(unpacked.text));
  } catch {
    return undefined;
  }
}

export function storeStack(input: StackInput): void {
  try {
    sessionStorage.setItem(STORED, packStack(input));
  } catch {
    // Without storage, a reload starts with an empty page.
  }
}

export function storedStack(): StackInput | undefined {
  try {
    return unpackStack(sessionStorage.getItem(STORED) ?? '');
  } catch {
    return undefined;
  }
}
