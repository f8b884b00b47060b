# SecureRandom, from the machine's chance.

module SecureRandom
  def self.hex(count = 16) = __random(count).bytes.map { |byte| "%02x" % byte }.join
  def self.uuid = hex.then { |own| "#{own[0, 8]}-#{own[8, 4]}-4#{own[13, 3]}-#{"89ab"[own[16].hex % 4]}#{own[17, 3]}-#{own[20, 12]}" }
end
