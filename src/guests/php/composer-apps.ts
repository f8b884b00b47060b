/** The offer of a placeholder for an app that needs Composer packages, which would fail on every request. */
import { decodeGoJson, recordOf, english } from '../../lib/base/index.ts';
import { sys, type Program, type Sys } from '../../linux/kernel/index.ts';
import { readIfThere, refuse } from '../builders/stand-in.ts';

const APP_COMMAND = /php-fpm|apache2| -S |\bartisan\b|bin\/console/;

function* missingPackage(): Sys<string | undefined> {
  for (const folder of ['.', '..', '/var/www/html', '/app']) {
    const text = yield* readIfThere(`${folder}/composer.json`);
    if (text === undefined) continue;
    for (const name of Object.keys(recordOf(recordOf(decodeGoJson(text))['require'])))
      if (name.includes('/') && !(yield* sys.exists(`${folder}/vendor/${name}`))) return name;
  }
  return undefined;
}

export const withOffer = (program: Program): Program =>
  function* (start) {
    const isApp = start.resume === undefined && APP_COMMAND.test(start.argv.join(' '));
    const name = isApp && (yield* missingPackage());
    if (name && (yield* sys.offerPackage(name)))
      return yield* refuse('php', english`the package ${name}`);
    return yield* program(start);
  };
