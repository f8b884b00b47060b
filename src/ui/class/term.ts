/** The teacher's current term, which courses and new assignments start with. */
import { store, stored } from '../lab-state/lab-records.ts';

const KEY = 'drydock.term';

/** Undefined if none was ever chosen, and '' if the teacher chose to have none. */
export const rememberedTerm = (): string | undefined => stored(KEY) ?? undefined;

export const rememberTerm = (term: string): void => store(KEY, term.trim());
