/** All modules that programs can import without installing anything. */
import './bytes-modules';
import './digests';
import './files';
import './json';
import './library';
import './numbers';
import './posix';
import './regex';
import './sockets';
import './sqlite';
import './subprocess';
import './support';
import './syntax';
import './system';
import './threads';
import './zones';
