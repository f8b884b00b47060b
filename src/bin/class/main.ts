/** `drydock class`: runs a live class from the teacher's computer. */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { CLASS_FOLDER } from '../../backend/class-folder.ts';
import { SNAPSHOT_OPTIONS, SNAPSHOT_USAGE } from '../../host/node/snapshots.ts';
import { checkedSnapshots } from '../snapshots.ts';
import { addressWarnings } from '../../labs/class/index.ts';
import { print } from '../labs/print.ts';
import { openBrowser } from '../page.ts';
import { assignmentAt, runCommand, UsageError } from './command.ts';
import { startClass } from './server.ts';
import { ClassStore } from './store.ts';

const USAGE = `Usage:  drydock class [OPTIONS] [ASSIGNMENT]

Run a live class: serve the page, and watch your students' progress.
ASSIGNMENT is a file or a link. Without it, make one on the teacher's page.

Options:
      --host ADDRESS   Address to listen on (default 0.0.0.0, all networks)
      --port PORT      Port to listen on (default 4180)
      --name NAME      Host name for students, such as my-laptop.local
                       (default: this computer's IP address)
      --state FOLDER   Where to keep the class (default ./${CLASS_FOLDER})
      --cert FILE      TLS certificate (requires --key)
      --key FILE       TLS private key (requires --cert)
      --no-open        Don't open a browser

${SNAPSHOT_USAGE}`;

export const runClass = (args: readonly string[]) =>
  runCommand(args, USAGE, async () => {
    const { values, positionals } = parseArgs({
      args: [...args],
      allowPositionals: true,
      options: {
        host: { type: 'string', default: '0.0.0.0' },
        port: { type: 'string', default: '4180' },
        state: { type: 'string', default: CLASS_FOLDER },
        name: { type: 'string' },
        cert: { type: 'string' },
        key: { type: 'string' },
        'no-open': { type: 'boolean' },
        ...SNAPSHOT_OPTIONS,
      },
    });
    const { host, port, name, cert, key } = values;
    if (positionals.length > 1) throw new UsageError('expected at most one ASSIGNMENT');
    if (!/^\d{1,5}$/.test(port)) throw new UsageError(`invalid port "${port}": expected a number`);
    if (name !== undefined && !(/^[\w.-]+$/.test(name) && URL.canParse(`http://${name}`)))
      throw new UsageError(`invalid name "${name}": expected a host name without a port`);
    if (!cert !== !key) throw new UsageError('--cert and --key must be used together');
    const assignment =
      positionals[0] === undefined ? undefined : await assignmentAt(positionals[0]);
    const tls = cert && key ? { cert: readFileSync(cert), key: readFileSync(key) } : undefined;
    const snapshots = checkedSnapshots(values);
    const store = await ClassStore.open(values.state);
    const options = { host, port: Number(port), name, tls, snapshots };
    const server = await startClass(store, options).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'EADDRINUSE') throw error;
      throw new Error(`Port ${port} is already in use. Choose another with --port.`);
    });
    await (assignment ? server.classroom.assign(assignment) : store.save()).catch(async (error) => {
      await server.close();
      throw error;
    });
    const { where } = server.classroom;
    print(`Students open   ${where.address}
Join code       ${store.state.code}
Your page       ${server.teacherLink}

Keep the link to your page private. The class is saved in ${resolve(values.state)}.
Press Ctrl-C to stop. Run the same command again to continue.`);
    if (where.otherAddresses.length > 0)
      print(`\nIf students can't open that address, try:\n  ${where.otherAddresses.join('\n  ')}`);
    for (const warning of addressWarnings(where)) print(`\nWarning: ${warning}`);
    if (!values['no-open'] && process.stdout.isTTY) openBrowser(server.teacherLink);
  });
