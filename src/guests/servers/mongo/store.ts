/** What mongod keeps, and the commands that read and change it. */
import { wordTable } from '../../../lib/base/index.ts';
import { aggregated } from './aggregate.ts';
import { unique } from './expressions.ts';
import { matches } from './filters.ts';
import { projected } from './projections.ts';
import { sorter, updated } from './updates.ts';
import {
  MongoError,
  isPlainDoc,
  isSame,
  notSimulated,
  reached,
  stepsOf,
  withField,
  type Doc,
  type Value,
  wordOf,
  compare,
} from './values.ts';

export interface Index {
  readonly name: string;
  readonly key: Doc;
  readonly unique?: boolean;
}
export interface Collection {
  readonly docs: readonly Doc[];
  readonly indexes: readonly Index[];
}
export type Database = Readonly<Record<string, Collection>>;
export interface Store {
  readonly databases: Readonly<Record<string, Database>>;
  /** Passwords, by `DATABASE.USER`. */
  readonly users: Readonly<Record<string, string>>;
}

export const EMPTY_STORE: Store = { databases: {}, users: {} };

/** The passwords of the users with this name, in any database. */
export const passwordsOf = (users: Store['users'], name: string): string[] =>
  Object.keys(users).flatMap((id) => (id.slice(id.indexOf('.') + 1) === name ? users[id]! : []));
const NEW: Collection = { docs: [], indexes: [{ name: '_id_', key: { _id: 1 } }] };

export interface Scene {
  readonly database: string;
  readonly now: number;
  /** 24 digits that nobody had before. */
  readonly newId: () => string;
  readonly version: string;
}
export interface Done {
  readonly store: Store;
  readonly reply: Doc;
}

const at = <T>(values: Readonly<Record<string, T>>, name: string): T | undefined =>
  Object.hasOwn(values, name) ? values[name] : undefined;
const put = <T>(values: Readonly<Record<string, T>>, name: string, value: T | undefined) => {
  const rest = Object.entries(values).filter(([own]) => own !== name);
  return Object.fromEntries(value === undefined ? rest : [...rest, [name, value] as const]);
};

const listOf = (value: Value | undefined) => (Array.isArray(value) ? value : []) as readonly Doc[];
const docOf = (value: Value | undefined): Doc => (isPlainDoc(value) ? value : {});

export class Work {
  public store: Store;
  readonly scene: Scene;

  constructor(store: Store, scene: Scene) {
    this.store = store;
    this.scene = scene;
  }

  private get own(): Database {
    return at(this.store.databases, this.scene.database) ?? {};
  }

  read = (name: string): readonly Doc[] => at(this.own, name)?.docs ?? [];
  collection = (name: string): Collection => at(this.own, name) ?? NEW;

  put(name: string, collection: Collection | undefined): void {
    const next = put(this.own, name, collection);
    const isEmpty = Object.keys(next).length === 0;
    const { databases } = this.store;
    this.store = {
      ...this.store,
      databases: put(databases, this.scene.database, isEmpty ? undefined : next),
    };
  }

  /** Refuses a second document with the same key. */
  checked(name: string, collection: Collection): void {
    for (const { key, name: index, unique: isUnique } of collection.indexes) {
      if (isUnique !== true && index !== '_id_') continue;
      const fields = Object.keys(key);
      const seen = new Set<string>();
      for (const doc of collection.docs) {
        const values = fields.map((field) => reached(doc, stepsOf(field))[0] ?? null);
        const text = JSON.stringify(values);
        if (seen.has(text)) {
          const shown = fields.map((field, i) => `${field}: ${shownKey(values[i]!)}`).join(', ');
          const place = `${this.scene.database}.${name}`;
          throw new MongoError(
            11_000,
            'DuplicateKey',
            `E11000 duplicate key error collection: ${place} index: ${index} dup key: { ${shown} }`,
          );
        }
        seen.add(text);
      }
    }
  }
}

function shownKey(value: Value): string {
  if (isPlainDoc(value)) return '{ ... }';
  if (typeof value === 'string') return JSON.stringify(value);
  const id = (value as Doc | null)?.['$oid'];
  return typeof id === 'string' ? `ObjectId('${id}')` : wordOf(value);
}

/** The places of the documents that a filter means. */
function found(docs: readonly Doc[], filter: Doc, most = Infinity): number[] {
  const places: number[] = [];
  for (const [i, doc] of docs.entries()) {
    if (places.length >= most) break;
    if (matches(doc, filter)) places.push(i);
  }
  return places;
}

