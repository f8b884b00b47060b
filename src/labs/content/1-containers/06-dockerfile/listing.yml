chapter: Build images
icon: FileCode
errors:
  - dockerfile parse error
  - failed to read dockerfile
