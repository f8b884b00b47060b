/** Small projects whose Dockerfiles copy the code too early, for the tests and the benchmark of build previews. */
import { singleQuote } from '../lib/base/index.ts';

export type ProjectFiles = Readonly<Record<string, string>> & { readonly Dockerfile: string };

export const FLASK = {
  Dockerfile: `FROM python:3.12-slim
WORKDIR /app
COPY . .
RUN pip install -r requirements.txt
CMD ["flask", "run", "--host", "0.0.0.0"]
`,
  'requirements.txt': 'flask\n',
  'app.py': 'import flask\napp = flask.Flask(__name__)\napp.get("/")(lambda: "hello")\n',
};

export const EXPRESS = {
  Dockerfile: `FROM node:22-alpine
WORKDIR /app
COPY . .
RUN npm install
CMD ["node", "app.js"]
`,
  'package.json': '{"name": "app", "dependencies": {"express": "^4"}}\n',
  'app.js': 'require("express")().get("/", (_, res) => res.send("hello")).listen(3000);\n',
};

/** One line that writes a project to ~/app, and changes to that directory. */
export const writeProject = (files: ProjectFiles): string =>
  [
    'mkdir -p ~/app && cd ~/app',
    ...Object.entries(files).map(
      ([name, text]) =>
        `printf '%s\\n' ${text.trimEnd().split('\n').map(singleQuote).join(' ')} >${name}`,
    ),
  ].join(' && ');
