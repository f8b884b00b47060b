/** All modules that programs can import without installing anything. */
import './bytes-modules.ts';
import './digests.ts';
import './files.ts';
import './json.ts';
import './library.ts';
import './numbers.ts';
import './posix.ts';
import './regex.ts';
import './sockets.ts';
import './sqlite.ts';
import './subprocess.ts';
import './support.ts';
import './syntax.ts';
import './system.ts';
import './threads.ts';
import './zones.ts';
