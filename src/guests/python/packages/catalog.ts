/** What the simulated package index has: packages of June 2022, with the files that we give them. */
import { canonical } from './ahead.ts';
import { DATABASES } from './databases.ts';
import { filesOf, folderOf, marker, named, native, shared, type Package } from './entry.ts';
import { EVERYDAY } from './everyday.ts';
import { TESTING_AND_CLIENTS } from './testing-and-clients.ts';

/** Lessons on shared volumes check `collectstatic` with the admin site's style sheets. */
const ADMIN_STYLES = Object.fromEntries(
  Object.entries({
    base: 'body { margin: 2em; font-family: sans-serif; }\n#site-name { padding: 0.5em; background: #417690; }\n#site-name a { color: #f5dd5d; }\n',
    login: '#login-form { display: grid; gap: 0.5em; max-width: 24em; }\n',
  }).map(([name, text]) => [`django/contrib/admin/static/admin/css/${name}.css`, text]),
);

export type { Package };

const ALL: readonly Package[] = [
  ...DATABASES,
  ...EVERYDAY,
  named(
    'Flask',
    '2.1.2',
    95_200,
    ['Werkzeug>=2.0', 'Jinja2>=3.0', 'itsdangerous>=2.0', 'click>=8.0'],
    'A simple framework for building complex web applications.',
    folderOf('flask'),
    { scripts: { flask: 'flask.cli:main' } },
  ),
  named(
    'Werkzeug',
    '2.1.2',
    224_900,
    [],
    'The comprehensive WSGI web application library.',
    folderOf('werkzeug'),
  ),
  named(
    'Jinja2',
    '3.1.2',
    133_100,
    ['MarkupSafe>=2.0'],
    'A very fast and expressive template engine.',
    filesOf('jinja2', '__init__ environment exceptions filters parser'),
  ),
  named(
    'MarkupSafe',
    '2.1.1',
    29_000,
    [],
    'Safely add untrusted strings to HTML/XML markup.',
    filesOf('markupsafe', '__init__'),
    { tag: native },
  ),
  named(
    'redis',
    '4.3.4',
    246_200,
    ['async-timeout>=4.0.2', 'deprecated>=1.2.3', 'packaging>=20.4'],
    'Python client for Redis database and key-value store',
    filesOf('redis', '__init__ client connection exceptions'),
  ),
  named(
    'async-timeout',
    '4.0.2',
    5_800,
    [],
    'Timeout context manager for asyncio programs',
    marker('async_timeout'),
  ),
  named(
    'Deprecated',
    '1.2.13',
    9_600,
    ['wrapt<2,>=1.10'],
    'Python @deprecated decorator.',
    marker('deprecated'),
    { tag: 'py2.py3-none-any' },
  ),
  named(
    'wrapt',
    '1.14.1',
    79_300,
    [],
    'Module for decorators, wrappers and monkey patching.',
    marker('wrapt'),
    { tag: native },
  ),
  named('gunicorn', '20.1.0', 79_500, [], 'WSGI HTTP Server for UNIX', folderOf('gunicorn'), {
    scripts: { gunicorn: 'gunicorn.app:run' },
  }),
  named('uwsgi', '2.0.23', 810_000, [], 'The uWSGI server', filesOf('uwsgi', '__init__ app'), {
    scripts: { uwsgi: 'uwsgi.app:run' },
  }),
  named('pyparsing', '3.0.9', 98_300, [], 'pyparsing module', marker('pyparsing')),
  named(
    'psycopg2',
    '2.9.9',
    384_900,
    [],
    'psycopg2 - Python-PostgreSQL Database Adapter',
    folderOf('psycopg2'),
    { tag: native },
  ),
  named(
    'psycopg2-binary',
    '2.9.9',
    2_900_000,
    [],
    'psycopg2 - Python-PostgreSQL Database Adapter',
    folderOf('psycopg2'),
    { tag: native },
  ),
  named('PyMySQL', '1.1.0', 44_800, [], 'Pure Python MySQL Driver', folderOf('pymysql')),
  named(
    'mysql-connector-python',
    '8.2.0',
    562_000,
    ['protobuf<=4.21.12,>=4.21.1'],
    'MySQL driver written in Python',
    {
      ...folderOf('mysql'),
      ...shared('pymysql/_client.py', 'mysql/connector/_client.py'),
    },
  ),
  named('mysql-connector', '2.2.9', 11_900_000, [], 'MySQL driver written in Python', {
    ...folderOf('mysql'),
    ...shared('pymysql/_client.py', 'mysql/connector/_client.py'),
  }),
  named(
    'environs',
    '9.5.0',
    12_600,
    ['marshmallow>=3.0.0', 'python-dotenv'],
    'simplified environment variable parsing',
    folderOf('environs'),
  ),
  named(
    'django-environ',
    '0.11.2',
    19_100,
    [],
    'Settings of Django from environment variables',
    folderOf('environ', 'dj_database_url'),
  ),
  named('python-decouple', '3.8', 9_900, [], 'Separation of settings', folderOf('decouple')),
  named(
    'dj-database-url',
    '2.1.0',
    7_700,
    ['Django>=3.2', 'typing-extensions>=3.10.0.0'],
    'Use Database URLs in your Django Application.',
    folderOf('dj_database_url'),
  ),
  named('protobuf', '4.21.12', 409_800, [], 'Protocol Buffers', marker('google/protobuf')),
  named('mysqlclient', '2.2.0', 89_500, [], 'Python interface to MySQL', {
    ...folderOf('MySQLdb'),
    ...Object.fromEntries(
      ['_client', 'connections', 'cursors', 'err'].flatMap((name) =>
        Object.entries(shared(`pymysql/${name}.py`, `MySQLdb/${name}.py`)),
      ),
    ),
  }),
  named(
    'pymongo',
    '4.6.0',
    676_900,
    ['dnspython<3.0.0,>=1.16.0'],
    'Python driver for MongoDB <http://www.mongodb.org>',
    folderOf('pymongo', 'bson'),
    { tag: native },
  ),
  named('dnspython', '2.4.2', 300_400, [], 'DNS toolkit', marker('dns')),
  named(
    'requests',
    '2.31.0',
    62_600,
    ['charset-normalizer<4,>=2', 'idna<4,>=2.5', 'urllib3<3,>=1.21.1', 'certifi>=2017.4.17'],
    'Python HTTP for Humans.',
    folderOf('requests'),
  ),
  named(
    'charset-normalizer',
    '3.3.2',
    140_300,
    [],
    'The Real First Universal Charset Detector.',
    marker('charset_normalizer'),
    { tag: native },
  ),

  named('urllib3', '2.1.0', 104_600, [], 'HTTP library', marker('urllib3')),
  named('certifi', '2023.11.17', 162_500, [], 'Root certificates', {
    'certifi/__init__.py': "def where():\n    return __path__[0] + '/cacert.pem'\n",
    'certifi/cacert.pem': '',
  }),
  named(
    'Flask-Cors',
    '4.0.0',
    14_500,
    ['Flask>=0.9'],
    'A Flask extension adding a decorator for CORS support',
    folderOf('flask_cors'),
  ),
  named(
    'python-dotenv',
    '1.0.0',
    19_500,
    [],
    'Read key-value pairs from a .env file and set them as environment variables',
    folderOf('dotenv'),
  ),
  named(
    'pydantic',
    '2.5.2',
    381_900,
    ['annotated-types>=0.4.0', 'pydantic-core==2.14.5', 'typing-extensions>=4.6.1'],
    'Data validation using Python type hints',
    folderOf('pydantic'),
  ),
  named('pydantic-core', '2.14.5', 2_100_000, [], 'Core of pydantic', marker('pydantic_core'), {
    tag: native,
  }),
  named('annotated-types', '0.6.0', 12_300, [], 'Reusable constraints', marker('annotated_types')),
  named(
    'typing-extensions',
    '4.8.0',
    31_600,
    [],
    'Backported type hints',
    shared('typing_extensions.py', 'typing_extensions.py'),
  ),
  named(
    'pydantic-settings',
    '2.1.0',
    11_600,
    ['pydantic>=2.3.0', 'python-dotenv>=0.21.0'],
    'Settings management using Pydantic',
    folderOf('pydantic_settings'),
  ),
  named(
    'starlette',
    '0.27.0',
    67_000,
    ['anyio<5,>=3.4.0'],
    'The little ASGI library that shines.',
    folderOf('starlette'),
  ),
  named(
    'anyio',
    '3.7.1',
    80_900,
    ['idna>=2.8', 'sniffio>=1.1'],
    'Asynchronous networking',
    folderOf('anyio'),
  ),
  named('sniffio', '1.3.0', 10_200, [], 'Sniff out which async library is used', {
    'sniffio/__init__.py': "def current_async_library():\n    return 'asyncio'\n",
  }),
  named(
    'fastapi',
    '0.104.1',
    92_900,
    ['pydantic>=1.7.4', 'starlette<0.28.0,>=0.27.0', 'typing-extensions>=4.8.0'],
    'FastAPI framework, high performance, easy to learn, fast to code, ready for production',
    folderOf('fastapi'),
    {
      scripts: { fastapi: 'fastapi.cli:main' },
      extras: {
        standard: ['uvicorn>=0.12.0', 'Jinja2>=2.11.2', 'python-multipart>=0.0.7', 'httpx>=0.23.0'],
        all: ['uvicorn>=0.12.0', 'Jinja2>=2.11.2', 'python-multipart>=0.0.7', 'httpx>=0.23.0'],
      },
    },
  ),
  named(
    'python-multipart',
    '0.0.9',
    22_300,
    [],
    'A streaming multipart parser',
    marker('multipart'),
  ),
  named(
    'uvicorn',
    '0.24.0',
    59_600,
    ['click>=7.0', 'h11>=0.8'],
    'The lightning-fast ASGI server.',
    folderOf('uvicorn'),
    { scripts: { uvicorn: 'uvicorn:main' } },
  ),
  named(
    'greenlet',
    '3.0.1',
    613_000,
    [],
    'Lightweight in-process concurrent programming',
    {},
    { tag: native },
  ),
  named('exceptiongroup', '1.2.0', 16_200, [], 'Backport of PEP 654 (exception groups)', {
    'exceptiongroup.py':
      'from builtins import BaseExceptionGroup, ExceptionGroup\nfrom traceback import format_exception, print_exception\n',
  }),
  named('tomli', '2.0.1', 12_800, [], 'A TOML parser', {
    'tomli.py': 'from tomllib import TOMLDecodeError, load, loads\n',
  }),
  named(
    'Django',
    '4.2.7',
    8_000_000,
    ['asgiref<4,>=3.6.0', 'sqlparse>=0.3.1'],
    'A high-level Python web framework that encourages rapid development and clean, pragmatic design.',
    { ...folderOf('django'), ...ADMIN_STYLES },
    { scripts: { 'django-admin': 'django.core.management:execute_from_command_line' } },
  ),
  named('celery', '5.3.6', 422_000, [], 'Distributed Task Queue.', folderOf('celery'), {
    scripts: { celery: 'celery.__main__:main' },
    extras: { redis: ['redis>=4.3.4'] },
  }),
  ...TESTING_AND_CLIENTS,
  named('asgiref', '3.7.2', 24_100, [], 'ASGI specs, helper code, and adapters', marker('asgiref')),
  named('sqlparse', '0.4.4', 41_200, [], 'A non-validating SQL parser.', marker('sqlparse')),
];

export { canonical };
export const PACKAGES: ReadonlyMap<string, Package> = new Map(
  ALL.map((each) => [canonical(each.name), each]),
);
