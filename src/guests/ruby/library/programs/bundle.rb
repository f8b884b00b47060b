# bundle install and bundle exec. Knowingly different: groups are not looked at, and versions only raise a notice.

__library("programs/gem")

def self.__gemfile = ENV["BUNDLE_GEMFILE"] || "Gemfile"

def self.__pins
  lock = "#{__gemfile}.lock"
  return File.read(lock).scan(/^    ([\w.-]+) \(([\d.]+)/) if File.exist?(lock)
  File.read(__gemfile).scan(/^\s*gem[ (]+["']([\w.-]+)["'],\s*["']([^"']+)/)
end

def self.__wanted
  file = __gemfile
  (warn "Could not locate Gemfile"; exit 10) unless File.exist?(file)
  File.read(file).scan(/^\s*gem[ (]+["']([\w.-]+)/).flatten.uniq
end

command = ARGV.find { |word| word.match?(/\A[a-z]/) } || (ARGV.grep(/\A(-v|--version)\z/).any? ? "version" : "install")
case command
when "version" then puts "Bundler version #{Gem::KNOWN["bundler"]}"
when "clean", "lock", "package" then nil
when "config" then __ignored("bundle", *ARGV.grep(/\A(without|with|only|path|deployment|frozen)\z/).map { |name| "the setting #{name}" })
when "install"
  Gem.__check_flags("bundle")
  names = __wanted
  names.each do |name|
    Gem.__install(name)
    puts "Installing #{name} #{Gem::KNOWN[name]}" if Gem::KNOWN[name]
  end
  Gem.__check_versions(__pins)
  Gem.__tell_of("bundle", names)
  count = "#{names.size} Gemfile #{names.size == 1 ? "dependency" : "dependencies"}"
  puts "Bundle complete! #{count}, #{names.size} gem#{"s" if names.size != 1} now installed."
when "exec", "check"
  lacking = (__wanted - Gem.__installed).first
  if lacking
    warn "Could not find gem '#{lacking}' in locally installed gems.", "Run `bundle install` to install missing gems."
    exit 7
  end
  (puts "The Gemfile's dependencies are satisfied"; exit) if command == "check"
  words = ARGV.drop(ARGV.index("exec") + 1)
  (warn "bundler: exec needs a command to run"; exit 128) if words.empty?
  folders = ["#{Gem.dir}/bin", *ENV["PATH"].to_s.split(":")]
  path = words[0].include?("/") ? words[0] : folders.map { |folder| "#{folder}/#{words[0]}" }.find { |own| File.file?(own) }
  unless path
    warn "bundler: command not found: #{words[0]}", "Install missing gem executables with `bundle install`"
    exit 127
  end
  __become(path, words, ENV.to_a)
else __not_simulated("bundle #{command}")
end
