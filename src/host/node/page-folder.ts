/**
 * The directory of the files served next to the page, for Node. Built programs are located next to a built
 * page.
 */
import { TODAYS, UNRELEASED } from '../machines';

export const PAGE = new URL(
  TODAYS === UNRELEASED ? '../../../public/' : '../../../dist/',
  import.meta.url,
);
