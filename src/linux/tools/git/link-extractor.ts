/**
 * The Play with Docker microservices lesson: a script that becomes an API and gains a web page and a cache,
 * with one branch per step. The programs are our own; names, ports and request formats match the lesson.
 */
import { note } from './go-lessons.ts';
import type { LessonFiles } from './lessons.ts';

type Files = LessonFiles['files'];

const README = (what: string) => `${note('linkextractor')}\n${what}\n`;

const SCRIPT = `#!/usr/bin/env python

import sys
import requests
from bs4 import BeautifulSoup

page = requests.get(sys.argv[-1])
for link in BeautifulSoup(page.text, "html.parser").find_all("a"):
    print(link.get("href"))
`;

const MODULE = `#!/usr/bin/env python

import sys
from urllib.parse import urljoin

import requests
from bs4 import BeautifulSoup


def extract_links(url):
    page = BeautifulSoup(requests.get(url).text, "html.parser")
    return [
        {"text": " ".join(link.text.split()) or "[IMG]", "href": urljoin(url, link.get("href"))}
        for link in page.find_all("a")
    ]


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit("Usage: %s URL" % sys.argv[0])
    for link in extract_links(sys.argv[1]):
        print("[%s](%s)" % (link["text"], link["href"]))
`;

const scriptImage = `FROM python:3

RUN pip install beautifulsoup4
RUN pip install requests

WORKDIR /app
COPY linkextractor.py /app/
RUN chmod a+x linkextractor.py

ENTRYPOINT ["./linkextractor.py"]
`;
const serverImage = (env: string) => `FROM python:3
${env}
WORKDIR /app
COPY requirements.txt /app/
RUN pip install -r requirements.txt

COPY *.py /app/
RUN chmod a+x *.py

CMD ["./main.py"]
`;

const server = (imports: string, answer: string) => `#!/usr/bin/env python

${imports}
from linkextractor import extract_links

app = Flask(__name__)


@app.route("/")
def index():
    return "Usage: http://<hostname>[:<port>]/api/<url>"


@app.route("/api/<path:url>")
def api(url):
    query = request.query_string.decode("utf-8")
    if query:
        url += "?" + query
${answer}


app.run(host="0.0.0.0")
`;
const PLAIN = server(
  'from flask import Flask, jsonify, request',
  '    return jsonify(extract_links(url))',
);
const CACHED = server(
  'import json\nimport os\n\nimport redis\nfrom flask import Flask, Response, request',
  `    links = cache.get(url)
    if not links:
        links = json.dumps(extract_links(url), indent=2)
        cache.set(url, links)
    return Response(links, content_type="application/json")`,
).replace(
  'app = Flask(__name__)\n',
  'app = Flask(__name__)\ncache = redis.from_url(os.getenv("REDIS_URL", "redis://localhost:6379"))\n',
);

const IN_RUBY = `#!/usr/bin/env ruby

require "json"
require "nokogiri"
require "open-uri"
require "redis"
require "sinatra"

# An address in the path keeps its two slashes.
set :protection, except: :path_traversal

cache = Redis.new(url: ENV.fetch("REDIS_URL", "redis://localhost:6379"))
Dir.mkdir("logs") unless Dir.exist?("logs")

def links_of(url)
  Nokogiri::HTML(URI.open(url)).css("a[href]").map do |link|
    words = link.text.split
    { text: words.empty? ? "[IMG]" : words.join(" "), href: URI.join(url, link["href"]) }
  end
end

get "/" do
  "Usage: http://<hostname>[:<port>]/api/<url>"
end

get "/api/*" do |url|
  url += "?#{request.query_string}" unless request.query_string.empty?
  known = cache.get(url)
  links = known || JSON.pretty_generate(links_of(url))
  cache.set(url, links) unless known
  File.open("logs/extraction.log", "a") do |log|
    log.puts [Time.now.to_i, known ? "HIT" : "MISS", url].join("\\t")
  end
  content_type :json
  links
end
`;

const RUBY_IMAGE = `FROM ruby:2.6

ENV REDIS_URL="redis://localhost:6379"

WORKDIR /app
COPY Gemfile /app/
RUN bundle install

COPY linkextractor.rb /app/
RUN chmod a+x linkextractor.rb

CMD ["./linkextractor.rb", "-o", "0.0.0.0"]
`;

