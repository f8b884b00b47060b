/** The written form of a question's subject, and the wording of a chain that has no cause. */
import { localized, t } from '../../i18n/index.ts';
import { SUBJECT_TYPES, type Chain, type Subject } from './chain.ts';

/** Reads `TYPE[:NAME][@NODE]`. */
export function parseSubject(text: string): Subject | undefined {
  const [, written, name, node] = /^(\w+)(?::([^@]+))?(?:@(.+))?$/.exec(text.trim()) ?? [];
  const type = SUBJECT_TYPES.find((each) => each === written?.toLowerCase());
  return type && { type, name, node };
}

export const VERDICT_TEXT: Readonly<Record<Chain['verdict'], string>> = localized(() => ({
  cause: '',
  unknown: t`The cause is unknown. This is all the evidence that Drydock has.`,
  'no-failure': t`Drydock found no failure to explain.`,
}));
