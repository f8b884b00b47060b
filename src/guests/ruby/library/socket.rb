# TCP.

class Socket
  def self.gethostname = __who[0]
end

class IPSocket < IO
  def self.getaddress(name) = __resolve(name)
end

class TCPSocket < IPSocket
  attr_reader :peeraddr

  def self.open(*args) = (own = new(*args); block_given? ? yield(own).tap { own.close } : own)

  def initialize(host, port)
    super(__connect(host, port.to_i), true)
  rescue SystemCallError => error
    raise error.class, "#{error.message} - connect(2) for #{host.inspect} port #{port}"
  end

  def __accepted(fd, address, port)
    @fileno, @sync, @waiting, @unread, @peeraddr = fd, true, "".b, "".b, ["AF_INET", port, address, address]
    self
  end
end

class TCPServer
  attr_reader :fileno

  def self.open(*args) = new(*args)

  def initialize(host = nil, port)
    @fileno = __listen(host.nil? ? "*" : __resolve(host), port.to_i)
  rescue SystemCallError => error
    raise error.class, "#{error.message} - bind(2) for #{host.inspect} port #{port}"
  end

  def accept = TCPSocket.allocate.__accepted(*__accept(@fileno))
  def close = __close(@fileno)
end
