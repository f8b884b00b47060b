/** A conversation with one client: transactions, channels, and commands that wait. */
import type { LoginFailure } from '../../../api/index.ts';
import { wordTable } from '../../../lib/base/index.ts';
import { execute, refusalOf } from './commands.ts';
import { globMatches } from './glob.ts';
import {
  NO_LIST,
  OK,
  failure,
  notSimulatedIn,
  unsimulated,
  isFailure,
  status,
  written,
  type Failure,
  type Reply,
} from './replies.ts';
import { settingOf } from './settings.ts';
import { settledArgs } from './streams.ts';
import { Work, isBlocked, type Entry, type Visitor, type Wish, type World } from './work.ts';

type Words = readonly string[];

/** A key whose change undoes EXEC. */
interface Watched {
  readonly index: number;
  readonly key: string;
  readonly entry: Entry | undefined;
}

export interface Session {
  readonly visitor: Visitor;
  readonly isKnown: boolean;
  /** What stands between MULTI and EXEC. */
  readonly queue?: readonly Words[];
  /** A command was refused: EXEC will run none. */
  readonly isSpoiled?: boolean;
  readonly watched?: readonly Watched[];
  /** When the command that waits gives up, in Unix milliseconds. */
  readonly until?: number | undefined;
}

export interface Push {
  readonly fd: number;
  readonly reply: string;
}

/** What is to be kept of a command, for the file of all commands. */
export interface Change {
  readonly words: Words;
  readonly changed: Work['changed'];
  readonly index: number;
}

const ABORTED = failure('EXECABORT Transaction discarded because of previous errors.');
const NO_AUTH = failure('NOAUTH Authentication required.');
const WRONG_PASSWORD = failure('WRONGPASS invalid username-password pair or user is disabled.');
const NO_PASSWORD = failure(
  'ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?',
);
const LISTENING = /^(p?(un)?subscribe|ping|quit|reset)$/i;

export class Talk {
  public world: World;
  public session: Session;
  private readonly now: number;
  readonly others: Push[] = [];
  readonly changes: Change[] = [];
  reply = '';
  wish: Wish | undefined;
  isOver = false;
  refusal: LoginFailure['why'] | undefined;
  notSimulated: string | undefined;
  error: string | undefined;
  /** The command that waits for a key. */
  waiting: Words | undefined;

  constructor(world: World, session: Session, now: number) {
    this.world = world;
    this.session = session;
    this.now = now;
  }

  hear(words: Words): void {
    const name = words[0]!.toUpperCase();
    const { visitor } = this.session;
    const last = [name, ...(/^(CONFIG|CLIENT|ACL)$/.test(name) ? words.slice(1, 2) : [])];
    this.become({ askedAt: this.now, last: last.join('|').toLowerCase() });
    this.world = { ...this.world, commands: this.world.commands + 1 };
    if (!this.session.isKnown && !/^(AUTH|HELLO|QUIT|RESET)$/.test(name)) {
      this.refusal ??= 'no-password';
      this.say(NO_AUTH);
    } else if (visitor.channels.length + visitor.patterns.length > 0 && !LISTENING.test(name))
      this.say(
        failure(
          `ERR Can't execute '${name.toLowerCase()}': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context`,
        ),
      );
    else this.take(name, words);
  }

  private say(reply: Reply): void {
    this.notSimulated ??= notSimulatedIn(reply);
    // Drivers introduce themselves with these commands, and expect an old server to refuse them.
    if (isFailure(reply) && !/^(client|hello)/.test(this.session.visitor.last))
      this.error ??= reply.error;
    this.reply += written(reply);
  }

  private become(part: Partial<Visitor>): void {
    const visitor = { ...this.session.visitor, ...part };
    this.session = { ...this.session, visitor };
    const visitors = this.world.visitors.map((own) => (own.fd === visitor.fd ? visitor : own));
    this.world = { ...this.world, visitors };
  }

  private take(name: string, words: Words): void {
    const { queue } = this.session;
    // Only a browser says that: redis hangs up.
    if (name === 'HOST:' || name === 'POST') {
      this.isOver = true;
      return;
    }
    if (name === 'QUIT') {
      this.say(OK);
      this.isOver = true;
      return;
    }
    const refusal = refusalOf(words);
    if (refusal) {
      if (queue) this.session = { ...this.session, isSpoiled: true };
      this.say(refusal);
      return;
    }
    const own = OWN[name];
    const isQueued = queue !== undefined && !/^(MULTI|EXEC|DISCARD|WATCH|RESET)$/.test(name);
    if (!isQueued && own) own(this, words.slice(1));
    else if (!queue) this.run(words);
    else if (own && !/^(UNWATCH|PING)$/.test(name))
      this.say(unsimulated(`ERR ${name} in a transaction is not simulated`));
    else {
      this.session = { ...this.session, queue: [...queue, words] };
      this.say(status('QUEUED'));
    }
  }

