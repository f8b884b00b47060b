/** A separate entry point that loads all guest languages and servers together with the simulator. */
export { provideAll } from '../../guests/whole.ts';
