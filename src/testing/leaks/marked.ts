/**
 * A project, a stack and a lab's folder with marked contents. Each `hush…` must stay private. Each `seen…` is next
 * to a secret, and shows that a test has decoded that far.
 */
export type Files = Readonly<Record<string, string>>;

export const PROJECT: Files = {
  Dockerfile: 'FROM alpine\nCOPY . .\n',
  'compose.yaml': `services:
  app: { build: ., env_file: .env, secrets: [db] }
secrets:
  db: { file: ./db-password.txt }
`,
  '.gitignore': '.env\nnotes/\n',
  '.env': 'GREETING=seenProject\nDB_PASSWORD=hushEnv\nCACHE=redis://:hushEnvUrl@cache\n',
  'db-password.txt': 'hushSecretFile\n',
  'notes/todo.md': 'hushIgnored\n',
  'deploy/id_rsa': `-----BEGIN OPENSSH PRIVATE KEY-----\n${'hushKey0'.repeat(8)}\n-----END OPENSSH PRIVATE KEY-----\n`,
};

export const STACK: Files = {
  'stack.yml': `# hushComment
x-notes: hushExtension
x-logging: &logging
  driver: splunk
  options: { splunk-token: hushAnchor }
services:
  api:
    image: example/api:1.0
    build: { context: ., args: { NPM_TOKEN: hushBuildArg } }
    x-vault: { login: hushServiceExtension }
    command:
      - serve
      - --name=seenStack
      - --api-key=hushFlag
      - --db-password
      - hushNextWord
      - --admin-token=\${ADMIN}
      - --queue=\${QUEUE}
      - --seed=\${SEED_SECRET:-hushDefault}
      - hushVariable
    entrypoint: sh -c "CLIENT_SECRET='hushAssignment' exec app amqp://bob:hushUrl@queue"
    env_file: api.env
    environment: { DB_PASSWORD: hushVariable }
    healthcheck:
      test: curl -f -H "X-Api-Key:hushHeader" http://localhost:3000/health?token=hushQuery
      interval: 2s
    labels: { com.example.authToken: hushLabel }
    logging: *logging
    networks: [back]
    volumes: [uploads:/uploads]
    deploy:
      labels: ['traefik.http.middlewares.a.basicauth.users=bob:hushLogin']
  web:
    image: nginx:1.28
    ports: ['80:80']
    networks: [back]
    configs: [{ source: site, target: /etc/nginx/conf.d/default.conf }]
    deploy: { replicas: 2 }
networks:
  back: { driver_opts: { encryption-key: hushNetwork } }
volumes:
  uploads:
    driver_opts: { type: cifs, device: //nas/uploads, o: 'username=bob,password=hushMount,vers=3.0' }
configs:
  site: { file: ./site.conf, labels: [deploy.token=hushConfigLabel] }
`,
  '.env': 'ADMIN=hushDotenv\nQUEUE=amqp://bob:hushDotenvUrl@queue\nUNUSED=hushUnused\n',
  'api.env': 'STRIPE_KEY=hushEnvFile\n',
  'site.conf': `server {
  location / {
    proxy_set_header Authorization "Bearer hushConfig";
    proxy_pass http://api:3000;
  }
}
`,
};

/** Solutions are marked `hushSolution…`, because some ways out are meant to have them. */
export const LAB: Files = {
  'lab.md': `---
format: 2
title: Volumes
nodes: 1
---
## Create it

~~~file node1 notes.txt
~~~
~~~task
Create a volume.
~~~
~~~check
volume data exists on node1
~~~
~~~solution
node1$ docker volume create --label hushSolutionBlock data
~~~
~~~accept
node1$ docker volume create --label hushSolutionOther data
~~~

## Remove it

~~~task
Remove the volume.
~~~
~~~check node1 The volume is gone
! docker volume inspect data
~~~

## Explain it

~~~question open
Why use a volume?
> It outlives hushSolutionSample.
~~~
`,
  'solution.txt': '# Remove it\nnode1$ docker volume rm data # hushSolutionFile\n',
  'es.po': `# hushSolutionComment
msgid "Create a volume."
msgstr "Crea un volumen."

msgid "It outlives hushSolutionSample."
msgstr "Sobrevive a hushSolutionSampleTranslated."

#~ msgid "Run hushSolutionTranslated."
#~ msgstr "Ejecuta hushSolutionTranslated."
`,
  'notes.txt': 'seenLab\n',
  '.env': 'PASSWORD=hushLabEnv\n',
  'grades-2026.csv': 'Ann,hushGrades\n',
  'private/exam-answers.md': 'hushAnswers\n',
};
