/**
 * Scaled-down copies of the repositories that published Docker tutorials ("lessons") clone, limited to what
 * learners read, build and change. The programs and text are our own; filenames, ports and image names match the
 * lessons.
 */

import { BOARD_BRANCHES, BOARD_README } from './bulletin-board.ts';
import { dotnetConf, javaeeDemo } from './compiled-lessons.ts';
import { containerTraining } from './container-training.ts';
import { buildme, goExample, hrefCounter, note } from './go-lessons.ts';
import { linkExtractor } from './link-extractor.ts';
import { TODO_CLIENT, TODO_SERVER } from './todo-app.ts';

export interface LessonFiles {
  readonly branch: string;
  readonly files: Readonly<Record<string, string>>;
  /** Additional branches, by name. */
  readonly branches?: Readonly<Record<string, LessonFiles['files']>>;
  /**
   * Set if the repository's scripts are not executable, because making them executable is part of the lesson.
   */
  readonly isPlain?: true;
}

const page = (title: string, colour: string, text: string) => `<!DOCTYPE html>
<html lang="en">
<head>
  <meta charset="utf-8">
  <title>${title}</title>
  <style>
    body { background: ${colour}; color: white; font-family: sans-serif; text-align: center; }
  </style>
</head>
<body>
  <h1>${title}</h1>
  <p>${text}</p>
</body>
</html>
`;

const TWEET = page('Linux Tweet App', '#1d6fa5', 'This page is served by a container.');

const tweetApp: LessonFiles = {
  branch: 'master',
  files: {
    'README.md': note('linux_tweet_app'),
    Dockerfile:
      'FROM nginx:latest\n\nCOPY index.html /usr/share/nginx/html\n\nEXPOSE 80 443\n\n' +
      'CMD ["nginx", "-g", "daemon off;"]\n',
    'index.html': TWEET,
    'index-original.html': TWEET,
    'index-new.html': page(
      'Linux Tweet App',
      '#d9631e',
      'This page has changed, and so has its colour.',
    ),
  },
};

const votingServices = (extra: (service: string) => string) => `services:
  vote:
    image: dockersamples/examplevotingapp_vote
    ports:
      - "8080:80"
    networks:
      - front-tier
      - back-tier
${extra('vote')}
  result:
    image: dockersamples/examplevotingapp_result
    ports:
      - "8081:80"
    networks:
      - front-tier
      - back-tier
${extra('result')}
  worker:
    image: dockersamples/examplevotingapp_worker
    networks:
      - back-tier
${extra('worker')}
  redis:
    image: redis:alpine
    networks:
      - back-tier

  db:
    image: postgres:15-alpine
    environment:
      POSTGRES_USER: "postgres"
      POSTGRES_PASSWORD: "postgres"
    volumes:
      - "db-data:/var/lib/postgresql/data"
    networks:
      - back-tier

volumes:
  db-data:

networks:
  front-tier:
  back-tier:
`;

const votingApp: LessonFiles = {
  branch: 'main',
  files: {
    'README.md': note('example-voting-app'),
    'docker-compose.yml': votingServices((service) =>
      service === 'worker' ? '    depends_on:\n      - redis\n      - db\n' : '',
    ),
    'docker-stack.yml': votingServices(
      (service) => `    deploy:\n      replicas: ${service === 'result' ? 1 : 2}\n`,
    ),
  },
};

/**
 * The voting app behind Docker Flow Proxy. Its services publish no ports and are reached through URL paths on
 * the proxy, whose stack is named `proxy`.
 */
const votingBehindProxy: LessonFiles = {
  branch: 'master',
  files: {
    ...votingApp.files,
    'docker-compose-flow-proxy.yml': votingServices((service) => {
      if (service === 'worker') return '';
      const path = `/${service}/`;
      const labels = `notify=true servicePath=${path} reqPathSearch=${path} reqPathReplace=/ port=80`;
      const lines = labels.split(' ').map((label) => `        - com.df.${label}\n`);
      return `    deploy:\n      labels:\n${lines.join('')}`;
    })
      .replace(/ {4}ports:\n.*\n/g, '')
      .replace('  front-tier:\n', '  front-tier:\n    name: proxy_public\n    external: true\n'),
  },
};

const packageFile = (name: string, start: string, dependencies = {}) =>
  `${JSON.stringify(
    {
      name,
      version: '1.0.0',
      main: start,
      scripts: { start: `node ${start}`, dev: `node ${start}` },
      dependencies: { express: '^4.18.2', ...dependencies },
    },
    null,
    2,
  )}\n`;

