chapter: Schedule tasks
icon: Copy
