/** The programs in PHP images. */
export { php } from './program';
export { apacheForeground, phpFpm } from './web';
