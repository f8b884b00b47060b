from logging import getLogger as get_logger, getLogger as get_task_logger
