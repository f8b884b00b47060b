icon: Power
errors:
  - exited (137)
  - exited with code 137
no-outline:
  shut-down-gracefully: changes what a file contains, or how an existing object behaves
  stop-the-container: only stops or removes something on one host
