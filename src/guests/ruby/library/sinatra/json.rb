# The helper `json` of sinatra-contrib.

require "json"
require "sinatra/base"

class Sinatra::Base
  def json(value) = (content_type :json; JSON.generate(value))
end