function insert(work: Work, name: string, command: Doc): Doc {
  const docs = listOf(command['documents']).map((doc) =>
    doc['_id'] === undefined ? { _id: { $oid: work.scene.newId() }, ...doc } : doc,
  );
  const before = work.collection(name);
  const next = { ...before, docs: [...before.docs, ...docs] };
  const ids = docs.map((doc) => doc['_id']!);
  try {
    work.checked(name, next);
  } catch (error) {
    if (!(error instanceof MongoError)) throw error;
    // Those before the one that is refused stay.
    let kept = before;
    for (const [i, doc] of docs.entries()) {
      const one = { ...kept, docs: [...kept.docs, doc] };
      try {
        work.checked(name, one);
        kept = one;
      } catch {
        work.put(name, kept);
        const fault = { index: i, code: error.code, errmsg: error.message };
        return { n: i, ids: ids.slice(0, i), writeErrors: [fault] };
      }
    }
  }
  work.put(name, next);
  return { n: docs.length, ids };
}

/** What a new document has of the filter that found none. */
const fromFilter = (filter: Doc): Doc =>
  Object.fromEntries(
    Object.entries(filter).filter(
      ([name, value]) =>
        !name.startsWith('$') &&
        !(isPlainDoc(value) && Object.keys(value)[0]?.startsWith('$') === true),
    ),
  );

function changedDoc(work: Work, doc: Doc, change: Value, filter: Doc, isNew = false): Doc {
  const { now } = work.scene;
  if (Array.isArray(change)) return aggregated([doc], change as readonly Doc[], work.read)[0]!;
  const fields = docOf(change);
  if (Object.keys(fields)[0]?.startsWith('$') === true)
    return updated(doc, fields, filter, now, isNew);
  return doc['_id'] === undefined ? fields : { _id: doc['_id'], ...fields };
}

function update(work: Work, name: string, command: Doc): Doc {
  let matched = 0;
  let modified = 0;
  const upserted: Doc[] = [];
  for (const one of listOf(command['updates'])) {
    const filter = docOf(one['q']);
    const before = work.collection(name);
    const places = found(before.docs, filter, one['multi'] === true ? Infinity : 1);
    matched += places.length;
    const docs = [...before.docs];
    for (const place of places) {
      const next = changedDoc(work, docs[place]!, one['u'] ?? null, filter);
      if (isSame(next, docs[place])) continue;
      docs[place] = next;
      modified++;
    }
    if (places.length === 0 && one['upsert'] === true) {
      const made = changedDoc(work, fromFilter(filter), one['u'] ?? null, filter, true);
      const whole =
        made['_id'] === undefined ? { _id: { $oid: work.scene.newId() }, ...made } : made;
      docs.push(whole);
      upserted.push({ index: 0, _id: whole['_id']! });
    }
    if (places.length === 0 && upserted.length === 0) continue;
    const next = { ...before, docs };
    work.checked(name, next);
    work.put(name, next);
  }
  return { n: matched + upserted.length, nModified: modified, matched, upserted };
}

function remove(work: Work, name: string, command: Doc): Doc {
  let count = 0;
  for (const one of listOf(command['deletes'])) {
    const before = work.collection(name);
    const gone = new Set(found(before.docs, docOf(one['q']), one['limit'] === 1 ? 1 : Infinity));
    if (gone.size === 0) continue;
    count += gone.size;
    work.put(name, { ...before, docs: before.docs.filter((_, i) => !gone.has(i)) });
  }
  return { n: count };
}

function find(work: Work, name: string, command: Doc): Doc {
  const filter = docOf(command['filter']);
  // What is wrong with a filter is wrong without documents, too.
  matches({}, filter);
  let docs = work.read(name).filter((doc) => matches(doc, filter));
  if (isPlainDoc(command['sort'])) docs = docs.toSorted(sorter(command['sort']));
  docs = docs.slice(Number(command['skip'] ?? 0));
  const limit = Math.abs(Number(command['limit'] ?? 0));
  if (limit > 0) docs = docs.slice(0, limit);
  const fields = command['projection'];
  const isWhole = !isPlainDoc(fields) || Object.keys(fields).length === 0;
  return { docs: isWhole ? docs : docs.map((doc) => projected(doc, fields)) };
}

