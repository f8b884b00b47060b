/** The programs in PHP images. */
import type { Program, ProgramTable } from '../../linux/kernel';
import { apacheForeground, php, phpFpm } from '../php';
import { withOffer } from '../php/composer-apps';

export const programs: ProgramTable = new Map<string, Program>([
  ['php', withOffer(php)],
  ['php-fpm', withOffer(phpFpm)],
  ['apache2-foreground', withOffer(apacheForeground)],
]);
