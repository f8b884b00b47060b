# Rack 2: requests as a hash, config.ru, and the way to a server. WEBrick stands for all servers.

require "stringio"
require "uri"

module Rack
  module Utils
    def escape_html(text) = CGI.escapeHTML(text.to_s).gsub("&#39;", "&#x27;").gsub("/", "&#x2F;")
    def escape(text) = CGI.escape(text.to_s)

    def parse_nested_query(text)
      URI.decode_www_form(text.to_s).each_with_object({}) do |(name, value), all|
        *way, last = name.delete_suffix("[]").scan(/[^\[\]]+/)
        place = way.inject(all) { |outer, key| outer[key] ||= {} }
        name.end_with?("[]") ? (place[last] ||= []) << value : place[last] = value
      end
    end
    module_function :escape_html, :escape, :parse_nested_query
  end

  class Request
    attr_reader :env
    def initialize(env) = @env = env
    def request_method = env["REQUEST_METHOD"]
    def path_info = env["PATH_INFO"]
    def path = "#{env["SCRIPT_NAME"]}#{path_info}"
    def query_string = env["QUERY_STRING"].to_s
    def fullpath = query_string.empty? ? path : "#{path}?#{query_string}"
    def scheme = "http"
    def host_with_port = env["HTTP_HOST"] || env["SERVER_NAME"]
    def host = host_with_port.split(":")[0]
    def port = (host_with_port.split(":")[1] || 80).to_i
    def base_url = "#{scheme}://#{host_with_port}"
    def url = base_url + fullpath
    def ip = env["HTTP_X_FORWARDED_FOR"]&.split(",")&.first || env["REMOTE_ADDR"]
    def user_agent = env["HTTP_USER_AGENT"]
    def content_type = env["CONTENT_TYPE"]
    def body = env["rack.input"]
    def get? = request_method == "GET"
    def post? = request_method == "POST"

    def params
      __not_simulated("forms with files") if content_type&.start_with?("multipart/")
      form = content_type&.start_with?("application/x-www-form-urlencoded") ? body.read.tap { body.rewind } : ""
      Utils.parse_nested_query(query_string).merge(Utils.parse_nested_query(form))
    end
  end

  class CommonLogger
    def initialize(app) = @app = app

    def call(env)
      return @app.call(env) if env["rack.is_logged"]
      env["rack.is_logged"] = began = Time.now
      status, headers, body = @app.call(env)
      request = Request.new(env)
      line = "#{request.request_method} #{request.fullpath} #{env["SERVER_PROTOCOL"]}"
      length = headers["Content-Length"].then { |own| own.to_i > 0 ? own : "-" }
      warn "#{request.ip} - - [#{Time.now.strftime("%d/%b/%Y:%T %z")}] \"#{line}\" #{status} #{length} #{"%.4f" % (Time.now - began)}"
      [status, headers, body]
    end
  end

  # A body that the server sends from its file.
  class FileBody
    attr_reader :to_path
    def initialize(path) = @to_path = path.to_s
    def bytesize = File.size(to_path)
    def each = File.open(to_path) { |file| yield file.read(65_536) until file.eof? }
  end

  class Builder
    def initialize = @layers = []
    def use(layer, *args) = @layers << [layer, args]
    def run(app = nil, &block) = @app = app || block
    def to_app = @layers.reverse.inject(@app || raise("missing run or map statement")) { |app, (layer, args)| layer.new(app, *args) }
  end

  def self.__env(request, port)
    headers = request.header.keys.to_h do |name|
      key = name.upcase.tr("-", "_")
      [key.start_with?("CONTENT_") ? key : "HTTP_#{key}", request[name]]
    end
    headers.merge(
      "REQUEST_METHOD" => request.request_method, "SCRIPT_NAME" => "", "PATH_INFO" => request.path,
      "QUERY_STRING" => request.query_string.to_s, "SERVER_NAME" => (request["host"] || "localhost").split(":")[0],
      "SERVER_PORT" => port.to_s, "SERVER_PROTOCOL" => request.http_version, "REMOTE_ADDR" => request.peeraddr[2],
      "rack.input" => StringIO.new(request.body || ""), "rack.errors" => $stderr, "rack.url_scheme" => "http"
    )
  end

  # The block is told when it listens, and when it is to end.
  def self.__serve(app, host, port, config = {}, &told)
    servers = Gem.__installed & %w[thin puma webrick]
    raise "Server handler (thin,puma,reel,HTTP,webrick) not found." if servers.empty?
    other = (servers - %w[webrick]).first
    warn "#{other}: running WEBrick instead" if other
    __library("webrick") unless defined?(WEBrick)
    server = WEBrick::HTTPServer.new(config.merge(Port: port, BindAddress: host))
    server.mount_proc("/") do |request, response|
      response.status, headers, body = app.call(__env(request, port))
      headers.each { |name, value| response[name] = value }
      next response.body = FileBody.new(body.to_path) if body.respond_to?(:to_path)
      __report_held(nil) if body.is_a?(Enumerator) || body.is_a?(IO)
      response.body = "".b.tap { |all| body.each { |part| all << part.b } }
    end
    %w[INT TERM].each { |name| trap(name) { server.shutdown; told&.call(:end) } } if told
    trap("INT") { server.shutdown } unless told
    told&.call(:start)
    server.start
  end
end