const PAGE = `<!DOCTYPE html>
<?php
$endpoint = $_ENV["API_ENDPOINT"] ?? "http://localhost:5000/api/";
$url = $_GET["url"] ?? "";
$links = $url === "" ? null : json_decode(@file_get_contents($endpoint . $url), true);
?>
<html>
<head><title>Link Extractor</title></head>
<body>
  <h1>Link Extractor</h1>
  <form><input name="url" size="60" value="<?= htmlspecialchars($url) ?>"> <button>Extract links</button></form>
<?php if ($url !== "" && !is_array($links)): ?>
  <p>Something is wrong with the URL: <?= htmlspecialchars($url) ?></p>
<?php elseif ($links): ?>
  <p><?= count($links) ?> links</p>
  <ul>
<?php foreach ($links as $link): ?>
    <li><a href="<?= htmlspecialchars($link["href"]) ?>"><?= htmlspecialchars($link["text"]) ?></a></li>
<?php endforeach ?>
  </ul>
<?php endif ?>
</body>
</html>
`;

const compose = (step: string, api: string, web: string, more = '') => `services:
  api:
    image: linkextractor-api:${step}
    build: ./api
    ports:
${api}
  web:
${web}
    ports:
      - "80:80"
    environment:
      - API_ENDPOINT=http://api:5000/api/
${more}`;

const inFolder = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text]));

const requirements = (more = '') => `beautifulsoup4\nflask\n${more}requests\n`;
const plainApi: Files = {
  Dockerfile: serverImage(''),
  'linkextractor.py': MODULE,
  'main.py': PLAIN,
  'requirements.txt': requirements(),
};
const cachedApi: Files = {
  ...plainApi,
  Dockerfile: serverImage('\nENV REDIS_URL="redis://localhost:6379"\n'),
  'main.py': CACHED,
  'requirements.txt': requirements('redis\n'),
};

const pageImage: Files = {
  'www/Dockerfile':
    'FROM php:7-apache\n\nENV API_ENDPOINT="http://localhost:5000/api/"\n\nCOPY . /var/www/html/\n',
  'www/index.php': PAGE,
};

const STEPS: Readonly<Record<string, Files>> = {
  demo: { 'README.md': README('Each step of the lesson is a branch: step0 to step6.') },
  step0: { 'README.md': README('    ./linkextractor.py URL'), 'linkextractor.py': SCRIPT },
  step1: {
    'README.md': README('    docker run --rm linkextractor:step1 URL'),
    Dockerfile: scriptImage,
    'linkextractor.py': SCRIPT,
  },
  step2: {
    'README.md': README('    docker run --rm linkextractor:step2 URL'),
    Dockerfile: scriptImage,
    'linkextractor.py': MODULE,
  },
  step3: { 'README.md': README('    curl localhost:5000/api/URL'), ...plainApi },
  step4: {
    'README.md': README('    docker compose up -d --build'),
    ...inFolder('api', plainApi),
    'docker-compose.yml': compose(
      'step4-python',
      '      - "5000:5000"',
      '    image: php:7-apache\n    volumes:\n      - ./www:/var/www/html',
    ),
    'www/index.php': PAGE,
  },
  step5: {
    'README.md': README('    docker compose up -d --build'),
    ...inFolder('api', cachedApi),
    'docker-compose.yml': compose(
      'step5-python',
      '      - "5000:5000"\n    environment:\n      - REDIS_URL=redis://redis:6379',
      '    image: linkextractor-web:step5-php\n    build: ./www',
      '  redis:\n    image: redis\n',
    ),
    ...pageImage,
  },
  step6: {
    'README.md': README('    docker compose up -d --build'),
    'api/Dockerfile': RUBY_IMAGE,
    'api/Gemfile': 'source "https://rubygems.org"\n\ngem "nokogiri"\ngem "redis"\ngem "sinatra"\n',
    'api/linkextractor.rb': IN_RUBY,
    'docker-compose.yml': compose(
      'step6-ruby',
      '      - "4567:4567"\n    environment:\n      - REDIS_URL=redis://redis:6379\n    volumes:\n      - ./logs:/app/logs',
      '    image: linkextractor-web:step6-php\n    build: ./www',
      '  redis:\n    image: redis\n',
    ).replace('api:5000', 'api:4567'),
    'logs/.gitignore': '*.log\n',
    ...pageImage,
  },
};

export const linkExtractor: LessonFiles = {
  branch: 'master',
  files: STEPS['demo']!,
  branches: STEPS,
  isPlain: true,
};
