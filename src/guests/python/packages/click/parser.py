# Shares the words of a command line out among options and arguments.
#@ -
from .exceptions import BadArgumentUsage, BadOptionUsage, NoSuchOption
from .parameters import BARE, Option

class Parser:
    def __init__(self, ctx, params):
        self.ctx, self.arguments, self.normal = ctx, [each for each in params if not isinstance(each, Option)], ctx.token_normalize_func or str
        self.options = {self.normal(name): (each, name in each.opts) for each in params if isinstance(each, Option) for name in each.opts + each.secondary_opts}
        self.signs = {'-'} | {name[0] for name in self.options}
        # The values by name, the parameters as they came, and the words that are no options.
        self.values, self.order, self.plain = {}, [], []
    def parse(self, args):
        self.words = list(args)
        while self.words:
            word = self.words.pop(0)
            if word == '--':
                break
            if self._is_option(word):
                self._option(word)
                continue
            self.plain.append(word)
            if not self.ctx.allow_interspersed_args:
                break
        return self.values, self._share_out(self.plain + self.words), self.order + self.arguments
    def _is_option(self, word):
        return len(word) > 1 and word[0] in self.signs
    def _option(self, word):
        name, equals, attached = word.partition('=')
        name = self.normal(name)
        if name in self.options and len(name) > 2:
            option = self.options[name][0]
            if equals and (option.is_flag or option.count):
                raise BadOptionUsage(name, 'Option %r does not take a value.' % name)
            return self._take(name, [attached] if equals else [])
        if word[1] == word[0]:
            if not self.ctx.ignore_unknown_options:
                raise NoSuchOption(name, possibilities=[each for each in self.options if len(each) > 2], ctx=self.ctx)
            return self.plain.append(word)
        unknown = ''
        for at in range(1, len(word)):
            name = self.normal(word[0] + word[at])
            if name not in self.options:
                if not self.ctx.ignore_unknown_options:
                    raise NoSuchOption(name, ctx=self.ctx)
                unknown += word[at]
            elif self._take(name, [word[at + 1:]] if word[at + 1:] else []):
                break
        if unknown:
            self.plain.append(word[0] + unknown)
    def _take(self, name, attached):
        """Whether the option took a value."""
        option, is_on = self.options[name]
        self.order.append(option)
        if option.count:
            self.values[option.name] = self.values.get(option.name, 0) + 1
            return False
        if option.is_flag:
            value = is_on if option.secondary_opts else option.flag_value
        elif option.may_be_bare and not attached and (not self.words or self._is_option(self.words[0])):
            value = BARE
        else:
            words = attached + self.words
            if len(words) < option.nargs:
                raise BadOptionUsage(name, 'Option %r requires %s.' % (name, 'an argument' if option.nargs == 1 else '%d arguments' % option.nargs))
            value, self.words = words[0] if option.nargs == 1 else tuple(words[:option.nargs]), words[option.nargs:]
        self.values[option.name] = self.values.get(option.name, []) + [value] if option.multiple else value
        return not option.is_flag
    def _share_out(self, words):
        """Gives the words that are left."""
        for at, each in enumerate(self.arguments):
            count = each.nargs if each.nargs > 0 else max(len(words) - sum([later.nargs for later in self.arguments[at + 1:]]), 0)
            taken, words = words[:count], words[count:]
            if 0 < len(taken) < count:
                raise BadArgumentUsage('Argument %r takes %d values.' % (each.name, count))
            if taken:
                self.values[each.name] = taken[0] if each.nargs == 1 else tuple(taken)
        return words