const todoFiles = {
  'README.md': note('Todo application'),
  'package.json': packageFile('todo-app', 'src/index.js', { mysql2: '^3.0.0' }),
  'yarn.lock': '# yarn lockfile v1\n',
  'src/index.js': TODO_SERVER,
  'src/static/index.html': page('Todo App', '#30536f', 'No items yet! Add one above!')
    .replace('<p>', '<input aria-label="New item"> <button></button>\n  <p>')
    .replace('</body>', '  <script src="js/app.js"></script>\n</body>'),
  'src/static/js/app.js': TODO_CLIENT,
};

const todoApp: LessonFiles = { branch: 'main', files: todoFiles };

const todoProject: LessonFiles = {
  branch: 'main',
  files: {
    ...todoFiles,
    Dockerfile:
      'FROM node:lts-alpine\nWORKDIR /app\nCOPY package.json ./\nRUN npm install\nCOPY . .\nEXPOSE 3000\n' +
      'CMD ["node", "src/index.js"]\n',
    'compose.yaml':
      'services:\n  todo-app:\n    build: .\n    ports:\n      - "3000:3000"\n    volumes:\n' +
      '      - todo-data:/etc/todos\n\nvolumes:\n  todo-data:\n',
  },
};

/** The tutorial's to-do application in an `app/` directory, where older tutorial pages expect it. */
const todoInFolder: LessonFiles = {
  branch: 'master',
  files: {
    'README.md': note('getting-started'),
    ...Object.fromEntries(Object.entries(todoFiles).map(([path, text]) => [`app/${path}`, text])),
  },
};

const served = (file: string, port: number) => `const express = require('express');
const path = require('path');

const app = express();
app.get('/', (req, res) => res.sendFile(path.join(__dirname, '${file}')));
app.listen(${port}, () => console.log('Listening on port ${port}'));
`;

const nodeImage = (port: number) =>
  `FROM node:lts-alpine\nWORKDIR /usr/src/app\nCOPY package.json .\nRUN npm install\nEXPOSE ${port}\n` +
  'CMD [ "npm", "start" ]\nCOPY . .\n';

const bulletinBoard: LessonFiles = {
  branch: 'master',
  files: {
    'README.md': BOARD_README,
    'bulletin-board-app/Dockerfile': nodeImage(8080),
    'bulletin-board-app/package.json': packageFile('vue-event-bulletin', 'server.js'),
    'bulletin-board-app/server.js': served('index.html', 8080),
    'bulletin-board-app/index.html': page(
      'Welcome to the Bulletin Board',
      '#2a7',
      'Events come here.',
    ),
  },
};

const welcome: LessonFiles = {
  branch: 'main',
  files: {
    'README.md': note('welcome-to-docker'),
    Dockerfile: nodeImage(3000),
    'package.json': packageFile('welcome-to-docker', 'server.js'),
    'server.js': served('index.html', 3000),
    'index.html': page('Congratulations!!!', '#1d63ed', 'You ran your first container.'),
  },
};

const curriculum: LessonFiles = {
  branch: 'master',
  files: {
    'README.md': note('docker-curriculum'),
    'flask-app/Dockerfile':
      'FROM python:3.8\n\nWORKDIR /usr/src/app\n\nCOPY . .\n\nRUN pip install --no-cache-dir -r requirements.txt\n\n' +
      'EXPOSE 5000\n\nCMD ["python", "./app.py"]\n',
    'flask-app/requirements.txt': 'Flask==2.0.2\n',
    'flask-app/app.py':
      'import os\n\nfrom flask import Flask, render_template\n\napp = Flask(__name__)\n\n\n' +
      "@app.route('/')\ndef index():\n    return render_template('index.html')\n\n\n" +
      'if __name__ == "__main__":\n    app.run(host="0.0.0.0", port=int(os.environ.get("PORT", 5000)))\n',
    'flask-app/templates/index.html': page('Cat Gif of the day', '#444', 'Imagine a cat here.'),
  },
};

