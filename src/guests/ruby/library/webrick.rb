# WEBrick's server and its log. Knowingly different: it answers one request after the other, and what follows `start`
# in a program is not run.

require "socket"

module WEBrick
  VERSION = "1.8.1"
  REASONS = {
    200 => "OK", 201 => "Created", 202 => "Accepted", 204 => "No Content", 301 => "Moved Permanently", 302 => "Found",
    303 => "See Other", 304 => "Not Modified", 400 => "Bad Request", 401 => "Unauthorized", 403 => "Forbidden",
    404 => "Not Found", 405 => "Method Not Allowed", 409 => "Conflict", 422 => "Unprocessable Entity",
    500 => "Internal Server Error", 501 => "Not Implemented", 502 => "Bad Gateway", 503 => "Service Unavailable"
  }

  class HTTPRequest
    attr_reader :request_method, :unparsed_uri, :path, :query_string, :http_version, :header, :body, :peeraddr

    def initialize(socket, line)
      @request_method, @unparsed_uri, @http_version = line.split
      @path, @query_string = @unparsed_uri.to_s.split("?", 2)
      @peeraddr = socket.peeraddr
      @header = {}
      until (line = socket.gets.to_s.chomp).empty?
        name, value = line.split(/: */, 2)
        (@header[name.downcase] ||= []) << value
      end
      socket.write("HTTP/1.1 100 continue\r\n\r\n") if self["expect"]
      __report_held(self["transfer-encoding"] ? nil : self["content-length"].to_i) if self["transfer-encoding"] || self["content-length"]
      @body = socket.read(self["content-length"].to_i)&.force_encoding("UTF-8") if self["content-length"]
      return unless self["transfer-encoding"] == "chunked"
      parts = []
      while (size = socket.gets.to_s.hex) > 0 do parts << socket.read(size); socket.gets end
      nil until socket.gets.to_s.chomp.empty?
      @body = parts.join.force_encoding("UTF-8")
    end

    def [](name) = @header[name.downcase]&.join(", ")
    def query = (require "uri"; URI.decode_www_form(request_method == "POST" ? body.to_s : query_string.to_s).to_h)
    def keep_alive? = self["connection"] ? self["connection"].casecmp?("keep-alive") : http_version == "HTTP/1.1"
  end

  class HTTPResponse
    attr_accessor :status, :body
    def initialize = (@status, @header, @body = 200, {}, "")
    def [](name) = @header[name.downcase]

    def []=(name, value)
      @header[name.downcase] = value.to_s
    end

    def content_type=(type)
      self["content-type"] = type
    end

    def __send(client, request)
      is_file = body.respond_to?(:to_path)
      self["server"] = "WEBrick/#{VERSION} (Ruby/#{RUBY_VERSION})"
      self["date"] = Time.now.httpdate
      self["content-length"] ||= body.bytesize unless [204, 304].include?(status)
      self["connection"] = request.keep_alive? ? "Keep-Alive" : "close"
      lines = @header.map { |name, value| "#{name.split("-").map(&:capitalize).join("-")}: #{value}\r\n" }
      is_head = request.request_method == "HEAD"
      client.write("HTTP/1.1 #{status} #{REASONS[status]}\r\n#{lines.join}\r\n".b + (is_head || is_file ? "" : body.b))
      body.each { |part| client.write(part) } if is_file && !is_head
    end
  end

  class HTTPServer
    def initialize(config = {})
      unread = config.keys - %i[Port BindAddress DoNotReverseLookup] - (config[:AccessLog] == [] ? [:AccessLog] : [])
      __ignored("webrick", *unread.map { |name| "the option #{name}" })
      @config, @mounts, @clients = config, {}, {}
      __log "WEBrick #{VERSION}"
      __log "ruby #{RUBY_VERSION} [#{RUBY_PLATFORM}]"
      @listener = TCPServer.new(config[:BindAddress], @port = config[:Port] || 80)
    end

    def mount_proc(path, &block) = @mounts[path.delete_suffix("/")] = block
    def shutdown = @is_over = true
    alias stop shutdown

    def start
      __log "WEBrick::HTTPServer#start: pid=#{Process.pid} port=#{@port}"
      __forever do
        __round unless @is_over
        next true unless @is_over
        __log "going to shutdown ..."
        __log "WEBrick::HTTPServer#start done."
        false
      end
    end

    def __log(text, level = "INFO") = warn("[#{Time.now.strftime("%F %T")}] #{level.ljust(5)} #{text}")

    def __round
      __poll([@listener.fileno, *@clients.keys]).each do |fd|
        next @listener.accept.then { |client| @clients[client.fileno] = client } unless (client = @clients[fd])
        goes_on = __answer(client)
        goes_on = __answer(client) while goes_on && client.__unread?
        @clients.delete(fd).close unless goes_on
      end
    end

    def __answer(client)
      request = HTTPRequest.new(client, client.gets || (return false))
      return false unless request.path
      response = HTTPResponse.new
      began = Time.now
      what = __guard { __service(request, response) }
      __report_queue([@listener.fileno, *@clients.keys] - [client.fileno]) if Time.now - began >= 0.1
      if what
        __log "not simulated: #{what}", "ERROR"
        response = HTTPResponse.new.tap { |own| own.status, own.body = 501, "not simulated: #{what}\n" }
      end
      response.__send(client, request)
      __access(request, response) unless @config[:AccessLog] == []
      request.keep_alive?
    rescue SystemCallError
      false
    end

    def __service(request, response)
      path = @mounts.keys.select { |own| "#{request.path}/".start_with?("#{own}/") }.max_by(&:size)
      path ? @mounts[path].call(request, response) : (response.status, response.body = 404, "'#{request.path}' not found.\n")
    rescue StandardError => error
      __log "#{error.class}: #{error.message}\n\t#{error.backtrace.join("\n\t")}", "ERROR"
      response.status, response.body = 500, "Internal Server Error\n"
    end

    def __access(request, response)
      line = "#{request.request_method} #{request.unparsed_uri} #{request.http_version}"
      warn "#{request.peeraddr[2]} - - [#{Time.now.strftime("%d/%b/%Y:%T %Z")}] \"#{line}\" #{response.status} #{response.body.bytesize}"
      warn "#{request["referer"] || "-"} -> #{request.unparsed_uri}"
    end
  end
end