function findAndModify(work: Work, name: string, command: Doc): Doc {
  const filter = docOf(command['query']);
  const before = work.collection(name);
  let places = found(before.docs, filter);
  const { sort } = command;
  if (isPlainDoc(sort)) {
    const order = sorter(sort);
    places = places.toSorted((a, b) => order(before.docs[a]!, before.docs[b]!));
  }
  const [place] = places;
  const shown = (doc: Doc | undefined) =>
    doc && isPlainDoc(command['fields']) ? projected(doc, command['fields']) : (doc ?? null);
  if (place === undefined) {
    if (command['upsert'] !== true) return { value: null };
    update(work, name, { updates: [{ q: filter, u: command['update'] ?? null, upsert: true }] });
    return { value: command['new'] === true ? shown(work.read(name).at(-1)) : null };
  }
  const old = before.docs[place]!;
  const isGone = command['remove'] === true;
  const next = isGone ? old : changedDoc(work, old, command['update'] ?? null, filter);
  const docs = isGone ? before.docs.toSpliced(place, 1) : before.docs.with(place, next);
  work.checked(name, { ...before, docs });
  work.put(name, { ...before, docs });
  return { value: shown(command['new'] === true ? next : old) };
}

function createIndexes(work: Work, name: string, command: Doc): Doc {
  const before = work.collection(name);
  const made = listOf(command['indexes']).map((one): Index => {
    const key = docOf(one['key']);
    const own = Object.entries(key)
      .map(([field, way]) => `${field}_${wordOf(way)}`)
      .join('_');
    return {
      name: wordOf(one['name'] ?? own),
      key,
      ...(one['unique'] === true && { unique: true }),
    };
  });
  const fresh = made.filter(({ name: own }) => !before.indexes.some((index) => index.name === own));
  const next = { ...before, indexes: [...before.indexes, ...fresh] };
  work.checked(name, next);
  work.put(name, next);
  return { names: made.map((index) => index.name), numIndexesBefore: before.indexes.length };
}

function dropIndexes(work: Work, name: string, command: Doc): Doc {
  const before = work.collection(name);
  const wanted = command['index'];
  const isGone = (index: Index) =>
    index.name !== '_id_' && (wanted === '*' || index.name === wanted || isSame(index.key, wanted));
  const left = before.indexes.filter((index) => !isGone(index));
  if (left.length === before.indexes.length && wanted !== '*')
    throw new MongoError(27, 'IndexNotFound', `index not found with name [${wordOf(wanted)}]`);
  work.put(name, { ...before, indexes: left });
  return { nIndexesWas: before.indexes.length };
}

/** The server's own databases are never empty. */
const sizeOf = (database: Database) =>
  Object.values(database).reduce(
    (sum, { docs, indexes }) => sum + 20_480 * (1 + indexes.length) + docs.length * 100,
    0,
  );
const OWN: readonly Doc[] = [
  { name: 'admin', sizeOnDisk: 40_960, empty: false },
  { name: 'config', sizeOnDisk: 61_440, empty: false },
  { name: 'local', sizeOnDisk: 40_960, empty: false },
];

function listDatabases({ store }: Work): Doc {
  const all = Object.entries(store.databases).map(([name, database]): Doc => {
    return { name, sizeOnDisk: Math.ceil(sizeOf(database) / 4096) * 4096, empty: false };
  });
  const own = OWN.filter(({ name }) => !Object.hasOwn(store.databases, wordOf(name)));
  return { databases: [...all, ...own].toSorted(sorter({ name: 1 })) };
}

