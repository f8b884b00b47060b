/** How modules are found and loaded: `require`, packages, and ES modules. */
'use strict';
const path = require('path');
const { URL, pathToFileURL, fileURLToPath } = require('url');
const isFile = (file) => {
  const kind = $.kind(file);
  return kind === 'file' || kind === 'char';
};
// `node --watch` learns on descriptor 3 which files to watch. The program's own children don't report.
const isWatched = $.start.env.WATCH_REPORT_DEPENDENCIES === '1';
delete $.start.env.WATCH_REPORT_DEPENDENCIES;
function report(file) {
  if (isWatched && !file.includes('/node_modules/')) $.write(3, file + '\n');
}
const since = (version) => $.start.node >= version || ($.start.node >= 2019 && $.start.node < 2100);
const DETECTS_MODULES = since(2207);
const REQUIRES_MODULES = since(2212);
const MODULE_SYNTAX = /^(Cannot use import statement outside|Unexpected token 'export')/;
const packages = new Map();
function packageAt(folder) {
  if (!packages.has(folder)) {
    const file = folder + (folder === '/' ? '' : '/') + 'package.json';
    let found = null;
    if (isFile(file)) {
      try {
        found = JSON.parse($.readText(file).replace(/^\ufeff/, ''));
      } catch (error) {
        error.message = 'Error parsing ' + file + ': ' + error.message;
        throw Object.assign(error, { path: file });
      }
    }
    packages.set(folder, found);
  }
  return packages.get(folder);
}
function scopeOf(file) {
  for (let folder = path.dirname(file); ; folder = path.dirname(folder)) {
    const found = packageAt(folder);
    if (found) return found;
    if (folder === '/' || folder.endsWith('/node_modules')) return null;
  }
}
function scopeFolder(file) {
  let folder = path.dirname(file);
  while (folder !== '/' && !packageAt(folder)) folder = path.dirname(folder);
  return folder;
}
const endings = ['.js', '.json', '.node', ...($.start.typescript ? ['.ts', '.tsx'] : [])];
function asFile(file) {
  if (isFile(file)) return file;
  // In TypeScript one names the file that will be there.
  const made = file.replace(/\.([cm]?)js(x?)$/, '.$1ts$2');
  if ($.start.typescript && made !== file && isFile(made)) return made;
  return endings.map((end) => file + end).find(isFile);
}
const sourceOf = (file, isCommon) =>
  /\.[cm]?tsx?$/.test(file) ? $.typescript($.readText(file), file, isCommon) : $.readText(file);
function asFolder(folder) {
  if ($.kind(folder) !== 'dir') return;
  const about = packageAt(folder),
    main = about && about.main;
  if (main) {
    const full = path.resolve(folder, main),
      found = asFile(full) || asFile(full + '/index');
    if (found) return found;
  }
  return asFile(folder + '/index');
}
// "exports" of a package: by path and by condition.
function exported(folder, about, rest, conditions) {
  const pick = (wish) => {
    if (typeof wish === 'string') return wish;
    if (Array.isArray(wish)) return wish.map(pick).find(Boolean);
    for (const key of Object.keys(wish || {}))
      if (key === 'default' || conditions.includes(key)) {
        const found = pick(wish[key]);
        if (found) return found;
      }
  };
  const map =
    typeof about.exports === 'object' &&
    !Array.isArray(about.exports) &&
    Object.keys(about.exports)[0]?.[0] === '.'
      ? about.exports
      : { '.': about.exports };
  const name = rest === '' ? '.' : './' + rest;
  let found = pick(map[name]);
  for (const key of found ? [] : Object.keys(map)) {
    const [before, after] = key.split('*');
    if (after !== undefined && name.startsWith(before) && name.endsWith(after))
      found = (pick(map[key]) || '').replaceAll(
        '*',
        name.slice(before.length, name.length - after.length),
      );
  }
  if (found) return path.join(folder, found);
  throw $.coded(
    Error,
    'ERR_PACKAGE_PATH_NOT_EXPORTED',
    rest === ''
      ? 'No "exports" main defined in ' + folder + '/package.json'
      : "Package subpath '" +
          name +
          '\' is not defined by "exports" in ' +
          folder +
          '/package.json',
  );
}
function resolve(name, from, conditions) {
  if (name[0] === '/' || /^\.\.?(\/|$)/.test(name)) {
    const full = path.resolve(path.dirname(from), name);
    return (name.endsWith('/') ? undefined : asFile(full)) || asFolder(full);
  }
  const [, base, rest] = /^((?:@[^/]+\/)?[^/]+)\/?(.*)$/.exec(name) || [];
  for (let folder = path.dirname(from); ; folder = path.dirname(folder)) {
    const home = (folder === '/' ? '' : folder) + '/node_modules/' + base;
    if (!folder.endsWith('node_modules') && $.kind(home) === 'dir') {
      const about = packageAt(home);
      if (about && about.simulated === false) $.notSimulated('the package ' + base);
      if (about && about.exports !== undefined) return exported(home, about, rest, conditions);
      const full = rest ? home + '/' + rest : home,
        found = asFile(full) || asFolder(full);
      if (found) return found;
    }
    if (folder === '/') break;
  }
  for (const folder of (process.env.NODE_PATH || '').split(':')) {
    const full = folder + '/' + name,
      found = folder && (asFile(full) || asFolder(full));
    if (found) return found;
  }
}
// What is not simulated can be loaded, looked at and extended; the program ends where it is used.
const absent = (what) =>
  new Proxy(
    Object.defineProperty(
      function () {
        $.absent(what);
      },
      'name',
      { value: what.split('.').pop() },
    ),
    {
      get: (target, key) =>
        typeof key === 'symbol' || key in target || key === 'then' || key === '__esModule'
          ? target[key]
          : absent(what + '.' + key),
    },
  );
