# Files and streams. As in Ruby, what is printed into a pipe or a file waits until there is enough of it.

class IO
  include Enumerable
  attr_reader :fileno, :sync

  def initialize(fd, sync = false)
    @fileno = fd
    @sync = sync
    @waiting = "".b
    @unread = "".b
  end

  def sync=(value)
    @sync = value
    flush
  end

  def write(*texts)
    raise IOError, "closed stream" if closed?
    bytes = texts.map { |text| text.to_s.b }.join.b
    @waiting << bytes
    @sync || @waiting.size > 8192 || tty? ? flush : ($__unflushed ||= {})[self] = true
    bytes.size
  end

  def flush
    $__unflushed&.delete(self)
    bytes, @waiting = @waiting, "".b
    __write(@fileno, bytes) unless bytes.empty?
    self
  end

  def puts(*lines) = (write(*(lines.flatten.empty? ? [""] : lines.flatten).map { |line| "#{line}".delete_suffix("\n") + "\n" }); nil)
  def print(*texts) = (write(*texts); nil)
  def printf(*args) = print(format(*args))
  def <<(text) = (write(text); self)
  def tty? = @tty.nil? ? @tty = __isatty(@fileno) : @tty
  def closed? = @fileno.nil?
  def binmode = self
  def eof? = @unread.empty? && !__fill
  def inspect = "#<#{self.class}:fd #{@fileno}>"
  alias isatty tty?

  def close
    return if closed?
    flush
    __close(@fileno)
    @fileno = nil
  end

  def read(count = nil)
    nil while (count.nil? || @unread.size < count) && __fill
    return __take(@unread.size).force_encoding("UTF-8") unless count
    @unread.empty? && count > 0 ? nil : __take(count)
  end

  def gets(ending = "\n", chomp: false)
    nil until (at = ending && @unread.index(ending.b)) || !__fill
    return if @unread.empty?
    line = __take(at ? at + ending.bytesize : @unread.size).force_encoding("UTF-8")
    return line unless chomp && ending
    ending == "\n" ? line.chomp : line.chomp(ending)
  end

  def each_line
    return to_enum(:each_line) unless block_given?
    while (line = gets) do yield line end
  end
  alias each each_line

  def readlines(chomp: false) = read.lines(chomp: chomp)
  def __unread? = !@unread.empty?

  # The block makes the error for a read that takes longer.
  def __limit_reads(seconds, &error) = (@limit, @late = seconds, error)

  def __fill
    raise IOError, "closed stream" if closed?
    raise @late.call if @limit && !__readable(@fileno, (@limit * 1000).ceil)
    bytes = __read(@fileno)
    @unread << bytes
    !bytes.empty?
  end

  def __take(count)
    taken = @unread.__cut(0, count)
    @unread = @unread.__cut(count)
    taken
  end
end

class File < IO
  SEPARATOR = "/"
  attr_reader :path

  def initialize(path, access = "r", mode: access) = super(__open(@path = path.to_s, mode))

  class << self
    def open(*args, **options)
      file = new(*args, **options)
      return file unless block_given?
      begin
        yield file
      ensure
        file.close
      end
    end

    def read(path) = open(path, &:read)
    def binread(path) = read(path).b
    def readlines(path, **options) = read(path).lines(**options)
    def foreach(path, &block) = block ? open(path) { |file| file.each_line(&block) } : readlines(path).each
    def write(path, text, mode: "w") = open(path, mode) { |file| file.write(text) }
    def exist?(path) = !__stat(path.to_s).nil?
    def file?(path) = __stat(path.to_s)&.first == :file
    def directory?(path) = __stat(path.to_s)&.first == :dir
    def size(path) = __known(path)[1]
    def mtime(path) = Time.at(0, __known(path)[2])
    def __known(path) = __stat(path) || __failed("ENOENT", "No such file or directory - #{path}")
    def delete(*paths) = paths.each { |path| __unlink(path) }.size
    def rename(from, to) = (__rename(from, to); 0)
    def join(*parts) = parts.flatten.map(&:to_s).inject { |path, part| "#{path.delete_suffix("/")}/#{part.delete_prefix("/")}" }
    def dirname(path) = (at = path.delete_suffix("/").rindex("/")) ? path[0, [at, 1].max] : "."
    def extname(path) = basename(path)[/.(\.[^.]+)\z/, 1] || ""
    def basename(path, ending = "") = (path.split("/").last || path).delete_suffix(ending == ".*" ? extname(path) : ending)
    alias unlink delete

    def expand_path(path, from = nil)
      path = path.sub(/\A~([^\/]+)?/) { Dir.home($1) }
      path = "#{from ? expand_path(from) : Dir.pwd}/#{path}" unless path.start_with?("/")
      parts = (path.split("/") - ["", "."]).each_with_object([]) { |part, kept| part == ".." ? kept.pop : kept << part }
      "/#{parts.join("/")}"
    end
  end
