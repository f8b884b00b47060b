export { LinearRegExp } from './linear.ts';
export { portable } from './syntax.ts';
export { EndlessMatch } from './endless-match.ts';
