# A text that is read and written like a file.

class StringIO < IO
  attr_reader :string
  def initialize(text = +"") = (super(-1, true); @string = text; rewind)
  def rewind = (@unread = @string.b; 0)
  def write(*texts) = texts.join.then { |text| @string << text; text.bytesize }
  def close = nil
  def __fill = false
end
