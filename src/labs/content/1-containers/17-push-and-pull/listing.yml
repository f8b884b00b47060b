icon: CloudUpload
errors:
  - pull access denied
  - repository does not exist