/** A subset of the system calls that Docker's default seccomp profile allows: those that common programs use. */
const SYSTEM_CALLS =
  'accept accept4 access alarm arch_prctl bind brk capget capset chdir chmod chown clock_getres clock_gettime ' +
  'clock_nanosleep clone clone3 close connect copy_file_range creat dup dup2 dup3 epoll_create epoll_create1 ' +
  'epoll_ctl epoll_pwait epoll_wait eventfd eventfd2 execve execveat exit exit_group faccessat faccessat2 fadvise64 ' +
  'fallocate fchdir fchmod fchmodat fchown fchownat fcntl fdatasync fgetxattr flock fork fstat fstatfs fsync ' +
  'ftruncate futex futimesat getcwd getdents getdents64 getegid geteuid getgid getgroups getitimer getpeername ' +
  'getpgid getpgrp getpid getppid getpriority getrandom getresgid getresuid getrlimit getrusage getsid getsockname ' +
  'getsockopt gettid gettimeofday getuid getxattr inotify_add_watch inotify_init inotify_init1 inotify_rm_watch ' +
  'ioctl kill lchown lgetxattr link linkat listen listxattr lseek lstat madvise memfd_create mincore mkdir mkdirat ' +
  'mknod mknodat mlock mmap mprotect mremap msync munlock munmap nanosleep newfstatat open openat openat2 pause ' +
  'pidfd_open pipe pipe2 poll ppoll prctl pread64 preadv prlimit64 pselect6 pwrite64 pwritev read readahead ' +
  'readlink readlinkat readv recvfrom recvmmsg recvmsg rename renameat renameat2 restart_syscall rmdir rseq ' +
  'rt_sigaction rt_sigpending rt_sigprocmask rt_sigqueueinfo rt_sigreturn rt_sigsuspend rt_sigtimedwait ' +
  'sched_getaffinity sched_getparam sched_getscheduler sched_setaffinity sched_yield select sendfile sendmmsg ' +
  'sendmsg sendto set_robust_list set_tid_address setfsgid setfsuid setgid setgroups setitimer setpgid setpriority ' +
  'setregid setresgid setresuid setreuid setrlimit setsid setsockopt setuid setxattr shutdown sigaltstack socket ' +
  'socketpair splice stat statfs statx symlink symlinkat sync sync_file_range syncfs sysinfo tee tgkill time ' +
  'timer_create timer_settime timerfd_create timerfd_settime times tkill truncate umask uname unlink unlinkat utime ' +
  'utimensat utimes vfork wait4 waitid waitpid write writev';

function seccompProfile(names: readonly string[]): string {
  const syscalls = names.map((name) => ({ name, action: 'SCMP_ACT_ALLOW', args: [] }));
  const architectures = ['SCMP_ARCH_X86_64', 'SCMP_ARCH_X86', 'SCMP_ARCH_X32'];
  const profile = { defaultAction: 'SCMP_ACT_ERRNO', architectures, syscalls };
  return `${JSON.stringify(profile, null, '\t')}\n`;
}

const labs = (): LessonFiles => {
  const names = SYSTEM_CALLS.split(' ');
  const folder = 'security/seccomp/seccomp-profiles';
  return {
    branch: 'master',
    files: {
      'README.md': note('labs'),
      [`${folder}/default.json`]: seccompProfile(names),
      [`${folder}/default-no-chmod.json`]: seccompProfile(
        names.filter((name) => !/chmod/.test(name)),
      ),
      [`${folder}/deny.json`]: seccompProfile([]),
    },
  };
};

const REPOSITORIES: ReadonlyMap<string, LessonFiles> = new Map([
  ['dockersamples/linux_tweet_app', tweetApp],
  ['dockersamples/example-voting-app', votingApp],
  // The voting app's repository has moved, so it is listed under both names.
  ['docker/example-voting-app', votingApp],
  ['allamand/example-voting-app', votingBehindProxy],
  ['golang/example', goExample],
  ['docker/labs', labs()],
  ['dockersamples/buildme', buildme],
  ['dockersamples/javaee-demo', javaeeDemo],
  ['dockersamples/dotnetconf19', dotnetConf],
  ['alexellis/href-counter', hrefCounter],
  ['dockersamples/todo-list-app', todoProject],
  [
    'dockersamples/node-bulletin-board',
    { ...bulletinBoard, branches: { v1: bulletinBoard.files, ...BOARD_BRANCHES } },
  ],
  ['docker/getting-started-app', todoApp],
  ['docker/getting-started', todoInFolder],
  ['docker/welcome-to-docker', welcome],
  ['ibnesayeed/linkextractor', linkExtractor],
  ['jpetazzo/container.training', containerTraining],
  ['prakhar1989/docker-curriculum', curriculum],
]);

/**
 * Whether a copy is used without trying GitHub. Most are: imported labs were made for them, or the real code needs
 * something that Drydock lacks, such as .NET or native SQLite.
 */
export const prefersCopy = (copy: LessonFiles | undefined): boolean =>
  copy !== undefined && ![todoProject, welcome, curriculum].includes(copy);

export const lessonNames = (): string[] => [...REPOSITORIES.keys()];

export function lessonRepository(url: string): LessonFiles | undefined {
  const [, name = ''] = /github\.com[/:]([^/]+\/[^/]+?)(?:\.git)?\/*$/i.exec(url) ?? [];
  return REPOSITORIES.get(name.toLowerCase());
}