type Run = (work: Work, name: string, command: Doc) => Doc;
const COMMANDS: Readonly<Record<string, Run>> = wordTable({
  insert,
  update,
  delete: remove,
  find,
  findAndModify,
  createIndexes,
  dropIndexes,
  aggregate(work, name, command) {
    const stages = listOf(command['pipeline']);
    const last = stages.at(-1) ?? {};
    if (last['$out'] === undefined) return { docs: aggregated(work.read(name), stages, work.read) };
    const docs = aggregated(work.read(name), stages.slice(0, -1), work.read);
    const target = wordOf(last['$out']);
    const whole = docs.map((doc) =>
      doc['_id'] === undefined ? { _id: { $oid: work.scene.newId() }, ...doc } : doc,
    );
    work.put(target, { ...work.collection(target), docs: whole });
    return { docs: [] };
  },
  count: (work, name, command) => ({ n: found(work.read(name), docOf(command['query'])).length }),
  distinct: (work, name, command) => {
    const steps = stepsOf(wordOf(command['key']));
    const docs = work.read(name).filter((doc) => matches(doc, docOf(command['query'])));
    const values = docs.flatMap((doc) => reached(doc, steps).flat() as (Value | undefined)[]);
    return { values: unique(values.filter((one) => one !== undefined)).toSorted(compare) };
  },
  create(work, name) {
    if (work.collection(name) !== NEW)
      throw new MongoError(
        48,
        'NamespaceExists',
        `Collection ${work.scene.database}.${name} already exists.`,
      );
    work.put(name, { ...NEW });
    return {};
  },
  drop(work, name) {
    const isThere = work.collection(name) !== NEW;
    work.put(name, undefined);
    return { dropped: isThere };
  },
  dropDatabase(work) {
    const { databases } = work.store;
    work.store = { ...work.store, databases: put(databases, work.scene.database, undefined) };
    return { dropped: work.scene.database };
  },
  renameCollection(work, name, command) {
    const from = name.slice(name.indexOf('.') + 1);
    const target = wordOf(command['to']);
    const own = work.collection(from);
    if (own === NEW)
      throw new MongoError(26, 'NamespaceNotFound', `Source collection ${name} does not exist`);
    work.put(from, undefined);
    work.put(target.slice(target.indexOf('.') + 1), own);
    return {};
  },
  listCollections: (work) => {
    const own = at(work.store.databases, work.scene.database) ?? {};
    return { names: Object.keys(own).sort() };
  },
  listIndexes: (work, name) => ({
    indexes: work.collection(name).indexes.map(({ name: own, key, unique: isUnique }): Doc => {
      return { v: 2, key, name: own, ...(isUnique === true && { unique: true }) };
    }),
  }),
  listDatabases,
  createUser(work, name, command) {
    const { users } = work.store;
    const id = `${work.scene.database}.${name}`;
    if (Object.hasOwn(users, id))
      throw new MongoError(
        51_003,
        'Location51003',
        `User "${name}@${work.scene.database}" already exists`,
      );
    work.store = { ...work.store, users: put(users, id, wordOf(command['pwd'])) };
    return {};
  },
  dropUser(work, name) {
    const { users } = work.store;
    const id = `${work.scene.database}.${name}`;
    if (!Object.hasOwn(users, id))
      throw new MongoError(11, 'UserNotFound', `User '${name}@${work.scene.database}' not found`);
    work.store = { ...work.store, users: put(users, id, undefined) };
    return {};
  },
  usersInfo: ({ store, scene }) => ({
    users: Object.keys(store.users).flatMap((id): Doc[] => {
      const [db, user] = id.split(/\.(.*)/s) as [string, string];
      return db === scene.database ? [{ _id: id, user, db, roles: [] }] : [];
    }),
  }),
  ping: () => ({}),
  buildInfo: ({ scene }) => ({ version: scene.version, gitVersion: 'unknown', modules: [] }),
  hello: ({ scene }) => ({
    isWritablePrimary: true,
    localTime: { $date: scene.now },
    maxWireVersion: 21,
  }),
  dbStats: (work) => {
    const own = at(work.store.databases, work.scene.database) ?? {};
    const all = Object.values(own);
    return {
      db: work.scene.database,
      collections: all.length,
      views: 0,
      objects: all.reduce((sum, { docs }) => sum + docs.length, 0),
      indexes: all.reduce((sum, { indexes }) => sum + indexes.length, 0),
    };
  },
});
const NAMES: Readonly<Record<string, string>> = wordTable({
  isMaster: 'hello',
  ismaster: 'hello',
  findandmodify: 'findAndModify',
  buildinfo: 'buildInfo',
});
/** Commands that are not simulated. */
const KNOWN =
  /^(replSet\w+|serverStatus|collStats|explain|getMore|shutdown|connectionStatus|getParameter|setParameter|currentOp|mapReduce|grantRolesToUser|createRole|top|validate|getLog|fsync|profile|bulkWrite|addShard|enableSharding|shardCollection)$/;

/** The first field of a command is its name. */
export function carryOut(store: Store, scene: Scene, command: Doc): Done {
  const [given = '', target = null] = Object.entries(command)[0] ?? [];
  const name = at(NAMES, given) ?? given;
  const work = new Work(store, scene);
  try {
    if (KNOWN.test(name)) throw notSimulated(`the command ${name}`);
    const run = at(COMMANDS, name);
    if (!run) throw new MongoError(59, 'CommandNotFound', `no such command: '${given}'`);
    return { reply: withField(run(work, wordOf(target), command), 'ok', 1), store: work.store };
  } catch (error) {
    if (!(error instanceof MongoError)) throw error;
    const { code, codeName, message } = error;
    return { store, reply: { ok: 0, errmsg: message, code, codeName } };
  }
}
