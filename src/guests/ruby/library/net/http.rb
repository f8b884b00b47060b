# Net::HTTP: one connection a request.

require "socket"
require "uri"

module Net
  class OpenTimeout < RuntimeError; end
  class ReadTimeout < RuntimeError; end

  class HTTPResponse
    attr_reader :code, :message
    def initialize(code, message, headers, socket) = (@code, @message, @headers, @socket = code, message, headers, socket)
    def body = read_body
    def [](name) = @headers[name.downcase]
    def content_type = self["content-type"]&.split(";")&.first
    def inspect = "#<#{self.class} #{code} #{message} readbody=#{@socket.nil?}>"

    def read_body(&block)
      return @body unless (socket = @socket)
      @socket = nil
      @body = "".b unless block
      block ||= ->(part) { @body << part }
      if self["transfer-encoding"] == "chunked"
        while (size = socket.gets.to_s.hex) > 0 do __pass(socket, size, &block); socket.gets end
      else
        __pass(socket, self["content-length"]&.to_i, &block)
      end
      @body&.force_encoding("UTF-8")
    end

    def __pass(socket, left)
      until left == 0 || socket.eof?
        part = socket.__take([left, 16_384].compact.min)
        left &&= left - part.bytesize
        yield part
      end
    end
  end

  class HTTPSuccess < HTTPResponse; end
  class HTTPRedirection < HTTPResponse; end
  class HTTPClientError < HTTPResponse; end
  class HTTPServerError < HTTPResponse; end
  class HTTPOK < HTTPSuccess; end
  class HTTPNotFound < HTTPClientError; end

  class HTTPRequest
    attr_accessor :body
    attr_reader :path, :headers

    def initialize(place, headers = nil)
      @path = place.is_a?(String) ? place : place.request_uri
      @headers = { "Accept" => "*/*", "User-Agent" => "Ruby" }.merge(headers || {})
    end

    def []=(name, value)
      @headers[name] = value
    end
  end

  class HTTP
    class Get < HTTPRequest; end
    class Post < HTTPRequest; end
    class Put < HTTPRequest; end
    class Delete < HTTPRequest; end
    KINDS = { "200" => HTTPOK, "404" => HTTPNotFound, "2" => HTTPSuccess, "3" => HTTPRedirection, "4" => HTTPClientError }
    attr_accessor :use_ssl, :open_timeout, :read_timeout

    def self.start(host, port = 80, use_ssl: false, open_timeout: 60, read_timeout: 60)
      own = new(host, port)
      own.use_ssl, own.open_timeout, own.read_timeout = use_ssl, open_timeout, read_timeout
      own.__started
      block_given? ? yield(own) : own
    end

    def self.get(*place) = get_response(*place).body
    def self.get_response(place, path = nil, port = 80, &block) = (path ? new(place, port) : __at(place)).request(Get.new(path || place), &block)
    def self.post(place, body, headers = nil) = __at(place).post(place.request_uri, body, headers)
    def self.post_form(place, fields) = post(place, URI.encode_www_form(fields))
    def self.__at(place) = start(place.host, place.port, use_ssl: place.scheme == "https")

    def initialize(host, port = 80) = (@host, @port, @open_timeout, @read_timeout = host, port, 60, 60)
    def __started = @requests = 0
    def get(path, headers = nil, &block) = request(Get.new(path, headers)) { |response| response.read_body(&block) }
    def post(path, body, headers = nil) = request(Post.new(path, headers).tap { |own| own.body = body })

    def request(own)
      __ignored("net/http", "keeping the connection of Net::HTTP.start") if @requests && (@requests += 1) == 2
      socket = __open_socket
      headers = own.headers.merge("Host" => @port == 80 ? @host : "#{@host}:#{@port}", "Connection" => "close")
      headers = { "Content-Type" => "application/x-www-form-urlencoded", "Content-Length" => own.body.bytesize }.merge(headers) if own.body
      lines = headers.map { |name, value| "#{name}: #{value}\r\n" }
      socket.write("#{own.class.name.split("::").last.upcase} #{own.path} HTTP/1.1\r\n", *lines, "\r\n", own.body)
      socket.__limit_reads(@read_timeout) { ReadTimeout.new("Net::ReadTimeout with #<TCPSocket:(closed)>") }
      response = __response(socket)
      yield response if block_given?
      response.tap(&:read_body)
    ensure
      socket&.close
    end

    def __open_socket
      use_ssl ? (__resolve(@host); __not_simulated("HTTPS")) : TCPSocket.new(@host, @port, connect_timeout: @open_timeout)
    rescue Errno::ETIMEDOUT
      raise OpenTimeout, "Failed to open TCP connection to #{@host}:#{@port} (execution expired)"
    rescue SocketError, SystemCallError => error
      raise error.class, "Failed to open TCP connection to #{@host}:#{@port} (#{error.message})"
    end

    def __response(socket)
      _, code, message = (socket.gets or raise EOFError, "end of file reached").chomp.split(" ", 3)
      headers = {}
      until (line = socket.gets.to_s.chomp).empty?
        name, value = line.split(/: */, 2)
        headers[name.downcase] = value
      end
      (KINDS[code] || KINDS[code[0]] || HTTPServerError).new(code, message, headers, socket)
    end
  end
end
