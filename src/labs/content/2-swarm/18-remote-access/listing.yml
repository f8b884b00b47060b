icon: Lock
errors:
  - cannot connect to the Docker daemon
  - failed to connect to the docker API
no-outline:
  connect-with-your-certificate: ends with a request, not with an object
