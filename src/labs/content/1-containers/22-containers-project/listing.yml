chapter: Put it all together
