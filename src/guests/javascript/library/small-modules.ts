/** Node's small modules: parts of other ones, or a few lines. */
import { wordTable } from '../../../lib/base/index.ts';

export const SMALL: Readonly<Record<string, string>> = wordTable({
  'fs/promises': `module.exports = require('fs').promises;`,
  'stream/promises': `module.exports = require('stream').promises;`,
  'timers/promises': `module.exports = require('timers').promises;`,
  'dns/promises': `module.exports = require('dns').promises;`,
  'readline/promises': `module.exports = require('readline').promises;`,
  'assert/strict': `module.exports = require('assert');`,
  'util/types': `module.exports = require('util').types;`,
  'path/posix': `module.exports = require('path');`,
  sys: `module.exports = require('util');`,
  process: `module.exports = process;`,
  console: `module.exports = require('_console');`,
  module: `module.exports = $.Module;`,
  constants: `module.exports = { ...require('os').constants.signals, ...require('fs').constants };`,
  tty: `module.exports = { isatty: fd => $.isTerminal(fd) };`,
  https: `const no = () => $.notSimulated('HTTPS');
const { Agent } = require('http');
module.exports = { request: no, get: no, createServer: no, Server: no, Agent, globalAgent: new Agent() };`,
});

/** Modules of the real Node that are not simulated. */
export const KNOWN = 'cluster dgram domain http2 inspector punycode repl tls trace_events v8 wasi';
