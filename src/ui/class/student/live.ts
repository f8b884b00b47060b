/** The student's side of a live class: it reports progress, and receives the teacher's messages and faults. */
import * as z from 'zod/mini';
import { create } from 'zustand';
import { english, t, translated, language, onLanguageChange } from '../../../i18n/index.ts';
import {
  FILES_PATH,
  LIMITS,
  RUN_PATH,
  STUDENT_PATH,
  StudentLink,
} from '../../../labs/class/index.ts';
import type {
  Assignment,
  Entry,
  FaultOutcome,
  Part,
  Notice,
  ToStudent,
} from '../../../labs/class/index.ts';
import { labToSave } from '../../guide/setup/lab-loading.ts';
import { isBusy, useLab } from '../../lab-state/lab-store.ts';
import { sleep } from '../../state/cluster-waits.ts';
import { labToShare } from '../../lab-state/saved-lab.ts';
import { pictureOf } from '../../runs/picture.ts';
import { addressOf } from '../../state/run/run-link.ts';
import { host } from '../../state/cluster.ts';
import { currentModel } from '../../state/cluster-store.ts';
import { CLASS_SEAT, setDesk, usePage } from '../../state/page-store.ts';
import { masked } from '../../state/run/mask-run.ts';
import { seekToPresent, wholeRun } from '../../state/seek.ts';
import { isClassRunning, openSocket } from '../open-socket.ts';
import { ClassCopy, forgetCopies } from './class-copy.ts';
import { cellsOf, isOpenPart, takeAssignment, useDesk } from './desk-store.ts';
import { read, write } from './record-storage.ts';
import {
  changeName,
  IN_CLASS,
  keepAssignment,
  keepName,
  keepsWork,
  keptAssignment,
  MESSAGES,
  nameWithWork,
} from './records.ts';

interface Live {
  /** `outside`: not in a class. `away`: in a class whose server can't be reached. */
  readonly state: 'outside' | 'joining' | 'present' | 'away';
  /** Why the server refused this student, or ''. */
  readonly refusal: string;
  readonly hasHandUp: boolean;
  /** Whether the teacher is asking to show this student's cluster. */
  readonly isAsked: boolean;
  /** The messages that the student hasn't closed. */
  readonly messages: readonly { readonly id: number; readonly text: string }[];
}

export const useLive = create<Live>(() => ({
  state: 'outside',
  refusal: '',
  hasHandUp: false,
  isAsked: false,
  messages: [],
}));

const COPY_MS = 3000;
const SEND_MS = 8000;

let link: StudentLink | undefined;
let seat = { token: '', seen: 0 };
/** The ID of the class's current assignment. */
let current: string | undefined;
let copies: readonly ClassCopy[] = [];
let welcoming = Promise.resolve();

export function joinClass(code: string, name: string): void {
  // A second click would find the name taken by the first.
  if (useLive.getState().state === 'outside') enter({ type: 'join', code, name });
}

/** Returns to the class that this browser joined earlier, if any. */
export function resumeClass(): void {
  useDesk.subscribe(report);
  useLive.subscribe(
    (live, before) => live.hasHandUp === before.hasHandUp || report(useDesk.getState()),
  );
  setInterval(updateCopies, COPY_MS);
  usePage.subscribe(({ desk }, before) => desk === before.desk || updateCopies());
  seat = storedSeat() ?? seat;
  if (seat.token === '') return;
  useLive.setState({ messages: keptMessages() });
  enter({ type: 'resume', ...seat });
}

function updateCopies(): void {
  for (const copy of copies) void copy.update(useLive.getState().state === 'present');
}

/** Resolves to whether the class server has the work on this assignment. A slow server counts as none. */
export async function sendWork(id: string): Promise<boolean> {
  const copy = copies.find(({ own }) => own.assignment.id === id);
  if (!copy || useLive.getState().state !== 'present') return false;
  return Promise.race([copy.handIn(), sleep(SEND_MS).then(() => false)]);
}

/** Whether this is the assignment that the student's class is working on. */
export const isCurrentInClass = (id: string): boolean => link !== undefined && current === id;

function storedSeat(): typeof seat | undefined {
  const [seen, token] = read(CLASS_SEAT)?.split(' ') ?? [];
  return token ? { token, seen: Number(seen) || 0 } : undefined;
}

function keepSeat(next: typeof seat): void {
  seat = next;
  void write(CLASS_SEAT, next.token && `${next.seen} ${next.token}`);
}

