/** The open Why? question, and the questions that have counted as hints. */
import { create } from 'zustand';
import type { LabStep } from '../../labs/index.ts';
import type { Subject } from '../../model/index.ts';
import type { Waterfall } from '../../model/waterfall/index.ts';
import type { BrowserRequest, Chain } from '../../model/why/index.ts';
import { showCard } from '../state/page-store.ts';
import { allowsHelp } from './allowed-help.ts';
import { noteHinted, useLab } from './lab-store.ts';

/** The request that a subject names, as the page shows it. */
export interface Shown {
  readonly waterfall?: Waterfall | undefined;
  readonly browsed?: BrowserRequest | undefined;
}

export interface Question extends Shown {
  /** Without a subject, the question is about the latest failure. */
  readonly subject: Subject | undefined;
  /** The answer, if a replay has found it already. */
  readonly chain?: Chain;
}

interface WhyState {
  readonly question: Question | undefined;
  /** The subjects that were asked about in a step of a challenge. Each is one hint. */
  readonly hints: { readonly step: LabStep | undefined; readonly subjects: ReadonlySet<string> };
}

export const useWhy = create<WhyState>(() => ({
  question: undefined,
  hints: { step: undefined, subjects: new Set() },
}));

export const whyHintsIn = (step: LabStep | undefined, { hints } = useWhy.getState()): number =>
  hints.step === step ? hints.subjects.size : 0;

export function askWhy(subject?: Subject, { waterfall, browsed }: Shown = {}): void {
  if (!countAsWhy(`${subject?.type}:${subject?.name}`)) return;
  useWhy.setState({ question: { subject, waterfall, browsed } });
  showCard('guide');
}

/** Returns whether the lab allows Why?. Where it's a hint, each subject counts once. */
export function countAsWhy(subject: string, isAlwaysHint = false): boolean {
  if (!allowsHelp('why')) return false;
  if (allowsHelp('diagnosis') && !isAlwaysHint) return true;
  const { lab, progress } = useLab.getState();
  const step = lab.steps[progress.step];
  noteHinted();
  useWhy.setState(({ hints }) => {
    const subjects = new Set(hints.step === step ? hints.subjects : []);
    return { hints: { step, subjects: subjects.add(subject) } };
  });
  return true;
}

export const showChain = (chain: Chain): void =>
  useWhy.setState({ question: { subject: chain.subject, chain } });

export const closeWhy = (): void => useWhy.setState({ question: undefined });

useLab.subscribe(({ lab }, before) => lab.id !== before.lab.id && closeWhy());
