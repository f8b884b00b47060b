# Our own schedule: jobs that run every so often, when the program asks for those that are due.
import datetime
import functools
import logging
import random
import re
import time
logger = logging.getLogger('schedule')
_UNITS = 'seconds minutes hours days weeks'.split()
_DAYS = 'monday tuesday wednesday thursday friday saturday sunday'.split()
_TIMES = {'days': (r'([0-2]\d):([0-5]\d)(?::([0-5]\d))?', 'a daily job (valid format is HH:MM(:SS)?)'),
          'hours': (r'()([0-5]\d)?:([0-5]\d)', 'an hourly job (valid format is (MM)?:SS)'),
          'minutes': (r'()():([0-5]\d)', 'a minutely job (valid format is :SS)')}

class ScheduleError(Exception):
    pass
class ScheduleValueError(ScheduleError):
    pass
class IntervalError(ScheduleValueError):
    pass
class CancelJob:
    pass

def _unit(name):
    def choose(self):
        if name in _DAYS and self.interval != 1:
            raise IntervalError("Scheduling .%s() jobs is only allowed for weekly jobs. Using .%s() on a job scheduled to run every 2 or more weeks is not supported." % (name, name))
        if name + 's' in _UNITS and self.interval != 1:
            raise IntervalError('Use %ss instead of %s' % (name, name))
        self.unit, self.start_day = ('weeks', name) if name in _DAYS else (name.rstrip('s') + 's', self.start_day)
        return self
    return property(choose)

class Job:
    second, seconds, minute, minutes, hour, hours, day, days, week, weeks = [_unit(name) for unit in _UNITS for name in (unit[:-1], unit)]
    monday, tuesday, wednesday, thursday, friday, saturday, sunday = map(_unit, _DAYS)
    def __init__(self, interval, scheduler=None):
        self.interval, self.scheduler, self.tags = interval, scheduler, set()
        self.latest = self.job_func = self.unit = self.at_time = self.at_time_zone = self.last_run = self.next_run = self.start_day = self.cancel_after = None
    def __lt__(self, other):
        return self.next_run < other.next_run
    def _name(self):
        return getattr(self.job_func, '__name__', repr(self.job_func))
    def __str__(self):
        return 'Job(interval=%s, unit=%s, do=%s, args=%s, kwargs=%s)' % (self.interval, self.unit, self._name(), getattr(self.job_func, 'args', ()), getattr(self.job_func, 'keywords', {}))
    def __repr__(self):
        call = self.job_func and '%s(%s)' % (self._name(), ', '.join([*map(repr, self.job_func.args), *('%s=%r' % pair for pair in self.job_func.keywords.items())]))
        last, following = (each.strftime('%Y-%m-%d %H:%M:%S') if each else '[never]' for each in (self.last_run, self.next_run))
        often = '%s%s %s' % (self.interval, '' if self.latest is None else ' to %s' % self.latest, self.unit[:-1] if self.interval == 1 and self.unit else self.unit)
        return 'Every %s%s do %s (last run: %s, next run: %s)' % (often, '' if self.at_time is None else ' at %s' % self.at_time, call or '[None]', last, following)
    def tag(self, *tags):
        self.tags.update(tags)
        return self
    def to(self, latest):
        self.latest = latest
        return self
    def at(self, time_str, tz=None):
        unit = 'days' if self.start_day else self.unit
        if unit not in _TIMES:
            raise ScheduleValueError('Invalid unit (valid units are `days`, `hours`, and `minutes`)')
        if tz is not None:
            import pytz
            self.at_time_zone = pytz.timezone(tz) if isinstance(tz, str) else tz
        if not isinstance(time_str, str):
            raise TypeError('at() should be passed a string')
        found = re.fullmatch(_TIMES[unit][0], time_str)
        if not found:
            raise ScheduleValueError('Invalid time format for ' + _TIMES[unit][1])
        hour, minute, second = (int(part or 0) for part in found.groups())
        if hour > 23:
            raise ScheduleValueError('Invalid number of hours ({} is not between 0 and 23)')
        self.at_time = datetime.time(0, second) if unit == 'hours' and not found[2] else datetime.time(hour, minute, second)
        return self
    def until(self, until_time):
        now, end = datetime.datetime.now(), until_time
        if isinstance(end, str):
            try:
                end = (datetime.datetime if '-' in end else datetime.time).fromisoformat(end)
            except ValueError:
                raise ScheduleValueError('Invalid string format for until()') from None
        self.cancel_after = now + end if isinstance(end, datetime.timedelta) else datetime.datetime.combine(now, end) if isinstance(end, datetime.time) else end
        if self.cancel_after < now:
            raise ScheduleValueError('Cannot schedule a job to run until a time in the past')
        return self
    def do(self, job_func, *args, **kwargs):
        self.job_func = functools.update_wrapper(functools.partial(job_func, *args, **kwargs), job_func)
        self._plan()
        self.scheduler.jobs.append(self)
        return self
    @property
    def should_run(self):
        return datetime.datetime.now() >= self.next_run
    def run(self):
        if self.cancel_after and datetime.datetime.now() > self.cancel_after:
            return CancelJob
        logger.debug('Running job %s', self)
        result = self.job_func()
        self.last_run = datetime.datetime.now()
        self._plan()
        return CancelJob if self.cancel_after and self.next_run > self.cancel_after else result
    def _plan(self):
        if self.unit not in _UNITS:
            raise ScheduleValueError('Invalid unit (valid units are `seconds`, `minutes`, `hours`, `days`, and `weeks`)')
        if self.latest is not None and self.latest < self.interval:
            raise ScheduleError('`latest` is greater than `interval`')
        count = self.interval if self.latest is None else random.randint(self.interval, self.latest)
        moment = now = datetime.datetime.now(self.at_time_zone).replace(tzinfo=None)
        if self.start_day:
            moment += datetime.timedelta((_DAYS.index(self.start_day) - now.weekday()) % 7)
        if self.at_time is not None:
            fixed = ('hour', 'minute', 'second', 'microsecond')[{'minutes': 2, 'hours': 1}.get(self.unit, 0):]
            moment = moment.replace(**{name: getattr(self.at_time, name) for name in fixed})
        if count != 1 or moment <= now:
            moment += datetime.timedelta(**{self.unit: count})
        self.next_run = self.at_time_zone.localize(moment).astimezone().replace(tzinfo=None) if self.at_time_zone else moment

