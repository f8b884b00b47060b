/** Variables that name the file of a secret. */
import { whyCases } from '../../../testing/why-cases.ts';

const OVERLAY = 'docker swarm init --advertise-addr eth0; docker network create -d overlay net';
const SECRET = 'printf x | docker secret create pw -';
const service = (name: string, rest: string) =>
  `docker service create -d --name ${name} --network net ${rest}`;
const wordpress = (variable: string) =>
  service(
    'web',
    `-p 80:80 -e WORDPRESS_DB_HOST=db -e WORDPRESS_DB_USER=root ${variable} wordpress`,
  );

whyCases([
  {
    name: 'a server whose _FILE variable names a secret that it lacks',
    run: [
      OVERLAY,
      SECRET,
      `${wordpress('-e WORDPRESS_DB_PASSWORD_FILE=/run/secrets/pw')}; sleep 30`,
      'curl -f 127.0.0.1',
    ],
    rule: 'secret not granted',
    kinds: ['server-answered', 'variable-file-absent', 'secret-not-granted'],
  },
]);
