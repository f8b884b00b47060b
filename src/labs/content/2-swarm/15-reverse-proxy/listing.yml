icon: Split
errors:
  - is already in use by service
