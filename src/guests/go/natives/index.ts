/** Native implementations of all library functions that are declared without a body. */
import type { Native } from '../native.ts';
import { BASICS } from './basics.ts';
import { JSONS } from './json.ts';
import { NETWORK } from './network.ts';
import { NUMBERS } from './numbers.ts';
import { PATTERNS } from './patterns.ts';
import { POLL } from './poll.ts';
import { PROCESSES } from './processes.ts';
import { REFLECTION } from './reflect.ts';
import { SYSTEM } from './system.ts';
import { TEMPLATES } from './templates.ts';
import { TEXTS } from './texts.ts';
import { TIME } from './time.ts';
import { WAITING } from './waiting.ts';

export const NATIVES: ReadonlyMap<string, Native> = new Map(
  [
    BASICS,
    JSONS,
    NETWORK,
    NUMBERS,
    PATTERNS,
    POLL,
    PROCESSES,
    REFLECTION,
    TEMPLATES,
    SYSTEM,
    TEXTS,
    TIME,
    WAITING,
  ].flatMap((each) => Object.entries(each)),
);
