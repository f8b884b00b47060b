/** The programs in PHP images. */
import type { Program, ProgramTable } from '../../linux/kernel/index.ts';
import { apacheForeground, php, phpFpm } from '../php/index.ts';
import { withOffer } from '../php/composer-apps.ts';

export const programs: ProgramTable = new Map<string, Program>([
  ['php', withOffer(php)],
  ['php-fpm', withOffer(phpFpm)],
  ['apache2-foreground', withOffer(apacheForeground)],
]);
