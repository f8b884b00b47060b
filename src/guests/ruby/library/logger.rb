# Logger, with its usual lines.

class Logger
  NAMES = %w[DEBUG INFO WARN ERROR FATAL]
  attr_accessor :level

  def initialize(out, level: 0)
    @out = out.is_a?(String) ? File.open(out, "a").tap { |file| file.sync = true } : out
    @level = level
  end

  NAMES.each_with_index do |name, own|
    const_set(name, own)
    define_method(name.downcase) do |message = nil, &block|
      least = level.is_a?(Integer) ? level : NAMES.index(level.to_s.upcase)
      time = Time.now.strftime("%FT%T.%6N")
      @out.write("#{name[0]}, [#{time} ##{Process.pid}] #{name.rjust(5)} -- : #{message || block&.call}\n") if own >= least
      true
    end
  end
end
