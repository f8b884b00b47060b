chapter: Run containers
icon: Container
errors:
  - container name is already in use
  - is already in use by container
  - cannot remove a running container
  - stop the container before removing
  - unable to find image
  - failed to connect to localhost port
no-outline:
  clean-up: only stops or removes something on one host
