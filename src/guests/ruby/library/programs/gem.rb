# gem install and gem list. Nothing is fetched: a gem is a folder, which tells `require` that it is there.

module Gem
  PROGRAMS = { "rack" => %w[rackup], "sinatra" => %w[rackup], "bundler" => [] }

  def self.__install(name)
    require "fileutils"
    FileUtils.mkdir_p("#{dir}/gems/#{name}-#{KNOWN[name] || 0}")
    PROGRAMS.fetch(name, [name]).each do |program|
      next if KNOWN.key?(name) && !%w[rackup puma thin].include?(program)
      # Whether a gem that is there by name has a program is not known: it must not hide one of the system's.
      next if File.exist?("/usr/bin/#{program}") || File.exist?("/bin/#{program}")
      folder = Process.uid == 0 ? "/usr/local/bin" : "#{dir}/bin"
      FileUtils.mkdir_p(folder)
      __executable("#{folder}/#{program}", "#!drydock ruby-program\n") unless File.exist?("#{folder}/#{program}")
    end
  end

  # Flags about speed, progress output, caches and documentation change nothing that a program could see.
  def self.__check_flags(tool)
    flags = ARGV.grep(/\A-/).map { |flag| flag[/[^=]+/] }.reject { |flag| flag.match?(/\A-(j\d*|[NqV]|-(jobs|retry|quiet|verbose|clean|no-(doc|document|ri|rdoc|cache|color)))\z/) }
    __ignored(tool, *flags.map { |flag| "the flag #{flag}" })
  end

  def self.__satisfies?(version, requirement)
    sign, wanted = requirement.match(/([~<>=!]*)\s*(.*)/).captures
    own, other = [version, wanted].map { |text| text.split(".").map(&:to_i) }
    order = own <=> (other + [0, 0]).first(3)
    return order >= 0 && own.first(other.size - 1) == other[0...-1] if sign == "~>"
    sign == "!=" ? order != 0 : (sign.empty? ? "=" : sign).include?("=><"[order])
  end

  # Takes pairs of a name and a requirement.
  def self.__check_versions(pins)
    others = pins.select { |name, wanted| KNOWN[name] && wanted && !__satisfies?(KNOWN[name], wanted) }
    __replaced(*others.flat_map { |name, wanted| [name, wanted, KNOWN[name]] })
  end

  def self.__tell_of(tool, names)
    others = names - KNOWN.keys
    what = __guard { __not_simulated("installed as a placeholder: #{others.join(", ")}") if others.any? }
    warn "#{tool}: not simulated: #{what}" if what
  end
end

if $0 == "gem"
  command, *names = ARGV.grep(/\A[a-z]/i)
  case command
  when "update", "sources", "cleanup" then nil
  when "list" then Gem.__installed.sort.each { |name| puts "#{name} (#{Gem::KNOWN[name] || "placeholder"})" }
  when "install"
    Gem.__check_flags("gem")
    Gem.__check_versions(names.map { |name| name.split(":") })
    names.map! { |name| name.split(":")[0] }
    names.each do |name|
      Gem.__install(name)
      puts "Successfully installed #{[name, *Gem::KNOWN[name]].join("-")}"
    end
    Gem.__tell_of("gem", names)
    puts "#{names.size} gem#{"s" if names.size != 1} installed"
  else __not_simulated("gem #{command || ARGV[0]}")
  end
end