  private work(): Work {
    return new Work(this.world, this.session.visitor, this.now);
  }

  private run(words: Words): void {
    const work = this.work();
    if (this.world.commands % 256 === 0) work.sweep();
    const settled = settledArgs(work, words);
    const reply = execute(work, settled);
    if ((work.changed?.length !== 0 || words[0] === 'PING') && refusesWrites(this.world))
      this.say(MISCONF);
    else if (!isBlocked(reply)) this.finish(work, words, reply);
    else {
      const { until = reply.blockMs === 0 ? Infinity : this.now + reply.blockMs } = this.session;
      if (until <= this.now) this.finish(work, words, reply.otherwise);
      else {
        this.session = { ...this.session, until };
        this.waiting = settled;
      }
    }
  }

  private finish(work: Work, words: Words, reply: Reply): void {
    this.session = { ...this.session, until: undefined };
    this.keep(work, words);
    // Who asks the server to end hears no more of it.
    if (work.wish?.startsWith('end') === true) this.isOver = true;
    else this.say(reply);
  }

  private keep(work: Work, words: Words): void {
    if (this.world.visitors.some(({ isMonitor }) => isMonitor)) this.tellMonitors(words);
    this.world = work.after();
    this.become({ ...work.visitor, index: work.index });
    if (work.changed?.length !== 0)
      this.changes.push({ words, changed: work.changed, index: work.index });
    for (const [channel, text] of work.published) this.publish(channel, text);
    this.wish ??= work.wish;
    this.notSimulated ??= work.notSimulated;
  }

  private publish(channel: string, text: string): void {
    for (const { fd, channels, patterns } of this.world.visitors) {
      if (channels.includes(channel))
        this.others.push({ fd, reply: written(['message', channel, text]) });
      for (const pattern of patterns)
        if (globMatches(pattern, channel))
          this.others.push({ fd, reply: written(['pmessage', pattern, channel, text]) });
    }
  }

  private tellMonitors(words: Words): void {
    const { visitor } = this.session;
    const stamp = `${(this.now / 1000).toFixed(3)}000`;
    const shown = words.map((word) => JSON.stringify(word)).join(' ');
    const line = `+${stamp} [${visitor.index} ${visitor.peer}:${40_000 + visitor.id}] ${shown}\r\n`;
    for (const { fd, isMonitor } of this.world.visitors)
      if (isMonitor) this.others.push({ fd, reply: line });
  }

  isChanged(): boolean {
    const work = this.work();
    return (this.session.watched ?? []).some(
      ({ index, key, entry }) => work.within(index, () => work.entry(key)) !== entry,
    );
  }

  private closed(): Session {
    const { visitor, isKnown } = this.session;
    return { visitor, isKnown };
  }

  multi(): void {
    if (this.session.queue) this.say(failure('ERR MULTI calls can not be nested'));
    else {
      this.session = { ...this.session, queue: [], isSpoiled: false };
      this.say(OK);
    }
  }

  discard(): void {
    if (!this.session.queue) return this.say(failure('ERR DISCARD without MULTI'));
    this.session = this.closed();
    return this.say(OK);
  }

  /** A command that fails stops none of the others. */
  exec(): void {
    const { queue, isSpoiled } = this.session;
    if (!queue) return this.say(failure('ERR EXEC without MULTI'));
    const isUndone = this.isChanged();
    this.session = this.closed();
    if (isSpoiled === true) return this.say(ABORTED);
    if (isUndone) return this.say(NO_LIST);
    const replies = queue.map((words) => {
      if (/^unwatch$/i.test(words[0]!)) return OK;
      const work = this.work();
      const reply = execute(work, words);
      this.keep(work, words);
      return isBlocked(reply) ? reply.otherwise : reply;
    });
    return this.say(replies);
  }

  watch(keys: Words): void {
    if (this.session.queue) return this.say(failure('ERR WATCH inside MULTI is not allowed'));
    const work = this.work();
    const { index } = work;
    // Frozen like the keys, so that in a copy of the machine an entry is still the same one.
    const more = keys.map((key) => Object.freeze({ index, key, entry: work.entry(key) }));
    this.session = { ...this.session, watched: [...(this.session.watched ?? []), ...more] };
    return this.say(OK);
  }

