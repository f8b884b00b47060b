# Digests, as hexadecimal text.

module Digest
  class Base
    def self.hexdigest(text) = new.update(text).hexdigest
    def initialize = @text = "".b
    def update(text) = (@text << text.b; self)
    def hexdigest = @text.__digest(self.class.name.delete_prefix("Digest::"))
    alias << update
    alias to_s hexdigest
  end

  class MD5 < Base; end
  class SHA1 < Base; end
  class SHA2 < Base; end
  class SHA256 < Base; end
end
