# The command line of ruby (ruby.c), and which program is meant.

TOPLEVEL_BINDING = __run("binding", "main", "<main>")

require "set" if RUBY_VERSION >= "3.2"

def self.__options
  options = { lines: [], required: [] }
  while ARGV[0]&.match?(/\A-./)
    flag = ARGV.shift
    case flag
    when "--" then break
    when "-v", "--version" then puts "ruby #{RUBY_VERSION} [#{RUBY_PLATFORM}]"; exit if ARGV.empty?
    when "-e" then options[:lines] << (ARGV.shift or abort "ruby: no code specified for -e (RuntimeError)")
    when /\A-r(.*)/ then options[:required] << ($1.empty? ? ARGV.shift : $1)
    when /\A-I(.*)/ then $: << ($1.empty? ? ARGV.shift : $1)
    when "-c" then options[:checks] = true
    when /\A-[wW]\d?\z/ then nil
    else __not_simulated(flag)
    end
  end
  options
end

def self.__ruby
  options = __options
  $PROGRAM_NAME = $0 = options[:lines].any? ? "-e" : ARGV.shift || "-"
  abort "ruby: No such file or directory -- #{$0} (LoadError)" unless $0.start_with?("-") || File.exist?($0)
  text = $0 == "-e" ? options[:lines].join("\n") : $0 == "-" ? $stdin.read : File.read($0)
  options[:required].each { |name| require name }
  options[:checks] ? (__check(text, $0); puts "Syntax OK") : __run(text, $0, "<main>")
end

$0 = File.basename(ARGV.shift)
if $0.match?(/\Aruby[\d.]*\z/)
  __ruby
else
  name = { "bundler" => "bundle", "puma" => "rackup" }.fetch($0, $0)
  __library("programs/#{name}") or __not_simulated("the program #{$0} of a gem")
end
