/**
 * mongoimport, with which lessons seed a database: JSON, a document a line or as one array. Models the database
 * tools 100.9 as a script for the shell. Knowingly different: no CSV, and one document that is refused ends it.
 */
import { decodeUtf8 } from '../../../lib/base/index.ts';
import { SysError, sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { err, optionsOf, refuse } from '../../builders/stand-in.ts';
import { mongosh } from './mongosh.ts';

const VALUED =
  /^(-[hdcup]|--(host|port|db|collection|username|password|authenticationDatabase|uri|file|type))$/;

/** Extended JSON writes the types that JSON lacks as objects of one field. */
const REVIVE = `(_, v) => v === null || typeof v !== 'object' ? v
  : '$oid' in v ? ObjectId(v.$oid) : '$date' in v ? new Date(v.$date)
  : Object.keys(v)[0]?.startsWith('$number') ? Number(Object.values(v)[0]) : v`;

/** The documents of a text that has one after the other, on as many lines as they like. */
function documentsIn(text: string): string[] {
  const found: string[] = [];
  let depth = 0;
  let from = 0;
  for (const { 0: token, index } of text.matchAll(/"(?:[^"\\]|\\.)*"|[{}]/g)) {
    if (token === '{' && depth++ === 0) from = index;
    else if (token === '}' && --depth === 0) found.push(text.slice(from, index + 1));
  }
  return depth > 0 ? [...found, text.slice(from)] : found;
}

function* tell(text: string): Sys<void> {
  const time = new Date((yield* sys.clock()).unixUs / 1000).toISOString().replace('Z', '+0000');
  yield* err(`${time}\t${text}`);
}

function* fail(text: string): Sys<number> {
  yield* tell(text);
  return 1;
}

export function* mongoimport(start: ProcessStart): Sys<number> {
  const { values, words, flags } = optionsOf(start.argv.slice(1), VALUED);
  const value = (long: string) => values.get(`--${long}`) ?? values.get(`-${long[0]}`);
  const other = flags.find((flag) => !/^--(drop|jsonArray)$/.test(flag));
  if (other !== undefined || (value('type') ?? 'json') !== 'json')
    return yield* refuse('mongoimport', other ?? `--type ${value('type')}`);
  const isUri = (word: string) => word.startsWith('mongodb://');
  const file = value('file') ?? words.find((word) => !isUri(word));
  const collection = value('collection') ?? file?.replace(/^.*\/|\.[^./]*$/g, '');
  if (collection === undefined)
    return yield* fail('error validating settings: invalid collection name');
  const bytes = yield* sys.attempt(sys.readInput(file ?? '-'));
  if (bytes instanceof SysError)
    return yield* fail(`Failed: open ${file}: no such file or directory`);
  const text = decodeUtf8(bytes);
  if (/^\ufeff?\s*\[/.test(text) && !flags.includes('--jsonArray'))
    return yield* fail('Failed: cannot decode array into a primitive.D');
  const documents = documentsIn(text);
  const [host = 'localhost', port = values.get('--port') ?? '27017'] =
    value('host')?.split(':') ?? [];
  const uri = values.get('--uri') ?? words.find(isUri) ?? `mongodb://${host}:${port}/`;
  const database =
    value('db') === undefined ? 'db' : `db.getSiblingDB(${JSON.stringify(value('db'))})`;
  const script = `{ const into = ${database}.getCollection(${JSON.stringify(collection)});
    const all = ${JSON.stringify(documents)}.map((text) => JSON.parse(text, ${REVIVE}));
    ${flags.includes('--drop') ? 'into.drop();' : ''} if (all.length > 0) into.insertMany(all); }; undefined`;
  const login = ['username', 'password'].flatMap((name) =>
    value(name) === undefined ? [] : [`--${name}`, value(name)!],
  );
  const code = yield* mongosh({ ...start, argv: ['mongosh', uri, ...login, '--eval', script] });
  if (code !== 0) return code;
  yield* tell(`connected to: ${uri.replace(/\/\/[^/]*@/, '//[**REDACTED**]@')}`);
  yield* tell(
    `${documents.length} document(s) imported successfully. 0 document(s) failed to import.`,
  );
  return 0;
}
