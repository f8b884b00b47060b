# Digests, as hexadecimal text.

module Digest
  class Base
    def self.hexdigest(text) = new.update(text).hexdigest
    def initialize = (@name, @state = self.class.name.delete_prefix("Digest::"), "".b)
    def update(text) = (@state = @state.__add_to_digest(@name, text.b); self)
    def hexdigest = @state.__digest(@name)
    alias << update
    alias to_s hexdigest
  end

  class MD5 < Base; end
  class SHA1 < Base; end
  class SHA2 < Base; end
  class SHA256 < Base; end
end
