/**
 * The program `mysqldump` (`mariadb-dump`): the statements that make databases again, as the server tells them.
 *
 * Knowingly different: triggers, events and routines are not simulated, and left out.
 */
import { SysError, sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { timeText } from '../time-text.ts';
import { OPEN_PASSWORD } from './client.ts';
import { open, run } from './connection.ts';
import { flavourOf, type Flavour } from './flavour.ts';
import { optionsOf, type Options } from './options.ts';

/** Its own options, by the letters that mysql has for other things. */
const LETTERS: Readonly<Record<string, string>> = {
  A: 'all-databases',
  B: 'databases',
  d: 'no-data',
  t: 'no-create-info',
  n: 'no-create-db',
  R: 'routines',
  E: 'events',
  q: 'quick',
  e: 'extended-insert',
  c: 'complete-insert',
  r: 'result-file',
  x: 'lock-all-tables',
  l: 'lock-tables',
  f: 'force',
  a: 'all',
  K: 'disable-keys',
  Q: 'quote-names',
};
/** They change nothing that shows here. */
const QUIET =
  /^(routines|events|triggers|quick|opt|force|lock-(all-)?tables|single-transaction|set-gtid-purged|column-statistics|tablespaces|hex-blob|comments|create-options|add-locks|set-charset|dump-date|tz-utc|flush-logs|master-data|source-data|all|disable-keys|quote-names|default-character-set|max-allowed-packet|network-timeout|compact|compress)$/;

interface Wishes {
  readonly flags: ReadonlyMap<string, string>;
  readonly leftOut: readonly string[];
  readonly options: Options;
}

/** Those of mysqldump are taken out; the others say where the server is. */
function* wishesOf(start: ProcessStart): Sys<Wishes | string> {
  const flags = new Map<string, string>([
    ['extended-insert', ''],
    ['add-drop-table', ''],
  ]);
  const leftOut: string[] = [];
  const rest = Array.from(start.argv.slice(1));
  const others: string[] = [];
  for (let arg = rest.shift(); arg !== undefined; arg = rest.shift()) {
    const [, long, value] = /^--([^=]+)(?:=(.*))?$/s.exec(arg) ?? [];
    const letter = /^-([a-zA-Z])$/.exec(arg)?.[1];
    const name = long?.replaceAll('_', '-') ?? (letter === undefined ? undefined : LETTERS[letter]);
    const [, no, bare = ''] = /^(skip-|disable-|no-(?!data|create))?(.*)$/.exec(name ?? '') ?? [];
    if (name === 'ignore-table') leftOut.push(value ?? rest.shift() ?? '');
    else if (name === 'result-file') flags.set(name, value ?? rest.shift() ?? '');
    else if (
      /^(all-databases|databases|no-data|no-create-info|no-create-db|add-drop-database)$/.test(
        name ?? '',
      )
    )
      flags.set(name!, '');
    else if (/^(extended-insert|complete-insert|add-drop-table)$/.test(bare)) {
      if (no === undefined) flags.set(bare, '');
      else flags.delete(bare);
    } else if (name === undefined || !QUIET.test(bare)) others.push(arg);
  }
  const options = yield* optionsOf({ ...start, argv: [start.argv[0]!, ...others] });
  return typeof options === 'string' ? options : { flags, leftOut, options };
}

const tick = (name: string) => `\`${name.replaceAll('`', '``')}\``;
const title = (text: string) => `\n--\n-- ${text}\n--\n\n`;

const BEGIN = (names: string) => `/*!40101 SET @OLD_CHARACTER_SET_CLIENT=@@CHARACTER_SET_CLIENT */;
/*!40101 SET @OLD_CHARACTER_SET_RESULTS=@@CHARACTER_SET_RESULTS */;
/*!40101 SET @OLD_COLLATION_CONNECTION=@@COLLATION_CONNECTION */;
/*!${names} SET NAMES utf8mb4 */;
/*!40103 SET @OLD_TIME_ZONE=@@TIME_ZONE */;
/*!40103 SET TIME_ZONE='+00:00' */;
/*!40014 SET @OLD_UNIQUE_CHECKS=@@UNIQUE_CHECKS, UNIQUE_CHECKS=0 */;
/*!40014 SET @OLD_FOREIGN_KEY_CHECKS=@@FOREIGN_KEY_CHECKS, FOREIGN_KEY_CHECKS=0 */;
/*!40101 SET @OLD_SQL_MODE=@@SQL_MODE, SQL_MODE='NO_AUTO_VALUE_ON_ZERO' */;
/*!40111 SET @OLD_SQL_NOTES=@@SQL_NOTES, SQL_NOTES=0 */;
`;
const END = `/*!40103 SET TIME_ZONE=@OLD_TIME_ZONE */;

/*!40101 SET SQL_MODE=@OLD_SQL_MODE */;
/*!40014 SET FOREIGN_KEY_CHECKS=@OLD_FOREIGN_KEY_CHECKS */;
/*!40014 SET UNIQUE_CHECKS=@OLD_UNIQUE_CHECKS */;
/*!40101 SET CHARACTER_SET_CLIENT=@OLD_CHARACTER_SET_CLIENT */;
/*!40101 SET CHARACTER_SET_RESULTS=@OLD_CHARACTER_SET_RESULTS */;
/*!40101 SET COLLATION_CONNECTION=@OLD_COLLATION_CONNECTION */;
/*!40111 SET SQL_NOTES=@OLD_SQL_NOTES */;

`;

/** What the server refused, for who called. */
class Refused extends Error {}

class Dump {
  private readonly fd: number;
  private readonly wishes: Wishes;
  private readonly flavour: Flavour;
  text = '';

  constructor(fd: number, wishes: Wishes, flavour: Flavour) {
    this.fd = fd;
    this.wishes = wishes;
    this.flavour = flavour;
  }

  private has(name: string): boolean {
    return this.wishes.flags.has(name);
  }

  *ask(statement: string): Sys<readonly (readonly (string | null)[])[]> {
    const reply = yield* run(this.fd, statement);
    if (reply.kind === 'error') throw new Refused(`${reply.text} (${reply.code})`);
    return reply.kind === 'rows' ? reply.rows : [];
  }

  /** `only`: names of tables; none for all. */
  *database(name: string, only: readonly string[]): Sys<void> {
    yield* this.ask(`USE ${tick(name)}`);
    const found = (yield* this.ask('SHOW FULL TABLES')).filter(
      ([table = '']) => !this.wishes.leftOut.includes(`${name}.${table}`),
    );
    for (const table of only)
      if (!found.some(([own]) => own === table))
        throw new Refused(`Couldn't find table: "${table}"`);
    const wanted = found.filter(([table]) => only.length === 0 || only.includes(table!));
    const views = wanted.flatMap(([table, kind]) => (kind === 'VIEW' ? [table!] : []));
    for (const [table, kind] of wanted) {
      if (kind === 'VIEW') yield* this.placeholder(table!);
      else yield* this.table(table!);
    }
    for (const view of views) yield* this.view(view);
  }

  private drop(name: string): string {
    return this.has('add-drop-table') ? `DROP TABLE IF EXISTS ${tick(name)};\n` : '';
  }

  private *table(name: string): Sys<void> {
    const charset = this.flavour.isMaria ? '40101' : '50503';
    if (!this.has('no-create-info')) {
      const [[, made] = []] = yield* this.ask(`SHOW CREATE TABLE ${tick(name)}`);
      this.text += `${title(`Table structure for table ${tick(name)}`)}${this.drop(name)}`;
      this.text += `/*!40101 SET @saved_cs_client     = @@character_set_client */;\n/*!${charset} SET character_set_client = utf8mb4 */;\n`;
      this.text += `${made};\n/*!40101 SET character_set_client = @saved_cs_client */;\n`;
    }
    if (this.has('no-data')) return;
    const columns = yield* this.ask(`SHOW COLUMNS FROM ${tick(name)}`);
    const isNumber = columns.map(([, type]) =>
      /^(\w*int|decimal|double|float|year|bit)\b/.test(type!),
    );
    const isKept = columns.map(([, , , , , extra]) => !/GENERATED/i.test(extra ?? ''));
    const rows = (yield* this.ask(`SELECT * FROM ${tick(name)}`)).map((row) => {
      const values = row
        .map((value, i) => literal(value, isNumber[i]!))
        .filter((_, i) => isKept[i]);
      return `(${values.join(',')})`;
    });
    this.text += `${title(`Dumping data for table ${tick(name)}`)}LOCK TABLES ${tick(name)} WRITE;\n`;
    this.text += `/*!40000 ALTER TABLE ${tick(name)} DISABLE KEYS */;\n`;
    const isNamed = this.has('complete-insert') || isKept.includes(false);
    const names = columns.filter((_, i) => isKept[i]).map(([column]) => tick(column!));
    const head = `INSERT INTO ${tick(name)} ${isNamed ? `(${names.join(', ')}) ` : ''}VALUES`;
    const gap = this.flavour.isMaria ? '\n' : ' ';
    if (rows.length > 0)
      this.text += this.has('extended-insert')
        ? `${head}${gap}${rows.join(this.flavour.isMaria ? ',\n' : ',')};\n`
        : rows.map((row) => `${head} ${row};\n`).join('');
    this.text += `/*!40000 ALTER TABLE ${tick(name)} ENABLE KEYS */;\nUNLOCK TABLES;\n`;
  }

  /** Views may ask each other in any order, so all of them are there before the first one is as it should be. */
  private *placeholder(name: string): Sys<void> {
    if (this.has('no-create-info')) return;
    const columns = yield* this.ask(`SHOW COLUMNS FROM ${tick(name)}`);
    const [null_, begin] = this.flavour.isMaria ? ['NULL', ''] : ['1', '/*!50001 '];
    const end = this.flavour.isMaria ? '' : '*/';
    const list = columns.map(([column]) => ` ${null_} AS ${tick(column!)}`).join(',\n');
    this.text += title(
      `Temporary ${this.flavour.isMaria ? 'table' : 'view'} structure for view ${tick(name)}`,
    );
    this.text += `${this.flavour.isMaria ? this.drop(name) : ''}/*!50001 DROP VIEW IF EXISTS ${tick(name)}*/;\n`;
    this.text += `${this.flavour.isMaria ? '' : '/*!50001 '}SET @saved_cs_client     = @@character_set_client${end};\n`;
    this.text += `${this.flavour.isMaria ? '' : '/*!50503 '}SET character_set_client = utf8mb4${end};\n`;
    this.text += `/*!50001 CREATE VIEW ${tick(name)} AS SELECT${this.flavour.isMaria ? '' : ' '}\n${list}${this.flavour.isMaria ? ' ' : ''}*/;\n`;
    this.text += `${begin}SET character_set_client = @saved_cs_client${end};\n`;
  }

  private *view(name: string): Sys<void> {
    if (this.has('no-create-info')) return;
    const [[, made = ''] = []] = yield* this.ask(`SHOW CREATE VIEW ${tick(name)}`);
    const body = made!.replace(/^.*? VIEW /s, '');
    const collation = this.flavour.isMaria ? 'utf8mb4_general_ci' : 'utf8mb4_0900_ai_ci';
    const saved = ['client', 'results', 'connection'];
    const from = ['character_set_client', 'character_set_results', 'collation_connection'];
    const names = ['@saved_cs_client', '@saved_cs_results', '@saved_col_connection'];
    const values = ['utf8mb4', 'utf8mb4', collation];
    const line = (text: string) => `/*!50001 ${text} */;\n`;
    this.text += `${title(`Final view structure for view ${tick(name)}`)}/*!50001 DROP VIEW IF EXISTS ${tick(name)}*/;\n`;
    this.text += saved.map((_, i) => line(`SET ${names[i]!.padEnd(25)} = @@${from[i]!}`)).join('');
    this.text += saved.map((_, i) => line(`SET ${from[i]!.padEnd(25)} = ${values[i]!}`)).join('');
    this.text += `/*!50001 CREATE ALGORITHM=UNDEFINED */\n/*!50013 DEFINER=\`root\`@\`localhost\` SQL SECURITY DEFINER */\n`;
    this.text += `/*!50001 VIEW ${body} */;\n`;
    this.text += saved.map((_, i) => line(`SET ${from[i]!.padEnd(25)} = ${names[i]!}`)).join('');
  }
}

const ESCAPED: Readonly<Record<string, string>> = { '\n': 'n', '\r': 'r', '\0': '0', '\x1a': 'Z' };

function literal(value: string | null, isNumber: boolean): string {
  if (value === null) return 'NULL';
  return isNumber
    ? value
    : `'${value.replace(/[\\'"\n\r\0\x1a]/g, (sign) => `\\${ESCAPED[sign] ?? sign}`)}'`;
}

export function* mysqldump(start: ProcessStart): Sys<number> {
  const name = start.argv[0]!.replace(/.*\//, '');
  const wishes = yield* wishesOf(start);
  const complain = function* (text: string, code: number): Sys<number> {
    yield* sys.write(2, `${name}: ${text}\n`);
    return code;
  };
  if (typeof wishes === 'string') return yield* complain(`[ERROR] ${wishes}.`, 7);
  const { options, flags } = wishes;
  const flavour = flavourOf(start.env);
  const isAll = flags.has('all-databases');
  const isMany = isAll || flags.has('databases');
  const [first, ...tables] = options.words;
  if (first === undefined && !isAll)
    return yield* complain('You must specify a database, or --databases or --all-databases', 1);
  if (options.hasOpenPassword && !flavour.isMaria) yield* complain(OPEN_PASSWORD.trimEnd(), 0);
  const fd = yield* open(options, '');
  if (typeof fd === 'string')
    return yield* complain(
      `Got error: ${fd.replace(/^ERROR (\d+) \(\w+\)/, '$1')} when trying to connect`,
      2,
    );
  const dump = new Dump(fd, wishes, flavour);
  try {
    const own = isAll
      ? (yield* dump.ask('SHOW DATABASES')).flatMap(([database]) =>
          /^(information_schema|performance_schema|mysql|sys)$/.test(database!) ? [] : [database!],
        )
      : isMany
        ? options.words
        : [first!];
    dump.text = headOf(flavour, options.host, isMany ? '' : first!);
    for (const database of own) {
      if (isMany)
        dump.text += `${title(`Current Database: ${tick(database)}`)}${madeDatabase(database, flags)}USE ${tick(database)};\n`;
      yield* dump.database(database, isMany ? [] : tables);
    }
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
    return yield* complain(`Got error: ${error.message}`, 2);
  }
  const { unixUs } = yield* sys.clock();
  const [day = '', time = ''] = timeText(unixUs).split(/[ .]/);
  const text = `${dump.text}${END}-- Dump completed on ${day} ${time.replace(/^0/, ' ')}\n`;
  const file = flags.get('result-file');
  if (file === undefined) {
    yield* sys.write(1, text);
    return 0;
  }
  const done = yield* sys.attempt(sys.writeFile(file, text, 0o644));
  return done instanceof SysError ? yield* complain(`Can't create/write to file '${file}'`, 1) : 0;
}

const madeDatabase = (name: string, flags: Wishes['flags']) =>
  (flags.has('add-drop-database') ? `/*!40000 DROP DATABASE IF EXISTS ${tick(name)}*/;\n\n` : '') +
  (flags.has('no-create-db')
    ? ''
    : `CREATE DATABASE /*!32312 IF NOT EXISTS*/ ${tick(name)} /*!40100 DEFAULT CHARACTER SET utf8mb4 */;\n\n`);

function headOf({ isMaria, version }: Flavour, host: string, database: string): string {
  const short = version.replace(/-.*/, '');
  const about = isMaria
    ? `/*M!999999\\- enable the sandbox mode */ \n-- MariaDB dump 10.19  Distrib ${short}-MariaDB, for debian-linux-gnu (x86_64)`
    : `-- MySQL dump 10.13  Distrib ${short}, for Linux (x86_64)`;
  const shown = isMaria ? `${version}` : short;
  return `${about}\n--\n-- Host: ${host}    Database: ${database}\n-- ------------------------------------------------------\n-- Server version\t${shown}\n\n${BEGIN(isMaria ? '40101' : '50503')}`;
}
