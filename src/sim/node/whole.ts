/** A door of its own: whoever comes in by it loads all languages and servers with the machines. */
export { provideAll } from '../../guests/whole';
