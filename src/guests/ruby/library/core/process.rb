# The process: its signals, its end, its children, the time, and the files that it loads.

module Process
  CLOCK_REALTIME = 0
  CLOCK_MONOTONIC = 1
  Status = Struct.new(:exitstatus) { def success? = exitstatus == 0 }
  def self.pid = __who[1]
  def self.uid = __who[2]
  def self.gid = __who[3]
  def self.euid = uid
  def self.egid = gid
  def self.clock_gettime(_) = __now / 1e6
end

module Signal
  def self.trap(*args, &block) = Kernel.__send__(:trap, *args, &block)
end

# Knowingly different: its zone is always UTC, as that of an image in which none is set.
class Time
  include Comparable
  DAYS = %w[Sunday Monday Tuesday Wednesday Thursday Friday Saturday]
  MONTHS = %w[January February March April May June July August September October November December]
  attr_reader :year, :month, :day, :hour, :min, :sec, :wday

  def self.now = new
  def self.at(seconds, us = 0) = allocate.__set((seconds * 1_000_000).round + us)
  def self.utc(*parts) = new(*parts).utc
  def initialize(*parts) = __set(parts.empty? ? __now : __seconds(*parts) * 1_000_000)
  def __set(us) = (@us = us; @year, @month, @day, @hour, @min, @sec, @wday = __calendar(to_i); self)
  def to_i = @us / 1_000_000
  def to_f = @us / 1e6
  def usec = @us % 1_000_000
  def yday = (to_i - __seconds(year)) / 86_400 + 1
  def utc = (@is_utc = true; self)
  def zone = "UTC"
  def +(seconds) = dup.__set(@us + (seconds * 1_000_000).round)
  def -(other) = other.is_a?(Time) ? (to_i - other.to_i) + (usec - other.usec) / 1e6 : self + -other
  def <=>(other) = other.is_a?(Time) ? to_f <=> other.to_f : nil
  def hash = @us.hash
  def to_s = strftime(@is_utc ? "%F %T UTC" : "%F %T %z")
  def inspect = usec == 0 ? to_s : to_s.sub(/(?= \S+\z)/, strftime(".%6N").sub(/0+\z/, ""))
  def iso8601 = strftime(@is_utc ? "%FT%TZ" : "%FT%T+00:00")
  def httpdate = strftime("%a, %d %b %Y %T GMT")
  alias mon month

  def strftime(pattern)
    pattern.gsub(/%(-?)(\d?)(.)/) do
      is_bare, digits, letter = $1 == "-", $2, $3
      number = { "m" => month, "d" => day, "H" => hour, "I" => (hour + 11) % 12 + 1, "M" => min, "S" => sec, "y" => year % 100 }[letter]
      number ? number.to_s.rjust(is_bare ? 0 : 2, "0") : __field(letter, digits).to_s
    end
  end

  def __field(letter, digits)
    case letter
    when "Y" then year
    when "e" then day.to_s.rjust(2)
    when "j" then yday.to_s.rjust(3, "0")
    when "A", "a" then DAYS[wday][0, letter == "a" ? 3 : 9]
    when "B", "b" then MONTHS[month - 1][0, letter == "b" ? 3 : 9]
    when "L", "N" then "#{usec.to_s.rjust(6, "0")}000"[0, digits.empty? ? (letter == "L" ? 3 : 9) : digits.to_i]
    when "p" then hour < 12 ? "AM" : "PM"
    when "s" then to_i
    when "F" then strftime("%Y-%m-%d")
    when "T", "X" then strftime("%H:%M:%S")
    else { "z" => "+0000", "Z" => "UTC", "%" => "%" }[letter] || __not_simulated("%#{letter} in strftime")
    end
  end
end

