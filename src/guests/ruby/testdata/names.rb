# Writes ../real-names.json, with the real Ruby and Debian's ruby-sinatra and ruby-redis:
#   ruby --disable-gems names.rb > ../real-names.json
names = { "Object::" => Object.constants + %i[Set Gem Data] }
own = ->(mod) { mod.instance_methods(false) + mod.private_instance_methods(false) }
%w[
  BasicObject Kernel Module Class NilClass TrueClass FalseClass Numeric Integer Float String Symbol Array Hash Proc Binding
  Regexp MatchData Range Exception NameError Comparable Enumerable Struct IO File Time
].each do |name|
  mod = Object.const_get(name)
  names[name] = own[mod]
  names["#{name}."] = mod.singleton_methods(false)
end
names["Kernel"] += %i[it]
%w[Float Regexp].each { |name| names["#{name}::"] = Object.const_get(name).constants }
require "rubygems"
require "time"
names["Time"] = own[Time]
names["Time."] = Time.singleton_methods(false)
folders = RbConfig::CONFIG.values_at("rubylibdir", "archdir")
names["libraries"] = folders.flat_map { |folder| Dir.children(folder) }.map { |file| file.sub(/\..*/, "") }
require "sinatra/base"
names["Sinatra::Base"] = (Sinatra::Base.ancestors - Object.ancestors).flat_map(&own)
names["Sinatra::Base."] = Sinatra::Base.singleton_methods
require "json"
puts JSON.pretty_generate(names.transform_values { |list| list.map(&:to_s).uniq.sort.join(" ") })
