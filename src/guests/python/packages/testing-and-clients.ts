/** pytest with two of its plugins, click, httpx and itsdangerous, and what pip brings with them. */
import { folderOf, named, shared, type Package } from './entry.ts';

/** Ours do not need it, but pip lists it with them. Who imports it is told that it is not simulated. */
const companion = (
  name: string,
  version: string,
  bytes: number,
  requires: readonly string[],
  summary: string,
) => named(name, version, bytes, requires, summary, shared('companion.py', `${name}/__init__.py`));

export const TESTING_AND_CLIENTS: readonly Package[] = [
  {
    ...named(
      'pytest',
      '8.3.5',
      347_093,
      ['iniconfig', 'packaging', 'pluggy<2,>=1.5'],
      'pytest: simple powerful testing with Python',
      folderOf('pytest', '_pytest'),
      { scripts: { pytest: 'pytest:console_main', 'py.test': 'pytest:console_main' } },
    ),
    older: ['exceptiongroup>=1.0.0rc8', 'tomli>=1'],
  },
  named(
    'pytest-mock',
    '3.15.1',
    10_100,
    ['pytest>=6.2.5'],
    'Thin-wrapper around the mock package for easier use with pytest',
    folderOf('pytest_mock'),
  ),
  named(
    'pytest-asyncio',
    '1.3.0',
    15_100,
    ['pytest>=8.2'],
    'Pytest support for asyncio',
    folderOf('pytest_asyncio'),
  ),
  named(
    'packaging',
    '26.3',
    130_987,
    [],
    'Core utilities for Python packages',
    folderOf('packaging'),
  ),
  named(
    'click',
    '8.5.0',
    126_655,
    [],
    'Composable command line interface toolkit',
    folderOf('click'),
  ),
  named(
    'httpx',
    '0.28.1',
    73_139,
    ['anyio', 'certifi', 'httpcore==1.*', 'idna'],
    'The next generation HTTP client.',
    folderOf('httpx'),
  ),
  named(
    'itsdangerous',
    '2.2.0',
    15_677,
    [],
    'Safely pass data to untrusted environments and back.',
    folderOf('itsdangerous'),
  ),
  companion('pluggy', '1.7.0', 26_439, [], 'plugin and hook calling mechanisms for python'),
  companion('iniconfig', '2.3.1', 6_997, [], 'brain-dead simple config-ini parsing'),
  companion(
    'h11',
    '0.16.0',
    37_267,
    [],
    'A pure-Python, bring-your-own-I/O implementation of HTTP/1.1',
  ),
  companion(
    'httpcore',
    '1.0.9',
    78_270,
    ['certifi', 'h11>=0.16'],
    'A minimal low-level HTTP client.',
  ),
  companion('idna', '3.20', 72_194, [], 'Internationalized Domain Names in Applications (IDNA)'),
];
