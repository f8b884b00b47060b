# Sinatra 3: routes, filters, settings, ERB and static files. Knowingly different: its pages for "not found" and for
# exceptions while developing are short ones of our own; of Rack::Protection there are the headers and the cleaned path.

require "erb"
__library("rack") unless defined?(Rack)

module Sinatra
  VERSION = "3.0.5"
  TYPES = {
    "html" => "text/html", "txt" => "text/plain", "text" => "text/plain", "css" => "text/css", "csv" => "text/csv",
    "js" => "application/javascript", "json" => "application/json", "xml" => "application/xml", "png" => "image/png",
    "jpg" => "image/jpeg", "gif" => "image/gif", "svg" => "image/svg+xml", "ico" => "image/vnd.microsoft.icon"
  }
  # Sinatra's own settings that aren't implemented, with the value that describes what happens here. Other names are the app's data.
  IGNORED = %i[sessions session_store method_override raise_errors static_cache_control static_headers prefixed_redirects quiet public_dir erb].to_h { |name| [name, false] }.merge(
    absolute_redirects: true, strict_paths: true, x_cascade: true, traps: true, default_encoding: "utf-8", default_content_type: "text/html",
    add_charset: false, mustermann_opts: {}, server_settings: {}, host_authorization: { permitted_hosts: [] }
  )
  class NotFound < StandardError; end
  class Request < Rack::Request; end
  Response = Struct.new(:status, :headers, :body) do
    def [](name) = name.is_a?(String) ? headers[name] : super

    def []=(name, value)
      name.is_a?(String) ? headers[name] = value : super
    end
  end

  class IndifferentHash < Hash
    def [](key) = super(key.to_s)
    def key?(key) = super(key.to_s)
    def delete(key) = super(key.to_s)
    alias has_key? key?
    alias include? key?

    def []=(key, value)
      super(key.to_s, value.instance_of?(Hash) ? IndifferentHash.new.merge!(value) : value)
    end
  end

  # What an application says of itself.
  module Declarations
    def __own(kind) = ((@declared ||= {})[kind] ||= [])
    def __all(kind) = (self == Base ? [] : superclass.__all(kind)) + __own(kind)
    def inherited(child) = child.set(:app_file, __calling_file)
    def settings = self
    def enable(*names) = names.each { |name| set(name, true) }
    def disable(*names) = names.each { |name| set(name, false) }
    def configure(*kinds) = (yield self if kinds.empty? || kinds.include?(environment.to_sym))
    def helpers(*modules, &block) = (include(*modules); class_eval(&block) if block)
    def use(layer, *args) = __own(:layers) << [layer, args]
    def template(name, &block) = __own(:templates) << [name, block]
    def before(path = "*", &block) = __own(:before) << [*__pattern(path), block]
    def after(path = "*", &block) = __own(:after) << [*__pattern(path), block]
    def error(*kinds, &block) = (kinds.empty? ? [Exception] : kinds).each { |kind| __own(:errors) << [kind, block] }
    def not_found(&block) = error(404, &block)
    %i[development production test].each { |kind| define_method("#{kind}?") { environment.to_sym == kind } }

    %w[GET POST PUT PATCH DELETE HEAD OPTIONS].each do |verb|
      define_method(verb.downcase) do |path, conditions = nil, &block|
        __ignored("sinatra", *conditions.keys.map { |name| "the route condition #{name}" }) if conditions
        (verb == "GET" ? %w[GET HEAD] : [verb]).each { |own| __own(own) << [*__pattern(path), block] }
      end
    end

    def set(name, value = nil, &block)
      return name.each { |own, given| set(own, given) } if name.is_a?(Hash)
      value = block if block
      __ignored("sinatra", "the setting #{name}") if IGNORED.key?(name) && (value || false) != IGNORED[name]
      __ignored("sinatra", *(value.keys - [:except]).map { |key| "the option #{key} of protection" }) if name == :protection && value.is_a?(Hash)
      define_singleton_method(name) { value.is_a?(Proc) ? instance_exec(&value) : value }
      define_singleton_method("#{name}?") { !!__send__(name) }
      define_singleton_method("#{name}=") { |own| set(name, own) }
      self
    end

    # [a regular expression, the names of its groups]
    def __pattern(path)
      return [/\A(?:#{path.source})\z/, nil] if path.is_a?(Regexp)
      __not_simulated("the pattern #{path}") if path.match?(/[(){}|]|\*\w/)
      names = []
      source = path.gsub(/:\w+|[.*+]/) do |part|
        next "\\#{part}" if part == "." || part == "+"
        names << (part == "*" ? "splat" : part[1..])
        part == "*" ? "(.*?)" : "([^/?#]+)"
      end
      [/\A#{source}\z/, names]
    end

    def call(env)
      layers = (logging? ? [[Rack::CommonLogger, []]] : []) + __all(:layers)
      @stack ||= layers.reverse.inject(->(own) { new.call!(own) }) { |app, (layer, args)| layer.new(app, *args) }
      @stack.call(env)
    end

    def run!(options = {})
      set(options)
      Rack.__serve(self, bind, port.to_i) do |moment|
        warn moment == :start ? "== Sinatra (v#{VERSION}) has taken the stage on #{port} for #{environment} with backup from WEBrick" : "== Sinatra has ended his set (crowd applauds)"
      end
    rescue Errno::EADDRINUSE
      warn "== Someone is already performing on port #{port}!"
      raise
    end
  end

  # What a route can call.
  module Helpers
    attr_reader :env, :request, :response, :params
    def settings = self.class
    def status(code = nil) = code ? response.status = code : response.status
    def headers(more = {}) = response.headers.merge!(more)
    def body(value = nil) = value ? response.body = value.is_a?(String) ? [value] : value : response.body
    def halt(*result) = throw(:halt, result.size == 1 ? result[0] : result)
    def pass = throw(:pass)
    def error(code, text = nil) = code.is_a?(String) ? halt(500, code) : halt(code, *text)
    def not_found(text = nil) = error(404, text)
    def uri(path = request.path) = path.match?(/\A\w+:/) ? path : File.join(request.base_url, path)
    def logger = (require "logger"; Logger.new($stderr, level: settings.logging? ? 1 : 9))
    alias url uri
    alias to uri

    def redirect(place, code = nil)
      headers "Location" => uri(place.to_s)
      halt code || (request.get? || env["SERVER_PROTOCOL"] != "HTTP/1.1" ? 302 : 303)
    end

    def content_type(kind = nil)
      return headers["Content-Type"] unless kind
      type = kind.to_s.include?("/") ? kind : TYPES[kind.to_s] || __not_simulated("the media type of #{kind}")
      headers["Content-Type"] = type.match?(%r{\Atext/|/(javascript|xml)\z}) && !type.include?("charset") ? "#{type};charset=utf-8" : type
    end

    def send_file(path)
      not_found unless File.file?(path)
      content_type TYPES[File.extname(path).delete_prefix(".")] || "application/octet-stream"
      headers "Last-Modified" => File.mtime(path).httpdate
      halt 200, Rack::FileBody.new(path)
    end

    def erb(name, options = {}, locals = {}, &block)
      __ignored("sinatra", *(options.keys - %i[locals layout]).map { |key| "the option #{key} of erb" })
      locals = options[:locals] || locals
      layout = options.fetch(:layout) { @__is_rendering ? false : __template(:layout) && :layout }
      source = name.is_a?(Symbol) ? __template(name) || File.read("#{settings.views}/#{name}.erb") : name
      before, @__is_rendering = @__is_rendering, true
      program = "def __rendered(#{locals.keys.join(", ")}) #{ERB.new(source, trim_mode: "<>").src} end"
      singleton_class.class_eval(program, name.is_a?(Symbol) ? "#{settings.views}/#{name}.erb" : "(erb)")
      text = __rendered(*locals.values, &block)
      layout ? erb(layout, { layout: false }, locals) { text } : text
    ensure
      @__is_rendering = before
    end

    def __template(name)
      own = settings.__all(:templates).to_h[name]
      return own.call if own
      inline = File.read(settings.app_file).split(/^__END__\n/)[1].to_s.split(/^@@ *(\S+) *\n/).drop(1).each_slice(2).to_h if File.file?(settings.app_file)
      inline&.[](name.to_s) || (File.read("#{settings.views}/#{name}.erb") if File.file?("#{settings.views}/#{name}.erb"))
    end
  end

  class Base
    extend Declarations
    include Helpers
    include Rack::Utils

    set :environment, (ENV["APP_ENV"] || ENV["RACK_ENV"] || :development).to_sym
    set :port, (ENV["PORT"].to_s.empty? ? 4567 : ENV["PORT"].to_i)
    set(:bind) { development? ? "localhost" : "0.0.0.0" }
    set(:show_exceptions) { development? }
    set(:root) { File.expand_path(File.dirname(app_file)) }
    set(:views) { File.join(root, "views") }
    set(:public_folder) { File.join(root, "public") }
    set logging: false, protection: true, static: true, dump_errors: true, run: false, app_file: "."

    def call(env) = dup.call!(env)

    def call!(env)
      @env, @request, @response = env, Request.new(env), Response.new(200, { "Content-Type" => nil }, [])
      env["PATH_INFO"] = __cleaned(env["PATH_INFO"]) if __protects?(:path_traversal)
      @params = IndifferentHash.new.merge!(request.params)
      __take { __dispatch }
      __take { __error_page(status) } unless env["sinatra.error"]
      __finished
    end

    def __protects?(kind) = settings.protection.then { |own| own && !(own.is_a?(Hash) && Array(own[:except]).include?(kind)) }
    def __cleaned(path) = File.expand_path(path.gsub(/%2e/i, ".").gsub(/%2f|%5c|\\/i, "/"), "/").then { |own| path.end_with?("/") ? File.join(own, "") : own }

    def __dispatch
      __take do
        file = File.join(settings.public_folder, __cleaned(CGI.__unpercent(request.path_info)))
        send_file(file) if settings.static? && %w[GET HEAD].include?(request.request_method) && File.file?(file)
        __matching(:before) {}
        __matching(request.request_method) { |result| halt result }
        raise NotFound, "#{request.request_method} #{request.path_info}"
      end
    rescue StandardError, ScriptError, SystemStackError => error
      __take { __rescued(error) }
    ensure
      __matching(:after) {}
    end

    # Runs the blocks whose patterns fit, and yields what each comes to.
    def __matching(kind)
      settings.__all(kind).each do |pattern, names, block|
        values = pattern.match(request.path_info)&.captures&.map { |value| value && CGI.__unpercent(value) } or next
        before = params.dup
        names&.zip(values)&.each { |name, value| name == "splat" ? (params[name] ||= []) << value : params[name] = value }
        params[:captures] = values if names.nil? && values.any?
        catch(:pass) { yield __as_method(block, block.arity == 0 ? [] : values) }
        params.replace(before.merge(params.except(*names, "captures")))
      end
    end

    def __take(&block)
      result = catch(:halt, &block)
      result = [result] if result.is_a?(Integer) || result.is_a?(String)
      if result.is_a?(Array) && result[0].is_a?(Integer)
        status result[0]
        body result.last if result.size > 1
        headers result[1] if result.size > 2
      elsif result.respond_to?(:each)
        body result
      end
      nil
    end

    def __rescued(error)
      env["sinatra.error"] = error
      status error.is_a?(NotFound) ? 404 : 500
      return __not_found(error) if status == 404
      warn "#{Time.now.strftime("%F %T")} - #{error.class} - #{error.message}:", *error.backtrace.map { |line| "\t#{line}" } if settings.dump_errors?
      if settings.show_exceptions == true
        content_type :text
        return "#{error.class}: #{error.message}\n#{error.backtrace.map { |line| "\t#{line}" }.join("\n")}"
      end
      error.class.ancestors.each { |kind| __error_page(kind) }
      __error_page(500)
      content_type "text/html"
      "<h1>Internal Server Error</h1>"
    end

    def __not_found(error)
      headers "X-Cascade" => "pass"
      [NotFound, 404].each { |kind| __error_page(kind) }
      return "<h1>Not Found</h1>" unless settings.development?
      "<!DOCTYPE html>\n<h2>Sinatra doesn’t know this ditty.</h2>\n<p>No route is there for #{escape_html(error.message)}</p>\n"
    end

    def __error_page(kind)
      _, block = settings.__all(:errors).reverse.find { |own, _| own == kind || (own.is_a?(Range) && kind.is_a?(Integer) && own.cover?(kind)) }
      halt __as_method(block, block.arity == 0 ? [] : [env["sinatra.error"]]) if block
    end

    def __finished
      content_type :html unless content_type
      __report_held(nil) if body.is_a?(Enumerator) || body.is_a?(IO)
      is_file = body.respond_to?(:to_path)
      parts = is_file ? body : [].tap { |all| body.each { |part| all << part } }
      is_empty = [204, 304].include?(status)
      is_empty ? headers.delete("Content-Type") : headers["Content-Length"] = (is_file ? File.size(body.to_path) : parts.sum(&:bytesize)).to_s
      is_page = content_type&.start_with?("text/html")
      headers["X-XSS-Protection"] ||= "1; mode=block" if is_page && __protects?(:xss_header)
      headers["X-Content-Type-Options"] ||= "nosniff" if __protects?(:xss_header)
      headers["X-Frame-Options"] ||= "SAMEORIGIN" if is_page && __protects?(:frame_options)
      [status, headers, is_empty || request.request_method == "HEAD" ? [] : parts]
    end
  end
end
