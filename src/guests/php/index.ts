/** The programs in PHP images. */
export { php } from './program.ts';
export { apacheForeground, phpFpm } from './web.ts';
