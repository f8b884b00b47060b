# FileUtils, as far as programs prepare their folders with it.

module FileUtils
  def self.mkdir_p(path)
    return [path] if Dir.exist?(path)
    mkdir_p(File.dirname(path))
    Dir.mkdir(path)
    [path]
  end

  def self.touch(path) = (File.open(path, "a").close; [path])

  def self.cp(from, to)
    File.open(from) do |source|
      File.open(Dir.exist?(to) ? File.join(to, File.basename(from)) : to, "w") { |target| target.write(source.read(65_536)) until source.eof? }
    end
  end

  def self.rm_f(path) = (File.delete(path) if File.file?(path); [path])
end
