# Our own flask.templating, for the parts of its interface that courses use.
import os
import jinja2
from .globals import request, g, session, _state

def _environment():
    from . import url_for, get_flashed_messages
    env = jinja2.Environment(_Templates(), autoescape=True)
    env.globals.update(request=request, g=g, session=session, config=_state.app.config)
    env.globals.update(url_for=url_for, get_flashed_messages=get_flashed_messages)
    env.globals.update(_state.app._globals)
    env.filters.update(_state.app._filters)
    return env

def _context(values):
    context = {}
    for f in _state.app.template_context_processors:
        context.update(f())
    context.update(values)
    return context

def _loader(name):
    path = os.path.join(_state.app.template_folder, name)
    if not os.path.isfile(path):
        raise jinja2.TemplateNotFound(name) #@ flask/templating.py:95 _get_source_fast | raise TemplateNotFound(template)
    with open(path) as f:
        return f.read()

class _Templates:
    read = staticmethod(_loader)

def render_template(template_name_or_list, **context):
    source = _loader(template_name_or_list) #@ flask/templating.py:149 | ctx.app.jinja_env.get_or_select_template(template_name_or_list), ;; jinja2/environment.py:1081 get_or_select_template | return self.get_template(template_name_or_list, parent, globals) ;; jinja2/environment.py:1010 get_template | return self._load_template(name, globals) ;; jinja2/environment.py:969 _load_template | template = self.loader.load(self, name, self.make_globals(globals)) ;; jinja2/loaders.py:126 load | source, filename, uptodate = self.get_source(environment, name) ;; flask/templating.py:59 get_source | return self._get_source_fast(environment, template)
    return jinja2.render(source, _context(context), _environment()) #@ flask/templating.py:148 | return _render( ;; flask/templating.py:128 _render | rv = template.render(context) ;; jinja2/environment.py:1301 render | self.environment.handle_exception() ;; jinja2/environment.py:936 handle_exception | raise rewrite_traceback_stack(source=source)

def render_template_string(source, **context):
    return jinja2.render(source, _context(context), _environment()) #@ flask/templating.py:166 | return _render(ctx.app.jinja_env.from_string(source), context, ctx.app) ;; flask/templating.py:128 _render | rv = template.render(context) ;; jinja2/environment.py:1301 render | self.environment.handle_exception() ;; jinja2/environment.py:936 handle_exception | raise rewrite_traceback_stack(source=source)
