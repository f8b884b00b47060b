# Our own celery, for the parts of its interface that courses use: tasks by way of Redis, and their results.
from .app import Celery, Task, shared_task
from . import exceptions, result
__version__ = '5.3.6'