export function leaveClass(refusal = ''): void {
  link?.close();
  link = undefined;
  copies = [];
  forgetCopies();
  keepSeat({ token: '', seen: 0 });
  useLive.setState({ state: 'outside', refusal, hasHandUp: false, isAsked: false, messages: [] });
}

function enter(entry: Entry): void {
  link?.close();
  useLive.setState({ state: entry.type === 'join' ? 'joining' : 'away', refusal: '' });
  link = new StudentLink(openSocket(STUDENT_PATH), entry, {
    received: receive,
    closed(refusal, hasOpened) {
      if (refusal === undefined) return void noteDisconnection(hasOpened);
      leaveClass(refusal);
      setDesk('join');
    },
  });
}

const BLOCKED = english`The class is running, but something on this network, such as a proxy, blocks WebSockets. Use another network, or ask your teacher for the assignment’s link.`;
/**
 * The failed connections in a row while the server answered HTTP. One alone can be a server that has just started.
 */
let blockedTries = 0;

async function noteDisconnection(hasOpened: boolean): Promise<void> {
  const isJoining = seat.token === '';
  if (isJoining) link?.close();
  else useLive.setState({ state: 'away', isAsked: false });
  const isBlocked = !hasOpened && (await isClassRunning());
  blockedTries = isBlocked ? blockedTries + 1 : 0;
  if (!isJoining) return blockedTries === 2 ? showMessage(translated(BLOCKED)) : undefined;
  if (hasOpened) return leaveClass(english`The connection to the class was lost. Try again.`);
  leaveClass(isBlocked ? BLOCKED : english`No class is running at this address.`);
}

function receive(message: ToStudent): void {
  if (message.type === 'ask') useLive.setState({ isAsked: true });
  if (message.type === 'notice') void takeNotice(message.notice);
  if (message.type !== 'welcome') return;
  const isJoining = seat.token === '';
  keepSeat({ token: message.token, seen: message.seen });
  keepName(IN_CLASS, message.name);
  if (isJoining) useLive.setState({ messages: keptMessages() });
  blockedTries = 0;
  const take = () => takeWelcome(message, isJoining);
  welcoming = welcoming.then(take, take);
}

async function takeWelcome(welcome: ToStudent & { type: 'welcome' }, isJoining: boolean) {
  const { token, name, assignment, earlier } = welcome;
  const hasChanged =
    assignment && (!keptAssignment(assignment.id) || (current ?? assignment.id) !== assignment.id);
  current = assignment?.id;
  const all = (assignment ? [...earlier, assignment] : []).map(keepAssignment);
  // Before joining, the student has said that work under another name is theirs.
  for (const each of all)
    if (isJoining ? keepsWork(each, name) : !nameWithWork(each)) changeName(each, name);
  const taken = all.map((each) => new ClassCopy(each, token));
  for (const copy of taken.filter(({ isRemoved }) => isJoining || !isRemoved))
    await copy
      .takeOnce()
      .catch(() =>
        showMessage(
          t`Any work on “${copy.own.assignment.title}” that your teacher’s computer has couldn’t be loaded. Reload the page to try again.`,
        ),
      );
  // The student may have left meanwhile.
  if (seat.token !== token) return;
  copies = taken;
  for (const { own } of copies) if (nameWithWork(own.assignment)) report(own);
  // A reconnection doesn't take a student away from an earlier assignment.
  const isNew = isJoining || hasChanged;
  const shown = (isNew ? assignment : useDesk.getState().assignment) ?? assignment;
  if (shown) takeAssignment(all.find(({ id }) => id === shown.id) ?? shown);
  useLive.setState({ state: 'present' });
  if (isNew && !useDesk.getState().parts.some(isOpenPart)) setDesk('open');
  caching ??= cachePage().catch(() => (caching = undefined));
}

function showMessage(text: string, id = -performance.now()): void {
  const others = useLive.getState().messages.filter((message) => message.id !== id);
  setMessages([...others, { id, text }].slice(-3));
}

/** The teacher's messages are stored, so that they are hidden but not lost when the student leaves. */
function setMessages(messages: Live['messages']): void {
  useLive.setState({ messages });
  if (seat.token !== '') void write(MESSAGES, JSON.stringify(messages.filter(({ id }) => id >= 0)));
}

function keptMessages(): Live['messages'] {
  try {
    return z
      .array(z.object({ id: z.number(), text: z.string() }))
      .parse(JSON.parse(read(MESSAGES) ?? ''));
  } catch {
    return [];
  }
}

