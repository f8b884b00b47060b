icon: Bug
errors:
  - exited (1)
  - exited with code 1
  - container is not running
  - connection refused
  - connection reset by peer
  - empty reply from server
no-outline:
  look-from-the-inside: ends with a request, not with an object
