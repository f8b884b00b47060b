# ERB: a template becomes a program, with the same lines.

require "cgi"

class ERB
  module Util
    def h(text) = CGI.escapeHTML(text.to_s)
    alias html_escape h
    module_function :h, :html_escape
  end

  attr_reader :src

  def initialize(template, trim_mode: nil)
    __ignored("erb", "the trim mode #{trim_mode}") unless [nil, "-", "<>"].include?(trim_mode)
    @src = +"_erbout = +'';"
    trims = false
    template.split(/(<%.*?%>)/m).each do |part|
      mark, code, dash = part.match(/\A<%([=#-]?)(.*?)(-?)%>\z/m)&.captures
      text = trims ? part.delete_prefix("\n") : part
      @src << (code.nil? ? "_erbout << #{text.inspect};#{"\n" * part.count("\n")}" : mark == "=" ? "_erbout << (#{code}).to_s;" : mark == "#" ? "\n" * code.count("\n") : "#{code};")
      trims = !code.nil? && (dash == "-" || (trim_mode == "<>" && @src.end_with?(";") && @begins_line))
      @begins_line = part.empty? || part.end_with?("\n") if code.nil?
    end
    @src << "_erbout"
  end

  def result(where = TOPLEVEL_BINDING) = where.eval(@src, "(erb)")
  def result_with_hash(locals) = __run("proc { |#{locals.keys.join(", ")}| #{@src} }", "(erb)", "<main>").call(*locals.values)
end
