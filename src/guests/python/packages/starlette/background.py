from ._calls import in_pool
class BackgroundTask:
    def __init__(self, func, *args, **kwargs):
        self.func, self.args, self.kwargs = func, args, kwargs
    async def __call__(self):
        await in_pool(self.func, *self.args, **self.kwargs)
class BackgroundTasks(BackgroundTask):
    def __init__(self, tasks=None):
        self.tasks = list(tasks or [])
    def add_task(self, func, *args, **kwargs):
        self.tasks.append(BackgroundTask(func, *args, **kwargs))
    async def __call__(self):
        for each in self.tasks:
            await each()
