icon: RefreshCw
errors:
  - restarting (1)
  - superuser password is not specified
