/**
 * The script that evaluates a vite.config.js or setupProxy.js for the bundler, and prints the settings as JSON.
 * If the job names a proxy rule and a path, it prints the rewritten path instead. Plugins don't run.
 */
const { code, file, command, mode, env, rule, path } = JSON.parse(process.argv[1]);
const loadEnv = (_mode, _folder, prefix = 'VITE_') =>
  Object.fromEntries(
    Object.entries(env).filter(([name]) => name.match(`^(${[prefix].flat().join('|')})`)),
  );
const plugin = (name) => new Proxy(() => ({ name }), { get: () => plugin(name) });
const middleware = (...args) => args;
function load(name) {
  if (name === 'vite' || name === 'vitest/config')
    return { defineConfig: (given) => given, loadEnv };
  if (name === 'http-proxy-middleware')
    return Object.assign(middleware, { createProxyMiddleware: middleware });
  return /vite|plugin|tagger|css|prefixer/.test(name) ? plugin(name) : require(name);
}
const proxy = {};
function use(...args) {
  const { target, changeOrigin, pathRewrite = {} } = args.flat().at(-1);
  const rewrite = (url) =>
    Object.entries(pathRewrite).reduce((now, [from, to]) => now.replace(RegExp(from), to), url);
  for (const prefix of args.flat(2).slice(0, -1))
    proxy[prefix.replace(/\*+$/, '')] = { target, changeOrigin, rewrite };
}
const own = { exports: {} };
const dirname = require('path').dirname(file);
// oxlint-disable-next-line typescript/no-implied-eval -- runs the project's config in the simulated Node
const run = Function(
  'module, exports, require, __dirname, __meta',
  code.replaceAll('import.meta', '__meta'),
);
run(own, own.exports, load, dirname, { url: `file://${file}`, dirname });
const given = own.exports.default ?? own.exports;
Promise.resolve(typeof given === 'function' ? given({ command, mode, use }) : given).then(
  (result) => {
    const config = file.endsWith('setupProxy.js') ? { server: { proxy } } : result;
    const answer = rule
      ? { ...config.preview?.proxy, ...config.server?.proxy }[rule].rewrite(path)
      : config;
    console.log(JSON.stringify(answer, (_key, value) => typeof value === 'function' || value));
  },
);
