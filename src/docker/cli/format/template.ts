/** `--format` templates, with the functions of the running client's release (docker/cli: templates). */
import { JOINS_MAPS } from '../../../api/versions/index.ts';
import { Template, joinElements } from '../../../lib/go-compat/index.ts';
import { inRelease } from '../release.ts';

export const clientTemplate = (text: string): Template =>
  new Template(text, '', inRelease(JOINS_MAPS) ? { join: joinElements } : {});
