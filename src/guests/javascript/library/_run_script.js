/** `node --run`: a script of the nearest package.json, without npm's hooks (`src/node_task_runner.cc`). */
'use strict';
const path = require('path');
function fail(text) {
  $.print(2, text + '\n');
  process.exit(1);
}
module.exports = (name, args) => {
  const folders = [process.cwd()];
  while (folders.at(-1) !== '/') folders.push(path.dirname(folders.at(-1)));
  const cwd = folders.find((folder) => $.kind(path.join(folder, 'package.json')) === 'file');
  if (!cwd) fail(`Can't find package.json for directory ${folders[0]}`);
  const file = path.join(cwd, 'package.json');
  let scripts;
  try {
    ({ scripts } = JSON.parse($.readText(file).replace(/^\ufeff/, '')));
  } catch {
    fail(`Can't parse ${file}`);
  }
  if (!scripts) fail(`Can't find "scripts" field in ${file}`);
  if (!Object.hasOwn(scripts, name)) {
    const known = Object.entries(scripts).map(([key, text]) => `\n  ${key}: ${text}`);
    fail(`Missing script: "${name}" for ${file}\n\nAvailable scripts are:${known.join('')}`);
  }
  const programs = folders
    .map((folder) => path.join(folder, 'node_modules/.bin'))
    .filter((folder) => $.kind(folder) === 'dir');
  const env = {
    ...process.env,
    PATH: [...programs, process.env.PATH].join(':'),
    NODE_RUN_SCRIPT_NAME: name,
    NODE_RUN_PACKAGE_JSON_PATH: file,
  };
  const words = args.map((arg) => `'${arg.replaceAll("'", "'\\''")}'`);
  require('child_process')
    .spawn('/bin/sh', ['-c', [scripts[name], ...words].join(' ')], { cwd, env, stdio: 'inherit' })
    .on('exit', (code) => process.exit(code === 0 ? 0 : 1));
};