async function takeNotice({ id, text, isFault, isPersonal }: Notice): Promise<void> {
  keepSeat({ ...seat, seen: id });
  if (isPersonal) useLive.setState({ hasHandUp: false });
  showMessage(isFault ? await injectFault(id, text) : t`Your teacher: ${text}`, id);
}

/** Tells the teacher the outcome, and resolves to a sentence for the student. */
async function injectFault(notice: number, line: string): Promise<string> {
  while (isBusy()) await sleep(200);
  const command = `chaos ${line}`;
  const answer = (outcome: FaultOutcome, sentence: string) => {
    link?.answerFault(notice, outcome);
    return sentence;
  };
  if (!useDesk.getState().parts.some(isOpenPart))
    return answer({ kind: 'no-lab' }, t`Your teacher sent “${command}”, but you have no lab open.`);
  if (useDesk.getState().assignment?.exam)
    return answer(
      { kind: 'no-lab' },
      t`Your teacher sent a fault, which doesn’t apply to an exam.`,
    );
  // A fault in the past would discard the student's later work.
  await seekToPresent();
  const { exitCode, text } = await host().chaos(line);
  if (exitCode === 0)
    return answer({ kind: 'applied' }, t`Your teacher sent “${command}” to your cluster.`);
  return answer(
    { kind: 'failed', error: text.trim().slice(0, LIMITS.noticeLength) },
    t`Your teacher sent “${command}”, which failed: ${text.trim()}`,
  );
}

function report({
  assignment,
  parts,
}: {
  assignment: Assignment | undefined;
  parts: readonly Part[];
}): void {
  // Until the server's copy has been taken, this browser may have less than the teacher's grid.
  if (!assignment || copies.length === 0) return;
  const nodes = parts.some(isOpenPart) ? [...pictureOf(currentModel())] : [];
  const { hasHandUp } = useLive.getState();
  const cells = parts.flatMap(cellsOf);
  link?.report({ assignment: assignment.id, cells, current: openCell(parts), hasHandUp, nodes });
}

/** The cell of the open step. For a step that doesn't count, it is the one before. */
function openCell(parts: readonly Part[]): number | undefined {
  const { step: open } = useLab.getState().progress;
  const index = parts
    .flatMap((part) => part.counted.map((step, i) => isOpenPart(part) && (i === 0 || step <= open)))
    .lastIndexOf(true);
  return index < 0 ? undefined : index;
}

/** Answers the teacher's request to show this cluster. */
export async function answerRequest(agrees: boolean): Promise<void> {
  useLive.setState({ isAsked: false });
  if (!agrees) return link?.decline();
  try {
    const body = addressOf('', {
      ...(await masked(await wholeRun())),
      lab: labToShare(labToSave()),
    });
    if (body.length > LIMITS.runBytes) throw new Error(t`your run is too large`);
    // untranslated: HTTP
    const headers = { authorization: `Bearer ${seat.token}`, 'content-type': 'text/plain' };
    if (!(await fetch(RUN_PATH, { method: 'POST', headers, body })).ok)
      throw new Error(t`the class server refused it`);
  } catch (error) {
    link?.decline();
    showMessage(t`Your cluster wasn’t sent: ${translated((error as Error).message)}.`);
  }
}

/** Browsers open six connections to a server, and the page needs some for itself. */
const DOWNLOADS = 4;
let caching: Promise<unknown> | undefined;

onLanguageChange(() => {
  caching &&= cachePage().catch(() => (caching = undefined));
});

/** Plain HTTP has no service worker. This fills the browser's HTTP cache instead, in case the server goes away. */
async function cachePage(): Promise<void> {
  const all = (await (await fetch(FILES_PATH)).json()) as string[];
  const files = all.filter(
    (file) => !file.startsWith('assets/lang.') || file.includes(`.${language()}.`),
  );
  const work = async () => {
    for (let file = files.shift(); file; file = files.shift())
      await (await fetch(file, { priority: 'low' })).arrayBuffer();
  };
  await Promise.all(Array.from({ length: DOWNLOADS }, work));
}

export const toggleHand = (): void => useLive.setState((s) => ({ hasHandUp: !s.hasHandUp }));
export const dismissMessage = (id: Live['messages'][number]['id']): void =>
  setMessages(useLive.getState().messages.filter((message) => message.id !== id));
