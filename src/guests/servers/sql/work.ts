/** What a statement works on while it is carried out, and what it may cost. */
import { Nesting } from '../../../lib/base/index.ts';
import type { AdvisoryLock } from './advisory-locks.ts';
import type { Collation } from './collation.ts';
import type { Database, Deferred, ForeignKey } from './database.ts';
import { SqlError, notSimulated } from './errors.ts';
import type { Dialect } from './lexeme.ts';
import type { Cluster } from './cluster.ts';
import type { Check } from './roles.ts';
import type { Plan, ResultColumn, ResultSet, Scope } from './scope.ts';
import type { Call, Statement, SqlValue } from './statements.ts';

/** What a statement can ask of its surroundings. */
export interface Surroundings {
  readonly dialect: Dialect;
  /** `2026-01-15 09:00:05.123456` */
  readonly now: string;
  readonly user: string;
  /** Whether that user may do everything. */
  readonly isSuper?: boolean;
  readonly database: string;
  readonly version: string;
  readonly collation: Collation;
  /** MySQL's: of the server and of the session. */
  readonly variables: Readonly<Record<string, SqlValue>>;
  /** Values in the places of `?` and `:name`, by these. */
  readonly parameters?: ReadonlyMap<string, { readonly value: SqlValue; readonly type: string }>;
  /** Refuses what that user may not do. */
  readonly check?: Check;
  /** All databases and users, and the settings, for who asks the catalog. */
  readonly cluster?: Cluster;
  readonly settings?: readonly (readonly [name: string, value: string])[];
  readonly setting?: (name: string) => string | undefined;
  readonly locks?: readonly AdvisoryLock[];
  /** Set in a transaction of PostgreSQL. */
  readonly deferred?: Deferred | undefined;
  readonly query?: string;
  /** Which connection asks; temporary tables are its own. */
  readonly session?: number;
  /** What sequences gave in this session. */
  readonly given?: readonly (readonly [sequence: string, value: number])[];
  /** Definitions are written for a search path that is empty, as in dumps. */
  readonly isPathless?: boolean;
  /** 32 bits, made anew for each statement. */
  readonly seed: number;
}

/** Rows looked at, and more for rows that are kept: no number that somebody types holds the machine. */
const STEPS_MAX = 20_000_000;
const KEPT_ROW = 20;
const TEXT_MAX = 16_000_000;
const LETTERS_A_STEP = 10;
/** Queries in queries and operators in operators, when they are understood and carried out. */
const DEPTH_MAX = 700;
/** Queries that ask others for their rows: those of WITH stand beside each other, and are as deep. */
const ASKING_MAX = 250;

/** What is said beside a result. */
export interface Notice {
  readonly text: string;
  readonly detail?: string;
  /** `NOTICE` without it. */
  readonly level?: string;
  readonly hint?: string;
}

/** A function that somebody made, for one call of it. */
export interface Routine {
  readonly type: string;
  readonly types: readonly string[];
  readonly fields?: readonly ResultColumn[];
  readonly run: (args: readonly SqlValue[]) => SqlValue;
  readonly rows?: (args: readonly SqlValue[]) => ResultSet;
}
/** What lies above expressions and is asked for by them. */
export interface Hooks {
  readonly routine: (call: Call, types: readonly string[]) => Routine | undefined;
  /** Whether a function that somebody made gives several rows. */
  readonly isSet: (name: string) => boolean;
  /** `common`: what WITH names around it. */
  readonly carryOut: (
    statement: Statement,
    common: ReadonlyMap<string, Plan>,
  ) => ResultSet | undefined;
  readonly checkDomain: (type: string, value: SqlValue) => void;
}
const NO_HOOKS: Hooks = {
  routine: () => undefined,
  isSet: () => false,
  carryOut: () => undefined,
  checkDomain: () => undefined,
};

export class Work {
  /** Sequences go on while values are made. */
  public database: Database;
  readonly around: Surroundings;
  hooks = NO_HOOKS;
  /** What WITH names before a statement that is no query. */
  common: ReadonlyMap<string, Plan> = new Map();
  readonly notices: Notice[] = [];
  /** Variables of the function that is at work. */
  variables: Scope | undefined;
  readonly nesting = new Nesting(DEPTH_MAX, () => new SqlError('too-deep', ''));
  readonly asking = new Nesting(ASKING_MAX, () => new SqlError('too-deep', ''));
  /** What the sequences gave in this session. */
  readonly given: Map<string, number>;
  /** Variables of the session that the statement has set. */
  readonly set = new Map<string, SqlValue>();
  /** How long the statement waits before it answers. */
  sleptUs = 0;
  /** How many time-ordered UUIDs the statement has made. */
  uuids = 0;
  locks: readonly AdvisoryLock[];
  /** The session that holds an advisory lock which the statement needs. */
  waitsFor: number | undefined;
  private steps = 0;
  private seed: number;

  constructor(database: Database, around: Surroundings) {
    this.database = database;
    this.around = around;
    this.seed = around.seed;
    this.given = new Map(around.given);
    this.locks = around.locks ?? [];
  }

  /** Whether the check of a foreign key waits for the end of the transaction. */
  defers({ name, initially }: ForeignKey): boolean {
    const { deferred } = this.around;
    if (!deferred || !initially) return false;
    const latest = deferred.findLast(({ names }) => names.length === 0 || names.includes(name));
    return (latest?.mode ?? initially) === 'deferred';
  }

  spend(steps = 1): void {
    this.steps += steps;
    if (this.steps > STEPS_MAX) throw notSimulated('this much work in one statement');
  }

  sleep(seconds: number): void {
    this.sleptUs += Math.round(seconds * 1e6);
  }

  keep(rows = 1): void {
    this.spend(rows * KEPT_ROW);
  }

  /** Before a text of that many letters is made. */
  write(length: number): void {
    if (!(length <= TEXT_MAX)) throw notSimulated('strings longer than 16 million characters');
    this.spend(Math.max(0, length) / LETTERS_A_STEP);
  }

  /** Between 0 and 1, the same whenever the run is repeated. */
  random(): number {
    this.seed = (Math.imul(this.seed, 1_664_525) + 1_013_904_223) >>> 0;
    return this.seed / 2 ** 32;
  }
}
