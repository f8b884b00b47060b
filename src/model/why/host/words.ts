/** Facts about one host. A fact has the values that its sentence takes. */
import type { Wording } from '../../../lib/base/index.ts';
import { HISTORY_WORDS } from '../history/words.ts';
import { MISTAKE_WORDS } from '../mistakes/words.ts';
import { BUILD_WORDS } from './build-words.ts';
import { COMMAND_WORDS } from './command-words.ts';
import { CONTAINER_WORDS } from './container-words.ts';
import { FILE_WORDS } from './file-words.ts';
import { LIMIT_WORDS } from './limit-words.ts';
import { SERVER_WORDS } from './server-words.ts';

const WORDS = {
  ...BUILD_WORDS,
  ...COMMAND_WORDS,
  ...CONTAINER_WORDS,
  ...FILE_WORDS,
  ...HISTORY_WORDS,
  ...LIMIT_WORDS,
  ...MISTAKE_WORDS,
  ...SERVER_WORDS,
};

type ValuesOf<Sentence> = Sentence extends (values: infer Values) => string ? Values : never;

export type HostFact = {
  [Kind in keyof typeof WORDS]: { readonly kind: Kind } & ValuesOf<(typeof WORDS)[Kind]>;
}[keyof typeof WORDS];

export const HOST_WORDS: Wording<HostFact> = WORDS;