end

class Dir
  class << self
    def pwd = __cwd
    def home(name = nil) = (ENV["HOME"] unless name) || (require "etc"; (name ? Etc.getpwnam(name) : Etc.getpwuid).dir)
    def exist?(path) = File.directory?(path)
    def mkdir(path) = (__mkdir(path); 0)
    def children(path) = __list(path)
    def entries(path) = [".", ".."] + children(path)
    def chdir(path) = block_given? ? __not_simulated("Dir.chdir with a block") : (__chdir(path); 0)

    def glob(pattern)
      folder, slash, name = pattern.rpartition("/")
      __not_simulated("glob patterns for directories") if folder.include?("*") || pattern.match?(/[{\[?]/)
      own = /\A(?!\.)#{name.split("*", -1).map { |part| Regexp.escape(part) }.join(".*")}\z/
      place = slash.empty? ? "." : folder + slash
      exist?(place) ? children(place).grep(own).sort.map { |found| folder + slash + found } : []
    end
    alias [] glob
  end
end

$stdin = STDIN = IO.new(0)
$stdout = STDOUT = IO.new(1)
$stderr = STDERR = IO.new(2, true)

module Kernel
  private

  def puts(*lines) = $stdout.puts(*lines)
  def print(*texts) = $stdout.print(*texts)
  def printf(*args) = $stdout.printf(*args)
  def p(*values) = (values.each { |value| puts value.inspect }; values.size > 1 ? values : values[0])
  def warn(*lines) = $stderr.puts(*lines)
  def gets(*args, **options) = $stdin.gets(*args, **options)
  def open(*args, &block) = File.open(*args, &block)
  alias pp p

  def format(pattern, *args)
    named = args[0]
    pattern.gsub(/%(?:<(\w+)>)?([-+0 ]*)(\d*)(?:\.(\d+))?(?:\{(\w+)\}|(.))/m) do
      name, flags, width, digits, plain, kind = $~.captures
      next "%" if kind == "%"
      raise ArgumentError, "too few arguments" if args.empty? && !(name || plain)
      text = __formatted(name || plain ? named.fetch((name || plain).to_sym) : args.shift, kind || "s", digits&.to_i)
      text = "+#{text}" if flags.include?("+") && !text.start_with?("-")
      next text.ljust(width.to_i) if flags.include?("-")
      sign = text[/\A[-+]?/]
      flags.include?("0") && kind != "s" ? sign + text[sign.size..].rjust(width.to_i - sign.size, "0") : text.rjust(width.to_i)
    end
  end
  alias sprintf format

  def __formatted(value, kind, digits)
    case kind
    when "s" then digits ? value.to_s[0, digits] : value.to_s
    when "p" then value.inspect
    when "d", "i" then Integer(value).to_s.rjust(digits || 0, "0")
    when "f" then Float(value).__fixed(digits || 6)
    when "x", "o", "b" then Integer(value).to_s({ "x" => 16, "o" => 8, "b" => 2 }[kind])
    when "X" then Integer(value).to_s(16).upcase
    else __not_simulated("%#{kind} in a format")
    end
  end
end