  unwatch(): void {
    this.session = { ...this.session, watched: [] };
    this.say(OK);
  }

  subscribe(kind: 'channels' | 'patterns', names: Words): void {
    const word = kind === 'channels' ? 'subscribe' : 'psubscribe';
    for (const name of names) {
      const before = this.session.visitor[kind];
      if (!before.includes(name)) this.become({ [kind]: [...before, name] });
      this.say([word, name, this.subscriptions()]);
    }
  }

  unsubscribe(kind: 'channels' | 'patterns', names: Words): void {
    const word = kind === 'channels' ? 'unsubscribe' : 'punsubscribe';
    const gone = names.length > 0 ? names : this.session.visitor[kind];
    for (const name of gone) {
      this.become({ [kind]: this.session.visitor[kind].filter((own) => own !== name) });
      this.say([word, name, this.subscriptions()]);
    }
    if (gone.length === 0) this.say([word, null, this.subscriptions()]);
  }

  private subscriptions(): number {
    const { channels, patterns } = this.session.visitor;
    return channels.length + patterns.length;
  }

  authenticate(args: Words): void {
    this.say(this.entered(args) ?? OK);
  }

  private entered(args: Words): Failure | undefined {
    const password = settingOf(this.world, 'requirepass');
    if (args.length > 2) return failure('ERR syntax error');
    if (password === '' && args.length === 1) return NO_PASSWORD;
    const isDefault = args.length === 1 || args[0] === 'default';
    if (!isDefault || (password !== '' && args.at(-1) !== password)) {
      this.refusal = 'password';
      return WRONG_PASSWORD;
    }
    this.session = { ...this.session, isKnown: true };
    return undefined;
  }

  hello(args: Words): void {
    const at = args.findIndex((word) => /^auth$/i.test(word));
    const refusal = at < 0 ? undefined : this.entered(args.slice(at + 1, at + 3));
    const text = 'NOAUTH HELLO must be called with the client already authenticated';
    if (refusal) this.say(refusal);
    else if (!this.session.isKnown) this.say(failure(text));
    else {
      const work = this.work();
      const reply = execute(work, ['HELLO', ...args]);
      this.say(isBlocked(reply) || isFailure(reply) ? (reply as Failure) : reply);
    }
  }

  monitor(): void {
    this.become({ isMonitor: true });
    this.say(OK);
  }

  reset(): void {
    const isKnown = settingOf(this.world, 'requirepass') === '';
    this.session = { visitor: this.session.visitor, isKnown };
    this.become({ index: 0, channels: [], patterns: [], isMonitor: false, name: '' });
    this.say(status('RESET'));
  }

  /** In a list, as there is nothing to give to other commands in this state. */
  ping(args: Words): void {
    if (this.subscriptions() > 0) this.say(['pong', args[0] ?? '']);
    else this.run(['PING', ...args]);
  }
}

const OWN: Readonly<Record<string, (talk: Talk, args: Words) => void>> = wordTable({
  MULTI: (talk) => talk.multi(),
  EXEC: (talk) => talk.exec(),
  DISCARD: (talk) => talk.discard(),
  WATCH: (talk, keys) => talk.watch(keys),
  UNWATCH: (talk) => talk.unwatch(),
  SUBSCRIBE: (talk, names) => talk.subscribe('channels', names),
  PSUBSCRIBE: (talk, names) => talk.subscribe('patterns', names),
  UNSUBSCRIBE: (talk, names) => talk.unsubscribe('channels', names),
  PUNSUBSCRIBE: (talk, names) => talk.unsubscribe('patterns', names),
  AUTH: (talk, args) => talk.authenticate(args),
  HELLO: (talk, args) => talk.hello(args),
  MONITOR: (talk) => talk.monitor(),
  RESET: (talk) => talk.reset(),
  PING: (talk, args) => talk.ping(args),
});

const MISCONF = failure(
  "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk. Commands that may modify the data set are disabled, because this instance is configured to report errors during writes if RDB snapshotting fails (stop-writes-on-bgsave-error option). Please check the Redis logs for details about the RDB error.",
);

const refusesWrites = (world: World) =>
  world.saveFailed === true &&
  settingOf(world, 'save') !== '' &&
  settingOf(world, 'stop-writes-on-bgsave-error') === 'yes';
