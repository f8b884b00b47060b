/**
 * The set-up of a checkout, which the npm scripts preload with `node -r`. It is CommonJS with old syntax, so that even
 * Node 10 prints the message.
 */
if (parseInt(process.versions.node, 10) < 26) {
  console.error(`Drydock requires Node.js 26 or later, but found ${process.version}.`);
  process.exit(1);
} else {
  // Removing the simulator's types again at each start would take seconds.
  require('node:module').enableCompileCache();
  // Threads inherit `-r`.
  if (require('node:worker_threads').isMainThread) {
    require('./install.ts').installPackages();
    require('./generate/sources.ts').generateSources();
  }
}