/** What programs ask such modules before they use them. */
const FACTS = { cluster: { isPrimary: true, isMaster: true, isWorker: false } };
const absentModule = (name) => {
  const parts = absent(name);
  return new Proxy({ ...FACTS[name] }, { get: (own, key) => (key in own ? own[key] : parts[key]) });
};
const absentModules = new Map();
const core = (name, from = '/node_modules/') => {
  const bare = name.replace(/^node:/, '');
  const isNewer = $.newerModules.includes(bare) && !String(from).includes('/node_modules/');
  if ($.isCore(bare) && !isNewer) return { exports: $.load(bare) };
  if (!$.known.includes(bare)) {
    if (!name.startsWith('node:')) return;
    throw $.coded(Error, 'ERR_UNKNOWN_BUILTIN_MODULE', 'No such built-in module: ' + name);
  }
  if (!absentModules.has(bare)) absentModules.set(bare, absentModule(bare));
  return { exports: absentModules.get(bare) };
};
class Module {
  constructor(id, parent) {
    this.id = id;
    this.path = path.dirname(id);
    this.exports = {};
    this.filename = null;
    this.loaded = false;
    this.children = [];
    this.paths = Module._nodeModulePaths(this.path);
    Object.defineProperty(this, 'parent', { value: parent, writable: true });
  }
  require(name) {
    if (typeof name !== 'string') throw $.invalid('id', 'of type string', name);
    if (name === '')
      throw $.coded(
        TypeError,
        'ERR_INVALID_ARG_VALUE',
        "The argument 'id' must be a non-empty string. Received ''",
      );
    const found = core(name, this.filename);
    if (found) return found.exports;
    const file = Module._resolveFilename(name, this);
    const before = Module._cache[file];
    if (before) return before.exports;
    const made = new Module(file, this);
    this.children.push(made);
    made.load(file);
    return made.exports;
  }
  load(file) {
    report(file);
    Module._cache[file] = this;
    this.filename = file;
    let done = false;
    try {
      const end = path.extname(file);
      (Module._extensions[end] || Module._extensions['.js'])(this, file);
      done = true;
    } finally {
      if (!done) delete Module._cache[file];
    }
    this.loaded = true;
  }
  _compile(text, file) {
    const require = makeRequire(this),
      how = this.parent ? 'required' : 'main';
    let fn;
    try {
      fn = $.compile(
        text,
        file,
        ['exports', 'require', 'module', '__filename', '__dirname'],
        false,
        how,
      );
    } catch (error) {
      if (file.endsWith('.js') && isModule(file)) return requireModule(this, file);
      if (MODULE_SYNTAX.test(error.message))
        $.print(
          2,
          '(node:' +
            process.pid +
            ') Warning: To load an ES module, set "type": "module" in the package.json or use the .mjs extension.\n(Use \x60node --trace-warnings ...\x60 to show where the warning was created)\n',
        );
      throw error;
    }
    $.runModule(fn, this.exports, [this.exports, require, this, file, path.dirname(file)], how);
  }
  static _nodeModulePaths(from) {
    const made = [];
    for (let folder = path.resolve(from); ; folder = path.dirname(folder)) {
      if (!folder.endsWith('/node_modules'))
        made.push((folder === '/' ? '' : folder) + '/node_modules');
      if (folder === '/') return made;
    }
  }
  static _resolveFilename(name, parent) {
    const found = resolve(name, parent.filename || parent.id, ['node', 'require', 'node-addons']);
    if (found) return $.realpath(found);
    const stack = [];
    for (let at = parent; at; at = at.parent) stack.push(at.filename || at.id);
    $.missingModule(name, stack);
  }
  static createRequire(from) {
    const file =
      from instanceof URL || String(from).startsWith('file:') ? fileURLToPath(from) : from;
    const made = new Module(file);
    made.filename = file;
    return makeRequire(made);
  }
}
$.realpath = (file) => (file.includes('/node_modules/') ? require('fs').realpathSync(file) : file);
function makeRequire(module) {
  const require = function require(name) {
    return module.require(name);
  };
  require.resolve = (name) => (core(name) ? name : Module._resolveFilename(name, module));
  require.main = process.mainModule;
  require.extensions = Module._extensions;
  require.cache = Module._cache;
  return require;
}
Module._cache = Object.create(null);
Module._extensions = {
  '.js'(module, file) {
    const about = file.endsWith('.js') ? scopeOf(file) : null;
    const isDeclared = file.endsWith('.mjs') || about?.type === 'module';
    if (isDeclared && REQUIRES_MODULES) return requireModule(module, file);
    if (isDeclared)
      throw $.coded(
        Error,
        'ERR_REQUIRE_ESM',
        'require() of ES Module ' +
          file +
          (module.parent ? ' from ' + module.parent.filename : '') +
          ' not supported.\nInstead change the require of ' +
          path.basename(file) +
          (module.parent ? ' in ' + module.parent.filename : '') +
          ' to a dynamic import() which is available in all CommonJS modules.',
      );
    module._compile($.readText(file), file);
  },
  '.ts'(module, file) {
    module._compile($.start.typescript ? sourceOf(file, true) : $.readText(file), file);
  },
  '.json'(module, file) {
    try {
      module.exports = JSON.parse($.readText(file).replace(/^\ufeff/, ''));
    } catch (error) {
      error.message = file + ': ' + error.message;
      throw error;
    }
  },
  '.node'() {
    $.notSimulated('native addons');
  },
};
Module._extensions['.tsx'] = Module._extensions['.cts'] = Module._extensions['.ts'];
Module.builtinModules = $.coreNames;
Module.Module = Module;
$.Module = Module;