module Kernel
  def __dir__ = File.dirname(File.expand_path(__calling_file))

  private

  def sleep(seconds = nil)
    ending = __now + ((seconds || 10**8) * 1_000_000).round
    while (left = ending - __now) > 0 do __sleep(left) end
    seconds.round
  end

  def exit(status = true) = raise(SystemExit.new({ true => 0, false => 1 }[status] || status))
  def abort(message = nil) = (warn message if message; raise SystemExit.new(1, message))
  def at_exit(&block) = ($__at_exit << block; block)
  def system(*words) = __command(words.size > 1 ? words.map { |word| "'#{word.gsub("'") { "'\\''" }}'" }.join(" ") : words[0], false)
  def `(line) = __command(line, true)

  def __command(line, is_read)
    $stdout.flush
    pid, fd = __spawn(line, ENV.to_a, is_read)
    text = fd && IO.new(fd).then { |pipe| pipe.read.tap { pipe.close } }
    $? = Process::Status.new(__wait(pid))
    text || ($?.exitstatus == 127 ? nil : $?.success?)
  end

  def trap(signal, command = nil, &block)
    name = signal.to_s.delete_prefix("SIG")
    __trap(name)
    before = $__traps[name] || "DEFAULT"
    $__traps[name] = block || (command == "DEFAULT" ? nil : proc {})
    before
  end

  def __signalled(name)
    return $__traps[name].call({ "HUP" => 1, "INT" => 2, "QUIT" => 3, "USR1" => 10, "USR2" => 12, "ALRM" => 14, "TERM" => 15 }[name]) if $__traps[name]
    raise name == "INT" ? Interrupt.new("") : SignalException.new("SIG#{name}")
  end

  # Answers the exit code, or the signal to die of.
  def __finish
    $__at_exit.pop.call until $__at_exit.empty?
    error = $!
    $__telling = true
    $__unflushed&.keys&.each(&:flush)
    return error ? error.status : 0 if error.nil? || error.is_a?(SystemExit)
    return error.signm.delete_prefix("SIG") if error.instance_of?(SignalException)
    warn error.is_a?(SyntaxError) ? "#{error.message} (or what Drydock's Ruby cannot read)" : error.full_message
    error.is_a?(Interrupt) ? "INT" : 1
  end

  def load(path) = (__run(File.read(path), path, "<top (required)>"); true)
  def require_relative(name) = require(File.expand_path(name, __dir__))

  def require(name)
    name = name.to_s.delete_suffix(".rb")
    places = name.start_with?("/", ".") ? [name] : $:.map { |folder| "#{folder}/#{name}" }
    path = places.map { |place| File.expand_path("#{place}.rb") }.find { |place| File.file?(place) }
    return false if $__loaded.include?(path || name)
    Gem.__need(name) unless path
    $__loaded << (path || name)
    path ? load(path) : __library(name) || true
  end
end

# Where gems are. Those that the library has a file for work; the others are there by name.
module Gem
  KNOWN = {
    "sinatra" => "3.0.5", "sinatra-contrib" => "3.0.5", "rack" => "2.2.22", "rackup" => "1.0.1", "webrick" => "1.8.1",
    "redis" => "4.8.0", "nokogiri" => "1.13.10", "json" => "2.6.1", "bundler" => "2.3.7", "puma" => "5.6.5", "thin" => "1.8.1"
  }
  # What they have is there anyway.
  BUILT_IN = %w[rubygems bundler/setup time thread pp English]

  def self.dir = ENV["GEM_HOME"] || "/usr/local/bundle"

  def self.__installed
    own = Dir.glob("#{dir}/gems/*").map { |path| File.basename(path).sub(/-\d[\d.]*\z/, "") }
    packaged = ["/var/lib/dpkg/info", "/lib/apk/db/lists"].flat_map { |folder| Dir.glob("#{folder}/ruby-*.list") }
    all = own + packaged.map { |path| File.basename(path, ".list").delete_prefix("ruby-") } + %w[json bundler]
    all << "webrick" if RUBY_VERSION < "3" || (packaged.any? && all.include?("sinatra"))
    all << "sinatra" if all.include?("sinatra-contrib")
    all << "rack" if all.include?("sinatra") || all.include?("rackup")
    all.uniq
  end

  def self.__need(name)
    return if BUILT_IN.include?(name)
    top = name.split("/")[0]
    gem = name.match?(%r{\Asinatra/(?!base)}) ? "sinatra-contrib" : top
    is_there = KNOWN.key?(gem) ? __installed.include?(gem) : __real?("libraries", top) || __installed.any? { |own| own.tr("-_", "") == top.tr("-_", "") }
    __not_simulated("#{top}, which may belong to a gem that is installed as a placeholder") if !is_there && !name.start_with?("/", ".") && (__installed - KNOWN.keys).any?
    raise LoadError, "cannot load such file -- #{name}" unless is_there
    __not_simulated("require '#{name}'") unless __in_library?(name)
  end
end

%w[EACCES EADDRINUSE ECONNREFUSED ECONNRESET EEXIST EHOSTUNREACH EISDIR ENOENT ENOSPC EPERM EPIPE EROFS ETIMEDOUT].each { |name| Errno.__named(name) }
RUBY_PLATFORM = "x86_64-linux"
RUBY_ENGINE = "ruby"
$LOAD_PATH = $: = []
$__loaded = []
$__at_exit = []
$__traps = {}
%w[INT TERM HUP].each { |name| __trap(name) }
