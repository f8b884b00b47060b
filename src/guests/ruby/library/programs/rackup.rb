# rackup, and puma as far as it is started like it: both serve a config.ru.

__library("rack")
options = { "-p" => ENV["PORT"] && $0 == "puma" ? ENV["PORT"] : "9292" }
file = "config.ru"
while (word = ARGV.shift)
  flag, value = word.split("=", 2)
  flag = { "--port" => "-p", "--host" => "-o", "--env" => "-E", "-e" => "-E" }.fetch(flag, flag)
  next file = word unless word.start_with?("-")
  next __ignored($0, "the flag #{flag} #{value || ARGV.shift}") if $0 == "puma" && %w[-w --workers -t --threads].include?(flag)
  %w[-p -o -E].include?(flag) ? options[flag] = value || ARGV.shift : __not_simulated("#{$0} #{flag}")
end
abort "configuration #{File.expand_path(file)} not found" unless File.exist?(file)
ENV["RACK_ENV"] = options["-E"] || ENV["RACK_ENV"] || "development"
is_local = ENV["RACK_ENV"] == "development" && $0 != "puma"
app = Rack::Builder.new
__run("proc { #{File.read(file)}\n}", file, "<main>").then { |config| app.instance_eval(&config) }
own = app.to_app
own = Rack::CommonLogger.new(own) if is_local
Rack.__serve(own, options["-o"] || (is_local ? "localhost" : "0.0.0.0"), options["-p"].to_i)
