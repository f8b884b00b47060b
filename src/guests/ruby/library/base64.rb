# Base64.

module Base64
  def self.strict_encode64(text) = text.__to_base64
  def self.encode64(text) = text.__to_base64.gsub(/.{1,60}/) { |line| "#{line}\n" }
  def self.strict_decode64(text) = text.__from_base64 || raise(ArgumentError, "invalid base64")
  def self.decode64(text) = text.gsub(/\s/, "").__from_base64 || __not_simulated("Base64.decode64 with invalid Base64")
end
