/**
 * Scaled-down copies of the repositories that tutorials on Go and multi-stage builds clone (see lessons.ts). The
 * programs use only Go's standard library.
 */

/**
 * Builds the README of a lesson's repository. The lab guide looks for its "Not in this copy" lines to report
 * what is missing before a lab starts (labs/authoring/needs.ts).
 */
export const note = (title: string, ...missing: readonly string[]) =>
  `# ${title}\n\nA small copy for lessons in Drydock. The project itself is on GitHub.\n` +
  missing.map((what) => `\nNot in this copy: ${what}\n`).join('');

const HELLO = `package main

import (
	"fmt"

	"github.com/golang/example/stringutil"
)

func main() {
	fmt.Println(stringutil.Reverse("!selpmaxe oG ,olleH"))
}
`;

const REVERSE = `package stringutil

func Reverse(text string) (backwards string) {
	for _, letter := range text {
		backwards = string(letter) + backwards
	}
	return
}
`;

/** The golang/example repository as it was before Go modules. */
export const goExample = {
  branch: 'master',
  files: {
    'README.md': note('example'),
    'hello/hello.go': HELLO,
    'stringutil/reverse.go': REVERSE,
  },
};

const COUNTER = `package main

import (
	"fmt"
	"io/ioutil"
	"log"
	"net/http"
	"os"
	"strings"
)

func main() {
	url := os.Getenv("url")
	if url == "" {
		log.Fatalln("Which page? Name it in the variable url.")
	}
	answer, err := http.Get(url)
	if err != nil {
		log.Fatalln(err)
	}
	page, _ := ioutil.ReadAll(answer.Body)
	all := strings.Count(string(page), "href=")
	external := strings.Count(string(page), "href=\\"http")
	fmt.Printf("{\\"internal\\":%d,\\"external\\":%d}\\n", all-external, external)
}
`;

const FOLDER = '/go/src/github.com/alexellis/href-counter';
const compiled = `FROM golang:1.7.3\nWORKDIR ${FOLDER}/\nCOPY app.go .\nRUN CGO_ENABLED=0 go build -o app app.go\n`;
const small = (from: string) =>
  `FROM alpine:latest\nWORKDIR /root/\nCOPY ${from} .\nCMD ["./app"]\n`;

export const hrefCounter = {
  branch: 'master',
  files: {
    'README.md': note('href-counter'),
    'app.go': COUNTER,
    Dockerfile: small('app'),
    'Dockerfile.build': compiled,
    'Dockerfile.multi': `${compiled}\n${small(`--from=0 ${FOLDER}/app`)}`,
    'build.sh':
      '#!/bin/sh\nset -e\ndocker build -t alexellis2/href-counter:build -f Dockerfile.build .\n' +
      'id=$(docker create alexellis2/href-counter:build)\n' +
      `docker cp "$id:${FOLDER}/app" app\ndocker rm "$id"\ndocker build -t alexellis2/href-counter:latest .\n`,
  },
};

const SERVER = `package main

import (
	"fmt"
	"log"
	"net/http"
	"strings"
)

func main() {
	http.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprintln(w, strings.ToUpper(r.URL.Path[1:]))
	})
	log.Println("Listening on :3000")
	log.Fatal(http.ListenAndServe(":3000", nil))
}
`;

const CLIENT = `package main

import (
	"io"
	"log"
	"net/http"
	"os"
	"strings"
)

func main() {
	answer, err := http.Get("http://localhost:3000/" + strings.Join(os.Args[1:], "-"))
	if err != nil {
		log.Fatal(err)
	}
	io.Copy(os.Stdout, answer.Body)
}
`;

export const buildme = {
  branch: 'main',
  files: {
    'README.md': note('buildme'),
    'Taskfile.yml': 'version: "3"\n',
    'go.mod': 'module github.com/dockersamples/buildme\n\ngo 1.21\n',
    'go.sum': '',
    'cmd/server/main.go': SERVER,
    'cmd/client/main.go': CLIENT,
    Dockerfile:
      'FROM golang:1.21-alpine\nWORKDIR /src\nCOPY . .\nRUN go mod download\n' +
      'RUN go build -o /bin/client ./cmd/client\nRUN go build -o /bin/server ./cmd/server\nENTRYPOINT [ "/bin/server" ]\n',
  },
};
