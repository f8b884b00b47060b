# Sinatra's classic style: routes at the top of a file, and a server when that has been read.

require "sinatra/base"

module Sinatra
  class Application < Base
    set :logging, true
    set :app_file, __calling_file
    set :run, File.expand_path(app_file) == File.expand_path($0)
  end
end

%i[get post put patch delete head options before after error not_found helpers configure set enable disable use template settings development? production? test?].each do |name|
  define_singleton_method(name) { |*args, &block| Sinatra::Application.__send__(name, *args, &block) }
end

if Sinatra::Application.run?
  while (flag = ARGV.shift)
    setting = { "-p" => :port, "-o" => :bind, "-e" => :environment }[flag] or __not_simulated("Sinatra's option #{flag}")
    value = ARGV.shift
    Sinatra::Application.set(setting, { port: value.to_i, bind: value, environment: value&.to_sym }[setting])
  end
end

at_exit { Sinatra::Application.run! if $!.nil? && Sinatra::Application.run? }