class Scheduler:
    def __init__(self):
        self.jobs = []
    def every(self, interval=1):
        return Job(interval, self)
    def _run(self, job):
        result = job.run()
        if result is CancelJob or isinstance(result, CancelJob):
            self.cancel_job(job)
    def run_pending(self):
        for job in sorted(job for job in self.jobs if job.should_run):
            self._run(job)
    def run_all(self, delay_seconds=0):
        logger.debug('Running *all* %i jobs with %is delay in between', len(self.jobs), delay_seconds)
        for job in self.get_jobs():
            self._run(job)
            time.sleep(delay_seconds)
    def get_jobs(self, tag=None):
        return [job for job in self.jobs if tag is None or tag in job.tags]
    def clear(self, tag=None):
        logger.debug('Deleting *all* jobs' if tag is None else 'Deleting all jobs tagged "%s"' % (tag,))
        self.jobs[:] = [job for job in self.jobs if tag is not None and tag not in job.tags]
    def cancel_job(self, job):
        logger.debug('Cancelling job "%s"' if job in self.jobs else 'Cancelling not-scheduled job "%s"', job)
        if job in self.jobs:
            self.jobs.remove(job)
    def get_next_run(self, tag=None):
        return min((job.next_run for job in self.get_jobs(tag)), default=None)
    next_run = property(get_next_run)
    @property
    def idle_seconds(self):
        return self.next_run and (self.next_run - datetime.datetime.now()).total_seconds()

default_scheduler = _own = Scheduler()
jobs, every, run_pending, run_all, get_jobs, clear, cancel_job, next_run = _own.jobs, _own.every, _own.run_pending, _own.run_all, _own.get_jobs, _own.clear, _own.cancel_job, _own.get_next_run
def idle_seconds():
    return default_scheduler.idle_seconds
def repeat(job, *args, **kwargs):
    def decorate(function):
        job.do(function, *args, **kwargs)
        return function
    return decorate
