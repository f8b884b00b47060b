# The accounts in /etc/passwd and /etc/group.

module Etc
  Passwd = Struct.new(:name, :passwd, :uid, :gid, :gecos, :dir, :shell)
  Group = Struct.new(:name, :passwd, :gid, :mem)

  class << self
    def getlogin = ENV["USER"]
    def getpwuid(uid = Process.uid) = __user(2, uid) || raise(ArgumentError, "can't find user for #{uid}")
    def getpwnam(name) = __user(0, name) || raise(ArgumentError, "can't find user for #{name}")
    def getgrgid(gid = Process.gid) = __group(2, gid) || raise(ArgumentError, "can't find group for #{gid}")
    def getgrnam(name) = __group(0, name) || raise(ArgumentError, "can't find group for #{name}")

    def __row(path, at, key) = File.read(path).split("\n").map { |line| line.split(":") }.find { |row| row[at] == key.to_s }
    def __user(at, key) = __row("/etc/passwd", at, key)&.then { |row| Passwd.new(row[0], row[1], row[2].to_i, row[3].to_i, *row[4..]) }
    def __group(at, key) = __row("/etc/group", at, key)&.then { |row| Group.new(row[0], row[1], row[2].to_i, row[3].to_s.split(",")) }
  end
end
