icon: Network
errors:
  - name or service not known
  - could not resolve host
  - bad address
  - ENOTFOUND
no-outline:
  connect-by-ip-address: ends with a request, not with an object