// ES modules, by URL.
const loaded = new Map();
/** Whether a text fails as CommonJS because it is an ES module. */
function hasModuleSyntax(text) {
  if (!DETECTS_MODULES || !/\b(import|export|await)\b/.test(text)) return false;
  const errorOf = (compile) => {
    try {
      compile();
    } catch (error) {
      return error;
    }
  };
  const error = errorOf(() => $.compile(text, '', ['exports', 'require', 'module'], false));
  return !!error && (MODULE_SYNTAX.test(error.message) || !errorOf(() => $.module(text, '')));
}
function isModule(file) {
  if (/\.m[jt]s$/.test(file)) return true;
  if (!file.endsWith('.js') && !($.start.typescript && /\.tsx?$/.test(file))) return false;
  const type = scopeOf(file)?.type;
  if (type || !DETECTS_MODULES || !file.endsWith('.js')) return type === 'module';
  return hasModuleSyntax($.readText(file));
}
const warned = new Set();
function warnOfDetection(file) {
  const about = file.endsWith('.js') && !file.includes('/node_modules/') && scopeOf(file);
  if (!about || about.type || warned.has(about)) return;
  warned.add(about);
  process.emitWarning(
    `Module type of ${pathToFileURL(file)} is not specified and it doesn't parse as CommonJS.\n` +
      'Reparsing as ES module because module syntax was detected. This incurs a performance overhead.\n' +
      `To eliminate this warning, add "type": "module" to ${path.join(scopeFolder(file), 'package.json')}.`,
    { code: 'MODULE_TYPELESS_PACKAGE_JSON' },
  );
}
/** `require()` of an ES module, which has to finish without waiting. */
function requireModule(module, file) {
  const run = (record) => {
    if (record.done) return;
    record.done = Promise.resolve();
    record.needs.forEach(run);
    record.done = record.evaluate();
    const [state, error] = $.outcome(record.done);
    if (state === 'rejected') throw explained(error, record.url);
    if (state === 'pending')
      throw $.coded(
        Error,
        'ERR_REQUIRE_ASYNC_MODULE',
        'require() cannot be used on an ESM graph with top-level await. Use import() instead.',
      );
    record.over = true;
  };
  const url = pathToFileURL(file).href;
  const record = linked(url, sourceOf(file, false));
  run(record);
  const { namespace } = record;
  if ('default' in namespace) namespace.__esModule ??= true;
  module.exports = 'module.exports' in namespace ? namespace['module.exports'] : namespace;
}
function locate(name, from) {
  const base = from.startsWith('file:') ? fileURLToPath(from) : from;
  if (core(name, base)) return 'node:' + name.replace(/^node:/, '');
  if (/^(data|https?):/.test(name)) $.notSimulated('import of ' + name.split(':')[0] + ' URLs');
  if (name.startsWith('file:')) return name;
  if (name[0] === '/' || /^\.\.?\//.test(name)) {
    const full = path.resolve(path.dirname(base), name),
      kind = $.kind(full),
      typed = $.start.typescript && (asFile(full) || asFolder(full));
    if (kind === 'file') return pathToFileURL(full).href;
    if (typed) return pathToFileURL(typed).href;
    if (kind === 'dir')
      throw $.coded(
        Error,
        'ERR_UNSUPPORTED_DIR_IMPORT',
        "Directory import '" +
          full +
          "' is not supported resolving ES modules imported from " +
          base,
      );
    throw $.coded(
      Error,
      'ERR_MODULE_NOT_FOUND',
      "Cannot find module '" + full + "' imported from " + base,
    );
  }
  const found = resolve(name, base, ['node', 'import', 'node-addons']);
  if (!found)
    throw $.coded(
      Error,
      'ERR_MODULE_NOT_FOUND',
      "Cannot find package '" + name + "' imported from " + base,
    );
  return pathToFileURL($.realpath(found)).href;
}
const wrap = (exports) => {
  const space = Object.create(null);
  if (exports !== null && (typeof exports === 'object' || typeof exports === 'function'))
    for (const key of Object.keys(exports))
      if (key !== 'default')
        Object.defineProperty(space, key, { enumerable: true, get: () => exports[key] });
  space.default = exports;
  return { namespace: space, done: Promise.resolve() };
};
/** With `text`, the module's source is known. */
function linked(url, text) {
  const before = loaded.get(url);
  if (before) return before;
  let record;
  if (url.startsWith('node:')) record = wrap(core(url).exports);
  else if (text !== undefined) record = $.module(text, url);
  else {
    const file = fileURLToPath(url);
    report(file);
    if (!isModule(file)) {
      const made = new Module(file);
      record = wrap(
        Module._cache[file] ? Module._cache[file].exports : (made.load(file), made.exports),
      );
    } else {
      record = $.module(sourceOf(file, false), url);
      warnOfDetection(file);
    }
  }
  loaded.set(url, record);
  record.url = url;
  if (!record.requests) return record;
  let i = 0;
  record.needs = [];
  for (const [name, kind, ...names] of record.requests) {
    const other = linked(locate(name, url)),
      from = other.namespace;
    record.needs.push(other);
    const check = (wanted) => {
      if (other.requests === undefined || wanted in from || from === record.namespace) return;
      throw new SyntaxError(
        "The requested module '" + name + "' does not provide an export named '" + wanted + "'",
      );
    };
    const show = (as, get) =>
      Object.defineProperty(record.namespace, as, { enumerable: true, configurable: true, get });
    if (kind === 'import') {
      names.forEach(check);
      record.link(i++, from);
    } else if (kind === 'from')
      for (let j = 0; j < names.length; j += 2) {
        check(names[j]);
        show(names[j + 1], () => from[names[j]]);
      }
    else if (names[0] !== null) show(names[0], () => from);
    else
      for (const key of Object.keys(from))
        if (key !== 'default' && !(key in record.namespace)) show(key, () => from[key]);
  }
  return record;
}
// Names that only CommonJS modules are given.
function explained(error, url) {
  const [, name] =
    /^(require|exports|module|__filename|__dirname) is not defined$/.exec((error || {}).message) ||
    [];
  if (!name || !(error instanceof ReferenceError)) return error;
  const file = fileURLToPath(url);
  let text =
    error.message +
    ' in ES module scope' +
    (name === 'require' ? ', you can use import instead' : '');
  if (file.endsWith('.js') && scopeOf(file)?.type)
    text +=
      "\nThis file is being treated as an ES module because it has a '.js' file extension and '" +
      path.join(scopeFolder(file), 'package.json') +
      '\' contains "type": "module". To treat it as a CommonJS script, rename it to use the \'.cjs\' file extension.';
  error.stack = String(error.stack).replace(error.message, text);
  error.message = text;
  return error;
}
function evaluate(record) {
  if (!record.done) {
    const needs = record.needs.filter((each) => each !== record);
    let finish, fail;
    record.done = new Promise((resolve, reject) => {
      finish = resolve;
      fail = reject;
    });
    record.done.catch(() => {});
    const waits = needs.map(evaluate).filter((each) => each !== undefined);
    const run = () => record.evaluate().then(finish, (error) => fail(explained(error, record.url)));
    if (needs.every((each) => each.over)) run();
    else Promise.all(waits).then(run, fail);
    record.done.then(
      () => {
        record.over = true;
      },
      () => {},
    );
  }
  return record.done;
}
$.setImporter(
  async (name, from) => {
    const record = linked(locate(String(name), from));
    await evaluate(record);
    return record.namespace;
  },
  (url) => ({
    dirname: path.dirname(fileURLToPath(url)),
    filename: fileURLToPath(url),
    resolve: (name) => locate(name, url),
    url,
  }),
);
/** Opens the port of `--inspect`, which answers HTTP as Node does. No debugger can attach. */
function inspect(address) {
  const [, host, port = 9229] = /^(.*?)(?:(?:^|:)(\d+))?$/.exec(address);
  const head = 'HTTP/1.0 400 Bad Request\r\nDrydock-Placeholder: node --inspect\r\n\r\n';
  const answer = (socket) =>
    socket
      .on('error', () => {})
      .once('data', () => socket.end(head + 'WebSockets request was expected\r\n'));
  const server = require('net').createServer(answer).unref();
  server.on('error', ({ code }) => $.print(2, `Starting inspector failed: ${code}\n`));
  server.listen(Number(port), host || '127.0.0.1');
}
// What the command line asks for before the program: variables from files, and modules.
function prepare() {
  const { envFiles, optionalEnvFiles, required } = $.start;
  const found = {};
  for (const file of envFiles) {
    if ($.kind(path.resolve(file)) !== undefined)
      Object.assign(found, require('_env_file')($.readText(path.resolve(file))));
    else if (optionalEnvFiles.includes(file))
      $.print(2, file + ' not found. Continuing without it.\n');
    else {
      $.print(2, 'node: ' + file + ': not found\n');
      process.exit(9);
    }
  }
  // A later file overrides an earlier one, and the environment overrides both.
  for (const key of Object.keys(found)) if (!(key in process.env)) process.env[key] = found[key];
  if (required.length === 0) return;
  const made = new Module('internal/preload');
  made.filename = path.resolve('preload');
  for (const name of required) made.require(name);
}
function check(file) {
  if (isModule(file)) $.module(sourceOf(file, false), pathToFileURL(file).href);
  else $.compile($.readText(file), file, ['exports', 'require', 'module'], false, 'main');
}
module.exports = {
  inspect,
  prepare,
  hasModuleSyntax,
  moduleText: (text) =>
    evaluate(linked(pathToFileURL('x').href.slice(0, -1) + '[eval1]', text)).then(() => {}),
  main(name) {
    if ($.start.task === 'run') return require('_run_script')(name, process.argv.slice(1));
    if ($.start.task === 'test') return require('_test_runner')(process.argv.slice(1));
    const full = path.resolve(name);
    let file = asFile(full) || asFolder(full);
    if (!file) $.missingModule(full, []);
    try {
      // Programs of packages are links; what they require lies beside the real file.
      if ($.readlink(file)) file = require('fs').realpathSync(file);
    } catch {}
    process.argv[1] = full;
    if ($.start.task === 'check') return check(file);
    // What fails there is nobody's to look at, and ends the program.
    if (isModule(file)) return evaluate(linked(pathToFileURL(file).href)).then(() => {});
    const made = new Module(file);
    made.id = '.';
    process.mainModule = made;
    made.load(file);
  },
  shortcuts() {
    for (const name of $.coreNames)
      if (!name.includes('/') && (name === 'crypto' || !(name in globalThis)))
        Object.defineProperty(globalThis, name, {
          configurable: true,
          enumerable: false,
          get: () => $.load(name),
          set(value) {
            Object.defineProperty(globalThis, name, {
              value,
              writable: true,
              configurable: true,
              enumerable: true,
            });
          },
        });
  },
  evaluation(file) {
    const made = new Module(path.resolve(file));
    made.filename = path.resolve(file);
    made.id = file;
    return {
      require: makeRequire(made),
      module: made,
      exports: made.exports,
      __filename: file,
      __dirname: '.',
    };
  },
};
