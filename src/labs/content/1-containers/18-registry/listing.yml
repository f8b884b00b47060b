icon: CloudUpload
errors:
  - server gave HTTP response to HTTPS client
no-outline:
  push-from-the-second-host: leaves the name of the new object open
