/** Programs that packages bring. */
import { wordTable } from '../../../lib/base/index.ts';

/** Those that are called otherwise than their package. */
const OTHERWISE: Readonly<Record<string, string>> = wordTable({
  '@angular/cli': 'ng',
  '@babel/cli': 'babel',
  '@nestjs/cli': 'nest',
  '@vue/cli': 'vue',
  '@vue/cli-service': 'vue-cli-service',
  '@playwright/test': 'playwright',
  'npm-run-all': 'npm-run-all run-s run-p',
  'parcel-bundler': 'parcel',
  'phantomjs-prebuilt': 'phantomjs',
  'webpack-cli': 'webpack-cli',
  'sequelize-cli': 'sequelize sequelize-cli',
  'postcss-cli': 'postcss',
  'gulp-cli': 'gulp',
  'grunt-cli': 'grunt',
  pm2: 'pm2 pm2-dev pm2-docker pm2-runtime',
  typescript: 'tsc tsserver',
});

const SAME = new Set(
  (
    'astro browserify c8 concurrently create-react-app cross-env cypress esbuild eslint forever gatsby grunt ' +
    'gulp http-server jest json-server knex lerna less lint-staged live-server local-web-server mkdirp mocha ' +
    'next nodemon nuxt nyc parcel pkg pkg-fetch prettier prisma react-scripts rimraf rollup sass serve stylus supervisor ' +
    'tailwindcss terser ts-node ts-node-dev tsup tsx turbo typeorm uglify-js vite vitest wait-port webpack'
  ).split(' '),
);

export function programsOf(name: string): readonly string[] {
  if (Object.hasOwn(OTHERWISE, name)) return OTHERWISE[name]!.split(' ');
  return SAME.has(name) ? [name] : [];
}

/** The usual name of a package's program: `x` for `x`, `x-cli`, `@x/cli` and `@scope/x`. */
export const likelyProgram = (name: string): string =>
  name.replace(/[-/]cli$/, '').replace(/^@(?!types\/)(.*\/)?/, '');

/** Packages that are nothing but a program, which runs here. */
const RUNS = new Set(
  'cross-env http-server live-server local-web-server mkdirp nodemon pkg pkg-fetch react-scripts rimraf serve supervisor vite'.split(
    ' ',
  ),
);
export const isSimulatedProgram = (name: string): boolean => RUNS.has(name);
