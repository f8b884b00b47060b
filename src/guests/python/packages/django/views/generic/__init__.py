from ...http import Http404, HttpResponseRedirect
from .base import ContextMixin, RedirectView, TemplateResponseMixin, TemplateView, View
class _Objects(ContextMixin, TemplateResponseMixin, View):
    model = queryset = context_object_name = ordering = paginate_by = None
    slug_field, slug_url_kwarg, pk_url_kwarg, _suffix = 'slug', 'slug', 'pk', ''
    def get_queryset(self):
        found = self.queryset.all() if self.queryset is not None else self.model._default_manager.all()
        return found.order_by(*([self.ordering] if isinstance(self.ordering, str) else self.ordering)) if self.ordering else found
    def get_template_names(self):
        if self.template_name:
            return [self.template_name]
        about = self.get_queryset().model._meta
        return ['%s/%s%s.html' % (about.app_label, about.model_name, self._suffix)]
    def get_object(self, queryset=None):
        queryset = self.get_queryset() if queryset is None else queryset
        about = {'pk': self.kwargs[self.pk_url_kwarg]} if self.pk_url_kwarg in self.kwargs else {self.slug_field: self.kwargs[self.slug_url_kwarg]}
        try:
            return queryset.get(**about)
        except queryset.model.DoesNotExist:
            raise Http404('No %s found matching the query' % queryset.model._meta.verbose_name)
class ListView(_Objects):
    _suffix = '_list'
    def get(self, request, *args, **kwargs):
        self.object_list = self.get_queryset()
        name = self.context_object_name or '%s_list' % self.object_list.model._meta.model_name
        return self.render_to_response(self.get_context_data(object_list=self.object_list, **{name: self.object_list}))
class DetailView(_Objects):
    _suffix = '_detail'
    def get(self, request, *args, **kwargs):
        self.object = self.get_object()
        name = self.context_object_name or self.object._meta.model_name
        return self.render_to_response(self.get_context_data(object=self.object, **{name: self.object}))
class DeleteView(DetailView):
    _suffix, success_url = '_confirm_delete', None
    def post(self, request, *args, **kwargs):
        self.get_object().delete()
        return HttpResponseRedirect(self.success_url)
class _Forms(View):
    def dispatch(self, request, *args, **kwargs):
        raise NotImplementedError('not simulated: Django forms')
class FormView(_Forms):
    pass
class CreateView(_Forms):
    pass
class UpdateView(_Forms):
    pass
