export { LinearRegExp } from './linear';
export { portable } from './syntax';
export { EndlessMatch } from './endless-match';
