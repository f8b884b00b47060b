icon: Network
errors:
  - NXDOMAIN
no-outline:
  connect-the-shop: would give its answer away
