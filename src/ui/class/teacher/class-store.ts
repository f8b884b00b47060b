/** The teacher's side of a live class. */
import { create } from 'zustand';
import { english } from '../../../i18n/index.ts';
import { BOOK_PATH, COPIES_PATH, SteadySocket, TEACHER_PATH } from '../../../labs/class/index.ts';
import type {
  Assignment,
  FaultOutcome,
  FromTeacher,
  LiveStudent,
  ToTeacher,
} from '../../../labs/class/index.ts';
import { openSocket } from '../open-socket.ts';
import { setAssignment, useTeach } from './teach-store.ts';
import { urlWithoutHash } from '../../kit/address.ts';

const TABS = ['assign', 'live', 'grade'] as const;
type TeachTab = (typeof TABS)[number];
export type LiveClass = Extract<ToTeacher, { type: 'class' }>;

export interface SentFault {
  readonly text: string;
  /** By student ID. It is undefined until that student's page answers. */
  readonly outcomes: Readonly<Record<string, FaultOutcome | undefined>>;
}

interface ClassState {
  readonly tab: TeachTab;
  /** Undefined without `drydock class`. */
  readonly live: LiveClass | undefined;
  /** A problem with the connection or the last action, or ''. */
  readonly trouble: string;
  /** The requests to show a cluster, by student: 'waiting', 'declined', or the URL fragment of the run. */
  readonly requests: Readonly<Record<string, string>>;
  readonly fault: SentFault | undefined;
}

const tabInUrl = () =>
  TABS.find((tab) => tab === new URLSearchParams(location.search).get('teach'));

export const useClass = create<ClassState>(() => ({
  tab: tabInUrl() ?? 'assign',
  live: undefined,
  trouble: '',
  requests: {},
  fault: undefined,
}));

/** The URL names the tab, so that a reload returns to it. */
export function setTab(tab: TeachTab): void {
  const address = new URL(location.href);
  address.searchParams.set('teach', tab);
  history.replaceState(history.state, '', address);
  useClass.setState({ tab });
}

/** In sessionStorage, so that the teacher's secret survives a reload but not the tab. */
const SECRET = 'drydock.teacher';
const AWAY = english`The class server can’t be reached. Students can keep working, and will catch up.`;
const COPY_TIMEOUT_MS = 30_000;
let socket: SteadySocket<ToTeacher, FromTeacher> | undefined;
let teacherSecret = '';

/** Takes the secret out of the URL, which may be on the projector. */
function takeSecret(): string {
  const secret = location.hash.slice(1);
  try {
    if (secret !== '') sessionStorage.setItem(SECRET, secret);
    history.replaceState(null, '', urlWithoutHash());
    return sessionStorage.getItem(SECRET) ?? '';
  } catch {
    return secret;
  }
}

export function connectClass(): void {
  const secret = takeSecret();
  if (secret === '') return;
  teacherSecret = secret;
  socket?.close();
  socket = new SteadySocket(openSocket(`${TEACHER_PATH}?${secret}`), {
    opened: () => useClass.setState({ trouble: '' }),
    // A server that restarts forgets whom it has asked.
    closed: (refusal) => useClass.setState({ trouble: refusal ?? AWAY, requests: {} }),
    received: receive,
  });
}

/** A large class reports hundreds of times a second, so the page takes the students' news at this pace. */
const NEWS_MS = 250;
const news = {
  students: new Map<string, LiveStudent>(),
  outcomes: new Map<string, FaultOutcome>(),
};
let newsTimer: ReturnType<typeof setTimeout> | undefined;

function receive(message: ToTeacher): void {
  if (message.type === 'student') {
    const { student } = message;
    news.students.set(student.id, { ...news.students.get(student.id), ...student });
  } else if (message.type === 'outcome') {
    if (isBetter(message.outcome, news.outcomes.get(message.id)))
      news.outcomes.set(message.id, message.outcome);
  } else {
    takeNews();
    return take(message);
  }
  newsTimer ??= setTimeout(takeNews, NEWS_MS);
}

/** Each of a student's tabs answers, and the one with the lab counts. */
const isBetter = ({ kind }: FaultOutcome, known: FaultOutcome | undefined) =>
  !known || kind === 'applied' || known.kind === 'no-lab';

function takeNews(): void {
  clearTimeout(newsTimer);
  newsTimer = undefined;
  const { live, fault } = useClass.getState();
  if (live && news.students.size > 0) {
    const students = new Map(live.students.map((student) => [student.id, student]));
    for (const [id, student] of news.students)
      students.set(id, { ...students.get(id), ...student });
    useClass.setState({ live: { ...live, students: [...students.values()] } });
  }
  if (fault && news.outcomes.size > 0) {
    const better = [...news.outcomes].filter(([id, each]) => isBetter(each, fault.outcomes[id]));
    const outcomes = { ...fault.outcomes, ...Object.fromEntries(better) };
    useClass.setState({ fault: { ...fault, outcomes } });
  }
  news.students.clear();
  news.outcomes.clear();
}

function take(message: Exclude<ToTeacher, { type: 'student' | 'outcome' }>): void {
  const { live, requests } = useClass.getState();
  if (message.type === 'error') useClass.setState({ trouble: message.text });
  else if (message.type === 'run')
    useClass.setState({ requests: { ...requests, [message.id]: message.hash ?? 'declined' } });
  else if (message.type === 'fault') {
    const outcomes = Object.fromEntries(message.students.map((id) => [id, undefined]));
    useClass.setState({ fault: { text: message.text, outcomes } });
  } else {
    const { assignment } = message;
    useClass.setState({ live: message });
    if (!assignment || assignment.id === live?.assignment?.id) return;
    useClass.setState({ fault: undefined });
    if (assignment.id !== useTeach.getState().assignment?.id) setAssignment(assignment);
    // A reload stays on its tab.
    if (live || !tabInUrl()) setTab('live');
  }
}

const asTeacher = (path: string, request?: RequestInit) =>
  fetch(path, {
    ...request,
    // untranslated: HTTP
    headers: { authorization: `Bearer ${teacherSecret}` },
    signal: AbortSignal.timeout(COPY_TIMEOUT_MS),
  });

// untranslated: HTTP
export const postBook = (body: string): Promise<Response> =>
  asTeacher(BOOK_PATH, { method: 'POST', body });

/** Asks the class server for its list of students' work on an assignment, or for one student's. */
export const fetchCopies = (...ids: [assignment: string, seat?: string]): Promise<Response> =>
  asTeacher(COPIES_PATH + ids.map((id = '') => encodeURIComponent(id)).join('/'));

/** Returns false if the server is away. */
export function tellClass(message: FromTeacher): boolean {
  const isSent = socket?.send(message) ?? false;
  useClass.setState({ trouble: isSent ? '' : english`Nothing was sent. ${AWAY}` });
  if (isSent && message.type === 'ask')
    useClass.setState(({ requests }) => ({ requests: { ...requests, [message.id]: 'waiting' } }));
  return isSent;
}

export function startInClass(assignment: Assignment): void {
  if (tellClass({ type: 'assign', assignment })) setTab('live');
}
