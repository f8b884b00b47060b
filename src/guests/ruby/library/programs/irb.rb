# irb: reads a line, and shows what it comes to. Knowingly different: no colours, no history, no completion.

$stdout.sync = true
puts "Switch to inspect mode." unless $stdin.tty?
text = +""
(1..).each do |number|
  print "irb(main):%03d:0%s " % [number, text.empty? ? ">" : "*"] if $stdin.tty?
  line = gets or (puts; break)
  print line unless $stdin.tty?
  next if (text << line).strip.empty? && text.clear
  what = __guard { puts "#{"=> " if $stdin.tty?}#{TOPLEVEL_BINDING.eval(text, "(irb)").inspect}" }
  puts "not simulated: #{what}" if what
  text.clear
rescue SyntaxError => error
  (puts error.message; text.clear) unless error.message.end_with?("end-of-input")
rescue Interrupt
  puts
  text.clear
rescue StandardError, ScriptError => error
  puts error.full_message
  text.clear
end
