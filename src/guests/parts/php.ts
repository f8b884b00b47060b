/** The programs in PHP images. */
import type { Program, ProgramTable } from '../../linux/kernel';
import { apacheForeground, php, phpFpm } from '../php';

export const programs: ProgramTable = new Map<string, Program>([
  ['php', php],
  ['php-fpm', phpFpm],
  ['apache2-foreground', apacheForeground],
]);
