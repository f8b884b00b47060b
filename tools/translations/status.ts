/** Compares a language's PO files with the English text. */
import { basename } from 'node:path';
import {
  mergePo,
  passageId,
  PoError,
  readPo,
  type Entry,
  type Passage,
} from '../../src/i18n/po.ts';
import { interfaceFile, sourceMessages, withEntries } from './compile.ts';
import { contentUnits } from './content.ts';
import { messageProblem } from './icu.ts';

export interface Unit {
  readonly file: string;
  readonly isShipped: boolean;
  readonly passages: (entries: readonly Entry[]) => readonly Passage[];
  readonly problem: (source: string, translation: string) => string | undefined;
}

export interface Finding {
  readonly kind: 'missing' | 'stale' | 'wrong';
  readonly line: number;
  readonly text: string;
}

/** With this flag, Weblate checks the syntax of a plural. */
const flagged = (message: Passage): Passage =>
  /^\{\w+, plural,/.test(message.source) ? { ...message, flag: 'icu-message-format' } : message;

export const unitsOf = (language: string): Unit[] => [
  {
    file: interfaceFile(language),
    isShipped: true,
    passages: (entries) => withEntries(sourceMessages(), entries).map(flagged),
    problem: messageProblem,
  },
  ...contentUnits(language).map((unit) => ({ ...unit, passages: () => unit.passages })),
];

function compare(unit: Unit, entries: readonly Entry[]): Finding[] {
  const unmatched = new Map(unit.passages(entries).map((each) => [passageId(each), each]));
  const findings = entries.flatMap((entry): Finding | [] => {
    const { source, translation, line } = entry;
    const isCurrent = unmatched.delete(passageId(entry));
    if (translation === '') return isCurrent ? { kind: 'missing', line, text: source } : [];
    if (entry.isStale || !isCurrent) return { kind: 'stale', line, text: source };
    const text = unit.problem(source, translation);
    return text ? { kind: 'wrong', line, text } : [];
  });
  for (const { source } of unmatched.values())
    findings.push({ kind: 'missing', line: 1, text: source });
  return findings;
}

export function findingsIn(unit: Unit, po: string): Finding[] {
  try {
    return compare(unit, readPo(po));
  } catch (error) {
    if (!(error instanceof PoError)) throw error;
    return [{ kind: 'wrong', line: error.line, text: error.message }];
  }
}

/** A template for each PO file. A lab's is named after its folder. */
export const templateFiles = (): [name: string, text: string][] =>
  unitsOf('').map(({ file, passages }) => [
    `${basename(file.replace(/\/?\.po$/, ''))}.pot`,
    mergePo('', passages([]), ''),
  ]);
