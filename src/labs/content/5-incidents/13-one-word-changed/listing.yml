chapter: A teammate's release
