icon: ScrollText
errors:
  - incomplete log stream
no-outline:
  log-to-stdout: changes what a file contains, or how an existing object behaves
