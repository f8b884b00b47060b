# open-uri: a page is opened like a file. Since Ruby 3 only by URI.open.

require "net/http"
require "stringio"

module OpenURI
  class HTTPError < StandardError; end
end

module URI
  def self.open(place, &block)
    return File.open(place, &block) unless place.to_s.match?(%r{\Ahttps?://})
    uri = URI(place)
    10.times do
      answer = Net::HTTP.get_response(uri)
      next uri += answer["location"] if answer.is_a?(Net::HTTPRedirection)
      raise OpenURI::HTTPError, "#{answer.code} #{answer.message}" unless answer.is_a?(Net::HTTPSuccess)
      return StringIO.new(answer.body).then { |page| block ? block.call(page) : page }
    end
    raise "HTTP redirection loop: #{uri}"
  end
end

if RUBY_VERSION < "3"
  module Kernel
    private def open(place, *args, &block) = args.empty? ? URI.open(place, &block) : File.open(place, *args, &block)
  end
end
