/** Reimplementations of the apps from two Flask tutorials, which run on the simulated Python. */
import type { Fills } from './layer-files.ts';

const GREETING = `import os

from flask import Flask

app = Flask(__name__)


@app.route("/")
def hello():
    return "Hello " + os.environ.get("PROVIDER", "world") + "!"


if __name__ == "__main__":
    app.run(host="0.0.0.0", port=int(os.environ.get("PORT", 5000)))
`;

const CATS = `from flask import Flask, render_template

app = Flask(__name__)


@app.route("/")
def index():
    return render_template("index.html", note="The pictures are not simulated.")


if __name__ == "__main__":
    app.run(host="0.0.0.0")
`;

const CATS_PAGE = `<html>
<body>
<h4>Cat Gif of the day</h4>
<p>({{ note }})</p>
</body>
</html>
`;

export const FLASK_APPS: Fills = {
  greeting: (layer) =>
    layer
      .file('/opt/webapp/app.py', GREETING)
      .file('/opt/webapp/requirements.txt', 'Flask\n')
      .file('/opt/webapp/Procfile', 'web: python app.py\n'),
  cats: (layer) =>
    layer
      .file('/usr/src/app/app.py', CATS)
      .file('/usr/src/app/requirements.txt', 'Flask\n')
      .file('/usr/src/app/templates/index.html', CATS_PAGE),
};
