# Nokogiri, as far as programs pick things out of a page: HTML, and selectors of names, classes, ids and attributes.
# Knowingly different: it adds no html and body where a page has none, and knows only the commonest entities.

module Nokogiri
  module XML
    class NodeSet
      include Enumerable
      def initialize(nodes) = @nodes = nodes
      def each(&block) = (@nodes.each(&block); self)
      def [](at) = @nodes[at]
      def last = @nodes.last
      def size = @nodes.size
      def empty? = @nodes.empty?
      def text = map(&:text).join
      alias length size
    end

    class Node
      STEP = /\A([\w-]+|\*)?((?:[.#][\w-]+|\[[\w-]+(?:=[^\]]*)?\])*)\z/
      attr_reader :name, :parent, :__content

      def initialize(name, attributes, parent) = (@name, @attributes, @parent, @__content = name, attributes, parent, [])
      def [](key) = @attributes[key.to_s]
      def text = @__content.map { |part| part.is_a?(String) ? part : part.text }.join
      def at_css(selector) = css(selector).first
      def title = at_css("title")&.text
      def __below = @__content.grep(Node).flat_map { |node| [node, *node.__below] }
      alias content text
      alias inner_text text
      alias attr []

      def css(selector)
        ways = selector.split(",").map { |way| way.gsub(">", " > ").split }
        NodeSet.new(__below.select { |node| ways.any? { |way| node.__ends?(way) } })
      end

      def __ends?(way)
        *before, last = way
        return false unless __fits?(last)
        return true if before.empty?
        return !!parent&.__ends?(before[0...-1]) if before.last == ">"
        above = parent
        above = above.parent until above.nil? || above.__ends?(before)
        !above.nil?
      end

      def __fits?(step)
        tag, more = (STEP.match(step) or __not_simulated("the selector #{step}")).captures
        [nil, "*", name].include?(tag) && more.scan(/([.#\[])([\w-]+)(?:=["']?([^\]"']*))?/).all? do |mark, word, value|
          mark == "." ? self["class"].to_s.split.include?(word) : mark == "#" ? self["id"] == word : value ? self[word] == value : self[word]
        end
      end
    end
  end

  module HTML
    EMPTY = %w[area base br col embed hr img input link meta source track wbr]
    # One of these ends where the next begins.
    UNCLOSED = %w[p li td th tr option dt dd]
    ENTITIES = { "amp" => "&", "lt" => "<", "gt" => ">", "quot" => "\"", "apos" => "'", "nbsp" => "\u00a0", "copy" => "©" }

    def self.__plain(text) = text.gsub(/&(?:#(x?)(\h{1,5})|(\w+));/) { |whole| $2 ? $2.to_i($1.empty? ? 10 : 16).chr("UTF-8") : ENTITIES[$3] || whole }

    def self.parse(page)
      at = document = XML::Node.new("document", {}, nil)
      text = page.respond_to?(:read) ? page.read : page.to_s
      text.scan(%r{<!--.*?-->|<[!?][^>]*>|<(/?)([a-z][\w-]*)([^>]*)>|([^<]+|<)}im) do |slash, tag, rest, words|
        at.__content << __plain(words) if words
        at = slash.empty? ? __opened(at, tag.downcase, rest) : __closed(at, tag.downcase) if tag
      end
      document
    end

    def self.__opened(at, name, rest)
      at = at.parent if at.name == name && UNCLOSED.include?(name)
      pairs = rest.scan(/([\w:-]+)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|(\S+)))?/)
      node = XML::Node.new(name, pairs.to_h { |key, *values| [key.downcase, __plain(values.join)] }, at)
      at.__content << node
      EMPTY.include?(name) ? at : node
    end

    def self.__closed(at, name)
      open = at
      open = open.parent until open.nil? || open.name == name
      open&.parent || at
    end
  end

  def self.HTML(page) = HTML.parse(page)
end
