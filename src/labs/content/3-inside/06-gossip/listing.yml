chapter: How nodes communicate
icon: Activity
