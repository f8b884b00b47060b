/**
 * The CPU time that programs need to start and to import their libraries, in milliseconds.
 *
 * Each is the least user and system time of several runs of Debian 12's package, with cached bytecode, on a shared
 * Xeon core whose speed varied by half. An import is timed in a new process, without the listed ones it needs.
 * A server is timed until it listens. Node's own start is a low estimate: Node 20 took 55 to 83 ms. Its packages
 * aren't listed, because their real code runs here and pays for its instructions.
 */
import { wordTable } from '../lib/base/index.ts';

const PYTHON_MS = 18;
const NODE_MS = 40;
const RUBY_MS = 60;
const GUNICORN_MS = 135;
const EXPRESS_MS = 115;

/** Any other program starts like a small tool. nginx, Apache and Redis really listen within about 10 ms. */
export const START_MS = wordTable<Readonly<Record<string, number>>>({
  python3: PYTHON_MS,
  python2: PYTHON_MS,
  'python-with-flask': PYTHON_MS,
  'python2-with-flask': PYTHON_MS,
  node: NODE_MS,
  'packed-node': NODE_MS,
  ruby: RUBY_MS,
  irb: RUBY_MS,
  'ruby-program': RUBY_MS,
  php: 20,
  'php-fpm': 30,
  'apache2-foreground': 18,
  // Built-in versions of well-known apps take as long as their frameworks.
  'coins-rng': 130,
  'coins-worker': 130,
  'coins-hasher': 235,
  'coins-webui': EXPRESS_MS,
  'voting-result': EXPRESS_MS,
  'voting-vote': GUNICORN_MS,
  httpbin: GUNICORN_MS,
});

/** Each library's own time, and the listed libraries that the real one imports. */
type ImportCosts = Readonly<Record<string, readonly [ms: number, ...needs: string[]]>>;

const IMPORTS = {
  python: wordTable<ImportCosts>({
    sys: [0],
    os: [0],
    time: [0],
    re: [8],
    logging: [8, 're'],
    socket: [8],
    asyncio: [28, 'logging', 'socket'],
    multiprocessing: [4, 're', 'socket'],
    unittest: [17, 're'],
    'http.client': [22, 're', 'socket'],
    'http.server': [7, 'http.client'],
    'urllib.request': [8, 'http.client'],
    click: [20, 're'],
    jinja2: [43, 're'],
    werkzeug: [42, 'http.server', 'logging', 'urllib.request'],
    flask: [26, 'jinja2', 'werkzeug', 'click'],
    flask_cors: [2, 'flask'],
    sqlalchemy: [107, 'asyncio'],
    flask_sqlalchemy: [92, 'sqlalchemy', 'flask'],
    gunicorn: [124, 'socket', 'logging'],
    uvicorn: [36, 'asyncio', 'click', 'yaml', 'multiprocessing'],
    pydantic: [37, 're'],
    starlette: [45, 'asyncio'],
    fastapi: [35, 'pydantic', 'http.client', 'starlette'],
    bottle: [27, 'http.client'],
    // With the setup of a new project's apps.
    django: [210, 'asyncio', 'http.client'],
    redis: [43, 'asyncio'],
    requests: [51, 'logging', 'urllib.request'],
    httpx: [103, 'urllib.request', 'asyncio', 'click'],
    psycopg2: [21, 'socket', 're'],
    pymysql: [42, 'socket', 're'],
    pymongo: [123, 're', 'socket'],
    celery: [96, 'logging', 'multiprocessing', 'click', 'yaml'],
    yaml: [10, 're'],
    dotenv: [9, 'logging'],
    pytest: [96, 'socket', 'unittest', 'logging'],
  }),
  ruby: wordTable<ImportCosts>({
    uri: [12],
    fileutils: [9],
    'net/http': [17, 'uri'],
    'open-uri': [16, 'uri'],
    webrick: [71, 'uri', 'fileutils'],
    'sinatra/base': [118, 'uri', 'fileutils'],
    redis: [58, 'uri'],
    nokogiri: [44],
  }),
};
const OTHER_IMPORT_MS = 3;

/** The libraries that a process has paid for. A fork inherits them. */
export class ImportBill {
  private readonly language: keyof typeof IMPORTS;
  private readonly paid = new Set<string>();

  constructor(language: keyof typeof IMPORTS) {
    this.language = language;
  }

  /** Returns the microseconds still to pay. An unlisted name is free if another library's time includes it. */
  add(name: string, isIncluded: boolean): number {
    const cost = IMPORTS[this.language][name];
    if (this.paid.has(name) || (!cost && isIncluded)) return 0;
    this.paid.add(name);
    const [ms, ...needs] = cost ?? [OTHER_IMPORT_MS];
    return needs.reduce((us, each) => us + this.add(each, true), ms * 1000);
  }
}
